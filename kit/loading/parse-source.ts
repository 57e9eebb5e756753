/**
 * The one parser of the course's tools. Babel's is plain JavaScript, so a page and a terminal read a file in the same way.
 *
 * The tree has Babel's own types of nodes, such as `StringLiteral` and `ClassMethod`.
 */
import { type ParseError, type ParserPlugin, parse } from '@babel/parser'
import type { Comment, Node, Program } from '@babel/types'

/** A half-open range of characters. */
export interface Span {
  readonly start: number
  readonly end: number
}

export interface ParsedSource {
  /** The program is empty if the parser could not get past an error. */
  readonly program: Program
  readonly comments: readonly Comment[]
  /** The first error. Babel's SyntaxError has the place in `loc`. */
  readonly error: Error | undefined
}

export interface ParseOptions {
  /** With this option, parentheses are nodes, so the span of an operand includes them. */
  readonly keepsParentheses?: boolean
  /** With this option, a name that is declared twice, or a private name that is not declared, is an error. */
  readonly checksNames?: boolean
}

export type Visitors = { readonly [Type in Node['type']]?: (node: Extract<Node, { type: Type }>) => void }

/** TypeScript, with the newer syntax that our compilers accept, too. */
const PLUGINS: ParserPlugin[] = ['typescript', 'decorators', 'decoratorAutoAccessors']
/** Babel also reports these errors of types. Our compilers run such code, and its tree is complete. */
const ERRORS_OF_TYPES = ['OverrideNotInSubClass', 'NonAbstractClassHasAbstractMethod', 'PatternIsOptional']
const ERRORS_OF_NAMES = [
  'VarRedeclaration',
  'DuplicateExport',
  'ModuleExportUndefined',
  'InvalidPrivateFieldResolution',
]
const TOP_LEVEL_LINE = /\n(?=(export|import|async|function|class|const|let|type|interface) )/g
/** In a file without indentation, each line looks as if it were at the top level. */
const MAX_CUTS = 10

export function parseSource(text: string, { keepsParentheses, checksNames }: ParseOptions = {}): ParsedSource {
  try {
    const { program, comments, errors } = parse(text, {
      sourceType: 'module',
      plugins: PLUGINS,
      attachComment: false,
      createImportExpressions: true,
      createParenthesizedExpressions: keepsParentheses ?? false,
      errorRecovery: true,
    })
    const counts = ({ reasonCode }: ParseError) =>
      !ERRORS_OF_TYPES.includes(reasonCode) && (checksNames || !ERRORS_OF_NAMES.includes(reasonCode))
    return { program, comments: comments ?? [], error: errors?.find(counts) }
  } catch (error) {
    return { ...parseSource(''), error: error as Error }
  }
}

/** The top-level statements before the first error. A draft's imports and exports can be read even if its end cannot. */
export function parseUpToError(text: string): Program {
  let beginning = text
  for (let cuts = 0; ; cuts++) {
    const { program, error } = parseSource(beginning)
    if (!error || program.body.length > 0 || cuts === MAX_CUTS) return program
    const { pos = 0 } = error as Partial<ParseError>
    beginning = beginning.slice(0, [...beginning.slice(0, pos).matchAll(TOP_LEVEL_LINE)].at(-1)?.index ?? 0)
  }
}

/** Babel's types allow a node without a place, but the parser gives each node one. */
export function spanOf({ start, end }: Node | Comment): Span {
  return { start: start!, end: end! }
}

export function childrenOf<Child extends { readonly type: string } = Node>(node: NoInfer<Child>): Child[] {
  return (Object.values<unknown>(node).flat() as (Child | null)[]).filter(
    (child): child is Child => child?.type !== undefined,
  )
}

/** Calls the visitor for the type of each node, the outer nodes first. */
export function visitNodes(node: Node, visitors: Visitors): void {
  const visitor = visitors[node.type] as ((node: Node) => void) | undefined
  visitor?.(node)
  for (const child of childrenOf(node)) visitNodes(child, visitors)
}
