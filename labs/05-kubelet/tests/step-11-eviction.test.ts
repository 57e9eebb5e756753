/** Step 5.11: which pods a node ends before it runs out of memory or disk space. */
import { describe, expect } from 'vitest'
import * as evictionModule from '#kubelet/eviction.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { NOW } from './fixtures.ts'
import { withNotedInputs } from './noted-inputs.ts'

const { evictionOrder, isBelowThreshold } = withFrozenInputs(evictionModule)
const { hasPressure } = withNotedInputs(evictionModule)

const MEBIBYTE = 1024 * 1024
const HELPERS = 'kubernetes pkg/kubelet/eviction/helpers.go'

describe('A threshold', () => {
  labTest(
    'is a quantity, or a part of the capacity',
    {
      scenario: 'A node has 1000 MiB. Its threshold is a quantity, or a percentage of these 1000 MiB.',
      rule: 'The node is short of the resource when less is available than the threshold.',
      source: HELPERS,
    },
    () => {
      const thresholds = [
        ['100Mi', 100],
        ['0.5Gi', 512],
        ['1048576', 1],
        ['10%', 100],
        ['12.5%', 125],
        ['100%', 1000],
      ] as const
      for (const [threshold, mebibytes] of thresholds) {
        for (const available of [mebibytes + 1, mebibytes - 1, mebibytes]) {
          noteRule(
            available === mebibytes
              ? 'The node is not short of the resource when just as much is available as the threshold.'
              : `The threshold ${threshold} is ${mebibytes} MiB here. The node is short when less is available.`,
          )
          noteInput(`${available} MiB are available, and the threshold is ${threshold}.`)
          const signal = { availableBytes: available * MEBIBYTE, capacityBytes: 1000 * MEBIBYTE }
          expect(isBelowThreshold(signal, threshold)).toBe(available < mebibytes)
        }
      }
    },
  )
})

describe('The condition of the node', () => {
  labTest(
    'stays for five minutes after the last shortage',
    {
      scenario:
        'The memory was below its threshold now, almost five minutes ago, five minutes ago or longer, and never.',
      rule: 'Pressure is reported until 300 seconds have passed, so that the condition does not change all the time.',
      source: 'kubernetes pkg/kubelet/eviction/helpers.go, nodeConditionsObservedSince',
    },
    () => {
      for (const ms of [0, 299_999]) expect(hasPressure(NOW, NOW + ms)).toBe(true)
      for (const ms of [300_000, 400_000]) expect(hasPressure(NOW, NOW + ms)).toBe(false)
      noteRule('Only undefined means that the resource never was below its threshold. The time 0 is a time, too.')
      expect(hasPressure(undefined, NOW)).toBe(false)
      expect(hasPressure(undefined, 1000)).toBe(false)
      expect(hasPressure(0, 1000)).toBe(true)
    },
  )
})

describe('The first pod to go', () => {
  const candidate = (uid: string, requested: number, used: number, priority = 0, isCritical = false) => {
    return { uid, priority, isCritical, requestedBytes: requested * MEBIBYTE, usedBytes: used * MEBIBYTE }
  }
  /** The order in which the pods are passed in must not matter. */
  function expectOrder(pods: ReturnType<typeof candidate>[], uids: string[]) {
    for (const given of [pods, pods.toReversed()]) {
      noteInput(
        given
          .map(
            (pod) =>
              `${pod.uid} (priority ${pod.priority}) uses ${pod.usedBytes / MEBIBYTE} of ${pod.requestedBytes / MEBIBYTE} MiB`,
          )
          .join(', '),
      )
      expect(evictionOrder(given).map(({ uid }) => uid)).toEqual(uids)
    }
  }
  const source = 'kubernetes pkg/kubelet/eviction/helpers.go, rankMemoryPressure'

  labTest(
    'uses more than it has requested, whatever its priority',
    {
      scenario:
        'One pod uses 900 of its 1000 MiB. One uses exactly what it has requested. An important one uses 20 of its 10 MiB.',
      rule: 'A pod that uses no more than its request is evicted after all that use more: the request is a promise of the node.',
      source,
    },
    () => {
      const modest = candidate('modest', 1000, 900)
      const exact = candidate('exact', 10, 10)
      const greedy = candidate('greedy', 10, 20, 1000)
      expectOrder([modest, greedy], ['greedy', 'modest'])
      expectOrder([exact, greedy], ['greedy', 'exact'])
      expectOrder([exact, { ...greedy, usedBytes: greedy.requestedBytes + 1 }], ['greedy', 'exact'])
      noteRule('Among pods that keep within their requests, too, the lower priority goes first.')
      expectOrder([candidate('important', 10, 10, 100), modest], ['modest', 'important'])
    },
  )

  labTest(
    'is the least important one of those',
    {
      scenario:
        'Three pods use more than they have requested. Their priorities are 100, -5 and 0, and the first uses most.',
      rule: 'A lower priority goes first, and only among equal priorities the use decides.',
      source,
    },
    () => {
      const pods = [candidate('important', 0, 500, 100), candidate('batch', 0, 1, -5), candidate('plain', 0, 50)]
      expectOrder(pods, ['batch', 'plain', 'important'])
    },
  )

  labTest(
    'is the one that uses most beyond its request',
    {
      scenario: 'Two pods have the same priority, and both use more than they have requested.',
      rule: 'Where the promises leave a choice, the pod that is more bytes beyond its request goes first.',
      source,
    },
    () => {
      expectOrder([candidate('large', 450, 500), candidate('small', 0, 100)], ['small', 'large'])
      expectOrder([candidate('large', 450, 500), candidate('tiny', 1, 10)], ['large', 'tiny'])
    },
  )

  labTest(
    'is never a critical pod',
    {
      scenario: 'The pods network and dns are critical for the node, and web is not.',
      rule: 'Critical pods are left out, even if no other pod can be evicted.',
      source: 'kubernetes pkg/kubelet/eviction/eviction_manager.go, evictPod',
    },
    () => {
      const critical = candidate('network', 0, 900, 0, true)
      expectOrder([critical, candidate('web', 10, 5)], ['web'])
      expectOrder([critical, candidate('dns', 10, 5, 0, true)], [])
    },
  )
})
