/**
 * Exponential back-off: the delay before a container that keeps crashing starts again. It spares the node, and yet
 * the kubelet never gives up.
 *
 * The current time is a parameter, so a test can play an hour of crashes in no time.
 *
 * Source: client-go `util/flowcontrol/backoff.go`; kubernetes `pkg/kubelet/kuberuntime` (doBackOff),
 * `pkg/kubelet/kubelet.go` (MaxContainerBackOff, backOffPeriod).
 */
export const FIRST_BACKOFF_MS = 10_000
export const MAX_BACKOFF_MS = 300_000
/** A container that has run for longer than this was healthy. Twice the longest delay, as upstream. */
export const FORGIVEN_AFTER_MS = 2 * MAX_BACKOFF_MS

interface Entry {
  /** The delay after the next crash. */
  pauseMs: number
  /** When the entry was written. */
  updatedMs: number
}

export class Backoff {
  readonly #entries = new Map<string, Entry>()

  /** The current delay for this key; 0 if it has none yet. */
  pauseMs(key: string): number {
    return this.#entries.get(key)?.pauseMs ?? 0
  }

  /**
   * A container has crashed at `sinceMs`. Returns how many milliseconds of its delay are left at `nowMs`; 0 means that
   * it may start. This only answers, and changes nothing.
   *
   * A key without a delay does not wait. Neither does a container that has run for more than `FORGIVEN_AFTER_MS`.
   *
   * Example: the delay is 80 s. A container runs for 9 min 30 s, and crashes. 40 s later, 40 s are left.
   *
   * @lab 5.4 Compute the remaining delay
   */
  remainingMs(key: string, sinceMs: number, nowMs: number): number {
    const entry = this.#entries.get(key)
    // The container ran from its last restart until the crash. Time spent in back-off does not count as running.
    if (!entry || sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS) return 0
    return Math.max(0, sinceMs + entry.pauseMs - nowMs)
  }

  /**
   * A container has crashed at `sinceMs`, and starts again at `nowMs`. Sets the delay for its next crash. The delays of
   * a key begin with `FIRST_BACKOFF_MS`, and double up to `MAX_BACKOFF_MS`.
   *
   * Old crashes do not count for ever. If the container has *run* for more than `FORGIVEN_AFTER_MS` before this crash,
   * its delays begin again. Exactly that long is not enough. Nobody tells you how long it has run.
   *
   * @lab 5.4 Set the delay for the next crash
   */
  next(key: string, sinceMs: number, nowMs: number): void {
    const entry = this.#entries.get(key)
    const forgiven = !entry || sinceMs - entry.updatedMs > FORGIVEN_AFTER_MS
    const pauseMs = forgiven ? FIRST_BACKOFF_MS : Math.min(entry.pauseMs * 2, MAX_BACKOFF_MS)
    // The next run begins now, so the next crash is compared with this time.
    this.#entries.set(key, { pauseMs, updatedMs: nowMs })
  }

  /** Forgets all keys with this prefix, because the pod is gone. */
  forget(prefix: string): void {
    for (const key of [...this.#entries.keys()]) if (key.startsWith(prefix)) this.#entries.delete(key)
  }
}

export type StartDecision =
  | { readonly start: true }
  | {
      readonly start: false
      readonly reason: 'CrashLoopBackOff'
      /**
       * `back-off 10s restarting failed container=main pod=web_default(<uid>)`, with the whole delay, not the remaining
       * time.
       */
      readonly message: string
      /** When to try again, in milliseconds from now. */
      readonly retryAfterMs: number
    }

/** Which container, of which pod. */
export interface ContainerIdentity {
  readonly podName: string
  readonly podNamespace: string
  /** A new pod may have the name of an old one, but never its uid. */
  readonly podUid: string
  readonly containerName: string
  /** A hash of the container's spec. It changes with the image. */
  readonly containerHash: string
}

/**
 * Whether a container may start now, or must wait (`CrashLoopBackOff`). The kubelet asks whenever it finds that the
 * container does not run: perhaps once during a delay, perhaps a hundred times. If you say yes, it tries to start the
 * container, and asks again later if that fails.
 *
 * - The first start does not wait, and neither does the first restart. The second restart waits for `FIRST_BACKOFF_MS`.
 * - One `backoff` serves the whole node, but no container waits because another one has crashed. If a user corrects the
 *   image, the crashes of the old image cause no delay either.
 * - When a pod is gone, the kubelet calls `backoff.forget('<pod uid>/')`. Nothing of the pod may be left then.
 *
 * @param lastFinishedMs when the container last ended; undefined if it never ran. After a kill for a failed probe, the
 *   kubelet passes the end before that one, as upstream does.
 * @lab 5.4 Decide whether a container may start now
 */
export function decideStart(
  backoff: Backoff,
  { podName, podNamespace, podUid, containerName, containerHash }: ContainerIdentity,
  lastFinishedMs: number | undefined,
  nowMs: number,
): StartDecision {
  if (lastFinishedMs === undefined) return { start: true }
  const key = `${podUid}/${containerName}/${containerHash}`
  const retryAfterMs = backoff.remainingMs(key, lastFinishedMs, nowMs)
  if (retryAfterMs === 0) {
    // The delay grows only when the container restarts, because the kubelet also calls this function while it waits.
    backoff.next(key, lastFinishedMs, nowMs)
    return { start: true }
  }
  const pause = formatDuration(backoff.pauseMs(key))
  const pod = `${podName}_${podNamespace}(${podUid})`
  const message = `back-off ${pause} restarting failed container=${containerName} pod=${pod}`
  return { start: false, reason: 'CrashLoopBackOff', message, retryAfterMs }
}

/** As Go prints durations: "10s", "1m20s", "5m0s". */
export function formatDuration(ms: number): string {
  const seconds = Math.round(ms / 1000)
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`
}
