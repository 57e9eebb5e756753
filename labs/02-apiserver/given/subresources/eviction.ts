/**
 * Eviction: a deletion that respects disruption budgets. `kubectl drain` and autoscalers use it to empty a node. If a
 * budget does not allow an eviction now, the answer is 429, and the client tries again later.
 *
 * First the budget is updated, and then the pod is deleted. After a crash in between, the budget has counted an
 * eviction that did not happen. The controller removes it after two minutes.
 *
 * Source: kubernetes `pkg/registry/core/pod/storage/eviction.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import { budgetsOf, mayGoUnhealthy, servesNobody, takeDisruption } from '#apiserver/counting/disruptions.ts'
import { checkPreconditions, toRfc3339 } from '#apiserver/deletion.ts'
import { NO_TIME } from '#kit/api/no-time.ts'
import type { ApiObject, Pod, PodDisruptionBudget, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason, StatusError } from '#kit/api/status-error.ts'
import type { ApiResponse } from '#kit/contracts/apiserver.ts'
import { definedOnly } from '#kit/defined-only.ts'
import { badRequest, budgetIsBusy, notFound } from '../errors.ts'
import { storageKey } from '../storage/keys.ts'
import { type ApiContext, keyOf, success, type Target } from '../verbs/context.ts'
import { decodeBody } from '../verbs/decode-body.ts'
import { type DeletionOptions, deleteObject, deleteOptionsOf } from '../verbs/delete.ts'
import { matchNamespace } from '../verbs/target.ts'
import { admitSubresource, type SubresourceCall } from './subresource-call.ts'

const BUDGETS = { storagePrefix: resources.podDisruptionBudgets.plural }
/** A pod that changes under our hands so often is left to the next try. */
const MAX_ATTEMPTS = 20

/** Deletes the pod, or throws: TooManyRequests when a budget says "not now". */
export async function handleEviction(call: SubresourceCall): Promise<ApiResponse> {
  const { context, target } = call
  const eviction = decodedEviction(call)
  await admitSubresource(call, 'CREATE', eviction)
  const deletion = evictionOptions(call, eviction)
  await evict(context, target, deletion)
  return success(201)
}

async function evict(context: ApiContext, target: Target, deletion: DeletionOptions): Promise<void> {
  const version = deletion.preconditions?.resourceVersion
  for (let attempt = 1; ; attempt++) {
    const pod = await podOf(context, target)
    try {
      if (!servesNobody(pod)) return await evictServing(context, target, pod, deletion)
      // The pod must not become ready in the meantime. A finished or terminating pod cannot.
      const mayYetServe = pod.status?.phase === 'Pending' && !pod.metadata.deletionTimestamp
      return await removePod(context, target, mayYetServe ? only(pod, deletion) : deletion)
    } catch (error) {
      if (version || attempt >= MAX_ATTEMPTS || !hasReason(error, 'Conflict')) throw error
    }
  }
}

/** The pod may be serving clients, so its disruption budget must allow the eviction, if there is one. */
async function evictServing(
  context: ApiContext,
  target: Target,
  pod: Stored<Pod>,
  options: DeletionOptions,
): Promise<void> {
  const all = context.caches.of(BUDGETS).cache.entries().values() as Iterable<unknown>
  const [budget, ...more] = budgetsOf(pod, all as Iterable<Stored<PodDisruptionBudget>>)
  if (more.length > 0) {
    const why = 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'
    throw new StatusError(500, 'Unknown', why)
  }
  if (!budget) return removePod(context, target, options)
  if (!mayGoUnhealthy(pod, budget)) {
    await takeFrom(context, budget, pod, options)
    return removePod(context, target, options)
  }
  try {
    await removePod(context, target, only(pod, options))
  } catch (error) {
    // The pod has changed, for example to ready. Then the next attempt must check the budget.
    if (hasReason(error, 'Conflict') && !options.preconditions?.resourceVersion)
      throw budgetIsBusy(budget.metadata.name)
    throw error
  }
}

async function takeFrom(
  { objects, clock }: ApiContext,
  { metadata }: Stored<PodDisruptionBudget>,
  pod: Stored<Pod>,
  { dryRun }: DeletionOptions,
): Promise<void> {
  const key = storageKey(BUDGETS, metadata.namespace, metadata.name)
  const take = (current: Stored<ApiObject> | undefined): ApiObject => {
    if (!current) throw notFound(resources.podDisruptionBudgets, metadata.name)
    return takeDisruption(
      current as Stored<PodDisruptionBudget>,
      pod.metadata.name,
      toRfc3339(clock.now()),
    ) as ApiObject
  }
  if (dryRun) take(await objects.get(key))
  else await objects.guaranteedUpdate(key, async (current) => ({ put: take(current) }))
}

/** Adds a condition with the reason to the pod, and deletes it. */
async function removePod(context: ApiContext, target: Target, options: DeletionOptions): Promise<void> {
  const { preconditions } = options
  if (options.dryRun) return void (await deleteObject(context, target, options))
  const now = toRfc3339(context.clock.now())
  const marked = await context.objects.guaranteedUpdate(keyOf(target), async (current) => {
    if (!current) throw notFound(target.row.resource, target.name)
    checkPreconditions(preconditions ?? {}, current, target.row)
    return { put: withDisruptionTarget(current, now) }
  })
  const isNowNewer = preconditions?.resourceVersion !== undefined
  const updated = isNowNewer ? { ...preconditions, resourceVersion: marked.metadata.resourceVersion } : preconditions
  await deleteObject(context, target, definedOnly({ ...options, preconditions: updated }))
}

function withDisruptionTarget(current: Stored<ApiObject>, now: string): ApiObject {
  const pod = current as Stored<Pod>
  const type = 'DisruptionTarget'
  const before = pod.status?.conditions?.find((condition) => condition.type === type)
  const condition = {
    type,
    status: 'True',
    lastProbeTime: NO_TIME,
    lastTransitionTime: before?.status === 'True' ? before.lastTransitionTime : now,
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  }
  if (isDeepStrictEqual(before, condition)) return current
  const others = (pod.status?.conditions ?? []).filter((one) => one !== before)
  return { ...pod, status: { ...pod.status, conditions: [...others, condition] } } as ApiObject
}

/** Only if the pod has not changed. Preconditions of the client have priority. */
function only({ metadata }: Stored<Pod>, options: DeletionOptions): DeletionOptions {
  const { resourceVersion } = metadata
  return { ...options, preconditions: { resourceVersion, ...options.preconditions } }
}

async function podOf(context: ApiContext, target: Target): Promise<Stored<Pod>> {
  const pod = await context.objects.get(keyOf(target))
  if (!pod) throw notFound(target.row.resource, target.name)
  return pod as Stored<Pod>
}

function decodedEviction({ context, request: { body }, target, options, subresource }: SubresourceCall): ApiObject {
  const isOlder = (body as ApiObject | undefined)?.apiVersion === 'policy/v1beta1'
  const sent = isOlder ? { ...(body as ApiObject), apiVersion: 'policy/v1' } : body
  const { draft } = decodeBody(context, subresource.kind, sent, options)
  matchNamespace(draft, target)
  if (draft.metadata?.name !== target.name) throw badRequest('name in URL does not match name in Eviction object')
  return draft
}

/** The options of the deletion are in the eviction or in the query. `dryRun` may be in either, or in both with the same value. */
function evictionOptions({ request: { query } }: SubresourceCall, { deleteOptions = {} }: ApiObject): DeletionOptions {
  const wanted = deleteOptionsOf({ body: deleteOptions, query: {} })
  return { ...wanted, dryRun: wanted.dryRun || (query.dryRun ?? []).includes('All') }
}
