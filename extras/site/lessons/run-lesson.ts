/** Plays lessons in a page's Worker. The Worker stays between two runs, so that a verdict comes at once. */
import type { Lesson } from '#lessons/engine/lesson.ts'
import type { ChapterProgram } from '#lessons/engine/play-lesson.ts'
import { playText } from '#lessons/engine/play-text.ts'
import type { RunResult } from '#lessons/engine/played.ts'
import type { Host } from '#pages/linker/program.ts'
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
