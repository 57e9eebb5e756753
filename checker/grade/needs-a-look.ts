/** Points that may be too low, but not so likely that the grade is held back. */
import type { SubmissionGrade } from '../shared/results.ts'
import { type FinalGrade, finalSteps } from './final-grade.ts'

const CHANGED =
  'fails here. It passed at home, but its files have changed since. If that change is harmless, the checker may be wrong'

export function stepsThatNeedALook(grade: SubmissionGrade, final: FinalGrade): string[] {
  return grade.labs
    .flatMap((lab) => finalSteps(lab, final))
    .flatMap(({ step, status, points, decided }) => {
      if (status !== 'passed') return !decided && grade.changedSincePass?.includes(step) ? `${step} ${CHANGED}` : []
      return decided === 'less' ? `${step} passes, but your decisions give it ${points} points` : []
    })
}
