/** The marks of an oral exam, from the instructor's decisions. They are added to the points of the steps. */

import type { Question } from '../shared/decisions.ts'
import { answerAbout } from './pasted-answers.ts'

/** The part of the decisions that is about the exam. */
interface Marks {
  readonly oral?: number
  readonly students?: Readonly<Record<string, { readonly oral?: number }>>
}

export interface OralGrade {
  readonly points: number
  readonly maxPoints: number
  readonly notes: readonly string[]
  /** A mark that is missing is a question, and not 0. */
  readonly questions: readonly Question[]
}

export function oralOf(id: string, { oral: maxPoints, students }: Marks): OralGrade {
  const none = { points: 0, maxPoints: maxPoints ?? 0, notes: [], questions: [] }
  if (!maxPoints) return none
  const points = students?.[id]?.oral
  if (points === undefined) {
    const answer = answerAbout(id, `To give a mark, with your number from 0 to ${maxPoints}:`, `oral: ${maxPoints}`)
    return { ...none, questions: [{ text: 'The oral exam has no mark', lines: [answer] }] }
  }
  return { ...none, points, notes: [`oral exam: ${points} of ${maxPoints} points`] }
}

export function problemOfMarks({ oral: maximum, students = {} }: Marks): string | undefined {
  if (maximum !== undefined && maximum <= 0) return 'the maximum must be greater than 0'
  for (const [id, { oral }] of Object.entries(students)) {
    if (oral === undefined) continue
    if (maximum === undefined)
      return `student ${id} has a mark, but the file has no maximum. Add a line such as "oral: 10"`
    if (oral < 0 || oral > maximum) return `the mark of student ${id} must be from 0 to ${maximum}, not ${oral}`
  }
  return undefined
}
