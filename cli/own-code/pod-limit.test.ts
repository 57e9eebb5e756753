import { expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { createPodWarnings } from './pod-limit.ts'

const pods = (count: number, nodeName?: string, phase = 'Running'): Pod[] =>
  Array.from({ length: count }, () => ({ spec: { containers: [], nodeName }, status: { phase } }))

it('names a node when it becomes full, and does not count pods that have ended', () => {
  const warningsFor = createPodWarnings(true)
  expect(warningsFor([...pods(29, 'node-1'), ...pods(5, 'node-1', 'Succeeded'), ...pods(40)])).toEqual([])
  expect(warningsFor(pods(30, 'node-1'))).toEqual([expect.stringContaining('node-1 has reached its limit')])
  expect(warningsFor(pods(30, 'node-1'))).toEqual([])
})

it('warns once above 100 pods, also where nodes have no lower limit', () => {
  const warningsFor = createPodWarnings(false)
  const warnings = [100, 101, 3, 200].map((count) => warningsFor(pods(count, 'node-1')))
  expect(warnings).toEqual([[], [expect.stringContaining('more than 100 pods')], [], []])
})
