/**
 * Delete one object or a collection.
 *
 * Source: apiserver `pkg/registry/generic/registry/store.go` (Delete, DeleteCollection), `pkg/endpoints/handlers/delete.go`.
 */

import { checkPreconditions, decideDeletion, deletionTraits, toRfc3339 } from '#apiserver/deletion.ts'
import { isTrue } from '#apiserver/request-info.ts'
import type { UpdateOutcome } from '#apiserver/storage/object-store.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import type { ApiRequest, FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { admit, approve } from '../admission/chain.ts'
import { badRequest, forbidden, invalid, notFound } from '../errors.ts'
import { systemClassNamed } from '../kinds/priority-class.ts'
import { afterServiceRemoval, takesAddresses } from '../services/service-writes.ts'
import { dryRunErrors, invalidValue, notSupported } from '../validation/field-errors.ts'
import { type ApiContext, keyOf, present, type Target } from './context.ts'
import { admissionOptions, type WriteOptions } from './write-options.ts'

export interface Deletion {
  readonly object: Stored<ApiObject>
  /** False: the object still exists, with a deletion timestamp. */
  readonly removed: boolean
}

/** The options of a deletion, as far as the request has them. */
export interface DeletionOptions extends DeleteOptions, Pick<WriteOptions, 'user' | 'sent' | 'warn' | 'annotate'> {
  readonly dryRun: boolean
  /**
   * For clients that use the old option `orphanDependents: false`, the answer 202 says that the deletion takes time.
   */
  readonly saysAccepted?: boolean
}

/** The options as they are sent. `orphanDependents` is the older form of the policies Orphan and Background. */
interface SentOptions extends Omit<DeleteOptions, 'propagationPolicy'> {
  readonly propagationPolicy?: string
  readonly orphanDependents?: boolean
  readonly dryRun?: readonly string[]
}

const POLICIES = ['Foreground', 'Background', 'Orphan'] as const

/**
 * Options come in the body; without one, in the query. `dryRun` counts in both places, because a dry run must never
 * delete anything.
 *
 * Source: apiserver `pkg/endpoints/handlers/delete.go`; apimachinery `pkg/apis/meta/v1/validation` (ValidateDeleteOptions).
 */
export function deleteOptionsOf({ body, query }: Pick<ApiRequest, 'body' | 'query'>): DeletionOptions {
  const sent = body === undefined ? optionsInQuery(query) : optionsInBody(body)
  const { gracePeriodSeconds, propagationPolicy, orphanDependents, preconditions } = sent
  if (gracePeriodSeconds !== undefined && !Number.isSafeInteger(gracePeriodSeconds)) {
    throw badRequest(`gracePeriodSeconds: ${JSON.stringify(gracePeriodSeconds)} is not a number of seconds`)
  }
  const dryRun = [...(sent.dryRun ?? []), ...(query.dryRun ?? [])]
  const sentDryRun = dryRun.length > 0 ? dryRun : undefined
  const errors = problemsOf(sent, dryRun)
  if (errors.length > 0) throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors)
  const inOldWay = orphanDependents === undefined ? undefined : orphanDependents ? 'Orphan' : 'Background'
  const policy = POLICIES.find((one) => one === (propagationPolicy ?? inOldWay))
  return definedOnly({
    dryRun: dryRun.includes('All'),
    gracePeriodSeconds,
    propagationPolicy: policy,
    preconditions,
    saysAccepted: orphanDependents === false,
    sent: definedOnly({ gracePeriodSeconds, preconditions, orphanDependents, propagationPolicy, dryRun: sentDryRun }),
  })
}

/** A body of another kind is probably a mistake, so the request is refused. */
function optionsInBody(body: unknown): SentOptions {
  const isObject = typeof body === 'object' && body !== null && !Array.isArray(body)
  const { kind } = (isObject ? body : {}) as { kind?: unknown }
  if (!isObject || (kind !== undefined && kind !== 'DeleteOptions')) {
    throw badRequest('decoded object cannot be converted to DeleteOptions')
  }
  return body as SentOptions
}

function optionsInQuery(query: ApiRequest['query']): SentOptions {
  const [seconds] = query.gracePeriodSeconds ?? []
  const [propagationPolicy] = query.propagationPolicy ?? []
  return {
    gracePeriodSeconds: seconds ? Number(seconds) : undefined,
    propagationPolicy: propagationPolicy || undefined,
    orphanDependents: query.orphanDependents ? isTrue(query.orphanDependents) : undefined,
  }
}

function problemsOf({ propagationPolicy, orphanDependents }: SentOptions, dryRun: readonly string[]): FieldError[] {
  const field = 'propagationPolicy'
  const isUnknown = propagationPolicy !== undefined && !POLICIES.some((one) => one === propagationPolicy)
  const both = 'orphanDependents and deletionPropagation cannot be both set'
  return [
    ...(propagationPolicy !== undefined && orphanDependents !== undefined
      ? [invalidValue(field, JSON.stringify(propagationPolicy), both)]
      : []),
    ...(isUnknown ? [notSupported(field, propagationPolicy, [...POLICIES, 'nil'])] : []),
    ...dryRunErrors(dryRun),
  ]
}

export async function deleteObject(context: ApiContext, target: Target, options: DeletionOptions): Promise<Deletion> {
  const { row, namespace, name } = target
  if (row.resource === resources.priorityClasses && systemClassNamed(name)) {
    throw forbidden(row.resource, name, 'this is a system priority class and cannot be deleted')
  }
  const key = keyOf(target)
  const place = { operation: 'DELETE', row, subresource: '', namespace, name } as const

  let removed = false
  /** A removed pod shows the time of its removal. */
  const shown = (object: Stored<ApiObject>) => {
    const deletionTimestamp = toRfc3339(context.clock.now())
    const metadata = { ...object.metadata, deletionTimestamp, deletionGracePeriodSeconds: 0 }
    return present(row, removed && row.gracefulDeletion ? { ...object, metadata } : object)
  }
  const decide = async (current: Stored<ApiObject> | undefined): Promise<UpdateOutcome> => {
    if (!current) throw notFound(row.resource, name)
    checkPreconditions(options.preconditions ?? {}, current, row)
    const review = { ...place, ...admissionOptions(options), old: current }
    await admit(review, context.cluster)
    await approve(review, context.cluster)
    const decision = decideDeletion(current, options, deletionTraits(row, current), context.clock.now())
    removed = decision.action === 'remove'
    if (decision.action === 'remove') return { remove: true }
    if (decision.action === 'wait') return { put: current }
    const draft = structuredClone(decision.object)
    row.markDeleting?.(draft)
    return { put: draft }
  }
  if (options.dryRun) {
    const current = await context.objects.get(key)
    const outcome = await decide(current)
    return { object: shown(('put' in outcome ? outcome.put : current) as Stored<ApiObject>), removed }
  }
  const cache = context.caches.of(row)
  const stored = await context.objects.guaranteedUpdate(key, decide, cache.cache.get(key))
  if (removed && takesAddresses(row)) await afterServiceRemoval(context, target, stored)
  return { object: shown(stored), removed }
}

/** The response to a deletion: a Status for most kinds. It is the object itself for some kinds, and if the deletion takes time. */
export function deletionAnswer(row: KindRow, { object, removed }: Deletion): ApiObject {
  if (!removed || row.returnsDeletedObject) return object
  const { group, plural } = row.resource
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Success',
    details: { name: object.metadata.name, group: group || undefined, kind: plural, uid: object.metadata.uid },
  }
}
