/**
 * Checks the expressions of webhooks and policies when they are written. validation/rules/admission.ts has the checks of
 * all other fields.
 *
 * Source: kubernetes `pkg/apis/admissionregistration/validation/validation.go`.
 */
import type {
  ApiObject,
  MutatingAdmissionPolicy,
  MutatingWebhookConfiguration,
  ValidatingAdmissionPolicy,
} from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalidValue, required } from '../../validation/field-errors.ts'
import type { VariableTypes } from '../cel/check-types.ts'
import { typeOfExpression } from '../cel/programs.ts'
import { BOOL, DYN, listOf, mapOf, objectType, STRING, type Type } from '../cel/types.ts'

/** Of both kinds of webhooks. */
export function validateWebhooks(object: ApiObject): FieldError[] {
  const { webhooks = [] } = object as MutatingWebhookConfiguration
  return webhooks.flatMap(({ matchConditions }, index) =>
    conditionErrors(matchConditions, `webhooks[${index}].matchConditions`, VARIABLES),
  )
}

export function validatePolicy(object: ApiObject): FieldError[] {
  const { spec = {} } = object as ValidatingAdmissionPolicy
  const { matchConditions, paramKind, validations = [], auditAnnotations = [], variables = [] } = spec
  const params: VariableTypes = paramKind ? { params: DYN } : {}
  const withVariables = (types: VariableTypes, known = variables) =>
    variables.length > 0 ? withPolicyVariables({ ...types, ...params }, known) : { ...types, ...params }
  const types = withVariables(VARIABLES)
  const typesOfMessages = withVariables(WITHOUT_AUTHORIZER)
  const errorsIn = (expression: string | undefined, field: string, known: VariableTypes, ...results: string[]) =>
    expressionErrors(expression, field, known, results, `${field.split('.').at(-1)} is not specified`)
  return [
    ...conditionErrors(matchConditions, 'spec.matchConditions', { ...VARIABLES, ...params }),
    ...variables.flatMap(({ expression }, index) =>
      errorsIn(expression, `spec.variables[${index}].expression`, withVariables(VARIABLES, variables.slice(0, index))),
    ),
    ...validations.flatMap(({ expression, messageExpression }, index) => [
      ...errorsIn(expression, `spec.validations[${index}].expression`, types, 'bool'),
      ...(messageExpression
        ? errorsIn(messageExpression, `spec.validations[${index}].messageExpression`, typesOfMessages, 'string')
        : []),
    ]),
    ...auditAnnotations.flatMap(({ valueExpression }, index) =>
      errorsIn(valueExpression, `spec.auditAnnotations[${index}].valueExpression`, types, 'string', 'null_type'),
    ),
  ]
}

export function validateMutatingPolicy(object: ApiObject): FieldError[] {
  const { matchConditions, paramKind, mutations = [], variables = [] } = (object as MutatingAdmissionPolicy).spec ?? {}
  const ofConditions = { ...VARIABLES, ...(paramKind && { params: DYN }) }
  const withVariables = (count: number) =>
    withPolicyVariables({ ...ofConditions, ...PATCH_TYPES }, variables.slice(0, count))
  const types = withVariables(variables.length)
  return [
    ...conditionErrors(matchConditions, 'spec.matchConditions', ofConditions),
    ...variables.flatMap(({ expression }, index) =>
      expressionErrors(expression, `spec.variables[${index}].expression`, withVariables(index), []),
    ),
    ...mutations.flatMap(({ applyConfiguration, jsonPatch }, index) => {
      const [field, result] = applyConfiguration ? ['applyConfiguration', 'Object'] : ['jsonPatch', 'list']
      const patch = applyConfiguration ?? jsonPatch
      return patch
        ? expressionErrors(patch.expression, `spec.mutations[${index}].${field}.expression`, types, [result])
        : []
    }),
  ]
}

function conditionErrors(
  conditions: readonly { readonly expression?: string }[] = [],
  path: string,
  types: VariableTypes,
): FieldError[] {
  return conditions.flatMap(({ expression }, index) =>
    expressionErrors(expression, `${path}[${index}].expression`, types, ['bool']),
  )
}

/** @param results of which type the result may be; of any type, if there are none */
function expressionErrors(
  expression = '',
  field: string,
  types: VariableTypes,
  results: readonly string[],
  missing?: string,
): FieldError[] {
  if (!expression.trim()) return [required(field, missing)]
  const wrong = (why: string) => [invalidValue(field, JSON.stringify(expression), why)]
  try {
    const { name } = typeOfExpression(expression, types)
    const wanted = results.length === 1 ? results[0] : `one of [${results.join(' ')}]`
    return results.length === 0 || results.includes(name) ? [] : wrong(`must evaluate to ${wanted} but got ${name}`)
  } catch (error) {
    return wrong(`compilation failed: ${(error as Error).message}`)
  }
}

const INT: Type = { name: 'int' }
const TIMESTAMP: Type = { name: 'timestamp' }

/** Fields that are texts. */
const texts = (names: string) => Object.fromEntries(names.split(' ').map((name) => [name, STRING]))

const groupVersionKind = objectType('kubernetes.GroupVersionKind', texts('group version kind'))
const groupVersionResource = objectType('kubernetes.GroupVersionResource', texts('group version resource'))

const request = objectType('kubernetes.AdmissionRequest', {
  ...texts('subResource requestSubResource name namespace operation'),
  kind: groupVersionKind,
  resource: groupVersionResource,
  requestKind: groupVersionKind,
  requestResource: groupVersionResource,
  userInfo: objectType('kubernetes.UserInfo', {
    ...texts('username uid'),
    groups: listOf(STRING),
    extra: mapOf(STRING, listOf(STRING)),
  }),
  dryRun: BOOL,
  options: DYN,
})

const condition = objectType('kubernetes.NamespaceCondition', {
  ...texts('status type message reason'),
  lastTransitionTime: TIMESTAMP,
})

const namespaceObject = objectType('kubernetes.Namespace', {
  metadata: objectType('kubernetes.NamespaceMetadata', {
    ...texts('name generateName namespace UID resourceVersion'),
    labels: mapOf(STRING, STRING),
    annotations: mapOf(STRING, STRING),
    creationTimestamp: TIMESTAMP,
    deletionGracePeriodSeconds: INT,
    deletionTimestamp: TIMESTAMP,
    generation: INT,
    finalizers: listOf(STRING),
  }),
  spec: objectType('kubernetes.NamespaceSpec', { finalizers: listOf(STRING) }),
  status: objectType('kubernetes.NamespaceStatus', { conditions: listOf(condition), phase: STRING }),
})

/** The messages that a mutation can build: `Object{…}` with its parts such as `Object.spec{…}`, and `JSONPatch{…}`. */
const PATCH_TYPES: VariableTypes = {
  Object: { name: 'type', of: [{ name: 'Object', field: () => DYN }] },
  JSONPatch: { name: 'type', of: [objectType('JSONPatch', { ...texts('op path from'), value: DYN })] },
}

const WITHOUT_AUTHORIZER: VariableTypes = { object: DYN, oldObject: DYN, request, namespaceObject }

/**
 * The variables of expressions about a write. `object` and `oldObject` can be of any kind. `namespaceObject` is the object's namespace.
 * Policies have `params` and `variables`, too.
 *
 * Source: apiserver `pkg/admission/plugin/cel/compile.go` (BuildRequestType, BuildNamespaceType).
 */
export const VARIABLES: VariableTypes = {
  ...WITHOUT_AUTHORIZER,
  authorizer: objectType('kubernetes.authorization.Authorizer', {
    requestResource: { name: 'kubernetes.authorization.ResourceCheck' },
  }),
}

/** The types of a policy's own variables. Each variable can use those before it. */
export function withPolicyVariables(
  types: VariableTypes,
  variables: readonly { readonly name: string; readonly expression: string }[],
): VariableTypes {
  const fields: Record<string, Type> = {}
  for (const { name, expression } of variables) {
    const known = { ...types, variables: objectType('kubernetes.variables', { ...fields }) }
    fields[name] = typeOrDyn(expression, known)
  }
  return { ...types, variables: objectType('kubernetes.variables', fields) }
}

function typeOrDyn(expression: string, types: VariableTypes): Type {
  try {
    return typeOfExpression(expression, types)
  } catch {
    return DYN
  }
}
