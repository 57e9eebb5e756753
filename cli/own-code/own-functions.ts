/** What the text of a learner's file tells about its functions. A file with a syntax error has none. */
import { isPart } from '#course/runner/reports/running-parts.ts'
import { type Declaration, parseOwnFile } from '#course/stubs/declarations.ts'

const COMMENT = /\/\/.*|\/\*[\s\S]*?\*\//g

/** The parts without any statement. With auto-save, each part is empty for a moment, once its `throw` is deleted. */
export function emptyParts(file: string, text: string): string[] {
  const isEmpty = ({ body }: Declaration) =>
    body && /^\{\s*\}$/.test(text.slice(body.start, body.end).replace(COMMENT, ''))
  return declarationsIn(file, text)
    .filter((each) => isEmpty(each) && isPart(`${file}:${each.symbol}`))
    .map(({ symbol }) => symbol)
}

function declarationsIn(file: string, text: string): readonly Declaration[] {
  try {
    return parseOwnFile(file, text).declarations
  } catch {
    return []
  }
}
