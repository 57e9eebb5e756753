/** The shell around `reconcileGarbage`: watches every kind, looks at what a change may have made garbage. */
import { isDeepStrictEqual } from 'node:util'
import {
  FOREGROUND,
  type GarbageItem,
  type GarbageWorld,
  ORPHAN,
  reconcileGarbage,
} from '#controllers/garbage/collect.ts'
import { type OwnerReference, objectKey } from '#kit/api/objects.ts'
import { apiVersionOf, resources } from '#kit/api/resources.ts'
import type { Action, Decision, NoteAction, ResourceName } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { oneByOne } from '../writes.ts'
import { COLLECTED, itemKey, OwnerGraph } from './graph.ts'

/** The time after which to look again at an object whose owner has an unknown kind. */
const LATER: Decision = { actions: [], requeueAfterMs: 30_000 }

export function startGarbageCollector(context: ControllerContext): Controller {
  const graph = new OwnerGraph(context)
  const needs = [...COLLECTED.map((name) => context.informers.of(name)), context.informers.ofCustomKinds()]

  async function collect(key: string): Promise<Decision | undefined> {
    const [resource, name] = key.split('|') as [ResourceName, string]
    const item = graph.find(resource, name)
    if (!item) return undefined
    const seen = await graph.worldOf(item)
    if (!seen) return LATER
    if (reconcileGarbage(seen).actions.length === 0) return undefined
    // The cache may be behind: its owners may just have let it go. So before writing, once more with the truth.
    const live = await graph.live(item)
    if (!live) return undefined
    const world = await graph.worldOf(live)
    if (!world) return LATER
    // A dependent that is found later would be deleted: its owner is gone.
    if (isOrphaning(live) && graph.unread.length > 0) throw new Error(`cannot list ${graph.unread.join(', ')} yet`)
    // The writes must be carried out in order, even if the decision groups them.
    const actions = withoutCircle(world, oneByOne(reconcileGarbage(world).actions))
    return { actions: actions.map((action) => withoutStrategicMerge(action, graph)) }
  }
  const controller = createController(context, 'garbage-collector-controller', needs, collect, (name) =>
    graph.resourceOf(name),
  )
  const enqueue = (item: GarbageItem) => controller.loop.enqueue(itemKey(item))

  const enqueueDeletedOwners = (references: readonly OwnerReference[] = []) => {
    const owners = references.flatMap(({ uid }) => graph.byUid(uid) ?? [])
    for (const owner of owners) if (owner.metadata.deletionTimestamp) enqueue(owner)
  }

  graph.start((resource, delta) => {
    const item: GarbageItem = { resource, metadata: delta.object.metadata }
    const { ownerReferences, finalizers, deletionTimestamp, uid } = item.metadata
    if (delta.type === 'deleted') {
      for (const dependent of graph.dependentsOf(uid)) enqueue(dependent)
      return enqueueDeletedOwners(ownerReferences)
    }
    const before = delta.type === 'updated' ? delta.previous.metadata : undefined
    const same =
      before !== undefined &&
      before.deletionTimestamp === deletionTimestamp &&
      isDeepStrictEqual(before.ownerReferences, ownerReferences) &&
      isDeepStrictEqual(before.finalizers, finalizers)
    if (same) return
    void controller.executor.perform(foreignOwnerNotes(item, graph))
    if (ownerReferences || (deletionTimestamp && finalizers)) enqueue(item)
    if (deletionTimestamp && finalizers) for (const dependent of graph.dependentsOf(uid)) enqueue(dependent)
    // A dependent that no longer names an owner may have been what that owner waited for.
    enqueueDeletedOwners(before?.ownerReferences)
  })
  return controller
}

function isOrphaning({ metadata }: GarbageItem): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(ORPHAN) === true
}

/**
 * Two objects that own each other would wait for each other forever when one of them is deleted in the foreground. So the one that
 * comes second no longer blocks its owners.
 *
 * @param actions the actions for the item
 *
 * Source: kubernetes `pkg/controller/garbagecollector/garbagecollector.go` (attemptToDeleteItem, unblockOwnerReferencesStrategicMergePatch).
 */
function withoutCircle({ item, dependents }: GarbageWorld, actions: readonly Action[]): readonly Action[] {
  const waits = actions.some((action) => action.do === 'delete' && action.options?.propagationPolicy === 'Foreground')
  const isCircle = dependents.some(
    ({ metadata }) => metadata.deletionTimestamp && metadata.finalizers?.includes(FOREGROUND),
  )
  if (!waits || !isCircle) return actions
  const { namespace, name, uid, ownerReferences = [] } = item.metadata
  const unblocked = ownerReferences.map((owner) => ({ uid: owner.uid, blockOwnerDeletion: false }))
  const patch = { metadata: { uid, ownerReferences: unblocked } }
  const type = 'application/strategic-merge-patch+json'
  return [{ do: 'patch', resource: item.resource, namespace, name, type, patch }, ...actions]
}

/**
 * An owner in another namespace does not count: its dependent is deleted as if the owner was gone. An Event says why.
 *
 * Source: kubernetes `pkg/controller/garbagecollector/graph_builder.go` (reportInvalidNamespaceOwnerRef).
 */
function foreignOwnerNotes({ resource, metadata }: GarbageItem, graph: OwnerGraph): NoteAction[] {
  const { namespace = '', ownerReferences = [] } = metadata
  const reference = ownerReferences.find(({ uid }) => {
    const owner = graph.byUid(uid)?.metadata
    return owner?.namespace !== undefined && owner.namespace !== namespace
  })
  if (!reference) return []
  const { apiVersion, kind, name, uid } = reference
  const owner = `[${apiVersion}/${kind}, namespace: ${namespace}, name: ${name}, uid: ${uid}]`
  const message = `ownerRef ${owner} does not exist in namespace "${namespace}"`
  const own = graph.resourceOf(resource)
  const about = { apiVersion: apiVersionOf(own), kind: own.kind, metadata }
  return [{ do: 'note', note: { about, type: 'Warning', reason: 'OwnerRefInvalidNamespace', message } }]
}

interface OwnersPatch {
  readonly metadata: { readonly uid: string; readonly ownerReferences: readonly OwnerChange[] }
}
type OwnerChange = { readonly uid: string; readonly $patch?: 'delete'; readonly blockOwnerDeletion?: boolean }

/**
 * Custom kinds do not understand strategic merge patches, which change one owner reference at a time. They get the whole
 * list, in a merge patch that applies only to the version from which the list was made.
 *
 * Source: kubernetes `pkg/controller/garbagecollector/patch.go`.
 */
function withoutStrategicMerge(action: Action, graph: Pick<OwnerGraph, 'find'>): Action {
  if (action.do !== 'patch' || action.type !== 'application/strategic-merge-patch+json') return action
  const metadata =
    !Object.hasOwn(resources, action.resource) && graph.find(action.resource, objectKey({ metadata: action }))?.metadata
  if (!metadata) return action
  const changes = (action.patch as OwnersPatch).metadata.ownerReferences
  const left = (metadata.ownerReferences ?? []).flatMap((owner) => {
    const change = changes.find(({ uid }) => uid === owner.uid)
    return change?.$patch === 'delete' ? [] : { ...owner, ...change }
  })
  const { uid, resourceVersion } = metadata
  const patch = { metadata: { uid, resourceVersion, ownerReferences: left.length > 0 ? left : null } }
  return { ...action, type: 'application/merge-patch+json', patch }
}
