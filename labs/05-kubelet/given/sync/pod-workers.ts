/**
 * One worker for each pod. So a pod that takes long, because it pulls an image or stops slowly, delays no other pod. And a pod
 * is never synced twice at the same time.
 *
 * The only message to a worker is "look again", which means: sync the pod. Your functions decide when that happens.
 *
 * Source: kubernetes `pkg/kubelet/pod_workers.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Timer } from '#kit/contracts/clock.ts'
import { mergeUpdate, nextStep, type WorkerState } from '#kubelet/pod-worker.ts'
import { graceAfterHook } from '#kubelet/termination.ts'
import type { PodEnd } from './pod-end.ts'
import { syncPod, syncTerminatingPod } from './pod-sync.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'

const STILL_RUNNING_RETRY_MS = 500

export interface PodWorker extends WorkerState {
  readonly uid: string
  /** The newest object that the API server showed us. */
  pod: Stored<Pod>
  readonly memory: PodMemory
  /** The API server no longer has the object, so its containers must be stopped. */
  gone: boolean
  isSyncing: boolean
  hasNews: boolean
  failures: number
  resyncAfterMs: number | undefined
  terminating: boolean
  timer: Timer | undefined
}

export class PodWorkers {
  readonly #parts: SyncParts
  readonly #workers = new Map<string, PodWorker>()
  #paused = false
  #allPodsListed = false

  constructor(parts: SyncParts) {
    this.#parts = parts
    parts.prober.onChange((podUid) => this.wake(podUid))
    const refreshVolumes = (podUid: string) => {
      const worker = this.#workers.get(podUid)
      if (worker) worker.memory.hasNewCredentials = true
      this.wake(podUid)
    }
    parts.tokens.onRenewed(refreshVolumes)
    parts.certificates.onAnswered(refreshVolumes)
  }

  /** The API server shows a pod of this node, new or changed. */
  update(pod: Stored<Pod>, isKnownToRuntime: boolean): void {
    const { uid, resourceVersion } = pod.metadata
    const isStatusKnown = this.#parts.statuses.newest(uid)?.metadata.resourceVersion === resourceVersion
    this.#parts.statuses.seen(pod)
    const known = this.#workers.get(uid)
    const worker = known ?? this.#add(pod, !isKnownToRuntime)
    const shorter =
      (pod.metadata.deletionGracePeriodSeconds ?? 0) < (worker.pod.metadata.deletionGracePeriodSeconds ?? 0)
    // The status writer also knows versions that others wrote, because it reads the pod again after a conflict.
    const isOwnWrite = isStatusKnown && isDeepStrictEqual(desiredState(worker.pod), desiredState(pod))
    worker.pod = mergeUpdate(worker.pod, pod)
    if (worker.terminating && shorter) void this.#hurry(worker)
    // If the change is only our own write of the status, there is nothing to do.
    if (!known || !isOwnWrite) this.wake(uid)
  }

  remove(pod: Stored<Pod>): void {
    const worker = this.#workers.get(pod.metadata.uid)
    if (!worker) return
    this.#parts.statuses.seenGone(worker.uid)
    worker.gone = true
    worker.pod = pod
    this.wake(worker.uid)
  }

  /** All pods of this node have been listed. From now on, a pod that is missing does not exist. */
  allPodsListed(): void {
    this.#allPodsListed = true
  }

  /** Stops and removes containers of pods that the API server does not have (any more). */
  adoptOrphans(running: readonly Stored<Pod>[]): void {
    if (!this.#allPodsListed) return
    for (const pod of running) {
      if (this.#workers.has(pod.metadata.uid)) continue
      this.#add(pod, false).gone = true
      this.wake(pod.metadata.uid)
    }
  }

  /** Ends a pod because of its node, for example when the disk is full. Resolves when the pod has ended, and its status says so. */
  end(uid: string, end: PodEnd): Promise<void> {
    const worker = this.#workers.get(uid)
    if (!worker) return Promise.resolve()
    const ended = new Promise<void>((done) => {
      worker.memory.order = { end, done }
    })
    this.wake(uid)
    return ended
  }

  has(uid: string): boolean {
    return this.#workers.has(uid)
  }

  /** Something has changed: the worker syncs its pod soon. */
  wake(uid: string): void {
    const worker = this.#workers.get(uid)
    if (!worker) return
    worker.hasNews = true
    void this.#work(worker)
  }

  /** The machine is switched off: no pod is synced. */
  pause(): void {
    this.#paused = true
  }

  resume(): void {
    this.#paused = false
    for (const uid of this.#workers.keys()) this.wake(uid)
  }

  stop(): void {
    for (const worker of this.#workers.values()) {
      worker.timer?.cancel()
      worker.hasNews = false
    }
    this.#workers.clear()
  }

  #add(pod: Stored<Pod>, isNew: boolean): PodWorker {
    const { uid } = pod.metadata
    const idle = { isSyncing: false, hasNews: false, failures: 0, resyncAfterMs: undefined }
    const memory: PodMemory = { isNew, waiting: {}, mountFailures: 0 }
    const worker: PodWorker = { uid, pod, memory, gone: false, terminating: false, timer: undefined, ...idle }
    this.#workers.set(uid, worker)
    return worker
  }

  async #work(worker: PodWorker): Promise<void> {
    let step = nextStep(worker)
    while (step.action === 'sync' && !this.#paused) {
      worker.timer?.cancel()
      worker.isSyncing = true
      worker.hasNews = false
      try {
        worker.resyncAfterMs = await this.#sync(worker)
        worker.failures = 0
      } catch (error) {
        this.#parts.log.error(`sync of pod ${worker.pod.metadata.namespace}/${worker.pod.metadata.name}`, error)
        worker.failures++
      }
      worker.isSyncing = false
      step = nextStep(worker)
    }
    if (step.action === 'sync' || step.wakeAfterMs === undefined || this.#workers.get(worker.uid) !== worker) return
    worker.timer?.cancel()
    worker.timer = this.#parts.clock.setTimer(step.wakeAfterMs, () => this.wake(worker.uid))
  }

  /** Returns the time until the next sync, if one is needed. */
  async #sync(worker: PodWorker): Promise<number | undefined> {
    const { statuses } = this.#parts
    // Our own last write may be newer than the last event of the watch.
    const pod = statuses.newest(worker.uid) ?? worker.pod
    if (!worker.gone && !worker.pod.metadata.deletionTimestamp) {
      const { order } = worker.memory
      const againAfterMs = await syncPod(this.#parts, pod, worker.memory)
      if (order) await statuses.flush(worker.uid)
      order?.done()
      return againAfterMs
    }

    worker.terminating = true
    const dying = mergeUpdate(worker.pod, pod)
    const nothingLeft = await syncTerminatingPod(this.#parts, dying, worker.memory, () => worker.gone)
    if (!nothingLeft) return STILL_RUNNING_RETRY_MS
    worker.hasNews = false
    worker.memory.order?.done()
    statuses.forget(worker.uid)
    this.#workers.delete(worker.uid)
    return undefined
  }

  /** The grace period became shorter while the pod was stopping. Tells the runtime at once. */
  async #hurry({ uid, pod }: PodWorker): Promise<void> {
    const { runtime, log } = this.#parts
    const graceSeconds = Math.max(pod.metadata.deletionGracePeriodSeconds ?? 0, 1)
    const seconds = graceAfterHook(graceSeconds, 0)
    try {
      const running = (await runtime.listContainers({ podUid: uid })).filter(
        ({ state }) => state === 'CONTAINER_RUNNING',
      )
      await Promise.all(running.map(({ id }) => runtime.stopContainer(id, seconds)))
    } catch (error) {
      log.error(`shorter grace period for pod ${pod.metadata.name}`, error)
    }
  }
}

/** The fields that a sync acts on. */
function desiredState({ metadata, spec }: Stored<Pod>): unknown[] {
  return [spec, metadata.deletionTimestamp, metadata.deletionGracePeriodSeconds, metadata.labels, metadata.annotations]
}
