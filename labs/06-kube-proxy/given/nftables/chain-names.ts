/**
 * Names in the table `kube-proxy`. They may be long, so they say what they are about. The hash in front keeps them apart.
 *
 * Source: kubernetes `pkg/proxy/nftables/proxier.go` (servicePortChainNameBase, servicePortEndpointChainNameBase).
 */
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { hash } from '../chain-names.ts'

/** "service-SAQX6RRJ-default/a/tcp/http". The kinds are those of `serviceChain` in iptables mode. */
export function nftServiceChain(kind: 'service' | 'local' | 'external' | 'firewall', service: ServicePortInfo): string {
  return `${kind}-${hashed(pathOf(service))}`
}

/** "endpoint-WNMZIASP-default/a/tcp/http__10.244.1.5/8080" */
export function nftEndpointChain(service: ServicePortInfo, { ip, port }: EndpointInfo): string {
  // A name cannot have the colons of an IPv6 address.
  return `endpoint-${hashed(`${pathOf(service)}__${ip.replaceAll(':', '.')}/${port}`)}`
}

/** The set of the clients that go to this endpoint again. */
export function affinitySet(service: ServicePortInfo, endpoint: EndpointInfo): string {
  return nftEndpointChain(service, endpoint).replace('endpoint-', 'affinity-')
}

/** Whether the chain belongs to a Service port or an endpoint, and is deleted with it. */
export function isNftServiceChain(chain: string): boolean {
  return /^(service|local|external|firewall|endpoint)-[A-Z2-7]{8}-/.test(chain)
}

/** "default/a:http" over TCP is "default/a/tcp/http". */
function pathOf({ name, protocol }: ServicePortInfo): string {
  const [service, port = ''] = name.split(':')
  return `${service}/${protocol.toLowerCase()}/${port}`
}

function hashed(text: string): string {
  return `${hash(text).slice(0, 8)}-${text}`
}
