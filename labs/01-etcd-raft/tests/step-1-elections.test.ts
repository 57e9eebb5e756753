import { describe, expect } from 'vitest'
import type { Message, Role } from '#etcd/given/raft/messages.ts'
import type { Raft } from '#etcd/given/raft/raft.ts'
import * as electionModule from '#etcd/raft/election.ts'
import { combinations, listsOf } from '#testing/all-inputs.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { appendResponse, member, memberState, onlyMessage, progressOf, snapshotOf, voteRequest } from './fixtures.ts'

const { decideVote, isUpToDate, tallyVotes } = withFrozenInputs(electionModule)

const UP_TO_DATE = {
  scenario: 'A candidate asks for a vote. Both logs are described by index and term of their last entry.',
  rule: 'The log with the higher last term is more up to date. If the last terms are equal, the longer log is.',
  source: 'Raft §5.4.1',
}

describe('isUpToDate', () => {
  labTest('prefers the higher last term, even if that log is shorter', UP_TO_DATE, () => {
    const short = { lastLogTerm: 3, lastLogIndex: 1 }
    const long = { lastLogTerm: 2, lastLogIndex: 9 }
    expect({
      'a later last term, a shorter log': isUpToDate(short, long),
      'an older last term, a longer log': isUpToDate(long, short),
    }).toEqual({ 'a later last term, a shorter log': true, 'an older last term, a longer log': false })
  })

  labTest('prefers the longer log if the last terms are equal, and accepts an equal log', UP_TO_DATE, () => {
    const voter = { lastLogTerm: 2, lastLogIndex: 4 }
    const withIndex = (lastLogIndex: number) => isUpToDate({ lastLogTerm: 2, lastLogIndex }, voter)
    const verdicts = { 'one entry more': withIndex(5), 'as many entries': withIndex(4), 'one entry less': withIndex(3) }
    expect(verdicts).toEqual({ 'one entry more': true, 'as many entries': true, 'one entry less': false })
  })

  labTest('is right for small and large terms and indexes', UP_TO_DATE, () => {
    // The logs are in order, from the least to the most up to date.
    const logs = [
      { lastLogTerm: 0, lastLogIndex: 0 },
      ...combinations({ lastLogTerm: [9, 10], lastLogIndex: [9, 10, 5_000_000_000] }),
    ]
    for (const { candidate, voter } of combinations({ candidate: logs, voter: logs })) {
      noteInput({ candidate, voter })
      expectEqual(isUpToDate(candidate, voter), logs.indexOf(candidate) >= logs.indexOf(voter))
    }
  })
})

describe('decideVote', () => {
  const voter = { term: 4, votedFor: null, lastLogIndex: 0, lastLogTerm: 0 }

  labTest(
    'lets no two candidates win a term, also if one of them asks again',
    {
      scenario: 'Two candidates of term 4 ask the same member. The first one asks twice, because the answer got lost.',
      rule: 'Two candidates must never win the same term. A lost answer must not cost a candidate the election.',
      source: 'Raft §5.2',
    },
    () => {
      const voted = { ...voter, votedFor: 'b' }
      expect({
        'the first candidate': decideVote(voter, voteRequest({ from: 'b', term: 4 })),
        'a second candidate': decideVote(voted, voteRequest({ from: 'c', term: 4 })),
        'the first candidate again': decideVote(voted, voteRequest({ from: 'b', term: 4 })),
      }).toEqual({ 'the first candidate': true, 'a second candidate': false, 'the first candidate again': true })
    },
  )

  labTest(
    'keeps no later election from being won, and takes part in no earlier one',
    {
      scenario: 'A member of term 4 has voted for b. Requests of terms 3 and 5 arrive.',
      rule: 'A term that is over gets no vote. In any other term, the answer is yes whenever that is safe.',
      source: 'Raft §5.1, figure 2 RequestVote rule 1',
    },
    () => {
      const voted = { ...voter, votedFor: 'b' }
      expect({
        'another candidate, term 5': decideVote(voted, voteRequest({ from: 'c', term: 5 })),
        'a candidate of term 3': decideVote(voter, voteRequest({ from: 'c', term: 3 })),
        'b, but of term 3': decideVote(voted, voteRequest({ from: 'b', term: 3 })),
      }).toEqual({ 'another candidate, term 5': true, 'a candidate of term 3': false, 'b, but of term 3': false })
    },
  )

  labTest(
    'is right for each combination of term, earlier vote and log',
    {
      scenario: 'b asks a member of term 4, whose log ends at index 5 with an entry of term 2.',
      rule: 'A member has one vote in each term that is not over. Only a candidate whose log is up to date gets it.',
      source: 'Raft §5.2, §5.4.1',
    },
    () => {
      const logs = [1, 2, 3].flatMap((lastLogTerm) => [4, 5, 6].map((lastLogIndex) => ({ lastLogTerm, lastLogIndex })))
      // The logs are in order, from the least to the most up to date.
      const ownRank = 4
      for (const { votedFor, openTerms } of [
        { votedFor: null, openTerms: [4, 5] },
        { votedFor: 'b', openTerms: [4, 5] },
        { votedFor: 'c', openTerms: [5] },
      ]) {
        for (const term of [3, 4, 5]) {
          for (const [rank, log] of logs.entries()) {
            // b has this vote already, so both answers are safe.
            if (votedFor === 'b' && term === 4 && rank < ownRank) continue
            noteInput({ votedFor, request: { term, ...log } })
            const granted = decideVote(
              { term: 4, votedFor, ...logs[ownRank]! },
              voteRequest({ from: 'b', term, ...log }),
            )
            expect(granted, 'whether b gets the vote').toBe(openTerms.includes(term) && rank >= ownRank)
          }
        }
      }
    },
  )

  labTest(
    'helps no candidate that may lack a committed entry',
    {
      scenario:
        'The voter’s log ends with entry 7, of term 4. Any of its entries may be committed. Candidates with different logs ask.',
      rule: 'The winner must have every committed entry. A candidate that is safe gets the vote.',
      source: 'Raft §5.4.1',
    },
    () => {
      const ahead = { ...voter, lastLogIndex: 7, lastLogTerm: 4 }
      const rows = [
        { term: 6, lastLogIndex: 9, lastLogTerm: 3, granted: false },
        { term: 6, lastLogIndex: 6, lastLogTerm: 4, granted: false },
        { term: 4, lastLogIndex: 6, lastLogTerm: 4, granted: false },
        { term: 6, lastLogIndex: 7, lastLogTerm: 4, granted: true },
        { term: 6, lastLogIndex: 2, lastLogTerm: 5, granted: true },
      ]
      for (const { granted, ...request } of rows) {
        noteInput({ voter: ahead, request })
        expect(decideVote(ahead, voteRequest(request)), 'whether the vote is granted').toBe(granted)
      }
    },
  )
})

describe('tallyVotes', () => {
  labTest(
    'needs a majority of all voters, not only of those that have answered',
    {
      scenario: 'Some of the voters have answered a candidate. x and y are no voters.',
      rule: 'A candidate wins with votes from a majority of the full cluster.',
      source: 'Raft §5.2',
    },
    () => {
      const expectTally = (voters: string, votes: Record<string, boolean>, outcome: string) => {
        noteInput({ votes, voters: voters.split(' ') })
        expect(tallyVotes(votes, voters.split(' ')), 'the result').toBe(outcome)
      }
      expectTally('a b c d e', { a: true, b: true }, 'pending')
      expectTally('a b c d e', { a: true, b: true, c: true }, 'won')
      expectTally('a b c d e', { a: true, b: false, c: false, d: true, e: true }, 'won')
      expectTally('a b c d', { a: true, b: true }, 'pending')
      expectTally('a', { a: true }, 'won')

      noteRule('An election is lost as soon as so many have refused that a majority is no longer possible.')
      expectTally('a b c d e', { a: true, b: false, c: false }, 'pending')
      expectTally('a b c d e', { a: true, b: false, c: false, d: false }, 'lost')
      expectTally('a b c d', { a: true, b: false }, 'pending')
      expectTally('a b c d', { a: true, b: false, c: false }, 'lost')
      expectTally('a b c d', { a: true, b: true, c: false, d: false }, 'lost')

      noteRule('Only the answers of voters count.')
      expectTally('a b c d e', { a: true, x: true, y: true }, 'pending')
      expectTally('a b c', { a: true, x: false, y: false }, 'pending')
    },
  )
})

describe('changes of role', () => {
  labTest(
    'a follower can vote in each term, and helps no second candidate',
    {
      scenario: 'Candidate a of term 1 has voted for itself. It becomes a follower, first in term 1, then in term 2.',
      rule: 'votedFor says who has got the member’s vote in its present term.',
      source: 'Raft §5.1, figure 2',
    },
    () => {
      const raft = member({ role: 'candidate', votedFor: 'a', votes: { a: true } })
      const expectFollower = (term: number, leader: string | null, votedFor: string | null) => {
        noteRule('The member becomes a follower, with the term and the leader that it is given.')
        noteInput({ term, leader })
        raft.becomeFollower(term, leader)
        expect(raft.inspect(), 'the member').toMatchObject({ role: 'follower', term, leader })
        noteRule('votedFor says who has got the member’s vote in its present term.')
        noteInput({ term, leader })
        expect(raft.inspect().votedFor, 'votedFor').toBe(votedFor)
      }
      expectFollower(1, 'b', 'a')
      expectFollower(1, null, 'a')
      expectFollower(2, null, null)
    },
  )

  labTest(
    'a leader that becomes a follower forgets everything that only leaders need',
    {
      scenario:
        'Leader a of term 1 knows the progress of its followers and has a waiting read. Then it becomes a follower in term 2.',
      rule: 'The state of a leader is cleared (resetRole), so that a late answer cannot change anything.',
      source: 'Raft figure 2, "Volatile state on leaders"',
    },
    () => {
      const progress = progressOf({ b: [3, 4] })
      const pendingReads = [{ context: 'r', from: 'a', index: 1, round: 1 }]
      const raft = member({ role: 'leader', leader: 'a', progress, pendingReads, heartbeatElapsed: 1 })
      raft.becomeFollower(2, 'b')
      const { role, leader, ...left } = raft.inspect()
      expect({ role, leader, progress: left.progress, pendingReads: left.pendingReads }).toEqual({
        role: 'follower',
        leader: 'b',
        progress: {},
        pendingReads: [],
      })
    },
  )

  labTest(
    'becoming a candidate means a new term, and a vote for itself',
    {
      scenario: 'Follower a of term 1 knew leader b. Now it becomes a candidate.',
      rule: 'A candidate stands in the next term, with a new timeout. Its vote for itself counts and is binding like any other.',
      source: 'Raft §5.2, figure 2 "Candidates"',
    },
    () => {
      const raft = member({ leader: 'b', votedFor: 'b', electionElapsed: 9 })
      raft.becomeCandidate()
      const candidate = { role: 'candidate', term: 2, leader: null, votedFor: 'a', electionElapsed: 0 }
      expect(raft.inspect(), 'the new candidate').toMatchObject(candidate)
      expect(raft.inspect().votes, 'its votes').toEqual({ a: true })
      noteRule('The answers of an earlier election do not count in the new one.')
      noteScenario('A candidate whose votes are { a: true, b: true, c: false } starts another election.')
      const again = member({ role: 'candidate', votedFor: 'a', votes: { a: true, b: true, c: false } })
      again.becomeCandidate()
      expect(again.inspect().votes, 'its votes').toEqual({ a: true })
    },
  )

  labTest(
    'draws a new election timeout each time',
    {
      scenario:
        'One member becomes a candidate eight times in a row, as after split votes. Another one becomes a follower eight times in a row.',
      rule: 'Each election timeout is a new random number, so that votes are not split again.',
      source: 'Raft §5.2',
    },
    () => {
      const changes = {
        candidate: (raft: Raft) => raft.becomeCandidate(),
        follower: (raft: Raft) => raft.becomeFollower(2, 'b'),
      }
      for (const [role, change] of Object.entries(changes)) {
        const raft = member()
        const timeouts = Array.from({ length: 8 }, () => {
          change(raft)
          return raft.inspect().electionTimeout
        })
        const said = `timeouts of a ${role}: ${timeouts.join(', ')}`
        noteInput(`it becomes a ${role}`)
        expect(Math.min(...timeouts), said).toBeGreaterThanOrEqual(10)
        expect(Math.max(...timeouts), said).toBeLessThan(20)
        expect(new Set(timeouts).size, `different ones among the ${said}`).toBeGreaterThan(1)
      }
    },
  )

  labTest(
    'a new leader starts with fresh progress for every member',
    {
      scenario:
        'Candidate a becomes the leader of term 2. Its log has three entries, and two of them are on its disk. d receives the log, but has no vote.',
      rule: 'For every member that receives the log, nextIndex starts at the last log index + 1, and matchIndex at 0. For the leader itself, matchIndex is the last entry on its disk.',
      source: 'Raft figure 2, "Volatile state on leaders"',
    },
    () => {
      const raft = member({
        role: 'candidate',
        term: 2,
        votedFor: 'a',
        log: '1:x 1:y 1:z',
        stableIndex: 2,
        learners: ['d'],
        votes: { a: true, b: true },
      })
      raft.becomeLeader()
      const { progress } = raft.inspect()
      expect(Object.keys(progress).sort(), 'members whose progress is kept').toEqual(['a', 'b', 'c', 'd'])
      expect(progress, 'progress of each member').toMatchObject({
        a: { nextIndex: 4 },
        b: { matchIndex: 0, nextIndex: 4 },
        c: { matchIndex: 0, nextIndex: 4 },
        d: { matchIndex: 0, nextIndex: 4 },
      })
      // etcd 3.5 takes its last index. That is safe, too: a leader commits by counting only entries of its own term.
      expect(progress.a?.matchIndex, 'matchIndex of the leader').toBeOneOf([2, 3])
      noteRule('Each member has a progress of its own. In a shared object, the answer of one would count for all.')
      expect(new Set(Object.values(progress)).size, 'different objects in progress').toBe(4)

      noteRule('The winner is the leader of its term, and knows it. Its vote and its log stay as they are.')
      expect(raft.inspect(), 'the new leader').toMatchObject({ role: 'leader', term: 2, leader: 'a', votedFor: 'a' })
      expect(raft.status().lastIndex, 'its last index').toBe(3)

      noteRule('A log need not begin at index 1. lastIndex tells where it ends.')
      noteScenario(
        'A candidate becomes the leader. A snapshot has replaced its entries 1 to 10, and its log has entry 11.',
      )
      const compacted = member({ role: 'candidate', term: 2, snapshot: snapshotOf(10, 1), log: '1:x' })
      compacted.becomeLeader()
      expect(compacted.inspect().progress.b?.nextIndex, 'nextIndex of b').toBe(12)
    },
  )
})

describe('a member of a cluster', () => {
  labTest(
    'starts an election after its election timeout, and not earlier',
    {
      scenario: 'A follower with an election timeout of 12 ticks receives no messages.',
      rule: 'A follower that has heard from no leader for an election timeout starts an election.',
      source: 'Raft §5.2',
    },
    () => {
      const raft = member({ electionTimeout: 12 })
      for (let tick = 0; tick < 11; tick++) raft.tick()
      expect(raft.status().role, 'role after 11 ticks').toBe('follower')
      raft.tick()
      expect(raft.status(), 'after 12 ticks').toMatchObject({ role: 'candidate', term: 2 })
      const requests = raft.ready().messages
      expect(
        requests.map(({ type, to, term }) => `${type} ${to} ${term}`),
        'messages of the candidate',
      ).toEqual(['VoteRequest b 2', 'VoteRequest c 2'])
      noteRule('A timeout that has passed stays passed, also if the member could not start an election at once.')
      noteScenario('A follower has an election timeout of 12 ticks, and 15 have passed.')
      const late = member({ electionTimeout: 12, electionElapsed: 15 })
      late.tick()
      expect(late.status().role, 'role after the next tick').toBe('candidate')
    },
  )

  labTest(
    'answers a vote request, and stores its vote',
    {
      scenario: 'b asks follower a for its vote, then c does. All are in term 1.',
      rule: 'A candidate that gets the vote can rely on it, and has a whole election timeout to win.',
      source: 'Raft §5.2',
    },
    () => {
      const raft = member({ electionElapsed: 8 })
      raft.step(voteRequest({ from: 'b' }))
      expect(onlyMessage(raft.inspect().outbox, 'VoteResponse')).toMatchObject({ to: 'b', term: 1, granted: true })
      expect(raft.inspect(), 'after the request of b').toMatchObject({ votedFor: 'b', electionElapsed: 0 })
      expect(raft.ready(), 'what goes to the disk').toMatchObject({ hardState: { term: 1, votedFor: 'b' } })

      noteRule('A second candidate of the term gets an answer, too: no. The stored vote stays.')
      raft.step(voteRequest({ from: 'c' }))
      expect(onlyMessage(raft.inspect().outbox, 'VoteResponse')).toMatchObject({ to: 'c', granted: false })
      expect(raft.inspect().votedFor, 'votedFor, after the second request').toBe('b')
      noteRule('If the same candidate asks again, the answer is yes again, and it gets a whole election timeout.')
      noteScenario('b asks again, 8 ticks after it got the vote.')
      const asked = member({ votedFor: 'b', electionElapsed: 8 })
      asked.step(voteRequest({ from: 'b' }))
      expect(onlyMessage(asked.inspect().outbox, 'VoteResponse')).toMatchObject({ to: 'b', granted: true })
      expect(asked.inspect().electionElapsed, 'electionElapsed').toBe(0)
    },
  )

  labTest(
    'compares the candidate’s log with the end of its own',
    {
      scenario:
        'A member of term 3 has not voted. Its log ends at index 10, with an entry of term 2. Entries that a snapshot has replaced still count.',
      rule: 'The end of the own log is lastIndex and lastTerm: not the number of entries, the commit index or the current term.',
      source: 'Raft §5.4.1',
    },
    () => {
      const logs = {
        'entries 1 to 10': { log: '1:a 1:b 1:c 1:d 1:e 1:f 1:g 1:h 2:i 2:j', stableIndex: 8 },
        'a snapshot up to 10': { snapshot: snapshotOf(10, 2) },
      }
      const rows = [
        { lastLogIndex: 10, lastLogTerm: 2, granted: true },
        { lastLogIndex: 9, lastLogTerm: 2, granted: false },
        { lastLogIndex: 12, lastLogTerm: 1, granted: false },
      ]
      for (const [voter, situation] of Object.entries(logs)) {
        for (const { granted, ...candidate } of rows) {
          noteInput({ voter, candidate })
          const raft = member({ term: 3, ...situation })
          raft.step(voteRequest({ term: 3, ...candidate }))
          expect(onlyMessage(raft.inspect().outbox, 'VoteResponse').granted, 'granted').toBe(granted)
        }
      }
    },
  )

  labTest(
    'knows no leader after it has voted',
    {
      scenario: 'A follower that knows no leader grants its vote to candidate b.',
      rule: 'A vote makes nobody the leader: b may still lose. Only a message from the leader of the term tells who it is.',
      source: 'Raft §5.2; etcd-io/raft raft.go, MsgVote',
    },
    () => {
      const raft = member({ leader: null })
      raft.step(voteRequest({ from: 'b' }))
      expect(raft.inspect(), 'after the vote for b').toMatchObject({ votedFor: 'b', role: 'follower', leader: null })
    },
  )

  labTest(
    'lets no candidate that it refuses keep the cluster without a leader',
    {
      scenario:
        'A member refuses a candidate, because its own log is more up to date. A member with a better log should start an election soon.',
      rule: 'Every request is answered. A candidate that is refused must not keep this member from standing, or from voting.',
      source: 'Raft figure 2, "Followers"',
    },
    () => {
      const raft = member({ electionElapsed: 8, log: '1:x' })
      raft.step(voteRequest())
      expect(onlyMessage(raft.inspect().outbox, 'VoteResponse')).toMatchObject({ to: 'b', granted: false })
      expect(raft.inspect(), 'after the refusal').toMatchObject({ votedFor: null, electionElapsed: 8 })
    },
  )

  labTest(
    'a candidate becomes the leader with two of three votes',
    {
      scenario: 'Candidate a of term 2 has its own vote and receives one from b.',
      rule: 'With a majority of the votes, a candidate becomes the leader immediately.',
      source: 'Raft §5.2',
    },
    () => {
      const raft = member({ role: 'candidate', term: 2, votedFor: 'a', votes: { a: true } })
      raft.step({ type: 'VoteResponse', from: 'b', to: 'a', term: 2, granted: true })
      expect(raft.status(), 'with the vote of b').toMatchObject({ role: 'leader', term: 2, leader: 'a' })
    },
  )
})

describe('terms', () => {
  labTest(
    'a message of a newer term turns every member into a follower',
    {
      scenario:
        'A follower, a candidate and a leader of term 2 receive messages of term 4: requests and answers, some of them from a leader.',
      rule: 'A member that receives a newer term adopts it and becomes a follower. Only a message from the leader tells who the leader is.',
      source: 'Raft §5.1; etcd-io/raft raft_test.go TestAllServerStepdown',
    },
    () => {
      const roles = {
        follower: {},
        candidate: { votes: { a: true } },
        leader: { leader: 'a', progress: progressOf({ a: [0, 1], b: [0, 1], c: [0, 1] }) },
      }
      const messages: Record<string, Message> = {
        'a vote request': voteRequest({ term: 4, lastLogIndex: 0 }),
        'a refused vote': { type: 'VoteResponse', from: 'b', to: 'a', term: 4, granted: false },
        'an answer to an append': appendResponse({ term: 4, accepted: false }),
      }
      for (const [role, situation] of Object.entries(roles)) {
        for (const [what, message] of Object.entries(messages)) {
          const raft = member({ term: 2, votedFor: 'a', role: role as Role, log: '1:x', ...situation })
          raft.step(message)
          const status = raft.status()
          const { votedFor } = raft.inspect()
          const after = { role: status.role, term: status.term, leader: status.leader, votedFor }
          expect(after, `a ${role} after ${what}`).toEqual({ role: 'follower', term: 4, leader: null, votedFor: null })
        }
      }
    },
  )

  labTest(
    'messages of an older term are refused or ignored',
    {
      scenario: 'Member a of term 3 receives a vote request and a vote of term 2. Both arrive late.',
      rule: 'A request of an older term is refused, and the answer contains the newer term. An answer of an older term is ignored.',
      source: 'Raft §5.1',
    },
    () => {
      const raft = member({ term: 3, role: 'candidate', votedFor: 'a', votes: { a: true } })
      raft.step(voteRequest({ term: 2 }))
      expect(onlyMessage(raft.inspect().outbox, 'VoteResponse')).toMatchObject({ to: 'b', term: 3, granted: false })
      raft.step({ type: 'VoteResponse', from: 'b', to: 'a', term: 2, granted: true })
      expect(raft.status(), 'after a vote that was for term 2').toMatchObject({ role: 'candidate', term: 3 })
    },
  )

  labTest(
    'a leader that receives a vote request of a newer term may grant it',
    {
      scenario: 'Leader a of term 2 was cut off. b is a candidate in term 3, and its log is longer.',
      rule: 'In a newer term, the old leader is a follower. It compares the logs and votes.',
      source: 'Raft §5.1; etcd-io/raft raft_test.go TestVoteFromAnyState',
    },
    () => {
      const progress = progressOf({ a: [1, 2], b: [1, 2], c: [1, 2] })
      const raft = member({ term: 2, role: 'leader', leader: 'a', votedFor: 'a', log: '2:x', progress })
      raft.step(voteRequest({ term: 3, lastLogIndex: 2, lastLogTerm: 2 }))
      expect(onlyMessage(raft.inspect().outbox, 'VoteResponse')).toMatchObject({ term: 3, granted: true })
      expect(raft.inspect(), 'after the vote request').toMatchObject({ role: 'follower', term: 3, votedFor: 'b' })
    },
  )
})

describe('a candidate', () => {
  labTest(
    'starts another election when the votes were split',
    {
      scenario: 'Candidate a of term 2 receives no messages for its election timeout of 12 ticks.',
      rule: 'A candidate that neither wins nor loses starts another election in a new term.',
      source: 'Raft §5.2',
    },
    () => {
      const raft = member({ role: 'candidate', term: 2, votedFor: 'a', votes: { a: true }, electionTimeout: 12 })
      for (let tick = 0; tick < 12; tick++) raft.tick()
      expect(raft.status(), 'after 12 ticks').toMatchObject({ role: 'candidate', term: 3 })
      expect(
        raft.ready().messages.map(({ type, to, term }) => `${type} ${to} ${term}`),
        'messages of the candidate',
      ).toEqual(['VoteRequest b 3', 'VoteRequest c 3'])
    },
  )

  labTest(
    'becomes a follower when a majority refuses, and counts each voter once',
    {
      scenario:
        'There are five voters. Candidate a receives the same refusal twice, the same vote twice, and then two more refusals.',
      rule: 'The network may deliver a message twice. Each voter counts once.',
      source: 'Raft §5.2',
    },
    () => {
      const voters = ['a', 'b', 'c', 'd', 'e']
      const raft = member({ role: 'candidate', term: 2, votedFor: 'a', votes: { a: true }, voters })
      const answer = (from: string, granted: boolean) => {
        raft.step({ type: 'VoteResponse', from, to: 'a', term: 2, granted })
        return raft.status().role
      }
      expect([answer('b', false), answer('b', false), answer('c', true), answer('c', true)]).toEqual(
        Array.from({ length: 4 }, () => 'candidate'),
      )
      expect([answer('d', false), answer('e', false)]).toEqual(['candidate', 'follower'])
      expect(raft.inspect().votedFor, 'its vote of this term').toBe('a')
    },
  )

  labTest(
    'becomes a follower when another candidate has won the term',
    {
      scenario: 'Candidate a of term 2 receives an AppendRequest of term 2 from c. So c is the leader of this term.',
      rule: 'A candidate that hears from the leader of its term becomes a follower. Its vote in this term stays.',
      source: 'Raft §5.2',
    },
    () => {
      const raft = member({ role: 'candidate', term: 2, votedFor: 'a', votes: { a: true }, electionElapsed: 5 })
      raft.becomeFollower(2, 'c')
      expect(raft.inspect(), 'after the AppendRequest').toMatchObject({
        role: 'follower',
        term: 2,
        leader: 'c',
        votedFor: 'a',
      })
      noteRule(
        'Every change of role clears what belongs to the old one, and starts a new election timeout (resetRole).',
      )
      const { votes, electionElapsed } = raft.inspect()
      expect({ votes, electionElapsed }).toEqual({ votes: {}, electionElapsed: 0 })
    },
  )
})

labTest(
  'tallyVotes is right for all answers of up to five voters',
  {
    scenario: 'Each voter has said yes or no to the candidate, or has not answered yet.',
    rule: 'An election is won with a majority of all voters, and lost as soon as that is impossible.',
    source: 'Raft §5.2',
  },
  () => {
    for (const answers of listsOf([undefined, true, false], 5)) {
      // The candidate may be any of the voters, and has voted for itself.
      if (!answers.includes(true)) continue
      const voters = ['a', 'b', 'c', 'd', 'e'].slice(0, answers.length)
      const votes = Object.fromEntries(
        answers.flatMap((yes, index) => (yes === undefined ? [] : [[voters[index]!, yes]])),
      )
      const winsIfRestSays = (rest: boolean) => answers.filter((yes) => yes ?? rest).length > answers.length / 2
      const unlessWon = winsIfRestSays(true) ? 'pending' : 'lost'
      noteInput({ votes, voters })
      expectEqual(tallyVotes(votes, voters), winsIfRestSays(false) ? 'won' : unlessWon, 'the result')
    }
  },
)

labTest(
  'in any order of requests and changes of role, a member has one vote in each term',
  {
    scenario: 'a begins as a follower of term 1 that has not voted. Before each call, electionElapsed is 5.',
    rule: 'The first candidate of a term whose log is up to date gets the vote, and keeps it. Every request is answered, and a refusal changes nothing.',
    source: 'Raft §5.2',
  },
  (context) =>
    checkSequences<ElectionEvent>(context, {
      count: 40,
      length: 14,
      draw: (random) => ({
        kind: random.pick(['request', 'request', 'request', 'candidate', 'leader', 'follower', 'follower']),
        from: random.pick(['b', 'c']),
        isBehind: random.chance(0.3),
        termsLater: random.below(3),
        leader: random.pick([null, 'b']),
      }),
      play: playElections,
    }),
)

interface ElectionEvent {
  readonly kind: 'request' | 'candidate' | 'leader' | 'follower'
  readonly from: string
  readonly isBehind: boolean
  readonly termsLater: number
  readonly leader: string | null
}

function playElections(events: readonly ElectionEvent[], tell: Tell): void {
  const raft = memberState({ log: '1:x' })
  const voteInTerm = new Map<number, string>()
  let expected = { term: 1, role: 'follower', leader: raft.leader }
  for (const { kind, from, isBehind, termsLater, leader } of events) {
    const { term } = expected
    raft.electionElapsed = 5
    if (kind === 'candidate') {
      tell('becomeCandidate')
      electionModule.becomeCandidate(raft)
      expected = { term: term + 1, role: kind, leader: null }
      voteInTerm.set(term + 1, 'a')
    } else if (kind === 'leader') {
      if (expected.role !== 'candidate') continue
      tell('becomeLeader')
      electionModule.becomeLeader(raft)
      expected = { term, role: kind, leader: 'a' }
    } else if (kind === 'follower') {
      tell(`becomeFollower in term ${term + termsLater}, with the leader ${leader}`)
      electionModule.becomeFollower(raft, term + termsLater, leader)
      expected = { term: term + termsLater, role: kind, leader }
    } else {
      tell(`${from} asks with ${isBehind ? 'an empty' : 'an equal'} log`)
      const logEnd = isBehind ? {} : { lastLogIndex: 1, lastLogTerm: 1 }
      raft.outbox = []
      electionModule.handleVoteRequest(raft, voteRequest({ from, term, ...logEnd }))
      const { to, granted } = onlyMessage(raft.outbox, 'VoteResponse')
      const isFree = (voteInTerm.get(term) ?? from) === from
      // Both answers are safe if the term has its leader, or if this candidate has the vote already.
      const isOpen = isFree && (expected.leader !== null || (isBehind && voteInTerm.has(term)))
      expectEqual(to, from, 'who gets the last answer')
      if (!isOpen) expectEqual(granted, isFree && !isBehind, 'whether the last request is granted')
      if (granted) voteInTerm.set(term, from)
      expectEqual(raft.electionElapsed, granted ? 0 : 5, 'electionElapsed')
    }
    expectEqual({ term: raft.term, role: raft.role, leader: raft.leader }, expected, 'the member')
    expectEqual(raft.votedFor, voteInTerm.get(raft.term) ?? null, 'votedFor')
  }
}
