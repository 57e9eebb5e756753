/**
 * FlowSchemas and PriorityLevelConfigurations. This server only stores them, but a manifest that it accepts should work
 * in a real cluster. Source: kubernetes `pkg/apis/flowcontrol/validation/validation.go`.
 */
import {
  all,
  anyOf,
  between,
  chosen,
  dnsLabel,
  dnsSubdomain,
  each,
  type FieldCheck,
  type FieldChecks,
  needed,
  numberThat,
  requiredWordOf,
  textNeeded,
} from '../checks.ts'
import { invalidValue, required } from '../field-errors.ts'
import { dnsLabelProblem } from '../names.ts'

/** A part that must be there if the `type` has this value, and must not be there otherwise. */
const onlyForType =
  (wanted: string): FieldCheck =>
  (value, field, { type }) => {
    if (type === wanted) return value ? [] : [required(field)]
    return value ? [{ reason: 'FieldValueForbidden', field, message: 'Forbidden' }] : []
  }

const subjectOfKind: FieldCheck = (_value, path, subject) => {
  const field = { Group: 'group', ServiceAccount: 'serviceAccount', User: 'user' }[String(subject.kind)]
  const detail = `${field} is required when subject kind is '${subject.kind}'`
  return field && !subject[field] ? [required(`${path}.${field}`, detail)] : []
}

const VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'proxy', 'update', 'watch']

const verbs = all(needed('verbs must contain at least one value'), (value, field) => {
  if (((value ?? []) as string[]).every((verb) => verb === '*' || VERBS.includes(verb))) return []
  const message = `Unsupported value: ${JSON.stringify(value)}: supported values: "${VERBS.join('", "')}"`
  return [{ reason: 'FieldValueNotSupported', field, message }]
})

const namespace = textNeeded((text) => {
  const problem = text === '*' ? undefined : dnsLabelProblem(text)
  return problem && `each member of this list must be '*' or a DNS-1123 label; ${problem}`
})

const namespaces: FieldCheck = (value, path, part) =>
  value || part.clusterScope
    ? each(namespace)(value, path, part)
    : [required(path, 'resource rules that are not cluster scoped must supply at least one namespace')]

const url = textNeeded((text) => {
  if (text === '') return 'must not be empty'
  return text === '*' || text.startsWith('/') ? undefined : 'must start with slash'
})

const withinQueues: FieldCheck = (value, path, { queues }) =>
  Number(value) > Number(queues)
    ? [invalidValue(path, String(value), `should not be greater than queues (${queues})`)]
    : []

const positive = numberThat((value) => value > 0, 'must be positive')

export const flowControlChecks: Readonly<Record<string, FieldChecks>> = {
  'flowcontrol.v1.FlowSchemaSpec': {
    matchingPrecedence: all(
      numberThat((value) => value > 0, 'must be a positive value'),
      numberThat((value) => value <= 10_000, 'must not be greater than 10000'),
    ),
  },
  'flowcontrol.v1.PriorityLevelConfigurationReference': {
    name: all(needed('must reference a priority level'), dnsSubdomain),
  },
  'flowcontrol.v1.FlowDistinguisherMethod': { type: requiredWordOf(['ByNamespace', 'ByUser']) },
  'flowcontrol.v1.PolicyRulesWithSubjects': {
    subjects: needed('subjects must contain at least one value'),
    '': anyOf(
      ['resourceRules', 'nonResourceRules'],
      'at least one of resourceRules and nonResourceRules has to be non-empty',
    ),
  },
  'flowcontrol.v1.Subject': { kind: requiredWordOf(['Group', 'ServiceAccount', 'User']), '': subjectOfKind },
  'flowcontrol.v1.UserSubject': { name: needed() },
  'flowcontrol.v1.GroupSubject': { name: needed() },
  'flowcontrol.v1.ServiceAccountSubject': {
    name: (value, path, part) => (value === '*' ? [] : all(needed(), dnsSubdomain)(value, path, part)),
    namespace: all(needed('must specify namespace for service account'), dnsLabel),
  },
  'flowcontrol.v1.ResourcePolicyRule': {
    verbs,
    apiGroups: needed('resource rules must supply at least one api group'),
    resources: needed('resource rules must supply at least one resource'),
    namespaces,
  },
  'flowcontrol.v1.NonResourcePolicyRule': {
    verbs,
    nonResourceURLs: all(needed('nonResourceURLs must contain at least one value'), each(url)),
  },
  'flowcontrol.v1.PriorityLevelConfigurationSpec': {
    type: chosen(['Exempt', 'Limited']),
    limited: onlyForType('Limited'),
  },
  'flowcontrol.v1.LimitedPriorityLevelConfiguration': {
    nominalConcurrencyShares: numberThat((value) => value >= 0, 'must be a non-negative integer'),
    lendablePercent: between(0, 100),
    borrowingLimitPercent: numberThat((value) => value >= 0, 'if specified, must be a non-negative integer'),
    limitResponse: (value, path) => (value ? [] : [required(`${path}.type`)]),
  },
  'flowcontrol.v1.LimitResponse': { type: chosen(['Queue', 'Reject']), queuing: onlyForType('Queue') },
  'flowcontrol.v1.QueuingConfiguration': {
    queues: positive,
    handSize: all(positive, withinQueues),
    queueLengthLimit: positive,
  },
}
