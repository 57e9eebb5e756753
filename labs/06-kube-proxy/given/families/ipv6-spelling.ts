/**
 * Rules for IPv6 are those for IPv4 with other addresses, and with a few words that differ. They are made in the words
 * of IPv4, and translated here, on their way into the kernel and out of it again.
 *
 * Source: ip6tables(8), ip6tables-extensions(8), nft(8).
 */
import type { NftApplier } from '#kit/contracts/nft-table.ts'
import type { RuleApplier } from '#kit/contracts/proxy-rules.ts'

/** In the words of IPv4, "/32" is one address. So the length of an IPv6 range with 32 bits is written as "/032". */
export function markRange(range: string): string {
  return range.replace(/(:.*)\/32$/, '$1/032').replace(/(:.*)\/128$/, '$1/32')
}

/** Takes rules in the words of `iptables`, for an applier that calls `ip6tables`. */
export function inIp6tables(applier: RuleApplier): RuleApplier {
  return {
    onReset: (callback) => applier.onReset(callback),
    save: async () => fromIp6tables(await applier.save()),
    restore: (text) => applier.restore(toIp6tables(text)),
  }
}

const TO_NODE_PORTS = '-m comment --comment "kubernetes service nodeports;'

const WHOLE_IPV4 = '--mask 255.255.255.255'
const WHOLE_IPV6 = '--mask ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff'

/** The replies of REJECT. IPv6 has none for an unknown protocol. */
const REPLIES = [
  ['icmp-port-unreachable', 'icmp6-port-unreachable'],
  ['icmp-proto-unreachable', 'icmp6-port-unreachable'],
  ['icmp-net-unreachable', 'icmp6-no-route'],
  ['icmp-host-unreachable', 'icmp6-addr-unreachable'],
  ['icmp-net-prohibited', 'icmp6-reject-route'],
  ['icmp-host-prohibited', 'icmp6-policy-fail'],
  ['icmp-admin-prohibited', 'icmp6-adm-prohibited'],
] as const
const REPLY = /(?<=--reject-with )\S+/g

/**
 * Whatever spelling of a rule the tests of the steps accept, the result means the same to
 * `ip6tables`.
 */
export function toIp6tables(text: string): string {
  return (
    text
      .replaceAll('127.0.0.0/8', '::1/128')
      // Node ports answer on 127.0.0.1, but the kernel cannot do this for IPv6.
      .replaceAll(TO_NODE_PORTS, `! -d ::1/128 ${TO_NODE_PORTS}`)
      .replace(REPLY, (reply) => REPLIES.find(([ipv4]) => ipv4 === reply)?.[1] ?? reply)
      .replaceAll(WHOLE_IPV4, WHOLE_IPV6)
      .replace(/--(?:source|src) /g, '-s ')
      .replace(/--(?:destination|dst) /g, '-d ')
      .replace(/(-[sd] "?[\da-f]*:[\da-f:]*)\/32\b/g, '$1/128')
      .replace(/(-[sd] "?[\da-f]*:[\da-f:]*)\/032\b/g, '$1/32')
      .replace(/((?:--to-destination|--to|->) )([\da-f:]+):(\d+)/g, '$1[$2]:$3')
  )
}

export function fromIp6tables(text: string): string {
  return text
    .replaceAll(`! -d ::1/128 ${TO_NODE_PORTS}`, TO_NODE_PORTS)
    .replaceAll(' ::1/128', ' 127.0.0.0/8')
    .replace(REPLY, (reply) => REPLIES.find(([, ipv6]) => ipv6 === reply)?.[0] ?? reply)
    .replaceAll(WHOLE_IPV6, WHOLE_IPV4)
    .replace(/(-[sd] [\da-f]*:[\da-f:]*)\/32\b/g, '$1/032')
    .replace(/(-[sd] [\da-f]*:[\da-f:]*)\/128\b/g, '$1/32')
    .replace(/((?:--to-destination|->) )\[([\da-f:]+)\]:(\d+)/g, '$1$2:$3')
}

/** The same for nftables: takes commands for the table `ip kube-proxy`, and writes the table `ip6 kube-proxy`. */
export function inIp6Table(applier: NftApplier): NftApplier {
  return {
    async list() {
      const text = await applier.list()
      return text === undefined ? undefined : fromIp6Table(text)
    },
    apply: (text) => applier.apply(toIp6Table(text)),
  }
}

export function toIp6Table(text: string): string {
  return text
    .replace(/\bip\s+(kube-proxy|saddr|daddr)\b/g, 'ip6 $1')
    .replaceAll('ipv4_addr', 'ipv6_addr')
    .replace(/(:[\da-f]*)\/32\b/g, '$1/128')
    .replace(/(:[\da-f]*)\/032\b/g, '$1/32')
    .replace(/( dnat to )([\da-f:]+):(\d+)/g, '$1[$2]:$3')
}

export function fromIp6Table(text: string): string {
  return text
    .replace(/\bip6 (kube-proxy|saddr|daddr)\b/g, 'ip $1')
    .replaceAll('ipv6_addr', 'ipv4_addr')
    .replace(/(:[\da-f]*)\/32\b/g, '$1/032')
    .replace(/(:[\da-f]*)\/128\b/g, '$1/32')
    .replace(/( dnat to )\[([\da-f:]+)\]:(\d+)/g, '$1$2:$3')
}
