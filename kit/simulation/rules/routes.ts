/** Rules for kube-proxy: on every node, a packet for a Service reaches one of its usable endpoints, and other packets pass. */
import type { NetworkPolicy, Service, ServicePort, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { allWalks, isIn, type Packet, walkPacket } from '#testing/simulators/packet-walk.ts'
import type { SimulatedNode } from '../machine.ts'
import { type EndRule, type Part, problem } from './rule.ts'
import { endpointsOf, listed } from './services.ts'

/** Addresses outside the cluster (RFC 5737). No packet is really sent. */
const OUTSIDE = '203.0.113.7'
const STRANGER = '198.51.100.7'
const PROXIES: Part = {
  resources: ['services', 'endpointslices', 'networkpolicies'],
  components: ['kube-proxy'],
  quietMs: 2_500,
}

const somePodIn = (podCidr: string) => podCidr.replace(/\d+\/\d+$/, '250')

/** A way to a port of a Service, and what must happen on it. */
interface Way {
  readonly packet: Packet
  /** "10.244.1.2:8080" */
  readonly targets: readonly string[]
  /** Whether the node puts its own address as the source, so that the answer comes back through it. */
  readonly masquerades: boolean
}

export const servicesLeadToPods: EndRule = {
  name: 'services-lead-to-pods',
  statement:
    'On every node, all addresses of a Service lead to its usable endpoints, in equal shares, with the right source, and with affinity',
  keptBy: [
    '06-kube-proxy/endpoints.ts#usableEndpoints',
    '06-kube-proxy/cluster-ip.ts#balancingRules',
    '06-kube-proxy/external.ts#externalCaptureRules',
    '06-kube-proxy/external.ts#firewallRules',
    '06-kube-proxy/traffic-policy.ts#chooseEndpoints',
    '06-kube-proxy/minimal-update.ts#changesBetween',
  ],
  part: PROXIES,
  *check({ cluster }) {
    // A policy may drop a packet after it was translated. The rule `network-policies` checks that.
    const hasPolicies = cluster.list(resources.networkPolicies).length > 0
    const services = cluster.list<Service>(resources.services)
    for (const service of services) {
      const { clusterIP = 'None', ports = [], sessionAffinity } = service.spec!
      if (clusterIP === 'None') continue
      const endpoints = endpointsOf(service, cluster)
      const isShared = ({ destination, port }: Packet) =>
        services.some(
          (other) =>
            other !== service &&
            externalAddressesOf(other).includes(destination) &&
            other.spec?.ports?.some((one) => one.port === port),
        )
      for (const node of cluster.nodes) {
        for (const way of ports.flatMap((port) => waysTo(service, port, endpoints, node))) {
          const { source, destination, port, protocol } = way.packet
          if (isShared(way.packet)) continue
          const wrong =
            wrongArrival(way, node, hasPolicies) ?? (sessionAffinity === 'ClientIP' && lostAffinity(way, node))
          if (wrong)
            yield problem(service, `${wrong}: on ${node.name}, ${protocol} from ${source} to ${destination}:${port}`)
        }
      }
    }
  },
}

export const onlyServiceRules: EndRule = {
  name: 'only-service-rules',
  statement: 'The packet rules of a node leave other traffic alone, and have no chain of a Service that is gone',
  keptBy: ['06-kube-proxy/minimal-update.ts#changesBetween', '06-kube-proxy/external.ts#externalCaptureRules'],
  part: PROXIES,
  *check({ cluster }) {
    const services = cluster.list<Service>(resources.services)
    const ports = services.flatMap(({ spec }) => spec?.ports ?? []).map(({ port, nodePort }) => nodePort ?? port)
    const limitsEgress = cluster
      .list<NetworkPolicy>(resources.networkPolicies)
      .some(({ spec }) => spec?.policyTypes?.includes('Egress'))
    for (const { name, nodeIp, podCidr, iptables } of cluster.nodes) {
      const node = cluster.get(resources.nodes, name)
      if (!node) continue
      const { nat } = iptables.rules
      const words = new Set(Object.values(nat).flatMap((rules) => rules.flatMap((rule) => rule.split(' '))))
      const unused = Object.keys(nat).find((chain) => /^KUBE-(SVC|SVL|SEP|EXT|FW)-/.test(chain) && !words.has(chain))
      if (unused) yield problem(node, `keeps the chain ${unused}, to which no rule leads`)
      for (const port of limitsEgress ? [] : new Set(ports)) {
        const packet = { source: somePodIn(podCidr), destination: OUTSIDE, protocol: 'tcp', port } as const
        const walks = allWalks(iptables.rules, packet, { nodeAddresses: [nodeIp] })
        if (walks.some(({ outcome, destination }) => outcome !== 'forwarded' || destination !== OUTSIDE))
          yield problem(node, `does not let a pod connect to ${OUTSIDE}:${port}, which is no Service`)
      }
    }
  },
}

function externalAddressesOf({ spec, status }: Service): string[] {
  return [...(spec?.externalIPs ?? []), ...(status?.loadBalancer?.ingress?.flatMap(({ ip }) => ip ?? []) ?? [])]
}

function waysTo(
  service: Stored<Service>,
  { name = '', port, nodePort, protocol = 'TCP' }: ServicePort,
  all: ReturnType<typeof endpointsOf>,
  node: SimulatedNode,
): Way[] {
  const { clusterIP = '', externalIPs = [], loadBalancerSourceRanges: ranges, ...spec } = service.spec!
  const endpoints = all.flatMap((one) =>
    one.ports
      .filter((each) => (each.name ?? '') === name)
      .map((each) => ({ ...one, target: `${one.ip}:${each.port}` })),
  )
  const local = endpoints.filter(({ nodeName }) => nodeName === node.name)
  function way(source: string, destination: string, port: number, among: typeof endpoints, masquerades: boolean): Way {
    const ready = among.filter(({ ready }) => ready)
    const usable = ready.length > 0 ? ready : among.filter(({ serving, terminating }) => serving && terminating)
    const packet = { source, destination, port, protocol: protocol.toLowerCase() as Packet['protocol'] }
    return { packet, targets: usable.map(({ target }) => target), masquerades }
  }
  const pod = local[0]?.ip ?? somePodIn(node.podCidr)
  const staysHere = spec.externalTrafficPolicy === 'Local'
  const fromOutside = (source: string, destination: string, port: number, isAdmitted = true) =>
    way(source, destination, port, isAdmitted ? (staysHere ? local : endpoints) : [], !staysHere)
  const balancer = externalAddressesOf(service).find((address) => address === node.nodeIp)
  return [
    way(pod, clusterIP, port, spec.internalTrafficPolicy === 'Local' ? local : endpoints, false),
    ...(nodePort
      ? [fromOutside(OUTSIDE, node.nodeIp, nodePort), way(pod, node.nodeIp, nodePort, endpoints, !staysHere)]
      : []),
    ...externalIPs.map((address) => fromOutside(STRANGER, address, port)),
    ...(balancer && spec.type === 'LoadBalancer' ? [OUTSIDE, STRANGER] : []).map((source) =>
      fromOutside(source, balancer!, port, ranges?.some((range) => isIn(source, range)) ?? true),
    ),
  ]
}

function wrongArrival(
  { packet, targets, masquerades }: Way,
  node: SimulatedNode,
  hasPolicies: boolean,
): string | undefined {
  const walks = allWalks(node.iptables.rules, packet, { nodeAddresses: [node.nodeIp] })
  const passes = ({ outcome }: (typeof walks)[number]) => outcome === 'forwarded' || outcome === 'delivered'
  const arrivals = walks.filter((walk) => (hasPolicies || passes(walk)) && walk.destination !== packet.destination)
  const actual = listed(arrivals.map(({ destination, port }) => `${destination}:${port}`))
  if (actual !== listed(targets)) return `leads to ${actual}, and its usable endpoints are ${listed(targets)}`
  if (targets.length === 0) return walks.some(passes) ? 'has no endpoint for a packet, and lets it pass' : undefined
  if (arrivals.some(({ probability }) => Math.abs(probability * arrivals.length - 1) > 0.01))
    return 'does not share its connections equally'
  // A pod that gets its own packet would not take it for a connection to the Service.
  const wrong = arrivals.find(
    ({ outcome, destination, masqueraded }) =>
      outcome === 'forwarded' && masqueraded !== (masquerades || destination === packet.source),
  )
  return wrong && `${wrong.masqueraded ? 'hides' : 'keeps'} the address of its client`
}

/** The first packet goes to the last endpoint. By chance alone, the second one would go to the first. */
function lostAffinity({ packet }: Way, { iptables, nodeIp }: SimulatedNode): string | undefined {
  const options = { nodeAddresses: [nodeIp], recent: new Map() }
  const [first, second] = [false, true].map(
    (answer) => walkPacket(iptables.rules, packet, { ...options, choose: () => answer }).destination,
  )
  return first === second ? undefined : `sends a client to ${first}, and then to ${second}`
}
