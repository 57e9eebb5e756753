/**
 * The simulated API server's memory: objects by resource and key, one revision counter, and the history that watches read.
 *
 * The rules for metadata, subresources and deletion are those of lab 2. There is no defaulting, no validation and no authorization.
 */
import { isDeepStrictEqual } from 'node:util'
import { checkPreconditions, decideDeletion, isReadyToBeRemoved, toRfc3339 } from '#apiserver/deletion.ts'
import { alreadyExists, forbidden, notFound, qualifiedName } from '#apiserver/given/errors.ts'
import { randomSuffix } from '#apiserver/given/verbs/random-suffix.ts'
import { type KindTraits, newMetadata, updatedMetadata } from '#apiserver/metadata.ts'
import { bindPod } from '#apiserver/subresources/binding.ts'
import { onlyFinalizers, onlyStatus } from '#apiserver/subresources/status.ts'
import { type ApiObject, type Binding, objectKey, type Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { type Entropy, systemEntropy } from '#kit/contracts/entropy.ts'

export type SimObject = Stored<ApiObject>

export interface HistoryEntry {
  readonly revision: number
  /** "pods", "deployments.apps": plural and group. */
  readonly resource: string
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly object: SimObject
  readonly previous?: SimObject | undefined
}

/** The store's name of a resource: "pods", "deployments.apps". */
export function storeName(resource: Pick<Resource, 'group' | 'plural'>): string {
  // Both groups of events are one storage, as upstream.
  return resource.plural === 'events' ? 'events' : qualifiedName(resource)
}

export class SimStore {
  readonly history: HistoryEntry[] = []
  /** History up to and including this revision is gone: watches from there get `Expired`. */
  compactedRevision = 0
  revision = 1
  readonly #clock: Clock
  readonly #entropy: Entropy
  readonly #objects = new Map<string, Map<string, SimObject>>()
  readonly #listeners = new Set<(entry: HistoryEntry) => void>()

  constructor(clock: Clock, entropy = systemEntropy) {
    this.#clock = clock
    this.#entropy = entropy
  }

  list(resource: string, namespace?: string): SimObject[] {
    const all = [...(this.#objects.get(resource) ?? [])]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, object]) => object)
    return namespace ? all.filter((object) => object.metadata.namespace === namespace) : all
  }

  find(resource: string, namespace: string | undefined, name: string): SimObject | undefined {
    return this.#objects.get(resource)?.get(objectKey({ metadata: { ...(namespace && { namespace }), name } }))
  }

  get(resource: string, namespace: string | undefined, name: string): SimObject {
    const found = this.find(resource, namespace, name)
    if (!found) throw notFound(this.traitsOf(resource, namespace).resource, name)
    return found
  }

  create(resource: string, object: ApiObject, namespace: string | undefined): SimObject {
    const kind = this.traitsOf(resource, namespace)
    if (namespace && this.#objects.get('namespaces')?.get(namespace)?.metadata.deletionTimestamp) {
      const why = `unable to create new content in namespace ${namespace} because it is being terminated`
      throw forbidden(kind.resource, object.metadata?.name ?? '', why)
    }
    const facts = { now: this.#now(), uid: this.#entropy.uuid(), suffix: randomSuffix(this.#entropy.random) }
    const metadata = newMetadata(object.metadata ?? {}, kind, namespace ?? '', facts)
    const created = this.prepareNew(resource, { ...object, metadata } as SimObject)
    if (this.#objects.get(resource)?.has(objectKey(created))) throw alreadyExists(kind.resource, created.metadata.name)
    return this.#write(resource, 'ADDED', created)
  }

  /**
   * Replaces an object, or only its status. A resourceVersion in `next` must be the stored one.
   * @param part "" for the object itself; "status" or "finalize"
   */
  update(resource: string, namespace: string | undefined, name: string, next: ApiObject, part: string): SimObject {
    const old = this.get(resource, namespace, name)
    let draft: ApiObject = { ...next, ...('status' in old && { status: old.status }) }
    if (part === 'status') draft = onlyStatus(next, old)
    if (part === 'finalize') draft = onlyFinalizers(next, old)
    const updated = { ...draft, metadata: updatedMetadata(draft, old, this.traitsOf(resource, namespace)) } as SimObject
    if (isDeepStrictEqual(updated, old)) return old
    const isOver = isReadyToBeRemoved(updated, otherFinalizers(resource, updated) ?? [])
    return this.#write(resource, isOver ? 'DELETED' : 'MODIFIED', updated)
  }

  bind(namespace: string | undefined, name: string, binding: Binding): SimObject {
    const pod = this.get('pods', namespace, name)
    return this.#write('pods', 'MODIFIED', bindPod(pod, binding, this.#now()) as SimObject)
  }

  delete(resource: string, namespace: string | undefined, name: string, options: DeleteOptions): SimObject {
    const object = this.get(resource, namespace, name)
    checkPreconditions(options.preconditions ?? {}, object, this.traitsOf(resource, namespace))
    const traits = { gracefulDeletion: resource === 'pods', otherFinalizers: otherFinalizers(resource, object) }
    const decision = decideDeletion(object, options, traits, this.#clock.now())
    if (decision.action === 'wait') return object
    if (decision.action === 'remove') return this.#write(resource, 'DELETED', object)
    const marked = decision.object as SimObject
    if (resource === 'namespaces') marked.status = { ...(marked.status as object), phase: 'Terminating' }
    return this.#write(resource, 'MODIFIED', marked)
  }

  subscribe(listener: (entry: HistoryEntry) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Forgets history, so that watches from older revisions get `Expired`. */
  compact(): void {
    this.compactedRevision = this.revision
    this.history.length = 0
  }

  /** Adds what the server sets in a new object of this kind. */
  protected prepareNew(resource: string, object: SimObject): SimObject {
    if (resource === 'pods') return { ...object, status: { phase: 'Pending', ...(object.status as object) } }
    if (resource !== 'namespaces') return object
    return { ...object, spec: { finalizers: ['kubernetes'], ...(object.spec as object) }, status: { phase: 'Active' } }
  }

  protected traitsOf(resource: string, namespace: string | undefined): KindTraits {
    const custom = { ...resources.configMaps, group: '', plural: resource, namespaced: namespace !== undefined }
    return { resource: kinds.get(resource) ?? custom, hasGeneration: true }
  }

  /** Gives the object the next revision, and notifies all watchers. */
  #write(resource: string, type: HistoryEntry['type'], object: SimObject): SimObject {
    const objects = this.#objects.get(resource) ?? new Map<string, SimObject>()
    this.#objects.set(resource, objects)
    const key = objectKey(object)
    const previous = objects.get(key)
    this.revision += 1
    const written = { ...object, metadata: { ...object.metadata, resourceVersion: String(this.revision) } }
    if (type === 'DELETED') objects.delete(key)
    else objects.set(key, written)
    const entry = { revision: this.revision, resource, type, object: written, previous }
    this.history.push(entry)
    for (const listener of this.#listeners) listener(entry)
    return written
  }

  #now(): string {
    return toRfc3339(this.#clock.now())
  }
}

const kinds = new Map<string, Resource>(Object.values(resources).map((resource) => [storeName(resource), resource]))

/** Only namespaces have them. */
function otherFinalizers(resource: string, { spec }: ApiObject): readonly string[] | undefined {
  return resource === 'namespaces' ? ((spec as { finalizers?: string[] } | undefined)?.finalizers ?? []) : undefined
}
