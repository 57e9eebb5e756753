/**
 * Code for reading in a terminal: lines that are too long break between words, never within a word or a string.
 *
 * The comment sign is repeated on every line. A comment at the end of a line moves above it. Other code continues with
 * four more columns of indentation.
 */
export function wrapCode(code: string, width: number): string[] {
  return withJoinedComments(code.split('\n'), width).flatMap((line) =>
    line.length <= width ? [line] : wrapLine(line, width),
  )
}

/** A comment's line that must be broken takes in the next one. Otherwise, long and short lines would alternate. */
function withJoinedComments(lines: readonly string[], width: number): string[] {
  const joined: string[] = []
  for (const line of lines) {
    const [, sign, words] = /^( *(?:\/\/|\*) )([\w`(].*)$/.exec(line) ?? []
    const previous = joined.at(-1) ?? ''
    if (sign && previous.startsWith(sign) && previous.length > width) joined.push(`${joined.pop()} ${words}`)
    else joined.push(line)
  }
  return joined
}

/** A comment sign within a string begins no comment. */
const CODE_AND_COMMENT = /^( *\w(?:[^'"`]|'[^']*'|"[^"]*"|`[^`]*`)*?) ((?:\/\/|#) .*)$/

function wrapLine(line: string, width: number): string[] {
  const indentation = /^ */.exec(line)![0]
  const [, code, comment] = CODE_AND_COMMENT.exec(line) ?? []
  if (code) return wrapCode(`${indentation}${comment}\n${code.trimEnd()}`, width)
  const [opening, rest] = prefixOf(line)
  const lines: string[] = []
  let current = line.slice(0, line.length - rest.length)
  let words = 0
  for (const word of wordsOf(rest, opening.trim() !== '')) {
    if (words > 0 && current.length + 1 + word.length > width) {
      lines.push(current)
      current = `${indentation}${opening}${word}`
    } else {
      current += words === 0 ? word : ` ${word}`
    }
    words++
  }
  return [...lines, current]
}

/** In code, a string counts as one word. In a comment, a quotation mark may be an apostrophe. */
function wordsOf(text: string, isComment: boolean): string[] {
  return isComment ? text.split(/ (?!\*\/$)/) : (text.match(/(?:(['"`])(?:\\.|(?!\1)[^\\])*\1|\S)+/g) ?? [])
}

/** The beginning of continuation lines, after the line's own indentation, and the text that may be broken. */
function prefixOf(line: string): [continuation: string, rest: string] {
  const block = /^ *(\/?\*+ )(?!\/)(.*)$/.exec(line)
  if (block) return [block[1]!.startsWith('/') ? ' * ' : '* ', block[2]!]
  const comment = /^ *(\/\/ |# )(.*)$/.exec(line)
  if (comment) return [comment[1]!, comment[2]!]
  return ['    ', line.trimStart()]
}
