/**
 * The validation of metadata. It is the same for every kind.
 *
 * Source: apimachinery `pkg/api/validation/objectmeta.go`.
 */

import { forbiddenField, goStrings, invalidValue, required, tooLong } from '#apiserver/given/validation/field-errors.ts'
import { labelValueProblem, nameProblem, qualifiedNameProblem } from '#apiserver/given/validation/names.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { NameFormat } from '#kit/contracts/kinds.ts'

/** The limit for all annotations of an object together. Large objects are expensive: every watcher receives them. */
const ANNOTATIONS_MAX_BYTES = 256 * 1024

/**
 * All errors in the metadata of an object. It needs a name of the kind's format. The keys of labels and annotations are
 * qualified names, and an annotation's key may have capital letters. The values of annotations are free texts, but with
 * their keys they have at most `ANNOTATIONS_MAX_BYTES`. An owner needs `apiVersion`, `kind`, `name` and `uid`.
 *
 * @written 2.5 Validate metadata
 */
export function validateMetadata(object: ApiObject, nameFormat?: NameFormat): FieldError[] {
  const { name, labels = {}, annotations = {}, ownerReferences = [] } = object.metadata ?? {}
  const errors: FieldError[] = []
  const complain = (field: string, value: string, problem: string | undefined) => {
    if (problem) errors.push(invalidValue(field, JSON.stringify(value), problem))
  }

  if (!name) errors.push(required('metadata.name', 'name or generateName is required'))
  else complain('metadata.name', name, nameProblem(name, nameFormat))

  for (const [key, value] of Object.entries(labels)) {
    complain('metadata.labels', key, qualifiedNameProblem(key))
    complain('metadata.labels', value, labelValueProblem(value))
  }
  for (const key of Object.keys(annotations)) {
    complain('metadata.annotations', key, qualifiedNameProblem(key.toLowerCase()))
  }
  if (Buffer.byteLength(Object.entries(annotations).flat().join('')) > ANNOTATIONS_MAX_BYTES) {
    errors.push(tooLong('metadata.annotations', ANNOTATIONS_MAX_BYTES))
  }
  for (const [i, owner] of ownerReferences.entries()) {
    for (const field of ['apiVersion', 'kind', 'name', 'uid'] as const) {
      if (!owner[field]) errors.push(required(`metadata.ownerReferences[${i}].${field}`, 'must not be empty'))
    }
  }
  return errors
}

/**
 * The errors of an update from `old` to `object`. A deletion must come to an end. So once it has begun, no update may
 * make it wait for a finalizer that it is not waiting for already. Controllers take their finalizers away in any order,
 * and one update may make several changes.
 *
 * There is at most one error, a `forbiddenField` for `metadata.finalizers`. It lists the finalizers at fault
 * (`goStrings`): `no new finalizers can be added if the object is being deleted, found new finalizers []string{"y",
 * "z"}`.
 *
 * @lab 2.5 Let a deletion come to an end
 */
export function validateMetadataUpdate(object: ApiObject, old: Stored<ApiObject>): FieldError[] {
  if (!old.metadata.deletionTimestamp) return []
  const before = old.metadata.finalizers ?? []
  const added = (object.metadata?.finalizers ?? []).filter((finalizer) => !before.includes(finalizer))
  if (added.length === 0) return []
  const detail = `no new finalizers can be added if the object is being deleted, found new finalizers ${goStrings(added)}`
  return [forbiddenField('metadata.finalizers', detail)]
}
