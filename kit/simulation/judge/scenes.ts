/**
 * Judges a whole component from outside. A scene starts it in a simulated world, causes one kind of fault, and looks
 * only at what the component does to that world. So any design passes that keeps the rules.
 *
 * Scenes come in stages: first the component works at all, then it survives one fault after the other.
 */
import type { TestTexts } from '#testing/lab-test.ts'
import type { Judge } from './judge.ts'

export interface Scene extends TestTexts {
  readonly title: string
  /** How often it is played, each time with other delays and names. Default: once. */
  readonly seeds?: number
  /** It calls `playFaults`. The checker plays the same seeds as the learner, so a rare failure surprises nobody. */
  readonly isPlanned?: boolean
  play(judge: Judge): Promise<void>
}

/** The scenes of each stage, by its name, in order. */
export type Stages = Readonly<Record<string, readonly Scene[]>>

/** The rule of each scene that calls `expectEnd`. */
export const RULE_OF_SIGNAL =
  'When the signal aborts, a component starts no more work, and leaves the cluster as it is. From then on, pause ' +
  'returns at once, so a loop with a pause must check signal.aborted.'
export const SOURCE_OF_SIGNAL = 'kit/core/contracts/component-context.ts (Context.signal)'

/** The beginning of the rule of each scene that is about `admitPods`. */
export const RULE_OF_ADMISSION =
  'The API server of the normal cluster adds fields to each new pod: a service account, a volume with its token, a mount ' +
  'of that volume in each container, two tolerations, and a priority.'
export const SOURCE_OF_ADMISSION = 'Kubernetes documentation "Admission Control in Kubernetes"'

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
