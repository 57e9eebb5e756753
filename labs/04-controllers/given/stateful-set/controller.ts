/** The shell around `reconcileStatefulSet`: gathers its world from the caches. Given. */
import { objectKey } from '#kit/api/objects.ts'
import { otherConcernedOwners, ownerKey } from '../framework/concerned-owners.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { reconcileStatefulSet } from './reconcile.ts'

/**
 * There are no expectations here: a pod's name says which one it is, so the server refuses a second one.
 */
export function startStatefulSetController(context: ControllerContext): Controller {
  const { informers } = context
  const [sets, pods, claims, revisions] = informers.all(
    'statefulSets',
    'pods',
    'persistentVolumeClaims',
    'controllerRevisions',
  )
  const needs = [sets, pods, claims, revisions]

  const controller = createController(context, 'statefulset-controller', needs, async (key) => {
    const set = sets.get(key)
    if (!set) return undefined
    const namespace = set.metadata.namespace ?? ''
    return reconcileStatefulSet({
      set,
      pods: pods.byIndex('byNamespace', namespace),
      claims: claims.byIndex('byNamespace', namespace),
      revisions: revisions.byIndex('byNamespace', namespace),
      nowMs: context.clock.now(),
    })
  })
  const { enqueue } = controller.loop

  sets.subscribe(({ object }) => enqueue(objectKey(object)))
  pods.subscribe((delta) => {
    const owner = ownerKey(delta.object, 'StatefulSet')
    if (owner) enqueue(owner)
    for (const key of otherConcernedOwners(delta, 'StatefulSet', sets)) enqueue(key)
  })
  claims.subscribe(({ type, object }) => {
    if (type !== 'deleted') return
    for (const set of sets.byIndex('byNamespace', object.metadata.namespace ?? '')) {
      if (object.metadata.name.includes(`-${set.metadata.name}-`)) enqueue(objectKey(set))
    }
  })
  return controller
}
