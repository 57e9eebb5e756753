/**
 * Pod workers: each pod of the node has one, which decides when the pod is synced.
 *
 * Guarantees: a pod is never synced twice at the same time. A change during a sync leads to one more sync. A sync that failed is
 * tried again. A pod that is being deleted is never started again.
 *
 * Source: kubernetes `pkg/kubelet/pod_workers.go` (podWorkerLoop, completeWork, UpdatePod, calculateEffectiveGracePeriod).
 */
import type { Pod, Stored } from '#kit/api/objects.ts'

export interface WorkerState {
  readonly isSyncing: boolean
  /** Something has changed since the last sync began. */
  readonly hasNews: boolean
  /** How many syncs have failed in a row, up to the last one. */
  readonly failures: number
  /** The last successful sync has asked for another one after this delay, even if nothing changes. */
  readonly resyncAfterMs: number | undefined
}

export type WorkerStep =
  | { readonly action: 'sync' }
  /** The worker sleeps until something changes, or until this time has passed. */
  | { readonly action: 'sleep'; readonly wakeAfterMs: number | undefined }

export const FIRST_RETRY_MS = 500
export const MAX_RETRY_MS = 10_000

/**
 * What a pod worker does next. The kubelet asks after each change and at the end of each sync.
 *
 * - While a sync runs, the worker sleeps without a timeout: the end of the sync wakes it.
 * - If something has changed (`hasNews`), it syncs at once, also after a failure.
 * - After failures, it sleeps for `FIRST_RETRY_MS`, and twice as long after each further one, but at most `MAX_RETRY_MS`.
 * - Otherwise it sleeps for `resyncAfterMs`.
 *
 * @lab 5.13 Decide when to sync a pod
 */
export function nextStep({ isSyncing, hasNews, failures, resyncAfterMs }: WorkerState): WorkerStep {
  if (isSyncing) return { action: 'sleep', wakeAfterMs: undefined }
  if (hasNews) return { action: 'sync' }
  const retryAfterMs = Math.min(FIRST_RETRY_MS * 2 ** (failures - 1), MAX_RETRY_MS)
  return { action: 'sleep', wakeAfterMs: failures > 0 ? retryAfterMs : resyncAfterMs }
}

/**
 * The pod as its worker must see it after an update. The update is the newer version, so everything in it counts, with
 * one exception. If `known` is being deleted, its containers may have got their signal already. No update can cancel
 * the deletion, or give them more time. But a user may still give them less time.
 *
 * A deletion is in two fields of `metadata`. `deletionTimestamp` says that the pod is being deleted; if both versions
 * have one, the update's counts. `deletionGracePeriodSeconds` says how long the containers have; a missing one sets no
 * limit.
 *
 * @lab 5.13 Merge an update into the known pod
 */
export function mergeUpdate(known: Stored<Pod>, update: Stored<Pod>): Stored<Pod> {
  if (!known.metadata.deletionTimestamp) return update
  // The shorter grace period counts. A period of 0 is a real value, and must not be treated as missing.
  const seconds = [known, update].flatMap(({ metadata }) => metadata.deletionGracePeriodSeconds ?? [])
  const metadata = {
    ...update.metadata,
    deletionTimestamp: update.metadata.deletionTimestamp ?? known.metadata.deletionTimestamp,
    ...(seconds.length > 0 && { deletionGracePeriodSeconds: Math.min(...seconds) }),
  }
  return { ...update, metadata }
}
