/** Step 3.10 ★: preemption. */
import { describe, expect } from 'vitest'
import type { Pod, PodDisruptionBudget } from '#kit/api/objects.ts'
import type { NodeInfo } from '#kit/contracts/scheduling.ts'
import { FITS, unschedulable } from '#scheduler/given/filters/filter-result.ts'
import type { Candidate } from '#scheduler/preemption.ts'
import * as preemptionModule from '#scheduler/preemption.ts'
import { createRandom } from '#simulators/random.ts'
import { deepFreeze, withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { expectFor } from './checks.ts'
import { container, inNamespace, nodeInfo, pod } from './fixtures.ts'

const { pickCandidate, selectVictims, violatingPods, whyNotEligible } = withFrozenInputs(preemptionModule)

const DEFAULT_PREEMPTION = 'kube-scheduler plugins/defaultpreemption/default_preemption.go'
const PREEMPTION = 'kube-scheduler framework/preemption/preemption.go'

interface Given {
  readonly cpu?: string
  readonly app?: string
  readonly startedAt?: string
  /** It is being deleted, for this reason. */
  readonly leaving?: string
}

function running(name: string, priority: number, { cpu = '1', app = name, startedAt, leaving }: Given = {}): Pod {
  const { metadata, ...rest } = pod(name, { priority, containers: [container({ cpu })] }, { app })
  const conditions = leaving ? [{ type: 'DisruptionTarget', status: 'True', reason: leaving }] : []
  return deepFreeze({
    ...rest,
    metadata: { ...metadata, ...(leaving && { deletionTimestamp: '2026-01-01T00:00:00Z' }) },
    status: { conditions, ...(startedAt && { startTime: `2026-01-01T${startedAt}:00Z` }) },
  })
}

const incoming = (priority: number, cpu = '1') => pod('new', { priority, containers: [container({ cpu })] })
const cpusOf = (one: Pod) => Number(one.spec!.containers[0]!.resources!.requests!.cpu)
const sumOf = (pods: readonly Pod[]) => pods.reduce((sum, one) => sum + cpusOf(one), 0)
const nodeWith = (cpus: number, ...pods: Pod[]) => {
  const sums = { allocatable: { cpu: cpus * 1000, pods: 110 }, requested: { cpu: sumOf(pods) * 1000 } }
  return nodeInfo('n1', { cpu: `${cpus}` }, { pods, ...sums })
}
const budget = (app: string, disruptionsAllowed?: number, disruptedPods: Record<string, string> = {}) =>
  deepFreeze({
    metadata: { name: `budget-of-${app}`, namespace: 'default' },
    spec: { selector: { matchLabels: { app } } },
    status: { disruptionsAllowed, disruptedPods },
  } as unknown as PodDisruptionBudget)
/** In alphabetical order. */
const namesOf = (pods: readonly Pod[]) => pods.map(({ metadata }) => metadata?.name).sort()

/** The only filter is that for CPU. */
function candidateOf(of: Pod, on: NodeInfo, budgets: readonly PodDisruptionBudget[] = []) {
  return selectVictims(of, on, budgets, ({ requested, allocatable }) =>
    (requested.cpu ?? 0) + cpusOf(of) * 1000 <= allocatable.cpu! ? FITS : unschedulable('Insufficient cpu'),
  )
}

function victimsOf(...inputs: Parameters<typeof candidateOf>) {
  const found = candidateOf(...inputs)
  return found && { victims: namesOf(found.victims), violations: found.violations }
}

describe('eligibility', () => {
  labTest(
    'a pod with preemptionPolicy Never preempts no other pod',
    {
      scenario: 'One pod has preemptionPolicy Never, one has PreemptLowerPriority, and one has none.',
      rule: 'Only Never forbids preemption. The default is PreemptLowerPriority.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const answer = (preemptionPolicy?: string) => whyNotEligible(pod('new', { preemptionPolicy }), undefined)
      expectFor('Never', () => answer('Never')).toBe('not eligible due to preemptionPolicy=Never.')
      expectFor('PreemptLowerPriority', () => answer('PreemptLowerPriority')).toBeUndefined()
      expectFor('no preemptionPolicy', () => answer()).toBeUndefined()
    },
  )

  labTest(
    'a pod waits for its victims, and for no other pod',
    {
      scenario:
        'The pod has priority 10 and has preempted others on n1. There, one pod is terminating: a victim, a pod that somebody deleted, a victim with the same priority, or a victim that has not been deleted yet.',
      rule: 'The pod waits only while a pod with a lower priority terminates because of preemption.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const waits = 'not eligible due to a terminating pod on the nominated node.'
      const answer = (other: Pod) => whyNotEligible(incoming(10), nodeWith(4, running('stays', 1), other))
      const { metadata, ...rest } = running('marked', 1, { leaving: 'PreemptionByScheduler' })
      const marked = { ...rest, metadata: { name: metadata?.name } }
      expect({
        victim: answer(running('a', 1, { leaving: 'PreemptionByScheduler' })),
        'deleted by somebody': answer(running('a', 1, { leaving: 'EvictionByEvictionAPI' })),
        'same priority': answer(running('a', 10, { leaving: 'PreemptionByScheduler' })),
        'not deleted yet': answer(marked),
      }).toEqual({
        victim: waits,
        'deleted by somebody': undefined,
        'same priority': undefined,
        'not deleted yet': undefined,
      })
      expectFor('a victim with the priority 11', () =>
        answer(running('a', 11, { leaving: 'PreemptionByScheduler' })),
      ).toBeUndefined()
      noteRule('A pod without spec.priority has the priority 0 (priorityOf).')
      const leaving = nodeWith(4, running('a', -1, { leaving: 'PreemptionByScheduler' }))
      expectFor('The pod has no priority, and its victim has −1.', () => whyNotEligible(pod('new'), leaving)).toBe(
        waits,
      )
    },
  )
})

describe('budgets', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => running(name, 1, { app: 'web' })) as [Pod, Pod, Pod]

  labTest(
    'a budget allows a number of evictions, not each single one',
    {
      scenario: 'The web pods a, b and c are to be evicted, in this order. They have one budget.',
      rule: 'Each eviction uses up one of disruptionsAllowed. The pods after that violate the budget.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const violating = (allowed?: number) => namesOf(violatingPods([a, b, c], [budget('web', allowed)]))
      expectFor('disruptionsAllowed: 1', () => violating(1)).toEqual(['b', 'c'])
      expectFor('disruptionsAllowed: 2', () => violating(2)).toEqual(['c'])
      expectFor('disruptionsAllowed: 3', () => violating(3)).toEqual([])
      noteRule('A missing number is 0.')
      expectFor('no disruptionsAllowed', () => violating()).toEqual(['a', 'b', 'c'])
      const { status: _, ...fresh } = budget('web')
      expectFor('a budget without a status', () => namesOf(violatingPods([a], [fresh]))).toEqual(['a'])
      noteRule('Only a budget that protects a pod can forbid its eviction.')
      expectFor('no budgets', () => namesOf(violatingPods([a], []))).toEqual([])
      expectFor('a, b and then a database; the budget of the web pods allows no eviction', () =>
        namesOf(violatingPods([a, b, running('db', 1)], [budget('web', 0)])),
      ).toEqual(['a', 'b'])
    },
  )

  labTest(
    'a budget counts only the pods that it protects',
    {
      scenario:
        'A database pod and two web pods are to be evicted. The budget of the web pods allows one eviction. The API server is evicting the first web pod already.',
      rule: 'Other pods use up nothing, and a pod that is being evicted was counted before.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const pods = [running('db', 1), a, b, c]
      expect(namesOf(violatingPods(pods, [budget('web', 1, { a: '2026-01-01T00:00:00Z' })]))).toEqual(['c'])
    },
  )

  labTest(
    'budgets of the same name in two namespaces are two budgets',
    {
      scenario:
        'The namespaces default and other have a web pod each, and a budget with the same name that allows one eviction.',
      rule: 'A name is unique only within its namespace. Each budget has its own number of evictions.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const web = budget('web', 1)
      expect(namesOf(violatingPods([a, inNamespace('other', b), c], [web, inNamespace('other', web)]))).toEqual(['c'])
    },
  )

  labTest(
    'a pod with two budgets needs room in both, and uses up both',
    {
      scenario: 'One budget protects a and b, and allows no eviction. Another one protects a, b and d, and allows two.',
      rule: 'One budget without room is enough. But a and b use up the evictions of the other budget, too.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const others = [running('d', 1, { app: 'both' })]
      const both = deepFreeze({
        ...budget('both', 2),
        spec: { selector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'both'] }] } },
      } as PodDisruptionBudget)
      expect(namesOf(violatingPods([a, b, ...others], [budget('web', 0), both]))).toEqual(['a', 'b', 'd'])
      expectFor('the budgets in the opposite order', () =>
        namesOf(violatingPods([a, b, ...others], [both, budget('web', 0)])),
      ).toEqual(['a', 'b', 'd'])
    },
  )
})

describe('the victims on a node', () => {
  labTest(
    'only pods with a lower priority are victims',
    {
      scenario: 'A node with 2 CPUs is full. The new pod has priority 10; the others have 10 and 11, or 10 and 9.',
      rule: 'Pods with the same priority or a higher one stay.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      expectFor('priorities 10 and 11', () =>
        victimsOf(incoming(10), nodeWith(2, running('same', 10), running('higher', 11))),
      ).toBeUndefined()
      expectFor('priorities 10 and 9', () =>
        victimsOf(incoming(10), nodeWith(2, running('same', 10), running('lower', 9))),
      ).toEqual({
        victims: ['lower'],
        violations: 0,
      })
      noteRule('A node without pods of a lower priority is no candidate, whatever check says.')
      expectFor('The only pod has the priority 10, and there is room beside it.', () =>
        victimsOf(incoming(10), nodeWith(2, running('same', 10))),
      ).toBeUndefined()
      noteRule('A candidate has the name of its node.')
      expect(candidateOf(incoming(10), nodeWith(1, running('lower', 9)))).toMatchObject({ nodeName: 'n1' })
    },
  )

  labTest(
    'no pod is evicted if the new pod does not fit even then',
    {
      scenario: 'A node with 2 CPUs has a small pod. The new pod requests 3 CPUs.',
      rule: 'If the new pod does not fit even without all pods of a lower priority, the node is no candidate.',
      source: DEFAULT_PREEMPTION,
    },
    () => expect(victimsOf(incoming(10, '3'), nodeWith(2, running('small', 1)))).toBeUndefined(),
  )

  labTest(
    'no more pods are evicted than necessary, and the most important ones stay',
    {
      scenario:
        'A node with 4 CPUs has four pods with 1 CPU each and the priorities 1, 4, 2 and 3. The new pod requests 2.',
      rule: 'The new pod must fit beside all the pods that stay, taken together. Each pod that is spared takes up room.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const pods = [running('p1', 1), running('p4', 4), running('p2', 2), running('p3', 3)]
      const victims = victimsOf(incoming(10, '2'), nodeWith(4, ...pods))?.victims ?? []
      if (victims.length < 2) expect(victims, 'the victims').toEqual(['p1', 'p2'])
      noteRule('No pod is evicted if it could have stayed, or to spare pods of a lower rank, however many they are.')
      expect(victims, 'the victims').toEqual(['p1', 'p2'])
      noteScenario('A full node has p3 with 2 CPUs, and p2 and p1 with 1 CPU each. The new pod requests 2.')
      const uneven = nodeWith(4, running('p3', 3, { cpu: '2' }), running('p2', 2), running('p1', 1))
      expect(victimsOf(incoming(10, '2'), uneven)?.victims).toEqual(['p1', 'p2'])
    },
  )

  labTest(
    'a small pod stays if a large one must go anyway',
    {
      scenario:
        'A node with 4 CPUs has a pod with 3 CPUs and priority 5, and one with 1 CPU and priority 1. The new pod requests 2.',
      rule: 'No pod is evicted if it could have stayed.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const on = nodeWith(4, running('large', 5, { cpu: '3' }), running('small', 1))
      expect(victimsOf(incoming(10, '2'), on)?.victims).toEqual(['large'])
    },
  )

  labTest(
    'of equally important pods, the one that has run longest stays',
    {
      scenario: 'Three pods have the same priority. They started at 08:00, at 07:00, and not yet.',
      rule: 'If the priorities are equal, the pod that started earlier is more important.',
      source: 'kube-scheduler pkg/scheduler/util/utils.go (MoreImportantPod)',
    },
    () => {
      const pods = [
        running('eight', 1, { startedAt: '08:00' }),
        running('seven', 1, { startedAt: '07:00' }),
        running('not-yet', 1),
      ]
      expect(victimsOf(incoming(10, '2'), nodeWith(3, ...pods))?.victims).toEqual(['eight', 'not-yet'])
    },
  )

  labTest(
    'pods that a budget guards are spared first',
    {
      scenario:
        'A node with 2 CPUs has a web pod with priority 1 and a database with priority 5. The budget of the web pods allows no eviction. The new pod requests 1 CPU, then 2.',
      rule: 'Guarded pods rank above all others. If there is no other way, they are evicted, and count as violations.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const on = nodeWith(2, running('web', 1), running('db', 5))
      expectFor('The new pod requests 1 CPU.', () => victimsOf(incoming(10, '1'), on, [budget('web', 0)])).toEqual({
        victims: ['db'],
        violations: 0,
      })
      expectFor('The new pod requests 2 CPUs.', () => victimsOf(incoming(10, '2'), on, [budget('web', 0)])).toEqual({
        victims: ['db', 'web'],
        violations: 1,
      })
    },
  )

  labTest(
    'among the pods of a budget, the most important one is spared first',
    {
      scenario:
        'A node is full with pods of 1 CPU each. The web pods have a budget. Each name ends with the priority of its pod. The new pod has 10.',
      rule: 'Of two guarded pods, the more important one has the higher rank. Each victim that violates a budget counts as one violation.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const web = (priority: number) => running(`web-${priority}`, priority, { app: 'web' })
      const db = running('db-5', 5)
      const guarded = nodeWith(3, web(1), web(2), db)
      expectFor('web-1, web-2 and db-5; no eviction is allowed; the new pod requests 2 CPUs', () =>
        victimsOf(incoming(10, '2'), guarded, [budget('web', 0)]),
      ).toEqual({ victims: ['db-5', 'web-1'], violations: 1 })
      expectFor('web-1, web-2 and db-5; no eviction is allowed; the new pod requests 3 CPUs', () =>
        victimsOf(incoming(10, '3'), guarded, [budget('web', 0)]),
      ).toEqual({ victims: ['db-5', 'web-1', 'web-2'], violations: 2 })
      noteRule('Only the possible victims use up a budget, and they use it up together.')
      expectFor('web-20, db-5 and web-1; one eviction is allowed; the new pod requests 1 CPU', () =>
        victimsOf(incoming(10), nodeWith(3, web(20), db, web(1)), [budget('web', 1)]),
      ).toEqual({ victims: ['web-1'], violations: 0 })
      // Which of the two web pods is guarded is open.
      expectFor('db-5, web-2 and web-1; one eviction is allowed; the new pod requests 2 CPUs', () =>
        victimsOf(incoming(10, '2'), nodeWith(3, db, web(2), web(1)), [budget('web', 1)]),
      ).toEqual({ victims: ['db-5', expect.toBeOneOf(['web-1', 'web-2'])], violations: 0 })
    },
  )

  labTest(
    'the victims are listed with the most important one first',
    {
      scenario:
        'All pods of a node must go: web with priority 1, whose budget allows no eviction, job with 3, and db with 5.',
      rule: 'The victims of a Candidate are sorted by compareImportance. Budgets do not matter to this order.',
      source: DEFAULT_PREEMPTION,
    },
    () => {
      const on = nodeWith(3, running('web', 1), running('job', 3), running('db', 5))
      const victims = candidateOf(incoming(10, '3'), on, [budget('web', 0)])?.victims.map(
        ({ metadata }) => metadata?.name,
      )
      expect({ victims }).toEqual({ victims: ['db', 'job', 'web'] })
    },
  )

  labTest(
    'on random nodes, the new pod fits without the victims, and none of them could have stayed',
    {
      scenario: 'Two hundred nodes with random pods, and a new pod that does not fit.',
      rule: 'The victims are enough, and each of them is necessary.',
      source: DEFAULT_PREEMPTION,
    },
    ({ seed }) => {
      const random = createRandom(310)
      seed(random.seed)
      let found = 0
      for (let round = 0; round < 200; round++) {
        const pods = Array.from({ length: 1 + random.below(8) }, (_, n) =>
          running(`p${n}`, random.below(12), { cpu: `${1 + random.below(4)}` }),
        )
        const size = sumOf(pods)
        const wanted = incoming(10, `${1 + random.below(6)}`)
        const fits = (others: readonly Pod[]) => sumOf(others) + cpusOf(wanted) <= size
        const described = pods.map((one) => `${cpusOf(one)}/${one.spec!.priority}`).join(' ')
        noteInput(
          `The new pod requests ${cpusOf(wanted)} CPUs, with priority 10. CPUs/priority of the pods: ${described}`,
        )
        const victims = victimsOf(wanted, nodeWith(size, ...pods))?.victims
        const important = pods.filter(({ spec }) => spec!.priority! >= 10)
        expect(victims !== undefined, 'there are victims').toBe(fits(important))
        if (!victims) continue
        found++
        const staying = pods.filter(({ metadata }) => !victims.includes(metadata?.name))
        expect(fits(staying), 'the pod fits without the victims').toBe(true)
        const leaving = pods.filter((one) => !staying.includes(one))
        expect(namesOf(leaving.filter((one) => fits([...staying, one]))), 'victims that could stay').toEqual([])
      }
      expect(found).toBeGreaterThan(0)
    },
  )
})

describe('the choice among the candidates', () => {
  const candidate = (nodeName: string, violations: number, ...victims: Pod[]): Candidate =>
    deepFreeze({ nodeName, victims, violations })
  const summaryOf = ({ nodeName, violations, victims }: Candidate) => {
    const shown = victims.map(({ spec, status }) =>
      [spec?.priority, status?.startTime?.slice(11, 16)].filter((part) => part !== undefined).join(' at '),
    )
    return `${nodeName}: violations ${violations}, victims [${shown.join(', ')}]`
  }
  /** The best candidate wins, wherever it is in the list. */
  function expectChosen(best: Candidate, ...others: Candidate[]): void {
    for (let position = 0; position <= others.length; position++) {
      const candidates = others.toSpliced(position, 0, best)
      expectFor(candidates.map(summaryOf).join('; '), () => pickCandidate(candidates).nodeName).toBe(best.nodeName)
    }
  }

  labTest(
    'each rule decides only if all rules before it are undecided',
    {
      scenario:
        'One rule decides: all rules before it find the candidates equal, and a rule after it prefers another one. A victim is shown as its priority, and when it started.',
      rule: 'Rule 1: the fewest violations win.',
      source: PREEMPTION,
    },
    () => {
      const victim = (priority: number, startedAt?: string) =>
        running('victim', priority, startedAt ? { startedAt } : {})
      const better = (...victims: Pod[]) => candidate('better', 0, ...victims)
      const worse = (...victims: Pod[]) => candidate('worse', 0, ...victims)
      const lowest = -(2 ** 31)
      expectChosen(better(victim(9), victim(9)), candidate('worse', 1, victim(1)))
      expectChosen(candidate('better', 1, victim(9), victim(9)), candidate('worse', 2, victim(1), victim(1)))
      noteRule('Rule 2: the lowest priority of the most important victim wins.')
      expectChosen(better(victim(4), victim(4)), worse(victim(5)))
      expectChosen(better(victim(4), victim(4)), worse(victim(5), victim(1)))
      expectChosen(better(victim(-10), victim(-10)), worse(victim(-5)))
      noteRule('Rule 3: the lowest sum of all priorities wins, with 2³¹ added to each.')
      expectChosen(better(victim(5, '08:00'), victim(3)), worse(victim(5, '09:00'), victim(4)))
      expectChosen(better(victim(5), victim(lowest), victim(lowest)), worse(victim(5), victim(4)))
      noteRule('Rule 4: the fewest victims win.')
      expectChosen(better(victim(5, '08:00')), worse(victim(5, '09:00'), victim(lowest)))
      noteRule(
        'Rule 5: the candidate whose most important victim started latest wins. Of victims with the same priority, the one that started first is the more important.',
      )
      expectChosen(better(victim(5, '09:00'), victim(1, '07:00')), worse(victim(5, '08:00'), victim(1, '11:00')))
      expectChosen(better(victim(5, '08:00'), victim(5, '09:00')), worse(victim(5, '07:00'), victim(5, '11:00')))
      expectChosen(better(victim(5)), worse(victim(5, '08:00')))
      noteRule('A rule decides only among the candidates that all rules before it found equal.')
      expectChosen(better(victim(5)), worse(victim(6)), candidate('worst', 1, victim(1)))
    },
  )

  labTest(
    'more victims are never better because their priorities are negative',
    {
      scenario: 'On one node, one pod with priority −5 has to go; on the other one, two such pods.',
      rule: '2³¹ is added to each priority before the sum is taken.',
      source: PREEMPTION,
    },
    () => expectChosen(candidate('one', 0, running('x', -5)), candidate('two', 0, running('x', -5), running('y', -5))),
  )

  labTest(
    'of equal candidates, the first one is chosen',
    {
      scenario: 'Two candidates have equal victims.',
      rule: 'The first in the list wins.',
      source: PREEMPTION,
    },
    () => {
      const a = candidate('a', 0, running('x', 1))
      const b = candidate('b', 0, running('x', 1))
      expect([pickCandidate([a, b]).nodeName, pickCandidate([b, a]).nodeName]).toEqual(['a', 'b'])
    },
  )
})
