/** The files that somebody has written, as modules of a page. The solution stands in for parts that are not written. */

import { compileModule } from '#loading/compile-module.ts'
import { completedFile } from '#loading/whose-file.ts'

/** By path from the root, `labs/03-scheduler/src/queue.ts`. */
export type OwnFiles = Readonly<Record<string, string>>

/** Throws a SyntaxError if the file is no TypeScript. */
export function compileOwnFile(path: string, text: string): string {
  return compileModule(completedFile(path, text), path)
}
