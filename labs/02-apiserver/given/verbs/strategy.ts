/**
 * What a write may change, and which checks the result must pass. Nothing here needs a store or a cluster, so the API
 * server of the steps' scenes applies the same rules.
 *
 * Source: apiserver `pkg/registry/rest/create.go` (BeforeCreate), `update.go` (BeforeUpdate).
 */
import { validateMetadata, validateMetadataUpdate } from '#apiserver/validation/metadata.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { addedErrors, checkMetadata, withFieldChecks } from '../validation/field-checks.ts'

/** Which part of an object an update may change, and how it is validated. Each subresource has its own strategy. */
export interface UpdateStrategy {
  /** "" for the main resource. */
  readonly subresource: string
  /** `managedFields` do not change: these fields have no owner. */
  readonly keepsManagedFields?: true
  /** The change of the spec is not a new request of the user, so `generation` stays. */
  readonly keepsGeneration?: true
  /** Limits the draft to the fields that may change here. Returns the draft or another. */
  prepare(draft: ApiObject, old: Stored<ApiObject>): ApiObject
  validate(draft: ApiObject, old: Stored<ApiObject>): readonly FieldError[]
}

/** The main resource: the row's own rules. */
export function mainStrategy(row: KindRow): UpdateStrategy {
  return {
    subresource: '',
    prepare(draft, old) {
      row.prepareForUpdate?.(draft, old)
      return draft
    },
    validate: (draft, old) => [...(row.validate?.(draft) ?? []), ...(row.validateUpdate?.(draft, old) ?? [])],
  }
}

/** @param draft has its metadata and its defaults */
export function creationErrors(row: KindRow, draft: ApiObject): readonly FieldError[] {
  return withFieldChecks(draft, [
    ...validateMetadata(draft, row.nameFormat),
    ...(row.validate?.(draft) ?? []),
    ...(row.validateCreate?.(draft) ?? []),
  ])
}

/**
 * @param draft has its metadata and its defaults
 * @param earlierErrors those in fields that the draft has lost when it was prepared
 */
export function updateErrors(
  row: KindRow,
  strategy: UpdateStrategy,
  draft: ApiObject,
  old: Stored<ApiObject>,
  earlierErrors: readonly FieldError[] = [],
): readonly FieldError[] {
  const errors = [
    ...validateMetadata(draft, row.nameFormat),
    ...earlierErrors,
    ...validateMetadataUpdate(draft, old),
    ...strategy.validate(draft, old),
  ]
  return strategy.subresource
    ? [...errors, ...addedErrors(checkMetadata, draft, old)]
    : withFieldChecks(draft, errors, old)
}
