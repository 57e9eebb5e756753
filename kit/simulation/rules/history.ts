/** What rules need to know about the past: the last write of each object, also of deleted ones, and all changes. */
import { type ApiObject, controllerOf, type Node, type Stored } from '#kit/api/objects.ts'
import type { Write } from '../journal.ts'
import { changes, objectOf, type WriteOf } from './rule.ts'

export class History {
  /** All writes but heartbeats and Events, the oldest first. */
  readonly #changes: Write[] = []
  readonly #lastByUid = new Map<string, Write>()
  readonly #firstByUid = new Map<string, Stored<ApiObject>>()
  /** The objects that exist, by kind and then by uid. */
  readonly #byKind = new Map<unknown, Map<string, Stored<ApiObject>>>()
  /** The uid of a controller → the uids of all objects that it has ever controlled. */
  readonly #controlled = new Map<string, Set<string>>()

  add(write: Write): void {
    const object = objectOf(write)
    const { uid } = object.metadata
    if (!this.#firstByUid.has(uid)) this.#firstByUid.set(uid, object)
    this.#lastByUid.set(uid, write)
    const ofKind = this.#byKind.get(object.kind) ?? new Map<string, Stored<ApiObject>>()
    this.#byKind.set(object.kind, ofKind)
    if (write.after) ofKind.set(uid, write.after)
    else ofKind.delete(uid)
    const owner = controllerOf(object)?.uid
    if (owner) this.#controlled.set(owner, (this.#controlled.get(owner) ?? new Set<string>()).add(uid))
    if (write.resource !== 'events' && !isHeartbeat(write)) this.#changes.push(write)
  }

  /** The last write that was no heartbeat and no Event. */
  get lastChange(): Write | undefined {
    return this.#changes.at(-1)
  }

  /** The number of all writes that were no heartbeats and no Events. */
  get changeCount(): number {
    return this.#changes.length
  }

  lastWrite(uid: string): Write | undefined {
    return this.#lastByUid.get(uid)
  }

  firstVersionOf<T>(uid: string | undefined): Stored<T> | undefined {
    return this.#firstByUid.get(uid ?? '') as Stored<T> | undefined
  }

  /** All objects that exist, of all kinds. */
  all(): Stored<ApiObject>[] {
    return [...this.#byKind.values()].flatMap((objects) => [...objects.values()])
  }

  /** The objects of this kind that exist, by uid. */
  ofKind(kind: string): ReadonlyMap<string, Stored<ApiObject>> {
    return this.#byKind.get(kind) ?? new Map()
  }

  /** The object, if it exists. */
  get<T = ApiObject>(uid: string | undefined): Stored<T> | undefined {
    return this.#lastByUid.get(uid ?? '')?.after as Stored<T> | undefined
  }

  /** The objects of this kind that the owner controls now. */
  controlledBy<T>({ metadata: { uid } }: Stored<ApiObject>, kind: string): Stored<T>[] {
    const existing = [...(this.#controlled.get(uid) ?? [])].flatMap((dependent) => this.get(dependent) ?? [])
    return existing.filter((object) => object.kind === kind && controllerOf(object)?.uid === uid) as Stored<T>[]
  }

  /** The last versions of all objects that the owner has ever controlled. */
  everControlledBy<T>({ metadata: { uid } }: Stored<ApiObject>): Stored<T>[] {
    return [...(this.#controlled.get(uid) ?? [])].map((dependent) => objectOf<T>(this.#lastByUid.get(dependent)!))
  }

  /** The writes of one object, the oldest first. */
  writesOf<T>({ metadata: { uid } }: Stored<T>): WriteOf<T>[] {
    return this.#changes.filter((write) => objectOf(write).metadata.uid === uid) as WriteOf<T>[]
  }

  /** The writes from this time on, without heartbeats and Events. */
  since(atMs: number): Write[] {
    return this.#changes.slice(this.#changes.findLastIndex((write) => write.atMs < atMs) + 1)
  }
}

/**
 * A write that a healthy cluster makes for ever: the renewal of a Lease, or a node's report that nothing has changed.
 */
function isHeartbeat(write: Write): boolean {
  return write.resource === 'leases' || (write.resource === 'nodes' && !changes<Node>(write, withoutTimes))
}

function withoutTimes({ metadata, spec, status }: Stored<Node>): object {
  return {
    metadata: { ...metadata, resourceVersion: undefined, managedFields: undefined },
    spec,
    status: { ...status, conditions: status?.conditions?.map((one) => ({ ...one, lastHeartbeatTime: undefined })) },
  }
}
