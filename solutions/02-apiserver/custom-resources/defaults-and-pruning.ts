/**
 * Custom resources: an API server that gets its kinds from users. A **CustomResourceDefinition** contains a schema. The
 * server uses this schema to fill in defaults and to remove unknown fields. For its built-in kinds, it has code for
 * that.
 *
 * Guarantee: neither function changes the value or the schema that it gets.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/defaulting/algorithm.go`, `pkg/apiserver/schema/pruning`.
 */
import { keepsUnknownFields, type Schema, schemaOfField } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { isMap } from '../patch/merge-patch.ts'

/** Every object has these fields, also one that is inside of another object (`x-kubernetes-embedded-resource`). */
const FIELDS_OF_EVERY_OBJECT: readonly string[] = ['apiVersion', 'kind', 'metadata']

/**
 * The value with the defaults of its schema. `schemaOfField` gives the schema of a map's field, and `schema.items` that
 * of a list's items.
 *
 * - The result is complete: no map in it lacks a field for which its schema has a `default`. So a second call changes
 *   nothing.
 * - Only defaults are added. With a default for `spec.keep` and none for `spec`, `{}` stays `{}`.
 * - What the user has set stays, also where there is no schema. But if a field has a schema that is not `nullable`,
 *   null counts as not set, and is never stored.
 *
 * @lab 2.17 Fill in the defaults of a schema
 */
export function withDefaults(value: unknown, schema: Schema | undefined): unknown {
  if (!schema) return value
  if (Array.isArray(value))
    return unlessSame(
      value,
      value.map((item) => withDefaults(item, schema.items)),
    )
  if (!isMap(value)) return value
  const fields = new Set([...Object.keys(value), ...Object.keys(schema.properties ?? {})])
  const filled: Record<string, unknown> = {}
  for (const name of fields) {
    const fieldSchema = schemaOfField(schema, name)
    const given = Object.hasOwn(value, name) ? value[name] : undefined
    const isMissing = given === undefined || (given === null && fieldSchema && !fieldSchema.nullable)
    // A default is a value like any other, and may lack fields that have defaults.
    const result = withDefaults(isMissing ? fieldSchema?.default : given, fieldSchema)
    if (result !== undefined) filled[name] = result
  }
  return unlessSame(value, filled)
}

/**
 * The value without the fields that its schema does not know (`schemaOfField`, `schema.items`), wherever they are. The
 * user gets a warning for each, so add its path to `removed`: "spec.colour", "spec.ports[0].nme". `path` is that of the
 * value itself.
 *
 * The schema of a map can make two exceptions, each only for the fields of this map:
 *
 * - It may allow fields that it does not know (`keepsUnknownFields`). No schema restricts the content of such fields.
 * - An `x-kubernetes-embedded-resource` is a whole object, such as a pod. The server knows its `FIELDS_OF_EVERY_OBJECT`
 *   better than any schema, so nothing is removed from them here.
 *
 * If the schema of a list keeps unknown fields, that holds for its items, as if their schema said so.
 *
 * @lab 2.17 Remove unknown fields
 */
export function pruned(value: unknown, schema: Schema, removed: string[], path = ''): unknown {
  if (Array.isArray(value)) {
    if (!schema.items) return value
    const items = keepsUnknownFields(schema)
      ? { ...schema.items, 'x-kubernetes-preserve-unknown-fields': true }
      : schema.items
    const prunedItems = value.map((item, index) => pruned(item, items, removed, `${path}[${index}]`))
    return unlessSame(value, prunedItems)
  }
  if (!isMap(value)) return value
  const isObject = schema['x-kubernetes-embedded-resource'] === true
  const kept: Record<string, unknown> = {}
  for (const [name, field] of Object.entries(value)) {
    const fieldPath = path ? `${path}.${name}` : name
    const fieldSchema = schemaOfField(schema, name)
    if (isObject && FIELDS_OF_EVERY_OBJECT.includes(name)) kept[name] = field
    else if (fieldSchema) kept[name] = pruned(field, fieldSchema, removed, fieldPath)
    else if (keepsUnknownFields(schema)) kept[name] = field
    else removed.push(fieldPath)
  }
  return unlessSame(value, kept)
}

/** The old value if the new one has the same fields or items. This saves memory, and is optional. */
function unlessSame<T extends object>(old: T, made: T): T {
  const names = Object.keys(made) as (keyof T)[]
  const isSame = names.length === Object.keys(old).length && names.every((name) => made[name] === old[name])
  return isSame ? old : made
}
