/** Loads the text of a learner's file into a page's Worker. */
import { linesOfFile } from '#lessons/engine/play-lesson.ts'
import type { Loader } from '#lessons/engine/play-text.ts'
import { compileOwnCode } from '#loading/compile-own-code.ts'
import { readableStack } from '#pages/linker/evaluate.ts'
import type { Host } from '#pages/linker/program.ts'

export function createLoader(host: Host, file: string, text: string): Loader {
  const lines = text.split('\n')
  // In WebKit, an async function has a second frame, in the line of its name.
  const isCall = (line: number) => !/^\s*(export )?async function /.test(lines[line - 1] ?? '')
  return {
    linesIn: (stack) => linesOfFile(file)(readableStack(stack)).filter(isCall),
    async load(code) {
      host.define(file, compileOwnCode(code, file))
      return (await host.load(file)) as Record<string, unknown>
    },
  }
}
