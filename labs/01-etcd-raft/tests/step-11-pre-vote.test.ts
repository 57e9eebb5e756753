import { describe, expect } from 'vitest'
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import type { MemberId, PreVoteRequest } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftFeatures } from '#etcd/given/raft/state.ts'
import * as checkQuorumModule from '#etcd/raft/check-quorum.ts'
import * as leaseReadsModule from '#etcd/raft/lease-reads.ts'
import * as preVoteModule from '#etcd/raft/pre-vote.ts'
import { becomePreCandidate, concludePreVote } from '#etcd/raft/pre-vote.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { TICK_MS } from '#testing/simulators/raft/options.ts'
import type { RaftSimulator } from '#testing/simulators/raft/simulator.ts'
import { seeds } from '#testing/simulators/random.ts'
import {
  appendRequest,
  appendResponse,
  leaderState,
  member,
  memberState,
  onlyMessage,
  progressOf,
  simulate,
  voteRequest,
} from './fixtures.ts'
import { MembersByHand } from './members-by-hand.ts'

const { hasLostQuorum, hearsFromLeader, isDisturbance } = withFrozenInputs(checkQuorumModule)
const { holdsLease } = withFrozenInputs(leaseReadsModule)
const { decidePreVote } = withFrozenInputs(preVoteModule)

const BOTH: RaftFeatures = { preVote: true, checkQuorum: true, leaseReads: false }
const LEASES: RaftFeatures = { ...BOTH, leaseReads: true }
/** The simulator's members are patient for ten ticks, which take up to a tenth longer than they should. */
const ELECTION_MS = 11 * TICK_MS

function preVoteRequest(different: Partial<PreVoteRequest> = {}): PreVoteRequest {
  return { type: 'PreVoteRequest', from: 'b', to: 'a', term: 1, lastLogIndex: 0, lastLogTerm: 0, ...different }
}

/** Handing over is step 1.12, which may not be written yet; then nobody does. */
function handOver(cluster: RaftSimulator, from: MemberId, to: MemberId): void {
  try {
    cluster.transferLeadership(from, to)
  } catch (error) {
    if (!isNotImplemented(error)) throw error
  }
}

describe('asking before standing', () => {
  const story = {
    scenario: 'Follower a of term 1 has voted for c in this term. Its election timeout has passed.',
    rule: 'A pre-vote changes neither the term nor the vote.',
    source: "Ongaro's thesis §9.6",
  }

  labTest('becoming a pre-candidate changes neither term nor vote', story, () => {
    const raft = memberState({ votedFor: 'c', leader: 'c', electionElapsed: 12 })
    becomePreCandidate(raft)
    const unchanged = { term: 1, votedFor: 'c' }
    expect(raft).toMatchObject({ role: 'pre-candidate', leader: null, votes: { a: true }, ...unchanged })
    expect(raft.electionElapsed, 'ticks of the fresh timeout').toBe(0)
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
      expect(raft.outbox[0]).toMatchObject({ leadershipTransfer: false })
    },
  )

  labTest(
    'becomes a follower in the same term when a majority says no',
    {
      scenario: 'There are three voters. Both others refuse pre-candidate a of term 1. Then a yes arrives too late.',
      rule: 'A member that cannot win does not start an election: its term stays, and the leader, too.',
      source: "Ongaro's thesis §9.6",
    },
    () => {
      const raft = member({ role: 'pre-candidate', votes: { a: true }, features: BOTH })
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
        'a shorter log': decidePreVote(silent, { lastLogIndex: 3, lastLogTerm: 2 }),
        'a longer log of an older term': decidePreVote(silent, { lastLogIndex: 9, lastLogTerm: 1 }),
        'a better log, while a leader is heard': decidePreVote(led, { lastLogIndex: 9, lastLogTerm: 3 }),
      }).toEqual({
        'an equal log': true,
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
      rule: 'electionTicks counts, not the random timeout: after that time, a vote must be possible.',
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
      scenario: 'Follower a of term 1 hears from its leader c. b sends requests of terms 1 and 9.',
      rule: 'A member that hears from a leader neither answers a candidate nor adopts its term, unless the leader wants the election.',
      source: "Ongaro's thesis §4.2.3, §3.10",
    },
    () => {
      const ignores = (request: Parameters<typeof isDisturbance>[1], features: Partial<RaftFeatures>, elapsed = 3) => {
        const state = { leader: 'c', electionElapsed: elapsed, features: { ...BOTH, ...features } }
        return isDisturbance(memberState(state), request)
      }
      const vote = voteRequest({ term: 9 })
      const question = preVoteRequest({ term: 9 })
      expect({
        'a vote request': ignores(vote, {}),
        'without check-quorum': ignores(vote, { checkQuorum: false }),
        'in our own term': ignores(voteRequest({ term: 1 }), {}),
        'requested by the leader': ignores(voteRequest({ term: 9, leadershipTransfer: true }), {}),
        'when the leader has been silent': ignores(vote, {}, 10),
        'a question': ignores(question, {}),
        'a question, without pre-vote': ignores(question, { preVote: false }),
        'a question in our own term': ignores(preVoteRequest({ term: 1 }), {}),
      }).toEqual({
        'a vote request': true,
        'without check-quorum': false,
        'in our own term': false,
        'requested by the leader': false,
        'when the leader has been silent': false,
        'a question': true,
        'a question, without pre-vote': false,
        'a question in our own term': false,
      })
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
    scenario: 'A member has been the leader for 30 ticks. It knows when each voter has last answered.',
    rule: 'A leader without answers from a majority for an election timeout steps down.',
    source: "Ongaro's thesis §6.2",
  }

  labTest('counts a majority of the voters, itself included', story, () => {
    const all = ['a', 'b', 'c', 'd', 'e']
    const hasLost = (heardAt: Record<string, number>, voters = all, leaderTicks = 30) => {
      const learners = all.filter((id) => voters.length > 1 && !voters.includes(id))
      return hasLostQuorum(leaderState({ voters, learners, heardAt, leaderTicks, features: BOTH }))
    }
    expect({
      'all have answered': hasLost({ b: 30, c: 29, d: 30, e: 28 }),
      'two of four, 9 ticks ago': hasLost({ b: 21, c: 21 }),
      'two of four, one 10 ticks ago': hasLost({ b: 30, c: 20 }),
      'one of four': hasLost({ b: 30 }),
      'nobody yet, 9 ticks as leader': hasLost({}, undefined, 9),
      'nobody yet, 10 ticks as leader': hasLost({}, undefined, 10),
      'both learners, and no voter': hasLost({ d: 30, e: 30 }, ['a', 'b', 'c']),
      alone: hasLost({}, ['a']),
    }).toEqual({
      'all have answered': false,
      'two of four, 9 ticks ago': false,
      'two of four, one 10 ticks ago': true,
      'one of four': true,
      'nobody yet, 9 ticks as leader': false,
      'nobody yet, 10 ticks as leader': true,
      'both learners, and no voter': true,
      alone: false,
    })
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

describe('in a cluster', () => {
  const settled = (members: number, seed: number, features = BOTH) => {
    const cluster = simulate({ members, seed, features })
    cluster.runUntil(() => cluster.leader() !== undefined, 5000)
    cluster.run(300)
    return cluster
  }

  labTest(
    'a member that was cut off returns, and the leader stays',
    {
      scenario:
        'One of five members is cut off for three seconds, many election timeouts, and returns. Commands arrive all the time.',
      rule: 'The leader and the term do not change.',
      source: "Ongaro's thesis §9.6",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(5, number)
        const leader = cluster.leader()!
        const { term } = cluster.status(leader)!
        const lost = cluster.random.pick(cluster.ids.filter((id) => id !== leader))
        cluster.partition(cluster.ids.filter((id) => id !== lost))
        for (let second = 0; second < 3; second++) {
          cluster.propose(leader, String(second))
          cluster.run(1000)
        }
        expect(cluster.status(lost)!.term, `term of ${lost} while it is cut off, seed ${number}`).toBe(term)
        cluster.heal()
        cluster.run(1000)
        const states = cluster.ids.map((id) => `${cluster.status(id)!.leader} ${cluster.status(id)!.term}`)
        expect(new Set(states), `leader and term that each knows, seed ${number}`).toEqual(
          new Set([`${leader} ${term}`]),
        )
        expect(cluster.applied(lost), `what ${lost} has applied, seed ${number}`).toEqual(['0', '1', '2'])
      }
    },
  )

  labTest(
    'a leader with only a minority steps down within an election timeout',
    {
      scenario: 'The leader and one follower are separated from the other three.',
      rule: 'A leader that cannot reach a majority steps down after an election timeout.',
      source: "Ongaro's thesis §6.2",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(5, number)
        const old = cluster.leader()!
        const others = cluster.ids.filter((id) => id !== old)
        cluster.partition([old, others[0]!], others.slice(1))
        const isOver = () => cluster.status(old)!.role !== 'leader'
        // Answers that were under way when the wire broke are lost; heartbeats go out every second tick.
        cluster.runUntil(isOver, ELECTION_MS + 3 * TICK_MS)
        const { role } = cluster.status(old)!
        expect(role, `role of ${old} after an election timeout alone with ${others[0]}, seed ${number}`).toBe(
          'follower',
        )
        cluster.run(2000)
        const leader = cluster.leader()
        expect(others.slice(1), `where the new leader is, seed ${number}`).toContain(leader)
      }
    },
  )

  labTest(
    'a leader that receives no answers steps down',
    {
      scenario:
        'All messages to the leader are lost. Its heartbeats still reach the followers, and so they elect no other leader.',
      rule: 'The leader gets no answers and steps down. Its heartbeats end, and the others elect a new leader.',
      source: "Ongaro's thesis §6.2",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(3, number)
        const old = cluster.leader()!
        const others = cluster.ids.filter((id) => id !== old)
        for (const id of others) cluster.cut(id, old)
        cluster.run(2000)
        const leader = cluster.leader()
        expect(others, `where the leader is two seconds later, seed ${number}`).toContain(leader)
        cluster.propose(leader!, 'x')
        cluster.run(200)
        expect(cluster.applied(leader!), `what it has decided, seed ${number}`).toEqual(['x'])
      }
    },
  )

  labTest(
    'one broken connection does not replace the leader',
    {
      scenario:
        'The leader and one follower cannot reach each other. The third member reaches both. The follower would start one election after the other.',
      rule: 'A member that hears from the leader votes for nobody else. The leader and its term stay.',
      source: "Ongaro's thesis §4.2.3",
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(3, number)
        const leader = cluster.leader()!
        const { term } = cluster.status(leader)!
        const [deaf, between] = cluster.ids.filter((id) => id !== leader)
        cluster.partition([leader, between!], [between!, deaf!])
        cluster.run(5000)
        expect(cluster.status(leader), `seed ${number}`).toMatchObject({ role: 'leader', term })
        expect(cluster.status(between!), `seed ${number}`).toMatchObject({ leader, term })
      }
    },
  )

  labTest(
    'a member with a newer term can join again',
    {
      scenario: 'A member returns with term 50 on its disk. The others have a much older term and ignore its requests.',
      rule: 'It refuses the messages of the leader, and its answers contain term 50. The leader steps down, and all members continue in a newer term.',
      source: 'etcd-io/raft raft.go, Step, MsgApp of a lower term with checkQuorum',
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const cluster = settled(3, number)
        const stuck = cluster.random.pick(cluster.ids.filter((id) => id !== cluster.leader()))
        cluster.crash(stuck)
        cluster.setDisk(stuck, { term: 50, votedFor: null, commitIndex: 0 }, [])
        cluster.restart(stuck)
        cluster.run(2000)
        const leader = cluster.leader()!
        expect(cluster.status(leader)!.term, `the term, seed ${number}`).toBeGreaterThan(50)
        cluster.propose(leader, 'together')
        cluster.run(300)
        expect(cluster.applied(stuck), `what ${stuck} has applied, seed ${number}`).toEqual(['together'])
      }
    },
  )

  labTest(
    'a cluster with a majority always elects a leader',
    {
      scenario:
        'For two seconds, members crash, messages get lost, and connections break in one or both directions. Then everything works again, but one member may stay down.',
      rule: 'Neither feature may prevent a connected majority from electing a leader.',
      source: 'Ongaro\'s thesis §9.6, "liveness"',
    },
    ({ seed }) => {
      for (const number of seeds(25)) {
        seed(number)
        const faults = { loss: 0.1, duplication: 0.1, maxDelayMs: 30, crash: 0.005 }
        const cluster = simulate({ members: number % 2 === 0 ? 3 : 5, seed: number, faults, features: BOTH })
        const { random, ids } = cluster
        for (let round = 0; round < 20; round++) {
          if (random.chance(0.3)) cluster.cut(random.pick(ids), random.pick(ids))
          if (random.chance(0.2)) cluster.partition([random.pick(ids), random.pick(ids)], [random.pick(ids), ...ids])
          if (random.chance(0.3)) cluster.heal()
          cluster.propose(random.pick(ids), String(round))
          cluster.run(random.below(200))
        }
        cluster.faults = { ...cluster.faults, loss: 0, crash: 0 }
        cluster.heal()
        cluster.run(500)
        for (const id of ids) cluster.restart(id)
        if (random.chance(0.5)) cluster.crash(random.pick(ids))
        cluster.run(1500)
        const leader = cluster.leader()
        expect(leader, `the leader, two seconds after all is well, seed ${number}`).not.toBe(undefined)
        cluster.propose(leader!, 'last')
        cluster.run(300)
        expect(cluster.applied(leader!).at(-1), `what is decided last, seed ${number}`).toBe('last')
      }
    },
  )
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
  const answered = (rounds: Record<string, number>) =>
    Object.fromEntries(
      Object.entries(progressOf({ a: [2, 3], b: [2, 3], c: [2, 3] })).map(([id, progress]) => [
        id,
        { ...progress, readRound: rounds[id] ?? 7 },
      ]),
    )

  labTest(
    'a lease begins when the heartbeat was sent that a majority has answered',
    {
      scenario:
        'a has been the leader for 20 ticks. It sent rounds 5, 6 and 7 at ticks 9, 12 and 19. electionTicks is 10.',
      rule: 'A follower that has received the heartbeat votes for nobody else for an election timeout. The lease is one tick shorter, because ticks are rounded.',
      source: "Ongaro's thesis §6.4.1",
    },
    () => {
      const { a } = answered({})
      const byLearners = { d: a!, e: a! }
      const holds = (b: number, c: number, different: Parameters<typeof leaderState>[0] = {}) =>
        holdsLease(leaderState({ ...inLease, progress: answered({ b, c }), ...different }))
      expect({
        'round 7 is answered': holds(7, 5),
        'round 6 is answered, 8 ticks old': holds(6, 0),
        'round 6, 9 ticks old': holds(6, 0, { leaderTicks: 21 }),
        'round 5, 11 ticks old': holds(5, 5),
        'none is': holds(0, 0),
        'round 7 is, but the office was offered': holds(7, 7, { hasSentTimeoutNow: true }),
        'only learners have answered': holds(0, 0, {
          learners: ['d', 'e'],
          progress: { ...answered({ b: 0, c: 0 }), ...byLearners },
        }),
      }).toEqual({
        'round 7 is answered': true,
        'round 6 is answered, 8 ticks old': true,
        'round 6, 9 ticks old': false,
        'round 5, 11 ticks old': false,
        'none is': false,
        'round 7 is, but the office was offered': false,
        'only learners have answered': false,
      })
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
      const raft = new Raft(leaderState({ ...inLease, progress: answered({}) }))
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
        const decided = cluster.get(leader).status().commitIndex
        return cluster.reads('a').map(({ index }) => (index < decided ? 'stale' : 'fresh'))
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

  labTest(
    'with equal clocks, every read sees all earlier writes',
    {
      scenario:
        'Members use lease reads. They crash, and the network is bad. Each read is compared with the entries that were committed when it began.',
      rule: 'Linearizability: a read that begins after a write was confirmed sees this write.',
      source: "Ongaro's thesis §6.4.1",
    },
    ({ seed }) => {
      let served = 0
      const numbers = seeds(15)
      for (const number of numbers) {
        seed(number)
        const faults = { loss: 0.05, duplication: 0.1, maxDelayMs: 30, crash: 0.002 }
        const cluster = simulate({ members: 3, seed: number, faults, features: LEASES })
        const { random, ids } = cluster
        const decidedWhenAsked = new Map<string, number>()
        for (let round = 0; round < 60; round++) {
          cluster.propose(random.pick(ids), String(round))
          if (random.chance(0.1)) cluster.partition([random.pick(ids)], ids)
          if (random.chance(0.1)) handOver(cluster, random.pick(ids), random.pick(ids))
          if (random.chance(0.3)) cluster.heal()
          for (const id of ids) {
            const context = `read ${round} ${id}`
            decidedWhenAsked.set(context, cluster.judge.committed.length)
            cluster.read(id, context)
          }
          cluster.run(random.below(120))
          for (const { context, index } of ids.flatMap((id) => cluster.reads(id))) {
            served++
            const decided = decidedWhenAsked.get(context)!
            // `expect` is slow, and there are tens of thousands of reads.
            if (index >= decided) continue
            expect(index, `index of ${context}, seed ${number}`).toBeGreaterThanOrEqual(decided)
          }
        }
      }
      expect(served / numbers.length, 'reads served in a run, on average').toBeGreaterThan(20)
    },
  )
})
