/** Our schemas in OpenAPI's words, and with them all that they refer to. */

import { type GoField, goFieldsOf, wordsOf } from '#kit/api/schemas/go-structs.ts'
import type { CustomResource } from '../../kinds/custom-kind.ts'
import { keysOf } from '../../schemas/field-types.ts'
import { type Field, type Schema, schemaNamed } from '../../schemas/schemas.ts'
import type { Schema as CustomSchema } from '../custom-resources/schema.ts'

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1'

/** Kinds of value that upstream gives a schema of their own, though in JSON they are scalars. */
const scalarSchemas: Readonly<Record<string, { readonly name: string; readonly schema: object }>> = {
  time: { name: `${META}.Time`, schema: { type: 'string', format: 'date-time', description: 'A time in RFC 3339.' } },
  quantity: {
    name: 'io.k8s.apimachinery.pkg.api.resource.Quantity',
    schema: {
      description: 'A number with a suffix: 100m, 1.5, 64Mi, 2G, 1e3.',
      oneOf: [{ type: 'string' }, { type: 'number' }],
    },
  },
  'int-or-string': {
    name: 'io.k8s.apimachinery.pkg.util.intstr.IntOrString',
    schema: {
      description: 'A number or a name.',
      format: 'int-or-string',
      oneOf: [{ type: 'integer' }, { type: 'string' }],
    },
  },
}

/** `components.schemas` for these schemas and whatever they use. Names that are unknown get a schema that allows all. */
export function componentSchemas(roots: readonly string[]): Record<string, object> {
  const found: Record<string, object> = {}
  const queue = [...roots]
  for (let name = queue.pop(); name !== undefined; name = queue.pop()) {
    if (found[name]) continue
    const schema = schemaNamed(name)
    found[name] = schema ? openApiSchema(name, schema, (reference) => queue.push(reference)) : { type: 'object' }
  }
  for (const { name, schema } of Object.values(scalarSchemas)) found[name] = schema
  return Object.fromEntries(Object.entries(found).sort(([a], [b]) => (a < b ? -1 : 1)))
}

function openApiSchema(schemaName: string, schema: Schema, refer: (name: string) => void): object {
  const fields = Object.entries(schema.fields)
  const goFields = goFieldsOf(schemaName)
  const required = fields.filter(([, field]) => field.required).map(([name]) => name)
  return {
    ...(schema.description && { description: schema.description }),
    type: 'object',
    ...(required.length > 0 && { required }),
    ...(fields.length > 0 && {
      properties: Object.fromEntries(
        fields.map(([name, field]) => [
          name,
          {
            ...openApiField(field, wordsOf(schemaName, name), refer),
            ...ownerExtensions(goFields.get(name)),
            ...patchExtensions(goFields.get(name)),
          },
        ]),
      ),
    }),
    ...ownerExtensions(goFields.get('*')),
    ...(schema.groupVersionKind && { 'x-kubernetes-group-version-kind': [schema.groupVersionKind] }),
  }
}

function openApiField(
  { description, type }: Field,
  words: readonly string[] | undefined,
  refer: (name: string) => void,
) {
  return { description, ...openApiType(type, refer), ...(words && { enum: words }) }
}

/** How server-side apply divides the value into fields: see go-structs.ts for the words. */
function ownerExtensions({ ownership }: Partial<GoField> = {}): object {
  if (ownership === 'whole') return { 'x-kubernetes-map-type': 'atomic' }
  if (ownership === 'parts') return { 'x-kubernetes-map-type': 'granular' }
  if (ownership === 'set') return { 'x-kubernetes-list-type': 'set' }
  if (!ownership?.startsWith('by:')) return {}
  const keys = keysOf(ownership).map(({ name }) => name)
  return { 'x-kubernetes-list-map-keys': keys, 'x-kubernetes-list-type': 'map' }
}

function patchExtensions({ patchStrategy, patchMergeKey }: Partial<GoField> = {}): object {
  return {
    ...(patchMergeKey && { 'x-kubernetes-patch-merge-key': patchMergeKey }),
    ...(patchStrategy && { 'x-kubernetes-patch-strategy': patchStrategy }),
  }
}

function openApiType(type: Field['type'], refer: (name: string) => void): object {
  if (type.startsWith('[]')) return { type: 'array', items: openApiType(type.slice(2), refer) }
  if (type.startsWith('map ')) return { type: 'object', additionalProperties: openApiType(type.slice(4), refer) }
  if (type === 'any') return { type: 'object' }
  const scalar = scalarSchemas[type]
  if (scalar) return reference(scalar.name)
  if (!type.includes('.')) return { type }
  refer(type)
  return reference(type)
}

/** Inside `allOf`, since beside a bare `$ref` OpenAPI 3.0 ignores everything, the description too. */
function reference(name: string): object {
  return { allOf: [{ $ref: `#/components/schemas/${name}` }] }
}

/** The schemas to which the others refer. */
export const META_SCHEMAS: readonly string[] = [`${META}.ObjectMeta`, `${META}.ListMeta`]

/**
 * The schema of a custom kind in OpenAPI documents. `kubectl explain` shows it, and clients generate their types from
 * it. It is the schema of the definition, with what every object has: apiVersion, kind and metadata.
 *
 * Source: apiextensions-apiserver `pkg/controller/openapi/builder/builder.go` (buildKubeNative).
 */
export function openApiOfCustomKind({ group, version, kind, plural, custom }: CustomResource, itemName: string) {
  const groupVersionKind = (name: string) => ({ 'x-kubernetes-group-version-kind': [{ group, version, kind: name }] })
  const { listKind } = custom
  const schema = custom.schema as CustomSchema
  const object = schema.type
    ? { ...published(schema), properties: { ...typeFields('object'), ...fieldsOf(schema) } }
    : { type: 'object' }
  const list = {
    description: `A list of ${plural}.`,
    type: 'object',
    required: ['items'],
    properties: {
      ...typeFields('list'),
      items: { type: 'array', description: `The ${plural}.`, items: reference(itemName) },
    },
  }
  return {
    object: { ...object, ...groupVersionKind(kind) },
    list: { ...list, ...groupVersionKind(listKind) },
  }
}

function fieldsOf({ properties = {} }: CustomSchema): Record<string, object> {
  const others = Object.entries(properties).filter(([name]) => !['apiVersion', 'kind', 'metadata'].includes(name))
  return Object.fromEntries(others.map(([name, field]) => [name, published(field)]))
}

/** They have the same descriptions as in a built-in kind. */
function typeFields(what: 'object' | 'list') {
  const { fields } = schemaNamed('io.k8s.api.core.v1.ConfigMap')!
  return {
    apiVersion: { type: 'string', description: fields.apiVersion?.description },
    kind: { type: 'string', description: fields.kind?.description },
    metadata: {
      description: what === 'object' ? fields.metadata?.description : 'The version and the continuation of the list.',
      ...reference(`${META}.${what === 'object' ? 'ObjectMeta' : 'ListMeta'}`),
    },
  }
}

/** Embedded objects get the fields that every object has. */
function published(schema: CustomSchema): CustomSchema {
  const { items, additionalProperties, properties } = schema
  const isObject = schema['x-kubernetes-embedded-resource']
  const fields = properties && Object.entries(properties).map(([name, field]) => [name, published(field)])
  return {
    ...schema,
    ...(items && { items: published(items) }),
    ...(typeof additionalProperties === 'object' && { additionalProperties: published(additionalProperties) }),
    ...((fields || isObject) && {
      properties: { ...Object.fromEntries(fields ?? []), ...(isObject && typeFields('object')) },
    }),
  }
}
