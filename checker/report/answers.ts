/** The questions to the instructor, with lines to paste: the two answers, and the command that repeats the run. */
import { counted } from '#kit/counted.ts'
import type { FinalGrade, StepInDoubt } from '../grade/final-grade.ts'
import { answerAbout, pointsField } from '../grade/pasted-answers.ts'
import { visibleIdOf } from '../judge/hidden-tests.ts'
import type { LineToPaste, Question } from '../shared/decisions.ts'
import { isHandIn } from '../shared/hand-in-steps.ts'

/** What only the command line knows. */
export interface Answering {
  /** The file of decisions that the same command would read, if there is one. */
  readonly file?: string | undefined
  /** What the grades are based on: the submissions, steps, decisions and deadline, with a line for each. */
  readonly basis?: readonly string[]
  /** The questions about students who have no row in this run's reports. */
  readonly withoutRow?: readonly Question[]
  /** True if this run only repeats a graded one. */
  readonly isRepeat?: boolean
  readonly repeatCommand?: (student: string, step: string, seed: number) => string | undefined
}

/** Each question that concerns the whole class, once. */
export function questionsAboutClass(finals: readonly FinalGrade[], { withoutRow = [] }: Answering): Question[] {
  const all = finals.flatMap(({ asked }) => asked.filter(({ isAboutClass }) => isAboutClass))
  const shared = [...new Map(all.map((question) => [question.text, question])).values()].map((question) => {
    const count = all.filter(({ text }) => text === question.text).length
    return { ...question, text: `${question.text}. This holds back ${counted(count, 'grade')}` }
  })
  return [...shared, ...withoutRow]
}

/** The questions about one student. If a step and its hidden tests raise several, the lines follow the last one. */
export function withAnswers(student: string, final: FinalGrade, answering: Answering): Question[] {
  const { inDoubt, upload } = final
  const asked = final.asked.filter(({ isAboutClass }) => !isAboutClass)
  const subjects = asked.map(({ text }) => visibleIdOf(text.split(/[: ]/, 1)[0]!))
  return asked.map((question, at) => {
    const rows = inDoubt.filter(({ step }) => subjects.lastIndexOf(visibleIdOf(step)) === at)
    return rows.length > 0 ? { ...question, lines: linesFor(student, upload, rows, answering) } : question
  })
}

export function howToAnswer({ file, isRepeat }: Answering): string {
  if (isRepeat) return 'This run has changed no results. Add your answer to the decisions of the graded run.'
  return file
    ? `Add each answer as a new line to ${file}, and run the same command again.`
    : 'Write each answer as a line of a file, and run the same command again with --overrides FILE.'
}

/** @param rows those of one step */
function linesFor(
  student: string,
  upload: string | undefined,
  rows: readonly StepInDoubt[],
  answering: Answering,
): LineToPaste[] {
  const answer = (label: string, pointsOf: (row: StepInDoubt) => number) =>
    answerAbout(student, label, pointsField(rows.map((row) => [row.step, pointsOf(row)])), upload)
  const { step, seed, hasPassed } = rows[0]!
  const command = seed === undefined || isHandIn(step) ? undefined : answering.repeatCommand?.(student, step, seed)
  return [
    answer('To give full points:', ({ fullPoints }) => fullPoints),
    hasPassed ? answer('To give no points:', () => 0) : answer('To let the failure stand:', ({ points }) => points),
    ...(command ? [{ label: 'To repeat the graded run:', line: command }] : []),
  ]
}
