/** Admission webhooks: the API server runs in memory, and connects to a webhook on this machine. */
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import { type HandlerResponse, type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'
import { patchWith, type Review, startWebhook, type TestWebhook } from '../testing/webhook.ts'

const CONFIG_MAPS = 'v1/namespaces/default/configmaps'
const anyConfigMap = { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }

let handler: InMemoryHandler
const webhooks: TestWebhook[] = []
const configurations: string[] = []
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default', labels: { team: 'a' } } })
})
afterEach(async () => {
  for (const path of configurations.splice(0)) await handler.remove(path)
  for (const webhook of webhooks.splice(0)) webhook.stop()
})
afterAll(() => handler.stop())

/** Starts a webhook, configures it, and waits until the server knows it. */
async function configure(
  kind: 'mutating' | 'validating',
  answer: (review: Review) => object | string | undefined,
  settings: object = {},
  name: string = kind,
): Promise<TestWebhook> {
  const webhook = await startWebhook(answer)
  webhooks.push(webhook)
  const { clientConfig } = webhook
  const defaults = { name: `${name}.example.com`, sideEffects: 'None', admissionReviewVersions: ['v1'], clientConfig }
  const path = `admissionregistration.k8s.io/v1/${kind}webhookconfigurations`
  const configuration = { metadata: { name }, webhooks: [{ ...defaults, rules: [anyConfigMap], ...settings }] }
  const created = await handler.send('POST', path, configuration)
  expect(created.object, 'the configuration').toMatchObject({ metadata: { name } })
  await handler.seen(`${path}/${name}`, () => true)
  configurations.push(`${path}/${name}`)
  return webhook
}

/** Creates a ConfigMap, and removes it after the test. */
async function create(name: string, more: object = {}, query = ''): Promise<HandlerResponse> {
  onTestFinished(async () => void (await handler.send('DELETE', `${CONFIG_MAPS}/${name}`)))
  return handler.send('POST', `${CONFIG_MAPS}${query}`, { metadata: { name }, ...more })
}
const allow = () => ({ allowed: true })

it('asks with an AdmissionReview, as upstream does', async () => {
  const webhook = await configure('validating', allow)
  await create('a', { data: { x: '1' } }, '?fieldManager=me')
  const { uid, object, ...review } = webhook.reviews[0]!
  expect(uid).toMatch(/^[0-9a-f-]{36}$/)
  expect(object).toMatchObject({ kind: 'ConfigMap', apiVersion: 'v1', metadata: { name: 'a' }, data: { x: '1' } })
  expect(review).toEqual({
    kind: { group: '', version: 'v1', kind: 'ConfigMap' },
    resource: { group: '', version: 'v1', resource: 'configmaps' },
    requestKind: { group: '', version: 'v1', kind: 'ConfigMap' },
    requestResource: { group: '', version: 'v1', resource: 'configmaps' },
    name: 'a',
    namespace: 'default',
    operation: 'CREATE',
    userInfo: { username: 'admin', groups: ['system:masters', 'system:authenticated'] },
    oldObject: null,
    dryRun: false,
    options: { kind: 'CreateOptions', apiVersion: 'meta.k8s.io/v1', fieldManager: 'me' },
  })
})

it('refuses what a webhook does not allow, and passes on its warnings', async () => {
  await configure('validating', ({ operation }) =>
    operation === 'DELETE'
      ? { allowed: false, warnings: ['think first'], status: { code: 403, reason: 'Forbidden', message: 'keep it' } }
      : { allowed: true, warnings: ['deprecated'] },
  )
  expect(await create('a')).toMatchObject({ code: 201, warnings: ['deprecated'] })
  expect(await handler.send('DELETE', `${CONFIG_MAPS}/a`)).toMatchObject({
    code: 403,
    warnings: ['think first'],
    object: {
      reason: 'Forbidden',
      message: 'admission webhook "validating.example.com" denied the request: keep it',
    },
  })
  expect((await handler.send('GET', `${CONFIG_MAPS}/a`)).code).toBe(200)
})

it('stores what mutating webhooks make of an object', async () => {
  const add = (name: string) => () => patchWith({ op: 'add', path: `/data/${name}`, value: 'yes' })
  await configure('mutating', add('second'), {}, 'b')
  await configure('mutating', add('first'), {}, 'a')
  const { object } = await create('x', { data: { sent: 'yes' } })
  expect(object.data).toEqual({ sent: 'yes', first: 'yes', second: 'yes' })
  expect(webhooks[0]?.reviews[0]?.object?.data, 'what the second one sees').toEqual({ sent: 'yes', first: 'yes' })
  expect(object.metadata?.uid).toMatch(/./)
  const patched = await handler.send('PATCH', `${CONFIG_MAPS}/x`, { data: { first: null } })
  expect(patched.object.data).toEqual({ sent: 'yes', first: 'yes', second: 'yes' })
})

it('shows a new object to mutating webhooks as it was sent, without what the server sets', async () => {
  const webhook = await configure('mutating', allow)
  await handler.send('POST', CONFIG_MAPS, { metadata: { generateName: 'a-' } })
  const review = webhook.reviews[0]!
  expect(review).not.toHaveProperty('name')
  const { managedFields, ...metadata } = review.object!.metadata as Record<string, unknown>
  expect(metadata).toEqual({ generateName: 'a-', namespace: 'default' })
})

it('lets the built-in plugins and earlier webhooks see what a webhook has changed', async () => {
  const pods = { ...anyConfigMap, operations: ['CREATE'], resources: ['pods'] }
  const again = { rules: [pods], reinvocationPolicy: 'IfNeeded' }
  const first = await configure('mutating', allow, again, 'a')
  const never = await configure('mutating', allow, { rules: [pods] }, 'b')
  const tolerations = { op: 'replace', path: '/spec/tolerations', value: [] }
  const sidecar = { op: 'add', path: '/spec/containers/-', value: { name: 'sidecar', image: 'proxy' } }
  const last = await configure('mutating', () => patchWith(tolerations, sidecar), { rules: [pods] }, 'c')
  const { object } = await handler.send('POST', 'v1/namespaces/default/pods', {
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'web', image: 'web' }] },
  })
  expect([first, never, last].map(({ reviews }) => reviews.length)).toEqual([2, 1, 1])
  const spec = object.spec as { containers: { terminationMessagePath?: string }[]; tolerations: unknown[] }
  expect(spec.containers[1]?.terminationMessagePath, 'a default').toBe('/dev/termination-log')
  expect(spec.tolerations, 'DefaultTolerationSeconds ran again').toHaveLength(2)
})

it.each([
  ['a namespace selector', { namespaceSelector: { matchLabels: { team: 'b' } } }],
  ['an object selector', { objectSelector: { matchLabels: { checked: 'yes' } } }],
  ['a match condition', { matchConditions: [{ name: 'x', expression: 'object.metadata.name != "a"' }] }],
  [
    'another version, and the policy Exact',
    { rules: [{ ...anyConfigMap, apiVersions: ['v2'] }], matchPolicy: 'Exact' },
  ],
])('does not ask a webhook that excludes an object by %s', async (_what, settings) => {
  const webhook = await configure('validating', () => ({ allowed: false }), settings)
  expect((await create('a')).code).toBe(201)
  expect(webhook.reviews).toEqual([])
})

it('matches an object selector against the Scale, which lacks the labels of its Deployment', async () => {
  const path = 'apps/v1/namespaces/default/deployments'
  const labels = { checked: 'yes' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } }
  const metadata = { name: 'shop', labels }
  await handler.send('POST', path, { metadata, spec: { selector: { matchLabels: labels }, template } })
  const rules = [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['deployments/*'] }]
  await configure('validating', () => ({ allowed: false }), { rules, objectSelector: { matchLabels: labels } })
  const scaled = await handler.send('PUT', `${path}/shop/scale`, { metadata: { name: 'shop' }, spec: { replicas: 2 } })
  expect(scaled.code).toBe(200)
  expect((await handler.send('PUT', `${path}/shop`, (await handler.send('GET', `${path}/shop`)).object)).code).toBe(400)
})

it('shows an object in the version that the rule names', async () => {
  const rule = { apiGroups: ['autoscaling'], apiVersions: ['v1'], operations: ['*'], resources: ['*'] }
  const webhook = await configure('validating', allow, { rules: [rule] })
  await handler.send('POST', 'autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
    metadata: { name: 'a' },
    spec: { maxReplicas: 3, scaleTargetRef: { kind: 'Deployment', name: 'web', apiVersion: 'apps/v1' } },
  })
  expect(webhook.reviews[0]).toMatchObject({
    kind: { version: 'v1' },
    requestKind: { version: 'v2' },
    object: { apiVersion: 'autoscaling/v1' },
  })
})

it('sends a Scale for the subresource scale', async () => {
  const rule = { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['*/scale'] }
  const patch = { op: 'replace', path: '/spec/replicas', value: 2 }
  const webhook = await configure('mutating', () => patchWith(patch), { rules: [rule] })
  const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'web', image: 'web' }] } }
  const spec = { selector: { matchLabels: { a: 'b' } }, template }
  const path = 'apps/v1/namespaces/default/deployments'
  await handler.send('POST', path, { metadata: { name: 'web' }, spec })
  const scaled = await handler.send('PATCH', `${path}/web/scale`, { spec: { replicas: 9 } })
  expect(scaled.object.spec).toEqual({ replicas: 2 })
  const scale = { kind: 'Scale', apiVersion: 'autoscaling/v1' }
  expect(webhook.reviews[0]).toMatchObject({
    subResource: 'scale',
    kind: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
    object: { ...scale, spec: { replicas: 9 } },
    oldObject: { ...scale, spec: { replicas: 1 } },
  })
})

it.each<[string, string, object | string | undefined]>([
  ['a closed connection', 'failed to call webhook: Post "https://127.0.0.1:', undefined],
  ['another uid', 'received invalid webhook response: expected response.uid=', { uid: 'x', allowed: true }],
  ['no JSON', 'failed to call webhook: ', 'hello'],
  ['a patch', 'received invalid webhook response: validating webhook may not return response.patch', patchWith({})],
])('lets the failure policy decide after %s', async (_what, problem, answer) => {
  await configure('validating', () => answer)
  const { code, object } = await create('a')
  expect({ code, reason: object.reason }).toEqual({ code: 500, reason: 'InternalError' })
  const start = `Internal error occurred: failed calling webhook "validating.example.com": ${problem}`
  expect((object.message as string).slice(0, start.length)).toBe(start)
  const path = 'admissionregistration.k8s.io/v1/validatingwebhookconfigurations/validating'
  const { object: configuration } = await handler.send('GET', path)
  const [webhook] = configuration.webhooks as object[]
  await handler.send('PATCH', path, { webhooks: [{ ...webhook, failurePolicy: 'Ignore' }] })
  await handler.seen(path, () => true)
  expect((await create('a')).code).toBe(201)
})

it('trusts only certificates that the configuration names', async () => {
  const webhook = await startWebhook(allow)
  webhooks.push(webhook)
  await configure('validating', allow, { clientConfig: { url: webhook.clientConfig.url } })
  const { object } = await create('a')
  expect(object.message).toContain('tls: failed to verify certificate: x509: certificate signed by unknown authority')
  expect(webhook.reviews).toEqual([])
})

it('tells a webhook that it is a dry run', async () => {
  const webhook = await configure('validating', allow, { sideEffects: 'NoneOnDryRun' })
  expect((await create('a', {}, '?dryRun=All')).code).toBe(201)
  expect(webhook.reviews[0]).toMatchObject({ dryRun: true, options: { dryRun: ['All'] } })
})

it('reaches a webhook behind a Service', async () => {
  const service = { name: 'hook', namespace: 'default', path: '/check', port: 443 }
  const webhook = await startWebhook(() => ({ allowed: false }))
  webhooks.push(webhook)
  const { caBundle } = webhook.clientConfig
  const place = { apiVersion: 'v1', metadata: { name: 'hook' } }
  const pod = await handler.send('POST', 'v1/namespaces/default/pods', {
    ...place,
    spec: { containers: [{ name: 'a', image: 'a' }] },
  })
  await handler.send('PATCH', 'v1/namespaces/default/pods/hook/status', { status: { podIPs: [{ ip: '127.0.0.1' }] } })
  expect(pod.code).toBe(201)
  await handler.send('POST', 'v1/namespaces/default/services', { ...place, spec: { ports: [{ port: 443 }] } })
  const targetRef = { kind: 'Pod', name: 'hook', namespace: 'default' }
  const subsets = [{ addresses: [{ ip: '127.0.0.1', targetRef }], ports: [{ port: webhook.port }] }]
  await handler.send('POST', 'v1/namespaces/default/endpoints', { ...place, subsets })
  await configure('validating', allow, { clientConfig: { service, caBundle } })
  expect((await create('a')).object.message).toBe(
    'admission webhook "validating.example.com" denied the request without explanation',
  )
})

it('says which Service it cannot find', async () => {
  const service = { name: 'nobody', namespace: 'default' }
  await configure('validating', allow, { clientConfig: { service } })
  const why = 'failed to call webhook: Post "https://nobody.default.svc:443/?timeout=10s": service "nobody" not found'
  const message = `Internal error occurred: failed calling webhook "validating.example.com": ${why}`
  expect((await create('a')).object.message).toBe(message)
})

it('asks about evictions and connections', async () => {
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'CONNECT'], resources: ['pods/*'] }
  const webhook = await configure('validating', () => ({ allowed: false }), { rules: [rule] })
  const pods = 'v1/namespaces/default/pods'
  expect((await handler.send('POST', `${pods}/web/exec?command=sh&stdin=true`)).code).toBe(400)
  expect((await handler.send('POST', `${pods}/web/eviction`, { metadata: { name: 'web' } })).code).toBe(400)
  expect(webhook.reviews).toMatchObject([
    { operation: 'CONNECT', subResource: 'exec', object: { kind: 'PodExecOptions', command: ['sh'], stdin: true } },
    { operation: 'CREATE', subResource: 'eviction', kind: { group: 'policy', kind: 'Eviction' } },
  ])
})

it('never sends the configurations themselves', async () => {
  const everything = { apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*'] }
  const webhook = await configure('validating', () => ({ allowed: false }), { rules: [everything] })
  expect((await create('a')).code).toBe(400)
  const path = 'admissionregistration.k8s.io/v1/validatingwebhookconfigurations/validating'
  expect((await handler.send('DELETE', path)).code).toBe(200)
  expect(webhook.reviews.map(({ resource }) => (resource as ApiObject).resource)).toEqual(['configmaps'])
})
