/**
 * Whether a part depends on state that the learner has added: a field of a class, or a variable of a file. The solution
 * knows nothing of it. So if a test passes with the solution in the place of such a part, the mistake may as well be in
 * another part, which has stored something wrong there.
 */
import { solutionFile } from '#loading/whose-file.ts'
import { type Declaration, parseFile, parseOwnFile } from '../../stubs/declarations.ts'
import type { Part } from '../outcomes/outcome.ts'
import type { LabCode } from './judged-code.ts'

const CHANGEABLE = /^(export )?(let |const [^=]+=\s*(new |\[\]|\{\}))/
/** The start of a field's first value, such as `new Set` or `[`. */
const KIND_OF_VALUE = /=(?!>)\s*(new \w+|[[{])/

export function usesOwnState({ read }: LabCode, { symbol, file }: Part): boolean {
  const ownText = read(file)
  const solutionText = read(solutionFile(file))
  const { declarations } = parseOwnFile('own.ts', ownText)
  // The learner may have chosen the name of one of our fields, for an array where we have a Set.
  const identify = (text: string, { symbol, start, end }: Declaration) =>
    `${symbol} ${KIND_OF_VALUE.exec(text.slice(start, end))?.[1]}`
  const ofSolution = new Set(
    parseFile('solution.ts', solutionText).declarations.map((each) => identify(solutionText, each)),
  )
  const textOf = ({ start, end }: Declaration) => ownText.slice(start, end)
  const isState = (each: Declaration) =>
    !ofSolution.has(identify(ownText, each)) && !each.body && (each.kind === 'member' || CHANGEABLE.test(textOf(each)))

  const reached = new Set(declarations.filter((each) => each.symbol === symbol))
  // It grows while it is read.
  for (const declaration of reached) {
    const words = new Set(textOf(declaration).match(/#?[\w$]+/g))
    const named = declarations.filter((each) => words.has(each.symbol.split('.').at(-1)!))
    for (const each of named) if (each.kind !== 'class') reached.add(each)
  }
  return [...reached].some(isState)
}
