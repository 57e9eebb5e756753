/**
 * Etcd's guarantees for watches, while members are killed, paused and partitioned.
 *
 * @module-tag slow
 */
import { beforeAll, describe, expect } from 'vitest'
import { labTest } from '#testing/lab-test.ts'
import { runTrial, SNAPSHOTS_OFTEN, type TrialRecord } from '#testing/trials/etcd-trial.ts'
import { faults } from '#testing/trials/faults.ts'
import { judgeTrial } from '#testing/trials/judge-trial.ts'
import { replayHistory } from '#testing/trials/store-history.ts'
import { brokenGuarantees } from '#testing/trials/watch-guarantees.ts'
import { bundleMutant } from './etcd-mutant.ts'

const LIMIT_MS = 300_000
const SOURCE = 'etcd, "Watch API guarantees"'
const sequence = [faults.killLeader!, faults.flappingLinks!, faults.pauseFollower!, faults.isolateFollower!]
const seed = Number(process.env.SEED ?? Date.now() % 1_000_000)

describe('watches under faults', () => {
  let record: TrialRecord

  beforeAll(async () => {
    record = await runTrial({ seed, members: 3, flags: SNAPSHOTS_OFTEN, faults: sequence })
  }, LIMIT_MS)

  labTest(
    'every watch gets exactly the history of the store',
    {
      scenario: `Watchers move from member to member, and continue from their last revision. Meanwhile: ${sequence.map((fault) => fault.name).join('; ')}.`,
      rule: 'Watches are ordered, unique, atomic, reliable, resumable and bookmarkable.',
      source: SOURCE,
    },
    (context) => {
      context.seed(seed)
      const { history } = replayHistory(record.history)
      const found = record.watches.flatMap((watch) => brokenGuarantees(watch, history))
      expect(found, record.story).toEqual([])
    },
  )

  labTest(
    'there were enough events',
    {
      scenario: 'The events of the same watchers are counted.',
      rule: 'Without events, moves and progress notifications, the tests above would prove nothing.',
      source: SOURCE,
    },
    () => {
      const sessions = record.watches.flatMap((watch) => watch.sessions)
      expect(sessions.length, 'connections').toBeGreaterThan(record.watches.length)
      const responses = sessions.flatMap((session) => session.responses)
      expect(responses.flatMap(({ events }) => events).length, 'events').toBeGreaterThan(100)
      const notices = responses.filter(({ kind }) => kind === 'progress')
      expect(notices.length, 'progress notices').toBeGreaterThan(5)
      expect(
        record.history.some((event, index) => event.modRevision === record.history[index + 1]?.modRevision),
        'a revision of two events',
      ).toBe(true)
    },
  )
})

describe('the trial itself', () => {
  labTest(
    'finds a watch that skips a revision when it continues',
    {
      scenario: 'A program with this mistake is tested in the same way, but shorter.',
      rule: 'A check must fail on a known mistake.',
      source: SOURCE,
      timeoutMs: LIMIT_MS,
    },
    async (context) => {
      context.seed(seed)
      const program = await bundleMutant('skips-a-revision-in-catch-up')
      try {
        const record = await runTrial({ seed, members: 3, program, faults: [faults.isolateFollower!] })
        expect(() => judgeTrial(record)).toThrow(/The watch .* was sent, but due was|was left out/)
      } finally {
        await program.remove()
      }
    },
  )
})
