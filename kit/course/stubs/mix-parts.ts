/**
 * A learner's file in which the solution stands in for some parts, also for single methods of a class.
 *
 * What these parts need comes along: the solution's helpers and imports. The learner's code cannot call these helpers by
 * their names.
 */

import MagicString from 'magic-string'
import { ownerOf } from '#loading/stand-ins.ts'
import { type Declaration, type ParsedFile, parseFile, parseOwnFile, sourceText } from './declarations.ts'
import { bindingsOf, printImports } from './import-text.ts'
import { rename } from './rename.ts'

/**
 * Throws if the learner's file is no TypeScript, or does not declare one of the parts.
 *
 * @param symbols the parts to take from the solution
 * @param suffix for the names of the solution's helpers that the learner's text has, too
 */
export function mixParts(ownText: string, solutionText: string, symbols: readonly string[], suffix = '$'): string {
  const own = parseOwnFile('own.ts', ownText)
  const renamed = withOwnHelperNames(parseFile('solution.ts', solutionText), ownText, suffix)
  const solution = parseFile(renamed.path, rename(renamed.source, collidingNames(renamed, own), suffix))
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
    const ownerName = ownerOf(declaration.symbol)
    const owner = own.declarations.find(({ symbol, kind }) => symbol === ownerName && kind === 'class')
    if (declaration.kind !== 'member') output.append(text)
    else if (owner) output.appendLeft(owner.end - 1, text)
  }
  const words = wordsOf(output.toString())
  const imports = bindingsOf(solution.source).filter(({ local }) => !taken.has(local) && words.has(local))
  if (imports.length > 0) output.append(`\n${printImports(imports, solution.source, undefined)}\n`)
  return output.toString()
}

/**
 * The solution's imports and unexported helpers whose names mean something else in the learner's file. An older stub did
 * not have what a chore needs, so its learner was free to use these names.
 */
function collidingNames(solution: ParsedFile, own: ParsedFile): Set<string> {
  const meanings = new Map([...importsOf(own), ...own.declarations.map((each) => textOf(own, each))])
  const hasParts = (name: string) => solution.declarations.some(({ symbol, lab }) => lab && ownerOf(symbol) === name)
  const helpers = solution.declarations
    .filter(({ symbol, kind }) => (kind === 'function' || kind === 'variable') && !hasParts(symbol))
    .map((each) => textOf(solution, each))
    .filter(([, text]) => !text.startsWith('export '))
  const colliding = [...importsOf(solution), ...helpers].filter(([name, text]) => (meanings.get(name) ?? text) !== text)
  return new Set(colliding.map(([name]) => name))
}

function importsOf({ source }: ParsedFile): [name: string, meaning: string][] {
  return bindingsOf(source).map(({ local, name }) => [local, `import ${name}`])
}

function textOf(file: ParsedFile, declaration: Declaration): [name: string, text: string] {
  return [declaration.symbol, sourceText(file, declaration)]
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
  const helpers = solution.declarations.filter((each) => each.solutionOnly && isTaken(each))
  const isMember = ({ kind }: Declaration) => kind === 'member'
  let text = rename(solution.source, new Set(helpers.filter((each) => !isMember(each)).map(nameOf)), suffix)
  for (const name of helpers.filter(isMember).map(nameOf)) {
    text = text.replace(new RegExp(`(?<![\\w$])${name}(?![\\w$])`, 'g'), () => name + suffix)
  }
  return parseFile(solution.path, text)
}

function find({ declarations }: ParsedFile, symbol: string): Declaration {
  // The last one has the body, if the function has overloads.
  const declaration = declarations.findLast((each) => each.symbol === symbol)
  if (!declaration) throw new Error(`The file does not declare ${symbol}.`)
  return declaration
}
