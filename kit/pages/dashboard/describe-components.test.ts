import { expect, it } from 'vitest'
import type { Lease, Node } from '#kit/api/objects.ts'
import { describeComponents, type Observations } from './describe-components.ts'

const NOW = Date.parse('2026-01-01T00:00:10Z')

function lease(name: string, renewTime: string): Lease {
  return { metadata: { name }, spec: { holderIdentity: 'me', leaseDurationSeconds: 15, renewTime } }
}

function node(name: string, status: string): Node {
  return { metadata: { name }, status: { conditions: [{ type: 'Ready', status }] } }
}

const seen: Observations = {
  processes: {
    'etcd-1': { pid: 1, restarts: 0 },
    'etcd-2': { pid: 2, restarts: 0 },
    'etcd-3': { restarts: 4 },
    'kube-apiserver': { pid: 4, restarts: 0 },
    'kube-scheduler': { pid: 5, restarts: 0 },
    'kube-controller-manager': { pid: 6, restarts: 0 },
    'kubelet-node-1': { pid: 7, restarts: 0 },
    'kubelet-node-2': { pid: 8, restarts: 0 },
    'kube-proxy-node-1': { pid: 99, restarts: 0 },
  },
  isAlive: (pid) => pid < 99,
  members: new Map([
    ['etcd-1', { role: 'leader', hasLeader: true, term: 3, lastIndex: 9, commitIndex: 8, cut: 'none' }],
    ['etcd-2', undefined],
  ]),
  leases: [
    lease('kube-scheduler', '2026-01-01T00:00:08.000000Z'),
    lease('kube-controller-manager', '2025-12-31T23:59:50.000000Z'),
  ],
  nodes: [node('node-1', 'True'), node('node-2', 'Unknown')],
  nodeLeases: [lease('node-1', '2026-01-01T00:00:05.000000Z')],
  problem: undefined,
  askedMs: NOW - 1_000,
  nowMs: NOW,
}

const summary = (observations: Observations) =>
  describeComponents(observations).map(({ name, health, says }) => `${name} ${health}: ${says}`)

it('a component is healthy if it does its work, not only if its process runs', () => {
  expect(summary(seen)).toEqual([
    'etcd-1 healthy: leader, term 3',
    'etcd-2 unhealthy: does not answer',
    'etcd-3 unhealthy: starting again',
    'kube-apiserver healthy: answers',
    'kube-scheduler healthy: leader',
    'kube-controller-manager unhealthy: Lease expired',
    'kubelet-node-1 healthy: node is ready',
    'kubelet-node-2 unhealthy: no heartbeat',
    'kube-proxy-node-1 unhealthy: its process has ended',
  ])
  expect(describeComponents(seen).filter(({ isLeader }) => isLeader)).toHaveLength(2)
})

it('names the leader of the highest term, while a deposed one still takes itself for the leader', () => {
  const deposed = { ...seen.members.get('etcd-1')!, cut: 'network-and-clock' as const }
  const elected = { ...seen.members.get('etcd-1')!, term: 4 }
  const members = new Map(Object.entries({ 'etcd-1': deposed, 'etcd-2': elected }))
  const [first, second] = describeComponents({ ...seen, members })
  expect([first?.isLeader, second?.isLeader]).toEqual([false, true])
})

it('does not call a member down that only has no leader', () => {
  const report = { ...seen.members.get('etcd-1')!, role: 'candidate', hasLeader: false }
  const [member] = describeComponents({ ...seen, members: new Map([['etcd-1', report]]) })
  expect(member).toMatchObject({ state: 'running', health: 'unhealthy', says: 'candidate, term 3, has no leader' })
})

it('does not take the reports of a dead process for those of its successor', () => {
  const names = ['etcd-1', 'kube-apiserver', 'kube-scheduler', 'kubelet-node-1']
  const startedAt = (startedMs: number) =>
    summary({ ...seen, processes: Object.fromEntries(names.map((name) => [name, { pid: 1, startedMs, restarts: 1 }])) })
  expect(startedAt(NOW - 500)).toEqual([
    'etcd-1 unhealthy: starting',
    'kube-apiserver unhealthy: starting',
    'kube-scheduler unhealthy: waits for the Lease',
    'kubelet-node-1 unhealthy: starting',
  ])
  expect(startedAt(NOW - 6_000).join()).not.toContain('unhealthy')
})

it('a small member of etcd is not asked who leads, so it does not seem to wait for an election', () => {
  const [member] = describeComponents({ ...seen, small: ['etcd'], members: new Map() })
  expect(member).toMatchObject({ name: 'etcd-1', health: 'healthy' })
  expect(member).not.toHaveProperty('isLeader')
})

it('of a cluster on another machine, it shows what the API server knows', () => {
  const remote = { ...seen, processes: undefined, problem: 'connection refused' }
  expect(summary(remote)).toEqual([
    'kube-apiserver unhealthy: does not answer',
    'kube-scheduler healthy: leader',
    'kube-controller-manager unknown: Lease expired',
    'kubelet-node-1 healthy: node is ready',
    'kubelet-node-2 unhealthy: no heartbeat',
  ])
  expect(describeComponents(remote).some(({ canBeKilled }) => canBeKilled)).toBe(false)
  expect(describeComponents(remote).every(({ isRemote }) => isRemote)).toBe(true)
})

it("marks the components that run the learner's code", () => {
  const components = describeComponents({ ...seen, isMine: ({ pid }) => pid === 5 })
  expect(components.filter(({ isMine }) => isMine).map(({ name }) => name)).toEqual(['kube-scheduler'])
})
