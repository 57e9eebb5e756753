/**
 * A named port means a port of the pod to which the traffic goes. For ingress that is one pod. For egress, each peer
 * can have another number for the name, or none. So an egress rule with names is replaced by rules with numbers, each
 * for the pods that have this number.
 */
import type { NetworkPolicy } from '#kit/api/objects.ts'
import type { NamespaceLabels, PodInfo } from '#kit/contracts/network-policy.ts'
import { peerAddresses } from '#proxy/policies/isolation.ts'
import { addressesIn } from './cidr.ts'

type EgressRule = NonNullable<NonNullable<NetworkPolicy['spec']>['egress']>[number]

export function withNumberedEgress(
  policy: NetworkPolicy,
  pods: readonly PodInfo[],
  namespaces: NamespaceLabels,
): NetworkPolicy {
  const { spec, metadata: { namespace = 'default' } = {} } = policy
  if (!spec?.egress) return policy

  function numbered(rule: EgressRule): EgressRule[] {
    const { to = [], ports = [] } = rule
    const numbers = ports.filter(({ port }) => typeof port !== 'string')
    if (numbers.length === ports.length) return [rule]
    const isPeer = addressesIn(to.flatMap((peer) => peerAddresses(peer, namespace, pods, namespaces)))
    const perPod = pods
      .filter(({ ip }) => to.length === 0 || isPeer(ip))
      .flatMap((pod) =>
        pod.ports
          .filter(({ name, protocol }) =>
            ports.some((one) => one.port === name && (one.protocol ?? 'TCP') === protocol),
          )
          .map(({ number, protocol }) => ({
            to: [{ ipBlock: { cidr: `${pod.ip}/${pod.ip.includes(':') ? 128 : 32}` } }],
            ports: [{ port: number, protocol }],
          })),
      )
    return [...(numbers.length > 0 ? [{ to, ports: numbers }] : []), ...perPod]
  }

  return { ...policy, spec: { ...spec, egress: spec.egress.flatMap(numbered) } }
}
