import { describe, expect } from 'vitest'
import { Raft } from '#etcd/given/raft/raft.ts'
import { labTest } from '#testing/lab-test.ts'
import { seeds } from '#testing/simulators/random.ts'
import { appendResponse, leaderState, onlyMessage, progressAt, progressOf, simulate } from './fixtures.ts'

const committed = { log: '1:x 2:', commitIndex: 2 }

describe('beginRead', () => {
  const story = {
    scenario: 'Leader a of term 2 has committed entries up to index 2. It receives a read.',
    rule: 'Store the commit index, and start a round of heartbeats to check that we are still the leader.',
    source: "Ongaro's thesis §6.4",
  }

  labTest('stores the commit index and starts a round', story, () => {
    const raft = new Raft(leaderState(committed))
    raft.readIndex('r1')
    const { pendingReads, progress } = raft.inspect()
    expect(pendingReads, 'reads that wait').toEqual([{ context: 'r1', from: 'a', index: 2, round: 1 }])
    expect(progress.a!.readRound, 'our own answer').toBe(1)
    expect(raft.inspect().mustAnnounce, 'mustAnnounce').toBe(true)
    const { a, b, c } = raft.inspect().progress
    const rounds = { a: a!.readRound, b: b!.readRound, c: c!.readRound }
    expect(rounds, 'the round that each has answered').toEqual({ a: 1, b: 0, c: 0 })
  })

  labTest(
    'does not wait for entries that are not committed',
    {
      scenario: 'Leader a of term 2 has four entries, and two of them are committed. It receives a read.',
      rule: 'A read must see all writes that were confirmed before. Entries that are not committed were not confirmed.',
      source: "Ongaro's thesis §6.4",
    },
    () => {
      const raft = new Raft(leaderState({ log: '1:x 2: 2:y 2:z', commitIndex: 2 }))
      raft.readIndex('r1')
      expect(raft.inspect().pendingReads, 'reads that wait').toEqual([{ context: 'r1', from: 'a', index: 2, round: 1 }])
    },
  )

  labTest('gives each read its own round', story, () => {
    const raft = new Raft(leaderState(committed))
    raft.readIndex('r1')
    raft.readIndex('r2')
    expect(raft.inspect().pendingReads.map(({ context, round }) => `${context} ${round}`)).toEqual(['r1 1', 'r2 2'])
    expect(raft.inspect().readRound, 'readRound').toBe(2)
  })

  labTest(
    'waits until the leader has committed an entry of its own term',
    {
      scenario:
        'Leader a of term 2 has just been elected. Its commit index is of term 1, and more entries may be committed. It receives a read. Then b confirms the first entry of term 2.',
      rule: 'A new leader does not know the latest commit index until an entry of its term is committed.',
      source: 'Raft §8',
    },
    () => {
      const raft = new Raft(
        leaderState({ log: '1:x 2:', commitIndex: 1, progress: progressOf({ a: [2, 3], b: [1, 3], c: [1, 3] }) }),
      )
      raft.readIndex('early')
      expect(raft.inspect(), 'while only term 1 is committed').toMatchObject({
        pendingReads: [],
        earlyReads: [{ context: 'early', from: 'a' }],
        readRound: 0,
      })
      raft.step(appendResponse({ matchIndex: 2 }))
      raft.ready()
      expect(raft.inspect(), 'once term 2 is, and nobody has answered the round').toMatchObject({
        earlyReads: [],
        pendingReads: [{ context: 'early', index: 2, round: 1 }],
      })
    },
  )
})

describe('noteReadRound and releaseReads', () => {
  labTest(
    'count answers to this round or a later one',
    {
      scenario:
        'The leader waits for round 3. Follower b answers round 2, then round 3, then the old answer arrives again.',
      rule: 'Only an answer to a message that was sent after the read began proves that we were still the leader.',
      source: "Ongaro's thesis §6.4",
    },
    () => {
      const raft = new Raft(leaderState(committed))
      const roundOf = (id: string) => raft.inspect().progress[id]!.readRound
      raft.step(appendResponse({ matchIndex: 2, readRound: 2 }))
      expect(roundOf('b'), 'after the answer to round 2').toBe(2)
      raft.step(appendResponse({ matchIndex: 2, readRound: 3 }))
      raft.step(appendResponse({ matchIndex: 2, readRound: 2 }))
      expect(roundOf('b'), 'after answers to rounds 3 and 2').toBe(3)
    },
  )

  labTest(
    'release the reads that a majority has confirmed, in order',
    {
      scenario:
        'Reads of rounds 1 to 4 are waiting. The first one came from follower c. Of three members, a and b have answered round 2.',
      rule: 'When a majority has answered a round, all reads up to this round are confirmed. A follower receives the index for its read.',
      source: "Ongaro's thesis §6.4",
    },
    () => {
      const progress = {
        a: progressAt({ matchIndex: 2, nextIndex: 3, readRound: 4 }),
        b: progressAt({ matchIndex: 2, nextIndex: 3, readRound: 2 }),
        c: progressAt({ matchIndex: 2, nextIndex: 3, readRound: 0 }),
      }
      const pendingReads = [
        { context: 'one', from: 'c', index: 1, round: 1 },
        { context: 'two', from: 'a', index: 1, round: 2 },
        { context: 'three', from: 'a', index: 2, round: 3 },
        { context: 'four', from: 'a', index: 2, round: 4 },
      ]
      const raft = new Raft(leaderState({ ...committed, readRound: 4, progress, pendingReads }))
      const { reads, messages } = raft.ready()
      expect(reads, 'what a itself may read, at the index noted').toEqual([{ context: 'two', index: 1 }])
      expect(onlyMessage(messages, 'ReadIndexResponse')).toMatchObject({ to: 'c', context: 'one', index: 1 })
      const waiting = raft.inspect().pendingReads.map(({ context }) => context)
      expect(waiting, 'reads that still wait').toEqual(['three', 'four'])
      expect(raft.ready().reads, 'served once').toEqual([])
    },
  )

  labTest(
    'ignore the answers of learners',
    {
      scenario: 'The voters are a, b and c, and the learners are d and e. Both learners answer the round, then b does.',
      rule: 'Only voters can elect another leader, so only a majority of the voters can confirm that there is none.',
      source: "Ongaro's thesis §6.4, §4.2.1",
    },
    () => {
      const all = [2, 3] as const
      const progress = progressOf({ a: all, b: all, c: all, d: all, e: all })
      const raft = new Raft(leaderState({ ...committed, learners: ['d', 'e'], progress }))
      raft.readIndex('r')
      for (const from of ['d', 'e']) raft.step(appendResponse({ from, matchIndex: 2, readRound: 1 }))
      expect(raft.ready().reads, 'after both learners').toEqual([])
      raft.step(appendResponse({ from: 'b', matchIndex: 2, readRound: 1 }))
      expect(raft.ready().reads, 'after a voter').toEqual([{ context: 'r', index: 2 }])
    },
  )

  labTest(
    'a leader alone reads at once',
    {
      scenario: 'The cluster has one member.',
      rule: 'The majority of one is one.',
      source: "Ongaro's thesis §6.4",
    },
    () => {
      const raft = new Raft(leaderState({ ...committed, voters: ['a'], progress: progressOf({ a: [2, 3] }) }))
      raft.readIndex('r')
      expect(raft.ready().reads).toEqual([{ context: 'r', index: 2 }])
    },
  )
})

describe('reads in a cluster', () => {
  labTest(
    'a leader that was replaced, and does not know it, answers no read',
    {
      scenario:
        'The leader is cut off. The others elect a new one and commit a command. The old leader, which does not know this, receives a read.',
      rule: 'A read must see every write that was confirmed before the read began.',
      source: 'Raft §8, "read-only operations"',
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = simulate({ members: 3, seed: number })
        cluster.runUntil(() => cluster.leader() !== undefined, 5000)
        cluster.run(200)
        const old = cluster.leader()!
        const rest = cluster.ids.filter((id) => id !== old)
        cluster.partition([old], rest)
        cluster.run(2000)
        expect(cluster.status(old)?.role, 'the old leader has heard nothing').toBe('leader')
        cluster.read(old, 'stale')
        cluster.run(500)
        expect(cluster.reads(old), `reads served by the deposed leader, seed ${number}`).toEqual([])
      }
    },
  )

  labTest(
    'every read sees all earlier writes, on every member',
    {
      scenario:
        'Leaders change, and messages get lost, arrive late or twice. Each read is compared with the entries that were committed when it began.',
      rule: 'Linearizability: a read that begins after a write was confirmed sees this write.',
      source: "Ongaro's thesis §6.4",
    },
    ({ seed }) => {
      let served = 0
      const numbers = seeds(30)
      for (const number of numbers) {
        seed(number)
        const faults = { loss: 0.05, duplication: 0.1, maxDelayMs: 30, crash: 0.002 }
        const cluster = simulate({ members: 3, seed: number, faults })
        const { random, ids } = cluster
        const decidedWhenAsked = new Map<string, number>()
        const seen = new Set<string>()
        for (let round = 0; round < 60; round++) {
          cluster.propose(random.pick(ids), String(round))
          if (random.chance(0.1)) cluster.partition([random.pick(ids)], ids)
          if (random.chance(0.3)) cluster.heal()
          const context = `read ${round}`
          decidedWhenAsked.set(context, cluster.judge.committed.length)
          cluster.read(random.pick(ids), context)
          cluster.run(random.below(120))
          for (const id of ids) {
            for (const read of cluster.reads(id)) {
              const key = `${id} ${read.context}`
              if (seen.has(key)) continue
              seen.add(key)
              served++
              const decided = decidedWhenAsked.get(read.context)!
              expect(read.index, `index of ${read.context} on ${id}, seed ${number}`).toBeGreaterThanOrEqual(decided)
            }
          }
        }
      }
      expect(served / numbers.length, 'reads served in a run, on average').toBeGreaterThan(10)
    },
  )
})
