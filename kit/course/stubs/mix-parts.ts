/**
 * A learner's file in which the solution stands in for some parts, also for single methods of a class.
 *
 * What these parts need comes along: the solution's helpers and imports. The learner's code cannot call these helpers by
 * their names. The result is only run, and never saved.
 */
import MagicString from 'magic-string'
import { type Declaration, type ParsedFile, parseFile, parseOwnFile, sourceText } from './declarations.ts'
import { bindingsOf, printImports } from './import-text.ts'

/**
 * Throws if the learner's file is no TypeScript, or does not declare one of the parts.
 *
 * @param symbols the parts to take from the solution
 * @param suffix for the names of the solution's helpers that the learner's text has, too
 */
export function mixParts(ownText: string, solutionText: string, symbols: readonly string[], suffix = '$'): string {
  const own = parseOwnFile('own.ts', ownText)
  const solution = withOwnHelperNames(parseFile('solution.ts', solutionText), ownText, suffix)
  const output = new MagicString(ownText)
  for (const symbol of symbols) {
    const { start, end } = find(own, symbol)
    output.overwrite(start, end, sourceText(solution, find(solution, symbol)))
  }

  const taken = new Set([
    ...own.declarations.map(({ symbol }) => symbol),
    ...bindingsOf(ownText).map(({ local }) => local),
  ])
  for (const declaration of neededBy(symbols, solution, taken)) {
    const text = `\n${sourceText(solution, declaration)}\n`
    const [ownerName] = declaration.symbol.split('.')
    const owner = own.declarations.find(({ symbol, kind }) => symbol === ownerName && kind === 'class')
    if (declaration.kind !== 'member') output.append(text)
    else if (owner) output.appendLeft(owner.end - 1, text)
  }
  const imports = bindingsOf(solutionText).filter(({ local }) => !taken.has(local))
  return `${output}\n${printImports(imports, solutionText, undefined)}\n`
}

/** The solution's declarations that these parts use, directly or through each other, and that the learner's file lacks. */
function neededBy(symbols: readonly string[], solution: ParsedFile, taken: ReadonlySet<string>): Declaration[] {
  const lacking = solution.declarations.filter(({ symbol }) => !taken.has(symbol))
  const needed = new Set(symbols.map((symbol) => find(solution, symbol)))
  // It grows while it is read.
  for (const declaration of needed) {
    const words = wordsOf(sourceText(solution, declaration))
    for (const each of lacking) if (words.has(nameOf(each))) needed.add(each)
  }
  return lacking.filter((each) => needed.has(each))
}

function wordsOf(text: string): Set<string> {
  return new Set(text.match(/#?[\w$]+/g))
}

function nameOf({ symbol }: Declaration): string {
  return symbol.split('.').at(-1)!
}

/**
 * A learner's helper may have the name of one of the solution's, and do something else. A field that both declare is
 * shared, because the methods of a class work together through it.
 */
function withOwnHelperNames(solution: ParsedFile, ownText: string, suffix: string): ParsedFile {
  const words = wordsOf(ownText)
  const isField = ({ kind, body }: Declaration) => kind === 'member' && !body
  const isTaken = (each: Declaration) => words.has(nameOf(each)) && !isField(each)
  let text = solution.source
  for (const { symbol, kind } of solution.declarations.filter((each) => each.solutionOnly && isTaken(each))) {
    const name = symbol.split('.').at(-1)!
    // `object.name` is another name than that of a function, but `...name` is the same.
    const before = kind === 'member' ? '(?<![\\w$])' : '(?<![\\w$#]|[^.]\\.)'
    text = text.replace(new RegExp(`${before}${name}(?![\\w$])`, 'g'), () => name + suffix)
  }
  return parseFile(solution.path, text)
}

function find({ declarations }: ParsedFile, symbol: string): Declaration {
  // The last one has the body, if the function has overloads.
  const declaration = declarations.findLast((each) => each.symbol === symbol)
  if (!declaration) throw new Error(`The file does not declare ${symbol}.`)
  return declaration
}
