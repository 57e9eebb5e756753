/**
 * The IPv6 addresses of a dual-stack cluster. They are numbered as its IPv4 addresses: the pods 10.244.1.0/24 are also
 * fd00:10:244:0:1::/80, and the node 10.244.0.11 is also fd00:10:244::11. All are in one /64, because Docker gives out no
 * addresses beyond.
 */
import type { NodeLayout } from './layout.ts'

export const IP_FAMILIES = ['ipv4', 'dual'] as const
export type IpFamilies = (typeof IP_FAMILIES)[number]

export const NODE_MASK_SIZE_V6 = 80
export const SERVICE_CIDR_V6 = 'fd00:10:96::/112'

export function clusterCidrV6(subnet: string): string {
  const [a, b] = subnet.split('.')
  return `fd00:${a}:${b}::/64`
}

export function nodeNetworkV6({ ip, podCidr }: NodeLayout): { readonly ip: string; readonly podCidr: string } {
  const [a, b, node] = podCidr.split('.')
  const isLoopback = ip.startsWith('127.')
  return {
    ip: isLoopback ? '::1' : `fd00:${a}:${b}::${ip.split('.')[3]}`,
    podCidr: `fd00:${a}:${b}:0:${node}::/${NODE_MASK_SIZE_V6}`,
  }
}
