/**
 * A learner's file in which the solution stands in for some parts, also for single methods of a class.
 *
 * What these parts need comes along: the solution's helpers and imports. The result is only run, and never saved.
 */
import MagicString from 'magic-string'
import { type Declaration, type ParsedFile, parseFile, parseOwnFile, sourceText } from './declarations.ts'
import { bindingsOf, printImports } from './import-text.ts'

/**
 * Throws if the learner's file is no TypeScript, or does not declare one of the parts.
 *
 * @param symbols the parts to take from the solution
 */
export function mixParts(ownText: string, solutionText: string, symbols: readonly string[]): string {
  const own = parseOwnFile('own.ts', ownText)
  const solution = withOwnHelperNames(parseFile('solution.ts', solutionText), own)
  const output = new MagicString(ownText)
  for (const symbol of symbols) {
    const { start, end } = find(own, symbol)
    output.overwrite(start, end, sourceText(solution, find(solution, symbol)))
  }

  const taken = new Set([
    ...own.declarations.map(({ symbol }) => symbol),
    ...bindingsOf(ownText).map(({ local }) => local),
  ])
  for (const declaration of solution.declarations.filter(({ symbol }) => !taken.has(symbol))) {
    const text = `\n${sourceText(solution, declaration)}\n`
    const [ownerName] = declaration.symbol.split('.')
    const owner = own.declarations.find(({ symbol, kind }) => symbol === ownerName && kind === 'class')
    if (declaration.kind !== 'member') output.append(text)
    else if (owner) output.appendLeft(owner.end - 1, text)
  }
  const imports = bindingsOf(solutionText).filter(({ local }) => !taken.has(local))
  return `${output}\n${printImports(imports, solutionText, undefined)}\n`
}

/** A learner's helper may have the name of one of the solution's, and do something else. So those get a `$`. */
function withOwnHelperNames(solution: ParsedFile, own: ParsedFile): ParsedFile {
  const isTaken = ({ symbol }: Declaration) => own.declarations.some((each) => each.symbol === symbol)
  let text = solution.source
  for (const { symbol, kind } of solution.declarations.filter((each) => each.solutionOnly && isTaken(each))) {
    const name = symbol.split('.').at(-1)!
    // `object.name` is another name than that of a function, but `...name` is the same.
    const before = kind === 'member' ? '(?<![\\w$])' : '(?<![\\w$#]|[^.]\\.)'
    text = text.replace(new RegExp(`${before}${name}(?![\\w$])`, 'g'), () => `${name}$`)
  }
  return parseFile(solution.path, text)
}

function find({ declarations }: ParsedFile, symbol: string): Declaration {
  // The last one has the body, if the function has overloads.
  const declaration = declarations.findLast((each) => each.symbol === symbol)
  if (!declaration) throw new Error(`The file does not declare ${symbol}.`)
  return declaration
}
