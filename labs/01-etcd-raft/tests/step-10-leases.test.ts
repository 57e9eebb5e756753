import { describe, expect } from 'vitest'
import type { Change, KeyEvent } from '#etcd/given/mvcc/types.ts'
import { Lessor } from '#etcd/lease/lessor.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'

const SECOND = 1000

const put = (key: string, lease: string): KeyEvent => ({
  type: 'PUT',
  kv: { key, createRevision: 2, modRevision: 2, version: 1, value: '', lease },
})
const remove = (key: string): KeyEvent => ({ ...put(key, '0'), type: 'DELETE' })
const change = (...events: KeyEvent[]): Change => ({ revision: 2, events })

describe('without any lease', () => {
  const story = {
    scenario: 'A lessor has granted no lease. Its methods are called.',
    rule: 'A lease that does not exist cannot be revoked or renewed. Keys without a lease are ignored.',
    source: 'etcd server/lease/lessor.go',
  }
  const notFound = 'etcdserver: requested lease not found'

  labTest('nothing can be revoked', story, () => expect(refusal(() => new Lessor().revoke('7'))).toBe(notFound))
  labTest('nothing can be renewed', story, () => expect(refusal(() => new Lessor().renew('7', 0))).toBe(notFound))
  labTest('nothing has expired', story, () => expect(new Lessor().expired(0)).toEqual([]))
  labTest('keys without a lease are attached to nothing', story, () => {
    const lessor = new Lessor()
    lessor.follow(change(put('k', '0'), remove('k')))
    expect(lessor.ids()).toEqual([])
  })
})

describe('granting and revoking', () => {
  labTest(
    'grants an ID once, and refuses a TTL that is too long',
    {
      scenario: 'Lease 7 is granted twice, and lease 8 for more than 285 years.',
      rule: 'A new lease has its ID and its TTL, and no keys.',
      source: 'etcd server/lease/lessor.go, Grant',
    },
    () => {
      const lessor = new Lessor()
      lessor.grant('7', 60, 0)
      expect(lessor.view('7')).toEqual({ id: '7', ttl: 60, keys: [] })
      noteRule('An ID that is in use is refused, also if the time of its lease is over. That lease stays as it is.')
      expect(refusal(() => lessor.grant('7', 5, 0))).toContain('etcdserver: lease already exists')
      expect(
        refusal(() => lessor.grant('7', 5, 90 * SECOND)),
        'after 90 seconds',
      ).toContain('etcdserver: lease already exists')
      expect(lessor.view('7')?.ttl, 'the TTL of lease 7').toBe(60)
      noteRule('The TTL is at most 9,000,000,000 seconds. A lease that is refused does not exist.')
      expect(refusal(() => lessor.grant('8', 9_000_000_001, 0))).toContain('etcdserver: too large lease TTL')
      expect(lessor.ids()).toEqual(['7'])
      expect(
        refusal(() => lessor.grant('9', 9_000_000_000, 0)),
        'the longest time',
      ).toBe('')
    },
  )

  labTest(
    'revoke returns the keys to delete, and deletes the lease',
    {
      scenario: 'One change attaches three keys to lease 7. It is revoked twice.',
      rule: 'When a lease ends, the keys attached to it are deleted.',
      source: 'etcd server/lease/lessor.go, Revoke',
    },
    () => {
      const lessor = new Lessor()
      lessor.grant('7', 60, 0)
      lessor.follow(change(put('b', '7'), put('a', '7'), put('Z', '7'), put('c', '0')))
      const keys = lessor.revoke('7')
      expectSameItems(keys, ['Z', 'a', 'b'], 'the keys')
      noteRule('The keys are sorted in byte order, so that all members delete them in the same order.')
      noteInput('the keys were attached in the order b, a, Z')
      expect(keys, 'the keys').toEqual(['Z', 'a', 'b'])
      noteRule('A lease that is revoked no longer exists.')
      expect(refusal(() => lessor.revoke('7'))).toContain('etcdserver: requested lease not found')
      expect(lessor.ids()).toEqual([])
      noteRule('The caller deletes the keys of a revoked lease, and follow is called for that change, too.')
      expect(
        refusal(() => lessor.follow(change(remove('Z'), remove('a'), remove('b')))),
        'the error',
      ).toBe('')
    },
  )
})

describe('attached keys', () => {
  labTest(
    'belong to the lease of the last put',
    {
      scenario: 'The leases 7 and 8 exist. Keys are put with them or without a lease, and deleted.',
      rule: 'A key is attached to the lease of its newest version, and to no other.',
      source: 'etcd server/storage/mvcc/kvstore_txn.go, put and delete',
    },
    () => {
      const lessor = new Lessor()
      lessor.grant('7', 60, 0)
      lessor.grant('8', 60, 0)
      const history: string[] = []
      const expectKeys = (events: KeyEvent[], of7: string, of8: string) => {
        const texts = events.map(({ type, kv }) =>
          type === 'PUT' ? `put ${kv.key} with lease ${kv.lease}` : `delete ${kv.key}`,
        )
        history.push(texts.join(' and '))
        noteInput(history.slice(-2).join('; then '))
        lessor.follow(change(...events))
        const keysOf = (id: string) => lessor.view(id)!.keys.join(' ')
        expect({ 7: keysOf('7'), 8: keysOf('8') }, 'the keys of each lease').toEqual({ 7: of7, 8: of8 })
      }
      expectKeys([put('k', '7'), put('l', '7')], 'k l', '')
      expectKeys([put('k', '7')], 'k l', '')
      expectKeys([put('k', '8')], 'l', 'k')
      expectKeys([put('k', '0')], 'l', '')
      expectKeys([remove('l')], '', '')
      noteRule('A change may have several events, and each of them counts.')
      expectKeys([put('m', '0'), put('n', '7')], 'n', '')
      expectKeys([remove('m'), remove('n'), put('o', '8')], '', 'o')
    },
  )
})

describe('time', () => {
  labTest(
    'renew starts the full TTL again',
    {
      scenario: 'The leader renews a lease of 10 seconds after 8 seconds.',
      rule: 'A renewal starts the TTL again. It writes nothing: only the leader’s clock counts.',
      source: 'etcd server/lease/lessor.go, Renew',
    },
    () => {
      const lessor = new Lessor()
      lessor.setLeader(true, 0)
      lessor.grant('7', 10, 0)
      lessor.follow(change(put('k', '7')))
      const ttl = lessor.renew('7', 8 * SECOND)
      expect(lessor.secondsLeft('7', 9 * SECOND), 'seconds left a second later').toBe(9)
      expect(lessor.expired(18 * SECOND - 1), 'expired just before 18 seconds').toEqual([])
      expect(lessor.expired(18 * SECOND), 'expired at 18 seconds').toEqual(['7'])
      noteRule('renew returns the TTL in seconds. The keys stay attached.')
      expect(ttl, 'the result').toBe(10)
      expect(lessor.view('7')?.keys, 'the keys').toEqual(['k'])
    },
  )

  labTest(
    'renew refuses an expired lease',
    {
      scenario:
        'A lease of 10 seconds is renewed after 10 seconds, before it is revoked. So is a lease that does not exist.',
      rule: 'An expired lease cannot be renewed: others may already rely on its end.',
      source: 'etcd server/lease/lessor.go, Renew',
    },
    () => {
      const lessor = new Lessor()
      lessor.setLeader(true, 0)
      lessor.grant('7', 10, 0)
      expect(refusal(() => lessor.renew('7', 10 * SECOND))).toContain('etcdserver: requested lease not found')
      expect(refusal(() => lessor.renew('8', 0))).toContain('etcdserver: requested lease not found')
      expect(lessor.expired(10 * SECOND), 'expired after the refusal').toEqual(['7'])
      noteRule('Until its time is over, a lease can be renewed.')
      noteScenario('A lease of 10 seconds is renewed one millisecond before its end.')
      lessor.grant('9', 10, 0)
      expect(
        refusal(() => lessor.renew('9', 10 * SECOND - 1)),
        'the error',
      ).toBe('')
    },
  )

  labTest(
    'finds all leases whose time is over',
    {
      scenario: 'At 1 second, the leader grants lease 7 for 90 seconds, and the leases 8 and 9 for 5 seconds.',
      rule: 'A lease of 5 seconds that starts at 1000 ms is over at 6000 ms.',
      source: 'etcd server/lease/lessor.go, findExpiredLeases',
    },
    () => {
      const lessor = new Lessor()
      lessor.setLeader(true, 0)
      lessor.grant('7', 90, SECOND)
      lessor.grant('8', 5, SECOND)
      lessor.grant('9', 5, SECOND)
      expect(lessor.expired(6 * SECOND - 1), 'expired at 5999 ms').toEqual([])
      expectSameItems(lessor.expired(6 * SECOND), ['8', '9'], 'expired at 6000 ms')
      noteRule('A lease ends only through the log. Until it is revoked, it exists, and `expired` returns it.')
      expect(lessor.ids().length, 'leases that exist').toBe(3)
      lessor.revoke('8')
      expect(lessor.expired(7 * SECOND), 'expired after 8 is revoked').toEqual(['9'])
    },
  )

  labTest(
    'ends no lease that may have been renewed elsewhere',
    {
      scenario: 'By a follower’s clock, a lease expired long ago. But the leader has renewed it.',
      rule: 'No lease ends early, and only the leader hears of renewals.',
      source: 'etcd server/lease/lessor.go, isPrimary',
    },
    () => {
      const lessor = new Lessor()
      lessor.grant('7', 10, 0)
      lessor.grant('8', 90, 0)
      expect(lessor.expired(60 * SECOND)).toEqual([])
    },
  )

  labTest(
    'a change of leader ends no lease early, and keeps none for ever',
    {
      scenario:
        'At 60 seconds, a follower becomes the leader. By its clock, lease 7 (10 seconds) has expired, and lease 8 (70 seconds) has not.',
      rule: 'A lease ends as early as this member can be sure that its TTL has passed since its last renewal.',
      source: 'etcd server/lease/lessor.go, Promote',
    },
    () => {
      const lessor = new Lessor()
      lessor.grant('7', 10, 0)
      lessor.grant('8', 70, 0)
      lessor.setLeader(false, 50 * SECOND)
      lessor.setLeader(true, 60 * SECOND)
      const secondsLeft = (atMs: number) => ({ 7: lessor.secondsLeft('7', atMs), 8: lessor.secondsLeft('8', atMs) })
      // etcd adds an election timeout, which is one second by default.
      const extra = secondsLeft(60 * SECOND)[7] === 11 ? 1 : 0
      const fullTime = { 7: 10 + extra, 8: 70 + extra }
      expect(secondsLeft(60 * SECOND), 'seconds left').toEqual(fullTime)

      noteRule('A lease that nobody renews must end.')
      noteInput('setLeader(true) again, at 65 seconds')
      lessor.setLeader(true, 65 * SECOND)
      expect(lessor.expired(70 * SECOND - 1), 'expired just before 70 seconds').toEqual([])
      expect(lessor.expired((70 + extra) * SECOND), `expired at ${70 + extra} seconds`).toEqual(['7'])

      noteRule('No lease ends early, and only the leader hears of renewals.')
      noteInput('setLeader(false) at 71 seconds')
      lessor.setLeader(false, 71 * SECOND)
      expect(lessor.expired(200 * SECOND), 'expired at 200 seconds').toEqual([])

      noteRule('A member that becomes the leader once more is a new leader, too.')
      noteInput('setLeader(false) at 71 seconds, and setLeader(true) at 300 seconds')
      lessor.setLeader(true, 300 * SECOND)
      expect(secondsLeft(300 * SECOND), 'seconds left').toEqual(fullTime)
    },
  )
})
