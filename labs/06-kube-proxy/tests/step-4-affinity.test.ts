import { describe, expect } from 'vitest'
import * as affinityModule from '#proxy/affinity.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { type RecentClients, walkPacket } from '#testing/simulators/packet-walk.ts'
import { config, frame, leadsTo, packet, SEP, SVC, SVL, servicePort, TWO } from './fixtures.ts'

const { affinityRules, rememberClient } = withFrozenInputs(affinityModule)

const source = 'pkg/proxy/iptables/proxier.go (writeServiceToEndpointRules)'
const sticky = servicePort({ affinitySeconds: 600 })
const first = SEP['10.244.1.5']!
const second = SEP['10.244.2.7']!

describe('remembering a client', () => {
  labTest(
    "the match writes the client into the endpoint's list",
    {
      scenario: 'A client is sent to an endpoint for the first time. The DNAT rule of the endpoint contains the match.',
      rule: "The match matches every packet. Afterwards the client's address is in the list.",
      source,
    },
    () => {
      const recent: RecentClients = new Map()
      const rules = frame({
        nat: { 'KUBE-SERVICES': [`-p tcp ${rememberClient(first)} -m tcp -j DNAT --to-destination 10.244.1.5:8080`] },
      })
      const walk = walkPacket(rules, packet(), { recent, nowSeconds: 100 })
      expect(walk).toMatchObject({ destination: '10.244.1.5', port: 8080 })
      expect(recent).toEqual(new Map([[first, new Map([[packet().source, 100]])]]))
    },
  )
})

describe('sending a known client back', () => {
  const rules = () =>
    frame(
      { nat: { 'KUBE-SERVICES': [`-j ${SVC}`] } },
      affinityRules(sticky, SVC, TWO),
      leadsTo(first, '10.244.1.5'),
      leadsTo(second, '10.244.2.7'),
      { nat: { [SVC]: ['-p tcp -j DNAT --to-destination 10.244.9.9:1'] } },
    )
  const seen = (list: string, client: string, atSeconds: number): RecentClients =>
    new Map([[list, new Map([[client, atSeconds]])]])
  const endOf = (recent: RecentClients, nowSeconds: number) =>
    walkPacket(rules(), packet(), { recent, nowSeconds }).destination

  labTest(
    'a client goes to the endpoint that has it in its list',
    {
      scenario:
        'A minute ago, the client was sent to the second endpoint, 10.244.2.7. In another case, it was the first, 10.244.1.5.',
      rule: 'Each endpoint has its own list. The rules with the lists come before the random choice.',
      source,
    },
    () => {
      expect({
        'in the second list': endOf(seen(second, packet().source, 0), 60),
        'in the first list': endOf(seen(first, packet().source, 0), 60),
      }).toEqual({ 'in the second list': '10.244.2.7', 'in the first list': '10.244.1.5' })
    },
  )

  labTest(
    'a client that is in no list is a new client',
    {
      scenario:
        'Another client is in the list of the second endpoint. In this test, new clients are sent to 10.244.9.9.',
      rule: 'No affinity rule applies to a new client, so an endpoint is chosen at random.',
      source,
    },
    () => {
      expect({
        'another client in the list': endOf(seen(second, '10.244.1.100', 0), 60),
        'nobody in any list': endOf(new Map(), 60),
      }).toEqual({ 'another client in the list': '10.244.9.9', 'nobody in any list': '10.244.9.9' })
    },
  )

  labTest(
    'the rules are in the chain that the caller names',
    {
      scenario:
        'A Service with externalTrafficPolicy: Local and session affinity. Its local endpoints have the chain KUBE-SVL.',
      rule: 'affinityRules gets the name of the chain as an argument. It is KUBE-SVC for all endpoints, and KUBE-SVL for the local ones.',
      source,
    },
    () => {
      const chains = Object.keys(affinityRules(sticky, SVL, TWO).nat ?? {})
      expect({ 'chains with affinity rules': chains }).toEqual({ 'chains with affinity rules': [SVL] })
    },
  )

  labTest(
    'affinity ends after affinitySeconds without a connection',
    {
      scenario:
        'Affinity lasts 600 seconds. The client was last sent to 10.244.2.7, 600 or 601 seconds ago. In this test, new clients are sent to 10.244.9.9.',
      rule: 'A client that was not seen in the last affinitySeconds is a new client.',
      source: 'core/v1 ClientIPConfig.timeoutSeconds',
    },
    () => {
      expect({
        'last seen 600 s ago': endOf(seen(second, packet().source, 0), 600),
        'last seen 601 s ago': endOf(seen(second, packet().source, 0), 601),
      }).toEqual({ 'last seen 600 s ago': '10.244.2.7', 'last seen 601 s ago': '10.244.9.9' })
    },
  )

  labTest(
    'the affinity rules write nothing into the lists',
    {
      scenario: 'A new client passes all affinity rules.',
      rule: 'Only the DNAT rule of the chosen endpoint writes the client into a list.',
      source,
    },
    () => {
      const recent: RecentClients = new Map()
      walkPacket(rules(), packet(), { recent, nowSeconds: 5 })
      expect(recent).toEqual(new Map())
    },
  )
})

describe('all rules of a node', () => {
  labTest(
    'a client comes back to the endpoint that was first chosen for it',
    {
      scenario: 'Two clients connect to a Service with affinity, and each gets another endpoint. Both connect again.',
      rule: 'Within affinitySeconds, every connection of a client goes to the same endpoint.',
      source,
    },
    () => {
      const rules = buildRules([sticky], { [sticky.name]: TWO }, config)
      const recent: RecentClients = new Map()
      const connect = (client: string, dice: boolean, nowSeconds: number) =>
        walkPacket(rules, packet({ source: client }), { recent, nowSeconds, choose: () => dice }).destination
      // After the first visits, the random choice would be the other endpoint. Each visit starts the time again, and 2100 is too late.
      const visits = [0, 300, 850, 1400].map((nowSeconds) => ({
        nowSeconds,
        one: connect('10.244.1.50', nowSeconds === 0, nowSeconds),
        other: connect('10.244.1.51', nowSeconds !== 0, nowSeconds),
      }))
      expect(visits).toEqual(
        [0, 300, 850, 1400].map((nowSeconds) => ({ nowSeconds, one: '10.244.1.5', other: '10.244.2.7' })),
      )
      const late = connect('10.244.1.50', false, 2100)
      expect({ 'the first client, 700 s later': late }).toEqual({ 'the first client, 700 s later': '10.244.2.7' })
    },
  )

  labTest(
    'a Service without affinity has no lists',
    {
      scenario: 'A Service without affinity.',
      rule: 'Lists need memory in the kernel, so only Services with affinity have them.',
      source,
    },
    () => {
      const recent: RecentClients = new Map()
      const plain = servicePort()
      const rules = buildRules(
        [plain, { ...sticky, name: 'default/b:http', clusterIP: '10.96.5.2' }],
        { [plain.name]: TWO, 'default/b:http': TWO },
        config,
      )
      walkPacket(rules, packet(), { recent, choose: () => true })
      expect(recent).toEqual(new Map())
      const count = affinityRules(sticky, SVC, TWO).nat?.[SVC]?.length
      expect({ 'affinity rules for two endpoints': count }).toEqual({ 'affinity rules for two endpoints': 2 })
    },
  )
})
