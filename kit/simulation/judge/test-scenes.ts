/** The scenes of a step as its tests. */

import { type Instead, simulateGlobals } from '#kit/simulated-globals.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { Judge } from './judge.ts'
import type { Scene, Stages } from './scenes.ts'
import { shorten } from './shorten.ts'

const WITH_CLOCK: Instead = {
  ofClock: 'Take the time from `clock.now()`.',
  ofTimer: 'Use `clock.setTimer(ms, callback)`, or `await pause(clock, ms, signal)`.',
}

/** A random stage takes some seconds. It takes much longer in the checker, and when its failure is shortened. */
const RANDOM_STAGE_MS = 180_000

/** Defines a test for each scene. @param instead what the component uses in the place of real time */
export function testScenes(stages: Stages, instead = WITH_CLOCK): void {
  /** Only the first failure gets a report. The checker and the gates set a share of seeds, and need only the verdict. */
  let needsStory = process.env.SEED_SHARE === undefined

  async function errorOf(play: Scene['play'], judge: Judge): Promise<unknown> {
    const endSimulation = simulateGlobals(judge.seed, instead)
    try {
      return await judge.oversee(() => play(judge))
    } catch (error) {
      return error
    } finally {
      endSimulation()
    }
  }

  const all = Object.entries(stages)
  for (const [at, [stage, scenes]] of all.entries()) {
    for (const { title, seeds: count = 1, isPlanned, play, ...texts } of scenes) {
      const limit = isPlanned && { timeoutMs: RANDOM_STAGE_MS }
      labTest(`Stage ${at + 1} of ${all.length}, ${stage}: ${title}`, { ...texts, ...limit }, async (context) => {
        for (const seed of seeds(count)) {
          context.seed(seed)
          const judge = isPlanned ? Judge.ofPlannedSeed(seed) : Judge.ofSeed(seed)
          const error = await errorOf(play, judge)
          if (error === undefined) continue
          if (!needsStory) throw error
          needsStory = false
          throw (await shorten({ judge, error }, (replay) => errorOf(play, replay))).error
        }
      })
    }
  }
}
