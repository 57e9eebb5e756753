/**
 * Where the instructor's inputs disagree, a remark is not enough, because a wrong number may reach the gradebook. The
 * grades are held back until the instructor corrects the input, or accepts it. One cause is one question.
 */
import type { Decisions, Question } from '../shared/decisions.ts'
import type { Student } from '../shared/submission.ts'
import { acceptance, tokenOf } from './change-questions.ts'

export interface Disagreement extends Pick<Question, 'text' | 'hidesOthers'> {
  /** The line, file or student that it is about. An answer holds for as long as this and `scope` stay the same. */
  readonly detail: string
  readonly scope?: unknown
  /** The first word of the code under `accept`, and the label of that answer. */
  readonly kind: string
  readonly label: string
  /** The students whose grades may be wrong. */
  readonly holds: readonly Pick<Student, 'id'>[]
}

export interface Asked {
  readonly decisions: Decisions
  /** The questions that hold no grade back, because their students have none. */
  readonly withoutRow: readonly Question[]
}

export function askAbout(disagreements: readonly Disagreement[], decided: Decisions): Asked {
  const open = disagreements
    .map((each) => ({ ...each, token: tokenOf(each.kind, [each.detail, each.scope]) }))
    .filter(({ token }) => !decided.accept?.includes(token))
  let decisions = decided
  const withoutRow: Question[] = []
  for (const { text, label, hidesOthers } of new Map(open.map((each) => [each.text, each])).values()) {
    const cases = open.filter((each) => each.text === text)
    const ids = new Set(cases.flatMap(({ holds }) => holds.map(({ id }) => id)))
    const question = {
      text,
      hidesOthers,
      details: cases.map(({ detail }) => detail),
      lines: [acceptance(cases, label)],
    }
    if (ids.size === 0) withoutRow.push(question)
    else decisions = holdBack(decisions, [...ids], question)
  }
  return { decisions, withoutRow }
}

export function holdBack(decisions: Decisions, ids: readonly string[], question: Question): Decisions {
  const held = new Map(decisions.held)
  for (const id of ids) held.set(id, [...(held.get(id) ?? []), { isAboutClass: ids.length > 1, ...question }])
  return { ...decisions, held }
}
