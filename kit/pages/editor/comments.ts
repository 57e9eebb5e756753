/** Comments as prose. Their lines were broken for a wide editor, and a page breaks them again for its own width. */

/** A comment's line that is shorter than this was ended on purpose. */
const FULL_LINE = 80
const COMMENT_LINE = /^\s*(\*|\/\/) (.*)$/
/** An item of a list, a tag, a row of a table, or a block of code. */
const BEGINS_BLOCK = /^\s*([-*] |\d+\. |[@|]|```|$)/
/** A row of a table, or columns that are aligned with spaces. */
const IS_ALIGNED = /^\s*\||\S {2,}\S/

export interface Contract {
  /** Of the function or method. */
  readonly name: string
  readonly markdown: string
}

/** Whether both lines belong to a comment, and the second one continues the paragraph of the first. */
export function continuesParagraph(previous: string, line: string): boolean {
  const [, previousMark, before = ''] = COMMENT_LINE.exec(previous) ?? []
  const [, mark, text = ''] = COMMENT_LINE.exec(line) ?? []
  if (!mark || mark !== previousMark || previous.length < FULL_LINE) return false
  return !BEGINS_BLOCK.test(text) && !IS_ALIGNED.test(before) && !IS_ALIGNED.test(text)
}

/** The length of what stands before the words of a comment's line. */
export function marginOf(line: string): number {
  return /^\s*(\*|\/\/)?\s*/.exec(line)![0].length
}

/**
 * The comment of the last part to write that begins at or before a line. A helper function below a part therefore keeps
 * the part's contract in view. It reads only lines, so it also works while the code has a syntax error.
 *
 * @param line from 1
 */
export function contractAt(text: string, line: number): Contract | undefined {
  const lines = text.split('\n')
  let start = 0
  let found: number | undefined
  for (const [at, each] of lines.entries()) {
    if (each.trimStart().startsWith('/**')) start = at
    if (start >= line) break
    if (/^\s*\/?\*.*@lab \d/.test(each)) found = start
  }
  if (found === undefined) return undefined
  const first = found
  const last = lines.findIndex((each, at) => at >= first && each.includes('*/'))
  const name = /([\w$]+)\s*[<(=:]/.exec(lines[last + 1]?.slice(0, 200) ?? '')?.[1]
  return name && last >= 0 ? { name, markdown: markdownOf(lines.slice(first, last + 1)) } : undefined
}

function markdownOf(lines: readonly string[]): string {
  const pieces = lines.map((line, at) =>
    continuesParagraph(lines[at - 1] ?? '', line)
      ? ` ${line.slice(marginOf(line))}`
      : `\n${line.replace('*/', '').replace(/^\s*(\/\*\*|\*) ?/, '')}`,
  )
  return pieces
    .join('')
    .replace(/@lab \d.*/, '')
    .replace(/^@param (\w+)/gm, '`$1`:')
    .trim()
}
