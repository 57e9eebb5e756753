/** What an author writes for a chapter with switches. `record.ts` plays it with every setting. */
import type { Outline, Run, Situation, Verdict } from '#course/switches/recording.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { DecisionReader } from './decisions.ts'
import type { Stage } from './stage.ts'

export interface Story extends Outline {
  readonly situations: readonly PlayedSituation[]
  /** The kinds of decision that matter in this chapter. */
  readonly decisions: readonly DecisionReader[]
  /** Pods with the same label stand together. Without this function, the rows are numbered. */
  labelOf?(pod: Pod): string
}

export interface PlayedSituation extends Situation {
  /** Opens the stage, begins the figure, lets things happen, and judges the result of `stage.finish`. */
  play(stage: Stage): Promise<Verdict>
}

export type Timeline = Omit<Run, keyof Verdict>

/** A sentence of a verdict. Without `isGood`, it has no influence on the goal. */
export interface Fact {
  readonly text: string
  readonly isGood?: boolean
}

/** A verdict begins with the facts that miss the goal. The others keep their order, so pass a deciding one first. */
export function verdictOf(...facts: readonly Fact[]): Verdict {
  const bad = facts.filter(({ isGood }) => isGood === false)
  const ordered = [...bad, ...facts.filter((fact) => !bad.includes(fact))]
  return { meetsGoal: bad.length === 0, outcome: ordered.map(({ text }) => text).join(' ') }
}
