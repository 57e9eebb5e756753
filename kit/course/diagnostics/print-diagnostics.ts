/**
 * A program that prints the mistakes in files of a step that has failed, as JSON. Its arguments are the paths from the root.
 * TypeScript blocks its process for seconds, so `npm run lab` gives it one that can be ended.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { withSlashes } from '#loading/component-sources.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import { findDiagnostics } from './find-diagnostics.ts'
import { readProgram } from './read-diagnostics.ts'
import type { Diagnostic } from './remark.ts'
import { errorsAboutUndefined } from './type-errors.ts'

/** Given code must see the learner's classes: to TypeScript, those of the solution are other types. */
const paths = Object.fromEntries(
  Object.entries(LAB_OF).map(([component, lab]) => [`#${component}/*`, [`${withSlashes(root)}/labs/${lab}/src/*`]]),
)
const diagnostics = process.argv.slice(2).flatMap((file) => {
  const { program, path } = readProgram(root, { file, text: decodeText(readFileSync(join(root, file))) }, paths)
  const remarks = findDiagnostics(program, path, true).map(({ text, lines }) => ({ text, line: lines[0]! }))
  return [...remarks, ...errorsAboutUndefined(program, path)].map((remark): Diagnostic => ({ ...remark, file }))
})
console.log(JSON.stringify(diagnostics))
