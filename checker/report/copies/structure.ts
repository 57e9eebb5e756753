/**
 * The structure of code, without its names, formats, comments and types: renaming and moving hide nothing.
 *
 * Each function becomes the list of its syntax nodes, and that list the set of all its runs of RUN_LENGTH nodes. Two texts that share
 * many runs were built alike. The idea is that of MOSS (Schleimer, Wilkerson, Aiken: Winnowing, 2003), on syntax instead of letters.
 */
import { hash } from 'node:crypto'
import { parseSync } from 'oxc-parser'

export interface FunctionShape {
  readonly text: string
  /** A hash of each run, without repeats. The runs of a large class would not fit into memory as strings. */
  readonly runs: readonly number[]
}

/** A run is about one or two statements long. Shorter runs would also match in unrelated code. */
const RUN_LENGTH = 16
/** 52 bits, which a number holds exactly. */
const HASH_DIGITS = 13

interface Node {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly [field: string]: unknown
}

/** The outermost functions and methods of a file; none when it does not parse. */
export function shapesOf(source: string): FunctionShape[] {
  const { program, errors } = parseSync('file.ts', source, { sourceType: 'module', lang: 'ts', preserveParens: false })
  if (errors.length > 0) return []
  const shapes: FunctionShape[] = []
  const visit = (node: Node, within: Node) => {
    if (isFunction(node)) shapes.push({ text: source.slice(within.start, within.end), runs: runsOf(wordsOf(node)) })
    else for (const child of childrenOf(node)) visit(child, node.type === 'MethodDefinition' ? node : child)
  }
  visit(program as unknown as Node, program as unknown as Node)
  return shapes
}

function runsOf(words: readonly string[]): number[] {
  const runs = new Set<number>()
  for (let at = 0; at + RUN_LENGTH <= words.length; at++) {
    const run = words.slice(at, at + RUN_LENGTH).join(' ')
    runs.add(Number.parseInt(hash('sha1', run).slice(0, HASH_DIGITS), 16))
  }
  return [...runs]
}

/** Variants that differ only in style give the same word, or none. */
function wordsOf(node: Node): string[] {
  const inner = childrenOf(node).flatMap(wordsOf)
  if (node.type === 'BlockStatement' || node.type === 'ExpressionStatement') return inner
  if (isFunction(node)) return ['Function', ...inner]
  return [typeof node.operator === 'string' ? node.operator : node.type, ...inner]
}

function childrenOf(node: Node): Node[] {
  return Object.values(node)
    .flat()
    .filter((value): value is Node => typeof (value as Node | null)?.type === 'string')
    .filter(({ type }) => !type.startsWith('TS') || type === 'TSNonNullExpression' || type === 'TSAsExpression')
}

function isFunction({ type }: Node): boolean {
  return type === 'FunctionDeclaration' || type === 'FunctionExpression' || type === 'ArrowFunctionExpression'
}
