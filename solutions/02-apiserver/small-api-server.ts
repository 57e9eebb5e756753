/**
 * A whole API server: it keeps the objects of a cluster as JSON in a store, and lets
 * clients read, change and watch them. Several of them can serve the same store, and
 * none loses a write of another.
 *
 * It remembers nothing. An object's `resourceVersion` is the store's revision
 * of its last change, and every write is a compare-and-put: "only if nobody
 * has changed the object since I read it". So no write has to lock an object.
 * Where Kubernetes does need a lock, as in leader election, it builds the
 * lock from such writes.
 *
 * It also does nothing: no container starts here. It only decides who may
 * change which part of an object. Users write the spec, components write the
 * status, the scheduler sets a pod's node once, and the server owns the
 * identity.
 *
 * Left out: validation, users and their rights, admission, finalizers, a
 * cache for reads and watches. Cluster IPs are never used again.
 * Source: apiserver `pkg/storage/etcd3/store.go` (GuaranteedUpdate),
 * `pkg/registry/generic/registry/store.go`.
 *
 * @whole
 */
import type {
  Api,
  Collection,
  DeleteOptions,
  Item,
  Preconditions,
  Ref,
  Selection,
  Server,
  WatchEvent,
} from '#apiserver/given/small/api.ts'
import { alreadyExists, conflict, invalid, notFound } from '#apiserver/given/small/errors.ts'
import type { ApiObject, Binding, Pod, Service } from '#kit/api/objects.ts'
import { isSameJson } from '#kit/api/same-json.ts'

type ApplyPatch = (present: Item) => ApiObject

/** Makes the next version of an object, or undefined to remove the object. */
type Edit = (old: Item) => ApiObject | undefined

type Send = (event: WatchEvent) => void

/** If this many random addresses are all taken, the range is nearly full. */
const MAX_CLAIMS = 100

/**
 * Starts an API server, and returns its verbs. It is called again after each crash,
 * and once for each server of the same store.
 *
 * @lab 2.19 Write a whole API server
 */
export function startApiServer({ store, timestamp, newUid, randomSuffix, randomClusterIp }: Server): Api {
  async function create(collection: Collection, sent: ApiObject): Promise<Item> {
    const name = sent.metadata?.name ?? sent.metadata?.generateName + randomSuffix()
    const ref = { ...collection, name }
    // A name can be used again after a deletion. The uid tells the two
    // objects apart.
    const identity = { name, uid: newUid(), creationTimestamp: timestamp() }
    const object: ApiObject = { ...sent, metadata: { ...sent.metadata, ...identity } }
    if (ref.kind === 'Pod') object.status = { phase: 'Pending' }
    if (ref.kind === 'Service') {
      const { spec } = sent as Service
      object.spec = { ...spec, clusterIP: spec?.clusterIP ?? (await claimClusterIp()) }
    }
    const outcome = await store.compareAndPut(keyOf(ref), 0, encode(object))
    if (!outcome.succeeded) throw alreadyExists(ref)
    return decode(encode(object), outcome.revision)
  }

  /**
   * The store compares one key at a time, so each address gets a key, which
   * only one server can create. The claim comes before the Service: a crash
   * in between wastes an address, but never gives one out twice.
   */
  async function claimClusterIp(): Promise<string> {
    for (let claims = 0; claims < MAX_CLAIMS; claims++) {
      const ip = randomClusterIp()
      const outcome = await store.compareAndPut(`/cluster-ips/${ip}`, 0, 'claimed')
      if (outcome.succeeded) return ip
    }
    throw new Error('no cluster IP is free')
  }

  async function get(ref: Ref): Promise<Item> {
    const { items } = await store.list(keyOf(ref))
    // As a prefix, "web" also finds "web-2".
    const found = items.find(({ key }) => key === keyOf(ref))
    if (!found) throw notFound(ref)
    return decode(found.value, found.modRevision)
  }

  /**
   * The heart of the server: read, decide, and write if the object is still
   * the same. If another writer was faster, all begins again, so `edit`
   * checks its rules against the version that it really replaces.
   */
  async function change(ref: Ref, edit: Edit): Promise<Item> {
    for (;;) {
      const old = await get(ref)
      const next = edit(old)
      // A write wakes all watchers. If they answered each with the same
      // write, the cluster would never come to rest.
      if (isSameJson(next, old)) return old
      const revision = Number(old.metadata.resourceVersion)
      const json = next && encode(next)
      const outcome = await store.compareAndPut(keyOf(ref), revision, json)
      if (outcome.succeeded) return decode(json ?? encode(old), outcome.revision)
    }
  }

  /**
   * A patch is applied to the newest version, so it has no conflict unless it
   * names a version itself.
   */
  async function patch(ref: Ref, applyPatch: ApplyPatch): Promise<Item> {
    return change(ref, (old) => {
      const sent = applyPatch(old)
      checkPreconditions(ref, old, sent.metadata)
      if (ref.isStatus) return { ...old, status: sent.status }
      if (ref.kind === 'Pod' && !isSameJson(sent.spec, old.spec)) {
        const why = 'the spec of a pod cannot be changed: create a new pod'
        throw invalid(ref, 'spec', why)
      }
      const next: ApiObject = { ...withServerFields(old, sent), status: old.status }
      if (ref.kind === 'Service') {
        const clusterIP = (old as Service).spec?.clusterIP
        next.spec = { ...(sent as Service).spec, clusterIP }
      }
      return next
    })
  }

  /**
   * An update is a patch that ignores what is there. Only its resourceVersion
   * keeps it from undoing another client's write.
   */
  async function update(ref: Ref, sent: ApiObject): Promise<Item> {
    return patch(ref, () => sent)
  }

  /**
   * While a pod's containers may run, its object must exist. So a pod on a
   * node is only marked. Its kubelet sees the mark, stops the containers, and
   * deletes the pod again, without a grace period.
   */
  async function remove(ref: Ref, options: DeleteOptions): Promise<Item> {
    return change(ref, (old) => {
      checkPreconditions(ref, old, options.preconditions)
      const { spec } = old as Pod
      const seconds = options.gracePeriodSeconds ?? spec?.terminationGracePeriodSeconds
      if (ref.kind !== 'Pod' || !spec?.nodeName || !seconds) return undefined
      if (old.metadata.deletionTimestamp) return old
      const metadata = {
        ...old.metadata,
        deletionTimestamp: timestamp(),
        deletionGracePeriodSeconds: seconds,
      }
      return { ...old, metadata }
    })
  }

  /**
   * Two schedulers, or one that has restarted, may choose different nodes.
   * The first binding counts, forever.
   */
  async function bind(ref: Ref, binding: Binding): Promise<void> {
    await change(ref, (old) => {
      checkPreconditions(ref, old, binding.metadata)
      const { spec } = old as Pod
      if (spec?.nodeName) {
        throw conflict(ref, `the pod is already assigned to node "${spec.nodeName}"`)
      }
      return { ...old, spec: { ...spec, nodeName: binding.target.name } }
    })
  }

  /**
   * The version of a list is that of the whole store, not that of its newest
   * object: the last change may have been a deletion.
   */
  async function list({ prefix, matches }: Selection): ReturnType<Api['list']> {
    const { revision, items } = await store.list(prefix)
    const objects = items.map(({ value, modRevision }) => decode(value, modRevision))
    const selected = objects.filter((object) => matches(object))
    return { resourceVersion: String(revision), items: selected }
  }

  /**
   * For the client, an object appears when it enters the selection, and
   * disappears when it leaves it. That is how a kubelet gets a pod: the
   * binding makes it match `spec.nodeName=node-1`.
   */
  function watch(selection: Selection, version: string, send: Send): () => void {
    const { prefix, matches } = selection
    return store.watch(prefix, Number(version), ({ revision, previous, value }) => {
      // Both get the revision of this change, so a client that resumes from
      // the event does not see it again.
      const before = previous ? decode(previous, revision) : undefined
      const after = value ? decode(value, revision) : undefined
      const wasSelected = before !== undefined && matches(before)
      if (after && matches(after)) {
        send({ type: wasSelected ? 'MODIFIED' : 'ADDED', object: after })
      } else if (wasSelected) {
        send({ type: 'DELETED', object: before })
      }
    })
  }

  return { create, get, list, watch, update, patch, delete: remove, bind }
}

/**
 * The client says which object it means, and which version it has read.
 */
function checkPreconditions(ref: Ref, old: Item, seen: Preconditions = {}): void {
  const { uid, resourceVersion } = old.metadata
  if (seen.uid && seen.uid !== uid) {
    throw conflict(ref, 'the name belongs to another object now')
  }
  if (seen.resourceVersion && seen.resourceVersion !== resourceVersion) {
    const advice = 'please apply your changes to the latest version and try again'
    throw conflict(ref, `the object has been modified; ${advice}`)
  }
}

/**
 * What a client has sent, with the metadata that only the server sets. A manifest
 * has none of these fields, and must not erase them.
 */
function withServerFields(old: Item, sent: ApiObject): ApiObject {
  const metadata = {
    ...sent.metadata,
    uid: old.metadata.uid,
    resourceVersion: old.metadata.resourceVersion,
    creationTimestamp: old.metadata.creationTimestamp,
    deletionTimestamp: old.metadata.deletionTimestamp,
    deletionGracePeriodSeconds: old.metadata.deletionGracePeriodSeconds,
  }
  return { ...sent, metadata }
}

/** For example, "/registry/pods/default/web". */
function keyOf({ prefix, name }: Ref): string {
  return prefix + name
}

/**
 * The resourceVersion is not stored: a write gets its revision only
 * afterwards.
 */
function encode(object: ApiObject): string {
  const metadata = { ...object.metadata, resourceVersion: undefined }
  return JSON.stringify({ ...object, metadata })
}

function decode(json: string, revision: number): Item {
  const object: Item = JSON.parse(json)
  object.metadata.resourceVersion = String(revision)
  return object
}
