/**
 * Every write to the cluster: who made it, when, what it changed, and which change it answered.
 *
 * Guarantee: the journal has what etcd has committed, in the order of revisions, also if the writer never got an
 * answer. It follows etcd with a watch of its own, and so also knows what is stored now.
 */
import { createHash } from 'node:crypto'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import type { KeyValueEvent, TxnRequest } from '#kit/contracts/key-value-store.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { EventLoop, SentRequest } from './event-loop.ts'

export interface Write {
  readonly revision: number
  /** Since the start of the cluster. */
  readonly atMs: number
  /** A component's name, or "user". "etcd" deletes objects whose lease has expired. */
  readonly by: string
  /** Within a controller manager: "replicaset", "garbagecollector". */
  readonly controller?: string | undefined
  /** Absent if the API server wrote on its own. */
  readonly request?: { readonly method: string; readonly path: string } | undefined
  /** What happened in etcd. A graceful deletion begins with an update. */
  readonly verb: 'create' | 'update' | 'delete'
  /** "pods" */
  readonly resource: string
  readonly namespace?: string | undefined
  readonly name: string
  readonly before?: Stored<ApiObject> | undefined
  readonly after?: Stored<ApiObject> | undefined
  /**
   * The revision of the change that woke the writer. Absent for a user's request, and for periodic work such as
   * heartbeats.
   */
  readonly cause?: number | undefined
}

export interface Journal {
  /** The newest writes, oldest first. */
  readonly writes: readonly Write[]
  /** What etcd holds now, by key. */
  readonly values: ReadonlyMap<string, string>
  /** How many there were in all. */
  readonly count: number
  /** A hash of all writes, with their times and writers. It is the same for the same run. */
  readonly digest: string
  /**
   * The listener sees the cluster as it is after the write. What it throws ends the present move. Returns a function
   * that removes it.
   */
  onWrite(listener: (write: Write) => void): () => void
  /** The writes that led to this one, oldest first, and the write itself. */
  why(write: Write): Write[]
}

/** A transaction that the API server has sent to etcd. */
interface Intent {
  /** It succeeds only while the key has this revision, or with 0, while the key does not exist. */
  readonly modRevision: number
  readonly value: string | undefined
  readonly request: SentRequest | undefined
  readonly cause: number | undefined
}

export const REGISTRY = '/registry/'
/** Transactions for one key whose outcome is not known. */
const MAX_INTENTS = 20

export class Recorder implements Journal {
  readonly writes: Write[] = []
  readonly values = new Map<string, string>()
  count = 0
  readonly #hash = createHash('sha256')
  readonly #loop: EventLoop
  readonly #limit: number
  /** By their places in etcd: "pods", "services/specs". */
  readonly #kinds = new Map<string, KindRow>()
  /** By "group/plural". That is also the place of a custom kind. */
  readonly #places = new Map<string, string>()
  readonly #listeners = new Set<(write: Write) => void>()
  readonly #intents = new Map<string, Intent[]>()
  /** By the kind's place in etcd, and then by "namespace/name". */
  readonly #stored = new Map<string, Map<string, Stored<ApiObject>>>()
  readonly #revisionOfKey = new Map<string, number>()
  readonly #revisionOfUid = new Map<string, number>()
  readonly #byRevision = new Map<number, Write>()

  /** @param limit at least so many writes are kept, and at most twice as many */
  constructor(loop: EventLoop, kinds: readonly KindRow[], limit: number) {
    this.#loop = loop
    for (const row of kinds.filter(({ virtual }) => !virtual)) {
      if (!this.#kinds.has(row.storagePrefix)) this.#kinds.set(row.storagePrefix, row)
      this.#places.set(`${row.resource.group}/${row.resource.plural}`, row.storagePrefix)
    }
    this.#limit = limit
  }

  get digest(): string {
    return this.#hash.copy().digest('hex')
  }

  onWrite(listener: (write: Write) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  why(write: Write): Write[] {
    const chain: Write[] = []
    for (let link: Write | undefined = write; link; link = this.#byRevision.get(link.cause ?? 0)) chain.push(link)
    return chain.reverse()
  }

  /** By "namespace/name", or by name alone. */
  objectsOf({ group, plural }: Pick<Resource, 'group' | 'plural'>): ReadonlyMap<string, Stored<ApiObject>> {
    const name = `${group}/${plural}`
    return this.#stored.get(this.#places.get(name) ?? name) ?? new Map()
  }

  /** Remembers who is behind a transaction. Returns a function to call if etcd refuses it. */
  expect({ compare: { key, modRevision }, success }: TxnRequest): () => void {
    const { request, cause } = this.#loop.origin ?? {}
    const intent = { modRevision, value: 'put' in success ? success.put.value : undefined, request, cause }
    this.#intents.set(key, [...(this.#intents.get(key) ?? []).slice(-MAX_INTENTS), intent])
    return () => void this.#takeIntent(key, (other) => other === intent)
  }

  record({ key, value, modRevision: revision }: KeyValueEvent): void {
    // All deletions have the same value, so only the revision tells this one from an earlier one that was lost.
    const previous = this.#revisionOfKey.get(key) ?? 0
    const intent = this.#takeIntent(key, (each) => each.value === value && each.modRevision === previous)
    const { by = intent || value ? 'kube-apiserver' : 'etcd', controller } = intent?.request ?? {}
    const atMs = this.#loop.elapsedMs
    this.#hash.update(`${atMs} ${by} ${revision} ${key} ${value}\n`)

    if (value === undefined) {
      this.values.delete(key)
      this.#revisionOfKey.delete(key)
    } else {
      this.values.set(key, value)
      this.#revisionOfKey.set(key, revision)
    }
    const after = value === undefined ? undefined : (JSON.parse(value) as Stored<ApiObject>)
    const [first = '', second] = key.slice(REGISTRY.length).split('/', 2)
    const row = this.#kinds.get(first) ?? this.#kinds.get(`${first}/${second}`)
    const place = row?.storagePrefix ?? (first.includes('.') ? `${first}/${second}` : undefined)
    // The API server also stores which addresses are in use. Those are no objects of a kind.
    if (!place) return
    const id = key.slice(REGISTRY.length + place.length + 1)
    const objects = this.#stored.get(place) ?? new Map<string, Stored<ApiObject>>()
    this.#stored.set(place, objects)
    const before = objects.get(id)
    const object = after ?? before
    if (!object) return
    const { namespace, name, uid } = object.metadata
    const write: Write = {
      revision,
      atMs,
      by,
      controller,
      namespace,
      name,
      before,
      after,
      request: intent?.request && { method: intent.request.method, path: intent.request.path },
      verb: after ? (before ? 'update' : 'create') : 'delete',
      resource: row?.resource.plural ?? place.slice(place.indexOf('/') + 1),
      cause: this.#causeOf(object, intent),
    }
    if (after) {
      after.metadata.resourceVersion = String(revision)
      objects.set(id, after)
      this.#revisionOfUid.set(uid, revision)
    } else {
      objects.delete(id)
      this.#revisionOfUid.delete(uid)
    }
    this.#append(write)
  }

  #append(write: Write): void {
    this.count++
    this.#byRevision.set(write.revision, write)
    if (this.writes.push(write) > 2 * this.#limit) {
      for (const { revision } of this.writes.splice(0, this.writes.length - this.#limit))
        this.#byRevision.delete(revision)
    }
    for (const listener of this.#listeners) {
      try {
        listener(write)
      } catch (error) {
        this.#loop.fail(error)
      }
    }
  }

  #takeIntent(key: string, matches: (intent: Intent) => boolean): Intent | undefined {
    const intents = this.#intents.get(key) ?? []
    const at = intents.findIndex(matches)
    const [intent] = at < 0 ? [] : intents.splice(at, 1)
    if (intents.length === 0) this.#intents.delete(key)
    return intent
  }

  /**
   * One change wakes a component, which then works through its whole queue. If the change was to a sibling of the
   * written object or of its owner, the write rather answers the last change of the object or the owner itself.
   */
  #causeOf({ kind, metadata }: Stored<ApiObject>, intent: Intent | undefined): number | undefined {
    const { after, before } = this.#byRevision.get(intent?.cause ?? 0) ?? {}
    const woken = after ?? before
    const related = [{ kind, uid: metadata.uid }, ...(metadata.ownerReferences ?? [])]
    const meant = related.find((one) => one.kind === woken?.kind && one.uid !== woken?.metadata.uid)
    if (!meant || intent?.request?.method === 'DELETE') return intent?.cause
    return this.#revisionOfUid.get(meant.uid) ?? intent?.cause
  }
}
