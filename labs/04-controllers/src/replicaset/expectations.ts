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
import { NotImplemented } from '#kit/contracts/not-implemented.ts'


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
    throw new NotImplemented(
      '4.3',
      'Expectations.expect',
      'Remember what was sent',
      'labs/04-controllers/src/replicaset/expectations.ts',
    )
  }

  /**
   * A new pod of `key` has appeared, or a creation has failed. Users create pods, too, so this may be called more often
   * than expected, or before any `expect`.
   *
   * @lab 4.3 Notice a creation
   */
  creationSeen(key: string): void {
    throw new NotImplemented(
      '4.3',
      'Expectations.creationSeen',
      'Notice a creation',
      'labs/04-controllers/src/replicaset/expectations.ts',
    )
  }

  /**
   * This pod is being deleted or is gone, or its deletion has failed. One deletion causes several events. Users delete
   * pods, too.
   *
   * @lab 4.3 Notice a deletion
   */
  deletionSeen(key: string, pod: string): void {
    throw new NotImplemented(
      '4.3',
      'Expectations.deletionSeen',
      'Notice a deletion',
      'labs/04-controllers/src/replicaset/expectations.ts',
    )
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
    throw new NotImplemented(
      '4.3',
      'Expectations.met',
      'Tell whether pods may be counted',
      'labs/04-controllers/src/replicaset/expectations.ts',
    )
  }

  /** The owner was deleted. */
  forget(key: string): void {
    this.#expected.delete(key)
  }
}
