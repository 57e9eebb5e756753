/** Step 3.6: the scores of feasible nodes. */
import { describe, expect } from 'vitest'
import type { Taint, Toleration } from '#kit/api/objects.ts'
import * as balancedAllocationModule from '#scheduler/scores/balanced-allocation.ts'
import * as leastAllocatedModule from '#scheduler/scores/least-allocated.ts'
import * as nodeAffinityModule from '#scheduler/scores/node-affinity.ts'
import * as normalizeModule from '#scheduler/scores/normalize.ts'
import * as taintTolerationModule from '#scheduler/scores/taint-toleration.ts'
import { createRandom } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectFor } from './checks.ts'
import { GIB, nodeInfo, pod } from './fixtures.ts'

const { balancedScore } = withFrozenInputs(balancedAllocationModule)
const { leastAllocatedScore } = withFrozenInputs(leastAllocatedModule)
const { preferenceWeight } = withFrozenInputs(nodeAffinityModule)
const { normalizeScores } = withFrozenInputs(normalizeModule)
const { untoleratedAdvice } = withFrozenInputs(taintTolerationModule)

const LEAST = 'kube-scheduler plugins/noderesources/least_allocated.go'
const BALANCED = 'kube-scheduler plugins/noderesources/balanced_allocation.go'
const NORMALIZE = 'kube-scheduler plugins/helper/normalize_score.go'

describe('normalizeScores', () => {
  labTest(
    'the highest count becomes 100, the others in proportion, rounded down',
    {
      scenario: 'Each node has a count, such as the sum of its weights.',
      rule: 'The scores keep the proportions of the counts. The highest is 100, and fractions are rounded down.',
      source: NORMALIZE,
    },
    () => {
      const scoresOf = (...counts: number[]) => expectFor(`[${counts.join(', ')}]`, () => normalizeScores(counts))
      scoresOf(3, 7, 0).toEqual([42, 100, 0])
      scoresOf(5).toEqual([100])
      scoresOf(2, 4).toEqual([50, 100])
      scoresOf(9, 10).toEqual([90, 100])
      scoresOf().toEqual([])
    },
  )

  labTest(
    'with lowestIsBest, the scores are reversed',
    {
      scenario: 'Three nodes have 0, 1 and 3 untolerated PreferNoSchedule taints.',
      rule: 'With lowestIsBest, a score is 100 minus the rounded score: 100 − ⌊33.3⌋ = 67.',
      source: NORMALIZE,
    },
    () => {
      expect(normalizeScores([0, 1, 3], true)).toEqual([100, 67, 0])
      expectFor('[2, 4], lowestIsBest', () => normalizeScores([2, 4], true)).toEqual([50, 0])
    },
  )

  labTest(
    'if all counts are 0, nothing is divided by zero',
    {
      scenario: 'All counts are 0.',
      rule: 'All scores are 0; with lowestIsBest, all are 100.',
      source: NORMALIZE,
    },
    () => {
      expect(normalizeScores([0, 0])).toEqual([0, 0])
      expectFor('[0, 0], lowestIsBest', () => normalizeScores([0, 0], true)).toEqual([100, 100])
    },
  )
})

describe('least allocated', () => {
  labTest(
    'least allocated is the mean of what is left of cpu and memory, in percent',
    {
      scenario: 'A node has 4 CPUs and 8 GiB, of which 500m and 4 GiB are requested. The pod requests 1 CPU and 1 GiB.',
      rule: 'Left are 2.5 of 4 CPUs (62.5, rounded down to 62) and 3 of 8 GiB (37.5, rounded down to 37). The mean is 49.5, rounded down to 49.',
      source: LEAST,
    },
    () => {
      const requested = { cpu: 500, memory: 4 * GIB }
      const node = nodeInfo('n1', {}, { requested, requestedForScoring: requested })
      expect({ 'least allocated': leastAllocatedScore({ cpu: 1000, memory: GIB }, node) }).toEqual({
        'least allocated': 49,
      })
      noteRule('Only cpu and memory count. A resource that is missing in the requests is 0.')
      const withGpus = nodeInfo(
        'n1',
        {},
        { allocatable: { cpu: 4000, memory: 8 * GIB, pods: 110, 'example.com/gpu': 1 } },
      )
      expectFor('The node is empty. The pod requests only its GPU.', () =>
        leastAllocatedScore({ 'example.com/gpu': 1 }, withGpus),
      ).toBe(100)
    },
  )

  labTest(
    'least allocated uses the default amounts of pods without requests',
    {
      scenario: 'Pods without requests run on a node: requested is empty, requestedForScoring is not.',
      rule: 'A node with pods that request nothing must not look empty.',
      source: 'kube-scheduler util/pod_resources.go',
    },
    () => {
      const node = nodeInfo('n1', {}, { requested: {}, requestedForScoring: { cpu: 2000, memory: 4 * GIB } })
      expect({ 'least allocated': leastAllocatedScore({ cpu: 0, memory: 0 }, node) }).toEqual({ 'least allocated': 50 })
    },
  )

  labTest(
    'least allocated counts an exhausted resource as 0, and ignores one that the node does not have',
    {
      scenario:
        'With the default amounts, the pods on a node request more CPU than it has. Another node has no memory at all, a third has neither.',
      rule: 'What is left is never below 0. A resource with allocatable 0 is ignored.',
      source: LEAST,
    },
    () => {
      const over = nodeInfo('n1', {}, { requestedForScoring: { cpu: 4500, memory: 0 } })
      const noMemory = nodeInfo('n1', {}, { allocatable: { cpu: 1000, memory: 0, pods: 10 } })
      const nothing = nodeInfo('n1', {}, { allocatable: {} })
      expect({
        'over its CPUs, memory all free': leastAllocatedScore({ cpu: 100, memory: 0 }, over),
        'three quarters of its CPUs left, no memory at all': leastAllocatedScore({ cpu: 250, memory: GIB }, noMemory),
        neither: leastAllocatedScore({}, nothing),
      }).toEqual({
        'over its CPUs, memory all free': 50,
        'three quarters of its CPUs left, no memory at all': 75,
        neither: 0,
      })
      const onlyMemory = nodeInfo('n1', {}, { allocatable: { memory: 4 * GIB } })
      expectFor('no CPU at all, 3 of 4 GiB left', () =>
        leastAllocatedScore({ cpu: 100, memory: GIB }, onlyMemory),
      ).toBe(75)
      expectFor('no CPU at all, 5 of 4 GiB requested', () => leastAllocatedScore({ memory: 5 * GIB }, onlyMemory)).toBe(
        0,
      )
    },
  )
})

describe('balanced allocation', () => {
  labTest(
    'balanced allocation is best if cpu and memory are requested evenly',
    {
      scenario: 'With the pod, a node is at 50 % of both; another at 75 % of its CPUs and 25 % of its memory.',
      rule: 'The score is 100 × (1 − half of the difference between the two fractions).',
      source: BALANCED,
    },
    () => {
      const even = nodeInfo('n1', {}, { requested: { cpu: 1000, memory: 2 * GIB } })
      const uneven = nodeInfo('n1', {}, { requested: { cpu: 2000, memory: GIB } })
      expect({
        '50 % and 50 %': balancedScore({ cpu: 1000, memory: 2 * GIB }, even),
        '75 % and 25 %': balancedScore({ cpu: 1000, memory: GIB }, uneven),
      }).toEqual({ '50 % and 50 %': 100, '75 % and 25 %': 75 })
      const empty = nodeInfo('n1')
      expectFor('25 % and 75 %, on an empty node', () => balancedScore({ cpu: 1000, memory: 6 * GIB }, empty)).toBe(75)
      expectFor('0 % and 0 %', () => balancedScore({}, empty)).toBe(100)
      noteRule('The score is rounded down only at the end: 100 − 12.5 / 2 = 93.75 becomes 93.')
      expectFor('12.5 % and 0 %', () => balancedScore({ cpu: 500 }, empty)).toBe(93)
      expectFor('25 % and 12.5 %', () => balancedScore({ cpu: 1000, memory: GIB }, empty)).toBe(93)
    },
  )

  labTest(
    'balanced allocation does not use default amounts',
    {
      scenario: 'A node runs pods without requests, and one that requests 1 CPU. The new pod requests nothing.',
      rule: 'This score uses requested: 1/4 of the CPUs, none of the memory. 100 × (1 − 0.125) = 87.5, rounded down to 87.',
      source: BALANCED,
    },
    () => {
      const node = nodeInfo('n1', {}, { requested: { cpu: 1000 }, requestedForScoring: { cpu: 3000, memory: 4 * GIB } })
      expect({ balanced: balancedScore({}, node) }).toEqual({ balanced: 87 })
    },
  )

  labTest(
    'balanced allocation counts no fraction as more than 1, and ignores a resource that the node does not have',
    {
      scenario: 'The pods on a node request more than it has, or the node lacks a resource.',
      rule: 'Fractions above 1 count as 1: 100 × (1 − (1 − 0.5)/2) = 75.',
      source: BALANCED,
    },
    () => {
      const over = nodeInfo('n1', {}, { requested: { cpu: 8000, memory: 4 * GIB } })
      expectFor('200 % of the CPUs and 50 % of the memory', () => balancedScore({}, over)).toBe(75)
      expectFor('with the pod: 50 % of the CPUs and 200 % of the memory', () =>
        balancedScore({ cpu: 2000, memory: 16 * GIB }, nodeInfo('n1')),
      ).toBe(75)
      noteRule('A resource that the node does not have is ignored. One fraction alone is in balance: 100.')
      const having = (allocatable: Record<string, number>) =>
        balancedScore({ cpu: 2000, memory: GIB }, nodeInfo('n1', {}, { allocatable }))
      expectFor('allocatable: 4 CPUs', () => having({ cpu: 4000 })).toBe(100)
      expectFor('allocatable: 0 CPUs and 4 GiB', () => having({ cpu: 0, memory: 4 * GIB })).toBe(100)
    },
  )

  labTest(
    'both scores are whole numbers from 0 to 100',
    {
      scenario: 'Five hundred random nodes and pods are scored.',
      rule: 'Every score must be a whole number from 0 to 100.',
      source: 'kube-scheduler framework/interface.go (MinNodeScore, MaxNodeScore)',
    },
    (context) => {
      const seed = 3601
      context.seed(seed)
      const random = createRandom(seed)
      const amounts = () => ({ cpu: random.below(5000), memory: random.below(10) * GIB })
      for (let round = 0; round < 500; round++) {
        const node = nodeInfo('n', {}, { allocatable: amounts(), requested: amounts(), requestedForScoring: amounts() })
        const requests = amounts()
        noteInput({ requests, allocatable: node.allocatable })
        const scores = { least: leastAllocatedScore(requests, node), balanced: balancedScore(requests, node) }
        const wrong = Object.entries(scores).filter(([, score]) => !Number.isInteger(score) || score < 0 || score > 100)
        expect({ round, 'no scores': wrong }).toEqual({ round, 'no scores': [] })
      }
    },
  )
})

describe('PreferNoSchedule taints', () => {
  labTest(
    'only untolerated PreferNoSchedule taints count',
    {
      scenario:
        'A node has two PreferNoSchedule taints, flaky and slow, and a NoSchedule taint. One pod tolerates none, one only slow, one all.',
      rule: 'A taint counts if its effect is PreferNoSchedule, and the pod does not tolerate it. The filter handles the other effects.',
      source: 'kube-scheduler plugins/tainttoleration (Score)',
    },
    () => {
      const taints: Taint[] = [
        { key: 'flaky', value: 'x', effect: 'PreferNoSchedule' },
        { key: 'slow', value: 'x', effect: 'PreferNoSchedule' },
        { key: 'dedicated', value: 'x', effect: 'NoSchedule' },
      ]
      const node = nodeInfo('n1', { taints })
      const count = (...tolerations: Toleration[]) => untoleratedAdvice(pod('p', { tolerations }), node)
      expect({
        'tolerates none': count(),
        'tolerates slow': count({ key: 'slow', operator: 'Exists' }),
        'tolerates all': count({ operator: 'Exists' }),
      }).toEqual({ 'tolerates none': 2, 'tolerates slow': 1, 'tolerates all': 0 })
      expectFor('The pod tolerates slow, but only with the effect NoSchedule.', () =>
        count({ key: 'slow', operator: 'Exists', effect: 'NoSchedule' }),
      ).toBe(2)
      expectFor('a node without spec.taints', () => untoleratedAdvice(pod('p'), nodeInfo('n1'))).toBe(0)
      const evicting = nodeInfo('n1', { taints: [{ key: 'repair', effect: 'NoExecute' }] })
      expectFor('a node with a NoExecute taint', () => untoleratedAdvice(pod('p'), evicting)).toBe(0)
    },
  )
})

describe('preferred node affinity', () => {
  labTest(
    'preferred node affinity is the sum of the weights of all matching terms',
    {
      scenario:
        'A pod prefers zone z1 (weight 60), SSDs (30) and GPUs (10). One node is in z1 and has an SSD, another is in z2.',
      rule: 'Each matching term adds its weight.',
      source: 'kube-scheduler plugins/nodeaffinity (Score)',
    },
    () => {
      const prefer = (weight: number, key: string, ...values: string[]) => ({
        weight,
        preference: { matchExpressions: [{ key, operator: 'In' as const, values }] },
      })
      const picky = pod('p', {
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              prefer(60, 'zone', 'z1'),
              prefer(30, 'disk', 'ssd'),
              prefer(10, 'gpu', 'yes'),
            ],
          },
        },
      })
      const weight = (labels: Record<string, string>) => preferenceWeight(picky, nodeInfo('n1', { labels }))
      expect({
        'zone z1 and SSD': weight({ zone: 'z1', disk: 'ssd' }),
        'zone z2': weight({ zone: 'z2' }),
        'a pod without preferences': preferenceWeight(pod('easy'), nodeInfo('n1')),
      }).toEqual({ 'zone z1 and SSD': 90, 'zone z2': 0, 'a pod without preferences': 0 })
      expectFor('a node in zone z2 with a GPU', () => weight({ zone: 'z2', gpu: 'yes' })).toBe(10)
      noteRule(
        'termMatches decides whether a term matches: its fields count, and a term without requirements matches no node.',
      )
      const preferredDuringSchedulingIgnoredDuringExecution = [
        { weight: 5, preference: { matchFields: [{ key: 'metadata.name', operator: 'In' as const, values: ['n1'] }] } },
        { weight: 20, preference: {} },
      ]
      const loyal = pod('p', { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution } } })
      expectFor('The pod prefers the name n1 (5), and has an empty term (20). The node is n1.', () =>
        preferenceWeight(loyal, nodeInfo('n1')),
      ).toBe(5)
    },
  )
})
