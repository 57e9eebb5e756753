/** What the lessons' scenes with three members have in common. The network is slow and even, so that one can follow it. */
import { about } from '#simulation/judge/finding.ts'
import { MEMBERS } from '#simulation/small/members.ts'
import { CLUSTER, type EtcdWorld } from '../../../../labs/01-etcd-raft/tests/small/world.ts'

export const SOURCE = 'etcd raft/doc.go'
/** In this time, an entry has reached every member. */
export const SETTLE_MS = 1_000
export const MESSAGE_MS = 50

export function start(world: EtcdWorld): void {
  world.members.delayOf = ({ from, to }) => (world.cutOff.has(from) || world.cutOff.has(to) ? undefined : MESSAGE_MS)
  world.members.diskMsOf = () => 1
  world.start(...MEMBERS)
}

/** Also waits until all members have the leader's first entry. */
export async function startAndElect(world: EtcdWorld): ReturnType<EtcdWorld['elect']> {
  start(world)
  const roles = await world.elect()
  await world.judge.run(SETTLE_MS)
  return roles
}

/** Waits for the first member that is no follower, and returns its name. */
export async function awaitCandidate({ judge, members }: EtcdWorld): Promise<string> {
  const find = () => [...members.raftStatus().values()].find(({ role }) => role !== 'follower')?.id
  await judge.eventually(() => (find() ? undefined : about(CLUSTER, 'no member has become a candidate.')), 5_000)
  return find()!
}

export function cut(world: EtcdWorld, name: string, role: string): void {
  world.judge.note(`${name}, ${role}, is cut off`)
  world.cutOff.add(name)
}
