/**
 * Puts code into a guide by symbol, between markers, so that prose never repeats code and cannot drift from it.
 *
 *     <!-- include: kit/core/contracts/clock.ts#Clock -->
 *     <!-- include: solutions/05-kubelet/backoff.ts#Backoff.next signature -->
 *     <!-- include: kit/examples/hello.yaml -->
 *     <!-- include: solutions/04-controllers/claims.ts#claim solution -->
 *     <!-- include: solutions/04-controllers/claims.ts#claim solution from "const controller" to "continue" -->
 *     …
 *     <!-- /include -->
 *
 * The text between the markers is generated. Code below `labs/NN/src` is shown as the stub, never as a learner has it.
 * The solution of a part that learners write needs the word `solution`, by which an edition leaves it out.
 */
import { existsSync, readFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { type Declaration, type ParsedFile, parseFile, sourceText } from './declarations.ts'
import type { StubTree } from './stub-tree.ts'

const INCLUDE = /<!-- include: (\S+?)(?:#(\S+))?( signature| solution.*)? -->\n[\s\S]*?<!-- \/include -->/g
export const SOLUTION_BLOCK = /<!-- include: \S+ solution.* -->\n[\s\S]*?<!-- \/include -->/g
const MARKER = /<!-- include:.*-->/g

/** What a guide looks like with its includes filled in. Throws with the marker that cannot be filled. */
export function fillIncludes(guide: string, root: string, stubsOf: (lab: string) => StubTree): string {
  let filled = 0
  const text = guide.replace(INCLUDE, (block, path: string, symbol: string | undefined, form?: string) => {
    filled++
    const marker = block.slice(0, block.indexOf('\n'))
    if (form?.startsWith(' solution')) {
      const lines = readSolutionLines(parseFile(path, readSource(path, root, stubsOf)), symbol, marker)
      return `${marker}\n\`\`\`ts solution\n${lines}\n\`\`\`\n<!-- /include -->`
    }
    const code = symbol
      ? readSymbol(readSource(path, root, stubsOf), path, symbol, form !== undefined)
      : readSource(path, root, stubsOf).trimEnd()
    return `${marker}\n\`\`\`${languageOf(path)}\n${code}\n\`\`\`\n<!-- /include -->`
  })
  const markers = guide.match(MARKER)?.length ?? 0
  if (markers !== filled) throw new Error(`${markers - filled} include marker(s) without their <!-- /include -->`)
  return text
}

function readSource(path: string, root: string, stubsOf: (lab: string) => StubTree): string {
  const inLab = /^labs\/([^/]+)\/src\/(.+)$/.exec(path)
  const stub = inLab && stubsOf(inLab[1]!).files.get(inLab[2]!)
  if (stub) return stub
  const file = join(root, path)
  if (inLab || !existsSync(file)) throw new Error(`include: there is no file ${path}`)
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n')
}

function readSymbol(source: string, path: string, symbol: string, signatureOnly: boolean): string {
  const parsed = parseFile(path, source)
  const found = parsed.declarations.filter((declaration) => declaration.symbol === symbol)
  const first = found[0]
  if (!first) throw new Error(`include: ${path} has no symbol ${symbol}`)
  if (signatureOnly) return found.map((declaration) => signatureOf(parsed, declaration)).join('\n')
  const secret = parsed.declarations.find(
    (each) => each.lab && found.some((shown) => shown.start <= each.start && each.end <= shown.end),
  )
  if (path.startsWith('solutions/') && secret) {
    throw new Error(
      `include: ${path}#${symbol} would show the solution of ${secret.symbol}; include the stub's instead`,
    )
  }
  return found
    .map((declaration) =>
      sourceText(parsed, { start: declaration.doc?.start ?? declaration.start, end: declaration.end }),
    )
    .join('\n\n')
}

/** A declaration without its JSDoc, or only its lines from the one with the marker's first words to that with the second. */
function readSolutionLines(parsed: ParsedFile, symbol: string | undefined, marker: string): string {
  const declaration = parsed.declarations.find((each) => each.symbol === symbol)
  if (!declaration) throw new Error(`${marker} names no symbol of its file`)
  const text = sourceText(parsed, declaration)
  const [, from, to] = / from "(.+)" to "(.+)" -->/.exec(marker) ?? []
  if (from === undefined || to === undefined) return text
  const lines = text.split('\n')
  const first = lines.findIndex((line) => line.includes(from))
  const last = lines.findIndex((line, index) => index >= first && line.includes(to))
  if (first === -1 || last === -1) throw new Error(`${marker} names lines that ${symbol} does not have`)
  return dedent(lines.slice(first, last + 1).join('\n'))
}

/** Removes the indentation that all lines share. */
export function dedent(text: string): string {
  const margins = text.match(/^ *(?=\S)/gm) ?? ['']
  return text.replace(new RegExp(`^ {${Math.min(...margins.map(({ length }) => length))}}`, 'gm'), '')
}

/** The declaration without JSDoc and body; for a class, its public members. */
function signatureOf(parsed: ParsedFile, declaration: Declaration): string {
  const { source } = parsed
  if (declaration.kind === 'class') {
    const members = parsed.declarations.filter(
      (member) => member.symbol.startsWith(`${declaration.symbol}.`) && !member.symbol.includes('#'),
    )
    const head = source.slice(declaration.start, source.indexOf('{', declaration.start) + 1)
    return [head, ...members.map((member) => indent(signatureOf(parsed, member))), '}'].join('\n')
  }
  const end = declaration.body?.start ?? declaration.end
  return sourceText(parsed, { start: declaration.start, end }).replace(/\s*(=>)?\s*$/, '')
}

function indent(text: string): string {
  return text.replace(/^(?=.)/gm, '  ')
}

function languageOf(path: string): string {
  const extension = extname(path).slice(1)
  return extension === 'yml' ? 'yaml' : extension === 'mjs' ? 'js' : extension
}
