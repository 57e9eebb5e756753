/**
 * The lists that a strategic merge patch merges item by item, and the fields that identify the items. All other fields are
 * merged as in RFC 7386: lists are replaced as a whole.
 *
 * Source: the tags `patchStrategy` and `patchMergeKey` of k8s.io/api, published in OpenAPI as `x-kubernetes-patch-…`.
 */
import { resources } from '#kit/api/resources.ts'
import { goFieldsOf } from '#kit/api/schemas/go-structs.ts'
import { OBJECT_META, schemaNamed, schemaNameOf } from '../schemas/schemas.ts'

export interface PatchSchema {
  /** Only fields with a rule, or with rules further inside. */
  readonly fields: Readonly<Record<string, FieldPatchRule>>
}

export interface FieldPatchRule {
  /** The list is merged: items are the same if they agree in this field ("" for a list of plain values). */
  readonly mergeKey?: string
  /** The map is replaced as a whole. */
  readonly isReplaced?: true
  /** Rules inside the object, or inside each item of the list. */
  readonly of?: PatchSchema
}

const schemas = new Map<string, PatchSchema>()

/** The rules of a built-in kind. Custom kinds have only those of the metadata. */
export function patchSchemaOf(kind: string): PatchSchema {
  let schema = schemas.get(kind)
  if (!schema) {
    const resource = Object.values(resources).find((one) => one.kind === kind)
    schema = resource ? rulesOf(schemaNameOf(resource)) : { fields: { metadata: { of: rulesOf(OBJECT_META) } } }
    schemas.set(kind, schema)
  }
  return schema
}

function rulesOf(schemaName: string): PatchSchema {
  const goFields = goFieldsOf(schemaName)
  const rules = Object.entries(schemaNamed(schemaName)?.fields ?? {}).map(([name, { type }]) => {
    const { patchStrategy: strategy = '', patchMergeKey: mergeKey = '' } = goFields.get(name) ?? {}
    const isMerged = strategy.startsWith('merge')
    // Nothing is merged inside the items of a list that is replaced, nor in the values of a map.
    const part = isMerged ? type.replace('[]', '') : type
    const of = /^io\.[^ ]*$/.test(part) ? rulesOf(part) : { fields: {} }
    const rule: FieldPatchRule = {
      ...(isMerged && { mergeKey }),
      ...(strategy === 'replace' && { isReplaced: true }),
      ...(Object.keys(of.fields).length > 0 && { of }),
    }
    return [name, rule] as const
  })
  return { fields: Object.fromEntries(rules.filter(([, rule]) => Object.keys(rule).length > 0)) }
}
