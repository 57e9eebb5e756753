/** Describes a node: its conditions, its size, and how much of it the pods have requested. */
import { age } from '#apiserver/given/tables/columns.ts'
import type { Lease, Node, Pod } from '#kit/api/objects.ts'
import { cpuMillicores } from '#kit/api/quantity.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { type Amounts, addAmounts } from '#kit/counting/amounts.ts'
import { podAmounts } from '#kit/counting/pod-amounts.ts'
import type { Kubectl } from '../kubectl.ts'
import { taintText } from '../taint.ts'
import { fields, indent, type Lines, labels, list, NONE, rows, section, sortedEntries, time } from './text.ts'

const ROLE = 'node-role.kubernetes.io/'

export async function describeNode({ metadata = {}, spec = {}, status = {} }: Node, kubectl: Kubectl): Promise<Lines> {
  const lease = await unlessMissing(
    kubectl.request<Lease>('GET', kubectl.path(resources.leases, metadata.name, 'kube-node-lease')),
  )
  const pods = await kubectl.list<Pod>(resources.pods, '', {
    fieldSelector: `spec.nodeName=${metadata.name},status.phase!=Succeeded,status.phase!=Failed`,
  })
  const roles = Object.keys(metadata.labels ?? {}).flatMap((key) =>
    key.startsWith(ROLE) ? key.slice(ROLE.length) : [],
  )
  const conditions = status.conditions?.map((each) => [
    `${each.type} `,
    `${each.status} `,
    `${time(each.lastHeartbeatTime) ?? ''} `,
    `${time(each.lastTransitionTime) ?? ''} `,
    `${each.reason ?? ''} `,
    each.message,
  ])
  const info = status.nodeInfo
  return [
    fields({ Name: metadata.name, Roles: roles.sort().join(',') || NONE }),
    labels(metadata),
    fields({ CreationTimestamp: time(metadata.creationTimestamp) }),
    list('Taints', spec.taints?.map(taintText).sort()),
    fields({ Unschedulable: spec.unschedulable ?? false }),
    section(
      'Lease',
      lease &&
        fields({
          HolderIdentity: lease.spec?.holderIdentity,
          AcquireTime: time(lease.spec?.acquireTime) ?? '<unset>',
          RenewTime: time(lease.spec?.renewTime),
        }),
    ),
    section('Conditions', rows('Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage', conditions)),
    section(
      'Addresses',
      status.addresses?.map(({ type, address }) => `${type}:\t${address}`),
    ),
    section('Capacity', fields(Object.fromEntries(sortedEntries(status.capacity)))),
    section('Allocatable', fields(Object.fromEntries(sortedEntries(status.allocatable)))),
    section(
      'System Info',
      fields({
        'Machine ID': info?.machineID,
        'System UUID': info?.systemUUID,
        'Boot ID': info?.bootID,
        'Kernel Version': info?.kernelVersion,
        'OS Image': info?.osImage,
        'Operating System': info?.operatingSystem,
        Architecture: info?.architecture,
        'Container Runtime Version': info?.containerRuntimeVersion,
        'Kubelet Version': info?.kubeletVersion,
        'Kube-Proxy Version': info?.kubeProxyVersion || undefined,
      }),
    ),
    fields({ PodCIDR: spec.podCIDR, PodCIDRs: spec.podCIDRs?.join(','), ProviderID: spec.providerID }),
    allocation(pods, status.allocatable ?? {}, kubectl.io.cluster.clock.now()),
  ]
}

function allocation(pods: readonly Pod[], allocatable: Amounts, nowMs: number): Lines {
  const share = (amounts: Amounts, name: string) =>
    `${amounts[name] ?? 0} ` +
    `(${Math.floor((100 * cpuMillicores(amounts[name] ?? 0)) / cpuMillicores(allocatable[name] ?? 0)) || 0}%)`
  const sharesOf = (some: readonly Pod[], name: string) =>
    (['requests', 'limits'] as const).map((which) =>
      share(some.map(({ spec }) => podAmounts(spec!, which)).reduce(addAmounts, {}), name),
    )
  const others = Object.keys(allocatable)
    .filter((name) => /^hugepages-|\//.test(name))
    .sort()
  const podRows = pods.map((pod) => [
    pod.metadata?.namespace,
    pod.metadata?.name,
    '',
    ...sharesOf([pod], 'cpu'),
    ...sharesOf([pod], 'memory'),
    age(pod.metadata?.creationTimestamp, nowMs),
  ])
  return [
    `Non-terminated Pods:\t(${pods.length} in total)`,
    indent(rows('Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge', podRows)),
    section(
      'Allocated resources',
      '(Total limits may be over 100 percent, i.e., overcommitted.)',
      rows(
        'Resource\tRequests\tLimits',
        ['cpu', 'memory', 'ephemeral-storage', ...others].map((name) => [name, ...sharesOf(pods, name)]),
      ),
    ),
  ]
}
