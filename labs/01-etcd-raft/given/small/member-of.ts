/**
 * What a member of the small etcd is handed. The tests and the clusters all make it here, so that code which passes the
 * tests meets nothing new in a cluster: each function works without its object, and all data is a frozen copy.
 */
import { defer } from '#kit/contracts/clock.ts'
import { frozenCopy } from '#kit/frozen-copy.ts'
import type { Member } from './member.ts'

export function memberOf({ raft, disk, network, clock, uniqueId }: Member): Member {
  return {
    raft: {
      tick: () => raft.tick(),
      step: (message) => raft.step(message),
      propose: (data) => raft.propose(data),
      readIndex: (id) => raft.readIndex(id),
      hasReady: () => raft.hasReady(),
      ready: () => frozenCopy(raft.ready()),
      advance: (ready) => raft.advance(ready),
      status: () => frozenCopy(raft.status()),
    },
    disk: { append: ({ hardState, entries }) => disk.append(frozenCopy({ hardState, entries })) },
    network: {
      send: (message) => network.send(frozenCopy(message)),
      onMessage: (listener) => network.onMessage((message) => listener(frozenCopy(message))),
    },
    clock: {
      now: () => clock.now(),
      setTimer: (delayMs, callback) => clock.setTimer(delayMs, callback),
      defer: (callback) => defer(clock, callback),
    },
    uniqueId,
  }
}
