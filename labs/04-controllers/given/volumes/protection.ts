/**
 * A claim that a pod uses, and a volume that is bound to a claim, are not removed immediately when they are deleted: a
 * finalizer keeps them while they are in use. Given.
 *
 * Source: kubernetes `pkg/controller/volume/pvcprotection`, `pkg/controller/volume/pvprotection`.
 */
import { type ObjectMeta, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import type { Action, AnyObject } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { isFinished } from '../pods.ts'
import { claimNames } from './ephemeral.ts'
import { updateUnused } from './unused.ts'

const CLAIM_FINALIZER = 'kubernetes.io/pvc-protection'
const VOLUME_FINALIZER = 'kubernetes.io/pv-protection'

export function startClaimProtection(context: ControllerContext): Controller {
  const [claims, pods] = context.informers.all('persistentVolumeClaims', 'pods')
  const controller = createController(context, 'pvc-protection-controller', [claims, pods], async (key) => {
    const claim = claims.get(key)
    if (!claim) return undefined
    const { namespace = '', name } = claim.metadata
    const nearby = pods.byIndex('byNamespace', namespace)
    const isInUse = nearby.some((pod) => pod.spec?.nodeName && claimNames(pod).includes(name) && !waitsFor(pod, claim))
    const protection = protect('persistentVolumeClaims', claim, CLAIM_FINALIZER, isInUse)
    return protection.length > 0 ? protection : updateUnused(claim, nearby, context.clock.now())
  })
  const enqueueClaimsOf = (pod: Pod) => {
    for (const name of claimNames(pod)) controller.loop.enqueue(`${pod.metadata?.namespace}/${name}`)
  }
  claims.subscribe(({ object }) => controller.loop.enqueue(objectKey(object)))
  pods.subscribe(({ type, object }) => {
    if (type !== 'updated' || isShutDown(object) || isFinished(object)) enqueueClaimsOf(object)
  })
  return controller
}

/** The kubelet has stopped its containers, and only a finalizer keeps the object. */
const isShutDown = ({ metadata }: Pod) => metadata?.deletionGracePeriodSeconds === 0

/**
 * A pod that is deleted in the foreground waits for the claims that it owns. If they waited for the pod, neither would
 * ever go.
 */
function waitsFor(pod: Stored<Pod>, { metadata }: AnyObject): boolean {
  return isShutDown(pod) && (metadata?.ownerReferences ?? []).some(({ uid }) => uid === pod.metadata.uid)
}

export function startVolumeProtection(context: ControllerContext): Controller {
  const volumes = context.informers.of('persistentVolumes')
  const controller = createController(context, 'pv-protection-controller', [volumes], async (key) => {
    const volume = volumes.get(key)
    return volume && protect('persistentVolumes', volume, VOLUME_FINALIZER, volume.status?.phase === 'Bound')
  })
  volumes.subscribe(({ object }) => controller.loop.enqueue(objectKey(object)))
  return controller
}

/** Adds the finalizer to an object that lacks it, and takes it from one that is being deleted and not in use. */
function protect(
  resource: 'persistentVolumes' | 'persistentVolumeClaims',
  object: AnyObject & { readonly metadata: ObjectMeta },
  finalizer: string,
  isInUse: boolean,
): Action[] {
  const { finalizers = [], deletionTimestamp } = object.metadata
  const has = finalizers.includes(finalizer)
  if (deletionTimestamp ? !has || isInUse : has) return []
  const wanted = has ? finalizers.filter((one) => one !== finalizer) : [...finalizers, finalizer]
  return [{ do: 'update', resource, object: { ...object, metadata: { ...object.metadata, finalizers: wanted } } }]
}
