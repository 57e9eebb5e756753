/** What comes of playing a lesson with a text, and the rules for the Worker or process in which that happens. */
import type { Remark } from '#course/diagnostics/remark.ts'
import type { Chapter, Lesson } from './lesson.ts'
import { type ChapterCode, codeOf, fileOf } from './lesson-code.ts'
import type { LessonRun } from './play-lesson.ts'

export type RunResult =
  /** The notes are about mistakes that the run has shown. They fail nothing. */
  | { readonly run: LessonRun; readonly notes: readonly Remark[] }
  /** The code could not be run. */
  | { readonly problem: string; readonly lines: readonly number[] }

export interface Source {
  /** From the repository's root. */
  readonly file: string
  readonly text: string
  /** The code that the learner was given. Lines of the text that are in it are never marked. */
  readonly given: string
  /** The text is what the lesson begins with. It has no mistake of the learner's. */
  readonly isUntouched?: boolean
}

export type Played = RunResult & { readonly source: Source }

export function sourceOf(code: ChapterCode, chapter: Chapter, lesson: Lesson, text: string): Source {
  const brought = Object.values(code.given).flatMap((all) => all.map((each) => each.text))
  const given = [code.checkpoints[0], ...brought].join('\n')
  const isUntouched = lesson.kind !== 'hunt' && text === codeOf(code, lesson).before
  return { file: fileOf(chapter, lesson), text, given, isUntouched }
}

export function hasPassed(result: RunResult): boolean {
  return 'run' in result && !result.run.failure
}

/** For a last lesson. Its `also` names scenes that the step does not have, and they are played after all of the step's. */
export function passesStep({ alsoPasses }: Lesson, result: RunResult): boolean {
  return hasPassed(result) || ('run' in result && alsoPasses.includes(result.run.title))
}

/** A scene takes a fraction of a second. */
export const STUCK_AFTER_SECONDS = 8

/** For code that was stopped from outside. An endless `while` or `for` never comes this far: the probe ends it. */
export function stuckIn(scene: string | undefined): RunResult {
  const where = scene ? `in the scene "${scene}"` : 'while the file was loaded'
  return {
    problem:
      `It was stopped, because it did not respond ${where}. ` +
      'Does a loop run without a pause, perhaps because an `await` is missing? Or does a function call itself without end?',
    lines: [],
  }
}

/** A real timer can fire long after its run, and throw or loop in a later one. So its Worker or process is replaced. */
export function mayLeaveTimers(text: string): boolean {
  return /set(Timeout|Interval|Immediate)|timers|\.timeout\(/.test(text)
}
