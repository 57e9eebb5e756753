import { describe, expect } from 'vitest'
import { type AutoCompaction, AutoCompactor, parseAutoCompaction } from '#etcd/given/server/auto-compaction.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { labTest } from '#testing/lab-test.ts'
import { refusal } from '#testing/refusal.ts'

const MINUTE = 60_000

/** A store that gets a revision each minute, and a compactor beside it. */
function watched(plan: AutoCompaction) {
  const clock = new VirtualClock()
  const began = clock.now()
  const minute = () => Math.round((clock.now() - began) / MINUTE)
  const member = { isLeader: true, compacted: [] as string[], failure: '' }
  const compactor = new AutoCompactor({
    plan,
    isLeader: () => member.isLeader,
    revision: () => 1 + minute(),
    compact: (revision) => {
      member.compacted.push(`${revision} at minute ${minute()}`)
      return member.failure === '' ? Promise.resolve() : Promise.reject(new Error(member.failure))
    },
    clock,
    log: silentLog,
  })
  compactor.start()
  return { member, pass: (minutes: number) => clock.advanceAsync(minutes * MINUTE), stop: () => compactor.stop() }
}

describe('auto-compaction by time', () => {
  const story = {
    scenario: 'The store gets one revision a minute; history of ten minutes, or of three hours, is to be kept.',
    rule: 'What is older than the retention goes, once per period and at least every hour.',
    source: 'etcd server/etcdserver/api/v3compactor/periodic.go',
  }

  labTest('compacts revisions that are older than the retention', story, async () => {
    const { member, pass } = watched({ mode: 'periodic', retentionMs: 10 * MINUTE })
    await pass(9)
    expect(member.compacted, 'after nine minutes nothing is old enough').toEqual([])
    await pass(25)
    expect(member.compacted).toEqual(['1 at minute 10', '11 at minute 20', '21 at minute 30'])
  })

  labTest('with a long retention, runs every hour', story, async () => {
    const { member, pass } = watched({ mode: 'periodic', retentionMs: 180 * MINUTE })
    await pass(320)
    expect(member.compacted).toEqual(['1 at minute 180', '61 at minute 240', '121 at minute 300'])
  })

  labTest(
    'runs only on the leader, and a new leader knows the revisions of the last hours',
    { ...story, scenario: 'The member is a follower for 25 minutes, and then the leader.' },
    async () => {
      const { member, pass } = watched({ mode: 'periodic', retentionMs: 10 * MINUTE })
      member.isLeader = false
      await pass(25)
      expect(member.compacted).toEqual([])
      member.isLeader = true
      await pass(1)
      expect(member.compacted).toEqual(['17 at minute 26'])
    },
  )

  labTest(
    'tries again after a failure, but not if the revision is compacted already',
    { ...story, scenario: 'The compaction times out. Later it is refused, because the revision is compacted already.' },
    async () => {
      const { member, pass, stop } = watched({ mode: 'periodic', retentionMs: 10 * MINUTE })
      member.failure = 'etcdserver: request timed out'
      await pass(11)
      expect(member.compacted).toEqual(['1 at minute 10', '2 at minute 11'])
      member.failure = 'etcdserver: mvcc: required revision has been compacted'
      await pass(5)
      expect(member.compacted.slice(2)).toEqual(['3 at minute 12'])
      stop()
      await pass(100)
      expect(member.compacted, 'after stop').toHaveLength(3)
    },
  )
})

describe('auto-compaction by revisions', () => {
  labTest(
    'keeps the given number of revisions',
    {
      scenario: 'The store gets one revision a minute, and seven must be kept.',
      rule: 'Every five minutes, all but the newest are compacted.',
      source: 'etcd server/etcdserver/api/v3compactor/revision.go',
    },
    async () => {
      const { member, pass } = watched({ mode: 'revision', retention: 7 })
      await pass(16)
      expect(member.compacted).toEqual(['4 at minute 10', '9 at minute 15'])
    },
  )
})

describe('the flags', () => {
  labTest(
    "are the same as upstream's",
    {
      scenario: 'The flags of etcd for mode and retention.',
      rule: 'A number without a unit means hours, or revisions. 0 means off.',
      source: 'etcd --auto-compaction-mode, --auto-compaction-retention',
    },
    () => {
      expect(parseAutoCompaction('periodic', '1')).toEqual({ mode: 'periodic', retentionMs: 60 * MINUTE })
      expect(parseAutoCompaction('periodic', '1h30m')).toEqual({ mode: 'periodic', retentionMs: 90 * MINUTE })
      expect(parseAutoCompaction('periodic', '500ms')).toEqual({ mode: 'periodic', retentionMs: 500 })
      expect(parseAutoCompaction('revision', '1000')).toEqual({ mode: 'revision', retention: 1000 })
      expect(parseAutoCompaction('periodic', '0')).toBeUndefined()
      expect(parseAutoCompaction('revision', '0')).toBeUndefined()
      expect(refusal(() => parseAutoCompaction('periodic', 'soon'))).toContain('not a duration such as')
      expect(refusal(() => parseAutoCompaction('revision', '1h'))).toContain('not a number of revisions')
      expect(refusal(() => parseAutoCompaction('sometimes', '1h'))).toContain('neither periodic nor revision')
    },
  )
})
