/**
 * What a controller can have known when it sent a write. In a random stage, the world changes while the controller
 * reads and decides. So a write is wrong only if nothing that the controller can have seen would justify it.
 *
 * In most other scenes, the world waits for the controller, and a write is judged by the present alone.
 */
import type { Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { FakeCluster } from '#simulation/judge/fake-cluster.ts'

/** The guides give a controller this time to act on a change. */
const ACTING_MS = 30_000
/** A request that takes longer can arrive after its sender has given up on it. */
const ON_TIME_MS = 1_000

export class RecentPast<T> {
  readonly #world: FakeCluster
  readonly #replaced: { object: Stored<T>; atMs: number }[] = []
  #isExcusing = false

  /** @param resource the kind whose earlier versions matter */
  constructor(world: FakeCluster, resource: Resource) {
    this.#world = world
    world.onChange<T>(resource, ({ before }) => {
      if (before && this.#isExcusing) this.#replaced.push({ object: before, atMs: world.elapsedMs })
    })
  }

  /** From now on, a write is judged by what its sender can have seen. */
  beginExcusing(): void {
    this.#isExcusing = true
    this.#world.sight.delayMs = ACTING_MS
  }

  /** When the controller has sent the write that is being served. */
  get sentMs(): number {
    return this.#world.server.presentWriteSentMs
  }

  /** Whether the controller may have given up on that write, and done something else since. */
  get isLate(): boolean {
    return this.#isExcusing && this.#world.elapsedMs - this.sentMs >= ON_TIME_MS
  }

  /** Whether something that has happened at this time can be missing from the fresh reads behind that write. */
  canHaveMissed(atMs: number | undefined): boolean {
    return this.#isExcusing && atMs !== undefined && atMs >= this.sentMs - ACTING_MS
  }

  /** The stored object, and each earlier version of it that a cache can have shown. */
  versionsOf(stored: Stored<T>): Stored<T>[] {
    const sinceMs = this.#world.sight.oldestViewMs(this.sentMs)
    const { uid } = stored.metadata
    const earlier = this.#replaced.filter(({ object, atMs }) => atMs >= sinceMs && object.metadata.uid === uid)
    return [stored, ...earlier.map(({ object }) => object)]
  }
}
