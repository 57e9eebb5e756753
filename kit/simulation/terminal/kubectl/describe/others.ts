/** Describes Services, claims, namespaces, quotas, ConfigMaps and Secrets. */
import { firstThree } from '#apiserver/given/tables/columns.ts'
import type {
  ConfigMap,
  EndpointSlice,
  Namespace,
  PersistentVolumeClaim,
  PersistentVolumeClaimCondition,
  Pod,
  ResourceQuota,
  Secret,
  Service,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Kubectl } from '../kubectl.ts'
import { anyFields } from './generic.ts'
import {
  fields,
  indent,
  type Lines,
  labels,
  list,
  NONE,
  names,
  pairs,
  rows,
  section,
  sortedEntries,
  time,
} from './text.ts'

export async function describeService({ metadata, spec = {}, status }: Service, kubectl: Kubectl): Promise<Lines> {
  const slices = await kubectl.list<EndpointSlice>(resources.endpointSlices, metadata?.namespace, {
    labelSelector: `kubernetes.io/service-name=${metadata?.name}`,
  })
  const endpointsOf = (portName = '') =>
    slices.flatMap(({ ports, endpoints }) => {
      const port = ports?.find(({ name = '' }) => name === portName)?.port
      return (endpoints ?? []).flatMap(({ addresses, conditions }) =>
        port && conditions?.ready !== false ? `${addresses[0]}:${port}` : [],
      )
    })
  return [
    [names(metadata), labels(metadata)],
    fields({
      Selector: pairs(spec.selector).join(',') || NONE,
      Type: spec.type,
      'IP Family Policy': spec.ipFamilyPolicy,
      'IP Families': spec.ipFamilies?.join(',') ?? NONE,
      IP: spec.clusterIP ?? '',
      IPs: spec.clusterIPs?.join(',') ?? NONE,
      'External Name': spec.externalName,
      'LoadBalancer Ingress': status?.loadBalancer?.ingress
        ?.map(({ ip, ipMode }) => (ipMode ? `${ip} (${ipMode})` : ip))
        .join(', '),
    }),
    spec.ports?.map(({ name, port, targetPort, nodePort, protocol }) =>
      fields({
        Port: `${name ?? '<unset>'}\t${port}/${protocol}`,
        TargetPort: `${targetPort}/${protocol}`,
        NodePort: nodePort && `${name ?? '<unset>'}\t${nodePort}/${protocol}`,
        Endpoints: slices.length > 0 ? firstThree(endpointsOf(name)) : NONE,
      }),
    ),
    fields({
      'Session Affinity': spec.sessionAffinity,
      'External Traffic Policy': spec.externalTrafficPolicy,
      'Internal Traffic Policy': spec.internalTrafficPolicy,
    }),
  ]
}

export async function describeClaim(
  { metadata = {}, spec = {}, status = {} }: PersistentVolumeClaim,
  kubectl: Kubectl,
): Promise<Lines> {
  const pods = await kubectl.list<Pod>(resources.pods, metadata.namespace)
  const users = pods.filter((pod) =>
    pod.spec?.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === metadata.name),
  )
  const modes = status.accessModes?.map((mode) => mode.replace('Many', 'X').replace(/[a-z]/g, '')).join(',')
  return [
    names(metadata),
    fields({
      StorageClass: spec.storageClassName ?? '',
      Status: metadata.deletionTimestamp ? 'Terminating' : status.phase,
      Volume: spec.volumeName ?? '',
    }),
    labels(metadata),
    fields({
      Finalizers: `[${metadata.finalizers?.join(' ') ?? ''}]`,
      Capacity: status.capacity?.storage ?? '',
      'Access Modes': modes ?? '',
      VolumeMode: spec.volumeMode,
    }),
    list(
      'Used By',
      users.map((pod) => pod.metadata!.name!),
    ),
    status.conditions?.length && section('Conditions', claimConditions(status.conditions)),
  ]
}

function claimConditions(conditions: readonly PersistentVolumeClaimCondition[]): Lines {
  const timeOrZero = (timestamp: string | undefined) => time(timestamp) ?? 'Mon, 01 Jan 0001 00:00:00 +0000'
  return [
    'Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage',
    '----\t------\t-----------------\t------------------\t------\t-------',
    conditions.map(({ type, status, lastProbeTime, lastTransitionTime, reason = '', message = '' }) =>
      [type, status, timeOrZero(lastProbeTime), timeOrZero(lastTransitionTime), reason, message].join(' \t'),
    ),
  ]
}

export async function describeNamespace({ metadata, status }: Namespace, kubectl: Kubectl): Promise<Lines> {
  const quotas = await kubectl.list<ResourceQuota>(resources.resourceQuotas, metadata?.name)
  const limits = await kubectl.list(resources.limitRanges, metadata?.name)
  const conditions = status?.conditions?.map((each) => [
    each.type,
    each.status,
    time(each.lastTransitionTime),
    each.reason,
    each.message,
  ])
  return [
    [names(metadata), labels(metadata), fields({ Status: status?.phase })],
    conditions && section('Conditions', rows('Type\tStatus\tLastTransitionTime\tReason\tMessage', conditions)),
    '',
    quotas.length > 0
      ? ['Resource Quotas', indent(quotas.map((quota) => [`Name:\t${quota.metadata?.name}`, usage(quota)]))]
      : 'No resource quota.',
    '',
    limits.length > 0
      ? ['Resource Limits', limits.map(({ spec }) => indent(anyFields(spec)))]
      : 'No LimitRange resource.',
  ]
}

export function describeQuota(quota: ResourceQuota): Lines {
  return [names(quota.metadata), usage(quota)]
}

function usage({ status }: ResourceQuota): Lines {
  return rows(
    'Resource\tUsed\tHard',
    sortedEntries(status?.hard).map(([name, hard]) => [name, status?.used?.[name] ?? 0, hard]),
  )
}

export function describeConfigMap({ metadata, data, binaryData }: ConfigMap): Lines {
  const texts = sortedEntries(data).map(([key, text]) => [`${key}:`, '----', text, ''])
  return [names(metadata), labels(metadata), '', 'Data', '====', texts, '', 'BinaryData', '====', sizes(binaryData), '']
}

/** It shows no values. */
export function describeSecret({ metadata, type, data }: Secret): Lines {
  return [names(metadata), labels(metadata), '', `Type:\t${type}`, '', 'Data', '====', sizes(data)]
}

function sizes(encoded: Record<string, string> | undefined): Lines {
  return sortedEntries(encoded).map(([key, text]) => `${key}:\t${Buffer.from(text, 'base64').length} bytes`)
}
