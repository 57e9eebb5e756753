/**
 * Reads the generated description of the kinds, `go-types.ts`. For each field, it has the number in protobuf, the name of
 * the type (errors show it), whether an empty value is kept, and how patches treat the field.
 *
 * A struct has one line: "name 1 string!; ports 2 []core/v1.ServicePort by:port patch:merge:port". The line of a list of objects
 * is "list". The words of a field are:
 * - its name; "..." for a struct whose fields belong to its parent, "*" for the struct itself;
 * - its number;
 * - its type: "[]" makes a list, "map " a map from strings. "*" is a pointer in Go, so an empty value differs from a missing one. "!" is
 *   written in every object. All others leave no trace when they are empty;
 * - "required" if OpenAPI says so. For the struct itself, "kind" says that it also has `apiVersion` and `kind`;
 * - how server-side apply divides it: "by:name" (a list whose items are identified by `name`), "by:containerPort,protocol=TCP"
 *   (two keys, one with a default), "set", "whole" (one field), "parts" (divided, though its type says whole);
 * - how a strategic merge patch treats it: "patch:merge:name".
 *
 * Source: the comments and tags of k8s.io/api; Go `encoding/json` (omitempty).
 */
import { goEnums, goStructs } from './go-types.ts'
import type { Field } from './schema.ts'

export interface GoField {
  readonly name: string
  readonly number: number
  /** "string", "int64", "[]core/v1.Container", "map quantity" */
  readonly type: string
  readonly isPointer: boolean
  readonly isAlwaysWritten: boolean
  readonly isRequired: boolean
  /** Only for "*". */
  readonly isKind: boolean
  /** "by:name", "set", "whole", "parts"; "" if the type decides. */
  readonly ownership: string
  /** "merge", "retainKeys", "merge,retainKeys", "replace"; "" if a patch simply replaces the field. */
  readonly patchStrategy: string
  /** The field that identifies the items of a list; "" if the field is not a list of objects. */
  readonly patchMergeKey: string
}

const parsed = new Map<string, readonly GoField[]>()
const byName = new Map<string, ReadonlyMap<string, GoField>>()

/** @param name "apps/v1.Deployment" */
export function hasGoStruct(name: string): boolean {
  return Object.hasOwn(goStructs, name)
}

function lineOf(name: string): string {
  const line = hasGoStruct(name) ? goStructs[name]! : ''
  if (line !== 'list') return line
  return `* kind; metadata 1 meta/v1.ListMeta; items 2 []${name.replace(/List$/, '')}! required`
}

/** In the order of the source. */
export function goStructNamed(name: string): readonly GoField[] {
  let fields = parsed.get(name)
  if (!fields) {
    fields = lineOf(name).split('; ').filter(Boolean).map(parseField)
    parsed.set(name, fields)
  }
  return fields
}

function parseField(text: string): GoField {
  const [, name = '', number = '', pointer, type = '', mark, rest = ''] =
    /^(\S+) (?:(\d+) (\*)?((?:\[\]|map )*[^ !]+)(!)? ?)?(.*)$/.exec(text) ?? []
  const words = rest.split(' ')
  const [, strategy = '', mergeKey = ''] = words.find((word) => word.startsWith('patch:'))?.split(':') ?? []
  return {
    name,
    number: Number(number),
    type,
    isPointer: pointer !== undefined,
    isAlwaysWritten: mark !== undefined,
    isRequired: words.includes('required'),
    isKind: words.includes('kind'),
    ownership: words.find((word) => /^(by:|set$|whole$|parts$)/.test(word)) ?? '',
    patchStrategy: strategy,
    patchMergeKey: mergeKey,
  }
}

/**
 * The fields as JSON has them, by name: those of embedded structs are among them.
 *
 * @param schemaName "io.k8s.api.core.v1.Pod"
 */
export function goFieldsOf(schemaName: string): ReadonlyMap<string, GoField> {
  let fields = byName.get(schemaName)
  if (!fields) {
    fields = new Map(flatFields(structNameOf(schemaName)).map((field) => [field.name, field]))
    byName.set(schemaName, fields)
  }
  return fields
}

function flatFields(struct: string): GoField[] {
  return goStructNamed(struct).flatMap((field) =>
    field.name === '...' ? flatFields(field.type).filter(({ name }) => name !== '*') : [field],
  )
}

/** "core/v1.Pod" for "io.k8s.api.core.v1.Pod". */
function structNameOf(schemaName: string): string {
  return schemaName.replace(/^.*\.(\w+)\.(\w+\.\w+)$/, '$1/$2')
}

/** The allowed values of a field, if they are limited. `kubectl explain` shows them as ENUM. */
export function wordsOf(schemaName: string, field: string): readonly string[] | undefined {
  const type = goFieldsOf(schemaName).get(field)?.type ?? ''
  return Object.hasOwn(goEnums, type) ? goEnums[type] : undefined
}

const written = new Map<string, readonly string[]>()

export function keepsEmpty(schemaName: string, field: string): boolean {
  const { isPointer = false, isAlwaysWritten = false } = goFieldsOf(schemaName).get(field) ?? {}
  return isPointer || isAlwaysWritten
}

/** The fields that are in every object, by their name: an object without one gets it, empty. */
export function alwaysWritten(schemaName: string): readonly string[] {
  let names = written.get(schemaName)
  if (!names) {
    const fields = [...goFieldsOf(schemaName).values()]
    names = fields.filter((field) => field.isAlwaysWritten && field.type !== 'int-or-string').map(({ name }) => name)
    written.set(schemaName, names)
  }
  return names
}

/** The name of a field's type, if it has one of its own: "v1.Protocol", "[]v1.IPFamily", "int64". */
export function namedTypeOf(schemaName: string, field: string): string | undefined {
  const [, list = '', map, item = ''] = /^(\[\])?(map )?(.*)$/.exec(goFieldsOf(schemaName).get(field)?.type ?? '') ?? []
  const name = ownNames[item] ?? item.slice(item.indexOf('/') + 1)
  return name.includes('.') || Object.values(ownNames).includes(name)
    ? `${list}${map ? 'map[string]' : ''}${name}`
    : undefined
}

/** Names that are not in the table of types. */
const ownNames: Readonly<Record<string, string>> = { int64: 'int64', bytes: '[]uint8', 'string-list': 'v1.ExtraValue' }

/** The expected type of a value, as Go's decoder names it. */
export function goTypeOf(type: Field['type']): string {
  if (type.startsWith('[]')) return `[]${goTypeOf(type.slice(2))}`
  if (type.startsWith('map ')) return `map[string]${goTypeOf(type.slice(4))}`
  return scalarTypes[type] ?? `v1.${type.slice(type.lastIndexOf('.') + 1)}`
}

const scalarTypes: Readonly<Record<string, string>> = {
  string: 'string',
  integer: 'int32',
  boolean: 'bool',
  number: 'float64',
  time: 'string',
  microtime: 'string',
  'int-or-string': 'string',
}

/** "", 0, false, [] and {}: values that Go leaves out. A struct is never empty. */
export function isEmptyValue(value: unknown, type: Field['type']): boolean {
  if (value === '') return type === 'string'
  if (value === 0) return type === 'integer' || type === 'number'
  if (value === false) return type === 'boolean'
  if (Array.isArray(value)) return value.length === 0 && type.startsWith('[]')
  return type.startsWith('map ') && Object.keys(value as object).length === 0
}
