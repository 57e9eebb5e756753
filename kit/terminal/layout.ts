/** Text in columns. Widths count what is seen: escape sequences take no room. */

/** Wide terminals do not make longer lines: 80 columns are what reads well. */
export const PAGE_WIDTH = 80

export function pageWidth(stream: { columns?: number }): number {
  return Math.max(40, Math.min(stream.columns ?? PAGE_WIDTH, PAGE_WIDTH))
}

export function visibleWidth(text: string): number {
  return [...stripAnsi(text)].length
}

export function stripAnsi(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: an escape sequence begins with a control character.
  return text.replace(/\u001b\[[0-9;]*m/g, '')
}

/** For text of a learner's code or files. A control character could clear the terminal, so it is shown as its code. */
export function printable(text: string): string {
  const show = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  return text.replace(/(?![\n\t])[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, show)
}

export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - visibleWidth(text)))
}

/** Rows as text in aligned columns, like the output of kubectl. The first row has all columns. */
export function alignColumns(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => visibleWidth(row[column] ?? ''))))
  const lines = rows.map((row) => row.map((cell, column) => padEnd(cell, widths[column]!)).join('   '))
  return lines.map((line) => line.trimEnd()).join('\n')
}

/** `left` and `right` at the two edges of a line. */
export function spread(left: string, right: string, width: number): string {
  return right === '' ? left : `${padEnd(left, width - visibleWidth(right) - 1)} ${right}`
}

/** The first column of a timeline: `  12.500 s  `, or an arrow below such a line. */
const TIME_COLUMN = /^ *\d+\.\d+ s {2}|^ +→ /

/** It stands for a space at which no line may end. Unlike a no-break space, it is never printed. */
const GLUE = '\ue000'
/** A command ends with its sentence, or with its colour. */
const ARGUMENTS = String.raw`(?:(?![.,;:)](?:\s|$)|\.?\)|  )[^\n\u001b])*`
const CODE_IN_PROSE = new RegExp(
  [
    '`[^`\n]*`',
    String.raw`"(?:sudo|npm|npx|kubectl|docker|git) [^"\n]*"`,
    String.raw`(?:\b|(?<=\dm))(?:npm (?:run|start --|test --)|npx )${ARGUMENTS}`,
    `(?<=: )(?:sudo|kubectl|docker|git) ${ARGUMENTS}`,
  ].join('|'),
  'g',
)

/** Marks code that `wrap` and `wrapMarked` must not break. */
export function keepWhole(code: string): string {
  return code.replaceAll(' ', GLUE)
}

export function withoutMarks(text: string): string {
  return text.replaceAll(GLUE, ' ')
}

/**
 * Breaks text at spaces. Line ends and indentation in the text stay; a word longer than the line stays whole. So does a
 * command, or code between backticks, because people paste them. A line of a timeline continues beside its time.
 */
export function wrap(text: string, width: number): string[] {
  return wrapMarked(text.replace(CODE_IN_PROSE, keepWhole), width)
}

/** As `wrap`, for a text whose code has been marked with `keepWhole`. */
export function wrapMarked(text: string, width: number): string[] {
  return text.split('\n').flatMap((paragraph) => {
    const words = paragraph.trim().split(' ')
    const hanging = ' '.repeat(TIME_COLUMN.exec(paragraph)?.[0].length ?? 0)
    const lines: string[] = []
    let line = /^ */.exec(paragraph)![0] + words[0]
    for (const word of words.slice(1)) {
      if (visibleWidth(line) + 1 + visibleWidth(word) > width) {
        lines.push(line)
        line = hanging + word
      } else {
        line = `${line} ${word}`
      }
    }
    return [...lines, line.trimEnd()].map(withoutMarks)
  })
}

/** Prefixes every line that is not empty. */
export function indent(lines: readonly string[], columns: number): string[] {
  return lines.map((line) => (line === '' ? '' : ' '.repeat(columns) + line))
}
