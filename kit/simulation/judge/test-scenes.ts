/** The scenes of a step as its tests. */

import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { Judge } from './judge.ts'
import type { Stages } from './scenes.ts'

/** Defines a test for each scene. */
export function testScenes(stages: Stages): void {
  const all = Object.entries(stages)
  for (const [at, [stage, scenes]] of all.entries()) {
    for (const { title, seeds: count = 1, play, ...texts } of scenes) {
      labTest(`Stage ${at + 1} of ${all.length}, ${stage}: ${title}`, texts, async (context) => {
        for (const seed of seeds(count)) {
          context.seed(seed)
          const judge = Judge.ofSeed(seed)
          await judge.oversee(() => play(judge))
        }
      })
    }
  }
}
