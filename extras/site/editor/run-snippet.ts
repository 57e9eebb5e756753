/**
 * Runs the code of a guide's `npx tsx -e "…"` in a page's Worker. As in a terminal, its imports lead to the solutions.
 */

import { captureConsole } from '#course/diagnostics/capture-console.ts'
import { formatValues } from '#course/diagnostics/format-values.ts'
import { compileModule } from '#loading/compile-module.ts'
import type { Host } from '#pages/linker/program.ts'

const PATH = 'snippet.ts'

/** Resolves with what the code has printed. */
export async function run(code: string, host: Host): Promise<string> {
  const printed: string[] = []
  captureConsole((values) => printed.push(formatValues(values)))
  host.define(PATH, compileModule(code, PATH))
  await host.load(PATH)
  return printed.join('\n')
}
