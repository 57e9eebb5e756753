/** What rules need to know about the past: the last write of each object, also of deleted ones, and the recent writes. */
import { type ApiObject, controllerOf, type Stored } from '#kit/api/objects.ts'
import type { Write } from '../journal.ts'
import type { FaultLog } from './fault-log.ts'
import { changes, objectOf, type WriteOf } from './rule.ts'

export class History {
  readonly #faults: FaultLog
  readonly #writes: Write[] = []
  readonly #last = new Map<string, Write>()
  /** The uid of a controller → the uids of all objects that it has ever controlled. */
  readonly #controlled = new Map<string, Set<string>>()

  constructor(faults: FaultLog) {
    this.#faults = faults
  }

  add(write: Write): void {
    const object = objectOf(write)
    this.#last.set(object.metadata.uid, write)
    const owner = controllerOf(object)?.uid
    if (owner) this.#controlled.set(owner, (this.#controlled.get(owner) ?? new Set<string>()).add(object.metadata.uid))
    if (write.resource !== 'events' && !isHeartbeat(write)) this.#writes.push(write)
  }

  /** The last write that was no heartbeat and no Event. */
  get lastChange(): Write | undefined {
    return this.#writes.at(-1)
  }

  lastWrite(uid: string): Write | undefined {
    return this.#last.get(uid)
  }

  /** All objects that exist, of all kinds. */
  all(): Stored<ApiObject>[] {
    return [...this.#last.values()].flatMap(({ after }) => after ?? [])
  }

  /** The object, if it exists. */
  get<T = ApiObject>(uid: string | undefined): Stored<T> | undefined {
    return this.#last.get(uid ?? '')?.after as Stored<T> | undefined
  }

  /** The controller of the object, if it exists and is of this kind. */
  controllerOf<T>(object: Stored<ApiObject>, kind: string): Stored<T> | undefined {
    const owner = controllerOf(object)
    return owner?.kind === kind ? this.get<T>(owner.uid) : undefined
  }

  /** The objects of this kind that the owner controls now. */
  controlledBy<T>({ metadata: { uid } }: Stored<ApiObject>, kind: string): Stored<T>[] {
    const existing = [...(this.#controlled.get(uid) ?? [])].flatMap((dependent) => this.get(dependent) ?? [])
    return existing.filter((object) => object.kind === kind && controllerOf(object)?.uid === uid) as Stored<T>[]
  }

  /** The last versions of all objects that the owner has ever controlled. */
  everControlledBy<T>({ metadata: { uid } }: Stored<ApiObject>): Stored<T>[] {
    return [...(this.#controlled.get(uid) ?? [])].map((dependent) => objectOf<T>(this.#last.get(dependent)!))
  }

  /** The writes of one object, the oldest first. */
  writesOf<T>({ metadata: { uid } }: Stored<T>): WriteOf<T>[] {
    return this.#writes.filter((write) => objectOf(write).metadata.uid === uid) as WriteOf<T>[]
  }

  /** The writes from this time on, without heartbeats and Events. */
  since(atMs: number): Write[] {
    return this.#writes.slice(this.#writes.findLastIndex((write) => write.atMs < atMs) + 1)
  }

  /** The earlier writes that the author of this write may not have seen. */
  unseenBy({ by, revision }: Pick<Write, 'by' | 'revision'>): Write[] {
    return this.since(this.#faults.informedUntilMs(by)).filter((write) => write.revision < revision)
  }

  /** Whether the author of the write may have missed a change in this part of the object. */
  hasMissed<T>(
    write: Pick<Write, 'by' | 'revision'>,
    { metadata: { uid } }: Stored<T>,
    part: (object: Stored<T>) => unknown,
  ): boolean {
    const unseen = this.unseenBy(write).filter((other) => objectOf(other).metadata.uid === uid)
    // The author knows the object, so it has seen its creation.
    return unseen.some((other) => other.before && changes(other, part))
  }
}

/** A write that a healthy cluster makes for ever: the renewal of a Lease, or a node's report that nothing has changed. */
function isHeartbeat(write: Write): boolean {
  if (write.resource === 'leases') return true
  const withoutTimes = (node: object) => JSON.stringify(node, (key, value) => (TIMES.has(key) ? undefined : value))
  return write.resource === 'nodes' && !changes(write, withoutTimes)
}

const TIMES = new Set(['lastHeartbeatTime', 'resourceVersion', 'managedFields'])
