/** Plays lessons in a page's Worker. The Worker stays between two runs, so that a verdict comes at once. */
import type { Lesson } from '#course/lessons/lesson.ts'
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { playText } from '#course/lessons/play-text.ts'
import type { RunResult } from '#course/lessons/played.ts'
import type { Host } from '../linker/program.ts'
import { createLoader } from './load-in-worker.ts'

export interface ChapterToPlay {
  /** The path of its `chapter.ts`. */
  readonly program: string
  /** The path of the learner's file. */
  readonly file: string
}

export interface CodeToPlay {
  readonly lesson: Lesson
  readonly text: string
}

export async function run({ program: path, file }: ChapterToPlay, host: Host): Promise<void> {
  const { program } = (await host.load(path)) as { program: ChapterProgram }
  // From this first sign on, silence is the fault of the learner's code.
  host.say('')
  host.listen(
    ({ lesson, text }: CodeToPlay): Promise<RunResult> =>
      playText(program, lesson, text, createLoader(host, file, text), host.say),
  )
}
