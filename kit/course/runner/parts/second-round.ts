/** A part can be written in two rounds. The tests of the second wait for a later part, and fail once that is written. */
import { mistakesOf, type Part, type StepOutcome } from '../outcomes/outcome.ts'

/** The part whose planned second round is due, if that is all that the failing tests are about. */
export function dueSecondRound({ step, status, tests, blame }: StepOutcome): Part | undefined {
  if (status !== 'wrong' || blame?.kind !== 'certain' || blame.why) return undefined
  const { part } = blame
  const isPlanned = step.hints.some(({ symbol, plan }) => symbol === part.symbol && plan?.includes('Second round:'))
  return isPlanned && mistakesOf(tests).every(({ texts }) => texts?.waitsFor) ? part : undefined
}
