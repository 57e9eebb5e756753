/**
 * Moves compiled code back to the lines of its source. Browsers apply no source map to an error's stack, and the reports
 * and the editor read lines from stacks.
 *
 * Only line breaks are added or removed. That is safe for code as TypeScript prints it: without comments, and with a
 * semicolon after each statement.
 */
import { decode } from '@jridgewell/sourcemap-codec'

/** An offset in the compiled code, and the line and column of the source that it comes from. All count from 0. */
interface Place {
  readonly offset: number
  readonly line: number
  readonly column: number
}

/** After other characters, a line break can change the meaning, as it does after `return`. */
const BEFORE_SAFE_BREAK = /[\n([{,;=>?:&|.]/

/**
 * @param code with CRLF for the compiler's own line breaks, and LF for those inside strings, which must stay
 * @param mappings the field of this name in the code's source map
 */
export function onSourceLines(code: string, mappings: string): string {
  // Two spaces, so that all offsets stay as they are.
  const joined = code.replaceAll('\r\n', '  ')
  const pieces: string[] = []
  let copied = 0
  let currentLine = 0
  for (const { offset, line, column } of inSourceOrder(placesForBreaks(code, mappings))) {
    const piece = joined.slice(copied, offset)
    currentLine += piece.split('\n').length - 1
    pieces.push(piece)
    // The indentation is for the debugger, which shows this code.
    if (line > currentLine) pieces.push('\n'.repeat(line - currentLine), ' '.repeat(column))
    copied = offset
    currentLine = Math.max(line, currentLine)
  }
  return pieces.join('') + joined.slice(copied)
}

function placesForBreaks(code: string, mappings: string): Place[] {
  const lineStarts = [0, ...[...code.matchAll(/[\n\u2028\u2029]/g)].map(({ index }) => index + 1)]
  const allowsBreak = ({ offset }: Place) => {
    let before = offset - 1
    while (code[before] === ' ') before--
    return BEFORE_SAFE_BREAK.test(code[before] ?? '\n')
  }
  return decode(mappings)
    .flatMap((segments, index) =>
      segments.map(([start, , line = 0, column = 0]) => ({ offset: lineStarts[index]! + start, line, column })),
    )
    .filter(allowsBreak)
}

/**
 * The longest sequence of places whose lines never fall. The compiler moves a few statements, such as the export of a
 * function. If we followed one of them down to its line, all the code after it would be too far down.
 */
function inSourceOrder(places: readonly Place[]): Place[] {
  interface Sequence {
    readonly last: Place
    readonly before: Sequence | undefined
  }
  // For each length, the sequence that ends in the lowest line.
  const best: Sequence[] = []
  for (const place of places) {
    const index = best.findLastIndex(({ last }) => last.line <= place.line)
    best[index + 1] = { last: place, before: best[index] }
  }
  const ordered: Place[] = []
  for (let sequence = best.at(-1); sequence; sequence = sequence.before) ordered.push(sequence.last)
  return ordered.reverse()
}
