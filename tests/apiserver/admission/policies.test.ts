/** ValidatingAdmissionPolicies: their matching, parameters, actions and messages. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { define, widgetDefinition } from '../testing/definitions.ts'
import { type InMemoryHandler, startHandler } from '../testing/handler-in-memory.ts'

const POLICIES = 'admissionregistration.k8s.io/v1/validatingadmissionpolicies'
const BINDINGS = 'admissionregistration.k8s.io/v1/validatingadmissionpolicybindings'
const DEPLOYMENTS = 'apps/v1/namespaces/default/deployments'
const deploymentRule = {
  apiGroups: ['apps'],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources: ['deployments'],
}

let handler: InMemoryHandler
beforeAll(async () => {
  handler = await startHandler()
  await handler.send('POST', 'v1/namespaces', { metadata: { name: 'default', labels: { team: 'a' } } })
  await handler.send('POST', 'v1/namespaces/default/configmaps', { metadata: { name: 'limits' }, data: { most: '3' } })
  await handler.seen('v1/namespaces/default/configmaps/limits', () => true)
})
afterAll(() => handler.stop())

let deployments = 0
/** Creates a Deployment while the policy and its binding exist. */
async function deploy(policy: object, binding: object, replicas = 5, more: object = {}) {
  const metadata = { name: 'p' }
  const defaults = { matchConstraints: { resourceRules: [deploymentRule] } }
  expect(await handler.send('POST', POLICIES, { metadata, spec: { ...defaults, ...policy } })).toMatchObject({
    code: 201,
  })
  const spec = { policyName: 'p', validationActions: ['Deny'], ...binding }
  expect(await handler.send('POST', BINDINGS, { metadata, spec })).toMatchObject({ code: 201 })
  await handler.seen(`${POLICIES}/p`, () => true)
  await handler.seen(`${BINDINGS}/p`, () => true)
  const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'web', image: 'web' }] } }
  const answer = await handler.send('POST', DEPLOYMENTS, {
    metadata: { name: `web-${++deployments}`, ...more },
    spec: { replicas, selector: { matchLabels: { a: 'b' } }, template },
  })
  await handler.send('DELETE', `${POLICIES}/p`)
  await handler.send('DELETE', `${BINDINGS}/p`)
  return answer
}

const few = { validations: [{ expression: 'object.spec.replicas <= 3' }] }

it('refuses what a validation does not allow, with upstream’s Status', async () => {
  const { object } = await deploy(few, {})
  const why =
    "ValidatingAdmissionPolicy 'p' with binding 'p' denied request: failed expression: object.spec.replicas <= 3"
  const name = `web-${deployments}`
  expect(object).toMatchObject({
    code: 422,
    reason: 'Invalid',
    message: `deployments.apps "${name}" is forbidden: ${why}`,
    details: { name, group: 'apps', kind: 'deployments', causes: [{ message: why }] },
  })
  expect((await deploy(few, {}, 3)).code).toBe(201)
})

it('warns, if the binding says so', async () => {
  const answer = await deploy(few, { validationActions: ['Warn', 'Audit'] })
  expect(answer.code).toBe(201)
  expect(answer.warnings).toEqual([
    "Validation failed for ValidatingAdmissionPolicy 'p' with binding 'p': failed expression: object.spec.replicas <= 3",
  ])
})

it('uses parameters, variables and a message of its own', async () => {
  const policy = {
    paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
    variables: [
      { name: 'most', expression: 'int(params.data.most)' },
      { name: 'isFew', expression: 'object.spec.replicas <= variables.most' },
    ],
    validations: [
      {
        expression: 'has(variables.isFew) && variables.isFew',
        messageExpression: '"at most " + string(variables.most)',
        reason: 'Forbidden',
      },
    ],
  }
  const paramRef = { name: 'limits', namespace: 'default', parameterNotFoundAction: 'Deny' }
  const { code, object } = await deploy(policy, { paramRef })
  expect(code).toBe(403)
  expect(object.message).toMatch(/denied request: at most 3$/)
  const missing = await deploy(policy, { paramRef: { ...paramRef, name: 'none' } })
  expect(missing.object.message).toMatch(
    /failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction$/,
  )
  const allowed = await deploy(policy, { paramRef: { ...paramRef, name: 'none', parameterNotFoundAction: 'Allow' } })
  expect(allowed.code).toBe(201)
})

it('asks what the user may do', async () => {
  const may = "authorizer.group('apps').resource('deployments').namespace('default').check('delete').allowed()"
  expect((await deploy({ validations: [{ expression: may }] }, {})).code).toBe(201)
  const account = "authorizer.serviceAccount('default', 'x').group('').resource('pods').check('get').allowed()"
  expect((await deploy({ validations: [{ expression: account }] }, {})).code).toBe(422)
})

it.each([
  [
    'a match condition',
    { ...few, matchConditions: [{ name: 'x', expression: 'request.userInfo.username != "admin"' }] },
    {},
  ],
  ['its binding', few, { matchResources: { namespaceSelector: { matchLabels: { team: 'b' } } } }],
  [
    'an excluding rule',
    { ...few, matchConstraints: { resourceRules: [deploymentRule], excludeResourceRules: [deploymentRule] } },
    {},
  ],
  [
    'the names of a rule',
    { ...few, matchConstraints: { resourceRules: [{ ...deploymentRule, resourceNames: ['x'] }] } },
    {},
  ],
])('does not apply to objects that are excluded by %s', async (_what, policy, binding) => {
  expect((await deploy(policy, binding)).code).toBe(201)
})

it('lets the failure policy decide if an expression fails', async () => {
  const failing = { validations: [{ expression: 'object.metadata.labels.owner == "me"' }] }
  expect((await deploy(failing, {})).object.message).toContain(
    `denied request: expression 'object.metadata.labels.owner == "me"' resulted in error: `,
  )
  expect((await deploy({ ...failing, failurePolicy: 'Ignore' }, {})).code).toBe(201)
})

/** Its cost grows with the square of the number of labels. */
const EXPENSIVE = 'object.metadata.labels.all(x, object.metadata.labels.all(y, true))'
const labels = (count: number) => ({
  labels: Object.fromEntries(Array.from({ length: count }, (_, i) => [`l${i}`, ''])),
})
const OVER_BUDGET = 'validation failed due to running out of cost budget, no further validation rules will be run'

it('stops an expression that costs too much', async () => {
  const stopped = 'operation cancelled: actual cost limit exceeded'
  const policy = { validations: [{ expression: EXPENSIVE }] }
  const { code, object } = await deploy(policy, {}, 1, labels(600))
  expect(code).toBe(422)
  expect(object.message).toContain(`denied request: expression '${EXPENSIVE}' resulted in error: ${stopped}`)
  expect((await deploy({ ...policy, failurePolicy: 'Ignore' }, {}, 1, labels(600))).code).toBe(201)
  const variables = [{ name: 'v', expression: EXPENSIVE }]
  const answer = await deploy({ variables, validations: [{ expression: 'variables.v' }] }, {}, 1, labels(600))
  expect(answer.object.message).toContain(
    `expression 'variables.v' resulted in error: composited variable "v" fails to evaluate: ${stopped}`,
  )
})

it('stops expressions that cost too much together', async () => {
  const matchConditions = ['1 == 2', ...Array(4).fill(EXPENSIVE)].map((expression, index) => ({
    name: `m${index}`,
    expression,
  }))
  const { object } = await deploy({ ...few, matchConditions }, {}, 1, labels(560))
  expect(object.message).toMatch(new RegExp(`denied request: ${OVER_BUDGET}$`))
  const ignoring = await deploy({ ...few, matchConditions, failurePolicy: 'Ignore' }, {}, 5, labels(560))
  expect(ignoring.code).toBe(201)
})

it('warns in its status about expressions that do not fit the matched kinds', async () => {
  const validations = [
    { expression: 'object.spec.replicas > 0' },
    { expression: 'object.spec.template.spec.containers.all(c, c.picture != "")' },
    { expression: 'variables.count == "a"', messageExpression: 'string(object.spec.nope)' },
  ]
  const variables = [{ name: 'count', expression: 'object.spec.replicas' }]
  const spec = { matchConstraints: { resourceRules: [deploymentRule] }, validations, variables }
  const { object } = await handler.send('POST', POLICIES, { metadata: { name: 'typed' }, spec })
  const warning = (index: number, field: string, column: number, message: string, expression: string) => ({
    fieldRef: `spec.validations[${index}].${field}`,
    warning: [
      `apps/v1, Kind=Deployment: ERROR: <input>:1:${column}: ${message}`,
      ` | ${expression}`,
      ` | ${'.'.repeat(column - 1)}^\n`,
    ].join('\n'),
  })
  const overload = "found no matching overload for '_==_' applied to '(int, string)'"
  expect(object.status).toEqual({
    observedGeneration: 1,
    typeChecking: {
      expressionWarnings: [
        warning(1, 'expression', 46, "undefined field 'picture'", validations[1]!.expression),
        warning(2, 'expression', 17, overload, validations[2]!.expression),
        warning(2, 'messageExpression', 19, "undefined field 'nope'", 'string(object.spec.nope)'),
      ],
    },
  })
})

it('checks the types of custom kinds, too, and again when the spec changes', async () => {
  const text = { type: 'string' }
  const schema = { type: 'object', properties: { size: { type: 'integer' }, names: { type: 'array', items: text } } }
  await define(handler, widgetDefinition(schema))
  const rule = { apiGroups: ['example.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['widgets'] }
  const matchConstraints = { resourceRules: [rule] }
  const warningsAbout = async (method: string, path: string, ...expressions: string[]) => {
    const validations = expressions.map((expression) => ({ expression }))
    const body = { metadata: { name: 'custom' }, spec: { matchConstraints, validations } }
    const { object } = await handler.send(method, path, body)
    const { typeChecking } = object.status as { typeChecking: { expressionWarnings?: { warning: string }[] } }
    return typeChecking.expressionWarnings?.map(({ warning }) => warning.split('\n')[0])
  }
  const size = 'object.spec.size > 0'
  const labels = 'object.metadata.labels.a == "b"'
  const wrong = ['object.spec.nope == 1', 'object.spec.names.all(n, n == 1)', 'object.kind == 1']
  const overload = "found no matching overload for '_==_' applied to '(string, int)'"
  expect(await warningsAbout('POST', POLICIES, size, labels, ...wrong)).toEqual([
    "example.com/v1, Kind=Widget: ERROR: <input>:1:12: undefined field 'nope'",
    `example.com/v1, Kind=Widget: ERROR: <input>:1:28: ${overload}`,
    `example.com/v1, Kind=Widget: ERROR: <input>:1:13: ${overload}`,
  ])
  expect(await warningsAbout('PATCH', `${POLICIES}/custom`, size)).toBeUndefined()
})

it('refuses policies that cannot work', async () => {
  const validations = [{ expression: 'foo == 1' }, { expression: ' ' }, { expression: 'true', reason: 'NotFound' }]
  const spec = { matchConstraints: { resourceRules: [deploymentRule] }, validations }
  const { object } = await handler.send('POST', POLICIES, { metadata: { name: 'bad' }, spec })
  const { causes } = object.details as { causes: { field: string; message: string }[] }
  expect(causes.map(({ field, message }) => `${field}: ${message}`)).toEqual([
    `spec.validations[0].expression: Invalid value: "foo == 1": compilation failed: ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo == 1\n | ^`,
    'spec.validations[1].expression: Required value: expression is not specified',
    'spec.validations[2].reason: Unsupported value: "NotFound": supported values: "Forbidden", "Invalid", "RequestEntityTooLarge"',
  ])
  const binding = { policyName: 'bad', validationActions: ['Deny', 'Warn'] }
  const bound = await handler.send('POST', BINDINGS, { metadata: { name: 'bad' }, spec: binding })
  expect(bound.object.message).toContain('must not contain both Deny and Warn')
})

it.each([
  [{ validations: [{ expression: 'object.spec.replicas' }] }, 'must evaluate to bool but got dyn'],
  [{ validations: [{ expression: 'request.object == null' }] }, "undefined field 'object'"],
  [{ validations: [{ expression: 'params.x == 1' }] }, "undeclared reference to 'params'"],
  [{ validations: [{ expression: 'true', messageExpression: '1' }] }, 'must evaluate to string but got int'],
  [
    { validations: [{ expression: 'true', messageExpression: 'authorizer.x' }] },
    "undeclared reference to 'authorizer'",
  ],
  [{ ...few, auditAnnotations: [{ key: 'a', valueExpression: '1' }] }, 'must evaluate to one of [string null_type]'],
  [{ ...few, matchConditions: [{ name: 'm', expression: '1' }] }, 'must evaluate to bool but got int'],
  [{ ...few, variables: [{ name: 'a', expression: 'variables.b' }] }, "undefined field 'b'"],
])('refuses a policy whose expressions have wrong types: %j', async (policy, why) => {
  const spec = { matchConstraints: { resourceRules: [deploymentRule] }, ...policy }
  const { code, object } = await handler.send('POST', POLICIES, { metadata: { name: 'wrong' }, spec })
  expect(code).toBe(422)
  expect(object.message).toContain(why)
})
