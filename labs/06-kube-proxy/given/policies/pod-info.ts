/** Reduces pods to the fields that NetworkPolicies match, and the ports of a policy to numbers. */
import type { NetworkPolicy, Pod } from '#kit/api/objects.ts'
import type { PodInfo, PortRange } from '#kit/contracts/network-policy.ts'
import type { Protocol } from '#kit/contracts/proxy.ts'

/** Undefined for a pod without an address of its own: one that is finished, was not started yet, or uses the node's network. */
export function podInfoOf({ metadata = {}, spec, status }: Pod): PodInfo | undefined {
  const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed'
  if (!status?.podIP || spec?.hostNetwork || isOver) return undefined
  const { namespace = 'default', name = '', labels = {} } = metadata
  const sidecars = (spec?.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  const ports = [...(spec?.containers ?? []), ...sidecars].flatMap((container) =>
    (container.ports ?? []).flatMap(({ name, containerPort: number, protocol = 'TCP' }) =>
      name ? [{ name, number, protocol: protocol as Protocol }] : [],
    ),
  )
  return { namespace, name, labels, ip: status.podIP, ports }
}

type PolicyPorts = NonNullable<NonNullable<NonNullable<NetworkPolicy['spec']>['ingress']>[number]['ports']>

/**
 * The `ports` of a rule as numbers; undefined if the rule is about all ports. A named port has the numbers that it has in `pods`,
 * to which the traffic goes.
 */
export function portRanges(ports: PolicyPorts | undefined, pods: readonly PodInfo[]): PortRange[] | undefined {
  if (!ports || ports.length === 0) return undefined
  return ports.flatMap(({ port, endPort, protocol: name = 'TCP' }) => {
    const protocol = name as Protocol
    if (port === undefined) return [{ protocol, first: 0, last: 65_535 }]
    if (typeof port === 'number') return [{ protocol, first: port, last: endPort ?? port }]
    const named = pods.flatMap((pod) => pod.ports).filter((each) => each.name === port && each.protocol === protocol)
    return [...new Set(named.map(({ number }) => number))].map((number) => ({ protocol, first: number, last: number }))
  })
}
