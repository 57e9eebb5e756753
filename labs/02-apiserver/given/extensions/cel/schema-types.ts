/**
 * The types of a custom resource's fields in CEL.
 *
 * Source: apiserver `pkg/cel/common/schemas.go` (SchemaDeclType).
 */
import { schemaNamed } from '../../schemas/schemas.ts'
import type { Schema } from '../custom-resources/schema.ts'
import { spellings } from './json-values.ts'
import { BOOL, DYN, listOf, mapOf, objectType, STRING, type Type } from './types.ts'

const METADATA = objectType('metadata', { name: STRING, generateName: STRING })
const OF_RESOURCES: Readonly<Record<string, Type>> = { apiVersion: STRING, kind: STRING, metadata: METADATA }

const FORMATS: ReadonlyMap<string, Type> = new Map([
  ['byte', { name: 'bytes' }],
  ['date', { name: 'timestamp' }],
  ['date-time', { name: 'timestamp' }],
  ['duration', { name: 'duration' }],
])

/** Undefined if the schema does not say of which type the value is. Then, expressions cannot use the field. */
export function typeOfSchema(schema: Schema): Type | undefined {
  if (schema['x-kubernetes-int-or-string']) return DYN
  switch (schema.type) {
    case 'boolean':
      return BOOL
    case 'integer':
      return { name: 'int' }
    case 'number':
      return { name: 'double' }
    case 'string':
      return FORMATS.get(schema.format ?? '') ?? STRING
    case 'array': {
      const item = schema.items && typeOfSchema(schema.items)
      return item && listOf(item)
    }
    case 'object':
      return typeOfObject(schema)
    default:
      return undefined
  }
}

function typeOfObject(schema: Schema): Type | undefined {
  const { additionalProperties, properties = {} } = schema
  if (typeof additionalProperties === 'object') {
    const value = typeOfSchema(additionalProperties)
    return value && mapOf(STRING, value)
  }
  const fields = Object.entries(properties).flatMap(([name, field]) => {
    // Somebody may have written null.
    const type = typeOfSchema(field ?? {})
    return type ? spellings(name).map((spelling) => [spelling, type] as const) : []
  })
  const isResource = schema['x-kubernetes-embedded-resource']
  return objectType('object', { ...Object.fromEntries(fields), ...(isResource ? OF_RESOURCES : {}) })
}

/**
 * The type of a built-in kind, or of a part of it.
 *
 * @param name as in `Field.type`: "io.k8s.api.core.v1.Pod", "string", "[]string"
 */
export function typeNamed(name: string): Type {
  if (name.startsWith('[]')) return listOf(typeNamed(name.slice(2)))
  if (name.startsWith('map ')) return mapOf(STRING, typeNamed(name.slice(4)))
  return SCALARS.get(name) ?? typeOfStruct(name)
}

const SCALARS: ReadonlyMap<string, Type> = new Map([
  ['boolean', BOOL],
  ['integer', { name: 'int' }],
  ['number', { name: 'double' }],
  ['string', STRING],
  ['time', { name: 'timestamp' }],
])

function typeOfStruct(name: string): Type {
  const { fields = {} } = schemaNamed(name) ?? {}
  if (Object.keys(fields).length === 0) return DYN
  return {
    name,
    field: (field) => (Object.hasOwn(fields, field) ? typeNamed(fields[field]!.type) : undefined),
  }
}
