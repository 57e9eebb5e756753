/**
 * The pods that wait for a node, in three places:
 *
 *   active         ready to be scheduled
 *   back-off       failed a short time ago, and waits only for its back-off to end
 *   unschedulable  fitted on no node; trying again is useless until something changes
 *
 * Guarantees:
 * - A pod is in at most one place. During its attempt, it is in none.
 * - After a failure, no pod is active before its back-off has ended, whatever happens in the meantime.
 * - A pod that stops being unschedulable after its back-off has ended is active at once.
 * - No pod waits for a change that has happened already.
 *
 * The queue has no clock and no timer. Every call gets the current time as `nowMs`.
 *
 * Source: kube-scheduler `pkg/scheduler/backend/queue/scheduling_queue.go`.
 */
import { objectKey, type Pod } from '#kit/api/objects.ts'
import type { QueuedPod } from '#kit/contracts/scheduling.ts'

const FIRST_BACKOFF_MS = 1_000
const LAST_BACKOFF_MS = 10_000
/** A safety net, in case an event was missed: after this time an unschedulable pod is tried again anyway. */
const LONGEST_UNSCHEDULABLE_MS = 5 * 60_000

/**
 * The back-off after the nth failed attempt: 1 s after the first, then twice as long each time, but never more than 10 s.
 *
 * @param attempts at least 1
 *
 * @lab 3.1 Double the back-off after every failure, up to a limit
 */
export function backoffMs(attempts: number): number {
  return Math.min(FIRST_BACKOFF_MS * 2 ** (attempts - 1), LAST_BACKOFF_MS)
}

/**
 * Whether `a` is tried before `b`: the higher priority first; if the priorities are equal, the pod that has waited longer.
 */
export function goesBefore(a: QueuedPod, b: QueuedPod): boolean {
  const priority = (queued: QueuedPod) => queued.pod.spec?.priority ?? 0
  if (priority(a) !== priority(b)) return priority(a) > priority(b)
  return a.sinceMs < b.sinceMs
}

export class SchedulingQueue {
  /** By pod key (`objectKey(pod)`), in order of arrival. */
  readonly #active = new Map<string, QueuedPod>()
  readonly #backoff = new Map<string, QueuedPod>()
  readonly #unschedulable = new Map<string, QueuedPod>()
  /**
   * How many times `moveAll` was called. A time would not do: a change and a `pop` can share a millisecond.
   *
   * @solution-only
   */
  #moves = 0

  /**
   * An event has brought a pod without a node. Write this method in two rounds.
   *
   * **First round: a new pod.** It becomes active, so it goes into `#active`, under the key `objectKey(pod)`. Its entry
   * is a `QueuedPod`, which has four fields: the `pod` itself, its `attempts` (none yet), `sinceMs` (it waits from now
   * on), and `movesSeen` (0 for a new pod). Then go on with `pop`.
   *
   * **Second round, after `moveAll`: a pod that is already in the queue.** Until then, the tests of this case wait.
   *
   * - Each write of a pod, by its user or by the scheduler, causes another event. The pod's next attempt must see the
   *   newest version. But the pod does not start over: a pod that is patched every second keeps its turn, its attempts
   *   and its back-off.
   * - A user may repair an unschedulable pod, for example by adding a toleration or a label. Such a pod stops waiting
   *   for a change in the cluster. But after a failure, the scheduler writes the reason into the pod's status, and that
   *   must not lead to the next attempt.
   *
   * The scheduler does not call `add` for a pod whose attempt is under way.
   *
   * @lab 3.1 Add a new pod; after moveAll, also update a known one
   */
  add(pod: Pod, nowMs: number): void {
    const key = objectKey(pod)
    for (const place of [this.#active, this.#backoff, this.#unschedulable]) {
      const known = place.get(key)
      if (!known) continue
      place.set(key, { ...known, pod })
      if (place === this.#unschedulable && wishesOf(known.pod) !== wishesOf(pod)) this.#giveAnotherChance(key, nowMs)
      return
    }
    this.#active.set(key, { pod, attempts: 0, sinceMs: nowMs, movesSeen: 0 })
  }

  /** The pod was deleted, or it has a node now. */
  remove(key: string): void {
    this.#active.delete(key)
    this.#backoff.delete(key)
    this.#unschedulable.delete(key)
  }

  /**
   * Begins an attempt: takes the next pod out of the queue, and counts the attempt in its `attempts`. Undefined if no
   * pod is ready.
   *
   * Of all pods that are ready at `nowMs`, the next is the first by `goesBefore`. Of equal pods that were never tried,
   * it is the one that was added first; any other tie is your choice. A pod is ready from the very millisecond at which
   * its back-off ends, or at which it has been unschedulable for five minutes.
   *
   * Example: web is active, and the back-off of db has just ended. If db has the higher priority, it is the next.
   *
   * @lab 3.1 Choose the next pod to schedule
   */
  pop(nowMs: number): QueuedPod | undefined {
    // No timer has moved the pods whose time has come, and one of them may go before all active pods.
    this.#wakeDue(nowMs)
    let next: QueuedPod | undefined
    for (const candidate of this.#active.values()) if (!next || goesBefore(candidate, next)) next = candidate
    if (!next) return undefined
    this.#active.delete(objectKey(next.pod))
    return { ...next, attempts: next.attempts + 1, movesSeen: this.#moves }
  }

  /**
   * Takes back a pod whose attempt failed at `nowMs`. Its back-off and its waiting time (`sinceMs`) begin now.
   *
   * After an `error`, such as a broken connection, the pod only has to wait for its back-off. With `unschedulable`, the
   * pod fitted on no node, in the cluster as it was at its `pop`. It must be tried again after its back-off if there is
   * a change that this attempt has not seen. Otherwise it must wait for one.
   *
   * Attempts of several pods can overlap, and any number of calls can have the same `nowMs`.
   *
   * @param failed a copy of what `pop` returned, with the newest version of the pod. Tests also pass pods that were
   *   never popped, to a queue that has seen no change.
   *
   * @lab 3.1 Decide where a failed pod waits
   */
  retryLater(failed: QueuedPod, nowMs: number, why: 'unschedulable' | 'error'): void {
    // During its attempt, the pod was not in the queue, so `moveAll` could not wake it. But the counter shows whether
    // `moveAll` was called in the meantime.
    const missedChange = this.#moves > failed.movesSeen
    const place = why === 'error' || missedChange ? this.#backoff : this.#unschedulable
    place.set(objectKey(failed.pod), { ...failed, sinceMs: nowMs })
  }

  /**
   * Something changed in the cluster that may make room, for example a node joined. Every pod that failed without
   * seeing this change stops waiting for a change. A busy cluster has thousands of changes in a minute, and the
   * guarantees at the head of this file hold there, too.
   *
   * @lab 3.1 Let a change in the cluster wake unschedulable pods
   */
  moveAll(nowMs: number): void {
    this.#moves++
    for (const key of [...this.#unschedulable.keys()]) this.#giveAnotherChance(key, nowMs)
  }

  /** As `moveAll`, but only for the unschedulable pods for which `isHelped` returns true. */
  moveSome(isHelped: (pod: Pod) => boolean, nowMs: number): void {
    const others = [...this.#unschedulable.values()].filter(({ pod }) => !isHelped(pod))
    for (const { pod } of others) this.#unschedulable.delete(objectKey(pod))
    this.moveAll(nowMs)
    for (const queued of others) this.#unschedulable.set(objectKey(queued.pod), queued)
  }

  /**
   * The next time at which `pop` may return a pod although nothing else was called; the scheduler sets its timer to it.
   * Undefined: never.
   */
  nextDueMs(): number | undefined {
    const due = [
      ...[...this.#backoff.values()].map(pauseEndMs),
      ...[...this.#unschedulable.values()].map(({ sinceMs }) => sinceMs + LONGEST_UNSCHEDULABLE_MS),
    ]
    return due.length === 0 ? undefined : due.reduce((a, b) => Math.min(a, b))
  }

  /** How many pods wait in each place. */
  sizes(): { active: number; backoff: number; unschedulable: number } {
    return { active: this.#active.size, backoff: this.#backoff.size, unschedulable: this.#unschedulable.size }
  }

  /** @solution-only */
  #giveAnotherChance(key: string, nowMs: number): void {
    const queued = this.#unschedulable.get(key)
    if (!queued) return
    this.#unschedulable.delete(key)
    const place = pauseEndMs(queued) > nowMs ? this.#backoff : this.#active
    place.set(key, queued)
  }

  /** @solution-only */
  #wakeDue(nowMs: number): void {
    for (const [key, queued] of this.#unschedulable) {
      if (queued.sinceMs + LONGEST_UNSCHEDULABLE_MS <= nowMs) this.#giveAnotherChance(key, nowMs)
    }
    for (const [key, queued] of this.#backoff) {
      if (pauseEndMs(queued) > nowMs) continue
      this.#backoff.delete(key)
      this.#active.set(key, queued)
    }
  }
}

/** When the back-off after the last failure ends. */
function pauseEndMs({ sinceMs, attempts }: QueuedPod): number {
  return sinceMs + backoffMs(attempts)
}

/** The parts of a pod that decide where it can run, its spec and its labels, as a string that `===` can compare. */
function wishesOf({ spec, metadata }: Pod): string {
  // The order of fields can change with any write, so they are sorted.
  const sorted = (fields: object) => Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)))
  return JSON.stringify([spec, metadata?.labels], (_, value) => (value?.constructor === Object ? sorted(value) : value))
}
