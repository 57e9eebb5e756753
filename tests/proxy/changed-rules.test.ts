/** A change of one Service among many only compares and writes its own rules. Many new chains are written in groups. */
import { expect, it } from 'vitest'
import type { EndpointSlice, Service, Stored } from '#kit/api/objects.ts'
import { mergeRules, NO_RULES } from '#kit/contracts/proxy-rules.ts'
import { isServiceChain } from '#proxy/given/chain-names.ts'
import { textsBetween, whatCanDiffer } from '#proxy/given/changed-rules.ts'
import { Fragments } from '#proxy/given/fragments.ts'
import { restoreInto } from '#proxy/given/iptables-restore.ts'
import * as nft from '#proxy/given/nftables/changed-table.ts'
import { applyNft } from '#proxy/given/nftables/nft-commands.ts'
import { mergeTables, type NodeTable, nodeTable } from '#proxy/given/nftables/table.ts'
import { type Fragment, rulesOfNode, rulesPerService } from '#proxy/given/rules.ts'
import { type ServiceState, ServiceStates } from '#proxy/given/service-states.ts'

const config = { clusterCidr: '10.244.0.0/16' }
const service = (name: string, spec: Service['spec'] = {}) =>
  ({
    metadata: { namespace: 'default', name },
    spec: { clusterIP: '10.96.0.1', ports: [{ port: 80 }], ...spec },
  }) as unknown as Stored<Service>
const slice = (name: string, ...ips: string[]) =>
  ({
    metadata: { namespace: 'default', name: `${name}-1`, labels: { 'kubernetes.io/service-name': name } },
    addressType: 'IPv4',
    ports: [{ port: 8080 }],
    endpoints: ips.map((ip) => ({ addresses: [ip] })),
  }) as unknown as Stored<EndpointSlice>

const rulesOf = ({ ports, endpoints, near }: ServiceState): Fragment => {
  const fail = (_: unknown, error: unknown) => {
    throw error
  }
  return mergeRules(...rulesPerService(ports, endpoints, config, fail, near).map(({ rules }) => rules))
}
const tableOf = ({ ports, endpoints, near }: ServiceState) => nodeTable(ports, endpoints, config, near)

function setUp(count: number) {
  const states = new ServiceStates('node-1', () => {})
  const rules = new Fragments<Fragment>()
  const tables = new Fragments<NodeTable>()
  const update = () => {
    const changed = states.update(undefined)
    for (const [key, state] of changed) {
      rules.set(key, state && rulesOf(state))
      tables.set(key, state && tableOf(state))
    }
    return [...changed.keys()]
  }
  const ip = (i: number) => `${i >> 8}.${i & 255}`
  for (let i = 0; i < count; i++) {
    states.serviceHandlers.added?.(service(`s${i}`, { clusterIP: `10.96.${ip(i)}` }))
    states.sliceHandlers.added?.(slice(`s${i}`, `10.244.${ip(i)}`, `10.245.${ip(i)}`))
  }
  rules.set('', rulesOfNode())
  update()
  return { states, rules, tables, update }
}

it('a changed endpoint concerns only the chains of its Service', () => {
  const { states, rules, tables, update } = setUp(5)
  rules.allWritten()
  tables.allWritten()
  states.sliceHandlers.updated?.(slice('s3', '10.244.0.3'), slice('s3', '10.244.0.3', '10.245.0.3'))
  expect(update()).toEqual(['default/s3'])
  const { present, wanted } = whatCanDiffer(rules)
  expect([present, wanted].map(({ nat }) => Object.keys(nat).length)).toEqual([3, 2])
  const table = nft.whatCanDiffer(tables)
  expect([table.present, table.wanted].map(({ chains }) => Object.keys(chains).length)).toEqual([3, 2])
  expect(update()).toEqual([])
})

it('what is written after any change is what is wanted', () => {
  const { states, rules, tables, update } = setUp(4)
  let [inKernel, table] = [NO_RULES, { maps: {}, chains: {} } as NodeTable]
  const written = () => {
    update()
    const { present, wanted } = whatCanDiffer(rules)
    for (const text of textsBetween(present, wanted)) inKernel = restoreInto(inKernel, text)
    const { present: before, wanted: after } = nft.whatCanDiffer(tables)
    for (const text of nft.textsBetween({ ...before, affinity: {} }, { ...after, affinity: {} }))
      table = { ...applyNft(table, text), affinity: {} }
    rules.allWritten()
    tables.allWritten()
    const { nat } = mergeRules(...rules.after)
    expect(inKernel.nat).toMatchObject(nat)
    expect(Object.keys(inKernel.nat).filter(isServiceChain).sort()).toEqual(
      Object.keys(nat).filter(isServiceChain).sort(),
    )
    expect(inKernel.nat['KUBE-SERVICES']).toEqual(nat['KUBE-SERVICES'])
    const { maps, chains } = mergeTables(tables.after)
    expect(table.chains).toEqual(chains)
    expect(table.maps['service-ips'] ?? {}).toEqual(maps['service-ips'] ?? {})
  }
  written()
  // Two Services with the same external address: when one is gone, the other keeps it.
  const shared = { externalIPs: ['192.0.2.9'] }
  states.serviceHandlers.added?.(service('s1', { ...shared, clusterIP: '10.96.0.1' }))
  written()
  states.serviceHandlers.added?.(service('s2', { ...shared, clusterIP: '10.96.0.2' }))
  written()
  states.serviceHandlers.deleted?.(service('s2'))
  written()
  states.sliceHandlers.deleted?.(slice('s0'))
  written()
  for (const name of ['s0', 's1', 's3']) states.serviceHandlers.deleted?.(service(name))
  written()
})

it('many new chains are written in groups, before the rules that lead to them', () => {
  const names = Array.from({ length: 5_001 }, (_, i) => `KUBE-SEP-${i}`)
  const chains = {
    'KUBE-SVC-A': names.map((name) => `-j ${name}`),
    ...Object.fromEntries(names.map((name) => [name, ['-j RETURN']])),
  }
  const wanted = { nat: { ...chains, OUTPUT: ['-j KUBE-SVC-A'] }, filter: {} }
  const texts = textsBetween(NO_RULES, wanted)
  expect(texts).toHaveLength(5)
  expect(texts.at(-1)).toBe('*nat\n-A OUTPUT -j KUBE-SVC-A\nCOMMIT\n')
  expect(texts.reduce(restoreInto, NO_RULES).nat).toMatchObject(wanted.nat)

  const nothing = { maps: {}, chains: {}, affinity: {} }
  const table = { ...nothing, maps: { 'service-ips': { a: 'goto KUBE-SVC-A' } }, chains }
  const nftTexts = nft.textsBetween(nothing, table)
  expect(nftTexts).toHaveLength(5)
  expect(nftTexts.at(-1)).toBe('add element ip kube-proxy service-ips { a : goto KUBE-SVC-A }\n')
})
