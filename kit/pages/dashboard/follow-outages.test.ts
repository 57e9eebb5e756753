import { expect, it } from 'vitest'
import { programOf } from '#cluster/components/component-list.ts'
import type { ComponentView } from './cluster-view.ts'
import { followOutages } from './follow-outages.ts'

const running = (name: string, more: Partial<ComponentView> = {}): ComponentView => {
  return {
    name,
    program: programOf(name),
    state: 'running',
    health: 'healthy',
    says: 'runs',
    restarts: 0,
    canBeKilled: true,
    ...more,
  }
}
const stopped = (name: string) => running(name, { state: 'down', says: 'stopped' })
const withoutLeader = (name: string) => running(name, { health: 'unhealthy', says: 'has no leader', isLeader: false })
const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3']

function follow() {
  const update = followOutages()
  return (seconds: number, components: ComponentView[], isStopped = false) =>
    update(components, seconds * 1000, isStopped).marks.map(({ sentence }) => sentence)
}

it("names the loss of etcd's majority once, and says how long it lasted", () => {
  const newsAt = follow()
  const healthy = MEMBERS.map((name) => running(name))
  expect(newsAt(0, healthy)).toEqual([])
  expect(newsAt(5, [stopped('etcd-1'), ...healthy.slice(1)])).toEqual(['etcd-1 is down: stopped'])
  const minority = [stopped('etcd-1'), stopped('etcd-2'), withoutLeader('etcd-3')]
  expect(newsAt(10, minority)).toEqual([
    'etcd-2 is down: stopped',
    expect.stringContaining('it needs 2 of its 3 members, but etcd-1 is down and etcd-2 is down.'),
  ])
  expect(newsAt(11, minority)).toEqual([])
  expect(newsAt(70, healthy).at(-1)).toBe('etcd has a majority again, after 60 seconds')
})

it('does not take an election for the loss of the majority', () => {
  expect(follow()(0, MEMBERS.map(withoutLeader)).join()).not.toContain('majority')
})

it('names each new leader of etcd once, although the one that is cut off still calls itself the leader', () => {
  const member = (name: string, role: string, term: number, cut: 'none' | 'network' = 'none') =>
    running(name, { raft: { role, term, cut, hasLeader: true, lastIndex: 1, commitIndex: 1 } })
  const newsAt = follow()
  expect(newsAt(0, [member('etcd-1', 'leader', 1), member('etcd-2', 'follower', 1), running('etcd-3')])).toEqual([])
  const later = [member('etcd-1', 'leader', 1, 'network'), member('etcd-2', 'leader', 2), running('etcd-3')]
  expect(newsAt(1, later)).toEqual(['etcd-1 is cut off from the other members', 'etcd-2 leads, in term 2'])
  expect(newsAt(2, later)).toEqual([])
})

it('notices a restart between two looks', () => {
  const newsAt = follow()
  const restarted = [running('kube-scheduler', { restarts: 1 })]
  newsAt(0, [running('kube-scheduler')])
  expect(newsAt(1, restarted)).toEqual(['The scheduler is down: its process has ended'])
  expect(newsAt(2, restarted)).toEqual(['The scheduler is back, after 1 second'])
})

it('reports a stopped cluster once, and not each of its components', () => {
  const newsAt = follow()
  const names = [...MEMBERS, 'kube-apiserver', 'kube-scheduler']
  const healthy = names.map((name) => running(name))
  newsAt(0, healthy)
  expect(newsAt(5, names.map(stopped), true)).toEqual(['The cluster is stopped'])
  expect(newsAt(30, names.map(stopped))).toEqual([])
  expect(newsAt(35, healthy.with(-1, stopped('kube-scheduler')))).toEqual(['The cluster runs again, after 30 seconds'])
  expect(newsAt(36, healthy)).toEqual([])
})

it('does not end an outage while the state of the component is unknown', () => {
  const newsAt = follow()
  newsAt(0, [stopped('kube-scheduler')])
  expect(newsAt(1, [running('kube-scheduler', { state: undefined })])).toEqual([])
})

it('gives no duration for an outage that began before its first look', () => {
  const newsAt = follow()
  newsAt(0, [stopped('kubelet-node-2')])
  expect(newsAt(9, [running('kubelet-node-2')])).toEqual(['kubelet node-2 is back'])
})
