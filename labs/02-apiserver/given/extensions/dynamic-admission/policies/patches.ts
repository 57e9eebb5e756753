/**
 * The two ways in which a policy changes an object. An expression gives either a part of the object, which is merged into it
 * as in a server-side apply, or the operations of a JSON patch.
 *
 * Source: apiserver `pkg/admission/plugin/policy/mutating/patch`.
 */
import { mergeApplied } from '#apiserver/managed-fields/merge.ts'
import { isMap } from '#apiserver/patch/merge-patch.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import type { FieldType } from '#kit/contracts/field-types.ts'
import { decodeObject } from '../../../encoding/decode-object.ts'
import { withoutReplaced } from '../../../managed-fields/apply-inputs.ts'
import { elementText } from '../../../managed-fields/conflicts.ts'
import { childrenOf } from '../../../managed-fields/elements.ts'
import { applyJsonPatch } from '../../../patch/json-patch.ts'
import { fieldsOfKind } from '../../../schemas/field-types.ts'
import { jsonValue } from '../../cel/json-values.ts'
import { Message, typeNameOf, type Value } from '../../cel/values.ts'

type Kind = Parameters<typeof decodeObject>[0]

export function withConfiguration(object: ApiObject, value: Value, kind: Kind): ApiObject {
  if (!(value instanceof Message)) {
    throw new Error(`unsupported return type from ApplyConfiguration expression: ${typeNameOf(value)}`)
  }
  checkTypeNames(value, value.typeName)
  const { apiVersion, kind: kindName } = object
  const written = { ...(jsonValue(value) as ApiObject), apiVersion, kind: kindName } as ApiObject
  const { object: configuration, unknownFields, typeProblem } = decodeObject(kind, written, true)
  const problem = unknownFields[0] ? `.${unknownFields[0]}: field not declared in schema` : typeProblem
  if (problem) throw new Error(`error applying patch: failed to convert patch object to typed object: ${problem}`)
  const type = fieldsOfKind(kind)?.type
  if (!type) throw new Error(`the kind ${kind.kind} has no schema`)
  const atomic = atomicFields(type, configuration, '').join(', ')
  if (atomic) {
    const why = `invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomic}`
    throw new Error(`error applying patch: ${why}`)
  }
  return mergeApplied(type, withoutReplaced(type, object, configuration), configuration) as ApiObject
}

/** An operation `test` that fails is no error: the object then stays as it is. */
export function withJsonPatch(object: ApiObject, value: Value, kind: Kind): ApiObject {
  const isOperation = (item: Value) => item instanceof Message && item.typeName === 'JSONPatch'
  if (!Array.isArray(value) || !value.every(isOperation)) {
    throw new Error('type mismatch: JSONPatchType.expression should evaluate to array of JSONPatch')
  }
  const patched = applyJsonPatch(object, jsonValue(value), { mayFailTest: true }) as ApiObject
  const [unknown] = decodeObject(kind, patched).unknownFields
  if (unknown) throw new Error(`strict decoding error: unknown field "${unknown}"`)
  return patched
}

/** The type of a part is named after its path: `Object.spec{…}` is the value of `spec`. */
function checkTypeNames(value: Value, path: string): void {
  if (value instanceof Message && value.typeName !== path) {
    const names = `unexpected type name "${value.typeName}", expected "${path}"`
    throw new Error(`type mismatch: ${names}, which matches field name path from root Object type`)
  }
  if (Array.isArray(value)) for (const item of value) checkTypeNames(item, path)
  if (!(value instanceof Map)) return
  for (const [name, field] of value) checkTypeNames(field, value instanceof Message ? `${path}.${name}` : path)
}

/** Lists and structs that can only be replaced whole. A policy would lose what the client has put into them. */
function atomicFields(type: FieldType, value: unknown, path: string): string[] {
  if (type.shape === 'leaf') return Array.isArray(value) || isMap(value) ? [path] : []
  return [...childrenOf(type, value)].flatMap(([element, child], index) =>
    atomicFields(child.type, child.value, path + (Array.isArray(value) ? `[${index}]` : elementText(element))),
  )
}
