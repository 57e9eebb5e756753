/**
 * Update and patch. They differ only in the origin of the new object: a PUT contains it, and a patch is applied to the
 * current object. If the current object changes in the meantime, the patch is applied again.
 *
 * Source: apiserver `pkg/registry/generic/registry/store.go` (Update), `pkg/registry/rest/update.go`,
 * `pkg/endpoints/handlers/patch.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import { isReadyToBeRemoved } from '#apiserver/deletion.ts'
import { updatedMetadata } from '#apiserver/metadata.ts'
import { atRevision, type UpdateOutcome } from '#apiserver/storage/object-store.ts'
import type { ApiObject, ObjectMeta, Stored } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { admit, approve, charge } from '../admission/chain.ts'
import type { AdmissionReview } from '../admission/plugin.ts'
import { conflict, invalid, notFound } from '../errors.ts'
import { applyDefaults } from '../kinds/defaults.ts'
import type { FieldsEntry } from '../managed-fields/entries.ts'
import { chooseServiceFamilies, showAddresses, takesAddresses, updateService } from '../services/service-writes.ts'
import { goValue, invalidValue } from '../validation/field-errors.ts'
import { warningsAbout } from '../validation/warnings.ts'
import { type ApiContext, keyOf, present, type Target, type Written } from './context.ts'
import { createObject } from './create.ts'
import { decodeBody, inOrder, toStorage } from './decode-body.ts'
import { mainStrategy, type UpdateStrategy, updateErrors } from './strategy.ts'
import { checkName, matchNamespace } from './target.ts'
import { admissionOptions, type WriteOptions } from './write-options.ts'

/** The source of the new object. */
export type NewObject = (current: Stored<ApiObject>) => Draft | Promise<Draft>
export interface Draft {
  /** In the stored version, free to be changed. */
  readonly draft: ApiObject
  readonly warnings: readonly string[]
  /** The new managed fields, if they are known already (apply). Otherwise they are computed from the changes. */
  readonly entries?: readonly FieldsEntry[]
}

/** PUT. Some kinds may be created this way, too. */
export async function putObject(
  context: ApiContext,
  target: Target,
  body: unknown,
  options: WriteOptions,
  strategy: UpdateStrategy = mainStrategy(target.row),
): Promise<Written> {
  const { row } = target
  const sent = decodeBody(context, row.resource, body, options)
  checkName(sent.draft, target)
  matchNamespace(sent.draft, target)
  if (row.allowCreateOnUpdate && strategy.subresource === '' && !(await exists(context, target))) {
    const { uid, resourceVersion: _ignored, ...metadata } = sent.draft.metadata ?? {}
    // The writer means an object that has been deleted since, and must not bring it back.
    if (uid)
      throw conflict(
        row.resource,
        target.name,
        `Precondition failed: UID in precondition: ${uid}, UID in object meta: `,
      )
    await options.authorizeCreation?.()
    return createObject(context, target, { ...sent.draft, metadata }, options)
  }
  let unused: Draft | undefined = sent
  const fromBody: NewObject = () => {
    const { draft, warnings } = unused ?? decodeBody(context, row.resource, body, options)
    unused = undefined
    return { draft: toStorage(row, draft), warnings }
  }
  return updateObject(context, target, fromBody, options, strategy)
}

/** If the object is in the cache, it exists, or did a moment ago. If it is not, it may be new. */
export async function exists(context: ApiContext, target: Target): Promise<boolean> {
  const key = keyOf(target)
  return context.caches.of(target.row).cache.get(key) !== undefined || (await context.objects.get(key)) !== undefined
}

/** Changes one object, as often as it takes to base the change on its newest version. */
export async function updateObject(
  context: ApiContext,
  target: Target,
  newObject: NewObject,
  options: WriteOptions,
  strategy: UpdateStrategy,
): Promise<Written> {
  const { row, name } = target
  const key = keyOf(target)
  const cache = context.caches.of(row)
  const attempt: Attempt = { basedOn: undefined, warnings: [], draft: undefined, removes: false }
  let isCharged = false

  const decide = async (current: Stored<ApiObject> | undefined): Promise<UpdateOutcome> => {
    if (!current) throw notFound(row.resource, name)
    const { warnings, ...sent } = await newObject(current)
    const draft = await prepareDraft(context, target, sent, current, strategy, options)
    Object.assign(attempt, { basedOn: current.metadata.resourceVersion, warnings, draft })
    // Once, however often we have to look again.
    if (!isCharged) await charge(reviewOf(target, strategy, options, current, draft), context.cluster, options.dryRun)
    isCharged = true
    attempt.removes = isReadyToBeRemoved(draft, row.otherFinalizers?.(draft) ?? [])
    if (attempt.removes) return { remove: true }
    // The steps may return fields in another order, or as undefined, which is no change. Most
    // updates are about the status, so it is compared first.
    if (isSameJson(draft.status, current.status) && isSameJson(draft, current)) return { put: current }
    return { put: draft, lease: row.ttlSeconds ? await context.leases.leaseFor(row.ttlSeconds) : undefined }
  }

  if (options.dryRun) {
    const current = await context.objects.get(key)
    await decide(current)
    if (attempt.draft) await showAddresses(context, target, attempt.draft, current)
    return { object: present(row, attempt.draft as Stored<ApiObject>), created: false, warnings: attempt.warnings }
  }
  const stored = await (takesAddresses(row)
    ? updateService(context, target, decide)
    : context.objects.guaranteedUpdate(key, decide, cache.cache.get(key)))
  if (attempt.removes && attempt.draft) {
    return { object: present(row, attempt.draft as Stored<ApiObject>), created: false, warnings: attempt.warnings }
  }
  return {
    object: present(row, await encryptedAnew(context, key, stored, attempt)),
    created: false,
    warnings: attempt.warnings,
  }
}

/** If nothing has changed, nothing was written. But the stored value may need a new encryption: `kubectl replace` asks for it. */
async function encryptedAnew(
  { store }: ApiContext,
  key: string,
  stored: Stored<ApiObject>,
  { basedOn }: Attempt,
): Promise<Stored<ApiObject>> {
  if (!store.rewrite || stored.metadata.resourceVersion !== basedOn) return stored
  const revision = await store.rewrite(key)
  return revision === undefined ? stored : atRevision(stored, revision)
}

/** The result of the last read of the object. */
interface Attempt {
  /** The `resourceVersion` of the object that was changed. */
  basedOn: string | undefined
  warnings: readonly string[]
  draft: ApiObject | undefined
  /** Whether the update removes the last finalizer of a deleted object, and with it the object. */
  removes: boolean
}

async function prepareDraft(
  context: ApiContext,
  target: Target,
  { draft: sent, entries }: Omit<Draft, 'warnings'>,
  current: Stored<ApiObject>,
  strategy: UpdateStrategy,
  options: WriteOptions,
): Promise<ApiObject> {
  const { row, name } = target
  const sentEntries = sent.metadata?.managedFields
  matchNamespace(sent, target)
  let draft = inOrder(strategy.prepare(sent, current))
  const deletionErrors = validateDeletionFields(draft, current)
  if (strategy.subresource !== 'scale') applyDefaults(row, draft, current)
  draft.metadata = updatedMetadata(draft, current, row)
  if (strategy.keepsGeneration) draft.metadata = { ...draft.metadata, generation: current.metadata.generation ?? 1 }
  if (row.annotationsRaiseGeneration && !strategy.subresource)
    draft.metadata = raisedForAnnotations(draft.metadata, current)
  if (entries) context.fields.settle(draft, entries, current)
  else if (!strategy.keepsManagedFields) {
    const { subresource } = strategy
    const { manager } = options
    await context.fields.record({ row, subresource, manager, live: current, draft, sent: sentEntries })
  }
  const review = { ...reviewOf(target, strategy, options, current, draft), sent }
  if (await admit(review, context.cluster)) draft = preparedAgain(draft, current, row, strategy)
  if (!strategy.subresource) chooseServiceFamilies(context, row, draft, current)
  const errors = updateErrors(row, strategy, draft, current, deletionErrors)
  if (errors.length > 0) throw invalid(row.resource, name, errors)
  if (!strategy.subresource) for (const warning of warningsAbout(draft, current)) options.warn?.(warning)
  await approve({ ...review, draft }, context.cluster)
  return draft
}

/** Only a DELETE can begin a deletion. */
function validateDeletionFields({ metadata = {} }: ApiObject, old: Stored<ApiObject>): FieldError[] {
  if (old.metadata.deletionTimestamp) return []
  return (['deletionTimestamp', 'deletionGracePeriodSeconds'] as const)
    .filter((field) => metadata[field] !== undefined && metadata[field] !== null)
    .map((field) => invalidValue(`metadata.${field}`, goValue(metadata[field]), 'field is immutable'))
}

/** A webhook can change only the fields that this request may change. */
function preparedAgain(changed: ApiObject, old: Stored<ApiObject>, row: KindRow, strategy: UpdateStrategy): ApiObject {
  const draft = strategy.prepare(changed, old)
  const { managedFields } = changed.metadata ?? {}
  return { ...draft, metadata: definedOnly({ ...updatedMetadata(draft, old, row), managedFields }) }
}

/** A Deployment's annotations are for its ReplicaSets as well, so a change of them must be observed like one of the spec. */
function raisedForAnnotations(metadata: ObjectMeta, { metadata: before }: Stored<ApiObject>): ObjectMeta {
  const isRaised = metadata.generation !== before.generation
  if (isRaised || isDeepStrictEqual(metadata.annotations ?? {}, before.annotations ?? {})) return metadata
  return { ...metadata, generation: (before.generation ?? 1) + 1 }
}

function reviewOf(
  { row, namespace, name }: Target,
  { subresource }: UpdateStrategy,
  options: WriteOptions,
  old: Stored<ApiObject>,
  draft: ApiObject,
): AdmissionReview {
  return { operation: 'UPDATE', row, subresource, namespace, name, ...admissionOptions(options), old, draft }
}
