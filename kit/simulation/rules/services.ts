/**
 * Rules for the objects of Services: each has addresses of its own, and lists its pods. `routes.ts` follows the
 * packets.
 */
import type { EndpointSlice, Endpoints, Node, Pod, Service, ServicePort, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { matchesLabels } from '#kit/api/selectors.ts'
import { isFinished, isReady } from './pod-state.ts'
import { type EndRule, type Evidence, isLeaving, nameOf, problem, type WriteRule } from './rule.ts'

const EXCLUDED_NODE = 'node.kubernetes.io/exclude-from-external-load-balancers'

export const listed = (texts: readonly string[]) => [...new Set(texts)].sort().join(', ') || 'nothing'

export const uniqueServiceAddresses: WriteRule<Service> = {
  name: 'unique-service-addresses',
  statement: 'No two Services have the same cluster IP or node port',
  keptBy: [],
  resource: 'services',
  appliesTo: ({ after }) => !!after,
  check({ after }, { cluster }) {
    const service = after!
    const addressesOf = ({ spec }: Service) =>
      [spec?.clusterIP, ...(spec?.ports ?? []).map(({ nodePort }) => nodePort)].filter((one) => one && one !== 'None')
    for (const other of cluster.list<Service>(resources.services)) {
      if (other.metadata.uid === service.metadata.uid) continue
      const shared = addressesOf(other).find((one) => addressesOf(service).includes(one))
      if (shared) return `${nameOf(service)} and ${nameOf(other)} both have ${shared}`
    }
    return undefined
  },
}

export const endpointsAreReadyPods: EndRule = {
  name: 'endpoints-are-ready-pods',
  statement:
    'The EndpointSlices of a Service list its pods with their ports and conditions, and its Endpoints the ready ones',
  keptBy: [
    '04-controllers/endpoints/pod-endpoint.ts#podEndpoint',
    '04-controllers/endpoints/pod-endpoint.ts#targetPort',
    '04-controllers/endpoints/pack.ts#packSlices',
  ],
  part: {
    resources: ['pods', 'services', 'endpointslices', 'endpoints', 'nodes', 'namespaces'],
    components: ['kube-controller-manager'],
    quietMs: 5_000,
  },
  *check({ cluster }) {
    for (const service of cluster.list<Service>(resources.services)) {
      const { name, namespace } = service.metadata
      const { selector, ports = [], publishNotReadyAddresses } = service.spec ?? {}
      if (!selector || service.spec?.type === 'ExternalName' || isLeaving(service, cluster)) continue
      const wanted = cluster
        .list<Pod>(resources.pods, namespace)
        .filter((pod) => pod.status?.podIP && !isFinished(pod) && matchesLabels(selector, pod.metadata.labels))
        .map((pod) => {
          const serving = isReady(pod)
          const terminating = !!pod.metadata.deletionTimestamp
          const ready = !!publishNotReadyAddresses || (serving && !terminating)
          return {
            ip: pod.status!.podIP!,
            ports: ports.flatMap((port) => portOf(pod, port) ?? []),
            ready,
            serving,
            terminating,
          }
        })
      const found = endpointsOf(service, cluster).map((one) => ({ ...one, ports: one.ports.map(({ port }) => port!) }))
      const actual = listed(found.map(describe))
      const expected = listed(wanted.map(describe))
      if (actual !== expected) yield problem(service, `lists ${actual}, and its pods are ${expected}`)
      const { subsets = [] } = cluster.get<Endpoints>(resources.endpoints, name, namespace) ?? {}
      const addresses = subsets.flatMap(({ addresses = [] }) => addresses.map(({ ip }) => ip))
      const unready = addresses.find((address) => !wanted.some(({ ip, ready }) => ip === address && ready))
      if (unready) yield problem(service, `has ${unready} in its Endpoints, which is no ready pod`)
    }
  },
}

export const loadBalancers: EndRule = {
  name: 'load-balancers',
  statement: 'A load balancer has the addresses of the ready nodes, and other Services have none',
  exception: 'The rule does not judge a Service with a loadBalancerClass.',
  keptBy: ['04-controllers/cloud/load-balancer.ts#reconcileLoadBalancer'],
  part: { resources: ['services', 'nodes'], components: ['cloud-controller-manager'], quietMs: 5_000 },
  *check({ cluster }) {
    const isInUse = (node: Node | undefined) =>
      node?.metadata?.labels?.[EXCLUDED_NODE] === undefined &&
      node?.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
    const ready = cluster.nodes
      .filter(({ name }) => isInUse(cluster.get<Node>(resources.nodes, name)))
      .map(({ nodeIp }) => nodeIp)
    for (const service of cluster.list<Service>(resources.services)) {
      const { spec, status, metadata } = service
      if (metadata.deletionTimestamp || spec?.loadBalancerClass) continue
      const actual = listed(status?.loadBalancer?.ingress?.map(({ ip = '' }) => ip) ?? [])
      const expected = listed(spec?.type === 'LoadBalancer' ? ready : [])
      if (actual !== expected) yield problem(service, `has the external addresses ${actual}, instead of ${expected}`)
    }
  },
}

/** The entries in the EndpointSlices of a Service, each with the ports of its slice. */
export function endpointsOf({ metadata: { name, namespace } }: Stored<Service>, cluster: Evidence['cluster']) {
  return cluster
    .list<EndpointSlice>(resources.endpointSlices, namespace)
    .filter(
      ({ metadata, addressType }) => metadata.labels?.['kubernetes.io/service-name'] === name && addressType === 'IPv4',
    )
    .flatMap(({ endpoints, ports }) =>
      (endpoints ?? []).map(({ addresses: [ip = ''], conditions, nodeName, hostname, hints }) => {
        const { ready = true, serving = true, terminating = false } = conditions ?? {}
        return { ip, ports: ports ?? [], nodeName, hostname, ready, serving, terminating, hints }
      }),
    )
}

/** The number of a port that may be given by its name. */
export function portOf(
  { spec }: Pod,
  { targetPort, protocol }: Pick<ServicePort, 'targetPort' | 'protocol'>,
): number | undefined {
  if (typeof targetPort !== 'string') return targetPort
  const ports = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].flatMap(({ ports }) => ports ?? [])
  return ports.find((port) => port.name === targetPort && port.protocol === protocol)?.containerPort
}

const CONDITIONS = ['ready', 'serving', 'terminating'] as const

/** "10.244.1.2:8080 (ready serving)" */
function describe(endpoint: { ip: string; ports: number[] } & Record<(typeof CONDITIONS)[number], boolean>): string {
  const conditions = CONDITIONS.filter((name) => endpoint[name]).join(' ') || 'not ready'
  return `${[endpoint.ip, ...endpoint.ports.toSorted()].join(':')} (${conditions})`
}
