/**
 * Validates the names and amounts of a container's resources. Step 2.5 checks that no request exceeds its limit.
 *
 * Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidateResourceRequirements).
 */
import type { Container } from '#kit/api/objects.ts'
import { isQuantity, parseQuantity } from '#kit/api/quantity.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { FieldCheck, FieldChecks } from '../checks.ts'
import { forbiddenField, invalidValue, required } from '../field-errors.ts'
import { qualifiedNameProblem } from '../names.ts'

type Amounts = Readonly<Record<string, string>>

const HUGE_PAGES = 'hugepages-'
export const isHugePages = (name: string) => name.startsWith(HUGE_PAGES)

/** A resource that Kubernetes does not know itself, such as "example.com/card". It is counted in whole pieces. */
const isExtended = (name: string) => name.includes('/') && !name.includes('kubernetes.io/')

const nanosOf = (amount: string) => (isQuantity(amount) ? parseQuantity(amount).nanos : 0n)

export function resourceNameProblem(name: string): string | undefined {
  if (name.includes('/')) {
    const isQuotaName = isExtended(name) && name.startsWith('requests.')
    return qualifiedNameProblem(name) ?? (isQuotaName ? "doesn't follow extended resource name standard" : undefined)
  }
  const isStandard = ['cpu', 'memory', 'ephemeral-storage'].includes(name) || isHugePages(name)
  return isStandard ? undefined : 'must be a standard resource for containers'
}

function amountProblem(name: string, amount: string): string | undefined {
  if (isExtended(name)) return nanosOf(amount) % 10n ** 9n === 0n ? undefined : 'must be an integer'
  if (!isHugePages(name)) return undefined
  const page = nanosOf(name.slice(HUGE_PAGES.length))
  return page > 0n && nanosOf(amount) % page === 0n
    ? undefined
    : `${amount} is not positive integer multiple of ${name}`
}

function amountErrors(amounts: Amounts, path: string): FieldError[] {
  return Object.entries(amounts).flatMap(([name, amount]) => {
    const ofName = resourceNameProblem(name)
    if (ofName) return [invalidValue(`${path}[${name}]`, JSON.stringify(name), ofName)]
    const ofAmount = amountProblem(name, amount)
    return ofAmount ? [invalidValue(`${path}[${name}]`, JSON.stringify(amount), ofAmount)] : []
  })
}

/** A node cannot promise more cards or huge pages than it has. So their request is equal to their limit. */
function overcommitErrors(limits: Amounts, requests: Amounts, path: string): FieldError[] {
  return Object.entries(requests).flatMap(([name, request]) => {
    if (!isExtended(name) && !isHugePages(name)) return []
    const limit = limits[name]
    if (limit === undefined) return [required(`${path}.limits`, 'Limit must be set for non overcommitable resources')]
    const detail = `must be equal to ${name} limit of ${limit}`
    return nanosOf(request) === nanosOf(limit)
      ? []
      : [invalidValue(`${path}.requests`, JSON.stringify(request), detail)]
  })
}

export const resources: FieldCheck = (value, path) => {
  const { limits = {}, requests = {} } = (value as Container['resources']) ?? {}
  const names = Object.keys({ ...limits, ...requests })
  const hasOnlyPages = names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory')
  return [
    ...amountErrors(limits, `${path}.limits`),
    ...amountErrors(requests, `${path}.requests`),
    ...overcommitErrors(limits, requests, path),
    ...(hasOnlyPages ? [forbiddenField(path, 'HugePages require cpu or memory')] : []),
  ]
}

export const resourceChecks: Readonly<Record<string, FieldChecks>> = {
  'core.v1.Container': { resources },
  'core.v1.PodSpec': { overhead: (limits, path) => resources({ limits }, path, {}) },
}
