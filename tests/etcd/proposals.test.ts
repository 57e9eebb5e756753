/**
 * The given code around proposals in a member, with ticks from the test.
 */
import { describe, expect } from 'vitest'
import { decodeCommand, encodeCommand, type Request } from '#etcd/given/server/command.ts'
import { Proposals } from '#etcd/given/server/proposals.ts'
import { deleteRequest, putRequest, rangeRequest, txnRequest } from '#testing/etcd-requests.ts'
import { labTest } from '#testing/lab-test.ts'

const put = (key: string): Request => ({ put: putRequest(key, '') })

/** Proposals of a member that may or may not know a leader; what it hands over is kept. */
function member(timeoutTicks = 10) {
  const handedOver: string[] = []
  const surroundings = { hasLeader: true, term: 1 }
  const handOver = (data: string) => surroundings.hasLeader && handedOver.push(data) > 0
  const leaderTerm = () => (surroundings.hasLeader ? surroundings.term : undefined)
  const proposals = new Proposals({ handOver, leaderTerm, timeoutTicks, lostTicks: 2 })
  return { proposals, handedOver, surroundings }
}

const answerTo = (proposal: Promise<unknown>) =>
  proposal.then(
    () => 'done',
    ({ message }) => message,
  )

describe('proposals', () => {
  labTest(
    'a client gets an error at the timeout, and not earlier',
    {
      scenario:
        'One write is proposed, and another one five ticks later. Nothing is committed, and the timeout is ten ticks.',
      rule: 'Every request is answered in bounded time. Its outcome stays unknown.',
      source: 'etcd server/etcdserver/v3_server.go, processInternalRaftRequestOnce',
    },
    async () => {
      const { proposals } = member(10)
      const told: string[] = []
      const propose = (name: string) =>
        void answerTo(proposals.propose(put(name))).then((answer) => told.push(`${name}: ${answer}`))
      const tick = async (count: number) => {
        for (let i = 0; i < count; i++) proposals.tick()
        await Promise.resolve()
          .then(() => {})
          .then(() => {})
      }
      propose('first')
      await tick(5)
      propose('second')
      await tick(4)
      expect(told, 'after nine ticks').toEqual([])
      await tick(1)
      expect(told, 'after ten ticks').toEqual(['first: etcdserver: request timed out'])
      await tick(5)
      expect(told, 'after fifteen').toHaveLength(2)
    },
  )

  labTest(
    'waiting commands are sent to a new leader once, and again only if they were never sent',
    {
      scenario: 'A write arrives while there is no leader. Then there is one, but the connection to it is lost.',
      rule: 'A command that was sent may be committed at any later time, so it must not be proposed again.',
      source: 'etcd server/etcdserver/v3_server.go, processInternalRaftRequestOnce',
    },
    () => {
      const { proposals, handedOver, surroundings } = member()
      surroundings.hasLeader = false
      void answerTo(proposals.propose(put('a')))
      proposals.tick()
      expect(handedOver, 'while there is no leader').toEqual([])
      surroundings.hasLeader = true
      proposals.tick()
      proposals.tick()
      expect(handedOver, 'two ticks after there is one').toHaveLength(1)
      proposals.takeBack(handedOver)
      proposals.tick()
      expect(handedOver, 'after it was taken back').toHaveLength(2)
      expect(handedOver[1]).toBe(handedOver[0])
    },
  )

  labTest(
    'a client gets an error soon after the leader that had its write was replaced',
    {
      scenario:
        'The leader of term 1 gets a write and hangs. For a while there is no leader, then one of term 2, which gets another write.',
      rule: 'A write of the old leader is committed soon after the new term begins, or most likely never. This is not known, so it is not proposed again.',
      source: 'etcd server/etcdserver/v3_server.go, parseProposeCtxErr (ErrTimeoutDueToLeaderFail)',
    },
    async () => {
      const { proposals, handedOver, surroundings } = member(100)
      const first = answerTo(proposals.propose(put('first')))
      surroundings.hasLeader = false
      for (let i = 0; i < 10; i++) proposals.tick()
      Object.assign(surroundings, { hasLeader: true, term: 2 })
      const second = answerTo(proposals.propose(put('second')))
      for (let i = 0; i < 3; i++) proposals.tick()
      expect(await first).toBe('etcdserver: request timed out, possibly due to previous leader failure')
      expect(handedOver, 'each once').toHaveLength(2)
      proposals.settle(handedOver[1]!, { result: { ok: true, response: {} }, revision: 2 })
      expect(await second).toBe('done')
    },
  )

  labTest(
    'a member finds its own command in the log, with the same content as all others',
    {
      scenario: 'Two members propose the same put. Both members get both committed commands.',
      rule: 'All members must apply the same commands. A command that was kept in memory must be equal to the one in the log.',
      source: 'Raft §2, "replicated state machines"',
    },
    async () => {
      const one = member()
      const other = member()
      const answer = answerTo(one.proposals.propose(put('a')))
      void answerTo(other.proposals.propose(put('a')))
      const ours = one.handedOver[0]!
      const theirs = other.handedOver[0]!
      expect(one.proposals.commandOf(ours)).toEqual(decodeCommand(ours))
      expect(one.proposals.commandOf(theirs), "the other member's").toBeUndefined()
      const outcome = { result: { ok: true, response: {} }, revision: 2 } as const
      one.proposals.settle(theirs, outcome)
      one.proposals.settle(ours, outcome)
      expect(await answer).toBe('done')
      expect(one.proposals.commandOf(ours), 'once it is answered').toBeUndefined()
    },
  )

  labTest(
    'every request is the same after it was written to the log and read again',
    {
      scenario: 'Each kind of request is encoded as a command, and decoded.',
      rule: 'The member that proposed a command applies the one in memory. A member that restarts applies the decoded one.',
      source: 'etcd api/etcdserverpb/raft_internal.proto',
    },
    () => {
      const deletion = deleteRequest('\0\xff', { rangeEnd: '\0', prevKv: true })
      const read = rangeRequest({ key: 'a', sortTarget: 'VALUE', sortOrder: 'DESCEND' })
      const inner = txnRequest({ success: [{ requestDeleteRange: deletion }], failure: [{ requestRange: read }] })
      const requests: Request[] = [
        { put: putRequest('\x80', '\0', { lease: '9223372036854775807', ignoreLease: true }) },
        { deleteRange: deletion },
        { txn: { ...inner, failure: [{ requestTxn: inner }] } },
        { leaseGrant: { ID: '-1', TTL: 9_000_000_000 } },
        { leaseRevoke: { ID: '1' } },
      ]
      for (const request of requests) {
        const command = { id: 'x', ...request }
        expect(decodeCommand(encodeCommand(command))).toEqual(command)
      }
    },
  )
})
