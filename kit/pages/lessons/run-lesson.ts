/** Plays lessons in a page's Worker. The Worker stays between two runs, so that a verdict comes at once. */
import type { Lesson } from '#course/lessons/lesson.ts'
import { type ChapterProgram, linesOfFile } from '#course/lessons/play-lesson.ts'
import { playText } from '#course/lessons/play-text.ts'
import type { Outcome, Played } from '#course/lessons/played.ts'
import { compileModule } from '#loading/compile-module.ts'
import { readableStack } from '../linker/evaluate.ts'
import type { Host } from '../linker/program.ts'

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

export type PlayedCode = Played

export async function run({ program: path, file }: ChapterToPlay, host: Host): Promise<void> {
  const { program } = (await host.load(path)) as { program: ChapterProgram }
  host.listen(({ lesson, text }: CodeToPlay): Promise<Outcome> => {
    // In WebKit, an async function has a second frame, in the line of its name.
    const isCall = (line: number) => !/^\s*(export )?async function /.test(text.split('\n')[line - 1] ?? '')
    const linesIn = (stack: string) => linesOfFile(file)(readableStack(stack)).filter(isCall)
    const load = async (code: string) => {
      host.define(file, compileModule(code, file))
      return (await host.load(file)) as Record<string, unknown>
    }
    return playText(program, lesson, text, { load, linesIn }, host.say)
  })
}
