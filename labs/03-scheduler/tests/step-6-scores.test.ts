/** Step 3.6: the scores of feasible nodes. */
import { describe, expect } from 'vitest'
import type { Taint, Toleration } from '#kit/api/objects.ts'
import * as balancedAllocationModule from '#scheduler/scores/balanced-allocation.ts'
import * as leastAllocatedModule from '#scheduler/scores/least-allocated.ts'
import * as nodeAffinityModule from '#scheduler/scores/node-affinity.ts'
import * as normalizeModule from '#scheduler/scores/normalize.ts'
import * as taintTolerationModule from '#scheduler/scores/taint-toleration.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { createRandom } from '#testing/simulators/random.ts'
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
      scenario: 'Three nodes have the weights 3, 7 and 0.',
      rule: 'score = ⌊count × 100 / highest⌋.',
      source: NORMALIZE,
    },
    () => {
      expect(normalizeScores([3, 7, 0])).toEqual([42, 100, 0])
      expect(normalizeScores([5])).toEqual([100])
      expect(normalizeScores([])).toEqual([])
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
      expect(normalizeScores([0, 0], true)).toEqual([100, 100])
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
      const node = nodeInfo('n1', {}, { requestedForScoring: { cpu: 500, memory: 4 * GIB } })
      expect({ 'least allocated': leastAllocatedScore({ cpu: 1000, memory: GIB }, node) }).toEqual({
        'least allocated': 49,
      })
    },
  )

  labTest(
    'least allocated uses the default amounts of pods without requests',
    {
      scenario: 'Pods without requests run on a node: requested is empty, requestedForScoring is not.',
      rule: 'This score uses requestedForScoring, so that pods without requests are not free.',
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
      scenario:
        'The pods on a node request twice its CPUs and half of its memory. Another node has no memory at all, and half of its CPUs are requested.',
      rule: 'Fractions above 1 count as 1: 100 × (1 − (1 − 0.5)/2) = 75. One fraction alone is in balance: 100.',
      source: BALANCED,
    },
    () => {
      const node = nodeInfo('n1', {}, { requested: { cpu: 8000, memory: 4 * GIB } })
      const noMemory = nodeInfo('n2', {}, { allocatable: { cpu: 4000, pods: 10 }, requested: { cpu: 2000 } })
      expect({ '100 % and 50 %': balancedScore({}, node), 'only cpu': balancedScore({}, noMemory) }).toEqual({
        '100 % and 50 %': 75,
        'only cpu': 100,
      })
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
        const scores = { least: leastAllocatedScore(amounts(), node), balanced: balancedScore(amounts(), node) }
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
      rule: 'Taints with other effects do not count here: the filter handles them.',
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
    },
  )
})
