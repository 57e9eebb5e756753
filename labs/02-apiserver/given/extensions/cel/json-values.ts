/**
 * Values of objects, as expressions see them.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/cel/values.go`; apiserver `pkg/cel/{escaping,common/values}.go`.
 */
import { isMap } from '#apiserver/patch/merge-patch.ts'
import { type Schema, schemaOfField } from '../custom-resources/schema.ts'
import { functionsNamed } from './functions.ts'
import { callFirst } from './types.ts'
import { Opaque, typeNameOf, type Value, type ValueMap } from './values.ts'

/** Undefined for a text that does not have the format. */
const FORMATS: ReadonlyMap<string, (text: string) => Value | undefined> = new Map([
  ['byte', (text) => new Uint8Array(Buffer.from(text, 'base64'))],
  ['date', (text) => converted('timestamp', `${text}T00:00:00Z`)],
  ['date-time', (text) => converted('timestamp', text)],
  ['duration', (text) => converted('duration', text)],
])

function converted(type: string, text: string): Value | undefined {
  try {
    return callFirst(functionsNamed(type, false), [text])
  } catch {
    return undefined
  }
}

/** Reserved words of CEL. The field `namespace` is also called `__namespace__`, which older servers demand. */
const RESERVED = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
)

/**
 * The schema says whether a number is an integer, and a text a time. Without a schema, whole numbers are integers, and
 * texts are texts.
 */
export function celValue(value: unknown, schema?: Schema): Value {
  if (typeof value === 'string') return FORMATS.get(schema?.format ?? '')?.(value) ?? value
  if (Array.isArray(value)) return value.map((item) => celValue(item, schema?.items))
  if (isMap(value)) return celMap(value, schema)
  const isInteger = typeof value === 'number' && Number.isInteger(value) && schema?.type !== 'number'
  return isInteger ? BigInt(value) : ((value ?? null) as Value)
}

/** The opposite of `celValue`. Throws for a value that JSON does not have, such as a quantity. */
export function jsonValue(value: Value): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (Array.isArray(value)) return value.map(jsonValue)
  if (value instanceof Map) return Object.fromEntries([...value].map(([key, item]) => [key, jsonValue(item)]))
  if (value instanceof Uint8Array) return Buffer.from(value).toString('base64')
  if (value instanceof Opaque) throw new Error(`a value of the type ${typeNameOf(value)} cannot be written as JSON`)
  return value
}

/** Fields have escaped names, entries of maps do not. */
function celMap(map: Readonly<Record<string, unknown>>, schema: Schema | undefined): ValueMap {
  const fields = Object.entries(map).flatMap(([name, field]): [string, Value][] => {
    const isField = schema?.properties !== undefined && Object.hasOwn(schema.properties, name)
    const value = celValue(field, schema && schemaOfField(schema, name))
    return (isField ? spellings(name) : [name]).map((spelling) => [spelling, value])
  })
  return new Map(fields)
}

/** The names of a field in expressions. */
export function spellings(name: string): readonly string[] {
  return RESERVED.has(name) ? [name, `__${name}__`] : [escaped(name)]
}

function escaped(name: string): string {
  return name
    .replaceAll('__', '__underscores__')
    .replaceAll('.', '__dot__')
    .replaceAll('-', '__dash__')
    .replaceAll('/', '__slash__')
}
