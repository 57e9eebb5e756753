/** The audit log of a running API server: users, requests, and annotations from admission. */
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createAuditLog } from '#apiserver/given/extensions/audit/extension.ts'
import { readAuditPolicy } from '#apiserver/given/extensions/audit/policy.ts'
import { resources } from '#kit/api/resources.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { eventually } from '#testing/eventually.ts'
import { startTestApiServer, type TestApiServer } from './testing/test-api-server.ts'
import { startWebhook, type TestWebhook } from './testing/webhook.ts'

const POLICY = `
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - { level: RequestResponse, omitManagedFields: true, resources: [{ resources: [pods] }], namespaces: [audited] }
  - { level: Metadata, resources: [{ resources: [configmaps] }] }`

const VALIDATION_FAILURE = 'validation.policy.admission.k8s.io/validation_failure'

interface AuditEvent {
  readonly verb: string
  readonly stage: string
  readonly objectRef: { readonly resource: string; readonly name?: string }
  readonly annotations: Readonly<Record<string, string>>
}

const events: AuditEvent[] = []
let server: TestApiServer
let webhook: TestWebhook

beforeAll(async () => {
  const sink = { write: (line: string) => void events.push(JSON.parse(line)), close: async () => {} }
  const audit = createAuditLog(readAuditPolicy(POLICY), sink)
  webhook = await startWebhook(() => ({ allowed: true, auditAnnotations: { seen: 'yes' } }))
  server = await startTestApiServer(createSimEtcdStore(), { audit })
})

afterAll(async () => {
  await server?.stop()
  webhook?.stop()
})

/** Events are written when the answer is out. */
const eventOf = (verb: string, name: string, stage = 'ResponseComplete') =>
  eventually(() => {
    const found = events.find((event) => event.verb === verb && event.objectRef.name === name && event.stage === stage)
    if (!found) throw new Error(`there is no event for ${verb} ${name}`)
    return found
  })

it('tells the client the id of its event', async () => {
  const { url, authority } = server
  const answered = new Promise<IncomingMessage>((resolve) =>
    request(`${url}/version`, { ca: authority.cert, headers: { 'Audit-Id': 'mine' } }, resolve).end(),
  )
  const { headers } = (await answered).resume()
  expect(headers['audit-id']).toBe('mine')
})

it('has the object, the answer, and the annotations of webhooks, policies and Pod Security', async () => {
  const { client } = server
  const labels = { 'pod-security.kubernetes.io/audit': 'baseline' }
  await client.create(resources.namespaces, { metadata: { name: 'audited', labels } })
  await client.create(resources.serviceAccounts, { metadata: { name: 'default', namespace: 'audited' } })
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations: ['CREATE'] }]
  const clientConfig = webhook.clientConfig
  const hook = { name: 'hook.example.com', clientConfig, rules, sideEffects: 'None', admissionReviewVersions: ['v1'] }
  await client.create(resources.validatingWebhookConfigurations, { metadata: { name: 'hook' }, webhooks: [hook] })
  await client.create(resources.validatingAdmissionPolicies, {
    metadata: { name: 'owned' },
    spec: {
      matchConstraints: { resourceRules: rules },
      validations: [{ expression: '"owner" in object.metadata.labels', message: 'needs an owner' }],
      auditAnnotations: [{ key: 'image', valueExpression: 'string(object.spec.containers[0].image)' }],
    },
  })
  const binding = { policyName: 'owned', validationActions: ['Audit'] }
  await client.create(resources.validatingAdmissionPolicyBindings, { metadata: { name: 'all' }, spec: binding })

  const containers = [{ name: 'main', image: 'web:1', securityContext: { privileged: true } }]
  const createPod = async (name: string) => {
    const metadata = { name, namespace: 'audited', labels: { app: 'web' } }
    await client.create(resources.pods, { metadata, spec: { containers } })
    return eventOf('create', name)
  }
  // The server may learn of the webhook and the policy a moment later.
  let event = await createPod('web-0')
  const isKnown = () => ['hook.example.com/seen', VALIDATION_FAILURE].every((key) => key in event.annotations)
  for (let count = 1; !isKnown(); count++) event = await createPod(`web-${count}`)
  expect(event).toMatchObject({
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level: 'RequestResponse',
    user: { username: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
    sourceIPs: ['127.0.0.1'],
    objectRef: { resource: 'pods', namespace: 'audited', name: event.objectRef.name, apiVersion: 'v1' },
    responseStatus: { metadata: {}, code: 201 },
    requestObject: { metadata: { labels: { app: 'web' } } },
    responseObject: { spec: { restartPolicy: 'Always' }, status: { phase: 'Pending' } },
  })
  expect(event).not.toHaveProperty('responseObject.metadata.managedFields')
  const failure = event.annotations[VALIDATION_FAILURE] ?? ''
  expect(JSON.parse(failure)).toEqual([
    { message: 'needs an owner', policy: 'owned', binding: 'all', expressionIndex: 0, validationActions: ['Audit'] },
  ])
  expect(event.annotations).toMatchObject({
    'authorization.k8s.io/decision': 'allow',
    'hook.example.com/seen': 'yes',
    'owned/image': 'web:1',
    'pod-security.kubernetes.io/enforce-policy': 'privileged:latest',
    'pod-security.kubernetes.io/audit-violations': expect.stringContaining(
      'would violate PodSecurity "baseline:latest"',
    ),
  })
})

it('has refused requests, and only what the policy wants', async () => {
  const { client } = server
  await client.create(resources.configMaps, { metadata: { name: 'a', namespace: 'default' }, data: { password: 'x' } })
  expect(await eventOf('create', 'a')).not.toHaveProperty('requestObject')
  const anonymous = server.clientWithToken('unknown')
  await expect(anonymous.get(resources.configMaps, { namespace: 'default', name: 'a' })).rejects.toThrow()
  expect(await eventOf('get', 'a', 'ResponseStarted')).toMatchObject({
    user: {},
    responseStatus: { status: 'Failure', reason: 'Unauthorized', code: 401 },
  })
  expect(events.filter(({ objectRef }) => !['pods', 'configmaps'].includes(objectRef.resource))).toEqual([])
})
