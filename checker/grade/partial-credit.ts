/**
 * Partial credit: a step gives points for the share of its parts that are right. `judge/judge-parts.ts` finds them.
 *
 * A chapter's step has one function. It gives points for the share of the lessons that it passes.
 */
import type { Lab } from '#course/catalog.ts'
import { readChapters } from '#course/lessons/read-chapters.ts'
import type { Decisions } from '../shared/decisions.ts'
import { isIncident } from '../shared/incident-steps.ts'
import type { StepGrade } from '../shared/results.ts'

export interface Share {
  readonly passed: number
  readonly total: number
  readonly unit: 'parts' | 'lessons'
}

/** As the reports state them. */
export const RULES: Readonly<Record<Share['unit'], string>> = {
  parts: 'Partial credit: each part is an equal share of its step, and counts if the tests pass with our other parts',
  lessons: 'Partial credit: each lesson is an equal share of its chapter, up to the highest one that the code passes',
}

/** The ids of the steps whose parts must be judged. */
export function stepsWithPartCredit(root: string, labs: readonly Lab[], decisions: Decisions): string[] {
  const chapters = readChapters(root).map(({ step }) => step)
  const ids = labs.flatMap((lab) => lab.steps.map(({ id }) => id))
  return ids.filter((id) => isChosen(id, decisions) && !chapters.includes(id))
}

/** Whether the instructor gives partial credit for this step, and some of its code has been judged. */
export function earnsShare({ step, status, total, parts }: StepGrade, decisions: Decisions): boolean {
  const hasRun = ['begun', 'wrong', 'timeout'].includes(status) && total > 0
  return isChosen(step, decisions) && (hasRun || parts !== undefined)
}

/** Undefined for the result of an earlier version, and if the parts or lessons were not judged in time. */
export function shareOf({ parts = [], lessons }: StepGrade): Share | undefined {
  // The step has not passed, so it never gives all its shares.
  if (lessons) return { passed: Math.min(lessons.highest, lessons.count - 1), total: lessons.count, unit: 'lessons' }
  if (parts.length === 0) return undefined
  const right = parts.filter(({ passed }) => passed).length
  return { passed: Math.min(right, parts.length - 1), total: parts.length, unit: 'parts' }
}

export function isChosen(step: string, { partial = [] }: { readonly partial?: Decisions['partial'] }): boolean {
  return !isIncident(step) && (partial === 'all' || partial.includes(step))
}
