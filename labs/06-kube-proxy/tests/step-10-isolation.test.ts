/** Step 6.10 ★: which traffic NetworkPolicies allow. */
import { describe, expect } from 'vitest'
import type { NetworkPolicy } from '#kit/api/objects.ts'
import * as isolationModule from '#proxy/policies/isolation.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { db, NAMESPACES, PODS, pod, policy, stranger, web } from './policy-fixtures.ts'

const { isolationOf, peerAddresses } = withFrozenInputs(isolationModule)

const source = 'staging/src/k8s.io/api/networking/v1/types.go (NetworkPolicySpec, NetworkPolicyPeer)'
const app = (name: string) => ({ matchLabels: { app: name } })
const team = (name: string) => ({ matchLabels: { team: name } })
const WEB = '10.244.1.5/32'
const DB = '10.244.1.6/32'
const STRANGER = '10.244.2.7/32'
const ANYWHERE = '0.0.0.0/0'

describe('the addresses of a peer', () => {
  const addresses = (peer: Parameters<typeof peerAddresses>[0]) => peerAddresses(peer, 'shop', PODS, NAMESPACES)

  labTest(
    'are those of pods in the same namespace, if there is only a podSelector',
    {
      scenario: 'A policy in "shop" allows `app: web`. There is such a pod in "shop", and one in "blog".',
      rule: 'Without a namespaceSelector, a peer is in the namespace of the policy.',
      source,
    },
    () => {
      expect(addresses({ podSelector: app('web') })).toEqual([WEB])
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
      scenario: 'A policy allows 192.0.2.0/24 except 192.0.2.128/25.',
      rule: 'The exceptions are not allowed by this entry.',
      source,
    },
    () => {
      expect(addresses({ ipBlock: { cidr: '192.0.2.0/24' } })).toEqual(['192.0.2.0/24'])
      expect(addresses({ ipBlock: { cidr: '192.0.2.0/24', except: ['192.0.2.128/25'] } })).toEqual(['192.0.2.0/25'])
    },
  )
})

describe('what a pod may do', () => {
  const isolation = (policies: readonly NetworkPolicy[], of = db) => isolationOf(of, policies, PODS, NAMESPACES)

  labTest(
    'is everything, as long as no policy selects it',
    {
      scenario: 'There is no policy at all. Then there is one that selects another pod, and one in another namespace.',
      rule: 'A pod is open until a policy of its own namespace selects it.',
      source,
    },
    () => {
      expect(isolation([])).toEqual({})
      expect(isolation([policy({ podSelector: app('web') }), policy({}, 'blog')])).toEqual({})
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
      expect(isolation([policy({})])).toEqual({ ingress: [] })
      expect(isolation([policy({ policyTypes: ['Egress'] })])).toEqual({ egress: [] })
      expect(isolation([policy({ podSelector: {}, policyTypes: ['Ingress', 'Egress'] })])).toEqual({
        ingress: [],
        egress: [],
      })
    },
  )

  labTest(
    'is what any of the policies allows',
    {
      scenario: 'One policy allows connections from web, and another one from the namespaces of team b.',
      rule: 'Policies only allow. What one of them allows, no other one can take away.',
      source,
    },
    () => {
      const policies = [
        policy({ ingress: [{ from: [{ podSelector: app('web') }] }] }),
        policy({ ingress: [{ from: [{ namespaceSelector: team('b') }] }] }),
        policy({}),
      ]
      expect(isolation(policies)).toEqual({ ingress: [{ peers: [WEB] }, { peers: [STRANGER] }] })
    },
  )

  labTest(
    'has several peers in one rule',
    {
      scenario: 'One rule allows web, and the range 192.0.2.0/24.',
      rule: 'The entries of a list mean "or".',
      source,
    },
    () => {
      const from = [{ podSelector: app('web') }, { ipBlock: { cidr: '192.0.2.0/24' } }]
      expect(isolation([policy({ ingress: [{ from }] })])).toEqual({ ingress: [{ peers: [WEB, '192.0.2.0/24'] }] })
    },
  )

  labTest(
    'is open to everybody for a rule without peers',
    {
      scenario: 'A policy has the rule `{}`, and another one has `from: []`.',
      rule: 'Without a list of peers, the rule allows all addresses. With peers that match no pod, it allows nobody.',
      source,
    },
    () => {
      expect(isolation([policy({ ingress: [{}] })])).toEqual({ ingress: [{ peers: [ANYWHERE] }] })
      expect(isolation([policy({ ingress: [{ from: [] }] })])).toEqual({ ingress: [{ peers: [ANYWHERE] }] })
      const nobody = [{ podSelector: app('nobody') }]
      expect(isolation([policy({ ingress: [{ from: nobody }] })])).toEqual({ ingress: [{ peers: [] }] })
    },
  )

  labTest(
    'is limited to ports',
    {
      scenario:
        'Connections to the port `http` of db are allowed, and connections from db to 5000 to 5010 over UDP at web.',
      rule: 'Named ports are those of the pod that is connected to.',
      source,
    },
    () => {
      const special = pod('shop', 'db', '10.244.1.6', { ports: [{ name: 'http', protocol: 'TCP', number: 9000 }] })
      const rules = policy({
        policyTypes: ['Ingress', 'Egress'],
        ingress: [{ ports: [{ port: 'http' }] }],
        egress: [{ to: [{ podSelector: app('web') }], ports: [{ port: 5000, endPort: 5010, protocol: 'UDP' }] }],
      })
      expect(isolation([rules], special)).toEqual({
        ingress: [{ peers: [ANYWHERE], ports: [{ protocol: 'TCP', first: 9000, last: 9000 }] }],
        egress: [{ peers: [WEB], ports: [{ protocol: 'UDP', first: 5000, last: 5010 }] }],
      })
      const toHttp = policy({ policyTypes: ['Egress'], egress: [{ ports: [{ port: 'http' }] }] })
      expect(isolation([toHttp], special).egress?.[0]?.ports).toEqual([{ protocol: 'TCP', first: 8080, last: 8080 }])
    },
  )

  labTest(
    'ignores rules of a direction that is not in policyTypes',
    {
      scenario: 'A policy for Ingress also has a list of egress rules.',
      rule: 'Only `policyTypes` says which directions a policy is about.',
      source,
    },
    () => {
      expect(isolation([policy({ egress: [{ to: [{ podSelector: {} }] }] })])).toEqual({ ingress: [] })
      expect(isolation([policy({ podSelector: app('web') })], web)).toEqual({ ingress: [] })
      expect(isolation([policy({ podSelector: app('web') })], stranger)).toEqual({})
    },
  )
})
