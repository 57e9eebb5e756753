/**
 * A whole member of etcd: the loop around Raft, and a store with compare-and-put,
 * list and watch. Three such members keep the same keys, and lose no confirmed write
 * when some or all of them crash.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Member } from '#etcd/given/small/member.ts'
import type { Store } from '#kit/contracts/small-store.ts'

/**
 * Starts a member, and returns its store. It is called again after each crash.
 * Nothing is called to stop a member.
 *
 * Clients may ask any member. Each `compareAndPut` and `list` ends within five
 * seconds: with an answer that is true for the whole cluster, or with an error.
 *
 * @lab 1.14 Write a whole member of etcd
 */
export function startMember({ raft, disk, network, clock, uniqueId }: Member): Store {
  throw new NotImplemented('1.14', 'startMember', 'Write a whole member of etcd', 'labs/01-etcd-raft/src/small-etcd.ts')
}
