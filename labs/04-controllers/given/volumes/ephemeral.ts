/**
 * A generic ephemeral volume is a claim that lives as long as its pod: the controller creates the claim, and the garbage
 * collector deletes it after the pod. Given.
 *
 * Source: kubernetes `pkg/controller/volume/ephemeral/controller.go`.
 */
import { controllerReference } from '#controllers/claims.ts'
import { objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'

/** The names of all claims that the pod uses. */
export function claimNames({ metadata, spec }: Pod): string[] {
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) =>
    ephemeral ? `${metadata?.name}-${name}` : (persistentVolumeClaim?.claimName ?? []),
  )
}

export function startEphemeralVolumeController(context: ControllerContext): Controller {
  const [pods, claims] = context.informers.all('pods', 'persistentVolumeClaims')
  const controller = createController(context, 'ephemeral-volume-controller', [pods, claims], async (key) => {
    const pod = pods.get(key)
    if (!pod || pod.metadata.deletionTimestamp) return undefined
    const isMissing = (name: string | undefined) => !claims.get(`${pod.metadata.namespace}/${name}`)
    return claimsOf(pod).filter(({ object }) => isMissing(object.metadata?.name))
  })
  pods.subscribe(({ type, object }) => {
    if (type === 'added' && object.spec?.volumes?.some(({ ephemeral }) => ephemeral))
      controller.loop.enqueue(objectKey(object))
  })
  // A pod can have the name of a deleted one. It gets its claim only after the claim of that pod is gone.
  claims.subscribe(({ type, object: { metadata } }) => {
    if (type !== 'deleted') return
    for (const pod of pods.byIndex('byNamespace', metadata.namespace ?? '')) {
      if (claimNames(pod).includes(metadata.name)) controller.loop.enqueue(objectKey(pod))
    }
  })
  return controller
}

function claimsOf(pod: Stored<Pod>): Extract<Action, { do: 'create' }>[] {
  return (pod.spec?.volumes ?? []).flatMap(({ name, ephemeral }) => {
    if (!ephemeral?.volumeClaimTemplate) return []
    const { metadata, spec } = ephemeral.volumeClaimTemplate
    const owner = { ...controllerReference(pod), apiVersion: 'v1', kind: 'Pod' }
    const own = { name: `${pod.metadata.name}-${name}`, namespace: pod.metadata.namespace, ownerReferences: [owner] }
    return {
      do: 'create',
      resource: 'persistentVolumeClaims',
      object: { metadata: { ...metadata, ...own }, spec } as never,
    }
  })
}
