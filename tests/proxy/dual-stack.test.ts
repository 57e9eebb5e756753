/**
 * kube-proxy and names in a dual-stack cluster. The right rules are those that kube-proxy 1.32.3 writes for the same
 * objects, as `ip6tables-save` and `nft list` print them.
 */
import { expect, it } from 'vitest'
import type { EndpointSlice, NetworkPolicy, Pod, Service, Stored } from '#kit/api/objects.ts'
import { endpointsByServicePort } from '#proxy/endpoints.ts'
import { endpointsOfSlices, serviceRecords } from '#proxy/given/dns/zone.ts'
import { podInFamily, policyInFamily, serviceInFamily, sliceInFamily } from '#proxy/given/families/client-of-family.ts'
import { fromIp6tables, markRange, toIp6Table, toIp6tables } from '#proxy/given/families/ipv6-spelling.ts'
import { nodeTable } from '#proxy/given/nftables/table.ts'
import { podInfoOf } from '#proxy/given/policies/pod-info.ts'
import { inSpellingOf } from '#proxy/given/rule-spelling.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { isolationOf } from '#proxy/policies/isolation.ts'
import { policyRules } from '#proxy/policies/policy-rules.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

const web: Service = {
  metadata: { namespace: 'default', name: 'web' },
  spec: {
    type: 'NodePort',
    clusterIP: '10.96.5.1',
    clusterIPs: ['10.96.5.1', 'fd00:10:96::51'],
    externalIPs: ['192.0.2.9', 'FD00:9::9'],
    ports: [{ name: 'http', port: 80, nodePort: 30080 }],
  },
}
const idle: Service = {
  metadata: { namespace: 'default', name: 'idle' },
  spec: { clusterIP: 'fd00:10:96::52', clusterIPs: ['fd00:10:96::52'], ports: [{ port: 53, protocol: 'UDP' }] },
}
const sliceOf = (addressType: string, ...addresses: string[]): EndpointSlice => ({
  metadata: { namespace: 'default', name: addressType, labels: { 'kubernetes.io/service-name': 'web' } },
  addressType,
  ports: [{ name: 'http', port: 8080 }],
  endpoints: addresses.map((address) => ({ addresses: [address] })),
})
const slices = [sliceOf('IPv4', '10.244.1.5', '10.244.2.6'), sliceOf('IPv6', 'fd00:10:244:1::5', 'fd00:10:244:2::6')]

const SUBNETS = { IPv4: '10.244.0.0/16', IPv6: 'fd00:10:244::/56' }

function seenBy(family: 'IPv4' | 'IPv6') {
  const ports = [web, idle].flatMap((service) => servicePortsOf(serviceInFamily(service, family)))
  const ours = slices.map((slice) => sliceInFamily(slice, family))
  return [ports, endpointsByServicePort(ours, 'n1'), { clusterCidr: SUBNETS[family] }] as const
}

function rulesFor(family: 'IPv4' | 'IPv6') {
  const { nat, filter } = buildRules(...seenBy(family))
  const linesOf = (chains: typeof nat) =>
    Object.entries(chains).flatMap(([chain, rules]) => rules.map((rule) => `-A ${chain} ${rule}`))
  return { nat: linesOf(nat), filter: linesOf(filter) }
}

const upstream = `
-A KUBE-EXT-CDGGSHYLG3RE2FKL -m comment --comment "masquerade traffic for default/web:http external destinations" -j KUBE-MARK-MASQ
-A KUBE-EXT-CDGGSHYLG3RE2FKL -j KUBE-SVC-CDGGSHYLG3RE2FKL
-A KUBE-NODEPORTS -p tcp -m comment --comment "default/web:http" -m tcp --dport 30080 -j KUBE-EXT-CDGGSHYLG3RE2FKL
-A KUBE-SEP-6ZOFA47G267YHYAZ -s fd00:10:244:2::6/128 -m comment --comment "default/web:http" -j KUBE-MARK-MASQ
-A KUBE-SEP-6ZOFA47G267YHYAZ -p tcp -m comment --comment "default/web:http" -m tcp -j DNAT --to-destination [fd00:10:244:2::6]:8080
-A KUBE-SEP-VQWBXALWTGJK2BTN -s fd00:10:244:1::5/128 -m comment --comment "default/web:http" -j KUBE-MARK-MASQ
-A KUBE-SEP-VQWBXALWTGJK2BTN -p tcp -m comment --comment "default/web:http" -m tcp -j DNAT --to-destination [fd00:10:244:1::5]:8080
-A KUBE-SERVICES -d fd00:10:96::51/128 -p tcp -m comment --comment "default/web:http cluster IP" -m tcp --dport 80 -j KUBE-SVC-CDGGSHYLG3RE2FKL
-A KUBE-SERVICES -d fd00:9::9/128 -p tcp -m comment --comment "default/web:http external IP" -m tcp --dport 80 -j KUBE-EXT-CDGGSHYLG3RE2FKL
-A KUBE-SERVICES ! -d ::1/128 -m comment --comment "kubernetes service nodeports; NOTE: this must be the last rule in this chain" -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS
-A KUBE-SVC-CDGGSHYLG3RE2FKL ! -s fd00:10:244::/56 -d fd00:10:96::51/128 -p tcp -m comment --comment "default/web:http cluster IP" -m tcp --dport 80 -j KUBE-MARK-MASQ
-A KUBE-SVC-CDGGSHYLG3RE2FKL -m comment --comment "default/web:http -> [fd00:10:244:1::5]:8080" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-VQWBXALWTGJK2BTN
-A KUBE-SVC-CDGGSHYLG3RE2FKL -m comment --comment "default/web:http -> [fd00:10:244:2::6]:8080" -j KUBE-SEP-6ZOFA47G267YHYAZ
`
const REFUSAL =
  '-A KUBE-SERVICES -d fd00:10:96::52/128 -p udp -m comment --comment "default/idle has no endpoints" -m udp --dport 53 -j REJECT --reject-with icmp6-port-unreachable'

it('the rules of a Service are those of ip6tables for its second address', () => {
  onlyForOurSolution(6, "upstream's comments, spelling and order of rules")
  const { nat, filter } = rulesFor('IPv6')
  const ofServices = /^-A KUBE-(EXT|NODEPORTS|SEP|SERVICES|SVC)/
  expect(
    nat
      .filter((line) => ofServices.test(line))
      .map(toIp6tables)
      .sort(),
  ).toEqual(upstream.trim().split('\n').sort())
  expect(filter.map(toIp6tables)).toContain(REFUSAL)
})

it('the table of nftables has the same chains and elements', () => {
  const { maps, chains } = nodeTable(...seenBy('IPv6'))
  const service = 'service-SUSTUHLJ-default/web/tcp/http'
  const one = 'endpoint-HE2HNQNF-default/web/tcp/http__fd00.10.244.1..5/8080'
  const two = 'endpoint-5NFNPKWN-default/web/tcp/http__fd00.10.244.2..6/8080'
  const translated = Object.entries(chains).map(([chain, rules]) => [chain, rules.map(toIp6Table)])
  expect(Object.fromEntries(translated)).toEqual({
    [one]: ['ip6 saddr fd00:10:244:1::5 jump mark-for-masquerade', 'meta l4proto tcp dnat to [fd00:10:244:1::5]:8080'],
    [two]: ['ip6 saddr fd00:10:244:2::6 jump mark-for-masquerade', 'meta l4proto tcp dnat to [fd00:10:244:2::6]:8080'],
    [service]: [
      'ip6 daddr fd00:10:96::51 tcp dport 80 ip6 saddr != fd00:10:244::/56 jump mark-for-masquerade',
      `numgen random mod 2 vmap { 0 : goto ${one}, 1 : goto ${two} }`,
    ],
    'external-SUSTUHLJ-default/web/tcp/http': ['jump mark-for-masquerade', `goto ${service}`],
  })
  expect(maps['service-ips']).toEqual({
    'fd00:9::9 . tcp . 80': 'goto external-SUSTUHLJ-default/web/tcp/http',
    'fd00:10:96::51 . tcp . 80': `goto ${service}`,
  })
  expect(maps['no-endpoint-services']).toEqual({ 'fd00:10:96::52 . udp . 53': 'goto reject-chain' })
})

it('the rules for IPv4 have nothing of IPv6', () => {
  const { nat, filter } = rulesFor('IPv4')
  expect(nat.join('\n')).toContain('-d 10.96.5.1/32')
  expect([...nat, ...filter].join('\n')).not.toContain('fd00')
})

it('rules that were read from the kernel are equal to the wanted ones', () => {
  const { nat, filter } = rulesFor('IPv6')
  const range = `-A KUBE-FW-X -s ${markRange('2001:db8::/32')} -j KUBE-EXT-X`
  expect(toIp6tables(range)).toBe('-A KUBE-FW-X -s 2001:db8::/32 -j KUBE-EXT-X')
  for (const line of [...nat, ...filter, range]) {
    const rule = line.replace(/^-A \S+ /, '')
    expect(readBack(rule, toIp6tables(rule))).toBe(rule)
  }
})

/** The present rule as kube-proxy compares it with the wanted one, if `ip6tables-save` has printed this text. */
function readBack(wanted: string, printed: string): string | undefined {
  const inNat = (rule: string) => ({ nat: { KUBE: [rule] }, filter: {} })
  return inSpellingOf(inNat(wanted), inNat(fromIp6tables(printed))).nat.KUBE?.[0]
}

it.each([
  ['--source fd00::5/32 ! --dst fd00::6/32', '-s fd00::5/128 ! -d fd00::6/128'],
  ['--src 2001:db8::/032 --destination fd00::1/32', '-s 2001:db8::/32 -d fd00::1/128'],
  ['-j REJECT --reject-with icmp-admin-prohibited', '-j REJECT --reject-with icmp6-adm-prohibited'],
  ['-j REJECT --reject-with icmp-host-unreachable', '-j REJECT --reject-with icmp6-addr-unreachable'],
  ['-m recent --set --mask 255.255.255.255', '-m recent --set --mask ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff'],
])('"%s" is translated for ip6tables, and recognised when it is read', (rule, translated) => {
  expect(toIp6tables(rule)).toBe(translated)
  expect(readBack(rule, translated)).toBe(rule)
})

it('an address without a length is the one that the kernel prints with /128, and no other', () => {
  expect(readBack('-s fd00::5', '-s fd00::5/128')).toBe('-s fd00::5')
  expect(readBack('-s fd00::5', '-s fd00::/32')).not.toBe('-s fd00::5')
  const dnat = '-p tcp -j DNAT --to-destination'
  expect(readBack(`${dnat} fd00::5:80`, `${dnat} [fd00::6]:80`)).toBe(`${dnat} fd00::6:80`)
})

it('a command of nft goes to the table for IPv6, whatever white space it has', () => {
  expect(toIp6Table('add chain ip  kube-proxy A')).toBe('add chain ip6 kube-proxy A')
})

it('a range of 32 bits in a NetworkPolicy does not look like one address', () => {
  const ruleWith = (cidr: string) => ({ from: [{ ipBlock: { cidr } }] })
  const { spec } = policyInFamily({ spec: { podSelector: {}, ingress: [ruleWith('2001:db8::/32')] } }, 'IPv6')
  expect(spec?.ingress).toEqual([ruleWith('2001:db8::/032')])
})

it('the name of a Service has both addresses', () => {
  const records = serviceRecords(web, undefined, 'cluster.local').filter(({ type }) => type !== 'SRV')
  expectSameItems(records, [
    { name: 'web.default.svc.cluster.local', type: 'A', data: '10.96.5.1' },
    { name: '1.5.96.10.in-addr.arpa', type: 'PTR', data: 'web.default.svc.cluster.local' },
    { name: 'web.default.svc.cluster.local', type: 'AAAA', data: 'fd00:10:96::51' },
    {
      name: '1.5.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.0.6.9.0.0.0.1.0.0.0.0.d.f.ip6.arpa',
      type: 'PTR',
      data: 'web.default.svc.cluster.local',
    },
  ])
})

it('the name of a headless Service has the addresses of both families, but only of endpoints that are ready', () => {
  const headless: Service = { ...web, spec: { clusterIP: 'None' } }
  const stopped = {
    ...sliceOf('IPv4', '10.244.1.9'),
    endpoints: [{ addresses: ['10.244.1.9'], conditions: { ready: false } }],
  }
  const endpoints = endpointsOfSlices([stopped, ...slices] as Stored<EndpointSlice>[])
  const records = serviceRecords(headless, endpoints.get('default/web'), 'cluster.local')
  const of = (name: string) => records.filter((record) => record.name === name).map(({ type, data }) => [type, data])
  expectSameItems(of('web.default.svc.cluster.local'), [
    ['A', '10.244.1.5'],
    ['A', '10.244.2.6'],
    ['AAAA', 'fd00:10:244:1::5'],
    ['AAAA', 'fd00:10:244:2::6'],
  ])
  expect(of('fd00-10-244-1--5.web.default.svc.cluster.local')).toEqual([['AAAA', 'fd00:10:244:1::5']])
})

it('a NetworkPolicy allows the addresses of the same family', () => {
  const [web, client]: Pod[] = ['10.244.1.5,fd00:10:244:1::5', '10.244.2.6,FD00:10:244:2::6'].map((ips, i) => ({
    metadata: { namespace: 'default', name: `pod-${i}`, labels: { app: i === 0 ? 'web' : 'client' } },
    status: { podIP: ips.split(',')[0]!, podIPs: ips.split(',').map((ip) => ({ ip })) },
  }))
  const from = [
    { podSelector: { matchLabels: { app: 'client' } } },
    { ipBlock: { cidr: '192.0.2.0/24' } },
    { ipBlock: { cidr: '2001:db8::/32', except: ['2001:db8:8000::/33'] } },
  ]
  const policy: NetworkPolicy = {
    metadata: { namespace: 'default', name: 'only-clients' },
    spec: { podSelector: { matchLabels: { app: 'web' } }, policyTypes: ['Ingress'], ingress: [{ from }] },
  }
  const allowed = (family: 'IPv4' | 'IPv6') => {
    const pods = [web!, client!].map((pod) => podInfoOf(podInFamily(pod, family))!)
    const isolation = isolationOf(pods[0]!, [policyInFamily(policy, family)], pods, { default: {} })
    const { filter = {} } = policyRules(pods[0]!, isolation)
    const lines = Object.values(filter)
      .flat()
      .map((rule) => toIp6tables(`-A X ${rule}`))
    return lines.flatMap((line) => / -s (\S+) -j RETURN/.exec(line)?.[1] ?? [])
  }
  expect(allowed('IPv4')).toEqual(['10.244.2.6/32', '192.0.2.0/24'])
  expect(allowed('IPv6')).toEqual(['fd00:10:244:2::6/128', '2001:db8::/33'])
})
