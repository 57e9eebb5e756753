/**
 * Where a simulated cluster stores its objects: on three members that run lab 1, or in a quick store that only answers
 * as etcd does. Both keep their data when a member crashes.
 */
import { createEtcdKeyValueStore } from '#apiserver/given/storage/etcd-key-value-store.ts'
import type { RaftStatus } from '#etcd/given/raft/messages.ts'
import { ConnectionError } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import { createEtcdMembers } from '#simulators/etcd-members.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import type { EventLoop } from './event-loop.ts'
import type { Process } from './process.ts'
import { seededRandom } from './seeded-entropy.ts'

export interface Etcd {
  readonly members: readonly string[]
  start(member: string, process: Process, entropy: Entropy): Promise<void>
  connect(): Promise<KeyValueStore>
  /** Of the members that run. Empty for the quick store. */
  raftStatus(): ReadonlyMap<string, RaftStatus>
}

export function createRaftEtcd(loop: EventLoop, seed: number): Etcd {
  // Members handle the requests of many clients together, so their events have no origin.
  const clock: Clock = {
    now: () => loop.now(),
    setTimer: (delayMs, callback) => loop.plan(delayMs, undefined, callback),
    defer: (callback) => void loop.plan(0, undefined, callback),
  }
  const { members, engines, connect } = createEtcdMembers({ clock, random: seededRandom(seed, 'disks') })
  return {
    members: [...members.keys()],
    async start(name, process, entropy) {
      const member = await members.get(name)!({ clock: process.clock, log: process.log, entropy })
      // This cuts its power: the disk keeps only what was synced.
      process.onEnd(() => void member.stop().catch(() => {}))
    },
    connect: () => createEtcdKeyValueStore(connect()),
    raftStatus: () => new Map([...engines].map(([name, engine]) => [name, engine.raftStatus()])),
  }
}

export function createQuickEtcd(loop: EventLoop): Etcd {
  const store = createSimEtcdStore()
  let member: Process | undefined

  function ask<T>(question: () => Promise<T>): Promise<T> {
    if (member?.state === 'running') return question()
    if (member?.state !== 'paused') return Promise.reject(new ConnectionError('etcd-1 does not run'))
    const paused = member
    return new Promise<void>((resolve) => {
      const withdraw = paused.onEnd(resolve)
      void paused.sleep(0).then(withdraw).then(resolve)
    }).then(() => ask(question))
  }

  const connection: KeyValueStore = {
    progressIsReliable: true,
    range: (range) => ask(() => store.range(range)),
    versionOf: (key) => ask(() => store.versionOf(key)),
    changedSince: (known) => ask(() => store.changedSince(known)),
    txn: (request) => ask(() => store.txn(request)),
    compact: (revision) => ask(() => store.compact(revision)),
    watch: (range) => store.watch(range),
    async grantLease(ttlSeconds) {
      const lease = await ask(() => store.grantLease(ttlSeconds))
      loop.plan(ttlSeconds * 1000, undefined, () => store.expireLease(lease))
      return lease
    },
    close() {},
  }
  return {
    members: ['etcd-1'],
    async start(_name, process) {
      member = process
    },
    connect: async () => connection,
    raftStatus: () => new Map(),
  }
}
