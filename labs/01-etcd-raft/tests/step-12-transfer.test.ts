import { describe, expect } from 'vitest'
import { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftFeatures } from '#etcd/given/raft/state.ts'
import { continueTransfer, handleTimeoutNow, tickTransfer, transferLeadership } from '#etcd/raft/transfer.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import {
  appendRequest,
  appendResponse,
  leaderState,
  member,
  memberState,
  onlyMessage,
  progressOf,
  snapshotOf,
} from './fixtures.ts'
import { MembersByHand } from './members-by-hand.ts'

const FEATURES: RaftFeatures = { preVote: true, checkQuorum: true, leaseReads: false }
/** Leader a of three, with two entries; b has both, c only the first. */
const led = () => ({ log: '1:x 2:y', progress: progressOf({ a: [2, 3], b: [2, 3], c: [1, 3] }) })
const timeoutNow = { type: 'TimeoutNow', from: 'b', to: 'a', term: 1 } as const

describe('beginning a transfer', () => {
  labTest(
    'sends TimeoutNow immediately if the transferee has the whole log',
    {
      scenario: 'Leader a transfers its leadership to b, which has the whole log.',
      rule: 'A transferee with the whole log can win an election immediately.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      const raft = leaderState({ ...led(), transferElapsed: 5 })
      const hasBegun = transferLeadership(raft, 'b')
      expect(raft.outbox, 'messages').toEqual([{ type: 'TimeoutNow', from: 'a', to: 'b', term: 2 }])
      noteRule('A transfer stores its transferee, begins with 0 ticks, and returns true. The leader still leads.')
      expect(raft).toMatchObject({ role: 'leader', transferee: 'b', transferElapsed: 0 })
      expect(hasBegun, 'the result').toBe(true)
      noteRule('hasSentTimeoutNow says that a TimeoutNow was sent in this term.')
      expect(raft.hasSentTimeoutNow, 'hasSentTimeoutNow').toBe(true)
    },
  )

  labTest(
    'first brings the transferee up to date',
    {
      scenario:
        'Leader a transfers its leadership to c, which lacks the last entry. Its answers arrive one after the other.',
      rule: 'The transferee starts its election as soon as no voter would refuse it, and the transfer waits for no heartbeat.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      const raft = new Raft(leaderState(led()))
      raft.transferLeadership('c')
      expect(raft.inspect(), 'before any answer').toMatchObject({
        transferee: 'c',
        hasSentTimeoutNow: false,
        mustAnnounce: true,
      })
      const told = () => raft.ready().messages.filter(({ type }) => type === 'TimeoutNow')
      expect(told(), 'told before any answer').toEqual([])
      raft.step(appendResponse({ from: 'c', matchIndex: 1 }))
      raft.step(appendResponse({ from: 'b', matchIndex: 2 }))
      expect(told(), 'told with c’s log still too short').toEqual([])
      raft.step(appendResponse({ from: 'c', matchIndex: 2 }))
      expect(
        told().map(({ to }) => to),
        'told when c has it all',
      ).toEqual(['c'])
    },
  )

  labTest(
    'compares the transferee’s log with the end of its own',
    {
      scenario:
        'Leader a has a snapshot up to index 10, and entries 11 and 12. Entry 12 is neither committed nor on its disk yet. The transferee is b.',
      rule: 'TimeoutNow is sent as soon as no voter would refuse the transferee because of its log. The leader is a voter, too.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      for (const matchIndex of [11, 12]) {
        noteInput({ 'matchIndex of b': matchIndex })
        const progress = progressOf({ a: [11, 13], b: [matchIndex, 13], c: [11, 13] })
        const situation = { snapshot: snapshotOf(10, 1), log: '2:x 2:y', commitIndex: 11, stableIndex: 11 }
        const raft = leaderState({ ...situation, progress, transferee: 'b' })
        continueTransfer(raft)
        expect(
          raft.outbox.map(({ type }) => type),
          'messages',
        ).toEqual(matchIndex === 12 ? ['TimeoutNow'] : [])
      }
    },
  )

  labTest(
    'only a leader can, and only to another voter',
    {
      scenario:
        'The voters are a, b and c, and d is a learner. Leader a receives transfers to different members. A follower receives one, too.',
      rule: 'Only a leader can start a transfer, and only to another voter. Otherwise, the result is false, and nothing changes.',
      source: 'etcd-io/raft raft.go, MsgTransferLeader',
    },
    () => {
      const verdict = (to: string, role: 'leader' | 'follower' = 'leader') => {
        const raft = leaderState({ ...led(), learners: ['d'], role })
        raft.progress.d = { ...raft.progress.b! }
        return `${transferLeadership(raft, to)}, transferee ${raft.transferee}`
      }
      expect({
        'another voter': verdict('b'),
        itself: verdict('a'),
        'a learner': verdict('d'),
        'nobody known': verdict('x'),
        'by a follower': verdict('b', 'follower'),
      }).toEqual({
        'another voter': 'true, transferee b',
        itself: 'false, transferee null',
        'a learner': 'false, transferee null',
        'nobody known': 'false, transferee null',
        'by a follower': 'false, transferee null',
      })
      noteScenario('While a transfer to c is running, one to x is requested. x is no member.')
      const running = leaderState({ ...led(), transferee: 'c', transferElapsed: 6 })
      transferLeadership(running, 'x')
      expect(running).toMatchObject({ transferee: 'c', transferElapsed: 6, mustAnnounce: false, outbox: [] })
    },
  )

  labTest(
    'a second transfer replaces the first; the same one again changes nothing',
    {
      scenario: 'A transfer to c began 6 ticks ago. The same transfer is requested again, then one to b.',
      rule: 'The last request counts. The same request again does not extend the time.',
      source: 'etcd-io/raft raft.go, MsgTransferLeader',
    },
    () => {
      const raft = leaderState({ ...led(), transferee: 'c', transferElapsed: 6 })
      expect(transferLeadership(raft, 'c')).toBe(true)
      expect(raft, 'asked again').toMatchObject({ transferee: 'c', transferElapsed: 6, outbox: [] })
      expect(transferLeadership(raft, 'b')).toBe(true)
      expect(raft, 'asked for another').toMatchObject({ transferee: 'b', transferElapsed: 0 })
      expect(onlyMessage(raft.outbox, 'TimeoutNow').to).toBe('b')
    },
  )

  labTest(
    'sends TimeoutNow again, because it may have got lost',
    {
      scenario:
        'b has the whole log, and the leader has sent it TimeoutNow. But b answers a later heartbeat, so the message may be lost. c answers, too.',
      rule: 'A lost TimeoutNow must not make the transfer fail.',
      source: 'etcd-io/raft raft.go, MsgAppResp',
    },
    () => {
      const raft = new Raft(leaderState({ ...led(), transferee: 'b', hasSentTimeoutNow: true }))
      raft.step(appendResponse({ from: 'b', matchIndex: 2 }))
      raft.step(appendResponse({ from: 'c', matchIndex: 2 }))
      expect(onlyMessage(raft.ready().messages, 'TimeoutNow').to).toBe('b')
    },
  )
})

describe('during a transfer', () => {
  labTest(
    'the leader refuses commands of its own clients',
    {
      scenario: 'During a transfer to c, a client sends a command. Later the transfer ends without success.',
      rule: 'With new entries, the transferee would never have the whole log. The client tries again later.',
      source: "Ongaro's thesis §3.10; etcd-io/raft ErrProposalDropped",
    },
    () => {
      const raft = new Raft(leaderState(led()))
      raft.transferLeadership('c')
      expect(raft.propose('z'), 'during the transfer').toBe(false)
      expect(raft.status().lastIndex, 'last entry').toBe(2)
      for (let tick = 0; tick < 10; tick++) raft.tick()
      expect(raft.propose('z'), 'after it').toBe(true)
    },
  )

  labTest(
    'ends after an election timeout',
    {
      scenario: 'The transferee does not take over. electionTicks is 10.',
      rule: 'If there is no new leader after electionTicks ticks, the transfer ends, and the old leader continues.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      const raft = leaderState({ ...led(), transferee: 'c', electionTimeout: 17 })
      for (let tick = 0; tick < 9; tick++) tickTransfer(raft)
      expect(raft, 'after 9 ticks').toMatchObject({ transferee: 'c', transferElapsed: 9 })
      tickTransfer(raft)
      expect(raft, 'after 10').toMatchObject({ transferee: null, role: 'leader', term: 2 })
    },
  )

  labTest(
    'a transferee that was told to take over may still do so later',
    {
      scenario:
        'The leader has sent TimeoutNow to b. Then the transfer ends without success, or is replaced by one to c, which lacks an entry.',
      rule: 'The message to b may still arrive, so b can win an election at any time. hasSentTimeoutNow stays true as long as this leader leads: until then, it must not answer reads with its lease.',
      source: "Ongaro's thesis §6.4.1",
    },
    () => {
      const told = () => leaderState({ ...led(), transferee: 'b', hasSentTimeoutNow: true })
      const ended = told()
      const replaced = told()
      for (let tick = 0; tick < 10; tick++) tickTransfer(ended)
      transferLeadership(replaced, 'c')
      expect(ended, 'after the transfer has ended').toMatchObject({ transferee: null, hasSentTimeoutNow: true })
      expect(replaced, 'after it was replaced').toMatchObject({ transferee: 'c', hasSentTimeoutNow: true })
    },
  )

  labTest(
    'commands from followers wait, and go to the next leader',
    {
      scenario: 'During a transfer, b forwards a command. Once the transfer fails, and once c becomes the leader.',
      rule: 'The follower does not know about the transfer and does not send the command again, so it must not get lost.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      const asked = () => {
        const raft = new Raft(leaderState({ ...led(), voters: ['a', 'b', 'c'] }))
        raft.transferLeadership('c')
        raft.step({ type: 'ProposeRequest', from: 'b', to: 'a', term: 2, commands: ['z'] })
        raft.ready()
        expect(raft.status().lastIndex, 'last entry during the transfer').toBe(2)
        return raft
      }
      const goesOn = asked()
      for (let tick = 0; tick < 10; tick++) goesOn.tick()
      expect(
        goesOn
          .ready()
          .entries.map(({ data }) => data)
          .at(-1),
        'what the same leader appends',
      ).toBe('z')

      const hasLeft = asked()
      hasLeft.step(appendRequest({ from: 'c', term: 3, prevLogIndex: 2, prevLogTerm: 2 }))
      const passedOn = onlyMessage(hasLeft.ready().messages, 'ProposeRequest')
      expect(passedOn, 'what the new leader gets').toMatchObject({ to: 'c', term: 3, commands: ['z'] })
    },
  )
})

describe('receiving TimeoutNow', () => {
  labTest(
    'starts an election immediately, without a pre-vote',
    {
      scenario: 'Follower a has pre-vote and check-quorum, and hears from its leader b. Then b sends TimeoutNow.',
      rule: 'The leader wants this election. So there is no timeout and no pre-vote, and leadershipTransfer tells the others to vote although they hear from a leader.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      const raft = member({ leader: 'b', features: FEATURES, log: '1:x' })
      raft.step(timeoutNow)
      expect(raft.status()).toMatchObject({ role: 'candidate', term: 2 })
      const requests = raft.ready().messages
      const request = { type: 'VoteRequest', term: 2, lastLogIndex: 1, lastLogTerm: 1, leadershipTransfer: true }
      expect(requests).toMatchObject([
        { ...request, to: 'b' },
        { ...request, to: 'c' },
      ])
    },
  )

  labTest(
    'does nothing on a member that is no voter',
    {
      scenario: 'A learner, a removed member and two voters receive TimeoutNow.',
      rule: 'Every voter can become the leader, and no other member can.',
      source: 'etcd-io/raft raft.go, hup, promotable',
    },
    () => {
      const outcome = (situation: Parameters<typeof memberState>[0]) => {
        const raft = memberState(situation)
        handleTimeoutNow(raft)
        return `${raft.role} of term ${raft.term}`
      }
      expect({
        'a learner': outcome({ voters: ['b', 'c'], learners: ['a'] }),
        'one that was removed': outcome({ voters: ['b', 'c'] }),
        'a voter that is a pre-candidate': outcome({ role: 'pre-candidate', votes: { a: true } }),
        'a voter': outcome({ leader: 'b' }),
      }).toEqual({
        'a learner': 'follower of term 1',
        'one that was removed': 'follower of term 1',
        'a voter that is a pre-candidate': 'candidate of term 2',
        'a voter': 'candidate of term 2',
      })
    },
  )

  labTest(
    'does nothing if the message is of an older term',
    {
      scenario: 'A TimeoutNow of term 1 arrives in term 4.',
      rule: 'Messages of an older term are ignored.',
      source: 'Raft §5.1',
    },
    () => {
      const raft = member({ term: 4, leader: 'c', features: FEATURES })
      raft.step(timeoutNow)
      expect(raft.inspect()).toMatchObject({ role: 'follower', term: 4, leader: 'c', outbox: [] })
    },
  )
})

describe('in a cluster', () => {
  labTest(
    'a transfer needs no election timeout',
    {
      scenario:
        'Three members have pre-vote and check-quorum. The leader transfers its leadership, and no tick passes.',
      rule: 'A transfer needs one TimeoutNow and one round of votes.',
      source: "Ongaro's thesis §3.10",
    },
    () => {
      const cluster = new MembersByHand(['a', 'b', 'c'], FEATURES)
      cluster.get('a').campaign()
      cluster.tick('a', 'a')
      const { term } = cluster.get('a').status()
      expect(cluster.get('a').transferLeadership('c')).toBe(true)
      cluster.settle()
      const roles = ['a', 'b', 'c'].map(
        (id) => `${id} ${cluster.get(id).status().role} ${cluster.get(id).status().term}`,
      )
      expect(roles).toEqual([`a follower ${term + 1}`, `b follower ${term + 1}`, `c leader ${term + 1}`])
      expect(cluster.get('b').status().leader, 'whom b follows').toBe('c')
    },
  )
})
