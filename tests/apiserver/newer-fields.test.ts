/** Fields and values that came after 1.32 are treated as 1.32 treats them, and a warning names their version. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type InMemoryHandler, startHandler } from './testing/handler-in-memory.ts'

const PODS = 'v1/namespaces/default/pods'

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
})
afterAll(() => handler.stop())

const podWith = (fields: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'x' },
  spec: { containers: [{ name: 'c', image: 'demo:1', ...fields }] },
})
const warning = (what: string, version: string) =>
  `${what} needs Kubernetes ${version} or newer, and this cluster is like 1.32: see docs/compatibility.md`

it.each([
  ['POST', `${PODS}?dryRun=All`, 201],
  ['POST', `${PODS}?fieldValidation=Strict`, 400],
  ['APPLY', `${PODS}/x?fieldManager=me`, 500],
])('a newer field: %s %s', async (method, path, expected) => {
  const { code, warnings } = await handler.send(method, path, podWith({ lifecycle: { stopSignal: 'SIGINT' } }))
  expect(code).toBe(expected)
  expect(warnings).toContain(warning('spec.containers[0].lifecycle.stopSignal', '1.33'))
})

it('a newer value is refused', async () => {
  expect(await handler.send('POST', PODS, podWith({ restartPolicy: 'Never' }))).toMatchObject({
    code: 422,
    warnings: [warning('this value of spec.containers[0].restartPolicy', '1.34')],
  })
})

const POLICIES = 'admissionregistration.k8s.io/v1/validatingadmissionpolicies'
const SERVICES = 'v1/namespaces/default/services'
const AUTOSCALERS = 'autoscaling/v2/namespaces/default/horizontalpodautoscalers'
const autoscalerWith = (fields: object) => ({
  metadata: { name: 'x' },
  spec: { scaleTargetRef: { kind: 'Deployment', name: 'x' }, maxReplicas: 2, ...fields },
})
const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }]
const policyWith = (expression: string) => ({
  metadata: { name: 'x' },
  spec: { matchConstraints: { resourceRules }, validations: [{ expression }] },
})
const serviceNamed = (name: string) => ({ metadata: { name }, spec: { ports: [{ port: 80 }] } })
const podSearching = (name: string) => ({
  ...podWith({}),
  spec: { ...podWith({}).spec, dnsConfig: { searches: [name] } },
})

it.each([
  ['bindMountOptions', '1.37', PODS, podWith({ volumeMounts: [{ name: 'v', mountPath: '/v', bindMountOptions: [] }] })],
  ['a search name with _', '1.33', PODS, podSearching('_tcp.shop.example')],
  ['a search name with a space', undefined, PODS, podSearching('shop example')],
  ['a Service named 7-socks', '1.34', SERVICES, serviceNamed('7-socks')],
  ['a Service named 7_socks', undefined, SERVICES, serviceNamed('7_socks')],
  ['an autoscaler down to 0', '1.37', AUTOSCALERS, autoscalerWith({ minReplicas: 0 })],
  ['an autoscaler down to -1', undefined, AUTOSCALERS, autoscalerWith({ minReplicas: -1 })],
  ['all with two variables', '1.33', POLICIES, policyWith("{'a': 1}.all(k, v, v > 0)")],
  ['isSemver', '1.34', POLICIES, policyWith("isSemver('1.2.3')")],
  ['sort', '1.35', POLICIES, policyWith('[2, 1].sort() == [1, 2]')],
  ['all without a condition', undefined, POLICIES, policyWith('[1].all(true)')],
])('%s is refused, with the version %s', async (_, version, path, object) => {
  const { code, warnings, object: status } = await handler.send('POST', `${path}?fieldValidation=Strict`, object)
  expect([400, 422]).toContain(code)
  expect(/needs Kubernetes (\S+)/.exec(warnings.join())?.[1], JSON.stringify(status)).toBe(version)
})

it.each([
  ['status.terminatingReplicas', 'apps/v1/namespaces/default/deployments', { terminatingReplicas: 0 }],
  ['status.observedGeneration', PODS, { observedGeneration: 1 }],
  ['status.conditions[0].observedGeneration', PODS, { conditions: [{ type: 'Ready', observedGeneration: 1 }] }],
])('an exported object with %s gets the advice to delete its status', async (field, path, status) => {
  const exported = { metadata: { name: 'x' }, status }
  expect(await handler.send('POST', `${path}?fieldValidation=Strict`, exported)).toMatchObject({
    code: 400,
    warnings: [
      `${field} needs Kubernetes 1.33 or newer, and this cluster is like 1.32: delete "status" from the manifest`,
    ],
  })
})

it('a typing mistake names no version', async () => {
  const { warnings } = await handler.send('POST', `${PODS}?dryRun=All`, podWith({ stopSignal: 'SIGINT' }))
  expect(warnings).toEqual(['unknown field "spec.containers[0].stopSignal"'])
})

it.each(['PreferSameZone', 'PreferSameNode'])('trafficDistribution: %s is accepted', async (trafficDistribution) => {
  const service = { metadata: { name: 'near' }, spec: { trafficDistribution, ports: [{ port: 80 }] } }
  const answer = await handler.send('POST', 'v1/namespaces/default/services?dryRun=All', service)
  expect(answer).toMatchObject({ code: 201, warnings: [], object: { spec: { trafficDistribution } } })
})
