import { describe, expect } from 'vitest'
import { Raft } from '#etcd/given/raft/raft.ts'
import * as commitModule from '#etcd/raft/commit.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { logText } from '#testing/simulators/raft/describe-log.ts'
import { seeds } from '#testing/simulators/random.ts'
import { appendRequest, appendResponse, entries, leaderState, log, member, progressOf, simulate } from './fixtures.ts'

const { entriesToApply, followerCommitIndex, leaderCommitIndex, quorumIndex } = withFrozenInputs(commitModule)

describe('quorumIndex', () => {
  labTest(
    'is the highest number that a majority has reached',
    {
      scenario: 'There is one number for each voter, in any order.',
      rule: 'More than half of the voters must have reached the result.',
      source: 'Raft §5.3',
    },
    () => {
      const ofMajority = (...reached: number[]) => ({ reached, majority: quorumIndex(reached) })
      expect(ofMajority(9, 2, 5)).toEqual({ reached: [9, 2, 5], majority: 5 })
      expect(ofMajority(1, 10, 3, 2, 10)).toEqual({ reached: [1, 10, 3, 2, 10], majority: 3 })
      expect(ofMajority(7, 7, 3, 3), 'two of four are no majority').toEqual({ reached: [7, 7, 3, 3], majority: 3 })
      expect(ofMajority(4, 8)).toEqual({ reached: [4, 8], majority: 4 })
      expect(ofMajority(6)).toEqual({ reached: [6], majority: 6 })
    },
  )

  labTest(
    'does not change its argument',
    {
      scenario: 'The caller uses the list again afterwards.',
      rule: 'A pure function does not change its arguments.',
      source: 'the rule for cores in this kit',
    },
    () => {
      const reached = [9, 2, 5]
      quorumIndex(reached)
      expect(reached, 'the list that was given').toEqual([9, 2, 5])
    },
  )
})

describe('leaderCommitIndex', () => {
  const leader = { log: log('1:a 2:b 2:c 4:d'), term: 4, commitIndex: 1 }

  labTest(
    'never commits an entry of an older term by counting',
    {
      scenario:
        'Figure 8 of the paper: the leader of term 4 has an entry of term 2, and a majority has it, too. Another leader could still overwrite it.',
      rule: 'A leader commits only entries of its own term by counting. Older entries are committed together with them.',
      source: 'Raft §5.4.2, figure 8',
    },
    () => {
      expect(leaderCommitIndex(leader, [4, 3, 0]), 'term 2 on a majority').toBe(1)
      expect(leaderCommitIndex(leader, [4, 4, 0]), 'term 4 on a majority, and all before it').toBe(4)
    },
  )

  labTest(
    'never decreases',
    {
      scenario: 'A new leader has a high commitIndex, but does not know yet how much its followers have.',
      rule: 'commitIndex never decreases.',
      source: 'Raft figure 2, "Volatile state on all servers"',
    },
    () => {
      expect(leaderCommitIndex({ ...leader, commitIndex: 4 }, [4, 0, 0]), 'was 4, a majority has 0').toBe(4)
      const own = { log: log('4:a 4:b'), term: 4, commitIndex: 2 }
      expect(leaderCommitIndex(own, [2, 1, 1]), 'was 2, a majority has 1, of its own term').toBe(2)
    },
  )
})

describe('followerCommitIndex', () => {
  labTest(
    'follows the leader, but only up to lastConfirmed',
    {
      scenario:
        'The leader has committed entries up to 9. Its message confirms our log up to 6. Our entries after 6 may be wrong.',
      rule: 'commitIndex = min(leaderCommit, lastConfirmed), and it never decreases.',
      source: 'Raft figure 2, AppendEntries rule 5',
    },
    () => {
      expect({
        'was 3, leader 9, confirmed up to 6': followerCommitIndex(3, 9, 6),
        'was 3, leader 5, confirmed up to 6': followerCommitIndex(3, 5, 6),
        'was 5, leader 2 (a late message), confirmed up to 6': followerCommitIndex(5, 2, 6),
        'was 5, leader 9, confirmed up to 2': followerCommitIndex(5, 9, 2),
      }).toEqual({
        'was 3, leader 9, confirmed up to 6': 6,
        'was 3, leader 5, confirmed up to 6': 5,
        'was 5, leader 2 (a late message), confirmed up to 6': 5,
        'was 5, leader 9, confirmed up to 2': 5,
      })
    },
  )
})

describe('entriesToApply', () => {
  labTest(
    'returns the committed entries that are not applied yet, in order',
    {
      scenario: 'There are four entries. The first three are committed, and the first one is applied.',
      rule: 'The entries after appliedIndex, up to and including commitIndex.',
      source: 'Raft figure 2, "All Servers"',
    },
    () => {
      const held = log('1:a 1:b 1:c 1:d')
      const handedOut = (applied: number, committed: number) => logText(entriesToApply(held, applied, committed))
      expect(handedOut(1, 3), 'entries after 1, up to 3').toBe('1:b 1:c')
      expect(handedOut(3, 3), 'entries when all that is committed is applied').toBe('')
    },
  )
})

describe('a running member', () => {
  labTest(
    'commits a command when a majority has it on disk, and tells its followers',
    {
      scenario: 'Leader a of three receives a command and writes it to its disk. Then follower b confirms it.',
      rule: 'An entry is committed when a majority has it on disk.',
      source: 'Raft §5.3',
    },
    () => {
      const raft = new Raft(leaderState({ log: '2:', commitIndex: 1 }))
      raft.propose('x')
      const sent = raft.ready()
      expect(sent.committedEntries, 'on no disk yet').toEqual([])
      raft.step(appendResponse({ matchIndex: 2 }))
      expect(raft.ready().committedEntries, 'only on b’s disk').toEqual([])
      raft.advance(sent)
      const decided = raft.ready()
      expect(logText(decided.committedEntries), 'committedEntries of the leader').toBe('2:x')
      const commits = decided.messages.flatMap((message) =>
        message.type === 'AppendRequest' ? message.commitIndex : [],
      )
      expect(commits, 'commitIndex in the messages to b and c').toEqual([2, 2])
    },
  )

  labTest(
    'commits older entries together with the first entry of its own term',
    {
      scenario:
        'a has two entries of term 1 that are not committed. It becomes the leader of term 2. b has these two entries, too, and then receives the new leader’s first one.',
      rule: 'When an entry of the leader’s own term is committed, all entries before it are committed, too.',
      source: 'Raft §5.3, §5.4.2, §8; etcd-io/raft raft_paper_test.go TestLeaderCommitPrecedingEntries',
    },
    () => {
      const raft = member({ role: 'candidate', term: 2, votedFor: 'a', votes: { a: true }, log: '1:x 1:y' })
      raft.step({ type: 'VoteResponse', from: 'b', to: 'a', term: 2, granted: true })
      raft.advance(raft.ready())
      raft.step(appendResponse({ matchIndex: 2 }))
      expect(raft.ready().committedEntries, 'b has what is of term 1').toEqual([])
      raft.step(appendResponse({ matchIndex: 3 }))
      expect(logText(raft.ready().committedEntries), 'b has the first entry of term 2').toBe('1:x 1:y 2:')
    },
  )

  labTest(
    'applies each committed entry once, as a follower',
    {
      scenario: 'Follower a receives two entries. Then the leader tells it twice that both are committed.',
      rule: 'Each committed entry is applied exactly once, in order.',
      source: 'Raft §5.3',
    },
    () => {
      const raft = member({ leader: 'b' })
      raft.step(appendRequest({ entries: entries('1:x 1:y') }))
      raft.advance(raft.ready())
      for (const expected of ['1:x 1:y', '']) {
        raft.step(appendRequest({ prevLogIndex: 2, prevLogTerm: 1, commitIndex: 2 }))
        const ready = raft.ready()
        expect(logText(ready.committedEntries), 'committedEntries of the follower').toBe(expected)
        raft.advance(ready)
      }
    },
  )

  labTest(
    'commits alone in a cluster of one, when the entry is on its disk',
    {
      scenario: 'The cluster has one member.',
      rule: 'A majority of one is one. The entry must be on its disk.',
      source: 'Raft §5.3',
    },
    () => {
      const raft = new Raft(
        leaderState({ voters: ['a'], log: '2:', commitIndex: 1, progress: progressOf({ a: [1, 2] }) }),
      )
      raft.propose('x')
      const first = raft.ready()
      expect(first.committedEntries, 'committedEntries, before it is on disk').toEqual([])
      raft.advance(first)
      expect(logText(raft.ready().committedEntries), 'committedEntries, once it is on disk').toBe('2:x')
    },
  )
})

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
      rule: 'An entry of an older term that is on a majority may still be overwritten, so it must not be applied.',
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
