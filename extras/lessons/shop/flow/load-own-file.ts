/** Turns the text of a learner's file into a component that can run in the shop's cluster. */

import { findSyntaxError } from '#course/diagnostics/syntax-error.ts'
import type { Loader } from '../../engine/play-text.ts'
import type { OwnFile } from '../own-files.ts'
import type { ComponentFile } from '../serve-shop.ts'

export async function loadOwnFile({ component, text }: ComponentFile, { load, linesIn }: Loader): Promise<OwnFile> {
  const syntax = findSyntaxError(text)
  if (syntax) throw new Error(`Line ${syntax.line} has a syntax error. ${syntax.message}`)
  return { component, exports: await load(text), linesIn }
}
