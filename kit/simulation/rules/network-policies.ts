/** The rule for NetworkPolicies: a second opinion on who may connect to whom, which shares no code with the proxy. */
import type { NetworkPolicyPort } from 'kubernetes-types/networking/v1.js'
import type { NetworkPolicy, NetworkPolicyPeer, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { isIn, type Packet, type WalkOptions, walkPacket } from '#simulators/packet-walk.ts'
import { isActive, isReady } from './pod-state.ts'
import { type EndRule, type Evidence, nameOf, problem } from './rule.ts'
import { portOf } from './services.ts'

/** The packet rules follow a change of pods or policies within this time. */
export const POLICY_SYNC_MS = 12_000
/** A client gets its answers at some port of this kind. */
const CLIENT_PORT = 40_000
/** So many pods are tried, each as a client of all the others. */
const MAX_PODS = 8
const PORTS = [
  { protocol: 'tcp', port: 8080 },
  { protocol: 'tcp', port: 8125 },
  { protocol: 'udp', port: 8125 },
] as const

export const networkPolicies: EndRule = {
  name: 'network-policies',
  statement: 'A pod reaches another one, and gets its answer, exactly if the policies of both allow it',
  keptBy: ['06-kube-proxy/policies/isolation.ts#isolationOf', '06-kube-proxy/policies/policy-rules.ts#policyRules'],
  part: { resources: ['pods', 'networkpolicies', 'namespaces'], components: ['kube-proxy'], quietMs: POLICY_SYNC_MS },
  *check({ cluster }) {
    if (cluster.list(resources.networkPolicies).length === 0) return
    const passes = (packet: Packet, ends: readonly Pod[], connection: WalkOptions['connection'] & string) =>
      cluster.nodes
        .filter(({ name }) => ends.some(({ spec }) => spec?.nodeName === name))
        .every(
          ({ iptables, nodeIp }) =>
            walkPacket(iptables.rules, packet, { nodeAddresses: [nodeIp], connection }).outcome === 'forwarded',
        )
    const pods = someOfEachApp(cluster.list<Pod>(resources.pods))
    for (const client of pods) {
      for (const server of pods) {
        const source = client.status!.podIP!
        const destination = server.status!.podIP!
        for (const { protocol, port } of PORTS) {
          const packet = { source, destination, protocol, port }
          const isAllowed =
            client === server ||
            (allows('Egress', client, server, packet, cluster) && allows('Ingress', server, client, packet, cluster))
          const answer = { source: destination, destination: source, protocol, port: CLIENT_PORT }
          const where = `${nameOf(server)} at ${port}/${protocol}`
          if (passes(packet, [client, server], 'NEW') !== isAllowed) {
            yield problem(client, isAllowed ? `does not reach ${where}` : `reaches ${where}, which a policy forbids`)
          } else if (isAllowed && !passes(answer, [client, server], 'ESTABLISHED')) {
            yield problem(client, `gets no answer from ${where}`)
          }
        }
      }
    }
  },
}

/** Ready pods: one of each application, then a second one of each, and so on. */
function someOfEachApp(all: readonly Stored<Pod>[]): Stored<Pod>[] {
  const pods = all.filter((pod) => isActive(pod) && isReady(pod) && !pod.spec?.hostNetwork)
  const appOf = ({ metadata }: Stored<Pod>) => `${metadata.namespace}/${metadata.labels?.app}`
  const placeOf = (pod: Stored<Pod>) => pods.filter((other) => appOf(other) === appOf(pod)).indexOf(pod)
  return pods.toSorted((a, b) => placeOf(a) - placeOf(b)).slice(0, MAX_PODS)
}

function allows(
  direction: 'Ingress' | 'Egress',
  own: Stored<Pod>,
  other: Stored<Pod>,
  packet: Packet,
  cluster: Evidence['cluster'],
): boolean {
  const { namespace, labels } = own.metadata
  const policies = cluster
    .list<NetworkPolicy>(resources.networkPolicies, namespace)
    .filter(({ spec }) => spec?.policyTypes?.includes(direction) && matchesLabelSelector(spec.podSelector, labels))
  const rules = policies.flatMap(({ spec }) =>
    direction === 'Ingress'
      ? (spec?.ingress ?? []).map(({ from, ports }) => ({ peers: from, ports }))
      : (spec?.egress ?? []).map(({ to, ports }) => ({ peers: to, ports })),
  )

  function isOther({ ipBlock, namespaceSelector, podSelector = {} }: NetworkPolicyPeer): boolean {
    const address = other.status!.podIP!
    if (ipBlock) return isIn(address, ipBlock.cidr) && !ipBlock.except?.some((range) => isIn(address, range))
    const home = cluster.get(resources.namespaces, other.metadata.namespace ?? '')
    const isThere = namespaceSelector
      ? matchesLabelSelector(namespaceSelector, home?.metadata.labels)
      : other.metadata.namespace === namespace
    return isThere && matchesLabelSelector(podSelector, other.metadata.labels)
  }

  function isPort({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): boolean {
    if (protocol.toLowerCase() !== packet.protocol) return false
    if (port === undefined) return true
    const first = portOf(direction === 'Ingress' ? own : other, { targetPort: port, protocol })
    return first !== undefined && packet.port >= first && packet.port <= (endPort ?? first)
  }

  return (
    policies.length === 0 ||
    rules.some(({ peers, ports }) => (peers?.some(isOther) ?? true) && (ports?.some(isPort) ?? true))
  )
}
