/**
 * Partial credit: a step gives points for the share of its groups of tests in which every test passes.
 *
 * A group is a `describe` of the step's tests, and most groups are about one function. So a right function earns its
 * share while others are not written, and a constant earns nothing for the few cases in which it happens to be right.
 * The rule needs no further run, and so no solution of the step comes near the submission's code.
 *
 * A chapter's step has one function and no groups. It gives points for the share of the lessons that it passes.
 */
import type { Decisions } from '../shared/decisions.ts'
import { isIncident } from '../shared/incident-steps.ts'
import type { StepGrade } from '../shared/results.ts'

export interface Share {
  readonly passed: number
  readonly total: number
  readonly unit: 'groups of tests' | 'lessons'
}

/** As the reports state them. */
export const RULES: Readonly<Record<Share['unit'], string>> = {
  'groups of tests':
    'Partial credit: each group of tests is an equal share of its step, and counts if all its tests pass',
  lessons: 'Partial credit: each lesson is an equal share of its chapter, up to the highest one that the code passes',
}

/** Whether the instructor gives partial credit for this step, and some of its tests have run. */
export function earnsShare({ step, status, total }: StepGrade, { partial = [] }: Decisions): boolean {
  const isChosen = partial === 'all' || partial.includes(step)
  return isChosen && !isIncident(step) && ['begun', 'wrong', 'timeout'].includes(status) && total > 0
}

/** Undefined for the result of an earlier version, and for a chapter whose lessons were not played in time. */
export function shareOf({ groups, lessons }: StepGrade): Share | undefined {
  // The last lesson is the step itself, which has not passed.
  if (lessons) return { passed: Math.min(lessons.highest, lessons.count - 1), total: lessons.count, unit: 'lessons' }
  if (!groups?.length) return undefined
  return { passed: groups.filter(({ passed }) => passed).length, total: groups.length, unit: 'groups of tests' }
}
