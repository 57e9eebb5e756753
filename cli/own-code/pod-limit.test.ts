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

it('warns above 100 pods, also where nodes have no lower limit, and again after the number has fallen', () => {
  const warningsFor = createPodWarnings(false)
  const warnings = [100, 101, 99, 102, 3, 200].map((count) => warningsFor(pods(count, 'node-1')))
  const warning = expect.stringContaining('more than 100 pods')
  expect(warnings).toEqual([[], [warning], [], [], [], [warning]])
})

it('says once for each controller that a node refuses its pods, and why', () => {
  const refused = (name: string): Pod => ({
    metadata: { ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true }] },
    spec: { containers: [], nodeName: 'node-1' },
    status: { phase: 'Failed', reason: 'OutOfcpu', message: 'Pod was rejected: no room' },
  })
  const warningsFor = createPodWarnings(false)
  expect(warningsFor([refused('web'), refused('web'), ...pods(1, 'node-1', 'Failed')])).toEqual([
    expect.stringMatching(/^node-1 has refused a pod of the ReplicaSet web \(OutOfcpu\).*no room.*the scheduler/s),
  ])
  expect(warningsFor([refused('web'), refused('db')])).toEqual([expect.stringContaining('ReplicaSet db')])
})
