/**
 * Volumes, claims, and the kinds of storage, in one line.
 *
 * Source: kubernetes `pkg/printers/internalversion/printers.go`.
 */
import type { CSIDriver, PersistentVolume, PersistentVolumeClaim, StorageClass, Stored } from '#kit/api/objects.ts'
import { newestDefault } from '../admission/plugins/storage.ts'
import {
  ageColumn,
  column,
  type FilledColumn,
  NONE,
  nameColumn,
  namedPrinter,
  type Printer,
  printerOf,
  UNSET,
  wideColumn,
} from './columns.ts'

const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class'
const DEFAULT_CLASS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
]

const defaultClasses = new WeakMap<readonly StorageClass[], string | undefined>()

/** If several classes are marked as the default, new claims get the newest one. */
function defaultClassIn(list: readonly StorageClass[]): string | undefined {
  if (!defaultClasses.has(list))
    defaultClasses.set(list, newestDefault(list as readonly Stored<StorageClass>[], ...DEFAULT_CLASS))
  return defaultClasses.get(list)
}

const shortModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}

/** "RWO,RWX", always in this order. */
function accessModes(modes: readonly string[] = []): string {
  return Object.keys(shortModes)
    .filter((mode) => modes.includes(mode))
    .map((mode) => shortModes[mode])
    .join(',')
}

/** Columns that volumes and claims share. */
type Storage = PersistentVolume | PersistentVolumeClaim

const statusColumn = (description: string): FilledColumn<Storage> =>
  column('Status', description, ({ metadata, status }) =>
    metadata?.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
  )

const classColumns = (ofClass: string, ofAttributes: string): FilledColumn<Storage>[] => [
  column(
    'StorageClass',
    ofClass,
    ({ metadata, spec }) => metadata?.annotations?.[BETA_CLASS] ?? spec?.storageClassName ?? '',
  ),
  column('VolumeAttributesClass', ofAttributes, 'spec.volumeAttributesClassName', UNSET),
]

const modeColumn: FilledColumn<Storage> = wideColumn('VolumeMode', 'Filesystem or Block.', 'spec.volumeMode', UNSET)

export const volumePrinters: Readonly<Record<string, Printer<never>>> = {
  'v1/PersistentVolume': printerOf<PersistentVolume>(
    nameColumn,
    column('Capacity', 'The size of the volume.', 'spec.capacity.storage', '0'),
    column('Access Modes', 'The supported access modes.', ({ spec }) => accessModes(spec?.accessModes)),
    column('Reclaim Policy', 'What becomes of it after its claim.', 'spec.persistentVolumeReclaimPolicy'),
    statusColumn('Available, Bound, Released or Failed.'),
    column('Claim', 'The bound claim.', ({ spec }) => {
      const { namespace = '', name = '' } = spec?.claimRef ?? {}
      return spec?.claimRef ? `${namespace}/${name}` : ''
    }),
    ...classColumns('Its class.', 'The class of its attributes.'),
    column('Reason', 'The reason for the status.', 'status.reason'),
    ageColumn,
    modeColumn,
  ),
  'v1/PersistentVolumeClaim': printerOf<PersistentVolumeClaim>(
    nameColumn,
    statusColumn('Whether it is bound to a volume.'),
    column('Volume', 'The volume.', 'spec.volumeName'),
    column('Capacity', 'The size of the bound volume.', ({ spec, status }) =>
      spec?.volumeName ? (status?.capacity?.storage ?? '0') : '',
    ),
    column('Access Modes', 'The access modes of the bound volume.', ({ spec, status }) =>
      spec?.volumeName ? accessModes(status?.accessModes) : '',
    ),
    ...classColumns('The requested storage class.', 'The requested class of attributes.'),
    ageColumn,
    modeColumn,
  ),
  'storage.k8s.io/v1/StorageClass': printerOf<StorageClass>(
    {
      ...nameColumn,
      cell({ metadata }, _nowMs, list) {
        const isDefault = list !== undefined && metadata?.name === defaultClassIn(list)
        return `${metadata?.name ?? ''}${isDefault ? ' (default)' : ''}`
      },
    },
    column('Provisioner', 'The provisioner of its volumes.', 'provisioner'),
    column('ReclaimPolicy', 'What becomes of a volume after its claim.', 'reclaimPolicy', 'Delete'),
    column('VolumeBindingMode', 'When volumes are provisioned and bound.', 'volumeBindingMode', 'Immediate'),
    column('AllowVolumeExpansion', 'Whether volumes can be expanded.', 'allowVolumeExpansion', false),
    ageColumn,
  ),
  'storage.k8s.io/v1/VolumeAttachment': namedPrinter(
    { ...column('Attacher', 'The driver that attaches it.', 'spec.attacher'), format: 'name' },
    column('PV', 'The volume.', 'spec.source.persistentVolumeName'),
    column('Node', 'The node.', 'spec.nodeName'),
    column('Attached', 'Whether it is attached.', 'status.attached', false, 'boolean'),
  ),
  'storage.k8s.io/v1/CSINode': namedPrinter(
    column('Drivers', 'The number of drivers on the node.', 'spec.drivers.length', 0, 'integer'),
  ),
  'storage.k8s.io/v1/CSIDriver': namedPrinter<CSIDriver>(
    column('AttachRequired', 'Whether volumes must be attached to nodes.', 'spec.attachRequired', true, 'boolean'),
    column(
      'PodInfoOnMount',
      'Whether the driver gets pod information on mount.',
      'spec.podInfoOnMount',
      false,
      'boolean',
    ),
    column(
      'StorageCapacity',
      'Whether the scheduler considers storage capacity.',
      'spec.storageCapacity',
      false,
      'boolean',
    ),
    column(
      'TokenRequests',
      'The audiences of tokens for the driver.',
      ({ spec }) => spec?.tokenRequests?.map(({ audience }) => audience).join(',') || UNSET,
    ),
    column(
      'RequiresRepublish',
      'Whether volumes are republished periodically.',
      'spec.requiresRepublish',
      false,
      'boolean',
    ),
    column('Modes', 'Persistent, Ephemeral, or both.', ({ spec }) => spec?.volumeLifecycleModes?.join(','), NONE),
  ),
}
