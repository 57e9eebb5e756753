/**
 * Fields that this cluster stores and does not implement. Their writers get a warning. Where it would be wrong to go on
 * without such a field, the kubelet or the provisioner also lets the object wait, with an Event.
 *
 * Guarantee: every other field of the kinds that work is read by a component, or only describes its object.
 * `tests/apiserver/field-effects.test.ts` goes through all of them.
 */
import type { ApiObject, PersistentVolume, PodSpec, StatefulSet } from '#kit/api/objects.ts'
import { schemaNamed, schemaNameOfObject, shortNameOf } from '../schemas/schemas.ts'

type Part = Readonly<Record<string, unknown>>

/** Whether this value asks for something that the cluster does not do. The value is set, and is not an empty list. */
type IsIgnored = (value: unknown, part: Part) => boolean

const always = (fields: string): Record<string, IsIgnored> =>
  Object.fromEntries(fields.split(' ').map((field) => [field, (value) => value !== false && value !== '']))

const is =
  (ignored: unknown): IsIgnored =>
  (value) =>
    value === ignored

const security = {
  appArmorProfile: (value: unknown) => (value as Part).type !== 'RuntimeDefault',
  ...always('seLinuxOptions windowsOptions'),
}

const DRIVERS =
  'awsElasticBlockStore azureDisk azureFile cephfs cinder csi fc flexVolume flocker gcePersistentDisk ' +
  'glusterfs iscsi nfs photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume'

const DEFINITION = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition'

/** By type, wherever the type is used. */
export const WITHOUT_EFFECT: Readonly<Record<string, Readonly<Record<string, IsIgnored>>>> = {
  'core.v1.PodSpec': {
    ...always('hostIPC setHostnameAsFQDN resourceClaims'),
    hostUsers: is(false),
    os: (value) => (value as Part).name === 'windows',
  },
  'core.v1.PodSecurityContext': {
    ...security,
    ...always('seLinuxChangePolicy'),
    fsGroupChangePolicy: is('OnRootMismatch'),
    supplementalGroupsPolicy: is('Strict'),
  },
  'core.v1.SecurityContext': security,
  'core.v1.Container': always('volumeDevices'),
  'core.v1.EphemeralContainer': always('volumeDevices'),
  'core.v1.ContainerRestartRule': { action: is('RestartAllContainers') },
  'core.v1.ResourceRequirements': always('claims'),
  'core.v1.LifecycleHandler': always('tcpSocket'),
  'core.v1.VolumeMount': { mountPropagation: (value) => value !== 'None', recursiveReadOnly: is('Enabled') },
  'core.v1.Volume': always(`${DRIVERS} gitRepo`),
  'core.v1.EmptyDirVolumeSource': { medium: (value) => value !== 'Memory' },
  'core.v1.PersistentVolumeClaimSpec': {
    ...always('dataSource dataSourceRef volumeAttributesClassName'),
    volumeMode: is('Block'),
  },
  'core.v1.PersistentVolumeSpec': {
    ...always(`${DRIVERS} mountOptions volumeAttributesClassName`),
    persistentVolumeReclaimPolicy: is('Recycle'),
    volumeMode: is('Block'),
  },
  'core.v1.LocalVolumeSource': always('fsType'),
  'storage.v1.StorageClass': {
    ...always('allowedTopologies mountOptions'),
    // Another provisioner may read them.
    parameters: (_value, { provisioner }) => provisioner === 'brain-and-muscle/local-folder',
  },
  'autoscaling.v2.MetricSpec': always('containerResource external object pods'),
  'core.v1.ServiceSpec': always('loadBalancerIP'),
  [`${DEFINITION}Spec`]: always('preserveUnknownFields'),
  [`${DEFINITION}Version`]: always('deprecated deprecationWarning'),
  // All pods use the same container runtime, however much isolation another handler promises.
  'node.v1.RuntimeClass': { handler: (value) => value !== 'runc' },
  'core.v1.NodeSpec': always('configSource'),
}

const FS_GROUP = 'securityContext.fsGroup for PersistentVolumes'

/** Fields that work with the other volumes of a pod. By type: the field that this part sets in vain. */
const WITHOUT_EFFECT_ON_PERSISTENT_VOLUMES: Readonly<Record<string, (part: never) => string | undefined>> = {
  'core.v1.PodSpec': ({ securityContext, volumes }: PodSpec) => {
    const hasClaim = volumes?.some(({ persistentVolumeClaim, ephemeral }) => persistentVolumeClaim ?? ephemeral)
    return hasClaim && securityContext?.fsGroup !== undefined ? FS_GROUP : undefined
  },
  'apps.v1.StatefulSetSpec': ({ template, volumeClaimTemplates }: NonNullable<StatefulSet['spec']>) => {
    const hasGroup = template?.spec?.securityContext?.fsGroup !== undefined
    return hasGroup && volumeClaimTemplates?.length ? `template.spec.${FS_GROUP}` : undefined
  },
  // The kubelet mounts only folders.
  'core.v1.PersistentVolumeSpec': ({ hostPath }: NonNullable<PersistentVolume['spec']>) =>
    hostPath?.type && !hostPath.type.startsWith('Directory') ? 'hostPath.type' : undefined,
}

/** "spec.hostIPC", "spec.template.spec.containers{main}.volumeDevices" */
export function fieldsWithoutEffect(object: ApiObject): string[] {
  const { status: _status, ...rest } = object
  return [...new Set(fieldsIn(rest, schemaNameOfObject(object), ''))]
}

function fieldsIn(part: Part, type: string, prefix: string): string[] {
  const own = Object.entries(WITHOUT_EFFECT[shortNameOf(type)] ?? {}).flatMap(([field, isIgnored]) => {
    const value = part[field]
    const isSet = Array.isArray(value) ? value.length > 0 : value !== undefined && value !== null
    return isSet && isIgnored(value, part) ? [prefix + field] : []
  })
  const ofVolumes = WITHOUT_EFFECT_ON_PERSISTENT_VOLUMES[shortNameOf(type)]?.(part as never)
  if (ofVolumes) own.push(prefix + ofVolumes)
  const inside = partsToSearch(type).flatMap(([field, inner]) => {
    const value = part[field]
    if (!Array.isArray(value)) return value ? fieldsIn(value as Part, inner, `${prefix}${field}.`) : []
    return value.flatMap((item, i) =>
      fieldsIn(item, inner, `${prefix}${field}${item.name ? `{${item.name}}` : `[${i}]`}.`),
    )
  })
  return [...own, ...inside]
}

const known = new Map<string, readonly (readonly [field: string, type: string])[]>()

/** The fields that contain a type of the table, at any depth. */
function partsToSearch(type: string): readonly (readonly [field: string, type: string])[] {
  const found = known.get(type)
  if (found) return found
  const schema = schemaNamed(type)
  if (!schema) return []
  // Some types contain themselves.
  known.set(type, [])
  const parts = Object.entries(schema.fields)
    .map(([field, { type: inner }]) => [field, inner.replace('[]', '')] as const)
    .filter(([, inner]) => shortNameOf(inner) in WITHOUT_EFFECT || partsToSearch(inner).length > 0)
  known.set(type, parts)
  return parts
}
