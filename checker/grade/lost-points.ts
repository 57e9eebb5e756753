/** The same code can get fewer points than its stored result, because the tests have changed. Nobody must miss that. */

import { isHidden } from '../judge/hidden-tests.ts'
import type { Decisions } from '../shared/decisions.ts'
import type { ProgressRules } from '../shared/progress.ts'
import type { KeptStep, SubmissionGrade } from '../shared/results.ts'
import { type FinalGrade, toTenths } from './final-grade.ts'
import { isChosen, shareOf } from './partial-credit.ts'

/** The new result of a step, with the old points if they were higher. It keeps them until the code changes. */
export function withEarlierPoints(old: KeptStep | undefined, next: KeptStep, tutorial?: ProgressRules): KeptStep {
  if (!old || (old.code !== undefined && old.code !== next.code)) return next
  const earlier = old.earlier ?? {
    points: withPartialCredit(old, { tutorial }),
    isSameCode: old.code !== undefined,
    ...(old.points === 0 && { isPartial: true as const }),
  }
  return earlier.points > withPartialCredit(next, { tutorial }) ? { ...next, earlier } : next
}

export function withPartialCredit(step: KeptStep, decisions?: Decisions): number {
  const share =
    step.status === 'passed' ? undefined : shareOf({ ...step, parts: step.parts ?? step.groups ?? [] }, decisions)
  return share ? toTenths((step.maxPoints * share.passed) / share.total) : step.points
}

/** @param isForStudent who reads nothing about hidden tests here */
export function describeLostPoints(
  { labs }: SubmissionGrade,
  final: Pick<FinalGrade, 'partial'> = {},
  isForStudent = false,
): string[] {
  return labs
    .flatMap((lab) => lab.steps)
    .flatMap(({ step, earlier, status, failed = [], detail }) => {
      if (!earlier || (isForStudent && isHidden(step))) return []
      if (earlier.isPartial && !isChosen(step, final)) return []
      const cause = earlier.isSameCode
        ? 'with the same code'
        : 'from an older version of the checker, perhaps with the same code'
      if (status === 'passed')
        return [`${step} had ${earlier.points} points before. It still passes, but is worth less`]
      const now = failed[0] ? `this test fails: ${failed[0]}` : `its status is "${status}" ${detail.split('\n')[0]}`
      return [
        `${step} had ${earlier.points} points before${earlier.isPartial ? ' as partial credit' : ''}, ${cause}. Now ${now.trim()}`,
      ]
    })
}
