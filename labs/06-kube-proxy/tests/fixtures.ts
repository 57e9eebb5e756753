/**
 * What the tests of this lab share: a Service port, its endpoints, and the rules around the tested ones. These are written out here, so that
 * each step is tested without the rules of other steps.
 *
 * All objects are frozen: the functions of this lab do not change their arguments.
 */
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import type { EndpointInfo, ProxyConfig, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { mergeRules, type Rules } from '#kit/contracts/proxy-rules.ts'
import { allWalks, type Packet, type WalkOptions } from '#simulators/packet-walk.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'

export const config: ProxyConfig = deepFreeze({ clusterCidr: '10.244.0.0/16', nodeIp: '10.244.0.11' })

/** A cluster whose pods have other addresses. */
export const otherConfig: ProxyConfig = deepFreeze({ clusterCidr: '172.20.0.0/16', nodeIp: '192.168.7.4' })

export const CLIENT_POD = '10.244.1.99'
export const OUTSIDER = '198.51.100.7'
export const NODE = '10.244.0.11'
export const CLUSTER_IP = '10.96.5.1'

/** Chains of the Service port "default/a:http" over TCP, as upstream names them. */
export const SVC = 'KUBE-SVC-LJLTKEPFIKH4UD4I'
export const SVL = 'KUBE-SVL-LJLTKEPFIKH4UD4I'
export const EXT = 'KUBE-EXT-LJLTKEPFIKH4UD4I'
export const FW = 'KUBE-FW-LJLTKEPFIKH4UD4I'
/** Chains of its endpoints. */
export const SEP: Readonly<Record<string, string>> = {
  '10.244.1.5': 'KUBE-SEP-YNR2CLT4YTCOBCLT',
  '10.244.1.6': 'KUBE-SEP-FXK3SQRHXTJMIMLC',
  '10.244.2.7': 'KUBE-SEP-W6LTDVYS756V32RZ',
}

/** "default/a:http", 10.96.5.1:80 over TCP, reachable only from inside. */
export function servicePort(different: Partial<ServicePortInfo> = {}): ServicePortInfo {
  return deepFreeze({
    name: 'default/a:http',
    clusterIP: CLUSTER_IP,
    port: 80,
    protocol: 'TCP',
    nodePort: 0,
    externalIPs: [],
    loadBalancerIPs: [],
    sourceRanges: [],
    healthCheckNodePort: 0,
    affinitySeconds: 0,
    externalPolicyLocal: false,
    internalPolicyLocal: false,
    ...different,
  })
}

/** Differs from `servicePort()` in its name, address, port and protocol. */
export const DNS = servicePort({ name: 'kube-system/dns:dns', clusterIP: '10.96.0.10', port: 53, protocol: 'UDP' })

/** Has the name of `servicePort()`, and differs in every setting. Most rules must not depend on these. */
export const WITH_ALL_SETTINGS = servicePort({
  clusterIP: '10.96.7.7',
  port: 3868,
  protocol: 'SCTP',
  nodePort: 31868,
  externalIPs: ['192.0.2.9'],
  loadBalancerIPs: ['203.0.113.7'],
  sourceRanges: ['198.51.100.0/24'],
  healthCheckNodePort: 32000,
  affinitySeconds: 10_800,
  externalPolicyLocal: true,
  internalPolicyLocal: true,
})

/** Ready; on this node (node-1) if its address is in 10.244.1.0/24. */
export function endpoint(ip: string, different: Partial<EndpointInfo> = {}): EndpointInfo {
  const isLocal = ip.startsWith('10.244.1.')
  return deepFreeze({ ip, port: 8080, ready: true, serving: true, terminating: false, isLocal, ...different })
}

export const TWO = deepFreeze([endpoint('10.244.1.5'), endpoint('10.244.2.7')])
export const THREE = deepFreeze([endpoint('10.244.1.5'), endpoint('10.244.1.6'), endpoint('10.244.2.7')])

/** The rules that every node has, around the tested ones. */
export function frame(...fragments: readonly Partial<Rules>[]): Rules {
  return mergeRules(
    {
      nat: {
        PREROUTING: ['-j KUBE-SERVICES'],
        OUTPUT: ['-j KUBE-SERVICES'],
        POSTROUTING: ['-j KUBE-POSTROUTING'],
        'KUBE-MARK-MASQ': [],
        'KUBE-POSTROUTING': [],
        'KUBE-SERVICES': [],
        'KUBE-NODEPORTS': [],
      },
      filter: {
        INPUT: ['-j KUBE-PROXY-FIREWALL', '-j KUBE-EXTERNAL-SERVICES'],
        FORWARD: ['-j KUBE-PROXY-FIREWALL', '-j KUBE-SERVICES', '-j KUBE-EXTERNAL-SERVICES'],
        OUTPUT: ['-j KUBE-PROXY-FIREWALL', '-j KUBE-SERVICES'],
        'KUBE-SERVICES': [],
        'KUBE-EXTERNAL-SERVICES': [],
        'KUBE-PROXY-FIREWALL': [],
      },
    },
    ...fragments,
    { nat: { 'KUBE-SERVICES': ['-m addrtype --dst-type LOCAL -j KUBE-NODEPORTS'] } },
  )
}

/** Masquerading, for steps that only mark packets. */
export const masquerading: Partial<Rules> = {
  nat: {
    'KUBE-MARK-MASQ': ['-j MARK --or-mark 0x4000'],
    'KUBE-POSTROUTING': ['-m mark --mark 0x4000/0x4000 -j MASQUERADE'],
  },
}

/** Takes the place of a chain from another step: sends everything to one address. */
export function leadsTo(chain: string, ip: string, port = 8080): Partial<Rules> {
  const rules = ['tcp', 'udp', 'sctp'].map((protocol) => `-p ${protocol} -j DNAT --to-destination ${ip}:${port}`)
  return { nat: { [chain]: rules } }
}

/** A TCP packet from a pod to the cluster IP, unless said otherwise. */
export function packet(different: Partial<Packet> = {}): Packet {
  return { source: CLIENT_POD, destination: CLUSTER_IP, protocol: 'tcp', port: 80, ...different }
}

/** A packet from a pod to the cluster IP of this Service port, unless said otherwise. */
export function packetFor({ clusterIP, port, protocol }: ServicePortInfo, different: Partial<Packet> = {}): Packet {
  return packet({ destination: clusterIP, port, protocol: protocol.toLowerCase() as Packet['protocol'], ...different })
}

/** Sends every packet into this chain of the table `nat`. */
export function entering(chain: string): Partial<Rules> {
  return { nat: { 'KUBE-SERVICES': [`-j ${chain}`] } }
}

/** Where packets end up, and how many of a thousand: `{ '10.244.1.5:8080': 500, … }`; "rejected" and "dropped" are ends too. */
export function destinations(rules: Rules, sent: Packet, options?: WalkOptions): Record<string, number> {
  const shares: Record<string, number> = {}
  for (const { outcome, destination, port, probability } of allWalks(rules, sent, options)) {
    const end = outcome === 'forwarded' || outcome === 'delivered' ? `${destination}:${port}` : outcome
    shares[end] = (shares[end] ?? 0) + probability
  }
  return Object.fromEntries(Object.entries(shares).map(([end, share]) => [end, Math.round(share * 1000)]))
}

/** A Service object as the API server returns it. */
export function serviceObject(spec: Service['spec'], status?: Service['status']): Service {
  return deepFreeze({
    metadata: { namespace: 'default', name: 'a' },
    spec: { clusterIP: CLUSTER_IP, ports: [{ name: 'http', port: 80, targetPort: 8080 }], ...spec },
    ...(status && { status }),
  })
}

/** An EndpointSlice of Service "a" with one port, "http" 8080. */
export function sliceObject(
  name: string,
  endpoints: EndpointSlice['endpoints'],
  different: Partial<EndpointSlice> = {},
) {
  return deepFreeze({
    metadata: { namespace: 'default', name, labels: { 'kubernetes.io/service-name': 'a' } },
    addressType: 'IPv4',
    endpoints,
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    ...different,
  } satisfies EndpointSlice)
}
