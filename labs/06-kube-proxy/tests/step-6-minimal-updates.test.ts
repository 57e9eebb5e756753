import { describe, expect } from 'vitest'
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { BUILT_IN_CHAINS, type Chains, NO_RULES, type Rules } from '#kit/contracts/proxy-rules.ts'
import { restoreInto } from '#proxy/given/iptables-restore.ts'
import { inSpellingOf } from '#proxy/given/rule-spelling.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { changesBetween } from '#proxy/minimal-update.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { createRandom, type Random } from '#testing/simulators/random.ts'
import { config, endpoint, SEP, SVC, servicePort } from './fixtures.ts'

const source = 'pkg/proxy/iptables/proxier.go, KEP-3453'

/** A small set of rules: a jump, two chains that always exist, and the given chains of Services. */
const rules = (chains: Chains): Rules =>
  deepFreeze({
    nat: {
      PREROUTING: ['-j KUBE-SERVICES'],
      'KUBE-SERVICES': Object.keys(chains)
        .filter((chain) => chain.startsWith('KUBE-SVC-'))
        .map((chain) => `-j ${chain}`),
      'KUBE-MARK-MASQ': ['-j MARK --set-xmark 0x4000/0x4000'],
      ...chains,
    },
    filter: { 'KUBE-SERVICES': [] },
  })

const A = 'KUBE-SVC-AAAAAAAAAAAAAAAA'
const B = 'KUBE-SVC-BBBBBBBBBBBBBBBB'

describe('from nothing', () => {
  labTest(
    'into an empty network stack, all rules are written, table by table',
    {
      scenario: 'The network stack has no rules. The wanted rules are in two tables.',
      rule: 'Each table has its own part: "*nat" or "*filter", then its lines, then "COMMIT". Every line ends with a newline.',
      source: 'iptables-restore(8)',
    },
    () => {
      const wanted = rules({ [A]: ['-p tcp -j DNAT --to-destination 10.244.1.5:8080'] })
      const text = changesBetween(NO_RULES, wanted)
      expect(text).toMatch(/^\*nat\n[^*]*COMMIT\n\*filter\n[^*]*COMMIT\n$/)
      expect(restoreInto(NO_RULES, text)).toMatchObject(wanted)
    },
  )

  labTest(
    'chains without rules are created, too',
    {
      scenario: 'KUBE-NODEPORTS has no rules, but another chain jumps to it.',
      rule: 'If a rule jumps to a chain that does not exist, iptables-restore refuses the whole text.',
      source: 'iptables-restore(8)',
    },
    () => {
      const wanted: Rules = { nat: { 'KUBE-SERVICES': ['-j KUBE-NODEPORTS'], 'KUBE-NODEPORTS': [] }, filter: {} }
      expect(restoreInto(NO_RULES, changesBetween(NO_RULES, wanted)).nat).toMatchObject(wanted.nat)
    },
  )
})

describe('when nothing changed', () => {
  labTest(
    'when nothing changed, nothing is written',
    {
      scenario: 'The kernel already has the wanted rules.',
      rule: 'Then the text is empty, and iptables-restore does not run at all.',
      source,
    },
    () => {
      const same = rules({ [A]: ['-j KUBE-MARK-MASQ'] })
      expect(changesBetween(same, structuredClone(same))).toBe('')
    },
  )
})

describe('when one Service changed', () => {
  const before = rules({ [A]: ['-j KUBE-MARK-MASQ'], [B]: ['-j KUBE-MARK-MASQ'] })

  labTest(
    'when one Service changed, only its chains are written',
    {
      scenario: 'There are two Services. The chain of one of them gets another rule.',
      rule: 'Chains that stay the same are not in the text. So a change is cheap, even with thousands of Services.',
      source,
    },
    () => {
      const wanted = rules({ [A]: ['-j KUBE-MARK-MASQ'], [B]: ['-j RETURN', '-j KUBE-MARK-MASQ'] })
      const text = changesBetween(before, wanted)
      expect(text.split('\n')).toEqual([
        '*nat',
        `:${B} - [0:0]`,
        `-A ${B} -j RETURN`,
        `-A ${B} -j KUBE-MARK-MASQ`,
        'COMMIT',
        '',
      ])
    },
  )

  labTest(
    'rules in another order are a change',
    {
      scenario: 'A chain has the same two rules as before, in the opposite order.',
      rule: 'The first rule that matches decides, so the order is part of the meaning.',
      source: 'iptables(8)',
    },
    () => {
      const one = rules({ [A]: ['-j RETURN', '-j KUBE-MARK-MASQ'] })
      const other = rules({ [A]: ['-j KUBE-MARK-MASQ', '-j RETURN'] })
      expect(restoreInto(one, changesBetween(one, other)).nat[A]).toEqual(other.nat[A])
    },
  )
})

describe('when a Service is gone', () => {
  labTest(
    'the chains of a deleted Service are deleted, after the last jump to them',
    {
      scenario:
        'A Service is deleted. A rule in KUBE-SERVICES jumps to its chain, and a rule there jumps to the chain of its endpoint.',
      rule: 'The kernel deletes a chain only if it has no rules, and no rule jumps to it.',
      source: 'iptables(8), -X',
    },
    () => {
      const chain = SEP['10.244.1.5']!
      const before = rules({ [SVC]: [`-j ${chain}`], [chain]: ['-j KUBE-MARK-MASQ'], [B]: ['-j KUBE-MARK-MASQ'] })
      const wanted = rules({ [B]: ['-j KUBE-MARK-MASQ'] })
      const after = restoreInto(before, changesBetween(before, wanted))
      const left = [SVC, chain].filter((each) => each in after.nat)
      expect({ 'stale chains that are left': left, 'KUBE-SERVICES': after.nat['KUBE-SERVICES'] }).toEqual({
        'stale chains that are left': [],
        'KUBE-SERVICES': wanted.nat['KUBE-SERVICES'],
      })
    },
  )
})

describe('rules of other programs', () => {
  labTest(
    'the rules of other programs stay as they are',
    {
      scenario:
        'Other programs have a rule in PREROUTING and chains of their own. The name of one chain begins with KUBE-.',
      rule: "Never empty the kernel's own chains, and delete only chains that isServiceChain knows.",
      source: 'iptables-restore(8), --noflush',
    },
    () => {
      const others = { PREROUTING: ['-j NODE-KUBELET'], 'NODE-KUBELET': ['-j RETURN'], 'KUBE-KUBELET-CANARY': [] }
      const before: Rules = { nat: others, filter: { FORWARD: ['-j OTHERS'], OTHERS: [] } }
      const text = changesBetween(before, rules({ [A]: ['-j KUBE-MARK-MASQ'] }))
      const after = restoreInto(before, text)
      expect(after.nat).toMatchObject({ 'NODE-KUBELET': ['-j RETURN'], 'KUBE-KUBELET-CANARY': [] })
      expect([...(after.nat.PREROUTING ?? [])].sort()).toEqual(['-j KUBE-SERVICES', '-j NODE-KUBELET'])
      expect(after.filter).toMatchObject(before.filter)
      const emptied = BUILT_IN_CHAINS.filter((chain) => text.includes(`:${chain}`))
      expect({ "the kernel's chains that are emptied": emptied }).toEqual({
        "the kernel's chains that are emptied": [],
      })
    },
  )

  labTest(
    'a jump that exists is not added again',
    {
      scenario: 'kube-proxy starts again. Its jump is already in PREROUTING, beside the rule of another program.',
      rule: "Add a wanted rule to one of the kernel's own chains only if it is missing there.",
      source: 'pkg/proxy/iptables/proxier.go (EnsureRule)',
    },
    () => {
      const wanted = rules({ [A]: ['-j KUBE-MARK-MASQ'] })
      const before: Rules = { ...wanted, nat: { ...wanted.nat, PREROUTING: ['-j NODE-KUBELET', '-j KUBE-SERVICES'] } }
      expect(changesBetween(before, wanted)).toBe('')
    },
  )

  labTest(
    'a rule in another spelling is not written again',
    {
      scenario:
        'You wrote a rule as "-d 10.96.5.1 -p tcp --dport 80". The kernel prints it as "-d 10.96.5.1/32 -p tcp -m tcp --dport 80".',
      rule: 'given/rule-spelling.ts gives equal rules equal texts before it calls you. So compare the texts.',
      source: 'iptables-save(8)',
    },
    () => {
      const wanted = rules({ [A]: ['-d 10.96.5.1 -p tcp --dport 80 -j RETURN', '-j MARK --or-mark 0x4000'] })
      const printed = rules({
        [A]: ['-d 10.96.5.1/32 -p tcp -m tcp --dport 80 -j RETURN', '-j MARK --set-xmark 0x4000/0x4000'],
      })
      expect(changesBetween(deepFreeze(inSpellingOf(wanted, printed)), wanted)).toBe('')
    },
  )
})

describe('any sequence of changes', () => {
  labTest(
    'any sequence of changes leads to the wanted rules',
    {
      scenario:
        'Services and endpoints are created, changed and deleted at random, 40 times. Another program has rules, too.',
      rule: 'iptables-restore accepts every text. Afterwards the wanted rules are there, and those of the other program are unchanged.',
      source,
    },
    (context) => {
      const random = createRandom(66)
      context.seed(random.seed)
      let kernel: Rules = { nat: { PREROUTING: ['-j OTHERS'], OTHERS: ['-j RETURN'] }, filter: {} }
      for (let round = 0; round < 40; round++) {
        const wanted = deepFreeze(randomRules(random))
        kernel = deepFreeze(restoreInto(kernel, changesBetween(kernel, wanted)))
        for (const table of ['nat', 'filter'] as const) {
          const own = Object.entries(kernel[table]).filter(([chain]) => chain.startsWith('KUBE-'))
          const expected = Object.entries(wanted[table]).filter(([chain]) => chain.startsWith('KUBE-'))
          expect(Object.fromEntries(own)).toEqual(Object.fromEntries(expected))
        }
        expect(kernel.nat.OTHERS).toEqual(['-j RETURN'])
        expect(changesBetween(kernel, wanted)).toBe('')
      }
    },
  )

  labTest(
    'the length of the text depends on what changed, not on the number of Services',
    {
      scenario: 'There are 300 Services with 4 endpoints each. One endpoint is not ready any more.',
      rule: 'The text has fewer than 30 lines. All rules together have thousands.',
      source: 'KEP-3453',
    },
    () => {
      const services = Array.from({ length: 300 }, (_, i) =>
        servicePort({ name: `default/s${i}:http`, clusterIP: `10.96.${1 + (i >> 8)}.${i & 255}` }),
      )
      const four = ['10.244.1.5', '10.244.1.6', '10.244.2.7', '10.244.2.8'].map((ip) => endpoint(ip))
      const endpoints = Object.fromEntries(services.map(({ name }) => [name, four]))
      const before = buildRules(services, endpoints, config)
      const after = buildRules(services, { ...endpoints, 'default/s7:http': four.slice(1) }, config)
      const changes = changesBetween(before, after)
      const lines = changes.split('\n').length
      expect({ lines, 'from 6 to 29': lines > 5 && lines < 30 }).toEqual({ lines, 'from 6 to 29': true })
    },
  )
})

function randomRules(random: Random): Rules {
  const services: ServicePortInfo[] = []
  const endpoints: Record<string, EndpointInfo[]> = {}
  for (let i = 0; i < 6; i++) {
    if (random.chance(0.4)) continue
    const service = servicePort({
      name: `default/s${i}:http`,
      clusterIP: `10.96.5.${i + 1}`,
      nodePort: random.chance(0.3) ? 30_000 + i : 0,
    })
    services.push(service)
    endpoints[service.name] = Array.from({ length: random.below(4) }, (_, n) =>
      endpoint(`10.244.1.${n + 1}`, { ready: random.chance(0.8) }),
    )
  }
  return buildRules(services, endpoints, config)
}
