import { describe, expect } from 'vitest'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { simulate } from './fixtures.ts'

describe('a cluster with snapshots', () => {
  labTest(
    'a member that was away for a long time receives a snapshot',
    {
      scenario:
        'Members take a snapshot after every five entries and keep no older entries. c is down while forty commands are committed.',
      rule: 'A member that installs a snapshot, and applies the entries after it, has the same data as all others.',
      source: 'Raft §7',
    },
    ({ seed }) => {
      for (const number of seeds(10)) {
        seed(number)
        const cluster = simulate({ members: 3, seed: number, compaction: { everyEntries: 5, keepEntries: 0 } })
        cluster.runUntil(() => cluster.leader() !== undefined, 5000)
        cluster.crash('c')
        cluster.runUntil(() => ['a', 'b'].includes(cluster.leader() ?? 'c'), 5000)
        for (let command = 1; command <= 40; command++) {
          cluster.propose(cluster.leader()!, String(command))
          cluster.run(20)
        }
        expect(cluster.compactedIndex('a'), `what a has deleted, seed ${number}`).toBeGreaterThan(30)
        cluster.restart('c')
        cluster.run(1000)
        expect(cluster.applied('c'), `commands of c, seed ${number}`).toEqual(cluster.applied('a'))
        expect(cluster.compactedIndex('c'), `what c has only as a snapshot, seed ${number}`).toBeGreaterThan(30)
      }
    },
  )

  labTest(
    'keeps Raft’s rules, and all members have the same data in the end',
    {
      scenario:
        'Three or five members compact their logs often and have slow disks. Messages get lost, arrive late, twice or out of order. The network is partitioned, and members crash.',
      rule: 'Raft’s safety rules hold after every event. Once the faults end, all members have the same data.',
      source: 'Raft §7, figure 3',
    },
    ({ seed }) => {
      for (const number of seeds(25)) {
        seed(number)
        const faults = { loss: 0.1, duplication: 0.1, maxDelayMs: 40, crash: 0.003, maxSyncMs: 8 }
        const compaction = { everyEntries: 3 + (number % 4), keepEntries: number % 3 }
        const cluster = simulate({ members: number % 2 === 0 ? 3 : 5, seed: number, faults, compaction })
        const { random, ids } = cluster
        for (let round = 0; round < 30; round++) {
          for (const id of ids) if (random.chance(0.5)) cluster.propose(id, `${round}${id}`)
          if (random.chance(0.2)) {
            const cut = 1 + random.below(ids.length - 1)
            cluster.partition(ids.slice(0, cut), ids.slice(cut))
          }
          if (random.chance(0.3)) cluster.heal()
          if (random.chance(0.1)) cluster.crash(random.pick(ids))
          if (random.chance(0.2)) for (const id of ids) cluster.restart(id)
          cluster.run(random.below(300))
        }
        cluster.heal()
        cluster.faults = {}
        for (const id of ids) cluster.restart(id)
        cluster.run(2000)
        expect(cluster.leader(), `a leader, with seed ${number}`).toBeDefined()
        cluster.propose(cluster.leader()!, 'last')
        cluster.run(500)
        for (const id of ids) {
          expect(cluster.applied(id).at(-1), `last command of ${id}, seed ${number}`).toBe('last')
          expect(cluster.applied(id), `commands of ${id}, seed ${number}`).toEqual(cluster.applied('a'))
        }
      }
    },
  )
})
