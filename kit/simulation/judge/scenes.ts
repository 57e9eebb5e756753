/**
 * Judges a whole component from outside. A scene starts it in a simulated world, causes one kind of fault, and looks only at what the
 * component does to that world. So any design passes that keeps the rules.
 *
 * Scenes come in stages: first the component works at all, then it survives one fault after the other.
 */
import { labTest, type TestTexts } from '#testing/lab-test.ts'
import { createRandom, seeds } from '#testing/simulators/random.ts'
import { Judge } from './judge.ts'

export interface Scene extends TestTexts {
  readonly title: string
  /** How often it is played, each time with other delays and names. Default: once. */
  readonly seeds?: number
  play(judge: Judge): Promise<void>
}

/** The scenes of each stage, by its name, in order. */
export type Stages = Readonly<Record<string, readonly Scene[]>>

/** Defines a test for each scene. */
export function testScenes(stages: Stages): void {
  const all = Object.entries(stages)
  for (const [at, [stage, scenes]] of all.entries()) {
    for (const { title, seeds: count = 1, play, ...texts } of scenes) {
      labTest(`Stage ${at + 1} of ${all.length}, ${stage}: ${title}`, texts, async (context) => {
        for (const seed of seeds(count)) {
          context.seed(seed)
          // In a graded run, a seed stands for other numbers.
          const judge = new Judge(createRandom(seed).below(2 ** 31))
          await judge.oversee(() => play(judge))
        }
      })
    }
  }
}

/** For scenes that all begin with a new world of one kind. */
export function scenesIn<World>(createWorld: (judge: Judge) => World) {
  type Script = Omit<Scene, 'title' | 'source' | 'play'> & { play(world: World, judge: Judge): Promise<void> }
  return (title: string, source: string, script: Script): Scene => ({
    ...script,
    title,
    source,
    play: (judge) => script.play(createWorld(judge), judge),
  })
}
