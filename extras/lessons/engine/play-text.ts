/**
 * Plays a lesson with the text of a learner's file. The page calls this in a Worker, and the terminal in a process of
 * its own, so that both can end code that never comes back.
 */

import { captureConsole } from '#course/diagnostics/capture-console.ts'
import { instrument } from '#course/diagnostics/instrument.ts'
import { Probe } from '#course/diagnostics/probe.ts'
import { findSyntaxError } from '#course/diagnostics/syntax-error.ts'
import type { Lesson } from './lesson.ts'
import { type ChapterProgram, type Component, playLesson } from './play-lesson.ts'
import type { RunResult } from './played.ts'

/** How an end turns a text into a module. */
export interface Loader {
  load(code: string): Promise<Component['exports']>
  readonly linesIn: Component['linesIn']
}

/** @param onScene is called before each run of a scene, as a sign of life */
export async function playText(
  program: ChapterProgram,
  lesson: Lesson,
  text: string,
  { load, linesIn }: Loader,
  onScene?: (title: string) => void,
): Promise<RunResult> {
  const probe = new Probe(text)
  Object.assign(globalThis, { $probe: probe })
  const releaseConsole = captureConsole((values) => probe.print(values))
  try {
    const exports = await load(instrument(text))
    const run = await playLesson(program, lesson, { exports, linesIn, probe }, onScene)
    return { run, notes: [...probe.changingLines].map(([line, note]) => ({ text: note, lines: [line] })) }
  } catch (error) {
    const syntax = findSyntaxError(text)
    if (syntax) return { problem: syntax.message, lines: [syntax.line] }
    const { message = String(error), stack = '', loc } = Object(error) as Partial<Error> & { loc?: { line: number } }
    const line = probe.endlessLine ?? loc?.line ?? linesIn(stack)[0] ?? lineOfImport(message, probe.lines)
    return { problem: message.replace(/^\S+\.ts: /, ''), lines: line ? [line] : [] }
  } finally {
    releaseConsole()
  }
}

/** An import that fails has no line in its stack, but its message quotes the module. */
function lineOfImport(message: string, lines: readonly string[]): number {
  const name = /[\w.-]+(?=' (?:imported|does not))|[\w-]+\.ts(?=\.$)/.exec(message)?.[0]
  return name ? lines.findIndex((line) => /\bfrom /.test(line) && line.includes(name)) + 1 : 0
}
