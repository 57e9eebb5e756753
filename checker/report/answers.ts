/** The questions to the instructor, with lines to paste: the two answers, and the command that repeats the run. */
import type { FinalGrade, StepInDoubt } from '../grade/final-grade.ts'

/** What only the command line knows. */
export interface Answering {
  /** The file of decisions that the same command would read, if there is one. */
  readonly file?: string | undefined
  /** True if this run only repeats a graded one. */
  readonly isRepeat?: boolean
  readonly repeatCommand?: (student: string, step: string, seed: number) => string | undefined
}

interface LineToPaste {
  readonly label: string
  readonly line: string
}

export interface ShownQuestion {
  readonly text: string
  readonly lines: readonly LineToPaste[]
}

/** If a step raises several questions, its lines follow the last one. */
export function withAnswers(
  student: string,
  { questions, inDoubt }: FinalGrade,
  answering: Answering,
): ShownQuestion[] {
  const subjects = questions.map((text) => text.split(/[: ]/, 1)[0])
  return questions.map((text, at) => {
    const step = inDoubt.find(({ step }) => subjects.lastIndexOf(step) === at)
    return { text, lines: step ? linesFor(student, step, answering) : [] }
  })
}

export function howToAnswer({ file, isRepeat }: Answering): string {
  if (isRepeat) return 'This run has changed no results. Add your answer to the decisions of the graded run.'
  return file
    ? `Add each answer as a new line to ${file}, and run the same command again.`
    : 'Write each answer as a line of a file, and run the same command again with --overrides FILE.'
}

function linesFor(
  student: string,
  { step, fullPoints, points, seed }: StepInDoubt,
  answering: Answering,
): LineToPaste[] {
  const answer = (given: number) => `students: { ${JSON.stringify(student)}: { points: { "${step}": ${given} } } }`
  const command = seed === undefined ? undefined : answering.repeatCommand?.(student, step, seed)
  return [
    { label: 'To give full points:', line: answer(fullPoints) },
    { label: 'To let the failure stand:', line: answer(points) },
    ...(command ? [{ label: 'To repeat the graded run:', line: command }] : []),
  ]
}
