/**
 * The owners and dependents of all objects, from the caches of the informers. Given.
 *
 * The caches of different kinds do not move together: a pod may be seen before its ReplicaSet. So an owner that is not
 * in the graph is asked for at the server before it counts as absent.
 *
 * Guarantee: an owner whose kind cannot be read is never absent.
 *
 * Source: kubernetes `pkg/controller/garbagecollector/{garbagecollector,graph_builder}.go` (isDangling, processGraphChanges).
 */

import { FOREGROUND, type GarbageItem, type GarbageWorld } from '#controllers/garbage/collect.ts'
import type { Delta } from '#controllers/informer-store.ts'
import type { OwnerReference, Stored } from '#kit/api/objects.ts'
import { objectKey } from '#kit/api/objects.ts'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { AnyObject, ResourceName } from '#kit/contracts/controllers.ts'
import type { ControllerContext } from '../framework/controller.ts'
import type { WatchedKind } from '../framework/custom-kinds.ts'
import type { Informer } from '../framework/informer.ts'

/** Every kind but Events, which have no owners, come in crowds and expire by themselves. */
export const COLLECTED: readonly ResourceName[] = (Object.keys(resources) as ResourceName[]).filter(
  (name) => name !== 'events' && name !== 'coreEvents',
)

/** Owners that are known to be gone. Bounded, since uids never come back. */
const REMEMBERED_ABSENT = 10_000

type Listener = (name: ResourceName, delta: Delta<AnyObject>) => void
type OwnerState = GarbageWorld['owners'][number]['state']

export class OwnerGraph {
  readonly #context: ControllerContext
  readonly #kinds = new Map<ResourceName, WatchedKind>()
  /** Kinds whose first list has not come yet. */
  readonly #unread = new Set<WatchedKind>()
  /** By uid. */
  readonly #items = new Map<string, GarbageItem>()
  /** By `placeOf`. */
  readonly #absent = new Set<string>()
  #listener: Listener = () => {}

  constructor(context: ControllerContext) {
    this.#context = context
  }

  /** @param listener called for each delta of each kind, also of kinds that are defined later */
  start(listener: Listener): void {
    this.#listener = listener
    const { informers } = this.#context
    for (const name of COLLECTED) {
      const informer = informers.of(name) as unknown as Informer<AnyObject>
      this.#add({ name, resource: resources[name], informer })
    }
    informers.ofCustomKinds().subscribe({ added: (kind) => this.#add(kind), removed: (kind) => this.#remove(kind) })
  }

  /** Kinds that may have dependents of which the graph does not know yet. */
  get unread(): readonly ResourceName[] {
    return [...this.#unread].map(({ name }) => name)
  }

  resourceOf(name: ResourceName): Resource {
    return this.#kinds.get(name)?.resource ?? resources[name]
  }

  byUid(uid: string): GarbageItem | undefined {
    return this.#items.get(uid)
  }

  find(resource: ResourceName, key: string): GarbageItem | undefined {
    const object = this.#kinds.get(resource)?.informer.get(key)
    return object && { resource, metadata: object.metadata }
  }

  dependentsOf(uid: string): GarbageItem[] {
    return [...this.#kinds].flatMap(([resource, { informer }]) =>
      informer.byIndex('byOwner', uid).map(({ metadata }) => ({ resource, metadata })),
    )
  }

  /** The item as the server has it now; undefined when it is gone or another object has its name. */
  async live({ resource, metadata }: GarbageItem): Promise<GarbageItem | undefined> {
    const object = await this.#get(this.resourceOf(resource), metadata.namespace, metadata.name)
    return object?.metadata.uid === metadata.uid ? { resource, metadata: object.metadata } : undefined
  }

  /** Undefined if one of the owners is of a kind that is not served now: then nothing can be decided about the item. */
  async worldOf(item: GarbageItem): Promise<GarbageWorld | undefined> {
    const { uid, namespace, deletionTimestamp, ownerReferences = [] } = item.metadata
    const owners: GarbageWorld['owners'][number][] = []
    // An object that is being deleted waits only for its dependents.
    for (const reference of deletionTimestamp ? [] : ownerReferences) {
      const state = await this.#stateOf(reference, namespace)
      if (!state) return undefined
      owners.push({ reference, state })
    }
    return { item, owners, dependents: this.dependentsOf(uid) }
  }

  #add(kind: WatchedKind): void {
    this.#kinds.set(kind.name, kind)
    this.#unread.add(kind)
    void kind.informer.synced.then(() => this.#unread.delete(kind))
    kind.informer.subscribe((delta) => this.#tell(kind, delta))
  }

  /** The kind is not served any more, or in another version. Only the informer can say that an object is gone. */
  #remove(kind: WatchedKind): void {
    this.#kinds.delete(kind.name)
    this.#unread.delete(kind)
    for (const { metadata } of kind.informer.list()) this.#items.delete(metadata.uid)
  }

  #tell({ name, resource }: WatchedKind, delta: Delta<AnyObject>): void {
    const { metadata } = delta.object
    if (delta.type === 'deleted') {
      this.#items.delete(metadata.uid)
      this.#remember(placeOf(resource, metadata))
    } else this.#items.set(metadata.uid, { resource: name, metadata })
    this.#listener(name, delta)
  }

  /**
   * Undefined if this is unknown: the kind of the owner is not served, or an object outside of namespaces names an
   * owner in one.
   */
  async #stateOf({ apiVersion, kind, name, uid }: OwnerReference, namespace?: string): Promise<OwnerState | undefined> {
    const [group = ''] = apiVersion.includes('/') ? apiVersion.split('/') : []
    const inNamespace = placeOf({ group, kind }, { namespace, name, uid })
    const outside = placeOf({ group, kind }, { name, uid })
    if (this.#absent.has(inNamespace) || this.#absent.has(outside)) return 'absent'
    const resource = this.#served(apiVersion, kind)
    if (!resource || (resource.namespaced && !namespace)) return undefined

    const place = resource.namespaced ? inNamespace : outside
    const known = this.#items.get(uid)
    if (known && placeOf(this.resourceOf(known.resource), known.metadata) === place) return presence(known)
    const object = await this.#get(resource, resource.namespaced ? namespace : undefined, name)
    if (object?.metadata.uid === uid) return presence(object)
    this.#remember(place)
    return 'absent'
  }

  #served(apiVersion: string, kind: string): Resource | undefined {
    const builtIn = Object.values(resources).find((one) => one.kind === kind && apiVersionOf(one) === apiVersion)
    return builtIn ?? this.#context.informers.ofCustomKinds().find(apiVersion, kind)
  }

  #remember(absent: string): void {
    this.#absent.add(absent)
    if (this.#absent.size > REMEMBERED_ABSENT) this.#absent.delete(this.#absent.values().next().value!)
  }

  async #get(resource: Resource, namespace: string | undefined, name: string): Promise<Stored<AnyObject> | undefined> {
    try {
      return await this.#context.client.get<AnyObject>(resource, { namespace, name })
    } catch (error) {
      // A server that has just stopped to serve the kind also answers NotFound, but names no object.
      if (hasReason(error, 'NotFound') && error.details?.name === name) return undefined
      throw error
    }
  }
}

/** An owner reference must match the object's kind, namespace, name and uid. The version does not matter. */
function placeOf(
  { group, kind }: Pick<Resource, 'group' | 'kind'>,
  {
    namespace = '',
    name,
    uid,
  }: { readonly namespace?: string | undefined; readonly name: string; readonly uid: string },
): string {
  return [group, kind, namespace, name, uid].join('|')
}

function presence({ metadata }: Pick<GarbageItem, 'metadata'>): 'present' | 'waiting' {
  return metadata.deletionTimestamp && metadata.finalizers?.includes(FOREGROUND) ? 'waiting' : 'present'
}

/** The key in the collector's queue: "pods|default/web-1". */
export function itemKey({ resource, metadata }: GarbageItem): string {
  return `${resource}|${objectKey({ metadata })}`
}
