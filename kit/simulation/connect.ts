/**
 * Where a connection inside a simulated cluster ends. No packet is sent. The name is asked of the cluster's name
 * server, and the first packet walks through the rules that kube-proxy has written: on the client's node, and then on
 * the server's.
 *
 * It changes nothing in the run: it takes no time, and has random numbers of its own.
 */
import { CLUSTER_DNS_IP, CLUSTER_DOMAIN } from '#cluster/network/cluster-services.ts'
import { parseIp } from '#kit/api/ip-address.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type Packet, type RecentClients, type Walk, walkPacket } from '#simulators/packet-walk.ts'
import type { Machine } from './machine.ts'
import type { ClusterWiring } from './parts.ts'
import { seededRandom } from './seeded-entropy.ts'

/** A pod; some pod on a node, which no policy selects; or a machine outside the cluster that sends to this node. */
export type Client =
  { readonly namespace: string; readonly pod: string } | { readonly node: string; readonly outside?: boolean }

export interface Connection {
  /** A dropped packet, and one that reaches no pod, end in a timeout. */
  readonly outcome: 'connected' | 'refused' | 'timeout' | 'unknown-host'
  /** The pod that the packet was sent to, also if its node does not answer. */
  readonly pod?: Stored<Pod> | undefined
  /** What the name server said about the host's name. Undefined for an address, and for a name that does not exist. */
  readonly found?: Found | 'no-answer' | undefined
  /** The way through the rules of each node. The last one has the final addresses and the port. */
  readonly walks: readonly Walk[]
}

interface Found {
  readonly name: string
  readonly addresses: readonly string[]
}

export type Connect = (from: Client, host: string, port: number, protocol?: Packet['protocol']) => Connection

/** No pod gets it: the kubelet begins with the lowest addresses. */
const SOME_POD = '.250'
const OUTSIDER = '198.51.100.7'
const MAX_ALIASES = 8

/** @param purpose names its random numbers */
export function createConnect(wiring: ClusterWiring, purpose = 'connections'): Connect {
  const random = seededRandom(wiring.seed, purpose)
  const recent = new Map<Machine, RecentClients>(wiring.machines.map((machine) => [machine, new Map()]))
  const pods = () => wiring.journal.objectsOf(resources.pods) as ReadonlyMap<string, Stored<Pod>>
  const machineNamed = (name: string | undefined) => wiring.machines.find((each) => each.name === name)

  const walk = (machine: Machine, packet: Packet) =>
    walkPacket(machine.iptables.rules, packet, {
      nodeAddresses: [machine.nodeIp],
      recent: recent.get(machine)!,
      nowSeconds: wiring.loop.now() / 1000,
      choose: random.chance,
    })

  function locate(from: Client): { machine: Machine; source: string; namespace: string } {
    if ('node' in from) {
      const machine = machineNamed(from.node)
      if (!machine) throw new Error(`There is no node ${from.node}.`)
      return {
        machine,
        source: from.outside ? OUTSIDER : machine.podCidr.replace('.0/24', SOME_POD),
        namespace: 'default',
      }
    }
    const pod = pods().get(`${from.namespace}/${from.pod}`)
    const machine = machineNamed(pod?.spec?.nodeName)
    if (!machine || !pod?.status?.podIP)
      throw new Error(`There is no pod ${from.namespace}/${from.pod} with an address.`)
    return { machine, source: pod.status.podIP, namespace: from.namespace }
  }

  /** With the search domains of a pod's `resolv.conf`. */
  function resolve(host: string, namespace: string, aliases = 0): Found | undefined {
    const domains = [`.${namespace}.svc.${CLUSTER_DOMAIN}`, `.svc.${CLUSTER_DOMAIN}`, `.${CLUSTER_DOMAIN}`, '']
    for (const domain of domains) {
      const answer = wiring.zone?.answer({ name: `${host}${domain}`, type: 'A' })
      if (answer?.result !== 'found' || answer.records.length === 0) continue
      const { type, data } = answer.records[0]!
      if (type === 'A')
        return { name: `${host}${domain}`, addresses: answer.records.map((record) => String(record.data)) }
      if (type === 'CNAME' && aliases < MAX_ALIASES) return resolve(data, namespace, aliases + 1)
    }
    return undefined
  }

  return (from, host, port, protocol = 'tcp') => {
    const { machine, source, namespace } = locate(from)
    if (machine.isOff) return { outcome: 'timeout', walks: [] }
    if (parseIp(host)) return send(machine, { source, destination: host, port, protocol })
    const question = walk(machine, { source, destination: CLUSTER_DNS_IP, protocol: 'udp', port: 53 })
    const found =
      question.outcome === 'forwarded' && !machine.isCutOff && wiring.zone ? resolve(host, namespace) : 'no-answer'
    if (!found || found === 'no-answer') return { outcome: 'unknown-host', found, walks: [question] }
    return { found, ...send(machine, { source, destination: random.pick(found.addresses), port, protocol }) }
  }

  function send(machine: Machine, first: Packet): Connection {
    const { protocol } = first
    const walks: Walk[] = []
    let packet = first
    for (let here = machine; ;) {
      const way = walk(here, packet)
      walks.push(way)
      if (way.outcome !== 'forwarded') return { outcome: way.outcome === 'dropped' ? 'timeout' : 'refused', walks }
      const pod = [...pods().values()].find(
        ({ status }) => status?.podIP === way.destination && status.phase === 'Running',
      )
      const next = machineNamed(pod?.spec?.nodeName) ?? wiring.machines.find(({ nodeIp }) => nodeIp === way.destination)
      if (next === here) {
        const isAccepted = !pod || (wiring.images.listens(pod, way.port) ?? listensOn(pod, way.port))
        return { outcome: isAccepted ? 'connected' : 'refused', pod, walks }
      }
      const isReachable = next?.state === 'on' && here.state === 'on' && walks.length <= wiring.machines.length
      if (!isReachable) return { outcome: 'timeout', pod, walks }
      packet = { source: way.source, destination: way.destination, port: way.port, protocol }
      here = next
    }
  }
}

/**
 * The kit's demo server listens on $PORT, or on 8080. Any other program listens on the ports that it declares, or on
 * all if it declares none.
 */
function listensOn({ spec }: Pod, port: number): boolean {
  return (spec?.containers ?? []).some(({ image, command, env, ports = [] }) => {
    if (image?.startsWith('brain-and-muscle/demo:') && !command)
      return port === Number(env?.find(({ name }) => name === 'PORT')?.value ?? 8080)
    return ports.length === 0 || ports.some(({ containerPort }) => containerPort === port)
  })
}
