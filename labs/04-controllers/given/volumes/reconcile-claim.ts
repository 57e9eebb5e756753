/**
 * One look at a claim: its next write on the way to a volume. Given; the decision in it is written in step 4.17.
 *
 * Source: kubernetes `pkg/controller/volume/persistentvolume/pv_controller.go` (syncClaim, checkVolumeSatisfyClaim, bind,
 * provisionClaim).
 */
import { isDeepStrictEqual } from 'node:util'
import { bindingStep, isReservedFor } from '#controllers/volumes/binding.ts'
import type {
  Node,
  ObjectMeta,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  Stored,
} from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { matchesNode } from '../daemon-set/pods.ts'
import { note } from '../writes.ts'
import { BIND_COMPLETED, BOUND_BY_CONTROLLER, defaultClass, PROVISIONER, SELECTED_NODE } from './claims.ts'

type Volume = Stored<PersistentVolume>
type Claim = Stored<PersistentVolumeClaim>

export interface ClaimWorld {
  readonly claim: Claim
  readonly volumes: readonly Volume[]
  readonly classes: readonly Stored<StorageClass>[]
  /** The node that the scheduler has selected for the first pod of the claim. */
  readonly selectedNode: Stored<Node> | undefined
}

/** Each write changes the claim or its volume, and then the claim is reconciled again. So there is one write at a time. */
export function reconcileClaim(world: ClaimWorld): Action[] {
  const { claim, volumes, classes } = world
  const { spec, metadata } = claim
  const byDefault = defaultClass(classes)
  if (spec?.storageClassName === undefined && !spec?.volumeName && byDefault) {
    return [updateClaim({ ...claim, spec: { ...spec, storageClassName: byDefault } })]
  }
  const mismatch = mismatchOfNamedVolume(claim, volumes)
  if (mismatch) {
    const problem = `Cannot bind to requested volume "${spec?.volumeName}": ${mismatch}`
    return [note(claim, 'Warning', 'VolumeMismatch', problem)]
  }
  const isDelayed = classOf(world)?.volumeBindingMode === 'WaitForFirstConsumer'
  const candidates = isDelayed && !spec?.volumeName ? volumes.filter((one) => mayWait(one, world)) : volumes
  const step = bindingStep(claim, candidates)
  if ('write' in step) return bind(claim, step.volume, step.write)
  if (step.phase === 'Bound') {
    const { accessModes, capacity } = step.volume.spec ?? {}
    return updateStatus(claim, { phase: 'Bound', accessModes, capacity: { storage: capacity?.storage ?? '0' } })
  }
  if (step.phase === 'Lost') {
    const what = spec?.volumeName ? 'its PersistentVolume' : 'reference to PersistentVolume'
    const problem = `Bound claim has lost ${what}. Data on the volume is lost!`
    const lost = updateStatus(claim, { phase: 'Lost' })
    return lost.length > 0 ? [...lost, note(claim, 'Warning', 'ClaimLost', problem)] : []
  }
  return metadata.deletionTimestamp || spec?.volumeName ? [] : provision(world, isDelayed)
}

/** Why a new claim cannot get the free volume that it names, in upstream's words. Its selector does not count. */
function mismatchOfNamedVolume({ spec = {}, metadata }: Claim, volumes: readonly Volume[]): string | undefined {
  const volume = volumes.find((one) => one.metadata.name === spec.volumeName)
  if (!volume || volume.spec?.claimRef || metadata.annotations?.[BIND_COMPLETED]) return undefined
  const { capacity, storageClassName = '', volumeMode = 'Filesystem', accessModes = [] } = volume.spec ?? {}
  const wantedBytes = memoryBytes(spec.resources?.requests?.storage ?? 0)
  if (volume.metadata.deletionTimestamp) return `the volume is marked for deletion "${volume.metadata.name}"`
  if (memoryBytes(capacity?.storage ?? 0) < wantedBytes) return 'requested PV is too small'
  if (storageClassName !== (spec.storageClassName ?? '')) return 'storageClassName does not match'
  if (volumeMode !== (spec.volumeMode ?? 'Filesystem')) return 'incompatible volumeMode'
  if (spec.accessModes?.some((mode) => !accessModes.includes(mode))) return 'incompatible accessMode'
  return undefined
}

const classOf = ({ claim, classes }: ClaimWorld) =>
  classes.find(({ metadata }) => metadata.name === claim.spec?.storageClassName)

/** The first pod decides on which node the data will be. Until it has a node, only a volume that is reserved will do. */
function mayWait(volume: Volume, { claim, selectedNode }: ClaimWorld): boolean {
  return isReservedFor(volume, claim) || (selectedNode !== undefined && isReachableFrom(selectedNode, volume))
}

function isReachableFrom(node: Stored<Node>, { spec }: Volume): boolean {
  const requiredDuringSchedulingIgnoredDuringExecution = spec?.nodeAffinity?.required
  if (!requiredDuringSchedulingIgnoredDuringExecution) return true
  return matchesNode(
    { containers: [], affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution } } },
    node,
  )
}

function bind(claim: Claim, volume: Volume, write: 'claimRef' | 'volumeName'): Action[] {
  const { namespace, name, uid, resourceVersion } = claim.metadata
  if (write === 'claimRef') {
    const claimRef = { kind: 'PersistentVolumeClaim', apiVersion: 'v1', namespace, name, uid, resourceVersion }
    const isOurChoice = !volume.spec?.claimRef
    const metadata = isOurChoice ? annotated(volume.metadata, { [BOUND_BY_CONTROLLER]: 'yes' }) : volume.metadata
    return [
      {
        do: 'update',
        resource: 'persistentVolumes',
        object: { ...volume, metadata, spec: { ...volume.spec, claimRef } } as Volume,
      },
    ]
  }
  if (volume.status?.phase !== 'Bound') return [updatePhase(volume, { phase: 'Bound' })]
  const isOurChoice = !claim.spec?.volumeName
  const annotations = { [BIND_COMPLETED]: 'yes', ...(isOurChoice && { [BOUND_BY_CONTROLLER]: 'yes' }) }
  const spec = { ...claim.spec, volumeName: volume.metadata.name }
  return [updateClaim({ ...claim, metadata: annotated(claim.metadata, annotations), spec })]
}

/** There is no volume. Says why, and asks the provisioner of the storage class for one. */
function provision(world: ClaimWorld, isDelayed: boolean): Action[] {
  const { claim, selectedNode } = world
  const { storageClassName = '' } = claim.spec ?? {}
  if (isDelayed && !selectedNode) {
    return [note(claim, 'Normal', 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding')]
  }
  if (!storageClassName) {
    const problem = 'no persistent volumes available for this claim and no storage class is set'
    return [note(claim, 'Normal', 'FailedBinding', problem)]
  }
  const provisioner = classOf(world)?.provisioner
  if (!provisioner) {
    const problem = `storageclass.storage.k8s.io "${storageClassName}" not found`
    return [note(claim, 'Warning', 'ProvisioningFailed', problem)]
  }
  // Another claim got the last volume there. Without the annotation, the scheduler selects another node.
  if (provisioner === 'kubernetes.io/no-provisioner') {
    return selectedNode
      ? [updateClaim({ ...claim, metadata: annotated(claim.metadata, { [SELECTED_NODE]: undefined }) })]
      : []
  }
  const told = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`
  const waiting = note(claim, 'Normal', 'ExternalProvisioning', told)
  if (claim.metadata.annotations?.[PROVISIONER] === provisioner) return [waiting]
  const annotations = { 'volume.beta.kubernetes.io/storage-provisioner': provisioner, [PROVISIONER]: provisioner }
  return [updateClaim({ ...claim, metadata: annotated(claim.metadata, annotations) }), waiting]
}

function annotated<Metadata extends ObjectMeta>(
  metadata: Metadata,
  more: Record<string, string | undefined>,
): Metadata {
  const annotations = Object.entries({ ...metadata.annotations, ...more }).filter(([, value]) => value !== undefined)
  return { ...metadata, annotations: Object.fromEntries(annotations) }
}

function updateClaim(object: Claim): Action {
  return { do: 'update', resource: 'persistentVolumeClaims', object }
}

function updateStatus(claim: Claim, change: PersistentVolumeClaim['status']): Action[] {
  if (isDeepStrictEqual({ ...claim.status, ...change }, claim.status)) return []
  const conditions = claim.status?.conditions
  const status = { ...change, ...(conditions && { conditions }) }
  return [
    { do: 'update', resource: 'persistentVolumeClaims', subresource: 'status', object: { ...claim, status } as Claim },
  ]
}

/** The server adds the time. */
export function updatePhase(volume: Volume, status: { phase: string; message?: string }): Action {
  const { lastPhaseTransitionTime } = (volume.status ?? {}) as { lastPhaseTransitionTime?: string }
  const object = { ...volume, status: { ...status, ...(lastPhaseTransitionTime && { lastPhaseTransitionTime }) } }
  return { do: 'update', resource: 'persistentVolumes', subresource: 'status', object }
}
