/** Step 6.11 ★: NetworkPolicies as rules, judged by packets. */
import { describe, expect } from 'vitest'
import type { AllowedTraffic, Isolation, PortRange } from '#kit/contracts/network-policy.ts'
import { policyChain } from '#proxy/given/chain-names.ts'
import { policyRules } from '#proxy/policies/policy-rules.ts'
import type { Packet, WalkOptions } from '#simulators/packet-walk.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { frame, leadsTo, OUTSIDER, packet } from './fixtures.ts'
import { nodeWith } from './packets.ts'
import { db, web } from './policy-fixtures.ts'

const source = 'staging/src/k8s.io/api/networking/v1/types.go (NetworkPolicySpec)'
const anybody: AllowedTraffic = { peers: ['0.0.0.0/0'], ports: undefined }
const fromWeb: AllowedTraffic = { peers: [`${web.ip}/32`], ports: undefined }
const port = (first: number, last = first, protocol: PortRange['protocol'] = 'TCP') => ({ protocol, first, last })
const toHttp: AllowedTraffic = { ...anybody, ports: [port(8080)] }
const ALLOWED = 'allowed'
const REJECTED = 'rejected'

/** "ingress of db (10.244.1.6): [192.0.2.1/32 at TCP 80]" */
function describeIsolations(isolations: { db?: Isolation; web?: Isolation }): string {
  const range = ({ protocol, first, last }: PortRange) => `${protocol} ${first}${first === last ? '' : `-${last}`}`
  const entry = ({ peers, ports }: AllowedTraffic) =>
    `${peers.join(', ') || 'no peers'} at ${ports ? ports.map(range).join(', ') || 'no ports' : 'all ports'}`
  const described = [db, web].flatMap(({ name, ip }) =>
    Object.entries(isolations[name as 'db' | 'web'] ?? {}).map(
      ([direction, allowed]) =>
        `${direction} of ${name} (${ip}): ${allowed ? `[${allowed.map(entry).join('; ')}]` : 'open'}`,
    ),
  )
  return described.join(', ')
}

/** `db` (10.244.1.6) and `web` (10.244.1.5) are on this node. An allowed packet reaches the rule after their rules. */
function nodeOf(isolations: { db?: Isolation; web?: Isolation }) {
  const node = nodeWith(describeIsolations(isolations), () =>
    frame(
      { filter: { FORWARD: ['-j KUBE-FORWARD'] } },
      policyRules(db, deepFreeze(isolations.db ?? {})),
      policyRules(web, deepFreeze(isolations.web ?? {})),
      { filter: { 'KUBE-FORWARD': ['-j LATER'], LATER: [] } },
      leadsTo('KUBE-DB', db.ip),
      { nat: { 'KUBE-SERVICES': ['-d 10.96.5.1 -j KUBE-DB'] } },
    ),
  )
  return (
    expected: string,
    source: string,
    destination: string,
    different?: Partial<Packet>,
    options?: WalkOptions,
  ) => {
    const { outcome, chains } = node.walks(packet({ source, destination, port: 8080, ...different }), options)[0]!
    const passed = chains.includes('filter LATER') ? ALLOWED : 'accepted at once, so no later rule sees it'
    expect(outcome === 'forwarded' ? passed : outcome).toBe(expected)
  }
}

describe('the rules of an isolated pod', () => {
  labTest(
    'reject connections that are not allowed',
    {
      scenario: 'Only web may connect to db. Then web and other clients try.',
      rule: 'A connection from an address in peers passes, and all others are rejected.',
      source,
    },
    () => {
      const expectThat = nodeOf({ db: { ingress: [fromWeb] } })
      expectThat(ALLOWED, web.ip, db.ip)
      expectThat(REJECTED, OUTSIDER, db.ip)
      expectThat(REJECTED, '10.244.1.4', db.ip, { protocol: 'udp' })
      noteRule('If ports is undefined, all ports of all protocols are allowed.')
      expectThat(ALLOWED, web.ip, db.ip, { protocol: 'udp', port: 53 })
      noteRule('The rules of a pod do not apply to packets between others.')
      expectThat(ALLOWED, OUTSIDER, web.ip)
    },
  )

  labTest(
    'also exist if nothing is allowed, and do not exist in an open direction',
    {
      scenario: 'Nobody may connect to db, but db may connect to everybody. For web it is the other way round.',
      rule: 'An empty list means closed. Undefined means open.',
      source,
    },
    () => {
      const expectThat = nodeOf({ db: { ingress: [] }, web: { egress: [] } })
      expectThat(REJECTED, OUTSIDER, db.ip)
      expectThat(ALLOWED, db.ip, OUTSIDER)
      expectThat(ALLOWED, OUTSIDER, web.ip)
      expectThat(REJECTED, web.ip, OUTSIDER)
      nodeOf({ db: { egress: [], ingress: undefined } })(ALLOWED, OUTSIDER, db.ip)
      noteRule('A pod can always reach itself, whichever direction is closed.')
      expectThat(ALLOWED, db.ip, db.ip)
      expectThat(ALLOWED, web.ip, web.ip)

      noteRule("Your own chains are policyChain('IN', pod) and policyChain('OUT', pod). An open pod has no rules.")
      const allowedChains = ['KUBE-FORWARD', policyChain('IN', db), policyChain('OUT', db)]
      for (const isolation of [{ ingress: [] }, { egress: [], ingress: undefined }]) {
        noteInput(isolation)
        const chains = Object.keys(policyRules(db, deepFreeze(isolation)).filter ?? {})
        expect(
          chains.filter((chain) => !allowedChains.includes(chain)),
          'other chains',
        ).toEqual([])
      }
      noteInput('The pod is open in both directions')
      expect(Object.values(policyRules(db, deepFreeze({})).filter ?? {}).flat(), 'its rules').toEqual([])
    },
  )

  labTest(
    'close both directions of one pod',
    {
      scenario: 'Only web may connect to db. db may connect to nobody, or only to port 8080.',
      rule: 'Each closed direction allows only what its own entries allow.',
      source,
    },
    () => {
      const expectThat = nodeOf({ db: { ingress: [fromWeb], egress: [] } })
      expectThat(ALLOWED, web.ip, db.ip)
      expectThat(REJECTED, OUTSIDER, db.ip)
      expectThat(REJECTED, db.ip, web.ip)
      expectThat(REJECTED, db.ip, OUTSIDER)
      const withEgress = nodeOf({ db: { ingress: [fromWeb], egress: [toHttp] } })
      withEgress(ALLOWED, db.ip, OUTSIDER)
      withEgress(ALLOWED, web.ip, db.ip, { port: 22 })
      withEgress(REJECTED, OUTSIDER, db.ip)
    },
  )

  labTest(
    'let replies pass',
    {
      scenario: 'db is closed in both directions. Packets of a connection that exists come and go.',
      rule: 'A policy is about connections, and not about packets: who may connect also gets an answer.',
      source,
    },
    () => {
      const expectThat = nodeOf({ db: { ingress: [], egress: [] } })
      const expectInState = (expected: string, connection: NonNullable<WalkOptions['connection']>) => {
        expectThat(expected, db.ip, OUTSIDER, { port: 40_000 }, { connection })
        expectThat(expected, OUTSIDER, db.ip, { port: 40_000, protocol: 'udp' }, { connection })
      }
      for (const connection of ['ESTABLISHED', 'RELATED'] as const) {
        noteRule(`A packet in the state ${connection} passes, in both directions: who may connect also gets an answer.`)
        expectInState(ALLOWED, connection)
      }
      noteRule('A packet in the state INVALID belongs to no connection that exists.')
      expectInState(REJECTED, 'INVALID')
    },
  )

  labTest(
    'ask the policies of both pods',
    {
      scenario: 'db and web are on the same node. One of them allows a connection, or both do.',
      rule: 'A connection needs the permission of both pods, in whichever order their rules come.',
      source,
    },
    () => {
      nodeOf({ db: { ingress: [anybody] }, web: { egress: [] } })(REJECTED, web.ip, db.ip)
      nodeOf({ db: { ingress: [] }, web: { egress: [anybody] } })(REJECTED, web.ip, db.ip)
      nodeOf({ db: { ingress: [anybody] }, web: { egress: [anybody] } })(ALLOWED, web.ip, db.ip)
      nodeOf({ db: { egress: [anybody] }, web: { ingress: [] } })(REJECTED, db.ip, web.ip)
    },
  )

  labTest(
    'compare the port of the pod',
    {
      scenario: 'Connections to port 8080 of db are allowed. The Service has port 80, and leads to port 8080.',
      rule: 'Only the destination ports in ports are allowed. The destination was replaced before these rules, so the port of the Service does not matter.',
      source,
    },
    () => {
      const expectThat = nodeOf({ db: { ingress: [toHttp] } })
      expectThat(ALLOWED, OUTSIDER, db.ip)
      expectThat(REJECTED, OUTSIDER, db.ip, { port: 80 })
      expectThat(ALLOWED, OUTSIDER, '10.96.5.1', { port: 80 })
    },
  )

  labTest(
    'know ranges of ports, protocols, and rules without any port',
    {
      scenario: 'Connections to a range of ports are allowed, or over one protocol, or an entry has an empty list.',
      rule: 'A range has all ports from its first to its last, both included.',
      source,
    },
    () => {
      const expectThat = nodeOf({ db: { ingress: [{ ...anybody, ports: [port(5000, 5010)] }] } })
      for (const each of [5000, 5005, 5010]) expectThat(ALLOWED, OUTSIDER, db.ip, { port: each })
      for (const each of [4999, 5011]) expectThat(REJECTED, OUTSIDER, db.ip, { port: each })
      nodeOf({ db: { ingress: [{ ...anybody, ports: [port(0, 65_535)] }] } })(ALLOWED, OUTSIDER, db.ip)

      noteRule('A port is allowed only over its own protocol.')
      const protocols = ['tcp', 'udp', 'sctp'] as const
      for (const range of [port(8080), port(8080, 8080, 'UDP'), port(8080, 8080, 'SCTP'), port(0, 65_535, 'UDP')]) {
        const expectOf = nodeOf({ db: { ingress: [{ ...anybody, ports: [range] }] } })
        for (const protocol of protocols) {
          expectOf(protocol === range.protocol.toLowerCase() ? ALLOWED : REJECTED, OUTSIDER, db.ip, { protocol })
        }
      }

      noteRule('An entry with an empty list of ports, or of peers, allows nothing. Later entries still count.')
      for (const empty of [
        { ...anybody, ports: [] },
        { peers: [], ports: undefined },
        { ...toHttp, peers: [] },
      ]) {
        const expectOf = nodeOf({ db: { ingress: [empty, fromWeb] } })
        expectOf(REJECTED, OUTSIDER, db.ip)
        expectOf(ALLOWED, web.ip, db.ip)
      }
    },
  )

  labTest(
    'check where a connection goes to',
    {
      scenario: 'web may connect only to db, and only to port 8080.',
      rule: 'For egress, the peers are destinations, and the ports are those of the destination.',
      source,
    },
    () => {
      const expectThat = nodeOf({ web: { egress: [{ ...toHttp, peers: [`${db.ip}/32`] }] } })
      expectThat(ALLOWED, web.ip, db.ip)
      expectThat(REJECTED, web.ip, db.ip, { port: 22 })
      expectThat(REJECTED, web.ip, OUTSIDER)
    },
  )

  labTest(
    'allow each peer of each entry at each of its ports',
    {
      scenario: 'One entry has two peers and two ports. A second entry has another peer and another port.',
      rule: 'A packet is allowed if one entry has both its peer and its port.',
      source,
    },
    () => {
      const entries = [
        { peers: ['192.0.2.1/32', '198.51.100.0/24'], ports: [port(80), port(53, 53, 'UDP')] },
        { peers: ['203.0.113.7/32'], ports: [port(443)] },
      ]
      const rows = [
        ...['192.0.2.1', OUTSIDER].flatMap(
          (peer) =>
            [
              [ALLOWED, peer, 'tcp', 80],
              [ALLOWED, peer, 'udp', 53],
              [REJECTED, peer, 'tcp', 53],
              [REJECTED, peer, 'tcp', 443],
            ] as const,
        ),
        [ALLOWED, '203.0.113.7', 'tcp', 443],
        [REJECTED, '203.0.113.7', 'tcp', 80],
      ] as const
      const incoming = nodeOf({ db: { ingress: entries } })
      for (const [expected, peer, protocol, port] of rows) incoming(expected, peer, db.ip, { protocol, port })
      const outgoing = nodeOf({ db: { egress: entries } })
      for (const [expected, peer, protocol, port] of rows) outgoing(expected, db.ip, peer, { protocol, port })
    },
  )
})
