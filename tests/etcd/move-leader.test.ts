/**
 * The given code around a transfer of leadership, on virtual time.
 */
import { describe, expect } from 'vitest'
import { handOverBeforeStop, type Leadership, moveLeader } from '#etcd/given/server/move-leader.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { labTest } from '#testing/lab-test.ts'

/** A member a that leads, unless the test says otherwise. */
function leadership(different: Partial<Leadership> = {}) {
  const clock = new VirtualClock()
  const asked: string[] = []
  const transferTo = (to: string) => asked.push(to) > 0
  const defaults = { selfId: 'a', leader: () => 'a', transferTo, likelySuccessor: () => 'b', isConnected: () => true }
  return { clock, asked, leadership: { ...defaults, clock, pollMs: 20, timeoutMs: 1000, ...different } }
}

const outcome = (moving: Promise<void>) =>
  moving.then(
    () => 'moved',
    ({ code, message }) => `${code}: ${message}`,
  )

describe('moveLeader', () => {
  const story = {
    scenario: 'Member a is asked to move leadership to b, in different situations.',
    rule: 'Upstream’s errors, which clients know by their text.',
    source: 'etcd server/etcdserver/server.go, MoveLeader',
  }

  labTest('refuses invalid requests', story, async () => {
    expect(await outcome(moveLeader(leadership({ leader: () => 'c' }).leadership, 'b'))).toBe(
      'FAILED_PRECONDITION: etcdserver: not leader',
    )
    expect(await outcome(moveLeader(leadership({ transferTo: () => false }).leadership, 'x'))).toBe(
      'FAILED_PRECONDITION: etcdserver: bad leader transferee',
    )
    const itself = leadership()
    expect(await outcome(moveLeader(itself.leadership, 'a'))).toBe('moved')
    expect(itself.asked, 'handed over to').toEqual([])
  })

  labTest('ends when the other member leads, or when Raft has cancelled the transfer', story, async () => {
    let leader: string | null = 'a'
    const moving = leadership({ leader: () => leader })
    const moved = outcome(moveLeader(moving.leadership, 'b'))
    await moving.clock.advanceAsync(100)
    leader = null
    await moving.clock.advanceAsync(100)
    leader = 'b'
    await moving.clock.advanceAsync(20)
    expect(await moved).toBe('moved')

    const stuck = leadership()
    const failed = outcome(moveLeader(stuck.leadership, 'b'))
    await stuck.clock.advanceAsync(1000)
    expect(await failed).toBe('UNKNOWN: etcdserver: request timed out, leader transfer took too long')
  })
})

describe('handOverBeforeStop', () => {
  labTest(
    'waits for a new leader, but only for a short time',
    {
      scenario:
        'A member stops: as a follower, as the only member, as a leader whose successor takes over, dies or does nothing, and without step 1.12.',
      rule: 'A member always stops after SIGTERM, even if the transfer fails.',
      source: 'etcd server/etcdserver/server.go, TransferLeadership',
    },
    async () => {
      const stopsAfter = async (different: Partial<Leadership>) => {
        const { clock, leadership: one } = leadership(different)
        let endedAtMs: number | undefined
        const leaving = handOverBeforeStop({ ...one, ...different }).then(() => {
          endedAtMs = clock.now()
        })
        const beganAtMs = clock.now()
        await clock.advanceAsync(2000)
        await leaving
        return endedAtMs! - beganAtMs
      }
      let looks = 0
      expect({
        'a follower': await stopsAfter({ leader: () => 'b' }),
        'a leader alone': await stopsAfter({ likelySuccessor: () => null }),
        'b takes over': await stopsAfter({ leader: () => (looks++ < 3 ? 'a' : 'b') }),
        'b dies': await stopsAfter({ isConnected: () => false }),
        'b does nothing': await stopsAfter({}),
      }).toEqual({
        'a follower': 0,
        'a leader alone': 0,
        'b takes over': 40,
        'b dies': 0,
        'b does nothing': 1000,
      })
    },
  )
})
