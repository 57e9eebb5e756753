/**
 * The creations and deletions that a controller has sent, but not yet seen in its cache.
 *
 * One instance serves all ReplicaSets; `key` names one of them. The controller calls `expect` before it writes, and the
 * two methods `…Seen` for the events about the pods of that ReplicaSet, whoever has caused them.
 *
 * Guarantee: `met` never lets a controller count too early, and a lost event does not stop it forever.
 *
 * Source: kubernetes `pkg/controller/controller_utils.go` (ControllerExpectations, UIDTrackingControllerExpectations).
 */

/** After more than this time, an event that has not come counts as lost. */
const TIMEOUT_MS = 5 * 60_000

interface Expected {
  creations: number
  readonly deletions: Set<string>
  readonly sinceMs: number
}

export class Expectations {
  readonly #expected = new Map<string, Expected>()

  /**
   * The controller of `key` is going to create this many pods, and to delete the pods with these keys. This replaces
   * older expectations of the same key.
   *
   * @lab 4.3 Remember what was sent
   */
  expect(key: string, asked: { creations: number; deletions: readonly string[] }, nowMs: number): void {
    this.#expected.set(key, { creations: asked.creations, deletions: new Set(asked.deletions), sinceMs: nowMs })
  }

  /**
   * A new pod of `key` has appeared, or a creation has failed. Users create pods, too, so this may be called more often
   * than expected, or before any `expect`.
   *
   * @lab 4.3 Notice a creation
   */
  creationSeen(key: string): void {
    const expected = this.#expected.get(key)
    if (expected && expected.creations > 0) expected.creations -= 1
  }

  /**
   * This pod is being deleted or is gone, or its deletion has failed. One deletion causes several events. Users delete
   * pods, too.
   *
   * @lab 4.3 Notice a deletion
   */
  deletionSeen(key: string, pod: string): void {
    // A set and not a number: one pod is seen when it gets its deletionTimestamp, at each update, and when it is gone.
    this.#expected.get(key)?.deletions.delete(pod)
  }

  /**
   * Whether the controller of `key` may count its pods now. The answer is true unless it still has a reason to wait for
   * an event.
   *
   * Example: the deletions of `a` and `b` are expected. Those of `a`, `a` and `c` are seen. The answer is false.
   *
   * @lab 4.3 Tell whether pods may be counted
   */
  met(key: string, nowMs: number): boolean {
    const expected = this.#expected.get(key)
    if (!expected) return true
    return (expected.creations === 0 && expected.deletions.size === 0) || nowMs - expected.sinceMs > TIMEOUT_MS
  }

  /** The owner was deleted. */
  forget(key: string): void {
    this.#expected.delete(key)
  }
}
