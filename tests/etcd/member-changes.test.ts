/**
 * Forwarding of member changes to the leader, and of the answer back: given code, on virtual time.
 */
import { describe, expect } from 'vitest'
import type { MemberChange } from '#etcd/given/server/command.ts'
import { MemberChanges, type MemberChangesOptions } from '#etcd/given/server/member-changes.ts'
import { Membership } from '#etcd/given/server/membership.ts'
import { decodePeerFrame, encodePeerFrame } from '#etcd/given/transport/wire.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { labTest } from '#testing/lab-test.ts'

const TIMEOUT_MS = 5000
const addLearner: MemberChange = { kind: 'Add', ID: '9', peerURLs: ['http://127.0.0.1:9'], isLearner: true }

/** Members a and b of a cluster, of which a leads; what they send each other crosses the wire in its byte form. */
class Pair {
  readonly clock = new VirtualClock()
  leader: 'a' | 'b' | null = 'a'
  mayChange = true
  /** Messages from this member are lost. */
  silent: 'a' | 'b' | undefined
  /** The proposals to Raft, in order. */
  readonly proposed: string[] = []
  readonly members = new Membership([{ id: '1', name: 'a', peerURLs: ['http://127.0.0.1:1'] }])
  readonly #parts = { a: this.#part('a'), b: this.#part('b') }

  change(asked: 'a' | 'b', change: MemberChange): Promise<unknown> {
    return this.#parts[asked].change(change).then(
      (members) => members.map(({ ID }) => ID),
      (error) => `${error.code ?? error.name}: ${error.message}`,
    )
  }

  #part(self: 'a' | 'b'): MemberChanges {
    const pair = this
    const options: MemberChangesOptions = {
      members: this.members,
      selfId: self,
      isConnected: () => true,
      hasCaughtUp: () => true,
      isLeader: () => this.leader === self,
      leader: () => this.leader,
      mayChange: () => this.mayChange,
      async propose(change, request) {
        pair.proposed.push(`${change.kind} ${change.member}`)
        pair.members.apply(request.memberChange!)
        return { response: { members: pair.members.list() }, revision: 1 }
      },
      send(to, frame) {
        if (pair.silent !== self) pair.#parts[to as 'a' | 'b'].receive(self, decodePeerFrame(encodePeerFrame(frame)))
        return true
      },
      clock: this.clock,
      log: silentLog,
      timeoutMs: TIMEOUT_MS,
    }
    return new MemberChanges(options)
  }
}

describe('a change of the members', () => {
  labTest(
    'is checked and proposed by the leader, whichever member gets the request',
    {
      scenario: 'b, a follower, gets the request to add a learner, twice.',
      rule: 'A follower forwards the change, and returns the answer of the leader: the members, or the same error.',
      source: 'etcd server/etcdserver/server.go, PromoteMember',
    },
    async () => {
      const pair = new Pair()
      expect(await pair.change('b', addLearner), 'the members after it').toEqual(['1', '9'])
      expect(pair.proposed).toEqual(['AddLearner 9'])
      expect(await pair.change('b', addLearner)).toBe('FAILED_PRECONDITION: etcdserver: member ID already exist')
      expect(pair.proposed, 'after the second time').toHaveLength(1)
    },
  )

  labTest(
    'waits for a leader and for the change before it, and is then checked again',
    {
      scenario:
        'There is no leader. Then a is the leader, but has an unfinished change. When that is applied, the same learner exists already.',
      rule: 'A change that was possible at first may be impossible later.',
      source: "Ongaro's thesis §4.1",
    },
    async () => {
      const pair = new Pair()
      pair.leader = null
      pair.mayChange = false
      const answer = pair.change('b', addLearner)
      await pair.clock.advanceAsync(500)
      pair.leader = 'a'
      await pair.clock.advanceAsync(500)
      expect(pair.proposed, 'while another change is under way').toEqual([])
      pair.members.apply(addLearner)
      pair.mayChange = true
      await pair.clock.advanceAsync(500)
      expect(await answer).toBe('FAILED_PRECONDITION: etcdserver: member ID already exist')
      expect(pair.proposed).toEqual([])
    },
  )

  labTest(
    'ends in bounded time',
    {
      scenario: 'There is no leader; or a is the leader and may not start the change; or the answer of a is lost.',
      rule: 'A client gets an answer within the request timeout. Then it must check whether the change was made.',
      source: 'etcd server/etcdserver/v3_server.go, request timeout',
    },
    async () => {
      const timedOut = 'UNAVAILABLE: etcdserver: request timed out'
      const answerWhen = async (asked: 'a' | 'b', situation: (pair: Pair) => void) => {
        const pair = new Pair()
        situation(pair)
        const answer = pair.change(asked, addLearner)
        await pair.clock.advanceAsync(2 * TIMEOUT_MS)
        return answer
      }
      expect({
        'nobody leads': await answerWhen('b', (pair) => {
          pair.leader = null
        }),
        'the leader may not begin': await answerWhen('a', (pair) => {
          pair.mayChange = false
        }),
        'the answer is lost': await answerWhen('b', (pair) => {
          pair.silent = 'a'
        }),
      }).toEqual({
        'nobody leads': timedOut,
        'the leader may not begin': timedOut,
        'the answer is lost': timedOut,
      })
    },
  )
})
