/**
 * Counts the cost of an expression during its evaluation, and stops it when it becomes too expensive. So an expression
 * over a long list cannot keep the API server from its other work.
 *
 * Access to a variable, a field or an item costs 1. A function costs 1, or more if it reads long texts or lists.
 *
 * Source: cel-go `interpreter/runtimecost.go`; apiserver `pkg/cel/library/cost.go`, `pkg/apis/cel/config.go`.
 */
import type { Value } from './values.ts'

/** The most that one evaluation may cost. */
const MAX_PER_EVALUATION = 1_000_000

/** The cost limit for all expressions of a request. */
export const REQUEST_BUDGET = 10_000_000
/** The cost limit for all match conditions of one webhook or policy. */
export const CONDITIONS_BUDGET = 2_500_000

/** No other part of the expression can make up for this error. */
export class TooExpensive extends Error {}

/** A cost budget that several expressions share. When it is spent, evaluation stops. */
export class Budget {
  remaining: number

  constructor(remaining: number) {
    this.remaining = remaining
  }

  spend(cost: number): void {
    this.remaining -= cost
    if (this.remaining < 0) {
      throw new TooExpensive(
        'validation failed due to running out of cost budget, no further validation rules will be run',
      )
    }
  }
}

export class Meter {
  cost = 0

  spend(cost: number): void {
    this.cost += cost
    if (this.cost > MAX_PER_EVALUATION) throw new TooExpensive('operation cancelled: actual cost limit exceeded')
  }
}

/** The cost of reading one character. */
const CHARACTER = 0.1
/** The cost per character of a regular expression and character of input. */
const PATTERN_CHARACTER = 0.25

/** @param operands the target of a method is the first one */
export function costOfCall(name: string, operands: readonly Value[]): number {
  const [first = null, second = null] = operands
  switch (name) {
    case '_==_':
    case '_!=_':
    case '_<_':
    case '_<=_':
    case '_>_':
    case '_>=_':
      return reading(Math.min(sizeOf(first), sizeOf(second)))
    case '_+_':
      if (typeof first === 'string') return reading(sizeOf(first) + sizeOf(second))
      // Unlike upstream's, our lists are copied.
      return Array.isArray(first) ? Math.max(1, (sizeOf(first) + sizeOf(second)) / 100) : 1
    case '@in':
      return Array.isArray(second) ? second.length : 1
    case 'startsWith':
    case 'endsWith':
    case 'bytes':
    case 'string':
    case 'strings.quote':
    case 'format':
    case 'url':
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
    case 'quantity':
    case 'isQuantity':
    case 'semver':
    case 'isSemver':
    case 'jsonpatch.escapeKey':
    case 'isIP':
    case 'isCIDR':
    case 'ip':
    case 'cidr':
      return reading(sizeOf(first))
    case 'replace':
    case 'split':
    case 'ip.isCanonical':
      return reading(sizeOf(first) * 2)
    case 'join':
      return reading(joinedSize(first, second) * 2)
    case 'contains':
      return reading(sizeOf(first)) * reading(sizeOf(second))
    case 'matches':
    case 'find':
    case 'findAll':
      return reading(sizeOf(first) + 1) * Math.ceil(sizeOf(second) * PATTERN_CHARACTER)
    case 'isSorted':
    case 'sum':
    case 'min':
    case 'max':
    case 'indexOf':
    case 'lastIndexOf':
      return traversal(first)
    case 'slice':
    case 'reverse':
    case '@merge':
      return 1 + sizeOf(first)
    case 'flatten':
      return 1 + itemCount(first)
    case 'lists.range':
      return 1 + Math.max(0, Number(first))
    case 'sort':
    case 'distinct':
    case '@sortByKeys':
      return 1 + 2 * sizeOf(first) ** 2
    case 'sets.contains':
    case 'sets.intersects':
      return 1 + sizeOf(first) * sizeOf(second)
    case 'sets.equivalent':
      return 1 + sizeOf(first) * sizeOf(second) * 2
    case 'check':
      return 350_000
    default:
      return 1
  }
}

function reading(characters: number): number {
  return Math.ceil(characters * CHARACTER)
}

/** Of a value with everything in it. */
function traversal(value: Value): number {
  if (typeof value === 'string') return Math.floor(value.length * CHARACTER)
  if (Array.isArray(value)) return value.reduce((sum, item) => sum + traversal(item), 0)
  return value instanceof Map ? traversal([...value.keys(), ...value.values()]) : 1
}

/** With the items of inner lists. */
function itemCount(value: Value): number {
  return Array.isArray(value) ? value.reduce((sum, item) => sum + itemCount(item), 1) : 1
}

function joinedSize(list: Value, separator: Value): number {
  if (!Array.isArray(list)) return 1
  const between = typeof separator === 'string' ? separator.length : 0
  return list.reduce((sum, item) => sum + sizeOf(item) + between, 0)
}

function sizeOf(value: Value): number {
  if (typeof value === 'string' || Array.isArray(value) || value instanceof Uint8Array) return value.length
  return value instanceof Map ? value.size : 1
}
