/** The same code can get fewer points than its stored result, because the tests have changed. Nobody must miss that. */
import { isHidden } from '../judge/hidden-tests.ts'
import type { KeptStep, SubmissionGrade } from '../shared/results.ts'

/** The new result of a step, with the old points if they were higher. It keeps them until the code changes. */
export function withEarlierPoints(old: KeptStep | undefined, next: KeptStep): KeptStep {
  if (!old || (old.code !== undefined && old.code !== next.code)) return next
  const earlier = old.earlier ?? { points: old.points, isSameCode: old.code !== undefined }
  return earlier.points > next.points ? { ...next, earlier } : next
}

/** @param isForStudent who reads nothing about hidden tests here */
export function describeLostPoints({ labs }: SubmissionGrade, isForStudent = false): string[] {
  return labs
    .flatMap((lab) => lab.steps)
    .flatMap(({ step, earlier, status, failed = [], detail }) => {
      if (!earlier || (isForStudent && isHidden(step))) return []
      const cause = earlier.isSameCode
        ? 'with the same code'
        : 'from an older version of the checker, perhaps with the same code'
      const now = failed[0] ? `this test fails: ${failed[0]}` : `its status is "${status}" ${detail.split('\n')[0]}`
      return [`${step} had ${earlier.points} points before, ${cause}. Now ${now.trim()}`]
    })
}
