/**
 * The schema of every kind and of its parts, as JSON text, by its name in OpenAPI: "io.k8s.api.core.v1.Pod".
 *
 * The structure is that of `go-types.ts`, and the descriptions come from an installed package. Bundles contain the result
 * (`embed-schemas.ts`), so that starting up reads no declarations.
 */
import { createHash } from 'node:crypto'
import { memoize } from '#kit/memoize.ts'
import { type GoField, goFieldsOf, hasGoStruct } from './go-structs.ts'
import { goPackages, goStructs } from './go-types.ts'
import { OWN_DESCRIPTIONS } from './own-descriptions.ts'
import { readDescriptions } from './read-descriptions.ts'
import type { Field, Schema } from './schema.ts'

const SCALARS: Readonly<Record<string, string>> = {
  bool: 'boolean',
  int32: 'integer',
  int64: 'integer',
  float64: 'number',
  time: 'time',
  microtime: 'time',
  quantity: 'quantity',
  'int-or-string': 'int-or-string',
  'string-list': '[]string',
}

const RAW_EXTENSION = 'io.k8s.apimachinery.pkg.runtime.RawExtension'

/** The other types that hold any JSON, by the package that uses them. */
const RAW_TYPES: Readonly<Record<string, string>> = {
  'apiextensions/v1': 'apiextensions/v1.JSON',
  'meta/v1': 'meta/v1.FieldsV1',
}

/** In JSON, each of these is one of two things, and not a struct with both. */
const UNION = /\.JSONSchemaPropsOr/

const descriptionsIn = memoize(readDescriptions)

/** "io.k8s.api.core.v1.Pod" for "core/v1.Pod". */
function schemaNameOf(struct: string): string {
  const [module = '', name] = struct.split('.')
  return `${goPackages[module]!.schemas}.${name}`
}

function descriptionOf(struct: string, field?: string): string {
  const [module = '', name = ''] = struct.split('.')
  const upstream = descriptionsIn(module).get(name)
  if (!field) return OWN_DESCRIPTIONS[struct] ?? upstream?.description ?? ''
  return OWN_DESCRIPTIONS[`${struct}.${field}`] ?? upstream?.fields[field] ?? ''
}

function fieldTypeOf(goType: string, module: string): string {
  const [, containers = '', item = ''] = /^((?:\[\]|map )*)(.*)$/.exec(goType)!
  if (item === 'raw') return containers + (RAW_TYPES[module] ? schemaNameOf(RAW_TYPES[module]) : RAW_EXTENSION)
  // Bytes, durations and named types that are not structs are strings in JSON.
  return containers + (SCALARS[item] ?? (hasGoStruct(item) ? schemaNameOf(item) : 'string'))
}

function schemaOf(struct: string): Schema {
  const [module = '', kind = ''] = struct.split('.')
  const goFields = UNION.test(struct) ? new Map<string, GoField>() : goFieldsOf(schemaNameOf(struct))
  const fields: [string, Field][] = []
  for (const { name, type, isRequired } of goFields.values()) {
    if (name === '*') continue
    const description = descriptionOf(struct, name)
    fields.push([name, { type: fieldTypeOf(type, module), description, ...(isRequired && { required: true }) }])
  }
  const isKind = goFields.get('*')?.isKind
  for (const name of isKind ? ['apiVersion', 'kind'] : []) {
    // These two have the same description in every kind.
    fields.push([name, { type: 'string', description: descriptionOf('core/v1.Pod', name) }])
  }
  const groupVersionKind = { group: goPackages[module]!.group, version: module.split('/')[1]!, kind }
  return {
    description: descriptionOf(struct),
    type: fields.length > 0 ? 'object' : 'any',
    fields: Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))),
    ...(isKind && module !== 'meta/v1' && { groupVersionKind }),
  }
}

const structs = [...Object.keys(goStructs), ...Object.values(RAW_TYPES)]
const rawExtension: Schema = {
  description: readDescriptions('runtime').get('RawExtension')?.description ?? '',
  type: 'any',
  fields: {},
}

export const schemaTexts: Readonly<Record<string, string>> = {
  ...Object.fromEntries(structs.map((struct) => [schemaNameOf(struct), JSON.stringify(schemaOf(struct))])),
  [RAW_EXTENSION]: JSON.stringify(rawExtension),
}

/** Another one for other schemas. */
export const schemaDigest = createHash('sha256').update(JSON.stringify(schemaTexts)).digest('hex').slice(0, 32)
