/**
 * Checks that all answers are linearizable, with real processes and faults.
 *
 * This test has a few faults. `npm run soak -- etcd-processes` has as many as you want.
 *
 * @module-tag slow
 */
import { beforeAll, describe, expect } from 'vitest'
import { labTest } from '#testing/lab-test.ts'
import { describeWith } from '#testing/tools.ts'
import { runTrial, SNAPSHOTS_OFTEN, type TrialRecord } from '#testing/trials/etcd-trial.ts'
import { faults } from '#testing/trials/faults.ts'
import { judgeTrial } from '#testing/trials/judge-trial.ts'
import { replayHistory, unexplained, wrongAnswers } from '#testing/trials/store-history.ts'
import { bundleMutant } from './etcd-mutant.ts'

const LIMIT_MS = 300_000
const newSeed = () => Number(process.env.SEED ?? Date.now() % 1_000_000)

const clusters = [
  { members: 3, sequence: [faults.killLeader!, faults.sleepyLeader!, faults.isolateLeader!, faults.deafLeader!] },
  { members: 5, sequence: [faults.minorityWithLeader!, faults.killMajority!] },
]

describe.each(clusters)('$members members under faults', ({ members, sequence }) => {
  const seed = newSeed()
  let record: TrialRecord

  beforeAll(async () => {
    record = await runTrial({ seed, members, flags: SNAPSHOTS_OFTEN, faults: sequence })
  }, LIMIT_MS)

  labTest(
    'the answers of all requests fit into one order',
    {
      scenario: `Clients put, read, swap and delete a few keys through every member. Meanwhile: ${sequence.map(({ name }) => name).join('; ')}.`,
      rule: 'The cluster behaves like a single store: each operation takes effect at one moment between its call and its answer.',
      source: 'Herlihy & Wing (1990); etcd, "KV API guarantees"',
    },
    (context) => {
      context.seed(seed)
      expect(record.operations.length).toBeGreaterThan(100)
      expect(wrongAnswers(record.operations, replayHistory(record.history).history), record.story).toEqual([])
    },
  )

  labTest(
    'no acknowledged write is lost, and no event is invented',
    {
      scenario:
        'When all members are healthy again, a watch from the first revision is compared with the answers that clients got.',
      rule: 'An acknowledged write is durable, with its acknowledged revision.',
      source: 'Raft §5.4; etcd, "KV API guarantees"',
    },
    (context) => {
      context.seed(seed)
      const { history, problems } = replayHistory(record.history)
      const { operations, story } = record
      expect([...problems, ...unexplained(operations, history)], story).toEqual([])
    },
  )

  labTest(
    'all members have the same data, before and after all of them were killed',
    {
      scenario:
        'The keys and the hash of the history of each member are read. Then all members are killed and started, and read again.',
      rule: 'State machines that apply the same log are equal, also after a replay of the log.',
      source: 'Raft §2, §5.3; etcd HashKV',
    },
    (context) => {
      context.seed(seed)
      expect(record.differences, record.story).toEqual([])
    },
  )
})

describe('the trial itself', () => {
  labTest(
    'finds reads from a leader that was replaced while it was paused',
    {
      scenario: 'A program that answers reads without checking its leadership is tested in the same way.',
      rule: 'A check must fail on a known mistake.',
      source: 'Raft §8',
      timeoutMs: LIMIT_MS,
    },
    async (context) => {
      const program = await bundleMutant('reads-from-a-deposed-leader')
      const seed = newSeed()
      context.seed(seed)
      try {
        const sequence = [faults.sleepyLeader!, faults.sleepyLeader!]
        const tryOut = async (attempt: number) =>
          judgeTrial(await runTrial({ seed: seed + attempt, members: 3, program, faults: sequence }))
        // It answers from the past only for as long as it believes to lead: on a clumsy machine, nobody may ask just then.
        for (let attempt = 0; attempt < 4; attempt++) {
          const [outcome] = await Promise.allSettled([tryOut(attempt)])
          if (outcome.status === 'fulfilled') continue
          expect(String(outcome.reason)).toContain('This is an answer from the past')
          return
        }
        expect.fail('four trials found nothing')
      } finally {
        await program.remove()
      }
    },
  )
})

describeWith(['etcd'], 'the real etcd in the same trial', () => {
  labTest(
    'passes',
    {
      scenario: "Three members of the distribution's etcd, behind the same proxies, under the same faults.",
      rule: 'A check that fails on the real etcd is wrong.',
      source: 'etcd, "API guarantees"',
      timeoutMs: LIMIT_MS,
    },
    async (context) => {
      const seed = newSeed()
      context.seed(seed)
      const sequence = [faults.sleepyLeader!, faults.killLeader!]
      judgeTrial(await runTrial({ seed, members: 3, program: 'real', askProgress: false, faults: sequence }))
    },
  )
})
