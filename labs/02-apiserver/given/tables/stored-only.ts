/**
 * The kinds that are only stored, in one line.
 *
 * Source: kubernetes `pkg/printers/internalversion/printers.go`.
 */
import type { ApiObject, Condition, IPAddress, ServiceCIDR } from '#kit/api/objects.ts'
import { age, column, NONE, nameColumn, namedPrinter, type Printer, printerOf } from './columns.ts'

interface ResourceClaim extends ApiObject {
  readonly status?: { readonly allocation?: object; readonly reservedFor?: readonly object[] }
}

interface DeviceTaintRule extends ApiObject {
  readonly spec?: { readonly taint?: { readonly timeAdded?: string } }
}

interface StorageVersionMigration extends ApiObject {
  readonly spec?: { readonly resource?: GroupResource }
  readonly status?: { readonly conditions?: readonly Condition[] }
}

interface GroupResource {
  readonly group?: string
  readonly resource?: string
}

export const storedOnlyPrinters: Readonly<Record<string, Printer<never>>> = {
  'networking.k8s.io/v1/IPAddress': printerOf<IPAddress>(
    nameColumn,
    column('ParentRef', 'The object that has the address.', parentText, NONE),
  ),
  'networking.k8s.io/v1/ServiceCIDR': namedPrinter<ServiceCIDR>(
    column('CIDRs', 'The ranges of addresses.', ({ spec }) => spec?.cidrs?.join(',')),
  ),
  'resource.k8s.io/v1/DeviceClass': namedPrinter(),
  'resource.k8s.io/v1/DeviceTaintRule': namedPrinter<DeviceTaintRule>(
    column('Key', 'The key of the taint.', 'spec.taint.key'),
    column('Value', 'The value of the taint.', 'spec.taint.value'),
    column('Effect', 'What the taint does to claims and pods.', 'spec.taint.effect'),
    column('TimeAdded', 'Time since the taint was added.', ({ spec }, nowMs) => age(spec?.taint?.timeAdded, nowMs)),
  ),
  'resource.k8s.io/v1/ResourceClaim': namedPrinter<ResourceClaim>(
    column('State', 'Whether the claim has devices, and whether pods use them.', claimState),
  ),
  'resource.k8s.io/v1/ResourceClaimTemplate': namedPrinter(),
  'resource.k8s.io/v1/ResourceSlice': namedPrinter(
    column('Node', 'The node with the devices.', 'spec.nodeName'),
    column('Driver', 'The driver that offers them.', 'spec.driver'),
    column('Pool', 'The pool to which they belong.', 'spec.pool.name'),
  ),
  'storage.k8s.io/v1/VolumeAttributesClass': namedPrinter(
    column('DriverName', 'The driver that reads the attributes.', 'driverName'),
  ),
  'storagemigration.k8s.io/v1/StorageVersionMigration': printerOf<StorageVersionMigration>(
    { ...nameColumn, format: '' },
    column('Resource', 'The resource to migrate.', ({ spec }) => resourceText(spec?.resource)),
    column('Status', 'Running, Succeeded, Failed or Unknown.', migrationState, 'Unknown'),
  ),
}

/** "deployments.apps" */
function resourceText({ group, resource }: GroupResource = {}): string {
  return [resource, group].filter(Boolean).join('.')
}

function parentText({ spec }: IPAddress): string | undefined {
  const parent = spec?.parentRef
  return parent && [resourceText(parent).toLowerCase(), parent.namespace, parent.name].filter(Boolean).join('/')
}

function claimState({ metadata, status }: ResourceClaim): string {
  const deleted = metadata?.deletionTimestamp ? ['deleted'] : []
  if (!status?.allocation) return deleted[0] ?? 'pending'
  return [...deleted, 'allocated', ...(status.reservedFor?.length ? ['reserved'] : [])].join(',')
}

function migrationState({ status }: StorageVersionMigration): string | undefined {
  const states = ['Running', 'Succeeded', 'Failed']
  return status?.conditions?.findLast((condition) => condition.status === 'True' && states.includes(condition.type))
    ?.type
}
