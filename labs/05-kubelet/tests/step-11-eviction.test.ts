/** Step 5.11: which pods a node ends before it runs out of memory or disk space. */
import { describe, expect } from 'vitest'
import * as evictionModule from '#kubelet/eviction.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { NOW } from './fixtures.ts'

const { evictionOrder, hasPressure, isBelowThreshold } = withFrozenInputs(evictionModule)

const MEBIBYTE = 1024 * 1024
const HELPERS = 'kubernetes pkg/kubelet/eviction/helpers.go'

describe('A threshold', () => {
  labTest(
    'is a quantity, or a part of the capacity',
    {
      scenario: 'A node has 1000 MiB. The thresholds are 100Mi, 10% and 12.5%, and more and more is used.',
      rule: 'The node is short of the resource when less is available than the threshold, and not when it is just as much.',
      source: HELPERS,
    },
    () => {
      const isBelow = (threshold: string, mebibytes: number) =>
        isBelowThreshold({ availableBytes: mebibytes * MEBIBYTE, capacityBytes: 1000 * MEBIBYTE }, threshold)
      expect({
        '101 MiB, 100Mi': isBelow('100Mi', 101),
        '100 MiB, 100Mi': isBelow('100Mi', 100),
        '99 MiB, 100Mi': isBelow('100Mi', 99),
        '100 MiB, 10%': isBelow('10%', 100),
        '99 MiB, 10%': isBelow('10%', 99),
        '124 MiB, 12.5%': isBelow('12.5%', 124),
      }).toEqual({
        '101 MiB, 100Mi': false,
        '100 MiB, 100Mi': false,
        '99 MiB, 100Mi': true,
        '100 MiB, 10%': false,
        '99 MiB, 10%': true,
        '124 MiB, 12.5%': true,
      })
    },
  )
})

describe('The condition of the node', () => {
  labTest(
    'stays for five minutes after the last shortage',
    {
      scenario: 'The memory was below its threshold now, 299 seconds ago, 300 seconds ago, and never.',
      rule: 'Pressure is reported until 300 seconds have passed, so that the condition does not change all the time.',
      source: 'kubernetes pkg/kubelet/eviction/helpers.go, nodeConditionsObservedSince',
    },
    () => {
      const later = (seconds: number) => hasPressure(NOW, NOW + seconds * 1000)
      expect([later(0), later(299), later(300), hasPressure(undefined, NOW)]).toEqual([true, true, false, false])
      // A clock that starts at 0 is a clock, too.
      expect(hasPressure(0, 1000)).toBe(true)
    },
  )
})

describe('The first pod to go', () => {
  const candidate = (uid: string, requested: number, used: number, priority = 0, isCritical = false) => {
    return { uid, priority, isCritical, requestedBytes: requested * MEBIBYTE, usedBytes: used * MEBIBYTE }
  }
  const order = (...candidates: ReturnType<typeof candidate>[]) => evictionOrder(candidates).map(({ uid }) => uid)
  const source = 'kubernetes pkg/kubelet/eviction/helpers.go, rankMemoryPressure'

  labTest(
    'uses more than it has requested, whatever its priority',
    {
      scenario:
        'One pod uses 900 of its 1000 MiB. One uses exactly what it has requested. An important one uses 20 of its 10 MiB.',
      rule: 'Who stays within the request is evicted last: the request is a promise of the node.',
      source,
    },
    () => {
      const pods = [candidate('modest', 1000, 900), candidate('exact', 10, 10), candidate('greedy', 10, 20, 1000)]
      expect(order(...pods)[0]).toBe('greedy')
      // Of the other two, `exact` has the smaller reserve.
      expect(order(...pods)).toEqual(['greedy', 'exact', 'modest'])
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
      expect(order(...pods)).toEqual(['batch', 'plain', 'important'])
    },
  )

  labTest(
    'is the one that uses most beyond its request',
    {
      scenario: 'One pod uses 500 MiB and has requested 450. Another one uses 100, and has requested nothing.',
      rule: 'What counts is the use minus the request, not the use.',
      source,
    },
    () => expect(order(candidate('large', 450, 500), candidate('small', 0, 100))).toEqual(['small', 'large']),
  )

  labTest(
    'is never a critical pod',
    {
      scenario: 'The greediest pod is critical for the node. There is one other pod, and then none.',
      rule: 'Critical pods are left out, even if no other pod can be evicted.',
      source: 'kubernetes pkg/kubelet/eviction/eviction_manager.go, evictPod',
    },
    () => {
      const critical = candidate('network', 0, 900, 0, true)
      expect(order(critical, candidate('web', 10, 5))).toEqual(['web'])
      expect(order(critical)).toEqual([])
    },
  )
})
