/** Step 4.16 ★: an autoscaler proposes a number of pods, and keeps calm. */
import { describe, expect } from 'vitest'
import { measure } from '#controllers/given/autoscaler/measure.ts'
import type { PodUsage, ScaleLimits } from '#controllers/workloads/autoscaler.ts'
import * as autoscalerModule from '#controllers/workloads/autoscaler.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { NOW_MS, pod } from './support/objects.ts'

const { proposedReplicas, stabilized, withinLimits } = withFrozenInputs(autoscalerModule)

/** Pods that ask for 100 millicores each. `null`: not measured. */
const pods = (...usages: (number | null)[]) =>
  usages.map((usage): PodUsage => ({ request: 100, ...(usage !== null && { usage }) }))
const proposal = (target: number, ...usages: (number | null)[]) => {
  noteInput(`a target of ${target} %; the pods use ${usages.map((usage) => usage ?? 'unknown').join(', ')} of 100`)
  return proposedReplicas(usages.length, pods(...usages), target)
}

describe('the proposed number', () => {
  labTest(
    'is the ratio of usage and target, rounded up',
    {
      scenario: 'All pods were measured, and are far from the target.',
      rule: 'pods × usage / target, rounded up: too many pods are better than too few.',
      source: 'kubernetes pkg/controller/podautoscaler/replica_calculator.go: GetResourceReplicas',
    },
    () => {
      expect(proposal(50, 90, 90)).toBe(4)
      expect(proposal(50, 110, 110)).toBe(5)
      expect(proposal(50, 10, 10, 10, 10)).toBe(1)
      expect(proposal(50, 99, 1)).toBe(2)
      noteRule('A result that is a whole number stays as it is.')
      expect(proposal(50, 75, 75)).toBe(3)
      noteRule('Where floating point is not exact, a whole number may be rounded up.')
      expect(proposal(70, 105, 105)).toBeOneOf([3, 4])
    },
  )

  labTest(
    'compares with the requests, whatever they are',
    {
      scenario: 'One pod asks for 100 m, and another one for 300 m.',
      rule: 'The usage of all pods, divided by the requests of all pods. Limits do not matter.',
      source: 'kubernetes pkg/controller/podautoscaler/metrics/utilization.go: GetResourceUtilizationRatio',
    },
    () => {
      const unequal = [
        { request: 100, usage: 100 },
        { request: 300, usage: 100 },
      ]
      noteInput('a target of 50 %; each pod uses 100 m')
      expect(proposedReplicas(2, unequal, 50)).toBe(2)
      noteInput('a target of 25 %; each pod uses 100 m')
      expect(proposedReplicas(2, unequal, 25)).toBe(4)
      noteInput('a target of 50 %; one pod uses 10 of 100, and another one 270 of 300')
      const lopsided = [...pods(10), { request: 300, usage: 270 }]
      expect(proposedReplicas(2, lopsided, 50)).toBe(3)
    },
  )

  labTest(
    'stays if the difference is small',
    {
      scenario: 'Ten pods, the target is 50 %. They use a little more or less than that.',
      rule: 'Up to 10 % above or below the target, nothing changes. Otherwise pods would come and go all the time.',
      source: 'kubernetes --horizontal-pod-autoscaler-tolerance',
    },
    () => {
      const ten = (usage: number) => proposal(50, ...Array<number>(10).fill(usage))
      expect(ten(54)).toBe(10)
      expect(ten(46)).toBe(10)
      expect(ten(56)).toBe(12)
      expect(ten(44)).toBe(9)
      noteRule('At exactly 10 %, the number may stay, or follow the ratio.')
      expect(ten(55)).toBeOneOf([10, 11, 12])
      expect(ten(45)).toBeOneOf([9, 10])
    },
  )

  labTest(
    'is careful with pods that were not measured',
    {
      scenario: 'Some of the pods have just started, so nobody knows their usage.',
      rule: 'Only a change is made that is justified whatever the unknown pods use.',
      source: 'kubernetes pkg/controller/podautoscaler/replica_calculator.go: GetResourceReplicas',
    },
    () => {
      noteRule('Shrink only as far as is justified whatever the unknown pods use, up to their whole request.')
      expect(proposal(50, 10, 10, 10, null)).toBe(3)
      expect(proposal(200, 20, 20, 20, null)).toBe(2)
      noteRule('If the target is above 100 %, an unknown pod may use as much as the target.')
      expect(proposal(400, 20, 20, null, null)).toBe(3)
      noteRule('Grow only as far as is justified whatever the unknown pods use.')
      expect(proposal(50, 190, 200, null)).toBe(8)
      noteRule('If the unknown pods could turn the change into its opposite, the number stays.')
      expect(proposal(50, 80, null, null)).toBe(3)
      expect(proposal(50, 30, null)).toBe(2)
      noteRule('If the unknown pods could bring the ratio within the tolerance, the number stays.')
      expect(proposal(50, 80, 80, null)).toBe(3)
      expect(proposal(50, ...Array<number>(19).fill(44), null)).toBe(20)
      noteRule('A pod that was not measured counts with its own request.')
      noteInput('a target of 50 %; three pods use 1 of 100, and an unknown one asks for 300')
      expect(proposedReplicas(4, [...pods(1, 1, 1), { request: 300 }], 50)).toBe(4)
      noteRule('If no pod was measured, the result is undefined.')
      expect(proposal(50, null, null)).toBeUndefined()
    },
  )

  labTest(
    'takes a usage of 0 as a measurement',
    {
      scenario: 'The target is 50 %. Some pods are idle: they were measured, and use nothing.',
      rule: 'Only `undefined` means that a pod was not measured. An idle pod counts with its usage of 0.',
      source: 'kubernetes pkg/controller/podautoscaler/replica_calculator.go: groupPods',
    },
    () => {
      expect(proposal(50, 80, 0, 0, 0)).toBe(2)
      expect(proposal(50, 0, 0, 0, null)).toBe(2)
      // -0 is right, too.
      expect(proposal(50, 0, 0)).toBeCloseTo(0)
    },
  )

  labTest(
    'is about the pods that exist',
    {
      scenario:
        'A Deployment was just scaled from 2 to 10, and only 2 of its pods exist. They use 100 %, then 50 %. The target is 50 %.',
      rule: 'Two pods at twice the target need four. If their usage is right, the 10 that somebody wanted stay.',
      source: 'kubernetes pkg/controller/podautoscaler/replica_calculator.go: GetResourceReplicas (readyPodCount)',
    },
    () => {
      const target = { type: 'Utilization', averageUtilization: 50 }
      const containers = [{ name: 'main', resources: { requests: { cpu: '100m' } } }]
      const two = ['a', 'b'].map((name) => pod(name, { readyFor: 60, spec: { containers } }))
      const proposed = (usage: string) => {
        const used = new Map(two.map(({ metadata }) => [`${metadata.name}/main/cpu`, usage]))
        const load = { pods: two, usage: used, nowMs: NOW_MS }
        return measure({ type: 'Resource', resource: { name: 'cpu', target } }, load, 10).proposed
      }
      expect({ 'at 100 %': proposed('100m'), 'at 50 %': proposed('50m') }).toEqual({ 'at 100 %': 4, 'at 50 %': 10 })
    },
  )
})

describe('stabilization', () => {
  const ago = (seconds: number, replicas: number) => ({ atMs: NOW_MS - seconds * 1000, replicas })

  labTest(
    'grows at once, and shrinks to the highest proposal of the last minutes',
    {
      scenario:
        'There are 5 pods. Unless the input says otherwise, 5 were proposed 360 s ago, 4 were 200 s ago, and 2 were 100 s ago.',
      rule: 'The load may soon rise again. So the number shrinks only as far as every proposal of the window allows.',
      source: 'kubernetes pkg/controller/podautoscaler/horizontal.go: stabilizeRecommendationWithBehaviors',
    },
    () => {
      const history = [ago(360, 5), ago(200, 4), ago(100, 2)]
      noteInput('1 is proposed, and the window is 300 s')
      expect(stabilized(5, history, 1, NOW_MS, 300_000)).toBe(4)
      noteInput('1 is proposed, and the window is 150 s')
      expect(stabilized(5, history, 1, NOW_MS, 150_000)).toBe(2)
      noteInput('1 is proposed, and the window is 0 s')
      expect(stabilized(5, history, 1, NOW_MS, 0)).toBe(1)
      noteRule('A number that is not smaller than the present one is taken as it is.')
      noteInput('9 are proposed')
      expect(stabilized(5, history, 9, NOW_MS, 300_000)).toBe(9)
      noteRule('A pod is removed only if no proposal of the window has needed it, the new one included.')
      noteInput('3 are proposed; in the window, 2 were')
      expect(stabilized(5, history, 3, NOW_MS, 150_000)).toBe(3)
      noteInput('1 is proposed; in the window, 2, 4 and 3 were')
      expect(stabilized(5, [ago(90, 2), ago(60, 4), ago(30, 3)], 1, NOW_MS, 300_000)).toBe(4)
    },
  )

  labTest(
    'never grows because of the past',
    {
      scenario: 'There are 3 pods. A minute ago, 8 were proposed, but the maximum was 3.',
      rule: 'Earlier proposals can keep pods, but cannot add new ones.',
      source: 'kubernetes pkg/controller/podautoscaler/horizontal.go: stabilizeRecommendationWithBehaviors',
    },
    () => {
      noteInput('2 are proposed')
      expect(stabilized(3, [ago(60, 8)], 2, NOW_MS, 300_000)).toBe(3)
      noteInput('4 are proposed')
      expect(stabilized(3, [ago(60, 8)], 4, NOW_MS, 300_000)).toBe(4)
    },
  )
})

labTest(
  'limits: the policies slow it down, but minimum and maximum hold at once',
  {
    scenario: 'Between 2 and 10 pods are allowed. The policies allow 3 to 6 now.',
    rule: '`min` and `max` are stronger than the policies.',
    source: 'kubernetes pkg/controller/podautoscaler/horizontal.go: convertDesiredReplicasWithBehaviorRate',
  },
  () => {
    const limited = (wanted: number, others: Partial<ScaleLimits> = {}) => {
      const limits = { min: 2, max: 10, down: 3, up: 6, ...others }
      noteInput({ wanted, ...limits })
      return withinLimits(wanted, limits)
    }
    noteRule('The result is the nearest number from `down` to `up`.')
    expect(limited(1)).toBe(3)
    expect(limited(4)).toBe(4)
    expect(limited(9)).toBe(6)
    noteRule('`min` and `max` always hold, and are stronger than the policies.')
    expect(limited(1, { down: 0 })).toBe(2)
    expect(limited(50, { up: 40 })).toBe(10)
    expect(limited(1, { min: 5, down: 1, up: 2 })).toBe(5)
    expect(limited(1, { down: 15, up: 30 })).toBe(10)
  },
)
