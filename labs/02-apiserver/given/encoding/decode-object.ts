/**
 * Reads what a client sent as an object of one kind, the way upstream's decoder does: fields that the kind does not have
 * are left out and reported, null and undefined count as absent, so do empty values of most fields, and a value of the
 * wrong type is an error. Fields of features that are off are dropped (disabled-fields.ts).
 *
 * Guarantee: the result has the types of the kind, so later code need not check them again. (Required fields may still
 * be missing; validation checks that.) It is a copy and may be changed, except values of any type.
 * Source: apimachinery `pkg/runtime/serializer/json` (strict decoding), `json: cannot unmarshal …` of Go's encoding/json.
 */
import { isMap } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { formatQuantity, isQuantity, parseQuantity, QuantityError } from '#kit/api/quantity.ts'
import type { Resource } from '#kit/api/resources.ts'
import {
  alwaysWritten,
  goFieldsOf,
  goTypeOf,
  isEmptyValue,
  keepsEmpty,
  namedTypeOf,
} from '#kit/api/schemas/go-structs.ts'
import { memoize } from '#kit/memoize.ts'
import { customKindOf, type DecodedObject } from '../kinds/custom-kind.ts'
import { type Field, OBJECT_META, schemaNamed, schemaNameOf } from '../schemas/schemas.ts'
import { isDisabled } from './disabled-fields.ts'
import { timeProblem } from './time-problem.ts'

/** @param keepsEmpty for server-side apply, where the sender of an empty value owns it */
export type DecodeObject = (
  kind: Pick<Resource, 'group' | 'version' | 'kind'>,
  object: ApiObject,
  keepsEmpty?: boolean,
) => DecodedObject

/** Objects of a kind that has no schema here are copied as they are. */
export const decodeObject: DecodeObject = (kind, object, keepsEmpty = false) => {
  const custom = customKindOf(kind)
  if (custom) return custom.decode(object)
  const schemaName = schemaNameOf(kind)
  if (!schemaNamed(schemaName)) return { object: structuredClone(object), unknownFields: [], typeProblem: undefined }
  const findings: Findings = { keepsEmpty, unknownFields: [], problem: undefined }
  const decoded = decodeValue(object, schemaName, '', findings) as ApiObject
  const describe = keepsEmpty ? describeAppliedProblem : describeProblem
  return { object: decoded, unknownFields: findings.unknownFields, typeProblem: describe(findings.problem) }
}

/** For kinds of which only the metadata is known: everything else is copied as it is. */
export function decodeMetadata({ metadata, ...object }: ApiObject): DecodedObject {
  const findings: Findings = { keepsEmpty: false, unknownFields: [], problem: undefined }
  const decoded = metadata && decodeValue(metadata, OBJECT_META, 'metadata', findings)
  const copy = { ...structuredClone(object), ...(decoded !== undefined && { metadata: decoded }) } as ApiObject
  return { object: copy, unknownFields: findings.unknownFields, typeProblem: describeProblem(findings.problem) }
}

interface Findings {
  readonly keepsEmpty: boolean
  readonly unknownFields: string[]
  /** The first one is enough: upstream's decoder stops there. */
  problem: Problem | undefined
}

type Problem = string | Mismatch

/** A value of the wrong type. Where it is becomes known on the way back to the root. */
interface Mismatch {
  /** "string" */
  readonly found: string
  /** "v1.Protocol" */
  wanted: string
  /** The struct with the field: "ServicePort". */
  struct: string
  /** The number of lists and maps between the field and the value. */
  depth: number
  /** "spec.ports.protocol" */
  path: string
  /** The same place, as server-side apply names it: `.spec.ports[name="web"].protocol`. */
  appliedPath: string
  readonly value: unknown
}

function decodeValue(value: unknown, type: Field['type'], path: string, findings: Findings): unknown {
  if (type === 'any') return value
  if (type.startsWith('[]')) return decodeList(value, type, path, findings)
  if (type.startsWith('map ')) return decodeMap(value, type, path, findings)
  const problemOf = scalars[type]
  if (problemOf) return decodeScalar(value, type, problemOf, findings)
  const fields = fieldsOf(type)
  if (!fields) return value
  if (isMap(value)) return decodeStruct(value, type, fields, path, findings)
  findings.problem ??= mismatch(value, type)
  return value
}

function decodeStruct(
  value: Readonly<Record<string, unknown>>,
  type: string,
  fields: ReadonlyMap<string, StructField>,
  path: string,
  findings: Findings,
): Record<string, unknown> {
  const decoded: Record<string, unknown> = {}
  for (const name of Object.keys(value)) {
    const item = value[name]
    const field = fields.get(name)
    if (!field) findings.unknownFields.push(path ? `${path}.${name}` : name)
    else if (item !== null && item !== undefined) {
      const before = findings.problem
      // Only an unknown field needs its path, and a single value has no fields.
      const made = field.problemOf
        ? decodeScalar(item, field.type, field.problemOf, findings)
        : decodeValue(item, field.type, path ? `${path}.${name}` : name, findings)
      if (findings.problem !== before) locate(findings.problem, type, name)
      if (field.hasBytes) findings.problem ??= base64Problem(item)
      if (field.isDisabled) continue
      if (findings.keepsEmpty || field.keepsEmpty || !isEmptyValue(made, field.type)) decoded[name] = made
    }
  }
  if (!findings.keepsEmpty) {
    for (const name of alwaysWritten(type)) decoded[name] ??= emptyOf(fields.get(name)?.type ?? 'any')
  }
  return decoded
}

interface StructField {
  readonly type: Field['type']
  /** Undefined for structs, lists and maps. */
  readonly problemOf: ScalarCheck | undefined
  readonly hasBytes: boolean
  readonly isDisabled: boolean
  readonly keepsEmpty: boolean
}

/**
 * What the schema and the Go type say about each field of a struct. Undefined for a type whose values can be anything.
 */
const fieldsOf = memoize((struct): ReadonlyMap<string, StructField> | undefined => {
  const schema = schemaNamed(struct)
  if (!schema || schema.type === 'any') return undefined
  const fields = Object.entries(schema.fields).map(([name, field]) => {
    const goType = goFieldsOf(struct).get(name)?.type ?? ''
    const type = goType === 'microtime' ? goType : field.type
    const hasBytes = goType.endsWith('bytes')
    const problemOf = goType === 'int32' ? int32Problem : scalars[type]
    return [
      name,
      { type, problemOf, hasBytes, isDisabled: isDisabled(struct, name), keepsEmpty: keepsEmpty(struct, name) },
    ] as const
  })
  return new Map(fields)
})

function decodeScalar(value: unknown, type: Field['type'], problemOf: ScalarCheck, findings: Findings): unknown {
  const problem = problemOf(value)
  if (problem) findings.problem ??= problem === MISTYPED ? mismatch(value, type) : problem
  return type === 'quantity' && !problem ? canonicalQuantity(value as string | number) : value
}

function decodeList(value: unknown, type: string, path: string, findings: Findings): unknown {
  if (!Array.isArray(value)) {
    findings.problem ??= mismatch(value, type)
    return value
  }
  const itemType = itemTypeOf(type)
  return value.map((item, index) => decodeItem(item, itemType, path, index, findings))
}

function decodeMap(value: unknown, type: string, path: string, findings: Findings): unknown {
  if (!isMap(value)) {
    findings.problem ??= mismatch(value, type)
    return value
  }
  const itemType = itemTypeOf(type)
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, decodeItem(item, itemType, path, key, findings)]),
  )
}

const itemTypeOf = memoize((type) => type.replace(/^(\[\]|map )/, ''))

/** @param key the item's index in a list, or its key in a map */
function decodeItem(item: unknown, type: string, path: string, key: number | string, findings: Findings): unknown {
  const before = findings.problem
  const step = typeof key === 'number' ? `[${key}]` : `.${key}`
  const decoded = decodeValue(item ?? emptyOf(type), type, path + step, findings)
  const { problem } = findings
  if (problem === before || typeof problem !== 'object') return decoded
  if (!problem.struct) problem.depth++
  const name = typeof key === 'number' && isMap(item) ? item.name : undefined
  problem.appliedPath = (typeof name === 'string' ? `[name=${JSON.stringify(name)}]` : step) + problem.appliedPath
  return decoded
}

/** The value that replaces a null. */
function emptyOf(type: string): unknown {
  if (type.startsWith('[]')) return []
  if (type === 'quantity') return '0'
  if (type === 'string') return ''
  if (type === 'integer' || type === 'number' || type === 'int-or-string') return 0
  return type === 'boolean' ? false : {}
}

const MISTYPED = 'mistyped'

const mistypedUnless = (accepts: (value: unknown) => boolean) => (value: unknown) =>
  accepts(value) ? undefined : MISTYPED

/** "1K" has the right form, and a suffix that does not exist. */
function quantityProblem(text: string): string | undefined {
  if (isQuantity(text)) return undefined
  const hasForm = /^[+-]?(\d+(\.\d*)?|\.\d+)[eEinumkKMGTP]+[-+]?\d*$/.test(text)
  return hasForm ? "unable to parse quantity's suffix" : new QuantityError().message
}

/** The error in a single value, or undefined. */
type ScalarCheck = (value: unknown) => string | undefined

const int32Problem = mistypedUnless((value) => typeof value === 'number' && (value | 0) === value)

const scalars: Readonly<Record<string, ScalarCheck>> = {
  string: mistypedUnless((value) => typeof value === 'string'),
  boolean: mistypedUnless((value) => typeof value === 'boolean'),
  integer: mistypedUnless((value) => Number.isInteger(value)),
  number: mistypedUnless((value) => typeof value === 'number'),
  'int-or-string': mistypedUnless((value) => typeof value === 'string' || Number.isInteger(value)),
  time: (value) => (typeof value === 'string' ? timeProblem(value) : MISTYPED),
  microtime: (value) => (typeof value === 'string' ? timeProblem(value, true) : MISTYPED),
  quantity: (value) => quantityProblem(String(value).trim()),
}

/** "1000m" is stored as "1", and 5 as "5". */
function canonicalQuantity(value: string | number): string {
  return formatQuantity(parseQuantity(String(value).trim()))
}

function mismatch(value: unknown, type: Field['type']): Mismatch {
  return {
    found: type === 'integer' && typeof value === 'number' ? `number ${value}` : typeName(value),
    wanted: type === 'int-or-string' && typeof value === 'number' ? 'int32' : goTypeOf(type),
    struct: '',
    depth: 0,
    path: '',
    appliedPath: '',
    value,
  }
}

/** Called for each struct around the value, from the inside. */
function locate(problem: Problem | undefined, schemaName: string, field: string): void {
  if (typeof problem !== 'object') return
  if (!problem.struct) {
    problem.struct = schemaName.slice(schemaName.lastIndexOf('.') + 1)
    let named = namedTypeOf(schemaName, field)
    for (let inner = 0; inner < problem.depth; inner++) named = named?.replace(/^(\[\]|map\[string\])/, '')
    if (named) problem.wanted = named
  }
  problem.path = problem.path ? `${field}.${problem.path}` : field
  problem.appliedPath = `.${field}${problem.appliedPath}`
}

function describeProblem(problem: Problem | undefined): string | undefined {
  if (typeof problem !== 'object') return problem
  const { found, struct, path, wanted } = problem
  return `json: cannot unmarshal ${found} into Go struct field ${struct}.${path} of type ${wanted}`
}

/** Source: structured-merge-diff `typed/validate.go`. */
function describeAppliedProblem(problem: Problem | undefined): string | undefined {
  if (typeof problem !== 'object') return problem
  const { appliedPath, wanted, value, found } = problem
  return `${appliedPath}: expected ${wanted}, got ${typeof value === 'object' ? found : JSON.stringify(value)}`
}

function typeName(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (typeof value === 'boolean') return 'bool'
  return typeof value === 'number' && !Number.isInteger(value) ? `number ${value}` : typeof value
}

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/

/**
 * The error in the value of a field that holds bytes, as base64: `illegal base64 data at input byte 4`. Users often write
 * plain text there. The schema type of these fields is "string", as for text.
 *
 * @param value a text, or a map of texts
 *
 * Source: Go `encoding/base64` (CorruptInputError), whose words upstream's decoder passes on.
 */
function base64Problem(value: unknown): string | undefined {
  const texts = typeof value === 'object' && value ? Object.values(value) : [value]
  const wrong = texts.find((text) => typeof text === 'string' && !BASE64.test(text.replace(/[\r\n]/g, '')))
  return wrong === undefined ? undefined : `illegal base64 data at input byte ${illegalByteOf(wrong)}`
}

/** The position of the first character that is not base64, or of the incomplete group of four. */
function illegalByteOf(text: string): number {
  const illegal = text.search(/[^A-Za-z0-9+/\r\n]/)
  return illegal === -1 ? text.length - (text.length % 4) : illegal
}
