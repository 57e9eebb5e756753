/**
 * Webhooks and admission policies. The extension dynamic-admission checks their expressions.
 *
 * Source: kubernetes `pkg/apis/admissionregistration/validation`; apiserver `pkg/util/webhook/validation.go`.
 */
import type { MatchResources } from '#kit/api/objects.ts'
import {
  all,
  atMost,
  chosen,
  dnsSubdomain,
  each,
  eitherOf,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  needed,
  numberThat,
  qualifiedName,
  textThat,
  uniqueBy,
  wordOf,
} from '../checks.ts'
import { duplicate, goValue, invalidValue, notSupported, required } from '../field-errors.ts'
import { subdomainProblem } from '../names.ts'
import { kindName, servicePort } from './cluster.ts'

/** A list in which "*" stands for everything. */
const listOf =
  (what: string, mayBeEmpty = false): FieldCheck =>
  (value, path) => {
    const items = (value ?? []) as readonly string[]
    if (items.length === 0) return [required(path)]
    const isMixed = items.length > 1 && items.includes('*')
    const why = `if '*' is present, must not specify other ${what}`
    return [
      ...(isMixed ? [invalidValue(path, goValue(items), why)] : []),
      ...(mayBeEmpty ? [] : emptyItems(items, path)),
    ]
  }

const emptyItems = (items: readonly string[], path: string) =>
  items.flatMap((item, index) => (item ? [] : [required(`${path}[${index}]`)]))

const resourceNames: FieldCheck = (value, path) => {
  const items = (value ?? []) as readonly string[]
  if (items.length === 0) return [required(path)]
  const plain = items.filter((item) => !item.includes('/'))
  const mixed = [
    ...(items.length > 1 && items.includes('*/*') ? ["if '*/*' is present, must not specify other resources"] : []),
    ...(plain.length > 1 && plain.includes('*')
      ? ["if '*' is present, must not specify other resources without subresources"]
      : []),
  ]
  return [...emptyItems(items, path), ...mixed.map((why) => invalidValue(path, goValue(items), why))]
}

const rule: FieldChecks = {
  operations: all(listOf('operations', true), each(wordOf(['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']))),
  apiGroups: listOf('API groups', true),
  apiVersions: listOf('API versions'),
  resources: resourceNames,
  scope: wordOf(['*', 'Cluster', 'Namespaced']),
}

const matchConditions = all(atMost(64), uniqueBy('name'))

const VERSIONS = ['v1', 'v1beta1']

const reviewVersions: FieldCheck = (value, path) => {
  const versions = (value ?? []) as readonly string[]
  const isKnown = versions.length === 0 || versions.some((version) => VERSIONS.includes(version))
  return isKnown ? [] : [invalidValue(path, goValue(versions), `must include at least one of ${VERSIONS.join(', ')}`)]
}

const ofThreeSegments = (name: string) =>
  subdomainProblem(name) ??
  (name.split('.').length >= 3 ? undefined : 'should be a domain with at least three segments separated by dots')

const webhook: FieldChecks = {
  name: all(needed(), textThat(ofThreeSegments)),
  sideEffects: chosen(['None', 'NoneOnDryRun'], 'must specify one of None, NoneOnDryRun'),
  timeoutSeconds: numberThat(
    (value) => value >= 1 && value <= 30,
    'the timeout value must be between 1 and 30 seconds',
  ),
  admissionReviewVersions: all(needed(`must specify one of ${VERSIONS.join(', ')}`), reviewVersions),
  matchConditions,
}

const URL_FORM = '; desired format: https://host[/path]'

const url: FieldCheck = (value, path) => {
  if (value === undefined) return []
  if (!URL.canParse(String(value))) return [required(path, `url must be a valid URL${URL_FORM}`)]
  const { protocol, username, password, hash, search } = new URL(String(value))
  const wrong = (part: string, why: string) => [invalidValue(path, JSON.stringify(part), why)]
  return [
    ...(protocol === 'https:' ? [] : wrong(protocol.slice(0, -1), `'https' is the only allowed URL scheme${URL_FORM}`)),
    ...(username || password ? wrong(username, 'user information is not permitted in the URL') : []),
    ...(hash ? wrong(hash.slice(1), 'fragments are not permitted in the URL') : []),
    ...(search ? wrong(search.slice(1), 'query parameters are not permitted in the URL') : []),
  ]
}

const matchConstraints: FieldCheck = (value, path) =>
  value ? needed()((value as Record<string, unknown>).resourceRules, `${path}.resourceRules`, {}) : [required(path)]

/** A deletion has no object that a policy could change. */
const withoutDeletions: FieldCheck = (value, path) => {
  const { resourceRules = [] } = (value ?? {}) as MatchResources
  return resourceRules.some(({ operations }) => operations?.includes('DELETE'))
    ? [notSupported(`${path}.resourceRules.operations`, 'DELETE', ['*', 'CONNECT', 'CREATE', 'UPDATE'])]
    : []
}

const onlyWithType =
  (type: string): FieldCheck =>
  (value, path, { patchType }) => {
    if (patchType === type) return needed(`must be specified when patchType is ${type}`)(value, path, {})
    const shown = `"{${path.split('.').at(-1)}}"`
    return value && patchType ? [invalidValue(path, shown, `must not be specified when patchType is ${patchType}`)] : []
  }

const somethingToValidate: FieldCheck = (_value, path, { validations, auditAnnotations }) =>
  isMissing(validations) && isMissing(auditAnnotations)
    ? ['validations', 'auditAnnotations'].map((field) =>
        required(`${path}.${field}`, 'validations or auditAnnotations must contain at least one item'),
      )
    : []

const BOTH =
  'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)'

const actions: FieldCheck = (value, path) => {
  const words = (value ?? []) as readonly string[]
  return [
    ...words.flatMap((word, index) =>
      words.indexOf(word) < index ? [duplicate(`${path}[${index}]`, JSON.stringify(word))] : [],
    ),
    ...(words.includes('Deny') && words.includes('Warn') ? [invalidValue(path, goValue(words), BOTH)] : []),
  ]
}

const message = textThat((text) => (/[\n\r]/.test(text.trim()) ? 'message must not contain line breaks' : undefined))

export const admissionChecks: Readonly<Record<string, FieldChecks>> = {
  'admissionregistration.v1.MutatingWebhookConfiguration': { webhooks: uniqueBy('name') },
  'admissionregistration.v1.ValidatingWebhookConfiguration': { webhooks: uniqueBy('name') },
  'admissionregistration.v1.MutatingWebhook': webhook,
  'admissionregistration.v1.ValidatingWebhook': webhook,
  'admissionregistration.v1.WebhookClientConfig': {
    '': eitherOf('url', 'service', 'exactly one of url or service is required'),
    url,
  },
  'admissionregistration.v1.ServiceReference': {
    name: needed(),
    namespace: needed(),
    port: servicePort,
    path: textThat((path) => (path.startsWith('/') ? undefined : "must start with a '/'")),
  },
  'admissionregistration.v1.RuleWithOperations': rule,
  'admissionregistration.v1.NamedRuleWithOperations': rule,
  'admissionregistration.v1.MatchCondition': { name: all(needed(), qualifiedName) },
  'admissionregistration.v1.ValidatingAdmissionPolicySpec': {
    matchConstraints,
    matchConditions,
    auditAnnotations: uniqueBy('key'),
    '': somethingToValidate,
  },
  'admissionregistration.v1.MutatingAdmissionPolicySpec': {
    matchConstraints: all(matchConstraints, withoutDeletions),
    matchConditions,
    mutations: needed('mutations must contain at least one item'),
    reinvocationPolicy: chosen(['IfNeeded', 'Never']),
  },
  'admissionregistration.v1.Mutation': {
    patchType: chosen(['ApplyConfiguration', 'JSONPatch']),
    applyConfiguration: onlyWithType('ApplyConfiguration'),
    jsonPatch: onlyWithType('JSONPatch'),
  },
  'admissionregistration.v1.MutatingAdmissionPolicyBindingSpec': { policyName: all(needed(), dnsSubdomain) },
  'admissionregistration.v1.ParamKind': { apiVersion: needed(), kind: all(needed(), kindName) },
  'admissionregistration.v1.AuditAnnotation': { key: all(needed(), qualifiedName) },
  'admissionregistration.v1.Variable': { name: needed('name is not specified') },
  'admissionregistration.v1.Validation': {
    message,
    reason: wordOf(['Forbidden', 'Invalid', 'RequestEntityTooLarge']),
  },
  'admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec': {
    policyName: all(needed(), dnsSubdomain),
    validationActions: all(needed(), each(wordOf(['Audit', 'Deny', 'Warn'])), actions),
  },
  'admissionregistration.v1.ParamRef': {
    '': eitherOf('name', 'selector', 'one of name or selector must be specified'),
    parameterNotFoundAction: chosen(['Deny', 'Allow']),
  },
}
