/** Plays lessons in a page's Worker. The Worker stays between two runs, so that a verdict comes at once. */
import type { Lesson } from '#course/lessons/lesson.ts'
import { type ChapterProgram, type LessonRun, linesOfFile, playLesson } from '#course/lessons/play-lesson.ts'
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

export type PlayedCode =
  | { readonly run: LessonRun; readonly printed: readonly string[] }
  /** The code could not be run. */
  | { readonly problem: string; readonly lines: readonly number[] }

/** A loop can print millions. */
const MAX_PRINTED_LINES = 50
const MAX_PRINTED_LENGTH = 500

export async function run({ program: path, file }: ChapterToPlay, host: Host): Promise<void> {
  const { program } = (await host.load(path)) as { program: ChapterProgram }
  let printed: string[] = []
  for (const level of ['log', 'info', 'debug', 'warn', 'error'] as const) {
    console[level] = (...values: unknown[]) => {
      if (printed.length < MAX_PRINTED_LINES) printed.push(values.map(textOf).join(' ').slice(0, MAX_PRINTED_LENGTH))
    }
  }
  host.listen(async ({ lesson, text }: CodeToPlay): Promise<PlayedCode> => {
    // In WebKit, an async function has a second frame, in the line of its name.
    const isCall = (line: number) => !/^\s*(export )?async function /.test(text.split('\n')[line - 1] ?? '')
    const linesIn = (stack: string) => linesOfFile(file)(readableStack(stack)).filter(isCall)
    printed = []
    try {
      host.define(file, compileModule(text, file))
      const exports = (await host.load(file)) as Record<string, unknown>
      return { run: await playLesson(program, lesson, { exports, linesIn }, host.say), printed }
    } catch (error) {
      const { message, stack, loc } = error as Error & { loc?: { line: number } }
      const problem = String(message).replace(/^(Error transforming )?labs\/\S+: /, '')
      return { problem, lines: loc ? [loc.line] : linesIn(stack ?? '').slice(0, 1) }
    }
  })
}

function textOf(value: unknown): string {
  if (typeof value !== 'object' || value instanceof Error) return String(value)
  if (value instanceof Promise) return 'a Promise (is an await missing?)'
  try {
    return JSON.stringify(value instanceof Map || value instanceof Set ? [...value] : value)
  } catch {
    return String(value)
  }
}
