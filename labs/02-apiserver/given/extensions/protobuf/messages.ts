/**
 * The protobuf messages of API objects: which fields they have, with which numbers. For both directions.
 *
 * Source: k8s.io/api struct tags; WIRE "kubectl ≥ 1.32 sends protobuf".
 */
import { apiVersionOf } from '#kit/api/resources.ts'
import { type GoField, goStructNamed, hasGoStruct } from '#kit/api/schemas/go-structs.ts'
import { goPackages } from '#kit/api/schemas/go-types.ts'

export interface MessageField {
  readonly number: number
  /** "..." for a message whose fields belong to its parent. */
  readonly name: string
  readonly holds: 'one' | 'list' | 'map'
  /** Of the value, or of each in the list or map: a scalar, the name of a message, `time`, `quantity` and the like. */
  readonly type: string
  /** Not written if there is no value. */
  readonly isOptional: boolean
  /** Whether an empty value is read as such. */
  readonly keepsEmpty: boolean
}

export interface Message {
  /** In the order of their numbers. */
  readonly fields: readonly MessageField[]
  readonly byNumber: ReadonlyMap<number, MessageField>
}

const parsed = new Map<string, Message>()

/** The package of a version of a group: "core/v1" for "v1", "networking/v1" for "networking.k8s.io/v1". */
const packages = new Map(
  Object.entries(goPackages)
    // The metrics have a duration, which our encoder lacks.
    .filter(([, { group }]) => group !== 'metrics.k8s.io')
    .map(([name, { group }]) => [apiVersionOf({ group, version: name.split('/')[1]! }), name]),
)

/** False for custom resources, and for the few groups whose messages are not in the table. */
export function hasMessages(apiVersion: string): boolean {
  return packages.has(apiVersion)
}

/** Status and DeleteOptions are of every group, and in meta/v1. Undefined for a kind that has no message. */
export function messageOf(apiVersion: string, kind: string): string | undefined {
  return [`${packages.get(apiVersion)}.${kind}`, `meta/v1.${kind}`].find(hasGoStruct)
}

/** @param name "apps/v1.Deployment" */
export function messageNamed(name: string): Message {
  const known = parsed.get(name)
  if (known) return known
  const fields = goStructNamed(name)
    .filter(({ number }) => number > 0)
    .map(messageField)
    .sort((a, b) => a.number - b.number)
  const message = { fields, byNumber: new Map(fields.map((field) => [field.number, field])) }
  parsed.set(name, message)
  return message
}

/** Numbers of both sizes are written alike. */
const scalars: Readonly<Record<string, string>> = { int32: 'int', int64: 'int', float64: 'double' }

function messageField({ name, number, type: goType, isPointer, isAlwaysWritten }: GoField): MessageField {
  const item = goType.replace(/^(\[\]|map )/, '')
  // Named types that are no structs are strings.
  const type = scalars[item] ?? (item.includes('.') && !hasGoStruct(item) ? 'string' : item)
  const holds = goType.startsWith('[]') ? 'list' : goType.startsWith('map ') ? 'map' : 'one'
  const isScalar = holds === 'one' && /^(string|bool|int|double|int-or-string)$/.test(type)
  return {
    number,
    name,
    holds,
    type,
    isOptional: isPointer || type === 'bytes' || type === 'string-list',
    keepsEmpty: isScalar && (isPointer || isAlwaysWritten),
  }
}

/**
 * In the schemas of custom resources, three fields hold one of two things: `additionalProperties` a boolean or a schema,
 * `items` a schema or a list of them, `dependencies` a schema or a list of names. Protobuf has a message for each, with a
 * field for either.
 *
 * Source: apiextensions-apiserver `pkg/apis/apiextensions/v1/marshal.go`.
 */
type UnionMessage = Readonly<Record<string, unknown>>

/** The field for lists, by message. */
const lists: Readonly<Record<string, string>> = {
  'apiextensions/v1.JSONSchemaPropsOrArray': 'jSONSchemas',
  'apiextensions/v1.JSONSchemaPropsOrStringArray': 'property',
}
const SCHEMA_OR_BOOLEAN = 'apiextensions/v1.JSONSchemaPropsOrBool'

/** The message for a value as in JSON. Other messages are the value itself. */
export function unionMessage(type: string, value: unknown): UnionMessage {
  if (type === SCHEMA_OR_BOOLEAN)
    return typeof value === 'boolean' ? { allows: value } : { allows: true, schema: value }
  const list = lists[type]
  if (!list) return value as UnionMessage
  return Array.isArray(value) ? { [list]: value } : { schema: value }
}

/** The opposite. */
export function unionValue(type: string, message: UnionMessage): unknown {
  if (type === SCHEMA_OR_BOOLEAN) return message.schema ?? message.allows
  const list = lists[type]
  return list ? (message.schema ?? message[list] ?? []) : message
}
