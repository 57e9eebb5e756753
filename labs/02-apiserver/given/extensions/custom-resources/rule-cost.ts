/**
 * Estimates how expensive the CEL rules of a definition can become, for the largest object that fits into a request. A rule
 * over lists within lists would otherwise keep the server busy for minutes.
 *
 * The size of an optional value, and of what some functions return, is not known. It counts as unlimited, as upstream.
 *
 * Source: cel-go `checker/cost.go`; apiextensions-apiserver `pkg/apis/apiextensions/validation` (cost limits).
 */
import { type Node, parseExpression } from '../cel/parse.ts'
import { type Schema, schemaOfField } from './schema.ts'

/** The cost of reading one character. */
const CHARACTER = 0.1
/** The cost per character of a regular expression and character of input. */
const PATTERN_CHARACTER = 0.25

interface Estimate {
  readonly cost: number
  /** The schema of the result, if it is known. */
  readonly schema?: Schema | undefined
  /** The number of items or characters of a result without a schema. */
  readonly size?: number
}

type Variables = Readonly<Record<string, Estimate>>

/** The most that one evaluation of the rule can cost. 0 if the rule cannot be read. */
export function ruleCost(rule: string, schema: Schema): number {
  const self = { cost: 1, schema }
  try {
    return estimate(parseExpression(rule).expr, { self, oldSelf: self }).cost
  } catch {
    return 0
  }
}

function sizeOf({ schema, size = 1 }: Estimate): number {
  return schema ? sizeOfSchema(schema) : size
}

function estimate(node: Node | undefined, variables: Variables): Estimate {
  const { exprKind } = node ?? {}
  switch (exprKind?.case) {
    case 'constExpr': {
      const { constantKind } = exprKind.value
      return { cost: 0, size: constantKind.case === 'stringValue' ? constantKind.value.length : 1 }
    }
    case 'identExpr':
      return variables[exprKind.value.name] ?? { cost: 1 }
    case 'selectExpr': {
      const { operand, field, testOnly } = exprKind.value
      const { cost, schema } = estimate(operand, variables)
      return { cost: cost + (testOnly ? 0 : 1), schema: testOnly || !schema ? undefined : schemaOfField(schema, field) }
    }
    case 'listExpr': {
      const items = exprKind.value.elements.map((item) => estimate(item, variables))
      return { cost: 10 + sum(items), size: items.length }
    }
    case 'callExpr': {
      const { target, args, function: name } = exprKind.value
      const operands = (target ? [target, ...args] : args).map((one) => estimate(one, variables))
      return callOf(target || name !== 'matches' ? name : '', operands)
    }
    case 'comprehensionExpr': {
      const { iterRange, iterVar, iterVar2, accuInit, accuVar, loopCondition, loopStep, result } = exprKind.value
      const range = estimate(iterRange, variables)
      const item = { cost: 1, schema: itemOf(range.schema) }
      const value = { cost: 1, schema: item.schema ?? schemaOfField(range.schema ?? {}, '') }
      const declared = iterVar2 ? { [iterVar]: { cost: 1 }, [iterVar2]: value } : { [iterVar]: item }
      const inLoop = { ...variables, ...declared, [accuVar]: { cost: 1 } }
      const step = estimate(loopCondition, inLoop).cost + estimate(loopStep, inLoop).cost
      const once = range.cost + estimate(accuInit, variables).cost + estimate(result, inLoop).cost
      return { cost: once + sizeOf(range) * step, size: sizeOf(range) }
    }
    default:
      return { cost: 1 }
  }
}

/** Of a list. The keys of a map have no known size. */
function itemOf(schema: Schema | undefined): Schema | undefined {
  return schema?.items
}

/** Results that can have any size, whatever the schema says. As upstream, which does not look into optional values. */
const OF_ANY_SIZE = new Set(
  'dyn string getHost getHostname getEscapedPath _?._ _[?_] of ofNonZeroValue value or orValue optMap optFlatMap'.split(
    ' ',
  ),
)

function callOf(name: string, operands: readonly Estimate[]): Estimate {
  const [first = { cost: 0 }, second = { cost: 0 }, third = { cost: 0 }] = operands
  const inside = sum(operands)
  const reading = (size: number) => Math.ceil(size * CHARACTER)
  const isFromBytes = name === 'string' && first.schema?.format === 'byte'
  if (isFromBytes) return { cost: inside + reading(sizeOf(first)), size: sizeOf(first) }
  if (OF_ANY_SIZE.has(name)) return { cost: inside + 1, size: UNLIMITED }
  switch (name) {
    case '_&&_':
    case '_||_':
      return { cost: inside }
    case '_?_:_':
      return { ...second, cost: first.cost + Math.max(second.cost, third.cost) }
    case '_[_]':
      return { cost: inside + 1, schema: first.schema?.items ?? schemaOfField(first.schema ?? {}, '') }
    case '@in':
      return { cost: inside + (second.schema?.additionalProperties ? 1 : sizeOf(second)) }
    case '_==_':
    case '_!=_':
      return { cost: inside + reading(Math.min(sizeOf(first), sizeOf(second))) }
    case '_<_':
    case '_<=_':
    case '_>_':
    case '_>=_': {
      const isTime = TIMES.has(first.schema?.format ?? '')
      return { cost: inside + (isTime ? 1 : Math.max(1, reading(Math.min(sizeOf(first), sizeOf(second))))) }
    }
    case '_+_':
      return {
        cost: inside + Math.max(1, reading(sizeOf(first) + sizeOf(second))),
        size: sizeOf(first) + sizeOf(second),
      }
    case 'startsWith':
    case 'endsWith':
      return { cost: inside + reading(sizeOf(second)) }
    case 'contains':
      return { cost: inside + reading(sizeOf(first)) * reading(sizeOf(second)) }
    case 'matches':
    case 'find':
    case 'findAll':
      return { cost: inside + reading(sizeOf(first) + 1) * Math.ceil(sizeOf(second) * PATTERN_CHARACTER) }
    case 'isSorted':
    case 'sum':
    case 'min':
    case 'max':
    case 'indexOf':
    case 'lastIndexOf': {
      const item = itemOf(first.schema)
      const comparing = item?.type === 'string' ? 1 + sizeOf({ cost: 0, schema: item }) * CHARACTER : 1
      return { cost: inside + sizeOf(first) * comparing }
    }
    case 'slice':
    case 'reverse':
      return { ...first, cost: inside + sizeOf(first) }
    case 'sort':
    case 'distinct':
    case '@sortByKeys':
      return { ...first, cost: inside + 2 * sizeOf(first) ** 2 }
    case 'join': {
      const size = sizeOf(first) * sizeOf({ cost: 0, schema: itemOf(first.schema) })
      return { cost: inside + reading(size), size }
    }
    case 'split':
    case 'replace':
      return { cost: inside + reading(sizeOf(first) * 2), size: sizeOf(first) }
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
      return { cost: inside + reading(sizeOf(first)), size: sizeOf(first) }
    case 'ip':
    case 'semver':
    case 'isSemver':
    case 'isIP':
    case 'cidr':
    case 'isCIDR':
    case 'url':
    case 'quantity':
    case 'isQuantity':
      return { cost: inside + reading(sizeOf(first)) }
    case 'equivalent':
      return { cost: inside + sizeOf(second) * sizeOf(third) * 2 }
    default:
      return { cost: inside + 1 }
  }
}

function sum(estimates: readonly Estimate[]): number {
  return estimates.reduce((total, { cost }) => total + cost, 0)
}

const REQUEST_BYTES = 3 * 1024 * 1024

/** The number of values of this schema that fit into a request, however they are nested. */
export function mostValues(schema: Schema): number {
  return Math.floor(REQUEST_BYTES / (leastBytes(schema) + 1))
}

/** The largest number of items in a list or a map of this schema. */
function mostItems({ maxItems, maxProperties, items, additionalProperties }: Schema): number {
  if (items) return maxItems ?? Math.floor((REQUEST_BYTES - 2) / (leastBytes(items) + 1))
  const value = typeof additionalProperties === 'object' ? additionalProperties : {}
  return maxProperties ?? Math.floor((REQUEST_BYTES - 2) / (leastBytes(value) + 6))
}

/** The size of the smallest value, as JSON. */
function leastBytes({ type, properties = {}, required = [] }: Schema): number {
  if (type === 'boolean') return 4
  if (type !== 'object') return type === 'integer' || type === 'number' ? 1 : 2
  const fields = required.filter((name) => properties[name] && properties[name].default === undefined)
  return fields.reduce((sum, name) => sum + name.length + 4 + leastBytes(properties[name]!), 2)
}

/** The most items, entries or characters that a value of this schema can have. Others count as 0. */
function sizeOfSchema(schema: Schema): number {
  if (schema.type === 'array' || schema.additionalProperties) return mostItems(schema)
  if (!schema.type) return UNLIMITED
  if (schema.type !== 'string') return 0
  const words = (schema.enum ?? []).map((word) => String(word).length)
  if (words.length > 0) return Math.max(...words)
  const time = TIMES.get(schema.format ?? '')
  if (time !== undefined) return time
  return schema.maxLength === undefined ? REQUEST_BYTES - 2 : schema.maxLength * 4
}

const UNLIMITED = 2 ** 64

/** The characters that such a text can have. */
const TIMES: ReadonlyMap<string, number> = new Map([
  ['date', 10],
  ['date-time', 35],
  ['duration', 32],
])
