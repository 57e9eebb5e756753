/**
 * Whether a part depends on state that the learner has added: a field of a class, or a variable of a file. The solution
 * knows nothing of it. So if a test passes with the solution in the place of such a part, the mistake may as well be in
 * another part, which has stored something wrong there.
 */
import { solutionFile } from '#loading/whose-file.ts'
import { type Declaration, parseFile, parseOwnFile } from '../../stubs/declarations.ts'
import type { Part } from '../outcomes/outcome.ts'
import { isDeclared, type LabCode } from './judged-code.ts'

const CHANGEABLE = /^(export )?(let |var |const [^=]+=\s*(new |\[\]|\{\}))/
/** The start of a field's first value, such as `new Set` or `[`. */
const KIND_OF_VALUE = /=(?!>)\s*(new \w+|[[{])/

export function usesOwnState(code: LabCode, part: Part): boolean {
  return ownStateOf(code, [part]).length > 0
}

/** The symbols of the learner's fields and variables that these parts use: `Queue.#changes`, `changes`. */
export function ownStateOf(code: LabCode, parts: readonly Part[]): string[] {
  const declared = parts.filter((part) => isDeclared(code, part))
  return [...new Set(declared.map(({ file }) => file))].flatMap((file) => {
    const ownText = code.read(file)
    const solutionText = code.read(solutionFile(file))
    // The learner may have chosen the name of one of our fields, for an array where we have a Set.
    const identify = (text: string, { symbol, start, end }: Declaration) =>
      `${symbol} ${KIND_OF_VALUE.exec(text.slice(start, end))?.[1]}`
    const ofSolution = new Set(
      parseFile('solution.ts', solutionText).declarations.map((each) => identify(solutionText, each)),
    )
    const isState = (each: Declaration) =>
      !each.body && (each.kind === 'member' || CHANGEABLE.test(ownText.slice(each.start, each.end)))
    const symbols = declared.filter((part) => part.file === file).map(({ symbol }) => symbol)
    return reachedFrom(ownText, symbols)
      .filter((each) => isState(each) && !ofSolution.has(identify(ownText, each)))
      .map(({ symbol }) => symbol)
  })
}

/** The declarations of these symbols, and those in the same file that they use, directly or through each other. */
export function reachedFrom(text: string, symbols: readonly string[]): Declaration[] {
  const { declarations } = parseOwnFile('own.ts', text)
  const reached = new Set(declarations.filter(({ symbol }) => symbols.includes(symbol)))
  // It grows while it is read.
  for (const { start, end } of reached) {
    const words = new Set(text.slice(start, end).match(/#?[\w$]+/g))
    const named = declarations.filter((each) => words.has(each.symbol.split('.').at(-1)!))
    for (const each of named) if (each.kind !== 'class') reached.add(each)
  }
  return [...reached]
}

/** For a report: "`#changes` and `#inFlight`". */
export function nameState(symbols: readonly string[]): string {
  return symbols.map((symbol) => `\`${symbol.split('.').at(-1)}\``).join(' and ')
}
