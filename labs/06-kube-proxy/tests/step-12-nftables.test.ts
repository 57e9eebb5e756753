/** Step 6.12 ★: Services in maps of nftables. */
import { describe, expect } from 'vitest'
import type { NftTable } from '#kit/contracts/nft-table.ts'
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { nftEndpointChain } from '#proxy/given/nftables/chain-names.ts'
import { applyNft } from '#proxy/given/nftables/nft-commands.ts'
import { withNftSpaces } from '#proxy/given/nftables/rule-spelling.ts'
import { nftChanges, numberedChoice, serviceTable } from '#proxy/nftables.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { config, DNS, endpoint, otherConfig, servicePort, THREE, TWO } from './fixtures.ts'
import { describeService } from './packets.ts'

const source = 'pkg/proxy/nftables/proxier.go (writeServiceToEndpointRules)'
const service = servicePort()

/** Each number that `numgen` can give in this rule leads to another one of the endpoints. */
function expectChoice(text: string, of: ServicePortInfo, endpoints: readonly EndpointInfo[]): void {
  const rule = withNftSpaces(text)
  const [, modulus, list = ''] = /^numgen random mod (\d+) vmap \{ (.*) \}$/.exec(rule) ?? []
  expect(modulus, `the rule has another form: ${rule}`).toBeDefined()
  const byNumber = new Map(list.split(', ').map((choice) => choice.split(' : ') as [string, string]))
  expect(list.split(', '), 'elements of the map').toHaveLength(endpoints.length)
  expect(Number(modulus), 'the modulus').toBe(endpoints.length)
  expectSameItems(
    endpoints.map((_, number) => byNumber.get(String(number))),
    endpoints.map((each) => `goto ${nftEndpointChain(of, each)}`),
  )
}

describe('choosing an endpoint', () => {
  labTest(
    'each number leads to an endpoint, and each endpoint has one number',
    {
      scenario: 'A Service has three endpoints, or one, or five.',
      rule: 'The random numbers go from 0 to the modulus minus 1. A number without an endpoint would lose connections.',
      source,
    },
    () => {
      const five = [1, 2, 3, 4, 5].map((n) => endpoint(`10.244.1.${n}`, { port: 9000 + n }))
      for (const [endpoints, of] of [
        [THREE, service],
        [THREE.slice(2), service],
        [five, DNS],
      ] as const) {
        noteInput(`${describeService(of)}, endpoints: ${endpoints.length}`)
        expectChoice(numberedChoice(of, endpoints), of, endpoints)
      }
    },
  )
})

describe('the map of the Services', () => {
  labTest(
    'has an element for the address, the protocol and the port',
    {
      scenario: 'Services have different addresses, protocols and ports.',
      rule: 'The key is "address . protocol . port", with the protocol in small letters. The verdict is "goto", and the chain.',
      source,
    },
    () => {
      const rows = [
        [service, 'A', '10.96.5.1 . tcp . 80'],
        [DNS, 'B', '10.96.0.10 . udp . 53'],
        [servicePort({ protocol: 'SCTP' }), 'C', '10.96.5.1 . sctp . 80'],
      ] as const
      for (const [each, chain, key] of rows) {
        noteInput(`${describeService(each)}, chain ${chain}`)
        expect(serviceTable(each, chain, THREE, config).maps).toEqual({ 'service-ips': { [key]: `goto ${chain}` } })
      }
    },
  )

  labTest(
    'leads to a chain that masquerades and then chooses',
    {
      scenario: 'A TCP Service has the chain A, and a UDP Service in another cluster the chain B.',
      rule: "The first rule marks traffic to the Service's address, protocol and port, unless it comes from config.clusterCidr. The second rule chooses.",
      source,
    },
    () => {
      const rows = [
        [service, 'A', THREE, config, 'ip daddr 10.96.5.1 tcp dport 80 ip saddr != 10.244.0.0/16'],
        [DNS, 'B', TWO, otherConfig, 'ip daddr 10.96.0.10 udp dport 53 ip saddr != 172.20.0.0/16'],
      ] as const
      for (const [each, chain, endpoints, settings, matches] of rows) {
        noteInput(`${describeService(each)}, chain ${chain}, pods in ${settings.clusterCidr}`)
        const { chains } = serviceTable(each, chain, endpoints, settings)
        expect(Object.keys(chains), 'the chains').toEqual([chain])
        const rules = chains[chain]!.map(withNftSpaces)
        expect(rules[0], 'the first rule').toBe(`${matches} jump mark-for-masquerade`)
        expect(rules.length, 'the number of rules').toBe(2)
        expectChoice(rules[1]!, each, endpoints)
      }
    },
  )
})

describe('the changes', () => {
  const KEYS = ['10.96.5.1 . tcp . 80', '10.96.5.2 . tcp . 80'] as const
  const empty: NftTable = deepFreeze({ maps: {}, chains: {} })
  const first: NftTable = deepFreeze({
    maps: { 'service-ips': { [KEYS[0]]: 'goto service-A' }, 'cluster-ips': { '10.96.5.1': '' } },
    chains: {
      'service-A': ['numgen random mod 1 vmap { 0 : goto endpoint-1 }'],
      'endpoint-1': ['meta l4proto tcp dnat to 10.244.1.5:80'],
    },
  })
  const both: NftTable = deepFreeze({
    maps: {
      'service-ips': { ...first.maps['service-ips'], [KEYS[1]]: 'goto service-B' },
      'cluster-ips': { '10.96.5.1': '', '10.96.5.2': '' },
    },
    chains: {
      ...first.chains,
      'service-B': ['numgen random mod 1 vmap { 0 : goto endpoint-2 }'],
      'endpoint-2': ['meta l4proto tcp dnat to 10.244.1.6:80'],
    },
  })
  /** Empty maps and missing maps are the same. */
  const filled = ({ maps, chains }: NftTable) => ({
    maps: Object.fromEntries(Object.entries(maps).filter(([, elements]) => Object.keys(elements).length > 0)),
    chains,
  })

  labTest(
    'turn any table into any other one',
    {
      scenario: 'Services come, and go again.',
      rule: 'The kernel accepts each command in its turn, and the result is the wanted table.',
      source: 'nft(8)',
    },
    () => {
      const names = ({ chains }: NftTable) => `[${Object.keys(chains).join(', ')}]`
      const tables = [empty, first, both, first, empty, both, empty]
      let present = empty
      for (const wanted of tables) {
        noteInput(`From ${names(present)} to ${names(wanted)}`)
        present = applyNft(present, nftChanges(present, wanted))
        expect(filled(present)).toEqual(filled(wanted))
      }
    },
  )

  labTest(
    'delete chains that lead to each other',
    {
      scenario: 'A Service with a node port is deleted. The chain for its node port leads to the chain of the Service.',
      rule: 'The kernel accepts each command in its turn, in whatever order the chains come.',
      source: 'nft(8)',
    },
    () => {
      const nodePort = ['external-A', ['jump mark-for-masquerade', 'goto service-A']] as const
      const chains = Object.entries(first.chains)
      for (const order of [
        [...chains, nodePort],
        [nodePort, ...chains],
      ]) {
        const present: NftTable = deepFreeze({ maps: first.maps, chains: Object.fromEntries(order) })
        noteInput({ 'deleted, and then added again': present })
        expect(filled(applyNft(present, nftChanges(present, empty)))).toEqual(empty)
        expect(filled(applyNft(empty, nftChanges(empty, present)))).toEqual(present)
      }
    },
  )

  labTest(
    'name only what is different',
    {
      scenario: 'There is one Service, and a second one is created. Then nothing changes.',
      rule: 'Commands about the first Service are not needed. Without a difference, the text is empty.',
      source: 'KEP-3866',
    },
    () => {
      expect(nftChanges(both, structuredClone(both))).toBe('')
      const text = nftChanges(first, both)
      expect(['service-A', 'endpoint-1', '10.96.5.1'].filter((part) => text.includes(part))).toEqual([])
      noteInput('The second Service is deleted')
      const back = nftChanges(both, first)
      expect(['service-A', 'endpoint-1', '10.96.5.1'].filter((part) => back.includes(part))).toEqual([])
    },
  )

  labTest(
    'replace the rules of a chain that has changed',
    {
      scenario: 'The chain of an endpoint stays, but its rule has another address now.',
      rule: 'Afterwards, a chain has exactly the wanted rules.',
      source: 'nft(8)',
    },
    () => {
      const chains = { ...first.chains, 'endpoint-1': ['meta l4proto tcp dnat to 10.244.1.9:80'] }
      const moved: NftTable = deepFreeze({ ...first, chains })
      noteInput({ present: first.chains, wanted: chains })
      expect(applyNft(first, nftChanges(first, moved)).chains).toEqual(chains)
      noteRule('A chain has changed unless it has the same rules in the same order. A chain without rules exists, too.')
      const versions = [undefined, [], ['counter'], ['counter', 'accept'], ['accept', 'counter']]
      const tableOf = (rules?: string[]) => deepFreeze<NftTable>({ maps: {}, chains: rules ? { A: rules } : {} })
      for (const present of versions.map(tableOf)) {
        for (const wanted of versions.map(tableOf)) {
          noteInput({ present: present.chains, wanted: wanted.chains })
          expect(applyNft(present, nftChanges(present, wanted)).chains).toEqual(wanted.chains)
        }
      }
    },
  )

  labTest(
    'may give a key another verdict, and a chain other rules',
    {
      scenario:
        'The Service A loses its endpoint, so its address leads to another chain. The rules of that chain change, too.',
      rule: 'The kernel accepts each command in its turn. Afterwards, each key has the wanted verdict.',
      source: 'nft(8)',
    },
    () => {
      const other: NftTable = deepFreeze({
        maps: { ...both.maps, 'service-ips': { ...both.maps['service-ips'], [KEYS[0]]: 'goto service-B' } },
        chains: {
          'service-B': ['numgen random mod 1 vmap { 0 : goto endpoint-1 }'],
          'endpoint-1': first.chains['endpoint-1']!,
        },
      })
      noteInput({ present: both, wanted: other })
      expect(filled(applyNft(both, nftChanges(both, other)))).toEqual(filled(other))
      noteRule(
        'Each map has its own elements, even if their keys are the same. Elements may change while all chains stay.',
      )
      const inMap = (map: string): NftTable =>
        deepFreeze({ chains: first.chains, maps: { [map]: first.maps['service-ips']! } })
      noteInput('An element moves from service-ips to firewall-ips')
      const moved = applyNft(inMap('service-ips'), nftChanges(inMap('service-ips'), inMap('firewall-ips')))
      expect(filled(moved)).toEqual(inMap('firewall-ips'))
    },
  )
})
