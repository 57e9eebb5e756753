/**
 * Sends a request to a Service, and tells who answers. No packet leaves the page: the request walks through the rules
 * that kube-proxy has written on the nodes.
 */
import type { Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { objectId } from '#pages/picture/overview.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Connection } from '#simulation/connect.ts'
import type { SimulatedNode } from '#simulation/machine.ts'
import type { MetRule, Packet, Walk } from '#simulators/packet-walk.ts'
import type { ServiceAnswer, ServiceRequest } from './messages.ts'

type Target = Pick<Packet, 'destination' | 'port' | 'protocol'>

export function requestService(cluster: SimulatedCluster, request: ServiceRequest): ServiceAnswer {
  const node = cluster.nodes.find(({ name }) => name === request.node)!
  if (node.state === 'off') throw new Error(`${node.name} is off: nothing there can send or take a request.`)
  const [name = '', port] = request.service.split(':')
  const target = targetOf(findService(name, cluster), port, node, request.from)
  const from = { node: node.name, outside: request.from === 'outside' }
  const { outcome, pod, walks } = cluster.connect(from, target.destination, target.port, target.protocol)
  // The pod's own node matters only if it stops the request.
  const first = walks[0]!
  const last = walks.at(-1)!
  const shown = last !== first && last.outcome !== 'forwarded' ? [first, last] : [first]
  return {
    text: endOf(shown.at(-1)!, target, pod, outcome),
    pod: pod && objectId('pods', pod.metadata.namespace, pod.metadata.name),
    rules: shown.flatMap(decisive).map(describeRule),
  }
}

function findService(asked: string, cluster: SimulatedCluster): Service {
  const items = cluster.list<Service>(resources.services)
  const nameOf = ({ metadata }: (typeof items)[number]) => `${metadata.namespace}/${metadata.name}`
  const wanted = asked.includes('/') ? asked : `default/${asked}`
  const found = items.find((service) => nameOf(service) === wanted)
  if (found) return found
  throw new Error(`There is no Service ${wanted}. There are: ${items.map(nameOf).join(', ')}.`)
}

/** @param wanted a port's name or number; the first port if it is left out */
function targetOf(
  { metadata, spec }: Service,
  wanted: string | undefined,
  { nodeIp }: SimulatedNode,
  from: ServiceRequest['from'],
): Target {
  const ports = spec?.ports ?? []
  if (ports.length === 0 || !spec?.clusterIP || spec.clusterIP === 'None')
    throw new Error(`${metadata?.name} has no cluster IP, so kube-proxy writes no rules for it.`)
  const port = wanted === undefined ? ports[0] : ports.find((each) => [each.name, String(each.port)].includes(wanted))
  if (!port) {
    const known = ports.map((each) => (each.name ? `${each.name} (${each.port})` : each.port))
    throw new Error(`${metadata?.name} has no port ${wanted}. It has: ${known.join(', ')}.`)
  }
  const protocol = (port.protocol ?? 'TCP').toLowerCase() as Packet['protocol']
  if (from === 'pod') return { destination: spec.clusterIP, protocol, port: port.port }
  if (!port.nodePort)
    throw new Error(
      `${metadata?.name} has no node port. Outside the cluster, only Services of type NodePort can be reached here.`,
    )
  return { destination: nodeIp, protocol, port: port.nodePort }
}

function endOf(walk: Walk, packet: Target, pod: Pod | undefined, outcome: Connection['outcome']): string {
  const sent = `The request to ${packet.destination}:${packet.port}`
  const end = `${walk.destination}:${walk.port}`
  if (walk.outcome === 'dropped') return `${sent} is dropped. The client waits in vain.`
  if (walk.outcome === 'rejected') return `${sent} is rejected: "connection refused".`
  if (pod) {
    const name = `${pod.metadata?.name} on ${pod.spec?.nodeName}`
    if (outcome === 'refused')
      return `${sent} goes to ${name}, at ${end}. Nothing listens on this port: "connection refused".`
    if (outcome === 'timeout') return `${sent} goes to ${name}, at ${end}. This node is off, so nobody answers.`
    const aboutSource = walk.masqueraded ? ` It sees the node's address ${walk.source} as the client's.` : ''
    return `${name} answers, at ${end}.${aboutSource}`
  }
  if (end === `${packet.destination}:${packet.port}`)
    return `${sent} gets no answer: no rule leads to a pod. The log of kube-proxy may say why.`
  return `${sent} goes to ${end}, which is no pod.`
}

/**
 * Behind the choice of a pod, most rules only let the request pass. If it does not arrive, each rule may be the reason.
 */
function decisive({ outcome, rules }: Walk): readonly MetRule[] {
  const choice = rules.findLastIndex(({ target }) => target.kind === 'dnat')
  if (choice < 0 || outcome === 'dropped' || outcome === 'rejected') return rules
  return rules.filter(({ target }, at) => at <= choice || (target.kind !== 'chain' && target.kind !== 'return'))
}

function describeRule({ target, text }: MetRule): ServiceAnswer['rules'][number] {
  return { does: whatItDoes(target), text }
}

const DOES = {
  masquerade: "Replace the client's address by the node's",
  mark: 'Change its mark',
  return: 'Leave this chain',
  accept: 'Let it pass',
  drop: 'Drop it',
  reject: 'Reject it',
  none: 'Continue with the next rule',
}

function whatItDoes(target: MetRule['target']): string {
  if (target.kind === 'chain') return `Continue in the chain ${target.chain}`
  if (target.kind === 'dnat') return `Send it to ${target.address}${target.port === undefined ? '' : `:${target.port}`}`
  if (target.kind === 'snat') return `Replace the client's address by ${target.address}`
  return DOES[target.kind]
}
