/**
 * The API as a cluster with only one address family would show it. In a dual-stack cluster, a node has a kube-proxy for
 * each family, as with upstream. Each sees the addresses of its family where the other sees its own, so the rules of
 * both are made by the same code.
 *
 * Source: kubernetes `pkg/proxy/metaproxier/meta_proxier.go`, `pkg/proxy/util/utils.go` (GetClusterIPByFamily,
 * MapIPsByIPFamily).
 */
import { familyOf, formatIp, type IpFamily, parseIp } from '#kit/api/ip-address.ts'
import type { EndpointSlice, NetworkPolicy, Pod, Service, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { markRange } from './ipv6-spelling.ts'

export function clientOfFamily(client: ApiClient, family: IpFamily): ApiClient {
  return {
    ...client,
    async list<T>(resource: Resource, options = {}) {
      const list = await client.list<T>(resource, options)
      return { ...list, items: list.items.map((item) => inFamily(resource, item, family)) }
    },
    async *watch<T>(resource: Resource, options = {}, signal: AbortSignal) {
      for await (const event of client.watch<T>(resource, options, signal)) {
        yield { ...event, object: inFamily(resource, event.object, family) }
      }
    },
  }
}

const VIEWS = new Map<Resource, (object: never, family: IpFamily) => unknown>([
  [resources.services, serviceInFamily],
  [resources.endpointSlices, sliceInFamily],
  [resources.pods, podInFamily],
  [resources.networkPolicies, policyInFamily],
])

function inFamily<T>(resource: Resource, object: Stored<T>, family: IpFamily): Stored<T> {
  const view = VIEWS.get(resource)
  return view ? (view(object as never, family) as Stored<T>) : object
}

/** Without an address of this family, the Service needs no rules, like a headless one. */
export function serviceInFamily<T extends Service>(service: T, family: IpFamily): T {
  const { spec, status } = service
  if (!spec) return service
  const ofFamily = (addresses: readonly string[] = []) =>
    addresses.filter((one) => familyOf(one) === family).map(canonical)
  const [clusterIP = 'None'] = ofFamily(spec.clusterIPs ?? [spec.clusterIP ?? ''])
  const ingress = status?.loadBalancer?.ingress?.filter(({ ip }) => ip && familyOf(ip) === family)
  return {
    ...service,
    spec: {
      ...spec,
      clusterIP: spec.clusterIP === 'None' ? 'None' : clusterIP,
      externalIPs: ofFamily(spec.externalIPs),
      loadBalancerSourceRanges: spec.loadBalancerSourceRanges
        ?.filter((range) => familyOf(range) === family)
        .map(markRange),
    },
    status: { ...status, loadBalancer: { ingress } },
  }
}

/** The learner's code reads slices with the type IPv4: here, this type says "of our family". */
export function sliceInFamily<T extends EndpointSlice>(slice: T, family: IpFamily): T {
  return { ...slice, addressType: slice.addressType === family ? 'IPv4' : 'of the other family' }
}

export function podInFamily(pod: Pod, family: IpFamily): Pod {
  const { podIP, podIPs = [{ ip: podIP }] } = pod.status ?? {}
  const own = podIPs.find(({ ip }) => ip && familyOf(ip) === family)?.ip
  return { ...pod, status: { ...pod.status, podIP: own && canonical(own) } }
}

/** A range of the other family contains no address of this one. Without its peer, the rule would allow everybody. */
export function policyInFamily(policy: NetworkPolicy, family: IpFamily): NetworkPolicy {
  const peerInFamily = <Peer extends { ipBlock?: { cidr: string } }>(peer: Peer) => {
    const cidr = peer.ipBlock?.cidr
    if (!cidr) return peer
    if (familyOf(cidr) !== family) return { ipBlock: { cidr, except: [cidr] } }
    // Step 6.10 may return a range without exceptions as it is, and "/32" would then be one
    // address.
    return cidr.endsWith('/32') ? { ipBlock: { ...peer.ipBlock, cidr: markRange(cidr) } } : peer
  }
  const { spec } = policy
  if (!spec) return policy
  const ingress = spec.ingress?.map((rule) => ({ ...rule, from: rule.from?.map(peerInFamily) }))
  const egress = spec.egress?.map((rule) => ({ ...rule, to: rule.to?.map(peerInFamily) }))
  return { ...policy, spec: { ...spec, ingress, egress } }
}

/** As the kernel prints it. Otherwise, kube-proxy would write the rule again and again. */
function canonical(text: string): string {
  const address = parseIp(text)
  return address ? formatIp(address) : text
}
