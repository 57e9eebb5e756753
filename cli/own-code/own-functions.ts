/** What the text of a learner's file tells about its functions. A file with a syntax error has none. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { stubOf } from '#course/runner/parts/parts.ts'
import { isPart } from '#course/runner/reports/running-parts.ts'
import { type Declaration, parseOwnFile } from '#course/stubs/declarations.ts'
import { decodeText } from '#kit/decode-text.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { type BundledCode, hashOf } from '#loading/own-texts.ts'

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//g

/** The parts without any statement. With auto-save, each part is empty for a moment, once its `throw` is deleted. */
export function emptyParts(file: string, text: string): string[] {
  const isEmpty = ({ body }: Declaration) =>
    body && /^\{\s*\}$/.test(text.slice(body.start, body.end).replace(COMMENT, ''))
  return declarationsIn(file, text)
    .filter((each) => isEmpty(each) && isPart(`${file}:${each.symbol}`))
    .map(({ symbol }) => symbol)
}

/** The symbols of the functions and methods whose text differs between two versions of a file. */
export function changedFunctions(file: string, before: string, after: string): string[] {
  const earlier = declarationsIn(file, before).map(({ start, end }) => before.slice(start, end))
  return declarationsIn(file, after)
    .filter(({ body, start, end }) => body && !earlier.includes(after.slice(start, end)))
    .map(({ symbol }) => symbol)
}

/**
 * Who has written a line of the running code. The learner's files come with functions that are given.
 *
 * @param place such as `labs/04-controllers/src/claims.ts:68`
 */
export function authorOfLine(place: string, code: BundledCode): 'learner' | 'kit' | 'unknown' {
  const [file = '', line] = place.split(':')
  if (!file.includes('/src/')) return 'kit'
  const path = join(repositoryRoot, file)
  const text = existsSync(path) ? decodeText(readFileSync(path)) : undefined
  if (text === undefined || hashOf(text) !== code.files[file]) return 'unknown'
  const lineAt = (offset: number) => text.slice(0, offset).split('\n').length
  const symbol = declarationsIn(file, text).findLast(
    ({ body, start, end }) => body && lineAt(start) <= Number(line) && Number(line) <= lineAt(end),
  )?.symbol
  const isInStub = declarationsIn(file, stubOf(repositoryRoot, file) ?? '').some((each) => each.symbol === symbol)
  return isInStub && !isPart(`${file}:${symbol}`) ? 'kit' : 'learner'
}

function declarationsIn(file: string, text: string): readonly Declaration[] {
  try {
    return parseOwnFile(file, text).declarations
  } catch {
    return []
  }
}
