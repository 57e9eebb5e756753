/** Comments as prose. Their lines were broken for a wide editor, and a page breaks them again for its own width. */

/** A comment's line that is shorter than this was ended on purpose. */
const FULL_LINE = 80
const COMMENT_LINE = /^\s*(\*|\/\/) (.*)$/
/** An item of a list, a tag, a row of a table, or a block of code. */
const BEGINS_BLOCK = /^\s*([-*] |\d+\. |[@|]|```|$)/
/** A row of a table, or columns that are aligned with spaces. */
const IS_ALIGNED = /^\s*\||\S {2,}\S/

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
