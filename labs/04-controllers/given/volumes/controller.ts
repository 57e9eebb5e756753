/**
 * The shell around `reconcileClaim` and `reconcileVolume`: gathers their world from the caches. Given.
 *
 * Both kinds share one queue. The key of a claim has a namespace, the key of a volume has none.
 */

import { afterRelease } from '#controllers/volumes/binding.ts'
import { objectKey, type PersistentVolume, type PersistentVolumeClaim, type Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { note } from '../writes.ts'
import { PROVISIONED_BY, SELECTED_NODE } from './claims.ts'
import { reconcileClaim, updatePhase } from './reconcile-claim.ts'

type Claim = Stored<PersistentVolumeClaim>

export function startVolumeBinder(context: ControllerContext): Controller {
  const { client, informers } = context
  const [claims, volumes, classes, nodes] = informers.all(
    'persistentVolumeClaims',
    'persistentVolumes',
    'storageClasses',
    'nodes',
  )

  const needs = [claims, volumes, classes, nodes]
  const controller = createController(context, 'persistentvolume-controller', needs, async (key) => {
    const claim = claims.get(key)
    const volume = volumes.get(key)
    if (!claim) return volume && reconcileVolume(volume, await claimOf(volume))
    const selectedNode = nodes.get(claim.metadata.annotations?.[SELECTED_NODE] ?? '')
    return reconcileClaim({ claim, volumes: volumes.list(), classes: classes.list(), selectedNode })
  })
  const { enqueue } = controller.loop

  /** Data may be deleted if there is no claim. So before saying so, the server is asked: the cache may be behind. */
  async function claimOf({ spec }: Stored<PersistentVolume>): Promise<Claim | undefined> {
    const { namespace, name = '', uid } = spec?.claimRef ?? {}
    if (!uid) return undefined
    const known = claims.get(`${namespace}/${name}`)
    if (known?.metadata.uid === uid) return known
    return unlessMissing(client.get<PersistentVolumeClaim>(resources.persistentVolumeClaims, { namespace, name }))
  }

  function enqueueWaitingClaims(): void {
    for (const claim of claims.list()) if (claim.status?.phase !== 'Bound') enqueue(objectKey(claim))
  }

  claims.subscribe(({ type, object }) => {
    enqueue(objectKey(object))
    if (object.spec?.volumeName) enqueue(object.spec.volumeName)
    if (type !== 'deleted') return
    // A volume names its claim before the claim names the volume, and the claim can be deleted in between.
    for (const volume of volumes.list()) {
      if (volume.spec?.claimRef?.uid === object.metadata.uid) enqueue(objectKey(volume))
    }
  })
  volumes.subscribe(({ type, object }) => {
    enqueue(objectKey(object))
    const { namespace, name } = object.spec?.claimRef ?? {}
    if (name) enqueue(`${namespace}/${name}`)
    else if (type !== 'deleted' && object.status?.phase === 'Available') enqueueWaitingClaims()
  })
  classes.subscribe(enqueueWaitingClaims)
  return controller
}

/** Of a volume that no provisioner of a cluster has created: its data may be anything. */
const NOT_OURS = 'The volume was not created by a provisioner, so its data is not deleted: delete it by hand.'

/**
 * One look at a volume: its phase, and its reclaiming after its claim is deleted. The decision in it is written in step
 * 4.17.
 *
 * @param claim the present claim with the namespace and the name in the `claimRef`, if there is one
 *
 * Source: kubernetes `pkg/controller/volume/persistentvolume/pv_controller.go` (syncVolume, reclaimVolume).
 */
function reconcileVolume(volume: Stored<PersistentVolume>, claim: Claim | undefined): Action[] {
  const { phase } = volume.status ?? {}
  const enter = (next: string) => (phase === next ? [] : [updatePhase(volume, { phase: next })])
  if (!volume.spec?.claimRef?.uid) return enter('Available')
  const fate = afterRelease(volume, claim)
  if (!fate) return claim?.spec?.volumeName === volume.metadata.name ? enter('Bound') : []
  if (phase === 'Failed') return []
  const isOurs = volume.metadata.annotations?.[PROVISIONED_BY] !== undefined
  // Its provisioner deletes what it has created, as soon as the phase is Released.
  if (phase !== 'Released' || fate === 'Retain' || isOurs) return enter('Released')
  return [
    updatePhase(volume, { phase: 'Failed', message: NOT_OURS }),
    note(volume, 'Warning', 'VolumeFailedDelete', NOT_OURS),
  ]
}
