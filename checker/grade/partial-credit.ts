/**
 * Partial credit: a step gives points for the share of its parts that are right. `judge/judge-parts.ts` finds them.
 *
 * If the assignment names some functions of a step, only those count. A tutorial has its own rule for its steps.
 */
import type { Lab } from '#course/catalog.ts'
import type { Decisions } from '../shared/decisions.ts'
import { isHandIn } from '../shared/hand-in-steps.ts'
import type { Share } from '../shared/progress.ts'
import type { JudgedPart, StepGrade } from '../shared/results.ts'

const PARTS_RULE =
  'Partial credit: each part is an equal share of its step, and counts if the tests pass with our other parts'
const FUNCTIONS_RULE =
  'Only the functions that the assignment names count. Each is tested with our code for the rest of its step'

/** The ids of the steps whose parts must be judged. @param hasClassPage it shows the parts of every begun step */
export function stepsWithJudgedParts(labs: readonly Lab[], decisions: Decisions, hasClassPage: boolean): string[] {
  const ids = labs.flatMap((lab) => lab.steps.map(({ id }) => id))
  return ids.filter((id) => (hasClassPage ? !isHandIn(id) : isChosen(id, decisions)))
}

/** Whether the instructor gives partial credit for this step, and some of its code has been judged. */
export function earnsShare({ step, status, total, parts }: StepGrade, decisions: Decisions): boolean {
  const hasRun = ['begun', 'wrong', 'timeout'].includes(status) && total > 0
  return isChosen(step, decisions) && (hasRun || parts !== undefined)
}

/** Undefined for the result of an earlier version, and if the share was not judged in time. */
export function shareOf(step: StepGrade, decisions: Decisions = {}): Share | undefined {
  const ofTutorial = decisions.tutorial?.shareOf(step)
  if (ofTutorial) return ofTutorial
  const parts = countedParts(step, decisions)
  if (parts.length === 0) return undefined
  const right = parts.filter(({ passed }) => passed).length
  // A step that fails never gives all its points, unless the assignment asks for only some of it.
  if (parts.length < step.parts!.length)
    return { passed: right, total: parts.length, unit: 'functions', rule: FUNCTIONS_RULE }
  return { passed: Math.min(right, parts.length - 1), total: parts.length, unit: 'parts', rule: PARTS_RULE }
}

export function countedParts({ step, parts = [] }: StepGrade, { functions }: Decisions): readonly JudgedPart[] {
  return parts.filter(({ name }) => functions?.[step]?.includes(name) ?? true)
}

/** True if the step has not passed, but all its functions that the assignment asks for have. */
export function hasAllFunctions({ share }: { readonly share?: Share }): boolean {
  return share?.unit === 'functions' && share.passed === share.total
}

export function isChosen(step: string, { partial = [], functions }: Pick<Decisions, 'partial' | 'functions'>): boolean {
  return !isHandIn(step) && (partial === 'all' || partial.includes(step) || functions?.[step] !== undefined)
}
