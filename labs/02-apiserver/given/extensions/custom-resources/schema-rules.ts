/**
 * Schemas of custom resources: pruning, defaults and validation of the objects.
 *
 * Source: apiextensions-apiserver `pkg/registry/customresource/{strategy,validator}.go`,
 * `pkg/apiserver/customresource_handler.go` (schemaCoercingDecoder, unstructuredDefaulter).
 */
import { pruned, withDefaults } from '#apiserver/custom-resources/defaults-and-pruning.ts'
import { isMap } from '#apiserver/patch/merge-patch.ts'
import { validateMetadata } from '#apiserver/validation/metadata.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { decodeMetadata } from '../../encoding/decode-object.ts'
import type { DecodedObject } from '../../kinds/custom-kind.ts'
import { duplicate, invalidValue, required } from '../../validation/field-errors.ts'
import { kindName } from '../../validation/rules/cluster.ts'
import { brokenRules, hasRules } from './cel-rules.ts'
import type { Schema } from './schema.ts'
import { validateValue } from './validate-value.ts'
import { keyOf, type Place, visitValues } from './walk.ts'

/** An object without the fields that its schema does not know. */
export function decodeCustom(sent: ApiObject, schema: Schema): DecodedObject {
  const decoded = decodeMetadata(sent)
  const removed: string[] = []
  const object = pruned(decoded.object, pruningSchemaOf(schema), removed) as ApiObject
  visitValues({ value: object, schema, path: '' }, (place) => removed.push(...pruneEmbeddedMetadata(place)))
  return { ...decoded, object, unknownFields: [...decoded.unknownFields, ...removed].sort() }
}

/** Removes the unknown fields from the metadata of an embedded object, and returns their paths. */
function pruneEmbeddedMetadata({ value, schema, path }: Place): string[] {
  if (!path || !schema['x-kubernetes-embedded-resource'] || !isMap(value) || !isMap(value.metadata)) return []
  const { object, unknownFields, typeProblem } = decodeMetadata({ metadata: value.metadata })
  // Validation reports a value of the wrong type.
  if (typeProblem || unknownFields.length === 0) return []
  Object.assign(value, { metadata: object.metadata })
  return unknownFields.map((field) => `${path}.${field}`)
}

/**
 * A stored object as today's schema defines it: without the fields that have left the schema, and with its new
 * defaults. The same object if that changes nothing.
 */
export function inSchema<T extends ApiObject>(object: T, schema: Schema | undefined): T {
  const current = schema && (withDefaults(pruned(object, pruningSchemaOf(schema), []), schema) as T)
  // This compares by content, because step 2.17 may return a copy in another order, which a write would
  // store as a new version.
  return !current || isSameJson(current, object) ? object : { ...current, metadata: object.metadata }
}

const pruningSchemas = new WeakMap<Schema, Schema>()

/** The schema with which a whole object is pruned. It is made only once, because every read needs it. */
function pruningSchemaOf(schema: Schema): Schema {
  const known = pruningSchemas.get(schema) ?? { ...withItems(schema), 'x-kubernetes-embedded-resource': true }
  pruningSchemas.set(schema, known)
  return known
}

const ANYTHING: Schema = {
  'x-kubernetes-preserve-unknown-fields': true,
  get items() {
    return ANYTHING
  },
}

/**
 * The schema with `items` everywhere. `pruned` expects them for each list, also in a field that may hold any JSON.
 */
function withItems(schema: Schema): Schema {
  const { items, properties, additionalProperties } = schema
  const fields = properties && Object.entries(properties).map(([name, field]) => [name, withItems(field)])
  return definedOnly({
    ...schema,
    items: items ? withItems(items) : ANYTHING,
    properties: fields && Object.fromEntries(fields),
    additionalProperties: additionalProperties && withItems(additionalProperties === true ? {} : additionalProperties),
  })
}

export function schemaRules(schema: Schema): Partial<KindRow> {
  return {
    applyDefaults(draft) {
      const { metadata: _, ...fields } = withDefaults(draft, schema) as ApiObject
      for (const name of Object.keys(draft)) if (name !== 'metadata' && !Object.hasOwn(fields, name)) delete draft[name]
      Object.assign(draft, fields)
    },
    validateCreate: (draft) => validateCustom(draft, undefined, schema),
    validateUpdate: (draft, old) => validateCustom(draft, old, schema),
  }
}

function validateCustom(draft: ApiObject, old: Stored<ApiObject> | undefined, schema: Schema): FieldError[] {
  const everywhere = (value: unknown, check: (place: Place) => readonly FieldError[]) => {
    const found: FieldError[] = []
    visitValues({ value, schema, path: '' }, (place) => found.push(...check(place)))
    return found
  }
  const hadDuplicates = old !== undefined && everywhere(old, duplicateItems).length > 0
  const errors = [
    ...validateValue(draft, schema, old, ''),
    ...everywhere(draft, embeddedProblems),
    ...(hadDuplicates ? [] : everywhere(draft, duplicateItems)),
  ]
  if (!hasRules(schema)) return errors
  return errors.some(({ reason }) => BLOCKING.has(reason))
    ? [...errors, NOT_CHECKED]
    : [...errors, ...brokenRules(draft, schema, old)]
}

/** With these errors, an object does not have the form that rules in CEL rely on. */
const BLOCKING: ReadonlySet<FieldError['reason']> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
])
const NOT_CHECKED = invalidValue(
  '<nil>',
  '"null"',
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
)

/**
 * Objects inside of objects (`x-kubernetes-embedded-resource`): each one needs an apiVersion and a kind, and its
 * metadata must be valid.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/objectmeta/validation.go`.
 */
function embeddedProblems({ value: object, schema, path }: Place): FieldError[] {
  if (!schema['x-kubernetes-embedded-resource'] || !isMap(object)) return []
  return [
    ...textProblems(object.apiVersion, `${path}.apiVersion`),
    ...textProblems(object.kind, `${path}.kind`),
    ...kindName(object.kind, `${path}.kind`, {}),
    ...(object.metadata === undefined ? [] : metadataProblems(object.metadata, `${path}.metadata`)),
  ]
}

function textProblems(value: unknown, field: string): FieldError[] {
  if (value === undefined) return [required(field, 'must not be empty')]
  if (typeof value !== 'string') return [invalidValue(field, JSON.stringify(value), 'must be a string')]
  return value ? [] : [invalidValue(field, '""', 'must not be empty')]
}

function metadataProblems(metadata: unknown, path: string): FieldError[] {
  const { object, typeProblem } = decodeMetadata({ metadata: metadata as object })
  if (typeProblem) return [invalidValue(path, JSON.stringify(metadata), typeProblem)]
  const named = { ...object, metadata: { name: 'unnamed', ...object.metadata } }
  return validateMetadata(named, 'path-segment').map((error) => ({
    ...error,
    field: error.field.replace(/^metadata/, path),
  }))
}

/**
 * Lists of the types `set` and `map` must not contain an item twice.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/listtype/validation.go`.
 */
function duplicateItems({ value: list, schema, path }: Place): FieldError[] {
  const type = schema['x-kubernetes-list-type']
  if (!Array.isArray(list) || (type !== 'set' && type !== 'map')) return []
  const keys = schema['x-kubernetes-list-map-keys'] ?? []
  const identities = list.map((item) => (type === 'set' ? JSON.stringify(item) : keyOf(item, keys)))
  // Each one is reported once, however often it is there.
  const counts = new Map<string, number>()
  const again = identities.flatMap((identity, index) => {
    counts.set(identity, (counts.get(identity) ?? 0) + 1)
    return counts.get(identity) === 2 ? [index] : []
  })
  return again.map((index) => {
    const item = list[index]
    const shown =
      type === 'set' ? item : definedOnly(Object.fromEntries(keys.map((key) => [key, isMap(item) && item[key]])))
    return duplicate(`${path}[${index}]`, goMap(shown))
  })
}

/** A map as Go prints it. */
function goMap(value: unknown): string {
  if (!isMap(value)) return JSON.stringify(value)
  const fields = Object.keys(value)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${JSON.stringify(value[name])}`)
  return `map[string]interface {}{${fields.join(', ')}}`
}
