/**
 * Validates a ResourceQuota: unknown resources, and scopes that do not apply to them.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidateResourceQuota), `pkg/apis/core/helper/helpers.go`.
 */
import type { LimitRange, ResourceQuota } from '#kit/api/objects.ts'
import { compareQuantities, formatQuantity, isQuantity, parseQuantity, QuantityError } from '#kit/api/quantity.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { Amounts } from '#kit/counting/amounts.ts'
import { forbiddenField, goValue, invalidValue, required } from './field-errors.ts'
import { qualifiedNameProblem } from './names.ts'

type Quota = NonNullable<ResourceQuota['spec']>

export const COMPUTE: readonly string[] = ['cpu', 'memory', 'ephemeral-storage']
const PIECES = ['pods', 'resourcequotas', 'services', 'replicationcontrollers', 'secrets', 'configmaps']
const WHOLE = [...PIECES, 'persistentvolumeclaims', 'services.nodeports', 'services.loadbalancers']
/** Every name without a domain that a quota may limit. */
export const COUNTED: readonly string[] = [
  ...COMPUTE,
  ...COMPUTE.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
  'requests.storage',
  ...WHOLE,
]

/** The resources that each scope applies to. Other scopes do not exist. */
const BY_SCOPE: ReadonlyMap<string, readonly string[]> = new Map([
  ['BestEffort', ['pods']],
  ['VolumeAttributesClass', ['persistentvolumeclaims', 'requests.storage']],
  ...['Terminating', 'NotTerminating', 'NotBestEffort', 'PriorityClass', 'CrossNamespacePodAffinity'].map(
    (scope): [string, string[]] => [
      scope,
      ['pods', ...['cpu', 'memory'].flatMap((name) => [name, `requests.${name}`, `limits.${name}`])],
    ],
  ),
])
const CONFLICTING_SCOPES = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
] as const

export function validateResourceQuota({ spec = {} }: Pick<ResourceQuota, 'spec'>): readonly FieldError[] {
  return [
    ...Object.entries(spec.hard ?? {}).flatMap(([name, amount]) => countProblems(`spec.hard[${name}]`, name, amount)),
    ...scopeProblems(spec),
    ...selectorProblems(spec),
  ]
}

/** The scopes of a quota cannot be changed, because the current usage was counted with them. */
export function validateResourceQuotaUpdate(quota: Pick<ResourceQuota, 'spec'>, old: Pick<ResourceQuota, 'spec'>) {
  const scopes = ({ spec }: Pick<ResourceQuota, 'spec'>) => [...new Set(spec?.scopes ?? [])]
  const same = scopes(quota).sort().join() === scopes(old).sort().join()
  return same ? [] : [invalidValue('spec.scopes', goValue(quota.spec?.scopes), 'field is immutable')]
}

function countProblems(field: string, name: string, amount: string): FieldError[] {
  const shown = JSON.stringify(name)
  const problem = qualifiedNameProblem(name)
  if (problem) return [invalidValue(field, shown, problem)]
  const isHuge = name.startsWith('hugepages-') || name.startsWith('requests.hugepages-')
  if (!name.includes('/') && !COUNTED.includes(name) && !isHuge) {
    const texts = ['must be a standard resource type or fully qualified', 'must be a standard resource for quota']
    // Storage itself is a resource, but nothing that a quota counts.
    return texts.slice(name === 'storage' ? 1 : 0).map((text) => invalidValue(field, shown, text))
  }
  return amountProblems(field, amount, WHOLE.includes(name))
}

function amountProblems(field: string, amount: string, isWhole: boolean): FieldError[] {
  const shown = JSON.stringify(amount)
  if (!isQuantity(amount)) return [invalidValue(field, shown, new QuantityError().message)]
  const { nanos } = parseQuantity(amount)
  if (nanos < 0n) return [invalidValue(field, shown, 'must be greater than or equal to 0')]
  return isWhole && nanos % 10n ** 9n !== 0n ? [invalidValue(field, shown, 'must be an integer')] : []
}

function scopeProblems({ scopes = [], hard = {} }: Quota): FieldError[] {
  const invalid = (why: string) => invalidValue('spec.scopes', goValue(scopes), why)
  return [
    ...scopes.flatMap((scope) => [
      ...(BY_SCOPE.has(scope) ? [] : [invalid('unsupported scope')]),
      ...uncountable(scope, hard).map(() => invalid('unsupported scope applied to resource')),
    ]),
    ...conflicts(scopes).map(invalid),
  ]
}

function selectorProblems({ scopeSelector, scopes = [], hard = {} }: Quota): FieldError[] {
  const path = 'spec.scopeSelector.matchExpressions'
  const expressions = scopeSelector?.matchExpressions ?? []
  return [
    ...expressions.flatMap(({ scopeName, operator, values = [] }) => [
      ...(BY_SCOPE.has(scopeName)
        ? []
        : [invalidValue(`${path}.scopeName`, JSON.stringify(scopeName), 'unsupported scope')]),
      ...uncountable(scopeName, hard).map(() =>
        invalidValue(path, JSON.stringify(scopeName), 'unsupported scope applied to resource'),
      ),
      ...operatorProblems(path, scopeName, operator, values),
    ]),
    ...conflicts(expressions.map(({ scopeName }) => scopeName)).map((why) => invalidValue(path, goValue(scopes), why)),
  ]
}

const NO_VALUE = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"

function operatorProblems(path: string, scope: string, operator: string, values: readonly string[]): FieldError[] {
  const invalid = (why: string) => invalidValue(`${path}.operator`, JSON.stringify(operator), why)
  const onlyExists =
    "must be 'Exist' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"
  const isKnown = ['In', 'NotIn', 'Exists', 'DoesNotExist'].includes(operator)
  const wantsValues = operator === 'In' || operator === 'NotIn'
  return [
    ...(BY_SCOPE.has(scope) && !scope.endsWith('Class') && operator !== 'Exists' ? [invalid(onlyExists)] : []),
    ...(isKnown ? [] : [invalid('not a valid selector operator')]),
    ...(wantsValues && values.length === 0
      ? [required(`${path}.values`, "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector")]
      : []),
    ...(isKnown && !wantsValues && values.length > 0
      ? [invalidValue(`${path}.values`, goValue(values), NO_VALUE)]
      : []),
  ]
}

/** The limits of a quota that do not go with this scope. */
function uncountable(scope: string, hard: Amounts): string[] {
  return Object.keys(hard).filter((name) => COUNTED.includes(name) && BY_SCOPE.get(scope)?.includes(name) === false)
}

function conflicts(scopes: readonly string[]): string[] {
  return CONFLICTING_SCOPES.filter((pair) => pair.every((scope) => scopes.includes(scope))).map(
    () => 'conflicting scopes',
  )
}

type Limit = NonNullable<LimitRange['spec']>['limits'][number]

/** Its amounts must not contradict each other. */
export function validateLimitRange({ spec }: Pick<LimitRange, 'spec'>): readonly FieldError[] {
  const { limits = [] } = spec ?? {}
  return limits.flatMap((limit, i) => limitProblems(limit, `spec.limits[${i}]`))
}

function limitProblems(limit: Limit, path: string): FieldError[] {
  const { type, min = {}, max = {}, default: fallback = {}, defaultRequest = {}, maxLimitRequestRatio = {} } = limit
  const parts = { max, min, default: fallback, defaultRequest, maxLimitRequestRatio }
  const isPod = type === 'Pod'
  const unreadable = Object.entries(parts).flatMap(([part, amounts]) =>
    Object.entries(amounts).flatMap(([name, amount]) => nameProblems(`${path}.${part}[${name}]`, type, name, amount)),
  )
  const problems = [
    ...(['Pod', 'Container', 'PersistentVolumeClaim'].includes(type) || type.includes('/')
      ? []
      : [
          invalidValue(
            `${path}.type`,
            JSON.stringify(type),
            qualifiedNameProblem(type) ?? 'must be a standard limit type or fully qualified',
          ),
        ]),
    ...(['default', 'defaultRequest'] as const)
      .filter((part) => isPod && Object.keys(parts[part]).length > 0)
      .map((part) => forbiddenField(`${path}.${part}`, "may not be specified when `type` is 'Pod'")),
    ...(type === 'PersistentVolumeClaim' && !('storage' in min) && !('storage' in max)
      ? [required(`${path}.limits`, 'either minimum or maximum storage value is required, but neither was provided')]
      : []),
    ...unreadable,
  ]
  if (unreadable.length > 0) return problems
  const names = [...new Set(Object.values(parts).flatMap((amounts) => Object.keys(amounts)))]
  return [
    ...problems,
    ...names.flatMap((name) => contradictions(path, name, isPod ? { max, min, maxLimitRequestRatio } : parts)),
  ]
}

function nameProblems(field: string, type: string, name: string, amount: string): FieldError[] {
  const problem = qualifiedNameProblem(name)
  if (problem) return [invalidValue(field, JSON.stringify(name), problem)]
  if (!isQuantity(amount)) return [invalidValue(field, JSON.stringify(amount), new QuantityError().message)]
  const ofContainers = type === 'Pod' || type === 'Container'
  const known = ofContainers ? COMPUTE : [...COUNTED, 'storage']
  if (name.includes('/') || known.includes(name) || name.startsWith('hugepages-')) return []
  const text = `must be a standard resource ${ofContainers ? 'for containers' : 'type or fully qualified'}`
  return [invalidValue(field, JSON.stringify(name), text)]
}

/** Amounts of one name that cannot all hold. */
function contradictions(path: string, name: string, parts: Readonly<Record<string, Amounts>>): FieldError[] {
  const [min, max, fallback, request, ratio] = ['min', 'max', 'default', 'defaultRequest', 'maxLimitRequestRatio'].map(
    (part) => parts[part]?.[name],
  )
  const invalid = (part: string, amount: string, why: string) =>
    invalidValue(`${path}.${part}[${name}]`, JSON.stringify(shown(amount)), why)
  type Amount = string | undefined
  const above = (part: string, at: Amount, a: Amount, what: string, b: Amount, than: string) =>
    at && a && b && isAbove(a, b) ? [invalid(part, at, `${what} ${shown(a)} is greater than ${than} ${shown(b)}`)] : []
  const widest = min && max ? Number(parseQuantity(max).nanos) / Number(parseQuantity(min).nanos) : undefined
  const isOvercommittable = !name.startsWith('hugepages-') && !name.includes('/')
  return [
    ...above('min', min, min, 'min value', max, 'max value'),
    ...above('defaultRequest', request, min, 'min value', request, 'default request value'),
    ...above('defaultRequest', request, request, 'default request value', max, 'max value'),
    ...above('defaultRequest', request, request, 'default request value', fallback, 'default limit value'),
    ...above('default', min, min, 'min value', fallback, 'default value'),
    ...above('default', max, fallback, 'default value', max, 'max value'),
    ...(ratio && isAbove('1', ratio)
      ? [invalid('maxLimitRequestRatio', ratio, `ratio ${shown(ratio)} is less than 1`)]
      : []),
    ...(ratio && widest !== undefined && Number(parseQuantity(ratio).nanos) / 1e9 > widest
      ? [invalid('maxLimitRequestRatio', ratio, `ratio ${shown(ratio)} is greater than max/min = ${widest.toFixed(6)}`)]
      : []),
    ...(!isOvercommittable && fallback && request && shown(fallback) !== shown(request)
      ? [
          invalid(
            'defaultRequest',
            request,
            `default value ${shown(fallback)} must equal to defaultRequest value ${shown(request)} in ${name}`,
          ),
        ]
      : []),
  ]
}

const shown = (amount: string) => formatQuantity(parseQuantity(amount))
const isAbove = (a: string, b: string) => compareQuantities(parseQuantity(a), parseQuantity(b)) > 0
