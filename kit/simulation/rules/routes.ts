/**
 * Rules for kube-proxy: on every node, a packet for a Service reaches one of its usable endpoints, and other packets
 * pass.
 */
import type { NetworkPolicy, Pod, Service, ServicePort, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { allWalks, isIn, type Packet, type RecentClients, walkPacket } from '#simulators/packet-walk.ts'
import type { SimulatedNode } from '../machine.ts'
import { POLICY_SYNC_MS } from './network-policies.ts'
import { type EndRule, type Evidence, problem, type Subsystem } from './rule.ts'
import { endpointsOf, listed } from './services.ts'

/** Addresses outside the cluster (RFC 5737). No packet is really sent. */
export const OUTSIDE = '203.0.113.7'
const OTHER_OUTSIDE = '198.51.100.7'
/** The shares of the endpoints may differ by so much, because the rules round their probabilities. */
const SHARE_TOLERANCE = 0.01
/** A Service with this label belongs to another proxy. */
const OTHER_PROXY = 'service.kubernetes.io/service-proxy-name'
/** A mark that another program has set on a packet. */
const OTHER_MARK = 0x1
const DEFAULT_AFFINITY_SECONDS = 10_800
export const PROXIES: Subsystem = {
  resources: ['services', 'endpointslices', 'networkpolicies'],
  components: ['kube-proxy'],
  quietMs: 2_500,
}

/** An address of the range that no pod has, because a node has at most 110 pods. */
export const somePodIn = (podCidr: string): string => podCidr.replace(/\d+\/\d+$/, '250')

/** A route to a port of a Service, and what must happen on it. */
interface Route {
  readonly packet: Packet
  /** "10.244.1.2:8080" */
  readonly targets: readonly string[]
  /** Whether the node may use only some of the targets, because hints tell it to prefer close ones. */
  readonly hasHints: boolean
  /** Whether the node puts its own address as the source, so that the answer comes back through it. */
  readonly masquerades: boolean
  /** What must happen to a packet without a target. Undefined if a firewall may decide. */
  readonly refusal: 'rejected' | 'dropped' | undefined
}

export const servicesLeadToPods: EndRule = {
  name: 'services-lead-to-pods',
  statement:
    'On every node, all addresses of a Service lead to its usable endpoints, ' +
    'in equal shares, with the right source, and with affinity. Without one, a client is rejected; ' +
    'if only other nodes have one, its packets are dropped',
  exception:
    'With trafficDistribution or topology hints, the rule does not judge ' +
    'which of the usable endpoints a node prefers. ' +
    'A NetworkPolicy may drop the packets of the pods that it selects.',
  keptBy: [
    '06-kube-proxy/endpoints.ts#usableEndpoints',
    '06-kube-proxy/cluster-ip.ts#balancingRules',
    '06-kube-proxy/external.ts#externalCaptureRules',
    '06-kube-proxy/external.ts#firewallRules',
    '06-kube-proxy/traffic-policy.ts#chooseEndpoints',
    '06-kube-proxy/minimal-update.ts#changesBetween',
  ],
  part: PROXIES,
  *check(evidence) {
    const { cluster } = evidence
    const isolated = isolatedAddresses(evidence)
    const services = cluster.list<Service>(resources.services)
    for (const service of services) {
      const { clusterIP = 'None', ports = [], sessionAffinity, sessionAffinityConfig } = service.spec!
      const affinitySeconds = sessionAffinityConfig?.clientIP?.timeoutSeconds ?? DEFAULT_AFFINITY_SECONDS
      if (clusterIP === 'None' || service.metadata.labels?.[OTHER_PROXY] !== undefined) continue
      const endpoints = endpointsOf(service, cluster)
      const isShared = ({ destination, port }: Packet) =>
        services.some(
          (other) =>
            other !== service &&
            externalAddressesOf(other).includes(destination) &&
            other.spec?.ports?.some((one) => one.port === port),
        )
      for (const node of cluster.nodes) {
        for (const route of ports.flatMap((port) => routesTo(service, port, endpoints, node))) {
          const { source, destination, port, protocol } = route.packet
          if (isShared(route.packet)) continue
          const wrong =
            wrongArrival(route, node, isolated) ??
            (sessionAffinity === 'ClientIP' && wrongAffinity(route, node, affinitySeconds))
          if (!wrong) continue
          yield problem(service, `${wrong}: on ${node.name}, ${protocol} from ${source} to ${destination}:${port}`)
        }
      }
    }
  },
}

export const onlyServiceRules: EndRule = {
  name: 'only-service-rules',
  statement: 'The packet rules of a node leave other traffic alone, and have no chain or jump that is left over',
  keptBy: ['06-kube-proxy/minimal-update.ts#changesBetween', '06-kube-proxy/external.ts#externalCaptureRules'],
  part: PROXIES,
  *check({ cluster }) {
    const services = cluster.list<Service>(resources.services)
    const ports = services.flatMap(({ spec }) => spec?.ports ?? []).map(({ port, nodePort }) => nodePort ?? port)
    for (const { name, nodeIp, podCidr, iptables } of cluster.nodes) {
      const node = cluster.get(resources.nodes, name)
      if (!node) continue
      const { nat } = iptables.rules
      const words = new Set(Object.values(nat).flatMap((rules) => rules.flatMap((rule) => rule.split(' '))))
      const unused = Object.keys(nat).find((chain) => /^KUBE-(SVC|SVL|SEP|EXT|FW)-/.test(chain) && !words.has(chain))
      if (unused) yield problem(node, `keeps the chain ${unused}, to which no rule leads`)
      const { PREROUTING = [] } = nat
      if (new Set(PREROUTING).size < PREROUTING.length) yield problem(node, 'has a rule twice in the chain PREROUTING')
      for (const port of new Set(ports)) {
        const packet = { source: somePodIn(podCidr), destination: OUTSIDE, protocol: 'tcp', port } as const
        const walks = allWalks(iptables.rules, packet, { nodeAddresses: [nodeIp] })
        if (walks.some(({ outcome, destination }) => outcome !== 'forwarded' || destination !== OUTSIDE)) {
          yield problem(node, `does not let a pod connect to ${OUTSIDE}:${port}, which is no Service`)
        }
      }
    }
  },
}

/**
 * The addresses of the pods that a NetworkPolicy selects. The rule `network-policies` judges which of their packets
 * pass.
 */
function isolatedAddresses({ cluster, history }: Evidence): Set<string | undefined> {
  const policies = cluster.list<NetworkPolicy>(resources.networkPolicies)
  const isSelected = ({ metadata: { namespace, labels } }: Stored<Pod>) =>
    policies.some(
      ({ metadata, spec }) => metadata.namespace === namespace && matchesLabelSelector(spec?.podSelector, labels),
    )
  // The packet rules can still be those for the pods of a moment ago.
  const recent = history.since(cluster.elapsedMs - POLICY_SYNC_MS).filter(({ resource }) => resource === 'pods')
  const pods = [...cluster.list<Pod>(resources.pods), ...recent.flatMap(({ before }) => (before as Stored<Pod>) ?? [])]
  return new Set(pods.filter(isSelected).map(({ status }) => status?.podIP))
}

export function externalAddressesOf({ spec, status }: Service): string[] {
  return [...(spec?.externalIPs ?? []), ...(status?.loadBalancer?.ingress?.flatMap(({ ip }) => ip ?? []) ?? [])]
}

function usableOf<T extends Record<'ready' | 'serving' | 'terminating', boolean>>(endpoints: readonly T[]): T[] {
  const ready = endpoints.filter(({ ready }) => ready)
  return ready.length > 0 ? ready : endpoints.filter(({ serving, terminating }) => serving && terminating)
}

function routesTo(
  service: Stored<Service>,
  { name = '', port, nodePort, protocol = 'TCP' }: ServicePort,
  all: ReturnType<typeof endpointsOf>,
  node: SimulatedNode,
): Route[] {
  const { clusterIP = '', externalIPs = [], loadBalancerSourceRanges: ranges, ...spec } = service.spec!
  const endpoints = all.flatMap((one) =>
    one.ports
      .filter((each) => (each.name ?? '') === name)
      .map((each) => ({ ...one, target: `${one.ip}:${each.port}` })),
  )
  const hasHints = !!spec.trafficDistribution || endpoints.some(({ hints }) => hints)
  const local = endpoints.filter(({ nodeName }) => nodeName === node.name)
  function route(
    source: string,
    destination: string,
    port: number,
    among: typeof endpoints,
    masquerades: boolean,
  ): Route {
    const packet = {
      source,
      destination,
      port,
      protocol: protocol.toLowerCase() as Packet['protocol'],
      mark: OTHER_MARK,
    }
    const refusal = usableOf(endpoints).length > 0 ? 'dropped' : 'rejected'
    const targets = usableOf(among).map(({ target }) => target)
    return { packet, targets, hasHints, masquerades, refusal: ranges?.length ? undefined : refusal }
  }
  // A pod in the network of its node sends packets as the node does.
  const pod = local.find(({ ip }) => ip !== node.nodeIp)?.ip ?? somePodIn(node.podCidr)
  const staysHere = spec.externalTrafficPolicy === 'Local'
  const forOutside = staysHere ? local : endpoints
  const fromOutside = (source: string, destination: string, port: number, mayPass = true) =>
    route(source, destination, port, mayPass ? forOutside : [], !staysHere)
  const balancer = externalAddressesOf(service).find((address) => address === node.nodeIp)
  // A packet from another address of the load balancer comes from a node, and passes if this node may.
  const otherBalancer = service.status?.loadBalancer?.ingress?.find(({ ip }) => ip !== balancer)?.ip
  const isInRanges = (source: string) => !ranges?.length || ranges.some((range) => isIn(source, range))
  const isAdmitted = (source: string) => isInRanges(source) || (source === otherBalancer && isInRanges(node.nodeIp))
  const clients = [OUTSIDE, OTHER_OUTSIDE, ...(otherBalancer && ranges?.length ? [otherBalancer] : [])]
  return [
    route(pod, clusterIP, port, spec.internalTrafficPolicy === 'Local' ? local : endpoints, false),
    ...(nodePort
      ? [fromOutside(OUTSIDE, node.nodeIp, nodePort), route(pod, node.nodeIp, nodePort, endpoints, !staysHere)]
      : []),
    ...externalIPs.map((address) => fromOutside(OTHER_OUTSIDE, address, port)),
    ...(balancer && spec.type === 'LoadBalancer' ? clients : []).map((source) =>
      fromOutside(source, balancer!, port, isAdmitted(source)),
    ),
  ]
}

function wrongArrival(
  { packet, targets, hasHints, masquerades, refusal }: Route,
  node: SimulatedNode,
  isolated: ReadonlySet<string | undefined>,
): string | undefined {
  const walks = allWalks(node.iptables.rules, packet, { nodeAddresses: [node.nodeIp] })
  const passes = ({ outcome }: (typeof walks)[number]) => outcome === 'forwarded' || outcome === 'delivered'
  const arrivals = walks
    .filter(({ destination, port }) => destination !== packet.destination || port !== packet.port)
    .filter((walk) => passes(walk) || isolated.has(packet.source) || isolated.has(walk.destination))
  const reached = arrivals.map(({ destination, port }) => `${destination}:${port}`)
  const isPreference = hasHints && reached.length > 0 && reached.every((target) => targets.includes(target))
  if (listed(reached) !== listed(targets) && !isPreference) {
    return `leads to ${listed(reached)}, and its usable endpoints are ${listed(targets)}`
  }
  if (targets.length === 0) {
    if (walks.some(passes)) return 'has no endpoint for a packet, and lets it pass'
    const isWrong = refusal && !isolated.has(packet.source) && walks.some(({ outcome }) => outcome !== refusal)
    return isWrong ? `has no endpoint for a packet, which must be ${refusal}, and is not` : undefined
  }
  if (arrivals.some(({ mark }) => (mark & OTHER_MARK) === 0)) return 'clears the mark that another program has set'
  if (arrivals.some(({ probability }) => Math.abs(probability * arrivals.length - 1) > SHARE_TOLERANCE)) {
    return 'does not share its connections equally'
  }
  // A pod that gets its own packet would not take it for a connection to the Service.
  const wrong = arrivals.find(
    ({ outcome, destination, masqueraded }) =>
      outcome === 'forwarded' && masqueraded !== (masquerades || destination === packet.source),
  )
  return wrong && `${wrong.masqueraded ? 'hides' : 'keeps'} the address of its client`
}

/** The first packet goes to the last endpoint. By chance alone, the later ones would go to the first. */
function wrongAffinity({ packet }: Route, { iptables, nodeIp }: SimulatedNode, seconds: number): string | undefined {
  function send(recent: RecentClients, nowSeconds: number, takesFirst: boolean): string {
    const options = { nodeAddresses: [nodeIp], recent, nowSeconds, choose: () => takesFirst }
    return walkPacket(iptables.rules, packet, options).destination
  }
  const recent: RecentClients = new Map()
  const first = send(recent, 0, false)
  const second = send(recent, 0, true)
  if (first !== second) return `sends a client to ${first}, and then to ${second}`
  const isForgotten = send(recent, seconds + 1, true) === send(new Map(), 0, true)
  return isForgotten ? undefined : `keeps a client at ${first} for more than ${seconds} s`
}
