/**
 * The provisioner for local folders: it creates a volume for each claim of the storage class `standard`, which is the default,
 * and deletes the volume with its data when the claim is gone. A volume is a folder on this machine. Given.
 *
 * In other clusters, this is a program of its own that knows the disks of a cloud, with the same annotations.
 *
 * Source: `sigs.k8s.io/sig-storage-lib-external-provisioner/controller/controller.go`.
 */
import { join } from 'node:path'
import {
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
  type Stored,
} from '#kit/api/objects.ts'
import { memoryBytes } from '#kit/api/quantity.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { describeError } from '#kit/contracts/log.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { event, note } from '../writes.ts'
import { PROVISIONED_BY, PROVISIONER, SELECTED_NODE } from './claims.ts'
import { updatePhase } from './reconcile-claim.ts'
import { type RemoveFolder, removeFromDisk } from './remove-folder.ts'

export const LOCAL_FOLDER = 'brain-and-muscle/local-folder'

const STANDARD: StorageClass = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: LOCAL_FOLDER,
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
}
/** The key for the storage class, which is created once. No claim and no volume can have it. */
const CLASS_KEY = ''

/** @param directory where the folders are; each has the name of its volume */
export function startLocalFolderProvisioner(
  context: ControllerContext,
  directory: string,
  remove = removeFromDisk,
): Controller {
  const { informers } = context
  const [claims, volumes, classes] = informers.all('persistentVolumeClaims', 'persistentVolumes', 'storageClasses')
  const needs = [claims, volumes, classes]

  const controller = createController(context, 'local-folder-provisioner', needs, async (key) => {
    const claim = claims.get(key)
    const volume = volumes.get(key)
    if (key === CLASS_KEY) return classes.get('standard') ? [] : [createClass()]
    if (!claim) return volume && reclaim(volume, directory, remove)
    const storageClass = classes.get(claim.spec?.storageClassName ?? '')
    const served = volumes.get(volumeNameOf(claim))
    return served ? enlarge(claim, served) : storageClass && provision(claim, storageClass, directory)
  })
  const enqueueIfOurs = (claim: Stored<PersistentVolumeClaim>) => {
    if (claim.metadata.annotations?.[PROVISIONER] === LOCAL_FOLDER) controller.loop.enqueue(objectKey(claim))
  }
  claims.subscribe(({ type, object }) => {
    if (type !== 'deleted') enqueueIfOurs(object)
  })
  classes.subscribe(({ type }) => {
    if (type !== 'added') return
    for (const claim of claims.list()) if (!claim.spec?.volumeName) enqueueIfOurs(claim)
  })
  volumes.subscribe(({ type, object }) => {
    if (type !== 'deleted' && isReclaimable(object)) controller.loop.enqueue(objectKey(object))
  })
  controller.loop.enqueue(CLASS_KEY)
  return controller
}

const volumeNameOf = ({ metadata }: Stored<PersistentVolumeClaim>) => `pvc-${metadata.uid}`

const createClass = (): Action => ({ do: 'create', resource: 'storageClasses', object: STANDARD })

export function provision(
  claim: Stored<PersistentVolumeClaim>,
  storageClass: Stored<StorageClass>,
  directory: string,
): Action[] {
  const { metadata, reclaimPolicy, volumeBindingMode } = storageClass
  const { namespace, name, uid, annotations, deletionTimestamp } = claim.metadata
  const node = annotations?.[SELECTED_NODE]
  if (deletionTimestamp || (volumeBindingMode === 'WaitForFirstConsumer' && !node)) return []
  const [unsupported] = unsupportedFields(claim, storageClass)
  if (unsupported) {
    const problem = `failed to provision volume with StorageClass "${metadata.name}": ${unsupported} is not supported`
    return [note(claim, 'Warning', 'ProvisioningFailed', problem)]
  }
  const volumeName = volumeNameOf(claim)
  const onNode = { key: 'kubernetes.io/hostname', operator: 'In', values: [node ?? ''] }
  const object: PersistentVolume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeName, annotations: { [PROVISIONED_BY]: LOCAL_FOLDER } },
    spec: {
      capacity: { storage: claim.spec?.resources?.requests?.storage ?? '0' },
      accessModes: claim.spec?.accessModes ?? [],
      volumeMode: 'Filesystem',
      storageClassName: metadata.name,
      persistentVolumeReclaimPolicy: reclaimPolicy ?? 'Delete',
      claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
      hostPath: { path: join(directory, volumeName), type: 'DirectoryOrCreate' },
      ...(node && { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [onNode] }] } } }),
    },
  }
  const message = `Successfully provisioned volume ${volumeName}`
  const onSuccess = event(claim, 'Normal', 'ProvisioningSucceeded', message)
  return [{ do: 'create', resource: 'persistentVolumes', object, onSuccess }]
}

/** An empty folder would not be the volume that these fields ask for, such as a clone of another one. */
function unsupportedFields({ spec = {} }: PersistentVolumeClaim, storageClass: StorageClass): string[] {
  const isSet = {
    dataSource: spec.dataSource ?? spec.dataSourceRef,
    selector: spec.selector,
    'volumeMode Block': spec.volumeMode === 'Block',
    allowedTopologies: storageClass.allowedTopologies?.length,
    mountOptions: storageClass.mountOptions?.length,
    parameters: Object.keys(storageClass.parameters ?? {}).length,
  }
  return Object.entries(isSet).flatMap(([field, value]) => (value ? field : []))
}

/**
 * A folder has no size, so it is enough to say that the volume has more. The API server has checked that the storage class
 * allows it. Source: `github.com/kubernetes-csi/external-resizer`.
 */
export function enlarge(claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): Action[] {
  const storage = claim.spec?.resources?.requests?.storage ?? '0'
  const { spec } = volume
  if (volume.metadata.deletionTimestamp || memoryBytes(storage) <= memoryBytes(spec?.capacity?.storage ?? '0'))
    return []
  const object = { ...volume, spec: { ...spec, capacity: { ...spec?.capacity, storage } } }
  const onSuccess = event(claim, 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded')
  return [{ do: 'update', resource: 'persistentVolumes', object, onSuccess }]
}

function isReclaimable({ metadata, spec, status }: Stored<PersistentVolume>): boolean {
  const isOurs = metadata.annotations?.[PROVISIONED_BY] === LOCAL_FOLDER && /^pvc-[0-9a-f-]+$/.test(metadata.name)
  return isOurs && status?.phase === 'Released' && spec?.persistentVolumeReclaimPolicy === 'Delete'
}

/** The folder follows from the name of the volume. Its path in the spec is not used, because users can write there. */
async function reclaim(volume: Stored<PersistentVolume>, directory: string, remove: RemoveFolder): Promise<Action[]> {
  if (!isReclaimable(volume) || volume.metadata.deletionTimestamp) return []
  try {
    await remove(join(directory, volume.metadata.name))
  } catch (error) {
    const message = `The data cannot be deleted: ${describeError(error)}`
    return [updatePhase(volume, { phase: 'Failed', message }), note(volume, 'Warning', 'VolumeFailedDelete', message)]
  }
  return [{ do: 'delete', resource: 'persistentVolumes', name: volume.metadata.name }]
}
