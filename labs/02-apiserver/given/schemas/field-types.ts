/** The field types of every kind, from the schemas and from upstream's Go types (go-structs.ts). */

import { goFieldsOf } from '#kit/api/schemas/go-structs.ts'
import type { FieldsOfKind, FieldType, KindFields, ListKey } from '#kit/contracts/field-types.ts'
import { customKindOf } from '../kinds/custom-kind.ts'
import { OBJECT_META, schemaNamed, schemaNameOf } from './schemas.ts'

const LEAF: FieldType = { shape: 'leaf' }
const SET: FieldType = { shape: 'set' }

/** Fields of a whole object that have no owner but the server. Source: apimachinery `managedfields/internal/stripmeta.go`. */
const UNMANAGED = new Set(['apiVersion', 'kind'])
const UNMANAGED_METADATA = new Set([
  'name',
  'namespace',
  'creationTimestamp',
  'selfLink',
  'uid',
  'clusterName',
  'generation',
  'managedFields',
  'resourceVersion',
])

const kinds = new Map<string, KindFields>()
const structs = new Map<string, FieldType>()

export const fieldsOfKind: FieldsOfKind = (kind) => {
  const custom = customKindOf(kind)
  if (custom) return custom.fields
  const name = schemaNameOf(kind)
  const known = kinds.get(name)
  if (known) return known
  const schema = schemaNamed(name)
  if (!schema) return undefined
  const metadataType = schema.fields.metadata?.type
  const metadata = metadataType ? without(UNMANAGED_METADATA, structOf(metadataType)) : undefined
  const whole = without(UNMANAGED, structOf(name))
  const fields: KindFields = {
    type: { shape: 'struct', field: (field) => (field === 'metadata' ? metadata : whole.field(field)) },
    empty: emptyOf(name),
  }
  kinds.set(name, fields)
  return fields
}

/** The fields of a custom kind. Its metadata is that of every kind. */
export function customKindFields(type: FieldType): KindFields {
  const metadata = without(UNMANAGED_METADATA, structOf(OBJECT_META))
  const fieldOf = (name: string) => (type.shape === 'struct' || type.shape === 'map' ? type.field(name) : undefined)
  return {
    type: {
      shape: 'struct',
      field: (name) => (name === 'metadata' ? metadata : UNMANAGED.has(name) ? undefined : fieldOf(name)),
    },
    empty: { metadata: {} },
  }
}

type Struct = Extract<FieldType, { shape: 'struct' }>

function without(names: ReadonlySet<string>, type: Struct): Struct {
  return { shape: 'struct', field: (name) => (names.has(name) ? undefined : type.field(name)) }
}

function typeOf(type: string, ownership = ''): FieldType {
  if (ownership === 'whole') return LEAF
  if (ownership === 'set') return SET
  if (ownership.startsWith('by:')) return { shape: 'list', keys: keysOf(ownership), items: typeOf(type.slice(2)) }
  if (type.startsWith('[]')) return LEAF
  if (type.startsWith('map ')) {
    const value = typeOf(type.slice(4))
    return { shape: 'map', field: () => value }
  }
  if (!type.includes('.') || schemaNamed(type)?.type !== 'object') return LEAF
  return goFieldsOf(type).get('*')?.ownership === 'whole' && ownership !== 'parts' ? LEAF : structOf(type)
}

/** @param ownership "by:containerPort,protocol=TCP" */
export function keysOf(ownership: string): ListKey[] {
  return ownership
    .slice('by:'.length)
    .split(',')
    .map((key) => {
      const [name = '', fallback] = key.split('=')
      return fallback === undefined ? { name } : { name, fallback }
    })
}

/** The types of fields are created on first use, because some schemas refer to themselves. */
function structOf(schemaName: string): Struct {
  const known = structs.get(schemaName)
  if (known) return known as Struct
  const fields = schemaNamed(schemaName)?.fields ?? {}
  const types = new Map<string, FieldType>()
  const struct: Struct = {
    shape: 'struct',
    field(name) {
      const type = types.get(name)
      if (type || !Object.hasOwn(fields, name)) return type
      const made = typeOf(fields[name]!.type, goFieldsOf(schemaName).get(name)?.ownership)
      types.set(name, made)
      return made
    },
  }
  structs.set(schemaName, struct)
  return struct
}

const ZEROS: Readonly<Record<string, unknown>> = { string: '', integer: 0, boolean: false }

/** What Go writes in every object: structs, unset times and some zeros. Also the lists whose items have owners of their own. */
export function emptyOf(schemaName: string): Record<string, unknown> {
  if (schemaName === OBJECT_META) return {}
  const goFields = goFieldsOf(schemaName)
  return Object.fromEntries(
    Object.entries(schemaNamed(schemaName)?.fields ?? {}).flatMap(([name, { type, required }]): [string, unknown][] => {
      const { isPointer, isAlwaysWritten, ownership = '' } = goFields.get(name) ?? {}
      if (isPointer) return []
      if (type.startsWith('[]')) return required && ownership.startsWith('by:') ? [[name, []]] : []
      if (type.endsWith('time')) return [[name, null]]
      if (type in ZEROS) return isAlwaysWritten ? [[name, ZEROS[type]]] : []
      return type.includes('.') && schemaNamed(type)?.type === 'object' ? [[name, emptyOf(type)]] : []
    }),
  )
}
