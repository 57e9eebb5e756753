import { describe, expect } from 'vitest'
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import type { PreVoteRequest, VoteRequest } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftFeatures } from '#etcd/given/raft/state.ts'
import * as checkQuorumModule from '#etcd/raft/check-quorum.ts'
import * as leaseReadsModule from '#etcd/raft/lease-reads.ts'
import * as preVoteModule from '#etcd/raft/pre-vote.ts'
import { becomePreCandidate, concludePreVote } from '#etcd/raft/pre-vote.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import {
  appendRequest,
  appendResponse,
  leaderState,
  member,
  memberState,
  onlyMessage,
  progressAt,
  voteRequest,
} from './fixtures.ts'
import { MembersByHand } from './members-by-hand.ts'

const { hasLostQuorum, hearsFromLeader, isDisturbance } = withFrozenInputs(checkQuorumModule)
const { holdsLease } = withFrozenInputs(leaseReadsModule)
const { decidePreVote } = withFrozenInputs(preVoteModule)

const BOTH: RaftFeatures = { preVote: true, checkQuorum: true, leaseReads: false }
const LEASES: RaftFeatures = { ...BOTH, leaseReads: true }

function preVoteRequest(different: Partial<PreVoteRequest> = {}): PreVoteRequest {
  return { type: 'PreVoteRequest', from: 'b', to: 'a', term: 1, lastLogIndex: 0, lastLogTerm: 0, ...different }
}

describe('a pre-candidate', () => {
  const story = {
    scenario: 'Follower a of term 1 has voted for c in this term. Its election timeout has passed.',
    rule: 'A pre-vote changes neither the term nor the vote.',
    source: "Ongaro's thesis §9.6",
  }

  labTest('becoming a pre-candidate changes neither term nor vote', story, () => {
    const raft = memberState({ votedFor: 'c', leader: 'c', electionElapsed: 12 })
    becomePreCandidate(raft)
    expect(raft).toMatchObject({ term: 1, votedFor: 'c' })
    noteRule('A pre-candidate knows no leader, has only its own yes, and starts a new election timeout.')
    const { role, leader, votes, electionElapsed } = raft
    expect({ role, leader, votes, electionElapsed }).toEqual({
      role: 'pre-candidate',
      leader: null,
      votes: { a: true },
      electionElapsed: 0,
    })
  })

  labTest('asks all voters, in its current term', story, () => {
    const raft = member({ votedFor: 'c', leader: 'c', electionTimeout: 12, features: BOTH, log: '1:x' })
    for (let tick = 0; tick < 12; tick++) raft.tick()
    expect(raft.status()).toMatchObject({ role: 'pre-candidate', term: 1 })
    const { messages, hardState } = raft.ready()
    expect(messages).toEqual([
      { type: 'PreVoteRequest', from: 'a', to: 'b', term: 1, lastLogIndex: 1, lastLogTerm: 1 },
      { type: 'PreVoteRequest', from: 'a', to: 'c', term: 1, lastLogIndex: 1, lastLogTerm: 1 },
    ])
    expect(hardState, 'what is to be persisted').toBe(undefined)
  })

  labTest(
    'starts the election when a majority would vote for it',
    {
      scenario: 'There are five voters. Pre-candidate a of term 1 receives one yes, then a second one.',
      rule: 'The real election begins with a majority of yes, including its own. Only then does the term increase.',
      source: "Ongaro's thesis §9.6",
    },
    () => {
      const voters = ['a', 'b', 'c', 'd', 'e']
      const raft = memberState({ role: 'pre-candidate', voters, votes: { a: true, b: true }, features: BOTH })
      concludePreVote(raft)
      expect(raft, 'with two of five').toMatchObject({ role: 'pre-candidate', term: 1 })
      raft.votes.c = true
      concludePreVote(raft)
      expect(raft, 'with three of five').toMatchObject({
        role: 'candidate',
        term: 2,
        votedFor: 'a',
        votes: { a: true },
      })
      const requests = raft.outbox.map((sent) => `${sent.type} to ${sent.to}, term ${sent.term}`)
      expect(requests).toEqual(['b', 'c', 'd', 'e'].map((to) => `VoteRequest to ${to}, term 2`))
      noteRule('The leader has not asked for this election, so it is no leadership transfer.')
      expect(raft.outbox[0]).toMatchObject({ leadershipTransfer: false })
      noteRule('The majority is one of the voters. Learners do not count.')
      noteScenario('The voters are a, b and c, and the learners d and e. a and b say yes.')
      const withLearners = memberState({ role: 'pre-candidate', learners: ['d', 'e'], votes: { a: true, b: true } })
      concludePreVote(withLearners)
      expect(withLearners.role, 'the role').toBe('candidate')
    },
  )

  labTest(
    'becomes a follower in the same term when a majority says no',
    {
      scenario: 'There are three voters. Both others refuse pre-candidate a of term 1. Then a yes arrives too late.',
      rule: 'A member that cannot win does not start an election: it becomes a follower in the same term, without a leader.',
      source: "Ongaro's thesis §9.6",
    },
    () => {
      const raft = member({ role: 'pre-candidate', votedFor: 'c', votes: { a: true }, features: BOTH })
      const answer = { type: 'PreVoteResponse', to: 'a', term: 1 } as const
      raft.step({ ...answer, from: 'b', granted: false })
      expect(raft.status().role, 'after one refusal').toBe('pre-candidate')
      raft.step({ ...answer, from: 'c', granted: false })
      expect(raft.status(), 'after both').toMatchObject({ role: 'follower', term: 1, leader: null })
      raft.step({ ...answer, from: 'b', granted: true })
      expect(raft.status(), 'after the late yes').toMatchObject({ role: 'follower', term: 1 })
    },
  )

  labTest(
    'becomes the leader immediately in a cluster of one',
    {
      scenario: 'The only member of a cluster starts an election.',
      rule: 'The majority of one is one.',
      source: "Ongaro's thesis §9.6",
    },
    () => {
      const raft = member({ voters: ['a'], features: BOTH })
      raft.campaign()
      expect(raft.status()).toMatchObject({ role: 'leader', term: 2 })
    },
  )
})

describe('answering a pre-vote request', () => {
  labTest(
    'says yes only to a log that is up to date, and only if it hears from no leader',
    {
      scenario: 'The log of a member ends at index 4 of term 2. Other members ask whether it would vote for them.',
      rule: 'The answer is the same as in an election. But as long as there is a leader, it is no.',
      source: "Ongaro's thesis §9.6; §4.2.3",
    },
    () => {
      const silent = { hearsFromLeader: false, lastLogIndex: 4, lastLogTerm: 2 }
      const led = { ...silent, hearsFromLeader: true }
      expect({
        'an equal log': decidePreVote(silent, { lastLogIndex: 4, lastLogTerm: 2 }),
        'a shorter log of a newer term': decidePreVote(silent, { lastLogIndex: 2, lastLogTerm: 3 }),
        'a shorter log': decidePreVote(silent, { lastLogIndex: 3, lastLogTerm: 2 }),
        'a longer log of an older term': decidePreVote(silent, { lastLogIndex: 9, lastLogTerm: 1 }),
        'a better log, while a leader is heard': decidePreVote(led, { lastLogIndex: 9, lastLogTerm: 3 }),
      }).toEqual({
        'an equal log': true,
        'a shorter log of a newer term': true,
        'a shorter log': false,
        'a longer log of an older term': false,
        'a better log, while a leader is heard': false,
      })
    },
  )

  labTest(
    'the answer is no vote',
    {
      scenario: 'Member a has voted for c in term 1, and hears from no leader. b asks it.',
      rule: 'The question is about the next term, so the vote of this term does not matter. No vote is stored.',
      source: "Ongaro's thesis §9.6",
    },
    () => {
      const raft = member({ votedFor: 'c', electionElapsed: 8, features: BOTH })
      raft.step(preVoteRequest())
      const { outbox, votedFor, term, electionElapsed } = raft.inspect()
      expect(onlyMessage(outbox, 'PreVoteResponse')).toMatchObject({ to: 'b', term: 1, granted: true })
      expect({ votedFor, term, electionElapsed }).toEqual({ votedFor: 'c', term: 1, electionElapsed: 8 })
    },
  )

  labTest(
    'answers a request of an older term with the newer term',
    {
      scenario:
        'b of term 1 has the better log and asks a of term 3. c is down. If b did not learn about term 3, neither of them could become the leader.',
      rule: 'A request of an older term is refused, and the answer contains the newer term.',
      source: 'etcd-io/raft raft.go, Step, MsgPreVote of a lower term',
    },
    () => {
      const raft = member({ term: 3, features: BOTH })
      raft.step(preVoteRequest({ term: 1, lastLogIndex: 5, lastLogTerm: 1 }))
      expect(onlyMessage(raft.inspect().outbox, 'PreVoteResponse')).toMatchObject({ to: 'b', term: 3, granted: false })
    },
  )
})

describe('hearing from a leader', () => {
  labTest(
    'begins with the first message of the leader',
    {
      scenario: 'A member has just started. It receives a message from a leader, of its own term or a newer one.',
      rule: 'After the first message of a leader, a member waits at least an election timeout for the next one.',
      source: 'Raft §5.2',
    },
    () => {
      const hardState = { term: 1, votedFor: null, commitIndex: 0 }
      for (const term of [1, 4]) {
        const timing = { electionTicks: 10, firstElectionTicks: 3 }
        const raft = new Raft(
          createRaftState({ id: 'a', voters: ['a', 'b', 'c'], seed: 1, timing, features: BOTH, hardState }),
        )
        raft.step(appendRequest({ term }))
        for (let tick = 0; tick < 9; tick++) raft.tick()
        raft.step(preVoteRequest({ from: 'c', term }))
        const { outbox, role } = raft.inspect()
        const answer = onlyMessage(outbox, 'PreVoteResponse')
        const said = { role, granted: answer.granted }
        expect(said, `9 ticks after it was heard in term ${term}`).toEqual({ role: 'follower', granted: false })
      }
    },
  )

  labTest(
    'ends electionTicks after the last message of the leader',
    {
      scenario: 'electionTicks is 10, and the random election timeout of the member is 17 ticks.',
      rule: 'A leader counts as working until the election timeout of some follower can be over. A member that knows no leader hears from none.',
      source: "Ongaro's thesis §4.2.3",
    },
    () => {
      const heard = (situation: Parameters<typeof memberState>[0]) =>
        hearsFromLeader(memberState({ electionTimeout: 17, ...situation }))
      expect({
        'the leader itself': heard({ role: 'leader', leader: 'a', electionElapsed: 30 }),
        'heard 9 ticks ago': heard({ leader: 'b', electionElapsed: 9 }),
        'heard 10 ticks ago': heard({ leader: 'b', electionElapsed: 10 }),
        'no leader known': heard({ leader: null, electionElapsed: 0 }),
      }).toEqual({
        'the leader itself': true,
        'heard 9 ticks ago': true,
        'heard 10 ticks ago': false,
        'no leader known': false,
      })
    },
  )

  labTest(
    'makes a member ignore requests that would replace the leader, depending on the features',
    {
      scenario:
        'Follower a of term 3 has heard from its leader c 3 ticks ago, and has both features, unless the input says otherwise. b sends a request.',
      rule: 'A request is ignored only if its term is newer, and the member hears from a leader.',
      source: "Ongaro's thesis §4.2.3, §3.10",
    },
    () => {
      const expectIgnored = (
        isIgnored: boolean,
        request: VoteRequest | PreVoteRequest,
        different: Parameters<typeof memberState>[0] = {},
      ) => {
        const { from: _from, to: _to, lastLogIndex: _index, lastLogTerm: _term, ...shown } = request
        noteInput({ request: shown, ...different })
        const raft = memberState({ term: 3, leader: 'c', electionElapsed: 3, features: BOTH, ...different })
        expect(isDisturbance(raft, request), 'whether it is ignored').toBe(isIgnored)
      }
      for (const request of [voteRequest, preVoteRequest]) {
        expectIgnored(true, request({ term: 4 }))
        expectIgnored(false, request({ term: 3 }))
        expectIgnored(false, request({ term: 2 }))
        expectIgnored(false, request({ term: 4 }), { electionElapsed: 10 })
        expectIgnored(false, request({ term: 4 }), { leader: null })
        expectIgnored(true, request({ term: 4 }), { role: 'leader', leader: 'a', electionElapsed: 30 })
      }

      noteRule('checkQuorum decides about a VoteRequest, and preVote about a PreVoteRequest.')
      expectIgnored(false, voteRequest({ term: 4 }), { features: { ...BOTH, checkQuorum: false } })
      expectIgnored(true, voteRequest({ term: 4 }), { features: { ...BOTH, preVote: false } })
      expectIgnored(true, preVoteRequest({ term: 4 }), { features: { ...BOTH, checkQuorum: false } })
      expectIgnored(false, preVoteRequest({ term: 4 }), { features: { ...BOTH, preVote: false } })

      noteRule('An election that the leader itself wants is not ignored.')
      expectIgnored(false, voteRequest({ term: 4, leadershipTransfer: true }))
    },
  )

  labTest(
    'an ignored request changes nothing',
    {
      scenario:
        'Follower a of term 1 hears from its leader c. A candidate of term 9 asks for its vote; then c sends a heartbeat.',
      rule: 'A member that hears from its leader keeps it.',
      source: "Ongaro's thesis §4.2.3",
    },
    () => {
      const raft = member({ leader: 'c', electionElapsed: 3, features: BOTH })
      raft.step(voteRequest({ term: 9 }))
      expect(raft.inspect()).toMatchObject({ term: 1, leader: 'c', votedFor: null, electionElapsed: 3, outbox: [] })
      raft.step(appendRequest({ from: 'c' }))
      expect(onlyMessage(raft.inspect().outbox, 'AppendResponse')).toMatchObject({ to: 'c', accepted: true })
    },
  )
})

describe('a leader without answers', () => {
  const story = {
    scenario: 'Leader a knows when each voter has last answered. electionTicks is 10.',
    rule: 'A leader without answers from a majority for an election timeout steps down.',
    source: "Ongaro's thesis §6.2",
  }

  labTest('notices when it can no longer commit', story, () => {
    const expectLost = (
      isLost: boolean,
      voters: string,
      leaderTicks: number,
      heardAt: Record<string, number>,
      learners: string[] = [],
    ) => {
      const situation = { voters: voters.split(' '), learners, leaderTicks, heardAt }
      noteInput(situation)
      const raft = leaderState({ ...situation, features: BOTH, electionTimeout: 17 })
      expect(hasLostQuorum(raft), 'whether the quorum is lost').toBe(isLost)
    }
    expectLost(false, 'a b c d e', 30, { b: 30, c: 29, d: 30, e: 28 })
    expectLost(true, 'a b c d e', 30, { b: 30, c: 20, d: 5, e: 5 })
    expectLost(true, 'a b c d', 30, { b: 30, c: 20, d: 20 })
    noteRule('A leader stays while the members that it is in touch with can commit an entry.')
    expectLost(false, 'a b c d e', 30, { b: 21, c: 21, d: 5, e: 5 })
    expectLost(false, 'a', 30, {})
    noteRule('A voter that has never answered counts as tick 0.')
    expectLost(true, 'a b c d e', 30, { b: 30 })
    expectLost(false, 'a b c d e', 9, {})
    expectLost(true, 'a b c d e', 10, {})
    noteRule('Only the answers of voters count.')
    expectLost(true, 'a b c', 30, { d: 30, e: 30 }, ['d', 'e'])
    expectLost(false, 'a b c', 30, { b: 30 }, ['d', 'e'])
  })

  labTest('becomes a follower in the same term, and knows no leader', story, () => {
    const raft = new Raft(leaderState({ features: BOTH }))
    for (let tick = 0; tick < 9; tick++) raft.tick()
    raft.step(appendResponse())
    for (let tick = 0; tick < 9; tick++) raft.tick()
    expect(raft.status().role, '9 ticks after an answer').toBe('leader')
    raft.tick()
    expect(raft.status(), '10 ticks after it').toMatchObject({ role: 'follower', term: 2, leader: null })
    const patient = new Raft(leaderState({ features: { ...BOTH, checkQuorum: false } }))
    for (let tick = 0; tick < 50; tick++) patient.tick()
    expect(patient.status().role, 'without the feature').toBe('leader')
  })
})

describe('lease reads', () => {
  const inLease = {
    log: '1:x 2:',
    commitIndex: 2,
    features: LEASES,
    leaderTicks: 20,
    readRound: 7,
    leaseRounds: [
      { round: 5, sentAt: 9 },
      { round: 6, sentAt: 12 },
      { round: 7, sentAt: 19 },
    ],
  }

  labTest(
    'a lease lasts as long as no other leader can have been elected',
    {
      scenario:
        'a has been the leader for 20 ticks. Its leaseRounds are 5, 6 and 7, sent at ticks 9, 12 and 19. electionTicks is 10.',
      rule: 'The lease is valid exactly while it is certain that a majority of the voters is bound by a promise.',
      source: "Ongaro's thesis §6.4.1",
    },
    () => {
      const expectLease = (
        isValid: boolean,
        rounds: Record<string, number>,
        different: Parameters<typeof leaderState>[0] = {},
      ) => {
        noteInput({ 'answered rounds': rounds, ...different })
        const progress = Object.fromEntries(
          Object.entries(rounds).map(([id, readRound]) => [id, progressAt({ readRound })]),
        )
        expect(holdsLease(leaderState({ ...inLease, progress, ...different })), 'whether the lease is valid').toBe(
          isValid,
        )
      }
      expectLease(true, { a: 7, b: 7, c: 5 })
      expectLease(true, { a: 7, b: 6, c: 0 })
      expectLease(false, { a: 7, b: 6, c: 0 }, { leaderTicks: 21 })
      expectLease(false, { a: 7, b: 5, c: 5 })
      expectLease(false, { a: 7, b: 7, c: 5, d: 5, e: 5 }, { voters: ['a', 'b', 'c', 'd', 'e'] })

      noteRule(
        'The lease is valid exactly while it is certain that a majority of the voters is bound by a promise. Reads start rounds, too.',
      )
      expectLease(true, { a: 8, b: 8, c: 0 }, { readRound: 8 })
      expectLease(false, { a: 7, b: 0, c: 0 })
      expectLease(false, { a: 7, b: 7, c: 7 }, { leaseRounds: [], leaderTicks: 3 })

      noteRule(
        'The lease ends when a TimeoutNow was sent, because another member may then start an election at any time.',
      )
      expectLease(false, { a: 7, b: 7, c: 7 }, { hasSentTimeoutNow: true })
      expectLease(true, { a: 7, b: 7, c: 7 }, { transferee: 'b' })

      noteRule('Only the answers of voters count.')
      expectLease(false, { a: 7, b: 0, c: 0, d: 7, e: 7 }, { learners: ['d', 'e'] })
    },
  )

  labTest(
    'during a lease, reads are answered immediately',
    {
      scenario: 'Leader a holds a lease. It receives a read from its own client and one from b.',
      rule: 'No messages are needed while nobody else can become the leader.',
      source: "Ongaro's thesis §6.4.1",
    },
    () => {
      const answered = () => progressAt({ matchIndex: 2, nextIndex: 3, readRound: 7 })
      const raft = new Raft(leaderState({ ...inLease, progress: { a: answered(), b: answered(), c: answered() } }))
      raft.readIndex('mine')
      raft.step({ type: 'ReadIndexRequest', from: 'b', to: 'a', term: 2, context: 'yours' })
      const { reads, messages } = raft.ready()
      expect(reads).toEqual([{ context: 'mine', index: 2 }])
      expect(messages.map(({ type, to }) => `${type} to ${to}`)).toEqual(['ReadIndexResponse to b'])
    },
  )

  labTest(
    'a slow clock makes lease reads wrong',
    {
      scenario:
        'Leader a is cut off. b and c elect another leader and commit a command. Then a receives a read: once its clock runs like the others’, and once it runs much slower.',
      rule: 'Leases work only if all clocks run at about the same speed. A round of messages needs no clock.',
      source: "Ongaro's thesis §6.4.1",
    },
    () => {
      const readAfterBeingDeposed = (features: RaftFeatures, ticksOfA: number) => {
        const cluster = new MembersByHand(['a', 'b', 'c'], features)
        cluster.get('a').campaign()
        cluster.tick('a', 'a', 'a')
        cluster.isolate('a')
        for (let tick = 0; tick < 60; tick++) {
          if (tick < ticksOfA) cluster.tick('a')
          cluster.tick('b', 'c')
        }
        const leader = ['b', 'c'].find((id) => cluster.get(id).status().role === 'leader')!
        cluster.get(leader).propose('new')
        cluster.settle()
        cluster.get('a').readIndex('r')
        cluster.settle()
        const least = cluster.get(leader).status().commitIndex
        return cluster.reads('a').map(({ index }) => (index < least ? 'stale' : 'fresh'))
      }
      expect({
        'lease reads, equal clocks': readAfterBeingDeposed(LEASES, 60),
        'lease reads, a slow clock': readAfterBeingDeposed(LEASES, 2),
        'rounds of messages, equal clocks': readAfterBeingDeposed(BOTH, 60),
        'rounds of messages, a slow clock': readAfterBeingDeposed(BOTH, 2),
      }).toEqual({
        'lease reads, equal clocks': [],
        'lease reads, a slow clock': ['stale'],
        'rounds of messages, equal clocks': [],
        'rounds of messages, a slow clock': [],
      })
    },
  )

  labTest(
    'a restarted member takes part in no election for a while',
    {
      scenario:
        'Member a restarts with term 3 on its disk. It does not remember that it has just heard from a leader that holds a lease.',
      rule: 'After a restart, a member assumes that it has just heard from a leader.',
      source: "Ongaro's thesis §6.4.1",
    },
    () => {
      const hardState = { term: 3, votedFor: null, commitIndex: 0 }
      const timing = { electionTicks: 10, firstElectionTicks: 3 }
      const raft = new Raft(
        createRaftState({ id: 'a', voters: ['a', 'b', 'c'], seed: 1, timing, features: LEASES, hardState }),
      )
      for (let tick = 0; tick < 9; tick++) raft.tick()
      raft.step(preVoteRequest({ term: 3 }))
      raft.step(voteRequest({ term: 4 }))
      expect(raft.inspect(), 'after 9 ticks').toMatchObject({ role: 'follower', term: 3, outbox: [] })
      raft.tick()
      raft.step(voteRequest({ term: 4 }))
      expect(raft.inspect(), 'after 10 ticks').toMatchObject({ term: 4, votedFor: 'b' })
    },
  )
})
