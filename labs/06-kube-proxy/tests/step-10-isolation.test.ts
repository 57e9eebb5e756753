/** Step 6.10 ★: which traffic NetworkPolicies allow. */
import { describe, expect } from 'vitest'
import type { NetworkPolicy } from '#kit/api/objects.ts'
import type { AllowedTraffic, Isolation } from '#kit/contracts/network-policy.ts'
import { addressesIn } from '#proxy/given/policies/cidr.ts'
import * as isolationModule from '#proxy/policies/isolation.ts'
import { combinations } from '#testing/all-inputs.ts'
import { describeValue, inAnyOrder } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { db, NAMESPACES, PODS, pod, policy, stranger, web } from './policy-fixtures.ts'

const { isolationOf, peerAddresses } = withFrozenInputs(isolationModule)

const source = 'staging/src/k8s.io/api/networking/v1/types.go (NetworkPolicySpec, NetworkPolicyPeer)'
const app = (name: string) => ({ matchLabels: { app: name } })
const team = (name: string) => ({ matchLabels: { team: name } })
const not = (key: string, value: string) => ({ matchExpressions: [{ key, operator: 'NotIn', values: [value] }] })
const WEB = '10.244.1.5/32'
const DB = '10.244.1.6/32'
const STRANGER = '10.244.2.7/32'
const ANYWHERE = '0.0.0.0/0'

/** Order and repetitions make no difference to what is allowed. */
const asSet = (peers: readonly string[]) => inAnyOrder(new Set(peers))

describe('the addresses of a peer', () => {
  function addresses(peer: Parameters<typeof peerAddresses>[0], namespace = 'shop') {
    noteInput({ ...peer, namespace })
    return asSet(peerAddresses(peer, namespace, PODS, NAMESPACES))
  }

  labTest(
    'are those of pods in the same namespace, if there is only a podSelector',
    {
      scenario: 'A policy in "shop" allows `app: web`. There is such a pod in "shop", and one in "blog".',
      rule: 'Without a namespaceSelector, a peer is in the namespace of the policy.',
      source,
    },
    () => {
      expect(addresses({ podSelector: app('web') })).toEqual([WEB])
      expect(addresses({ podSelector: app('web') }, 'blog')).toEqual([STRANGER])
      noteRule('A selector may have matchExpressions. matchesLabelSelector knows them.')
      expect(addresses({ podSelector: not('app', 'web') })).toEqual([DB])
      expect(addresses({ namespaceSelector: not('team', 'a') })).toEqual([STRANGER])
    },
  )

  labTest(
    'are those of all pods in the namespaces that match',
    {
      scenario: 'A policy allows the namespaces with `team: b`, and another one all namespaces.',
      rule: 'A namespaceSelector compares the labels of namespaces. Without a podSelector, all pods there are meant.',
      source,
    },
    () => {
      expect(addresses({ namespaceSelector: team('b') })).toEqual([STRANGER])
      expect(addresses({ namespaceSelector: {} })).toEqual([WEB, DB, STRANGER])
    },
  )

  labTest(
    'need both selectors of one entry',
    {
      scenario: 'One entry has `team: a` for namespaces and `app: web` for pods.',
      rule: 'Both must match. Two entries would mean "or".',
      source,
    },
    () => {
      expect(addresses({ namespaceSelector: team('a'), podSelector: app('web') })).toEqual([WEB])
      expect(addresses({ namespaceSelector: team('b'), podSelector: app('db') })).toEqual([])
      expect(addresses({ namespaceSelector: team('b'), podSelector: app('web') })).toEqual([STRANGER])
      expect(addresses({ namespaceSelector: {}, podSelector: app('web') })).toEqual([WEB, STRANGER])
    },
  )

  labTest(
    'are all pods of the namespace for an empty podSelector',
    {
      scenario: 'A policy in "shop" has the peer `podSelector: {}`.',
      rule: 'An empty selector has no conditions, so everything matches.',
      source,
    },
    () => {
      expect(addresses({ podSelector: {} })).toEqual([WEB, DB])
    },
  )

  labTest(
    'may be a range with exceptions',
    {
      scenario: 'A policy allows 192.0.2.0/24, perhaps except some parts of it.',
      rule: 'The exceptions are not allowed by this entry.',
      source,
    },
    () => {
      expect(addresses({ ipBlock: { cidr: '192.0.2.0/24' } })).toEqual(['192.0.2.0/24'])
      expect(addresses({ ipBlock: { cidr: '192.0.2.0/24', except: ['192.0.2.128/25'] } })).toEqual(['192.0.2.0/25'])
      const except = ['192.0.2.64/26', '192.0.2.192/26']
      expect(addresses({ ipBlock: { cidr: '192.0.2.0/24', except } })).toEqual(['192.0.2.0/26', '192.0.2.128/26'])
    },
  )
})

type Spec = Parameters<typeof policy>[0]
type Peers = Parameters<typeof peerAddresses>[0][] | undefined

/** `allowing` makes a policy for this direction, with one rule for each list of peers. */
const DIRECTIONS = [
  {
    name: 'ingress',
    allowing: (...rules: Peers[]) => policy({ ingress: rules.map((from) => (from ? { from } : {})) }),
  },
  {
    name: 'egress',
    allowing: (...rules: Peers[]) => policy({ policyTypes: ['Egress'], egress: rules.map((to) => (to ? { to } : {})) }),
  },
]
const WEB_PODS = { podSelector: app('web') }
const TEAM_B = { namespaceSelector: team('b') }
const allPortsOf = (...peers: string[]): AllowedTraffic => ({ peers, ports: undefined })

function allows({ peers, ports }: AllowedTraffic, { ip, port }: { ip: string; port: number }): boolean {
  return addressesIn(peers)(ip) && (ports?.some(({ first, last }) => first <= port && port <= last) ?? true)
}

/** Without the namespace and the podSelector, if the policy is for shop/db. */
function describedPolicy({ metadata, spec }: NetworkPolicy): object {
  const isForDb = metadata?.namespace === 'shop' && spec?.podSelector.matchLabels?.app === 'db'
  return isForDb ? { ...spec, podSelector: undefined } : { namespace: metadata?.namespace, ...spec }
}

describe('what a pod may do', () => {
  /** Each allowed pair of a peer and a range of ports. How entries group these pairs makes no difference. */
  function pairsOf(allowed: readonly AllowedTraffic[] | undefined): string[] | 'open' {
    if (!allowed) return 'open'
    const pairs = allowed.flatMap(({ peers, ports }) => {
      const ranges = ports?.map(({ protocol, first, last }) => `${protocol} ${first}-${last}`) ?? ['all ports']
      return peers.flatMap((peer) => ranges.map((range) => `${peer} at ${range}`))
    })
    return asSet(pairs)
  }

  /** The pod is `db`, unless said otherwise. */
  function expectIsolation(policies: readonly NetworkPolicy[], expected: Isolation, of = db, pods = PODS): void {
    noteInput(`Pod ${of.namespace}/${of.name}. Policies: ${describeValue(policies.map(describedPolicy))}`)
    const { ingress, egress } = isolationOf(of, policies, pods, NAMESPACES)
    expect({ ingress: pairsOf(ingress), egress: pairsOf(egress) }).toEqual({
      ingress: pairsOf(expected.ingress),
      egress: pairsOf(expected.egress),
    })
  }

  labTest(
    'is everything, as long as no policy selects it',
    {
      scenario: 'There is no policy, or one that selects another pod, or one in another namespace.',
      rule: 'A pod is open until a policy of its own namespace selects it.',
      source,
    },
    () => {
      expectIsolation([], {})
      expectIsolation([policy({ podSelector: app('web'), policyTypes: ['Ingress', 'Egress'] })], {})
      expectIsolation([policy({ podSelector: not('app', 'db') })], {})
      expectIsolation([policy({ policyTypes: ['Ingress', 'Egress'] }, 'blog')], {})
      expectIsolation([policy({ podSelector: app('web') })], {}, stranger)
    },
  )

  labTest(
    'is nothing in a direction that a policy names without rules',
    {
      scenario: 'The policies have no rules. One is for Ingress, one for Egress, and one selects all pods with `{}`.',
      rule: 'The policy closes the directions in `policyTypes`, and the other direction stays open.',
      source,
    },
    () => {
      expectIsolation([policy({})], { ingress: [] })
      expectIsolation([policy({ policyTypes: ['Egress'] })], { egress: [] })
      expectIsolation([policy({ podSelector: {}, policyTypes: ['Ingress', 'Egress'] })], { ingress: [], egress: [] })
      expectIsolation([policy({ policyTypes: ['Egress'] }), policy({})], { ingress: [], egress: [] })
    },
  )

  labTest(
    'is what any of the policies allows',
    {
      scenario: 'Several policies select the pod, or one policy has several rules.',
      rule: 'What one rule of a policy for this pod allows, no other can take away.',
      source,
    },
    () => {
      for (const { name, allowing } of DIRECTIONS) {
        const expected = { [name]: [allPortsOf(WEB), allPortsOf(STRANGER)] }
        expectIsolation([allowing([WEB_PODS]), allowing([TEAM_B]), allowing()], expected)
        expectIsolation([allowing([WEB_PODS], [TEAM_B])], expected)
        const ofWeb = policy({ ...allowing([TEAM_B]).spec, podSelector: app('web') })
        expectIsolation([ofWeb, allowing([WEB_PODS])], { [name]: [allPortsOf(WEB)] })
      }
    },
  )

  labTest(
    'has several peers in one rule',
    {
      scenario: 'One rule allows all pods of the namespace, and the range 192.0.2.0/24.',
      rule: 'The entries of a list mean "or": `peers` has all addresses of all of them.',
      source,
    },
    () => {
      for (const { name, allowing } of DIRECTIONS) {
        const peers = [{ podSelector: {} }, { ipBlock: { cidr: '192.0.2.0/24' } }]
        expectIsolation([allowing(peers)], { [name]: [allPortsOf(WEB, DB, '192.0.2.0/24')] })
      }
      noteRule('A podSelector alone means pods in the namespace of the policy.')
      const inBlog = policy({ podSelector: {}, ingress: [{ from: [WEB_PODS] }] }, 'blog')
      expectIsolation([inBlog], { ingress: [allPortsOf(STRANGER)] }, stranger)
    },
  )

  labTest(
    'is open to everybody for a rule without peers',
    {
      scenario: 'A rule has no list of peers, an empty one, or peers that match no pod.',
      rule: 'Without a list of peers, or with an empty one, the rule allows all addresses. With peers that match no pod, it allows nobody.',
      source,
    },
    () => {
      for (const { name, allowing } of DIRECTIONS) {
        expectIsolation([allowing(undefined)], { [name]: [allPortsOf(ANYWHERE)] })
        expectIsolation([allowing([])], { [name]: [allPortsOf(ANYWHERE)] })
        expectIsolation([allowing([{ podSelector: app('nobody') }])], { [name]: [allPortsOf()] })
      }
    },
  )

  labTest(
    'is limited to ports',
    {
      scenario: 'The port `http` is 9000 at db, and 8080 at the other pods. No pod has a port `admin`.',
      rule: 'A rule allows its peers only at its own ports. A named port is a port of the pod that is connected to.',
      source,
    },
    () => {
      const special = pod('shop', 'db', '10.244.1.6', { ports: [{ name: 'http', protocol: 'TCP', number: 9000 }] })
      const expectPorts = (spec: Spec, expected: Isolation) =>
        expectIsolation([policy(spec)], expected, special, [web, special, stranger])
      const tcp = (port: number) => ({ protocol: 'TCP', first: port, last: port }) as const
      const http = { ports: [{ port: 'http' }] }
      expectPorts(
        { ingress: [http, { from: [WEB_PODS] }] },
        { ingress: [{ peers: [ANYWHERE], ports: [tcp(9000)] }, allPortsOf(WEB)] },
      )
      const range = { to: [WEB_PODS], ports: [{ port: 5000, endPort: 5010, protocol: 'UDP' }, { port: 80 }] }
      expectPorts(
        { policyTypes: ['Egress'], egress: [range] },
        { egress: [{ peers: [WEB], ports: [{ protocol: 'UDP', first: 5000, last: 5010 }, tcp(80)] }] },
      )
      noteRule('A name that no pod has allows no port. A rule that lists no ports allows all.')
      expectPorts({ ingress: [{ ports: [{ port: 'admin' }] }] }, { ingress: [{ peers: [ANYWHERE], ports: [] }] })
      expectPorts({ ingress: [{ ports: [] }] }, { ingress: [allPortsOf(ANYWHERE)] })
    },
  )

  labTest(
    'reaches each pod only at its own number for a named port',
    {
      scenario:
        'web may connect to the port `http`, which is 9000 at db (10.244.1.6), and 8080 at the stranger (10.244.2.7). 192.0.2.1 is no pod.',
      rule: 'A named port is a port of the one pod that receives the connection. A port with a number is open at all peers.',
      source,
    },
    () => {
      const special = pod('shop', 'db', '10.244.1.6', { ports: [{ name: 'http', protocol: 'TCP', number: 9000 }] })
      const targets = combinations({ ip: ['10.244.1.6', '10.244.2.7', '192.0.2.1'], port: [53, 8080, 9000] })
      function openWith(to: Peers, ports: { port: string | number }[]): string[] {
        noteInput({ to, ports })
        const forWeb = policy({ podSelector: app('web'), policyTypes: ['Egress'], egress: [{ to, ports }] })
        const { egress = [] } = isolationOf(web, [forWeb], [web, special, stranger], NAMESPACES)
        const open = [...targets].filter((target) => egress.some((entry) => allows(entry, target)))
        return open.map(({ ip, port }) => `${ip}:${port}`).sort()
      }
      const http = { port: 'http' }
      expect(openWith([{ podSelector: app('db') }], [http])).toEqual(['10.244.1.6:9000'])
      expect(openWith([], [http])).toEqual(['10.244.1.6:9000', '10.244.2.7:8080'])
      expect(openWith([{ ipBlock: { cidr: '10.244.2.0/24' } }], [http])).toEqual(['10.244.2.7:8080'])
      expect(openWith([], [{ port: 'admin' }])).toEqual([])
      const peers = [{ podSelector: app('db') }, { ipBlock: { cidr: '192.0.2.0/24' } }]
      expect(openWith(peers, [http, { port: 53 }])).toEqual(['10.244.1.6:53', '10.244.1.6:9000', '192.0.2.1:53'])
    },
  )

  labTest(
    'ignores rules of a direction that is not in policyTypes',
    {
      scenario: 'A policy for one direction also has a list of rules for the other one.',
      rule: 'Only `policyTypes` says which directions a policy is about. Its rules for another direction allow nothing.',
      source,
    },
    () => {
      const forIngress = policy({ egress: [{}] })
      const forEgress = policy({ policyTypes: ['Egress'], ingress: [{}] })
      expectIsolation([forIngress], { ingress: [] })
      expectIsolation([forEgress], { egress: [] })
      expectIsolation([forIngress, forEgress], { ingress: [], egress: [] })
    },
  )
})
