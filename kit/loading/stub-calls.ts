/**
 * Finds the calls `new NotImplemented('3.1', 'fits', 'Check the room', 'labs/…/fits.ts')` that stubs throw.
 *
 * The text may be a student's submission. So each repetition in the pattern has a limit, and a search takes linear time.
 */

export interface StubCall {
  /** "3.1" */
  readonly step: string
  /** `tolerates`, or `SchedulingQueue.pop` */
  readonly symbol: string
  /** The offset of `new`. */
  readonly start: number
  /** The offset after the closing parenthesis. Undefined if the learner has changed the call's end beyond recognition. */
  readonly end: number | undefined
}

const GAP = String.raw`\s{0,200}`
const STRING = String.raw`(?:'(?:[^'\\\n]|\\.){0,500}'|"(?:[^"\\\n]|\\.){0,500}")`
const STEP = String.raw`(?<stepQuote>['"])(?<step>.{1,20}?)\k<stepQuote>`
const SYMBOL = String.raw`(?<symbolQuote>['"])(?<symbol>.{1,200}?)\k<symbolQuote>`
/** The task, the file, and the closing parenthesis. */
const REST = String.raw`(?<rest>(?:,${GAP}${STRING}){0,2},?${GAP}\))`
const CALL = new RegExp(String.raw`new NotImplemented\(${GAP}${STEP},${GAP}${SYMBOL}${REST}?`, 'g')

export function findStubCalls(text: string): StubCall[] {
  return [...text.matchAll(CALL)].map((match) => {
    const { step = '', symbol = '', rest } = match.groups!
    const end = rest === undefined ? undefined : match.index + match[0].length
    return { step, symbol, start: match.index, end }
  })
}

/** The text before and after the statement that throws this call, without the white space around the statement. */
export function textAround(text: string, { start, end }: StubCall): { before: string; after: string } | undefined {
  if (end === undefined) return undefined
  const statementStart = text.endsWith('throw ', start) ? start - 'throw '.length : start
  return { before: text.slice(0, statementStart).trimEnd(), after: text.slice(end).replace(/^[\s;]+/, '') }
}
