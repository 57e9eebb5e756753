/**
 * The shell around `reconcileDeployment`: gathers its world from the caches and says which change concerns which
 * Deployment.
 */
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { otherConcernedOwners, ownerKey } from '../framework/concerned-owners.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { reconcileDeployment } from './reconcile.ts'

export function startDeploymentController(context: ControllerContext): Controller {
  const [deployments, replicaSets, pods] = context.informers.all('deployments', 'replicaSets', 'pods')
  const needs = [deployments, replicaSets, pods]

  const controller = createController(context, 'deployment-controller', needs, async (key) => {
    const deployment = deployments.get(key)
    if (!deployment) return undefined
    const owned = replicaSets.byIndex('byOwner', deployment.metadata.uid)
    return reconcileDeployment({
      deployment,
      replicaSets: replicaSets.byIndex('byNamespace', deployment.metadata.namespace ?? ''),
      pods: owned.flatMap(({ metadata }) => pods.byIndex('byOwner', metadata.uid)),
      nowMs: context.clock.now(),
    })
  })
  const enqueue = controller.loop.enqueue

  deployments.subscribe(({ object }) => enqueue(objectKey(object)))
  replicaSets.subscribe((delta) => {
    const owner = ownerKey(delta.object, 'Deployment')
    if (owner) enqueue(owner)
    for (const key of otherConcernedOwners(delta, 'Deployment', deployments)) enqueue(key)
  })
  // Recreate waits for old pods to be gone. All other changes of pods arrive through the status of their ReplicaSets.
  pods.subscribe(({ object }) => {
    const owner = controllerOf(object)
    if (owner?.kind !== 'ReplicaSet') return
    const replicaSet = replicaSets.get(`${object.metadata.namespace}/${owner.name}`)
    const deployment = replicaSet && controllerOf(replicaSet)
    if (deployment?.kind !== 'Deployment') return
    const key = `${object.metadata.namespace}/${deployment.name}`
    if (deployments.get(key)?.spec?.strategy?.type === 'Recreate') enqueue(key)
  })
  return controller
}
