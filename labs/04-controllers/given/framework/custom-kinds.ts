/**
 * Kinds that are defined while the cluster runs: custom resources, and those of extension API servers. Given.
 *
 * The API server is asked for its kinds every 30 s, and a second after a definition has changed. Each kind whose objects can be
 * listed, watched and deleted gets an informer.
 *
 * Guarantee: if an extension API server cannot be reached, its kinds and the caches of their objects stay.
 *
 * Source: kubernetes `pkg/controller/garbagecollector/garbagecollector.go` (Sync, GetDeletableResources).
 */
import { isDeepStrictEqual } from 'node:util'
import { apiVersionOf, type Resource, resources } from '#kit/api/resources.ts'
import type { AnyObject, ResourceName } from '#kit/contracts/controllers.ts'
import { createReconcileLoop } from './control-loop.ts'
import { discoverKinds, type ServedKind } from './discovery.ts'
import type { Informer, InformerOptions } from './informer.ts'

export interface WatchedKind {
  /** Stands for the kind in actions: "pods", "widgets.example.com". */
  readonly name: ResourceName
  readonly resource: Resource
  readonly informer: Informer<AnyObject>
}

export type CustomKinds = ReturnType<typeof startCustomKinds>

export interface KindListener {
  added(kind: WatchedKind): void
  removed?(kind: WatchedKind): void
}

const LOOK_AGAIN_MS = 30_000
/** Discovery shows a change a moment after the definition does. */
const SOON_MS = 1_000
const BUILT_IN: ReadonlySet<string> = new Set(Object.values(resources).map(nameOf))

/** @param definitions their objects define kinds: CustomResourceDefinitions and APIServices */
export function startCustomKinds(
  { client, clock, log }: Pick<InformerOptions, 'client' | 'clock' | 'log'>,
  definitions: readonly Pick<Informer<unknown>, 'subscribe'>[],
  startInformer: (resource: Resource) => Informer<AnyObject>,
) {
  const watched = new Map<ResourceName, WatchedKind>()
  const listeners: KindListener[] = []
  let served: readonly ServedKind[] = []
  let isStopped = false
  let markSynced = () => {}
  const synced = new Promise<void>((resolve) => {
    markSynced = resolve
  })

  async function look(): Promise<number> {
    const { kinds, unavailable } = await discoverKinds(client)
    if (isStopped) return LOOK_AGAIN_MS
    served = kinds
    const wanted = customResources(kinds, ['list', 'watch', 'delete'])
    for (const kind of watched.values()) {
      const isUnknown = !wanted.has(kind.name) && unavailable.includes(apiVersionOf(kind.resource))
      if (!isUnknown && !isDeepStrictEqual(wanted.get(kind.name), kind.resource)) remove(kind)
    }
    for (const [name, resource] of wanted) if (!watched.has(name)) add(name, resource)
    markSynced()
    return LOOK_AGAIN_MS
  }

  function add(name: ResourceName, resource: Resource): void {
    const kind = { name, resource, informer: startInformer(resource) }
    watched.set(name, kind)
    for (const listener of listeners) listener.added(kind)
  }

  function remove(kind: WatchedKind): void {
    kind.informer.stop()
    watched.delete(kind.name)
    for (const listener of listeners) listener.removed?.(kind)
  }

  const loop = createReconcileLoop({ name: 'discovery', clock, log, reconcile: look })
  for (const definition of definitions) definition.subscribe(() => loop.enqueueAfter('kinds', SOON_MS))
  loop.enqueue('kinds')
  loop.start()

  return {
    /** Resolves when the API server has been asked for the first time. The informers may not be complete then. */
    synced,
    /** All kinds that have an informer now. */
    list: (): readonly WatchedKind[] => [...watched.values()],
    /** The resource of any kind that is served now, as an owner reference names it: "example.com/v1", "Widget". */
    find: (apiVersion: string, kind: string): Resource | undefined =>
      served.find(({ resource }) => resource.kind === kind && apiVersionOf(resource) === apiVersion)?.resource,
    /** Calls `added` for each kind that has an informer, now and later, and `removed` after its informer has stopped. */
    subscribe(listener: KindListener): void {
      listeners.push(listener)
      for (const kind of watched.values()) listener.added(kind)
    },
    stop(): void {
      isStopped = true
      void loop.stop()
      for (const { informer } of watched.values()) informer.stop()
    },
  }
}

/** The custom kinds that have these verbs, by name. Each is there in one version: the first one, because the server prefers it. */
export function customResources(kinds: readonly ServedKind[], verbs: readonly string[]): Map<ResourceName, Resource> {
  const found = new Map<ResourceName, Resource>()
  for (const { resource, verbs: offered } of kinds) {
    const name = nameOf(resource)
    const isUsable = verbs.every((verb) => offered.includes(verb))
    if (isUsable && !BUILT_IN.has(name) && !found.has(name)) found.set(name, resource)
  }
  return found
}

/** The types know only the names of built-in kinds. */
function nameOf({ plural, group }: Resource): ResourceName {
  return `${plural}.${group}` as ResourceName
}
