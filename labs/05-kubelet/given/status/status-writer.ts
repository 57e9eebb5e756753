/**
 * Writes pod statuses to the API server. There is one write at a time for each pod, always with the latest status, and
 * it is repeated until it succeeds or the kubelet stops.
 *
 * Callers pass a function that computes the status, because the object may change before the write: for example, a
 * controller has set a condition. The function gets the newest object. An unchanged status is not written.
 *
 * Source: kubernetes `pkg/kubelet/status/status_manager.go`.
 */
import type { Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason, StatusError } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { type Log, logIfBug } from '#kit/contracts/log.ts'
import { isStoredAs } from './is-stored-as.ts'

export type MakeStatus = (pod: Stored<Pod>) => PodStatus

const RETRY_MS = 1000

interface Entry {
  pod: Stored<Pod>
  make: MakeStatus | undefined
  writing: Promise<void> | undefined
  /** The watch has reported that the object is gone. */
  isGone?: boolean
}

export function createStatusWriter({ client, clock, log }: { client: ApiClient; clock: Clock; log: Log }) {
  const entries = new Map<string, Entry>()
  let isStopped = false

  async function writeAll(entry: Entry): Promise<void> {
    while (entry.make) {
      const { make, pod } = entry
      entry.make = undefined
      const status = make(pod)
      if (isStoredAs(status, pod.status ?? {})) continue
      // The server ignores the managed fields in this request, and they are half of a pod's size.
      const { managedFields: _, ...metadata } = pod.metadata
      try {
        remember(entry, await client.update<Pod>(resources.pods, { ...pod, metadata, status }, 'status'))
      } catch (error) {
        await recover(entry, make, error)
      }
    }
  }

  async function recover(entry: Entry, make: MakeStatus, error: unknown): Promise<void> {
    const { uid, namespace, name } = entry.pod.metadata
    if (hasGone(error, entry.pod)) return
    try {
      if (!hasReason(error, 'Conflict')) throw error
      const fresh = await client.get<Pod>(resources.pods, { namespace, name })
      // Another pod of the same name: ours is gone.
      if (fresh.metadata.uid !== uid) return
      remember(entry, fresh)
    } catch (second) {
      if (hasGone(second, entry.pod)) return
      if (hasReason(second, 'Forbidden') && (await turnsOutGone(entry))) return
      if (second instanceof StatusError) log.error(`status of pod ${namespace}/${name}`, second)
      else logIfBug(log, `status of pod ${namespace}/${name}`, second)
      await waitForRetry()
    }
    if (entries.get(uid) === entry) entry.make ??= make
  }

  /** A pod that is deleted without a grace period has no mark, and the watch may report its end a moment later. */
  async function turnsOutGone(entry: Entry): Promise<boolean> {
    if (!entry.isGone) await waitForRetry()
    return entry.isGone === true
  }

  /** After `stop`, this never resolves. Otherwise, a sync would go on to delete a pod whose last status is missing. */
  function waitForRetry(): Promise<void> {
    return new Promise((resolve) => {
      clock.setTimer(RETRY_MS, () => {
        if (!isStopped) resolve()
      })
    })
  }

  return {
    /** The newest object that the watch has seen. */
    seen(pod: Stored<Pod>) {
      const entry = entries.get(pod.metadata.uid)
      if (!entry) entries.set(pod.metadata.uid, { pod, make: undefined, writing: undefined })
      else remember(entry, pod)
    },
    /** The watch has reported that the object is gone. */
    seenGone(podUid: string) {
      const entry = entries.get(podUid)
      if (entry) entry.isGone = true
    },
    /** The newest object that anyone has seen: the watch, or our own writes. */
    newest: (podUid: string) => entries.get(podUid)?.pod,
    /** The newest object of every pod of this node. */
    pods: () => [...entries.values()].map(({ pod }) => pod),
    /** Replaces the pending write for this pod. */
    write(podUid: string, make: MakeStatus) {
      const entry = entries.get(podUid)
      if (!entry) return
      entry.make = make
      entry.writing ??= writeAll(entry)
        .catch((error: unknown) => log.error(`status of pod ${entry.pod.metadata.name}`, error))
        .finally(() => {
          entry.writing = undefined
        })
    },
    /** Resolves when nothing waits to be written for this pod any more. */
    flush: async (podUid: string) => entries.get(podUid)?.writing,
    forget(podUid: string) {
      const entry = entries.get(podUid)
      if (entry) entry.make = undefined
      entries.delete(podUid)
    },
    stop() {
      isStopped = true
    },
  }
}

/**
 * The pod does not exist any more. A node may not see pods that do not belong to it, so the server answers Forbidden.
 */
export function hasGone(error: unknown, { metadata }: Stored<Pod>): boolean {
  return hasReason(error, 'NotFound') || (hasReason(error, 'Forbidden') && metadata.deletionTimestamp !== undefined)
}

/**
 * Keeps the newer version: the watch may lag behind our writes, and an answer may arrive after a later watch event.
 * Resource versions are opaque in principle; in practice they are etcd revisions.
 */
function remember(entry: Entry, pod: Stored<Pod>): void {
  if (Number(pod.metadata.resourceVersion) >= Number(entry.pod.metadata.resourceVersion)) entry.pod = pod
}
