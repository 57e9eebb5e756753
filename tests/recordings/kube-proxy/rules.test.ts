/**
 * Compares our rules with those of kube-proxy 1.32 in 25 situations.
 *
 * Two differences are known and wanted: upstream counts some packets with `nfacct` where the kernel offers it, and has a chain
 * to notice that somebody flushed everything (we read the rules again instead).
 */
import { describe, expect, it } from 'vitest'
import type { EndpointSlice, Service } from '#kit/api/objects.ts'
import type { ServicePortInfo } from '#kit/contracts/proxy.ts'
import { BUILT_IN_CHAINS, type Chains, parseIptablesSave } from '#kit/contracts/proxy-rules.ts'
import { endpointsByServicePort } from '#proxy/endpoints.ts'
import { baseTable } from '#proxy/given/nftables/base-table.ts'
import { parseNftTable } from '#proxy/given/nftables/parse-table.ts'
import { inSpellingOf } from '#proxy/given/nftables/rule-spelling.ts'
import { nodeTable } from '#proxy/given/nftables/table.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { recording } from '../files.ts'

interface Situation {
  readonly objects: readonly (Service | EndpointSlice)[]
  readonly rules: string
}

const situations = Object.entries(recording<Record<string, Situation>>('kube-proxy-iptables.json'))

/** Was there in every situation, without an endpoint. */
const apiServer: ServicePortInfo = {
  name: 'default/kubernetes:https',
  clusterIP: '10.96.0.1',
  port: 443,
  protocol: 'TCP',
  nodePort: 0,
  externalIPs: [],
  loadBalancerIPs: [],
  sourceRanges: [],
  healthCheckNodePort: 0,
  affinitySeconds: 0,
  externalPolicyLocal: false,
  internalPolicyLocal: false,
}

describe('the rules of kube-proxy 1.32', () => {
  it.each(situations)('%s', (_, { objects, rules }) => {
    onlyForOurSolution(6, "upstream's comments, spelling and order of rules")
    const services = objects.filter((object): object is Service => object.kind === 'Service').filter(isOurs)
    const slices = objects.filter((object): object is EndpointSlice => object.kind === 'EndpointSlice')
    const ports = [apiServer, ...services.flatMap(servicePortsOf)]
    const config = { clusterCidr: '10.244.0.0/16', nodeIp: '10.0.0.5' }
    const ours = buildRules(ports, endpointsByServicePort(slices, 'n1'), config)
    const theirs = parseIptablesSave(rules)
    expect(comparable(ours.nat)).toEqual(comparable(theirs.nat))
    expect(comparable(ours.filter)).toEqual(comparable(theirs.filter))
  })
})

function isOurs({ metadata }: Service): boolean {
  return metadata?.labels?.['service.kubernetes.io/service-proxy-name'] === undefined
}

function comparable(chains: Chains): Chains {
  const known = Object.entries(chains).filter(
    ([chain, rules]) => chain !== 'KUBE-PROXY-CANARY' && !(BUILT_IN_CHAINS.includes(chain) && rules.length === 0),
  )
  return Object.fromEntries(
    known.map(([chain, rules]) => [chain, inKnownOrder(chain, rules.filter(counts).map(plain))]),
  )
}

/** Services come in any order in the chain that all of them share; only its last rule must be the last. */
function inKnownOrder(chain: string, rules: readonly string[]): readonly string[] {
  if (chain !== 'KUBE-SERVICES') return rules
  const last = rules.at(-1)?.includes('KUBE-NODEPORTS') ? rules.slice(-1) : []
  return [...rules.slice(0, rules.length - last.length).sort(), ...last]
}

const counts = (rule: string) => !rule.includes('localhost_nps_accepted_pkts')
const plain = (rule: string) => rule.replace(/-m nfacct --nfacct-name +\S+ /, '')

const recorded = Object.entries(recording<Record<string, Situation>>('kube-proxy-nftables.json'))

/** Comments of elements are left out, and the kernel prints times and ranges in its own way. */
describe('the table of kube-proxy 1.32 in nftables mode', () => {
  it.each(recorded)('%s', (_, { objects, rules }) => {
    const services = objects.filter((object): object is Service => object.kind === 'Service').filter(isOurs)
    const slices = objects.filter((object): object is EndpointSlice => object.kind === 'EndpointSlice')
    const ports = [apiServer, ...services.flatMap(servicePortsOf)]
    const config = { clusterCidr: '10.244.0.0/16', nodeIp: '10.0.0.5' }
    const ours = nodeTable(ports, endpointsByServicePort(slices, 'n1'), config)
    const theirs = parseNftTable(rules)
    const base = parseNftTable(baseTable(config))
    const affinity = Object.fromEntries(Object.keys(ours.affinity).map((set) => [set, {}]))
    const empty = Object.fromEntries(Object.keys(base.maps).map((map) => [map, base.maps[map]!]))
    expect({ ...empty, ...ours.maps, ...affinity }).toEqual(theirs.maps)
    const chains = { ...base.chains, ...ours.chains }
    expect(chains).toEqual(inSpellingOf(chains, theirs.chains))
  })
})
