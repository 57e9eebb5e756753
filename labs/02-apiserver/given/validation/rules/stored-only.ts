/**
 * The kinds that are only stored. Nothing here acts on them, so only their names and required fields are checked.
 *
 * Source: kubernetes `pkg/apis/{resource,networking,storage,storagemigration}/validation`.
 */
import { familyOf } from '#kit/api/ip-address.ts'
import { ipAddress, range } from '../addresses.ts'
import {
  aboveZero,
  all,
  atMost,
  dnsLabel,
  dnsSubdomain,
  each,
  eitherOf,
  type FieldCheck,
  type FieldChecks,
  labelValue,
  needed,
  qualifiedName,
  uniqueBy,
} from '../checks.ts'
import { invalidValue } from '../field-errors.ts'

const oneOfEachFamily: FieldCheck = (value, path) => {
  const [first, second] = (value ?? []) as readonly string[]
  const why = 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64'
  return first && second && familyOf(first) === familyOf(second) ? [invalidValue(path, JSON.stringify(value), why)] : []
}

const addressAsName: FieldCheck = (value, path) => ipAddress((value as { name?: string })?.name, `${path}.name`, {})

const request: FieldChecks = { deviceClassName: all(needed(), dnsSubdomain), count: aboveZero }

export const storedOnlyChecks: Readonly<Record<string, FieldChecks>> = {
  'networking.v1.IPAddress': { metadata: addressAsName },
  'networking.v1.IPAddressSpec': { parentRef: needed() },
  'networking.v1.ParentReference': { resource: needed(), name: needed() },
  'networking.v1.ServiceCIDRSpec': {
    cidrs: all(needed('at least one CIDR required'), atMost(2), each(range), oneOfEachFamily),
  },
  'resource.v1.CELDeviceSelector': { expression: needed() },
  'resource.v1.Device': { name: all(needed(), dnsLabel) },
  'resource.v1.DeviceClaim': { requests: uniqueBy('name') },
  'resource.v1.DeviceRequest': {
    name: all(needed(), dnsLabel),
    '': eitherOf('exactly', 'firstAvailable', 'exactly one of `exactly` or `firstAvailable` is required'),
  },
  'resource.v1.DeviceSubRequest': { ...request, name: all(needed(), dnsLabel) },
  'resource.v1.DeviceTaint': { key: qualifiedName, value: labelValue },
  'resource.v1.ExactDeviceRequest': request,
  'resource.v1.ResourcePool': { name: needed(), resourceSliceCount: aboveZero },
  'resource.v1.ResourceSliceSpec': { driver: all(needed(), dnsSubdomain), devices: uniqueBy('name') },
  'storage.v1.VolumeAttributesClass': {
    driverName: all(needed(), qualifiedName),
    parameters: needed('must contain at least one key/value pair'),
  },
  'io.k8s.apimachinery.pkg.apis.meta.v1.GroupResource': { resource: needed() },
}
