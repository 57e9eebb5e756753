import { describe, expect } from 'vitest'
import type { EndpointInfo, ServicePortInfo } from '#kit/contracts/proxy.ts'
import { BUILT_IN_CHAINS, type Chains, NO_RULES, type Rules, TABLE_NAMES } from '#kit/contracts/proxy-rules.ts'
import { serviceChain } from '#proxy/given/chain-names.ts'
import { restoreChecked } from '#proxy/given/iptables-checks.ts'
import { inSpellingOf } from '#proxy/given/rule-spelling.ts'
import { buildRules } from '#proxy/given/rules.ts'
import { changesBetween } from '#proxy/minimal-update.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { combinations, listsOf } from '#testing/all-inputs.ts'
import { describeValue, expectEqual, expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences } from '#testing/sequences.ts'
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

/** Applies the text to the kernel's rules. Returns the text, and the new rules. */
function update(present: Rules, wanted: Rules): { text: string; after: Rules } {
  const text = changesBetween(deepFreeze(present), deepFreeze(wanted))
  return { text, after: restoreChecked(present, text) }
}

/** Without the kernel's own chains. */
function ownChains(all: Rules): Rules {
  const own = (chains: Chains) =>
    Object.fromEntries(Object.entries(chains).filter(([chain]) => !BUILT_IN_CHAINS.includes(chain)))
  return { nat: own(all.nat), filter: own(all.filter) }
}

/** The tables and chains that the text changes, each once: "*nat", "KUBE-SERVICES". */
function namedIn(text: string): Set<string> {
  return new Set([...text.matchAll(/^(?::|\s*-[A-Z]\s+|(?=\*))(\S+)/gm)].map(([, name]) => name!))
}

describe('from nothing', () => {
  labTest(
    'into an empty network stack, all rules are written, table by table',
    {
      scenario: 'The network stack has no rules. Chains are wanted in two tables, and the one in filter is empty.',
      rule: 'Each table has its own part: "*nat" or "*filter", then its lines, then "COMMIT". Every line ends with a newline.',
      source: 'iptables-restore(8)',
    },
    () => {
      const wanted = rules({ [A]: ['-p tcp -j DNAT --to-destination 10.244.1.5:8080'] })
      noteInput({ wanted })
      const text = changesBetween(NO_RULES, wanted)
      expect(text.slice(-7), 'the end of the text').toBe('COMMIT\n')
      noteRule('Each table with a change has its own part. A new chain is a change, even if it has no rules.')
      expectSameItems(text.match(/^\*\S*/gm) ?? [], ['*nat', '*filter'], 'the parts of the text')
      noteRule('iptables-restore accepts the text, and afterwards the wanted rules are there.')
      noteInput({ wanted })
      expect(restoreChecked(NO_RULES, text)).toMatchObject(wanted)
    },
  )

  labTest(
    'chains without rules are created, too',
    {
      scenario: 'KUBE-NODEPORTS has no rules, but another chain jumps to it.',
      rule: 'iptables-restore accepts the text, in whatever order the chains come. Afterwards, each wanted chain exists.',
      source: 'iptables-restore(8)',
    },
    () => {
      const chains: [string, string[]][] = [
        ['KUBE-SERVICES', ['-j KUBE-NODEPORTS']],
        ['KUBE-NODEPORTS', []],
      ]
      for (const order of [chains, chains.toReversed()]) {
        const wanted: Rules = { nat: Object.fromEntries(order), filter: {} }
        noteInput({ wanted })
        expect(ownChains(update(NO_RULES, wanted).after)).toEqual(wanted)
      }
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
      noteInput({ 'present and wanted': same })
      expect(changesBetween(same, structuredClone(same))).toBe('')
    },
  )
})

describe('when one Service changed', () => {
  const before = rules({ [A]: ['-j KUBE-MARK-MASQ'], [B]: ['-j KUBE-MARK-MASQ'] })

  labTest(
    'when one Service changed, only its chains are written',
    {
      scenario: 'There are two Services, A and B. The chain of B gains or loses rules.',
      rule: 'Chains that stay the same are not in the text. So a change is cheap, even with thousands of Services.',
      source,
    },
    () => {
      const rows = [['-j RETURN', '-j KUBE-MARK-MASQ'], ['-j KUBE-MARK-MASQ', '-j RETURN'], ['-j RETURN'], []]
      for (const changed of rows.map((chain) => rules({ [A]: ['-j KUBE-MARK-MASQ'], [B]: chain }))) {
        for (const [present, wanted] of [
          [before, changed],
          [changed, before],
        ] as const) {
          const input = { 'present B': present.nat[B], 'wanted B': wanted.nat[B] }
          noteRule(
            'A chain has changed unless it has the same rules in the same order. Afterwards, it has exactly the wanted rules.',
          )
          noteInput(input)
          const { text, after } = update(present, wanted)
          expect(ownChains(after)).toEqual(ownChains(wanted))
          noteRule(
            'Chains and tables that stay the same are not in the text. So a change is cheap, even with thousands of Services.',
          )
          noteInput(input)
          expectSameItems(namedIn(text), ['*nat', B], 'what the text names')
        }
      }

      noteRule('Each table has its own chains, even if their names are the same. A table without changes has no part.')
      noteInput('KUBE-SERVICES gets a rule in the table filter')
      const wanted = { ...before, filter: { 'KUBE-SERVICES': ['-d 10.96.5.1 -j REJECT'] } }
      const { text, after } = update(before, wanted)
      expect(ownChains(after)).toEqual(ownChains(wanted))
      expectSameItems(namedIn(text), ['*filter', 'KUBE-SERVICES'], 'what the text names')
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
      noteInput({ present: one.nat[A], wanted: other.nat[A] })
      expect(update(one, other).after.nat[A]).toEqual(other.nat[A])
    },
  )
})

describe('when a Service is gone', () => {
  labTest(
    'the chains of a deleted Service are deleted',
    {
      scenario:
        'A Service is deleted. A rule in KUBE-SERVICES jumps to its chain, and a rule there jumps to the chain of its endpoint.',
      rule: 'iptables-restore accepts the text, in whatever order the chains come. Afterwards, the chains of the Service are gone.',
      source: 'iptables(8), -X',
    },
    () => {
      const chain = SEP['10.244.1.5']!
      const stale: [string, string[]][] = [
        [SVC, [`-j ${chain}`]],
        [chain, ['-j KUBE-MARK-MASQ']],
      ]
      const wanted = rules({ [B]: ['-j KUBE-MARK-MASQ'] })
      for (const order of [stale, stale.toReversed()]) {
        const before = rules({ ...Object.fromEntries(order), [B]: ['-j KUBE-MARK-MASQ'] })
        noteInput({ 'present, and not wanted': Object.fromEntries(order) })
        expect(ownChains(update(before, wanted).after)).toEqual(ownChains(wanted))
      }

      noteRule(
        'Each chain that isServiceChain knows is deleted if its table in wanted does not have it, even if nothing else changes.',
      )
      const rows = [
        ['nat', 'KUBE-EXT-A', []],
        ['nat', 'KUBE-FW-A', ['-j RETURN']],
        ['nat', 'KUBE-SVL-A', ['-j RETURN']],
        ['filter', 'KUBE-IN-A', ['-j REJECT']],
        ['filter', 'KUBE-OUT-A', []],
      ] as const
      for (const [table, name, itsRules] of rows) {
        noteInput(`${name} in the table ${table} is stale, and has ${itsRules.length === 0 ? 'no rules' : 'a rule'}`)
        const before = { ...wanted, [table]: { ...wanted[table], [name]: itsRules } }
        expect(ownChains(update(before, wanted).after)).toEqual(ownChains(wanted))
      }
      noteRule('A wanted chain stays, even if it has no rules.')
      const withEmpty = rules({ [A]: [] })
      noteInput(`${A} is present and wanted, and has no rules`)
      expect(changesBetween(withEmpty, structuredClone(withEmpty))).toBe('')
    },
  )
})

describe('rules of other programs', () => {
  labTest(
    'the rules of other programs stay as they are',
    {
      scenario:
        'Other programs have a rule in PREROUTING and chains of their own. The name of one chain begins with KUBE-.',
      rule: "The rules and chains of other programs stay. No line that begins with a colon names one of the kernel's own chains.",
      source: 'iptables-restore(8), --noflush',
    },
    () => {
      const others = { PREROUTING: ['-j NODE-KUBELET'], 'NODE-KUBELET': ['-j RETURN'], 'KUBE-KUBELET-CANARY': [] }
      const before: Rules = { nat: others, filter: { FORWARD: ['-j OTHERS'], OTHERS: [] } }
      noteInput({ present: before })
      const { text, after } = update(before, rules({ [A]: ['-j KUBE-MARK-MASQ'] }))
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
      scenario:
        "kube-proxy starts again. Some or all of its jumps are in the kernel's chains, beside rules of another program.",
      rule: 'Afterwards, a chain of the kernel has each wanted rule once, and all rules that it had.',
      source: 'pkg/proxy/iptables/proxier.go (EnsureRule)',
    },
    () => {
      const wanted = rules({ [A]: ['-j KUBE-MARK-MASQ'] })
      const before: Rules = { ...wanted, nat: { ...wanted.nat, PREROUTING: ['-j NODE-KUBELET', '-j KUBE-SERVICES'] } }
      noteInput({ chain: 'PREROUTING', present: before.nat.PREROUTING, wanted: wanted.nat.PREROUTING })
      expect(changesBetween(before, wanted)).toBe('')
      const jumps = ['-j KUBE-SERVICES', '-j KUBE-FORWARD', '-j KUBE-FIREWALL']
      const chains = { 'KUBE-SERVICES': [], 'KUBE-FORWARD': [], 'KUBE-FIREWALL': [] }
      const complete = { INPUT: jumps, FORWARD: jumps, OUTPUT: jumps }
      for (const chain of Object.keys(complete)) {
        for (const present of [[jumps[0]!], ['-j RETURN', jumps[1]!]]) {
          noteInput({ chain, present, wanted: jumps, 'other chains': 'have the same jumps, in both tables' })
          const withJumps = (rules: string[]) => ({
            nat: { ...chains, OUTPUT: jumps },
            filter: { ...chains, ...complete, [chain]: rules },
          })
          const { after } = update(withJumps(present), withJumps(jumps))
          expectSameItems(after.filter[chain] ?? [], new Set([...present, ...jumps]))
        }
      }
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
        kernel = update(kernel, wanted).after
        for (const table of TABLE_NAMES) {
          const own = Object.entries(kernel[table]).filter(([chain]) => chain.startsWith('KUBE-'))
          const expected = Object.entries(wanted[table]).filter(([chain]) => chain.startsWith('KUBE-'))
          expect(Object.fromEntries(own)).toEqual(Object.fromEntries(expected))
          for (const chain of BUILT_IN_CHAINS) {
            const jumps = (kernel[table][chain] ?? []).filter((rule) => rule !== '-j OTHERS')
            expectEqual(
              jumps.sort(),
              (wanted[table][chain] ?? []).toSorted(),
              `the jumps in ${chain} of table ${table}`,
            )
          }
        }
        expect(kernel.nat.OTHERS).toEqual(['-j RETURN'])
        expect(changesBetween(kernel, wanted)).toBe('')
      }
    },
  )

  labTest(
    'the length of the text depends on what changed, not on the number of Services',
    {
      scenario: 'There are 150 Services with 4 endpoints each. One endpoint is not ready any more.',
      rule: 'The text has fewer than 30 lines. All rules together have thousands.',
      source: 'KEP-3453',
    },
    () => {
      const services = Array.from({ length: 150 }, (_, i) =>
        servicePort({ name: `default/s${i}:http`, clusterIP: `10.96.1.${i}` }),
      )
      const four = ['10.244.1.5', '10.244.1.6', '10.244.2.7', '10.244.2.8'].map((ip) => endpoint(ip))
      const endpoints = Object.fromEntries(services.map(({ name }) => [name, four]))
      const before = buildRules(services, endpoints, config)
      const after = buildRules(services, { ...endpoints, 'default/s7:http': four.slice(1) }, config)
      const changes = changesBetween(before, after)
      const lines = changes.split('\n').length
      expect(lines, 'lines of the text').toBeLessThan(30)
      expect(namedIn(changes)).toContain(serviceChain('SVC', services[7]!))
    },
  )
})

labTest(
  'each kind of chain gets from any rules to any others, and is named only if it changes',
  {
    scenario:
      'One chain may differ between present and wanted. The other table has a chain of the same name, which stays as it is.',
    rule: 'A wanted chain gets exactly its rules, but a chain of the kernel only gains the missing ones. Of the unwanted chains, only those of Services go.',
    source,
  },
  () => {
    const short = '-j RETURN'
    const long = '-d 10.96.5.1/32 -j RETURN'
    const contents = ['no chain' as const, [], ...listsOf([short, long], 2)]
    for (const input of combinations({
      table: TABLE_NAMES,
      chain: [A, 'KUBE-NODEPORTS', 'OUTPUT'],
      present: contents,
      wanted: contents,
    })) {
      const { table, chain, present, wanted } = input
      const withChain = (held: typeof present): Rules => ({
        nat: { [chain]: [short] },
        filter: { [chain]: [short] },
        [table]: held === 'no chain' ? {} : { [chain]: held },
      })
      const rulesOf = (held: typeof present) => (held === 'no chain' ? [] : held)
      const isBuiltIn = chain === 'OUTPUT'
      if (isBuiltIn && [present, wanted].map(rulesOf).some((held) => new Set(held).size < held.length)) continue
      noteInput(input)
      const { text, after } = update(withChain(present), withChain(wanted))
      const held = after[table][chain] ?? (isBuiltIn ? [] : 'no chain')
      if (isBuiltIn)
        expectEqual([...held].sort(), [...new Set([present, wanted].flatMap(rulesOf))].sort(), 'the chain afterwards')
      else expectEqual(held, wanted === 'no chain' && chain !== A ? present : wanted, 'the chain afterwards')
      const hasChanged = String(held) !== String(isBuiltIn ? rulesOf(present) : present)
      expectEqual([...namedIn(text)], hasChanged ? [`*${table}`, chain] : [], 'what the text names')
    }
  },
)

labTest(
  'in any sequence of syncs, each table has one transaction, with only the chains that change',
  {
    scenario:
      'Both tables can have the chain of a Service, and a chain of an endpoint to which it jumps. Each has a rule for each of the listed ports.',
    rule: 'A table that changes has exactly one part, so that no packet meets half of an update. The part names only the chains that change.',
    source,
  },
  (context) => {
    const target = 'KUBE-SEP-A'
    const portLists = [
      [80, 81, 82],
      [80, 88, 82],
      [80, 81],
      [80, 80, 81],
      [80, 81, 81],
    ]
    const drawPorts = (random: Random) =>
      random.chance(0.25) ? undefined : { service: random.pick(portLists), endpoint: random.pick(portLists) }
    const jumps = (ports: number[], to: string) => ports.map((port) => `-p tcp --dport ${port} -j ${to}`)
    const chainsOf = (ports: ReturnType<typeof drawPorts>): Chains =>
      ports ? { [A]: jumps(ports.service, target), [target]: jumps(ports.endpoint, 'RETURN') } : {}
    checkSequences(context, {
      count: 10,
      length: 8,
      draw: (random) => ({ nat: drawPorts(random), filter: drawPorts(random) }),
      play(syncs, tell) {
        let present = NO_RULES
        for (const ports of syncs) {
          tell(`wanted: ${describeValue(ports)}`)
          const wanted = { nat: chainsOf(ports.nat), filter: chainsOf(ports.filter) }
          const { text, after } = update(present, wanted)
          expectEqual(ownChains(after), wanted, 'the chains after the last sync')
          for (const table of TABLE_NAMES) {
            const changed = [A, target].filter(
              (chain) => String(present[table][chain]) !== String(wanted[table][chain]),
            )
            const parts = text.split(/^(?=\*)/m).filter((part) => part.startsWith(`*${table}`))
            expectEqual(parts.length, changed.length > 0 ? 1 : 0, `the number of parts for the table ${table}`)
            if (!parts[0]) continue
            expectEqual([...namedIn(parts[0])].sort(), [`*${table}`, ...changed].sort(), 'what the part names')
            expectEqual(parts[0].at(-1), '\n', 'the end of the part')
          }
          present = wanted
        }
      },
    })
  },
)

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
