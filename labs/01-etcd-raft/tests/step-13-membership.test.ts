import { describe, expect } from 'vitest'
import type { MembershipChange } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import * as membershipModule from '#etcd/raft/membership.ts'
import { applyChange, expectUnfinishedChange, type Members, proposeChange } from '#etcd/raft/membership.ts'
import { logText } from '#simulators/raft/describe-log.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import {
  appendRequest,
  appendResponse,
  entries,
  leaderState,
  member,
  memberState,
  needMembershipParts,
  onlyMessage,
  progressOf,
  settle,
  snapshotOf,
  voteRequest,
} from './fixtures.ts'

const { hasCaughtUp, mayCampaign, mayChangeMembers, membersAfter } = withFrozenInputs(membershipModule)

const addVoter = (id: string): MembershipChange => ({ kind: 'AddVoter', member: id })
const addLearner = (id: string): MembershipChange => ({ kind: 'AddLearner', member: id })
const remove = (id: string): MembershipChange => ({ kind: 'Remove', member: id })

/** Leader a of term 2, whose first entry of its term is committed and applied. */
const settled = { log: '1:x 2:', commitIndex: 2 }

/** An entry that changes the members, as it lies in a log. */
function changeEntry(index: number, change: MembershipChange, term = 1) {
  return { term, index, data: 'address', change }
}

/** `'voters a b c, learners d'` */
function shownMembers({ voters, learners }: Members): string {
  return `voters ${voters.join(' ')}, learners ${learners.join(' ') || 'none'}`
}

describe('membersAfter', () => {
  const before = { voters: ['a', 'b', 'c'], learners: ['d'] }

  labTest(
    'adds, promotes or removes one member, and does not change the others',
    {
      scenario: 'The voters are a, b and c, and the learner is d. There is one change of each kind.',
      rule: 'A change is about one member. AddVoter also promotes a learner. No member is in both lists.',
      source: "Ongaro's thesis §4.1; etcd-io/raft confchange",
    },
    () => {
      expect({
        'AddVoter e': shownMembers(membersAfter(before, addVoter('e'))),
        'AddVoter d': shownMembers(membersAfter(before, addVoter('d'))),
        'AddLearner e': shownMembers(membersAfter(before, addLearner('e'))),
        'Remove b': shownMembers(membersAfter(before, remove('b'))),
        'Remove d': shownMembers(membersAfter(before, remove('d'))),
      }).toEqual({
        'AddVoter e': 'voters a b c e, learners d',
        'AddVoter d': 'voters a b c d, learners none',
        'AddLearner e': 'voters a b c, learners d e',
        'Remove b': 'voters a c, learners d',
        'Remove d': 'voters a b c, learners none',
      })

      noteRule('The other members keep their order, and a new member comes last.')
      const unsorted = { voters: ['e', 'c'], learners: ['f', 'd'] }
      noteInput(unsorted)
      expect(shownMembers(membersAfter(unsorted, addVoter('a'))), 'AddVoter a').toBe('voters e c a, learners f d')
      expect(shownMembers(membersAfter(unsorted, addVoter('d'))), 'AddVoter d').toBe('voters e c d, learners f')
      expect(shownMembers(membersAfter(unsorted, addLearner('a'))), 'AddLearner a').toBe('voters e c, learners f d a')
      expect(shownMembers(membersAfter(unsorted, remove('x'))), 'Remove x').toBe('voters e c, learners f d')
    },
  )

  labTest(
    'changes nothing when a member is added again',
    {
      scenario: 'Voter b is added as a voter and as a learner. Learner d is added as a learner.',
      rule: 'No member is counted twice.',
      source: 'etcd-io/raft confchange',
    },
    () => {
      expect({
        'AddVoter b': shownMembers(membersAfter(before, addVoter('b'))),
        'AddLearner d': shownMembers(membersAfter(before, addLearner('d'))),
      }).toEqual({
        'AddVoter b': 'voters a b c, learners d',
        'AddLearner d': 'voters a b c, learners d',
      })
      // etcd's Raft library turns b into a learner.
      const either = ['voters a b c, learners d', 'voters a c, learners d b']
      expect(shownMembers(membersAfter(before, addLearner('b'))), 'AddLearner b').toBeOneOf(either)
    },
  )
})

describe('mayChangeMembers', () => {
  labTest(
    'is true when a change cannot split the cluster',
    {
      scenario: 'Members in different situations are asked whether a change may start.',
      rule: 'A change is committed by the voters that resulted from the previous change. It needs a leader that has applied that change and is not handing over.',
      source: "Ongaro's thesis §4.1; its correction of July 2015",
    },
    () => {
      const may = (different: Parameters<typeof leaderState>[0]) => mayChangeMembers(leaderState(different))
      expect({
        settled: may(settled),
        'an earlier change, applied': may({ ...settled, pendingChangeIndex: 2 }),
        'a new leader with old entries to apply': may({ log: '1:x 1:y 2:', commitIndex: 1, pendingChangeIndex: 2 }),
        'an earlier change, not applied': may({
          log: '1:x 2: 2:',
          commitIndex: 3,
          appliedIndex: 2,
          pendingChangeIndex: 3,
        }),
        'an earlier change, not committed': may({ log: '1:x 2: 2:', commitIndex: 2, pendingChangeIndex: 3 }),
        'only commands to apply': may({
          log: '1:x 2: 2:y 2:z',
          commitIndex: 3,
          appliedIndex: 2,
          pendingChangeIndex: 2,
        }),
        'handing over': may({ ...settled, transferee: 'b' }),
        'a follower': mayChangeMembers(memberState({ log: '1:x', commitIndex: 1, leader: 'b' })),
        'a candidate': mayChangeMembers(memberState({ log: '1:x', commitIndex: 1, role: 'candidate' })),
      }).toEqual({
        settled: true,
        'an earlier change, applied': true,
        'a new leader with old entries to apply': false,
        'an earlier change, not applied': false,
        'an earlier change, not committed': false,
        'only commands to apply': true,
        'handing over': false,
        'a follower': false,
        'a candidate': false,
      })
    },
  )
})

describe('proposeChange', () => {
  labTest(
    'appends one change, and no second one until the first is applied',
    {
      scenario: 'A leader receives a request to add d, and immediately afterwards one to add e.',
      rule: 'Only one change at a time: after two changes, a majority of the old members and one of the new members may share no member.',
      source: "Ongaro's thesis §4.1",
    },
    () => {
      const raft = leaderState(settled)
      const answers = [proposeChange(raft, addVoter('d'), 'address of d'), proposeChange(raft, addVoter('e'), 'of e')]
      expect(answers, 'whether each was taken').toEqual([true, false])
      noteRule('A change is an entry of the leader’s term, with `data` and `change`. pendingChangeIndex is its index.')
      const appended = { term: 2, index: 3, data: 'address of d', change: addVoter('d') }
      expect(raft.log.entries.slice(2), 'the new entries').toEqual([appended])
      expect(raft.pendingChangeIndex, 'pendingChangeIndex').toBe(3)
      noteScenario(
        'A leader has a snapshot up to index 10, and entries 11 and 12, of which 12 is not committed. It is asked to add d.',
      )
      const compacted = leaderState({ snapshot: snapshotOf(10, 1), log: '2: 2:x', commitIndex: 11 })
      proposeChange(compacted, addVoter('d'), 'address of d')
      expect(compacted.log.entries.slice(2), 'the new entries').toEqual([{ ...appended, index: 13 }])
      expect(compacted.pendingChangeIndex, 'pendingChangeIndex').toBe(13)

      noteRule('A change takes effect when its entry is applied, and not when it is appended.')
      expect(raft.voters, 'voters, as long as it is not applied').toEqual(['a', 'b', 'c'])
    },
  )

  labTest(
    'does nothing on a follower',
    {
      scenario: 'A follower receives a request to add d.',
      rule: 'Only the leader knows whether a change may begin.',
      source: "Ongaro's thesis §4.1",
    },
    () => {
      const raft = memberState({ log: '1:x', leader: 'b' })
      expect(proposeChange(raft, addVoter('d'), ''), 'whether it was taken').toBe(false)
      expect(logText(raft.log.entries)).toBe('1:x')
      expect(raft.outbox, 'messages').toEqual([])
      noteRule('If mayChangeMembers says no, for any reason, nothing is appended.')
      noteScenario('A leader is asked to add d during a leadership transfer.')
      expect(proposeChange(leaderState({ ...settled, transferee: 'b' }), addVoter('d'), ''), 'the result').toBe(false)
      noteScenario('A new leader that has not applied the entries of its predecessor is asked to add d.')
      const elected = leaderState({ log: '1:x 1:y 2:', commitIndex: 1, pendingChangeIndex: 2 })
      expect(proposeChange(elected, addVoter('d'), ''), 'the result').toBe(false)
    },
  )
})

describe('expectUnfinishedChange', () => {
  labTest(
    'assumes that the last entry is a change',
    {
      scenario:
        'a has just become the leader of term 3. Its log ends at index 3, and it does not know which entries are committed.',
      rule: 'A new leader waits until it has applied all entries that were in its log when it was elected.',
      source: 'etcd-io/raft raft.go, becomeLeader (pendingConfIndex)',
    },
    () => {
      const raft = memberState({ term: 3, log: '1:x 1:y 2:z', commitIndex: 1 })
      expectUnfinishedChange(raft)
      expect(raft.pendingChangeIndex, 'pendingChangeIndex').toBe(3)
      noteScenario('A new leader has a snapshot up to index 10, and entry 11, which is not on disk yet.')
      const compacted = memberState({ term: 3, snapshot: snapshotOf(10, 1), log: '2:x', stableIndex: 10 })
      expectUnfinishedChange(compacted)
      expect(compacted.pendingChangeIndex, 'pendingChangeIndex').toBe(11)
    },
  )

  labTest(
    'a new leader begins no change while an older one is open',
    {
      scenario:
        'The log of a ends with a change of the former leader: add d. a is elected, and it and b write its first entry to disk.',
      rule: 'A change in the log of a new leader is open until it is applied.',
      source: "Ongaro's thesis §4.1; etcd-io/raft pendingConfIndex",
    },
    () => {
      needMembershipParts()
      const raft = new Raft(memberState())
      raft.step(appendRequest({ entries: [...entries('1:x'), changeEntry(2, addVoter('d'))] }))
      settle(raft)
      raft.campaign()
      raft.step({ type: 'VoteResponse', from: 'b', to: 'a', term: 2, granted: true })
      settle(raft)
      raft.step(appendResponse({ matchIndex: 3 }))
      const ready = raft.ready()
      expect(
        ready.committedEntries.map(({ index }) => index),
        'what is committed now',
      ).toEqual([1, 2, 3])
      expect(raft.proposeChange(addVoter('e'), ''), 'a second change, before the first is applied').toBe(false)
      raft.advance(ready)
      expect(raft.status().voters, 'once it is').toEqual(['a', 'b', 'c', 'd'])
      expect(raft.proposeChange(addVoter('e'), ''), 'a second change, after that').toBe(true)
    },
  )
})

describe('applyChange', () => {
  labTest(
    'creates the progress of a new member',
    {
      scenario: 'Leader a applies the change that adds d.',
      rule: 'The member uses the new voters and learners. A leader begins with a new member by admitMember.',
      source: "Ongaro's thesis §4.2.1",
    },
    () => {
      const rows = [
        { change: addLearner('d'), members: 'voters a b c, learners d' },
        { change: addVoter('d'), members: 'voters a b c d, learners none' },
      ]
      for (const { change, members } of rows) {
        noteInput(change)
        const state = leaderState({ ...settled, leaderTicks: 30 })
        applyChange(state, change)
        expect(shownMembers(state)).toBe(members)
        expect(state.progress.d, 'progress of d').toMatchObject({ matchIndex: 0, nextIndex: 3 })
        expect(state.heardAt.d, 'heardAt of d, from which its silence counts').toBe(30)
      }
    },
  )

  labTest(
    'keeps the progress of a learner that is promoted',
    {
      scenario: 'Learner d has the whole log of leader a, and becomes a voter.',
      rule: 'A promotion changes only who has a vote.',
      source: 'etcd-io/raft tracker',
    },
    () => {
      const progress = progressOf({ a: [2, 3], b: [2, 3], c: [2, 3], d: [2, 3] })
      const state = leaderState({ ...settled, learners: ['d'], progress })
      applyChange(state, addVoter('d'))
      expect([state.voters, state.learners]).toEqual([['a', 'b', 'c', 'd'], []])
      expect(state.progress.d).toMatchObject({ matchIndex: 2, nextIndex: 3 })
    },
  )

  labTest(
    'does not count learners for commits or elections',
    {
      scenario:
        'The voters are a, b and c, and the learners are d and e. Leader a has appended x. First both learners have it, then b.',
      rule: 'Only voters count for a majority.',
      source: "Ongaro's thesis §4.2.1",
    },
    () => {
      const all = [2, 3] as const
      const progress = progressOf({ a: all, b: all, c: all, d: all, e: all })
      const raft = new Raft(leaderState({ ...settled, learners: ['d', 'e'], progress }))
      raft.propose('x')
      settle(raft)
      for (const from of ['d', 'e']) raft.step(appendResponse({ from, matchIndex: 3 }))
      settle(raft)
      expect(raft.inspect().progress.d!.matchIndex, 'what a knows of d').toBe(3)
      expect(raft.status().commitIndex, 'with a and two learners').toBe(2)
      raft.step(appendResponse({ from: 'b', matchIndex: 3 }))
      settle(raft)
      expect(raft.status().commitIndex, 'with a and voter b').toBe(3)
    },
  )

  labTest(
    'computes the commit index again when a voter is removed',
    {
      scenario: 'Two of four voters have index 3, which is no majority. Then d, which is down, is removed.',
      rule: 'If a change makes more entries committed, the next Ready finds that out and tells all members.',
      source: "Ongaro's thesis §4.1",
    },
    () => {
      const progress = progressOf({ a: [3, 4], b: [3, 4], c: [2, 4], d: [0, 4] })
      const state = leaderState({ log: '1:x 2: 2:y', commitIndex: 2, voters: ['a', 'b', 'c', 'd'], progress })
      applyChange(state, remove('d'))
      const ready = new Raft(state).ready()
      expect(logText(ready.committedEntries), 'committed by two of three').toBe('2:y')
      expect(ready.messages.map(({ to }) => to).sort(), 'who hears of it').toEqual(['b', 'c'])
      noteRule('A leader keeps progress for exactly its members.')
      expect(state.progress.d, 'progress of d').toBeUndefined()
      noteScenario('The learner d is removed.')
      const all = [2, 3] as const
      const taught = leaderState({
        ...settled,
        learners: ['d'],
        progress: progressOf({ a: all, b: all, c: all, d: all }),
      })
      applyChange(taught, remove('d'))
      expect(taught.progress.d, 'progress of d').toBeUndefined()
    },
  )

  labTest(
    'ignores a late answer of a removed member',
    {
      scenario:
        'Leader a removes c during a leadership transfer to c. Then an answer of c arrives, which was on its way.',
      rule: 'A leader keeps progress for exactly its members. Given code passes no answer of another member on.',
      source: "Ongaro's thesis §4.2.3",
    },
    () => {
      const state = leaderState({ ...settled, transferee: 'c' })
      applyChange(state, remove('c'))
      new Raft(state).step(appendResponse({ from: 'c', matchIndex: 2 }))
      expect(state.progress.c, 'progress of c').toBeUndefined()
      expect(state.outbox, 'messages').toEqual([])
    },
  )

  labTest(
    'a removed leader steps down after it has told the others',
    {
      scenario: 'Leader a receives a request to remove itself. b and c confirm the entry, so it is committed.',
      rule: 'A leader stays the leader until its removal is committed, and then steps down.',
      source: "Ongaro's thesis §4.2.2",
    },
    () => {
      needMembershipParts()
      const raft = new Raft(leaderState(settled))
      expect(raft.proposeChange(remove('a'), ''), 'whether the change is taken').toBe(true)
      settle(raft)
      expect(raft.status().role, 'until it is committed').toBe('leader')
      raft.step(appendResponse({ from: 'b', matchIndex: 3 }))
      raft.step(appendResponse({ from: 'c', matchIndex: 3 }))
      const ready = raft.ready()
      const told = ready.messages.flatMap((message) => (message.type === 'AppendRequest' ? message.commitIndex : []))
      expect(told, 'commit indexes that go out').toEqual([3, 3])
      raft.advance(ready)
      expect(raft.status()).toMatchObject({ role: 'follower', term: 2, leader: null, voters: ['b', 'c'] })
      for (let tick = 0; tick < 100; tick++) raft.tick()
      expect(raft.status(), 'a hundred ticks later').toMatchObject({ role: 'follower', term: 2 })
    },
  )

  labTest(
    'takes effect on a follower when it applies the entry, not when it receives it',
    {
      scenario: 'Follower a receives the entry that adds d. Then it learns that the entry is committed.',
      rule: 'A change takes effect when its entry is applied. The old voters commit it.',
      source: 'etcd-io/raft README, "Membership changes"',
    },
    () => {
      const raft = member({ leader: 'b' })
      raft.step(appendRequest({ entries: [changeEntry(1, addVoter('d'))] }))
      settle(raft)
      expect(raft.status().voters, 'with the entry in the log').toEqual(['a', 'b', 'c'])
      raft.step(appendRequest({ prevLogIndex: 1, prevLogTerm: 1, commitIndex: 1 }))
      settle(raft)
      expect(raft.status().voters, 'with the entry applied').toEqual(['a', 'b', 'c', 'd'])
      noteRule('Only a leader keeps progress.')
      expect(raft.inspect().progress, 'progress of the follower').toEqual({})
    },
  )
})

describe('mayCampaign', () => {
  labTest(
    'is true for a voter whose list of voters is not out of date',
    {
      scenario: 'Members in different situations are asked whether they may start an election.',
      rule: 'A member may stand unless it is no voter, or can tell for certain that its list of voters is about to be replaced.',
      source: 'etcd-io/raft raft.go, promotable and hup',
    },
    () => {
      const withChange = (different: Parameters<typeof memberState>[0]) => {
        const raft = memberState(different)
        raft.log.entries = [...entries('1:x'), changeEntry(2, addVoter('d')), ...entries('1:y', 3)]
        return raft
      }
      expect({
        'a voter': mayCampaign(memberState()),
        'a voter with commands to apply': mayCampaign(memberState({ log: '1:x 1:y', commitIndex: 2, appliedIndex: 0 })),
        'a change in the log that may not be committed': mayCampaign(withChange({ commitIndex: 1 })),
        'a committed change, not applied': mayCampaign(withChange({ commitIndex: 2, appliedIndex: 1 })),
        'the same, between two commands': mayCampaign(withChange({ commitIndex: 3, appliedIndex: 0 })),
        'a change that is applied': mayCampaign(withChange({ commitIndex: 3, appliedIndex: 2 })),
        'a snapshot from the leader, not installed': mayCampaign(memberState({ receivedSnapshot: snapshotOf(9, 1) })),
        'a learner': mayCampaign(memberState({ voters: ['b', 'c'], learners: ['a'] })),
        'a removed member': mayCampaign(memberState({ voters: ['b', 'c'] })),
      }).toEqual({
        'a voter': true,
        'a voter with commands to apply': true,
        'a change in the log that may not be committed': true,
        'a committed change, not applied': false,
        'the same, between two commands': false,
        'a change that is applied': true,
        'a snapshot from the leader, not installed': false,
        'a learner': false,
        'a removed member': false,
      })
    },
  )

  labTest(
    'a learner starts no election, but votes if it is asked',
    {
      scenario:
        'a is a learner, as far as it knows. It receives no messages for a hundred ticks. Then b, which knows that a was promoted, asks for its vote.',
      rule: 'The candidate may know newer members, for which a is a voter. If a refused, the cluster could stay without a leader.',
      source: 'etcd-io/raft raft.go, stepping MsgVote as a learner',
    },
    () => {
      needMembershipParts()
      const raft = member({ voters: ['b', 'c'], learners: ['a'], leader: 'b' })
      for (let tick = 0; tick < 100; tick++) raft.tick()
      expect(raft.status(), 'after a hundred ticks').toMatchObject({ role: 'follower', term: 1 })
      raft.step(voteRequest({ term: 2 }))
      expect(onlyMessage(raft.ready().messages, 'VoteResponse').granted, 'whether b has its vote').toBe(true)
    },
  )
})

describe('hasCaughtUp', () => {
  labTest(
    'is true for a member with nine tenths of the leader’s log',
    {
      scenario: 'The leader has some entries on its disk, and ten more in memory. Learner d has a part of them.',
      rule: 'A member has caught up if it has at least nine tenths of the entries on the leader’s disk.',
      source: "Ongaro's thesis §4.2.1; etcd server/etcdserver/server.go, isLearnerReady",
    },
    () => {
      const leaderWith = (onDisk: number, ofD: number) => {
        const nextIndex = onDisk + 11
        const progress = progressOf({
          a: [onDisk, nextIndex],
          b: [0, nextIndex],
          c: [0, nextIndex],
          d: [ofD, nextIndex],
        })
        return leaderState({ log: '2:x '.repeat(onDisk + 10), stableIndex: onDisk, learners: ['d'], progress })
      }
      const rows = [
        { leader: 100, d: 100, hasCaughtUp: true },
        { leader: 100, d: 90, hasCaughtUp: true },
        { leader: 100, d: 89, hasCaughtUp: false },
        { leader: 100, d: 0, hasCaughtUp: false },
        { leader: 16, d: 14, hasCaughtUp: false },
        { leader: 16, d: 15, hasCaughtUp: true },
      ]
      for (const { hasCaughtUp: expected, ...matchIndex } of rows) {
        noteInput({ matchIndex })
        expect(hasCaughtUp(leaderWith(matchIndex.leader, matchIndex.d), 'd'), 'whether d has caught up').toBe(expected)
      }
      noteRule('A member that has no progress has not caught up.')
      expect(hasCaughtUp(leaderWith(100, 100), 'x'), 'whether x has caught up').toBe(false)
    },
  )
})
