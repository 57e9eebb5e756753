/** The files that somebody has written, as modules of a page. The solution stands in for parts that are not written. */

import { compileOwnCode } from '#loading/compile-own-code.ts'
import { completedFile } from '#loading/whose-file.ts'

/** By path from the root, `labs/03-scheduler/src/queue.ts`. */
export type OwnFiles = Readonly<Record<string, string>>

/** Throws a SyntaxError if the file is no TypeScript. */
export function compileOwnFile(path: string, text: string): string {
  return compileOwnCode(completedFile(path, text), path)
}
