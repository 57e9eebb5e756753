/**
 * The audit policy says how much is logged of which request. The first rule that matches a request decides.
 *
 * Source: apiserver `pkg/audit/policy/{checker,reader}.go`, `pkg/apis/audit/validation/validation.go`.
 */

import { isMap } from '#apiserver/patch/merge-patch.ts'
import { loadConfigFile, parseConfig } from '#kit/config-file.ts'
import type { RequestInfo, UserInfo } from '#kit/contracts/apiserver.ts'

const LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse'] as const
const STAGES = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'] as const

/** The amount that is logged: nothing, the metadata of the request, also the object that was sent, or also the answer. */
export type Level = (typeof LEVELS)[number]
export type AuditStage = (typeof STAGES)[number]

interface Rule {
  readonly level: Level
  readonly users?: readonly string[]
  readonly userGroups?: readonly string[]
  readonly verbs?: readonly string[]
  readonly resources?: readonly {
    readonly group?: string
    readonly resources?: readonly string[]
    readonly resourceNames?: readonly string[]
  }[]
  readonly namespaces?: readonly string[]
  readonly nonResourceURLs?: readonly string[]
  readonly omitStages?: readonly AuditStage[]
  readonly omitManagedFields?: boolean
}

export interface AuditPolicy {
  readonly rules: readonly Rule[]
  readonly omitStages?: readonly AuditStage[]
  readonly omitManagedFields?: boolean
}

/** The policy's decision about one request. */
export interface Decision {
  readonly level: Level
  readonly omitStages: readonly AuditStage[]
  readonly omitManagedFields: boolean
}

/** @param user missing if the user could not be authenticated */
export function decideAudit(policy: AuditPolicy, info: RequestInfo, user: UserInfo | undefined): Decision {
  const rule = policy.rules.find((rule) => matches(rule, info, user))
  return {
    level: rule?.level ?? 'None',
    omitStages: [...(policy.omitStages ?? []), ...(rule?.omitStages ?? [])],
    omitManagedFields: rule?.omitManagedFields ?? policy.omitManagedFields ?? false,
  }
}

function matches(rule: Rule, info: RequestInfo, user: UserInfo | undefined): boolean {
  const { users = [], userGroups = [], verbs = [], namespaces = [], resources = [], nonResourceURLs = [] } = rule
  if (users.length > 0 && !(user && users.includes(user.name))) return false
  if (userGroups.length > 0 && !user?.groups.some((group) => userGroups.includes(group))) return false
  if (verbs.length > 0 && !verbs.includes(info.verb)) return false
  if (namespaces.length > 0 || resources.length > 0) {
    // Objects without a namespace are in the namespace "".
    const isInPlace = namespaces.length === 0 || namespaces.includes(info.namespace)
    return info.isResourceRequest && isInPlace && (resources.length === 0 || resourcesMatch(resources, info))
  }
  if (nonResourceURLs.length === 0) return true
  return !info.isResourceRequest && nonResourceURLs.some((url) => pathMatches(url, info.path))
}

function resourcesMatch(groups: NonNullable<Rule['resources']>, info: RequestInfo): boolean {
  const { apiGroup, resource, subresource, name } = info
  const whole = subresource ? `${resource}/${subresource}` : resource
  const words = ['*', whole, `${resource}/*`, ...(subresource ? [`*/${subresource}`] : [])]
  return groups.some(({ group = '', resources = [], resourceNames = [] }) => {
    if (group !== apiGroup) return false
    const isNamed = resourceNames.length === 0 || resourceNames.includes(name)
    return resources.length === 0 || (isNamed && resources.some((one) => words.includes(one)))
  })
}

function pathMatches(url: string, path: string): boolean {
  return url.endsWith('*') ? path.startsWith(url.slice(0, -1)) : url === path
}

export function loadAuditPolicy(path: string): AuditPolicy {
  return loadConfigFile(path, 'audit policy', readAuditPolicy)
}

/** Throws an Error that names the wrong field. */
export function readAuditPolicy(yaml: string): AuditPolicy {
  const policy = parseConfig(yaml)
  if (!isMap(policy) || policy.kind !== 'Policy' || policy.apiVersion !== 'audit.k8s.io/v1') {
    throw new Error('It must be a Policy of audit.k8s.io/v1.')
  }
  const { rules } = policy
  if (!Array.isArray(rules) || rules.length === 0) throw new Error('rules: must have at least one rule')
  checkStages(policy.omitStages ?? [], 'omitStages')
  for (const [index, rule] of rules.entries()) checkRule(rule, `rules[${index}]`)
  return policy as unknown as AuditPolicy
}

const LISTS = ['users', 'userGroups', 'verbs', 'resources', 'namespaces', 'nonResourceURLs', 'omitStages']
const FIELDS = ['level', 'omitManagedFields', ...LISTS]

function checkRule(rule: unknown, path: string): void {
  if (!isMap(rule)) throw new Error(`${path}: must be a rule`)
  const unknown = Object.keys(rule).find((field) => !FIELDS.includes(field))
  if (unknown) throw new Error(`${path}.${unknown}: unknown field`)
  if (!LEVELS.some((level) => level === rule.level))
    throw new Error(`${path}.level: must be one of ${LEVELS.join(', ')}`)
  const wrong = LISTS.find((field) => rule[field] !== undefined && !Array.isArray(rule[field]))
  if (wrong) throw new Error(`${path}.${wrong}: must be a list`)
  checkStages(rule.omitStages ?? [], `${path}.omitStages`)
  const { resources, namespaces, nonResourceURLs } = rule as unknown as Rule
  if (resources?.some((group) => !isMap(group)))
    throw new Error(`${path}.resources: each item must have a group or resources`)
  if (resources?.some((group) => ![group.resources ?? [], group.resourceNames ?? []].every(Array.isArray)))
    throw new Error(`${path}.resources: the resources and resourceNames of each item must be lists`)
  if (nonResourceURLs?.length && (resources?.length || namespaces?.length)) {
    throw new Error(`${path}.nonResourceURLs: rules cannot apply to both regular resources and non-resource URLs`)
  }
  const url = nonResourceURLs?.find((url) => !/^(\*|\/[^*]*\*?)$/.test(url))
  if (url !== undefined)
    throw new Error(`${path}.nonResourceURLs: "${url}" must begin with "/", with "*" only at its end`)
}

function checkStages(stages: unknown, path: string): void {
  if (!Array.isArray(stages)) throw new Error(`${path}: must be a list`)
  const wrong = stages.find((stage) => !STAGES.some((one) => one === stage))
  if (wrong !== undefined) throw new Error(`${path}: "${wrong}" must be one of ${STAGES.join(', ')}`)
}
