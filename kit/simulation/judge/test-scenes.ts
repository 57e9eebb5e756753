/** The scenes of a step as its tests. */

import { type Instead, simulateGlobals } from '#kit/simulated-globals.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { Judge } from './judge.ts'
import type { Stages } from './scenes.ts'

const WITH_CLOCK: Instead = {
  ofClock: 'Take the time from `clock.now()`.',
  ofTimer: 'Use `clock.setTimer(ms, callback)`, or `await pause(clock, ms, signal)`.',
}

/** Defines a test for each scene. @param instead what the component uses in the place of real time */
export function testScenes(stages: Stages, instead = WITH_CLOCK): void {
  const all = Object.entries(stages)
  for (const [at, [stage, scenes]] of all.entries()) {
    for (const { title, seeds: count = 1, play, ...texts } of scenes) {
      labTest(`Stage ${at + 1} of ${all.length}, ${stage}: ${title}`, texts, async (context) => {
        for (const seed of seeds(count)) {
          context.seed(seed)
          const judge = Judge.ofSeed(seed)
          const endSimulation = simulateGlobals(judge.seed, instead)
          await judge.oversee(() => play(judge)).finally(endSimulation)
        }
      })
    }
  }
}
