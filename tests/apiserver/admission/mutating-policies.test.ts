/** MutatingAdmissionPolicies. The results and messages are those of kube-apiserver. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const POLICIES = 'admissionregistration.k8s.io/v1/mutatingadmissionpolicies'
const BINDINGS = 'admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings'
const rule = { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['deployments'] }
const DEFAULTS = { matchConstraints: { resourceRules: [rule] }, reinvocationPolicy: 'Never' }

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default' } })
  await handler.send('POST', 'v1/namespaces/default/configmaps', { metadata: { name: 'size' }, data: { pods: '7' } })
  await handler.seen('v1/namespaces/default/configmaps/size', () => true)
})
afterAll(() => handler.stop())

const merge = (expression: string) => ({ patchType: 'ApplyConfiguration', applyConfiguration: { expression } })
const patch = (expression: string) => ({ patchType: 'JSONPatch', jsonPatch: { expression } })

let deployments = 0
/** Creates a Deployment with two replicas while the policy and its binding exist. */
async function deploy(policy: object, binding: object = {}) {
  const metadata = { name: 'p' }
  expect(await handler.send('POST', POLICIES, { metadata, spec: { ...DEFAULTS, ...policy } })).toMatchObject({
    code: 201,
  })
  await handler.send('POST', BINDINGS, { metadata, spec: { policyName: 'p', ...binding } })
  await handler.seen(`${POLICIES}/p`, () => true)
  await handler.seen(`${BINDINGS}/p`, () => true)
  const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'web', image: 'web' }] } }
  const { object } = await handler.send('POST', 'apps/v1/namespaces/default/deployments', {
    metadata: { name: `web-${++deployments}`, labels: { team: 'a' } },
    spec: { replicas: 2, selector: { matchLabels: { a: 'b' } }, template },
  })
  await handler.send('DELETE', `${POLICIES}/p`)
  await handler.send('DELETE', `${BINDINGS}/p`)
  return object
}

const ONE_MORE = merge('Object{spec: Object.spec{replicas: object.spec.replicas + 1}}')

it('merges a container into the list by its name, and gives it its defaults', async () => {
  const container = 'Object.spec.template.spec.containers{name: "proxy", image: "proxy:1"}'
  const template = `Object.spec.template{spec: Object.spec.template.spec{containers: [${container}]}}`
  const { spec } = await deploy({ mutations: [merge(`Object{spec: Object.spec{template: ${template}}}`)] })
  const containers = [{ name: 'web' }, { name: 'proxy', imagePullPolicy: 'IfNotPresent' }]
  expect(spec).toMatchObject({ template: { spec: { containers } } })
})

it('applies a JSON patch, unless its test fails', async () => {
  const label = 'JSONPatch{op: "add", path: "/metadata/labels/" + jsonpatch.escapeKey("a.io/b"), value: "c"}'
  const ifReplicas = (count: number) =>
    patch(`[JSONPatch{op: "test", path: "/spec/replicas", value: ${count}}, ${label}]`)
  expect((await deploy({ mutations: [ifReplicas(2)] })).metadata?.labels).toEqual({ team: 'a', 'a.io/b': 'c' })
  expect((await deploy({ mutations: [ifReplicas(3)] })).metadata?.labels).toEqual({ team: 'a' })
})

it.each([
  ['each mutation sees the one before', { mutations: [ONE_MORE, ONE_MORE] }, {}, 4],
  ['IfNeeded runs it a second time', { mutations: [ONE_MORE], reinvocationPolicy: 'IfNeeded' }, {}, 4],
  [
    'a false condition skips it',
    { mutations: [ONE_MORE], matchConditions: [{ name: 'a', expression: 'false' }] },
    {},
    2,
  ],
  [
    'a binding narrows it',
    { mutations: [ONE_MORE] },
    { matchResources: { objectSelector: { matchLabels: { x: 'y' } } } },
    2,
  ],
  [
    'Ignore skips a failure',
    { mutations: [merge('Object{spec: object.none}'), ONE_MORE], failurePolicy: 'Ignore' },
    {},
    3,
  ],
  [
    'it has variables and parameters',
    {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      variables: [{ name: 'size', expression: 'int(params.data.pods)' }],
      mutations: [merge('Object{spec: Object.spec{?replicas: optional.of(variables.size)}}')],
    },
    { paramRef: { name: 'size', parameterNotFoundAction: 'Deny' } },
    7,
  ],
])('%s', async (_, policy, binding, replicas) => {
  expect((await deploy(policy, binding)).spec).toMatchObject({ replicas })
})

it.each([
  [
    'Object{spec: Object.spec{selector: Object.spec.selector{matchLabels: {"c": "d"}}}}',
    'error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: .spec.selector',
  ],
  [
    'Object{spec: Object.spec{replica: 1}}',
    'error applying patch: failed to convert patch object to typed object: .spec.replica: field not declared in schema',
  ],
  [
    'Object{spec: Object.status{replicas: 1}}',
    'type mismatch: unexpected type name "Object.status", expected "Object.spec", which matches field name path from root Object type',
  ],
])('refuses the write for %s', async (expression, why) => {
  const message = `policy 'p' with binding 'p' denied request: ${why}`
  expect(await deploy({ mutations: [merge(expression)] })).toMatchObject({ code: 403, reason: 'Invalid', message })
})

it.each([
  [{ mutations: [] }, 'spec.mutations: Required value: mutations must contain at least one item'],
  [{ mutations: [merge('1')] }, 'must evaluate to Object but got int'],
  [{ mutations: [patch('[JSONPatch{op: 1}]')] }, "expected type of field 'op' is 'string' but provided type is 'int'"],
  [{ mutations: [{ ...ONE_MORE, patchType: 'JSONPatch' }] }, 'must be specified when patchType is JSONPatch'],
  [{ mutations: [ONE_MORE], reinvocationPolicy: undefined }, 'spec.reinvocationPolicy: Required value'],
])('refuses the policy %j', async (policy, message) => {
  const { object } = await handler.send('POST', POLICIES, { metadata: { name: 'q' }, spec: { ...DEFAULTS, ...policy } })
  expect(object).toMatchObject({ code: 422, message: expect.stringContaining(message) })
})
