/** Given code keeps what the steps of lab 1 promise to the functions that learners write, whatever their design is. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import { MvccStore } from '#etcd/given/mvcc/store.ts'
import type { Conflict, MembershipChange } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { LeaseKeeper } from '#etcd/given/server/lease-keeper.ts'
import { Lessor } from '#etcd/lease/lessor.ts'
import { nextKeyValue } from '#etcd/mvcc/versions.ts'
import { nextIndexAfterConflict } from '#etcd/raft/log.ts'
import { applyChange } from '#etcd/raft/membership.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { putRequest } from '#testing/etcd-requests.ts'
import { leaderState, progressAt, progressOf, settle, snapshotOf } from '../../labs/01-etcd-raft/tests/fixtures.ts'

vi.mock('#etcd/mvcc/versions.ts', { spy: true })
vi.mock('#etcd/raft/log.ts', { spy: true })
vi.mock('#etcd/raft/membership.ts', { spy: true })
afterEach(() => vi.resetAllMocks())

describe('a conflict that begins before the log of the leader', () => {
  /** The leader has a snapshot up to entry 10 of term 2, and the entries 11 and 12 of the terms 3 and 5. */
  function answerTo(conflict: Conflict) {
    const progress = { ...progressOf({ a: [12, 13], c: [12, 13] }), b: progressAt({ mode: 'probe', nextIndex: 13 }) }
    const raft = new Raft(leaderState({ term: 5, snapshot: snapshotOf(10, 2), log: '3:x 5:y', progress }))
    const refusal = { accepted: false, matchIndex: 0, rejectedIndex: 12, conflict, readRound: 0 }
    raft.step({ type: 'AppendResponse', from: 'b', to: 'a', term: 5, ...refusal })
    return settle(raft).flatMap(({ messages }) => messages.filter(({ to }) => to === 'b'))
  }

  it.each([
    ['of a short log', { index: 3, term: 0 }, { type: 'InstallSnapshot' }],
    ['in an old term', { index: 3, term: 1 }, { type: 'InstallSnapshot' }],
    ['in a term that the leader has never seen', { index: 3, term: 4 }, { type: 'InstallSnapshot' }],
    ['in the term of the snapshot', { index: 3, term: 2 }, { type: 'AppendRequest', prevLogIndex: 10 }],
    ['in a term that the log has', { index: 3, term: 3 }, { type: 'AppendRequest', prevLogIndex: 11 }],
  ])('%s reaches step 1.2 with an index that the log has', (_, conflict, next) => {
    expect(answerTo(conflict)).toMatchObject([next])
    expect(nextIndexAfterConflict).toHaveBeenLastCalledWith(expect.anything(), { ...conflict, index: 11 })
  })
})

it('the hash of the store does not depend on the order of fields from step 1.6', () => {
  const hashAfterPut = () => {
    const store = new MvccStore()
    store.put(putRequest('k', 'v'))
    return store.hash()
  }
  const hash = hashAfterPut()
  const reversed = { lease: '0', value: 'v', version: 1, modRevision: 2, createRevision: 2, key: 'k' }
  vi.mocked(nextKeyValue).mockReturnValueOnce(reversed)
  expect(hashAfterPut()).toBe(hash)
})

describe('the lessor of step 1.10', () => {
  /** The lease of 10 seconds was granted a minute ago, and another member has renewed it since. */
  function keeperOf(isLeader: boolean) {
    const clock = new VirtualClock()
    const lessor = new Lessor()
    lessor.setLeader(!isLeader, clock.now() - 60_000)
    lessor.grant('7', 10, clock.now() - 60_000)
    const revoke = vi.fn(async () => {})
    const place = { isLeader: () => isLeader, leader: () => null, send() {} }
    return { clock, revoke, keeper: new LeaseKeeper({ ...place, lessor, revoke, clock, timeoutMs: 1, log: silentLog }) }
  }

  it('knows that its member has become the leader before it renews a lease', async () => {
    expect(await keeperOf(true).keeper.renew('7')).toBe(10)
  })

  it('knows that its member has stepped down before it looks for expired leases', async () => {
    const { clock, revoke, keeper } = keeperOf(false)
    keeper.start()
    await clock.advanceAsync(1000)
    expect(revoke).not.toHaveBeenCalled()
  })
})

it.each<[MembershipChange['kind'], string, number]>([
  ['AddVoter', 'a', 0],
  ['AddLearner', 'd', 0],
  ['AddVoter', 'd', 1],
  ['AddLearner', 'e', 1],
  ['Remove', 'd', 1],
])('with the voter a and the learner d, "%s %s" calls applyChange of step 1.13 %i times', (kind, member, calls) => {
  const progress = progressOf({ a: [1, 2], d: [1, 2] })
  const raft = new Raft(leaderState({ voters: ['a'], learners: ['d'], log: '2:x', commitIndex: 1, progress }))
  raft.proposeChange({ kind, member }, 'address')
  settle(raft)
  expect(raft.status().appliedIndex).toBe(2)
  expect(applyChange).toHaveBeenCalledTimes(calls)
})
