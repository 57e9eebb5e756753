import { describe, expect } from 'vitest'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { entries, simulate } from './fixtures.ts'

describe('a cluster under faults', () => {
  const story = {
    scenario:
      'Three or five members receive commands. Messages get lost, arrive late, twice or out of order. The network is partitioned, and members crash.',
    rule: 'Raft’s safety rules hold after every event. Once the faults end, all members apply the same commands.',
    source: 'Raft figure 3',
  }

  labTest('keeps Raft’s rules, and applies the same commands in the end', story, ({ seed }) => {
    for (const number of seeds(60)) {
      seed(number)
      const faults = { loss: 0.1, duplication: 0.1, maxDelayMs: 40, crash: 0.003 }
      const cluster = simulate({ members: number % 2 === 0 ? 3 : 5, seed: number, faults })
      const { random, ids } = cluster
      for (let round = 0; round < 30; round++) {
        for (const id of ids) if (random.chance(0.5)) cluster.propose(id, `${round}${id}`)
        if (random.chance(0.2)) {
          const cut = 1 + random.below(ids.length - 1)
          cluster.partition(ids.slice(0, cut), ids.slice(cut))
        }
        if (random.chance(0.3)) cluster.heal()
        if (random.chance(0.1)) cluster.crash(random.pick(ids))
        if (random.chance(0.3)) for (const id of ids) cluster.restart(id)
        cluster.run(random.below(300))
      }
      cluster.heal()
      cluster.faults = { loss: 0, duplication: 0, maxDelayMs: 5, crash: 0 }
      for (const id of ids) cluster.restart(id)
      cluster.run(2000)
      expect(cluster.leader(), `a leader, with seed ${number}`).toBeDefined()
      cluster.propose(cluster.leader()!, 'last')
      cluster.run(500)
      for (const id of ids) expect(cluster.applied(id).at(-1), `last command of ${id}, seed ${number}`).toBe('last')
      for (const id of ids)
        expect(cluster.applied(id), `commands of ${id}, seed ${number}`).toEqual(cluster.applied('a'))
    }
  })

  labTest(
    'overwrites the old entry of figure 8, and no member has applied it',
    {
      scenario:
        'Figure 8 of the paper: a was the leader of term 2, and its entry is on two members. e was the leader of term 3 and has another entry. a becomes the leader again, copies its old entry to a third member, and crashes.',
      rule: 'No member applies an entry that a later leader can still overwrite.',
      source: 'Raft §5.4.2, figure 8',
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = simulate({ members: 5, seed: number })
        const disks = { a: '1:x 2:old', b: '1:x 2:old', c: '1:x', d: '1:x', e: '1:x 3:new' }
        for (const id of cluster.ids) {
          cluster.crash(id)
          const held = entries(disks[id as keyof typeof disks])
          cluster.setDisk(id, { term: 3, votedFor: null, commitIndex: 1 }, held)
        }
        // Only these three hear each other: a or b wins term 4 and copies "old" to c.
        for (const id of ['a', 'b', 'c']) cluster.restart(id)
        cluster.runUntil(() => cluster.disk('c').includes('2:old'), 5000)
        for (const id of ['a', 'b', 'c']) cluster.crash(id)
        // Now e, with the newer last term, can win the votes of c and d unless something newer than term 3 was written there.
        for (const id of ['c', 'd', 'e']) cluster.restart(id)
        cluster.run(3000)
        for (const id of ['a', 'b']) cluster.restart(id)
        cluster.run(3000)
        const logs = new Set(cluster.ids.map((id) => cluster.applied(id).join(' ')))
        expect([...logs], `what members applied, with seed ${number}`).toHaveLength(1)
      }
    },
  )

  labTest(
    'sends few messages if nothing fails',
    {
      scenario: 'Nothing fails in a cluster of three. Fifty commands arrive one after the other.',
      rule: 'Each command needs a request and an answer for each follower, and another pair that says that it is committed. The rest are heartbeats.',
      source: 'Raft §5.3',
    },
    ({ seed }) => {
      seed(1)
      const cluster = simulate({ members: 3, seed: 1 })
      cluster.runUntil(() => cluster.leader() !== undefined, 5000)
      cluster.run(100)
      const before = cluster.messageCount
      for (let command = 0; command < 50; command++) {
        cluster.propose(cluster.leader()!, String(command))
        cluster.run(20)
      }
      const heartbeats = (50 * 20) / 20
      // How many fall into this time depends on the seed. Another message for each command would be 50 more.
      expect(cluster.messageCount - before, 'messages').toBeLessThanOrEqual(50 * 8 + (heartbeats + 10) * 4)
      expect(cluster.applied(cluster.leader()!)).toHaveLength(50)
    },
  )
})
