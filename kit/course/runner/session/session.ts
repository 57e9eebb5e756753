import { pageWidth } from '#terminal/layout.ts'
import { createPaint, type Paint, wantsColours } from '#terminal/paint.ts'
import { createProgressLine, type ProgressLine } from '#terminal/progress-line.ts'
import type { Lab, Step } from '../../catalog.ts'
import { stepLine } from '../reports/lab-report.ts'

export interface SessionOptions {
  readonly root: string
  readonly lab: Lab
  /** The steps to run, in order. */
  readonly steps: readonly Step[]
  /** False for `--json`. */
  readonly print: boolean
  /** The learner is watching: the run comes again by itself, and keys stand for commands. */
  readonly watching?: boolean
  /** The learner has asked for the demo of a step that passed before, or that does not pass. */
  readonly wantsDemo?: boolean
  /** "lesson 4 of 11", if the learner is writing the one step in its chapter. */
  readonly lessonPlace?: string | undefined
  /** Finds the id of the first chapter of lessons about the lab's component. An edition may lack it. */
  readonly findChapter?: () => Promise<string | undefined>
  /** Only the tests with these words in their titles run. */
  readonly words?: string | undefined
  /** Ends what follows a verdict: the search for its cause, or a demo. */
  readonly signal?: AbortSignal
}

export interface Session extends SessionOptions {
  readonly watching: boolean
  readonly paint: Paint
  readonly width: number
  readonly line: ProgressLine
  say(lines: readonly string[]): void
  showProgress(step: Step, what: string): void
}

export function startSession(options: SessionOptions): Session {
  const { print, watching = false } = options
  const paint = createPaint(wantsColours(process.stdout))
  const width = pageWidth(process.stdout)
  const line = createProgressLine(process.stdout)
  const say = (lines: readonly string[]) => {
    line.clear()
    if (print && lines.length > 0) process.stdout.write(`${lines.join('\n')}\n`)
  }
  const showProgress = (step: Step, what: string) => {
    if (print) line.show(stepLine(step, what, undefined, paint, width))
  }
  return { ...options, watching, paint, width, line, say, showProgress }
}
