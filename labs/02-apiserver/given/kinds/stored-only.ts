/**
 * Kinds that need a driver or a controller that this cluster lacks: devices, the attributes of volumes, further ranges for
 * Services, and migrations. The server checks and stores them, and warns that they have no effect.
 *
 * Source: kubernetes `pkg/registry/{resource,networking,storage,storagemigration}`.
 */
import { isDeepStrictEqual } from 'node:util'
import type { ApiObject, IPAddress, ServiceCIDR, VolumeAttributesClass } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { forbiddenField, immutable } from '../validation/field-errors.ts'
import { keepStatus, plainRow, rowWithStatus } from './row-parts.ts'

interface DeviceTaintRule extends ApiObject {
  spec?: { taint?: { timeAdded?: string | undefined } }
}

interface ResourceSlice {
  spec?: { nodeName?: string; driver?: string; pool?: { name?: string } }
}

interface ClaimSpec {
  devices?: { requests?: { exactly?: DeviceCount; firstAvailable?: DeviceCount[] }[] }
}

interface DeviceCount {
  allocationMode?: string
  count?: number
}

const immutableSpec = (now: ApiObject, before: ApiObject) => immutable('spec', now.spec, before.spec)

const deviceRows: readonly KindRow[] = [
  plainRow(resources.deviceClasses, { hasGeneration: true, returnsDeletedObject: true }),
  rowWithStatus<DeviceTaintRule>(resources.deviceTaintRules, {
    prepareForCreate(rule) {
      rule.status = {}
      if (rule.spec?.taint) rule.spec.taint.timeAdded ??= rule.metadata?.creationTimestamp
    },
    prepareForUpdate(rule, old) {
      keepStatus(rule, old)
      if (rule.spec?.taint) rule.spec.taint.timeAdded ??= (old as DeviceTaintRule).spec?.taint?.timeAdded
    },
    hasGeneration: true,
    allowUnconditionalUpdate: false,
    returnsDeletedObject: true,
  }),
  rowWithStatus<{ spec: ClaimSpec }>(resources.resourceClaims, {
    applyDefaults: ({ spec }) => applyRequestDefaults(spec),
    validateUpdate: immutableSpec,
    returnsDeletedObject: true,
  }),
  plainRow<{ spec: { spec?: ClaimSpec } }>(resources.resourceClaimTemplates, {
    applyDefaults: ({ spec }) => applyRequestDefaults(spec?.spec),
    validateUpdate: immutableSpec,
    returnsDeletedObject: true,
  }),
  plainRow<ResourceSlice>(resources.resourceSlices, {
    validateUpdate: ({ spec: now }, { spec: before }) => [
      ...immutable('spec.pool.name', now?.pool?.name, before?.pool?.name),
      ...immutable('spec.driver', now?.driver, before?.driver),
      ...immutable('spec.nodeName', now?.nodeName, before?.nodeName),
    ],
    selectableFields: ({ spec }) => ({
      'spec.driver': spec?.driver ?? '',
      'spec.nodeName': spec?.nodeName ?? '',
      'spec.pool.name': spec?.pool?.name ?? '',
    }),
    hasGeneration: true,
    returnsDeletedObject: true,
  }),
]

export const storedOnlyRows: readonly KindRow[] = [
  ...deviceRows,
  plainRow<IPAddress>(resources.ipAddresses, {
    nameFormat: 'path-segment',
    validateUpdate: (now, before) => immutable('spec.parentRef', now.spec?.parentRef, before.spec?.parentRef),
  }),
  rowWithStatus<ServiceCIDR>(resources.serviceCidrs, { validateUpdate: validateRangeUpdate }),
  plainRow<VolumeAttributesClass>(resources.volumeAttributesClasses, {
    validateUpdate: (now, before) =>
      (['driverName', 'parameters'] as const)
        .filter((field) => !isDeepStrictEqual(now[field], before[field]))
        .map((field) => forbiddenField(field, `updates to ${field} are forbidden.`)),
    returnsDeletedObject: true,
  }),
  rowWithStatus(resources.storageVersionMigrations, { validateUpdate: immutableSpec, allowUnconditionalUpdate: false }),
]

/** A request asks for one device, unless it says otherwise. */
function applyRequestDefaults({ devices }: ClaimSpec = {}): void {
  for (const { exactly, firstAvailable = [] } of devices?.requests ?? []) {
    for (const request of exactly ? [exactly, ...firstAvailable] : firstAvailable) {
      request.allocationMode ||= 'ExactCount'
      if (request.allocationMode === 'ExactCount') request.count ||= 1
    }
  }
}

/** A cluster that becomes dual-stack adds a second range. Nothing else may change. */
function validateRangeUpdate({ spec }: ServiceCIDR, old: ServiceCIDR): readonly FieldError[] {
  const now = spec?.cidrs ?? []
  const before = old.spec?.cidrs ?? []
  if (now.length < before.length) return immutable('spec.cidrs', now, before)
  return before.flatMap((range, index) => immutable(`spec.cidrs[${index}]`, now[index], range))
}
