/**
 * The deadlines, the shortening and the seeds of a random stage.
 *
 * @module-tag own-process
 */
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { FakeCluster } from './fake-cluster.ts'
import { Judge } from './judge.ts'
import { playFaults, type Stage } from './random-stage.ts'
import { shorten } from './shorten.ts'
import { Sight } from './sight.ts'

const DEADLINE_MS = 30_000

/** A world in which each change is owed until a component has followed it, which takes so long outside of outages. */
async function errorOf(judge: Judge, reactionMs: number): Promise<unknown> {
  const { clock } = new FakeCluster(judge, () => {})
  const owed = new Set<number>()
  let isAway = false
  let changes = 0
  const follow = (change: number) => clock.setTimer(reactionMs, () => isAway || owed.delete(change))
  const stage: Stage = {
    faults: {
      outage: {
        longestMs: 600_000,
        begin() {
          isAway = true
          const end = () => {
            isAway = false
            owed.forEach(follow)
          }
          return { text: 'the server is away', end }
        },
      },
    },
    changes: {
      change: {
        make() {
          owed.add(++changes)
          follow(changes)
          return 'something changes'
        },
      },
    },
    beatMs: 1_000,
    restMs: DEADLINE_MS,
    debts: () => [...owed].map((change) => ({ key: `${change}`, finding: 'It is late.', withinMs: DEADLINE_MS })),
  }
  return judge.oversee(() => playFaults(judge, stage)).catch((error: unknown) => error)
}

describe('a random stage', () => {
  it.each([1, 2, 3])('counts deadlines from the end of a fault (seed %i)', async (seed) => {
    expect(await errorOf(Judge.ofSeed(seed), DEADLINE_MS - 1_000)).toBeUndefined()
    expect(String(await errorOf(Judge.ofSeed(seed), DEADLINE_MS + 5_000))).toContain('After 30 seconds: It is late.')
  })

  it('tells only the steps that matter, after it is shortened', async () => {
    const play = (judge: Judge) => errorOf(judge, 3_600_000)
    const judge = Judge.ofSeed(1)
    const { error } = await shorten({ judge, error: await play(judge) }, play)
    expect(judge.playedSteps.length).toBeGreaterThan(4)
    expect(String(error)).toMatch(/What has led to it:\n {2}At [\d.]+ s: something changes\.(\n\n|$)/)
  })

  it("has the learner's seeds in the checker, and others only with --seeds", async () => {
    onTestFinished(() => void vi.unstubAllEnvs())
    const usual = Judge.ofSeed(1, 0).seed
    vi.stubEnv('RUN_SEED', '12345')
    vi.resetModules()
    const { Judge: GradingJudge } = await import('./judge.ts')
    expect(GradingJudge.ofSeed(1).seed).not.toBe(usual)
    expect(GradingJudge.ofPlannedSeed(1).seed).toBe(usual)
    vi.stubEnv('PLAN_SEED', '12345')
    expect(GradingJudge.ofPlannedSeed(1).seed).not.toBe(usual)
  })
})

it('lets a view be as old as the fault that has hidden events, but no older than the process', () => {
  const time = { nowMs: 100_000 }
  const sight = new Sight(time as Judge)
  sight.delayMs = 10_000
  const endFault = sight.blind()
  time.nowMs = 200_000
  endFault()
  expect([99_000, 150_000, 209_000, 211_000].map((ms) => sight.oldestViewMs(ms))).toEqual([
    89_000, 90_000, 90_000, 201_000,
  ])
  sight.noteStart()
  expect(sight.oldestViewMs(205_000)).toBe(200_000)
})
