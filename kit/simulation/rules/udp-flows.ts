/** The rule for the UDP flows of a node: kube-proxy deletes those that lead nowhere, and no others. */
import type { EndpointSlice, Service, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { TrackedFlow } from '../flows.ts'
import type { SimulatedNode } from '../machine.ts'
import { externalAddressesOf, PROXIES } from './routes.ts'
import { type EndRule, type Evidence, objectOf, problem } from './rule.ts'
import { endpointsOf } from './services.ts'

export const udpFlows: EndRule = {
  name: 'udp-flows',
  statement: 'A UDP flow to a Service ends when its endpoint stops serving, and kube-proxy deletes no other flow',
  exception:
    'A flow to a node port stays when its Service goes. The rule does not judge a proxy that has had a fault, ' +
    'nor the deletion of a flow after a Service at its address has changed.',
  keptBy: ['06-kube-proxy/stale-flows.ts#staleFlows'],
  part: PROXIES,
  *check(evidence) {
    const { cluster, faults } = evidence
    for (const node of cluster.nodes) {
      const object = cluster.get(resources.nodes, node.name)
      if (!object || faults.wasHit(`kube-proxy-${node.name}`, 0)) continue
      const stale = node.flows.open.find((flow) => isStale(flow, node, evidence))
      if (stale) yield problem(object, `keeps ${describe(stale)}, which no longer serves it`)
      const cut = node.flows.deleted.find((flow) => wasAlwaysRight(flow, node, evidence))
      if (cut) yield problem(object, `has deleted ${describe(cut)}, which still serves it`)
    }
  },
}

const describe = ({ destination, port, replySource }: TrackedFlow) =>
  `the UDP flow to ${destination}:${port} with its server ${replySource}`

function isStale(flow: TrackedFlow, node: SimulatedNode, evidence: Evidence): boolean {
  const target = targetOf(flow, node, evidence)
  if (target) return !target.servers.includes(flow.replySource)
  return flow.destination !== node.nodeIp && flow.replySource !== flow.destination
}

function wasAlwaysRight(flow: TrackedFlow, node: SimulatedNode, evidence: Evidence): boolean {
  const writes = evidence.history.since(flow.openedMs - PROXIES.quietMs)
  const isAddressed = (service: Service | undefined) =>
    !!service && [node.nodeIp, service.spec?.clusterIP, ...externalAddressesOf(service)].includes(flow.destination)
  const hasChanged = writes.some(
    ({ resource, before, after }) =>
      resource === 'services' && [before, after].some((one) => isAddressed(one as Service)),
  )
  if (hasChanged || isStale(flow, node, evidence)) return false
  const service = targetOf(flow, node, evidence)?.service
  if (!service) return flow.replySource === flow.destination
  const listsServer = (slice: Partial<EndpointSlice> | undefined) =>
    slice?.endpoints?.some(({ addresses, conditions }) => addresses[0] === flow.replySource && conditions?.serving)
  return writes
    .filter(({ resource, namespace }) => resource === 'endpointslices' && namespace === service.metadata.namespace)
    .filter((write) => objectOf(write).metadata.labels?.['kubernetes.io/service-name'] === service.metadata.name)
    .every(({ before, after }) => [before, after].every((slice) => listsServer(slice as Partial<EndpointSlice>)))
}

/** The Service to which the client sends, and the addresses of the endpoints that serve this port. */
function targetOf(
  { destination, port }: TrackedFlow,
  { nodeIp }: SimulatedNode,
  { cluster }: Evidence,
): { service: Stored<Service>; servers: string[] } | undefined {
  for (const service of cluster.list<Service>(resources.services)) {
    const hasAddress = [service.spec?.clusterIP, ...externalAddressesOf(service)].includes(destination)
    const own = service.spec?.ports
      ?.filter(({ protocol }) => protocol === 'UDP')
      .find((one) => (hasAddress && one.port === port) || (destination === nodeIp && one.nodePort === port))
    if (!own) continue
    const servers = endpointsOf(service, cluster)
      .filter(({ ready, serving }) => ready || serving)
      .filter(({ ports }) => ports.some(({ name = '' }) => name === (own.name ?? '')))
    return { service, servers: servers.map(({ ip }) => ip) }
  }
  return undefined
}
