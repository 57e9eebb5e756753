/**
 * Finds the declarations of a TypeScript file by symbol, with their JSDoc and the tags that steer the stubs.
 *
 * Symbols: `decideVote`, `Raft.step`, `Raft.#becomeLeader`, `nodePorts.filter` (a method of an object literal).
 * Every `@lab`, `@written` or `@solution-only` tag belongs to exactly one declaration, otherwise reading fails: a tag
 * that nothing listens to would be a part that learners are never asked to write.
 */
import {
  type ArrowFunctionExpression,
  type Expression,
  type Function as FunctionNode,
  type PropertyKey,
  parseSync,
  type Statement,
} from 'oxc-parser'

/** A half-open range of characters. */
export interface Span {
  readonly start: number
  readonly end: number
}

/** The tag `@lab 3.2 What to do`, or `@written 3.2 What it does`. */
export interface LabTag {
  readonly step: string
  readonly task: string
  /** The tag is `@written`: the function teaches nothing, so the stub has its code. The step's tests still check it. */
  readonly isChore?: boolean
}

export interface Declaration extends Span {
  readonly symbol: string
  readonly kind: 'function' | 'variable' | 'class' | 'type' | 'member'
  /** The JSDoc comment right above it. */
  readonly doc: Span | undefined
  readonly lab: LabTag | undefined
  readonly solutionOnly: boolean
  /** What an implementation replaces: `{ … }`, or the expression of a short arrow. */
  readonly body: Span | undefined
  /** Without it a stub would lose the type that the solution's body implies. */
  readonly statesReturnType: boolean
}

export interface ParsedFile {
  readonly path: string
  readonly source: string
  readonly statements: readonly Statement[]
  readonly declarations: readonly Declaration[]
  /** The comment at the head of the file says that the whole file is `@solution-only`. */
  readonly solutionOnly: boolean
  /**
   * The comment at the head of the file, if it says `@whole`: learners design the file, so all but its exports is
   * `@solution-only`.
   */
  readonly wholeHead: Span | undefined
}

type Found = Pick<Declaration, 'symbol' | 'kind' | 'body' | 'statesReturnType'> & Span

/** Parses a file. Throws with the path when it is not valid TypeScript or when a tag belongs to nothing. */
export function parseFile(path: string, source: string): ParsedFile {
  const parsed = parseSync(path, source, { sourceType: 'module', lang: 'ts' })
  const failure = parsed.errors[0]
  if (failure) throw new Error(`${path} does not parse: ${failure.message}`)

  const docs = parsed.comments
    .filter((comment) => comment.type === 'Block' && comment.value.startsWith('*'))
    .map((comment) => ({ start: comment.start, end: comment.end, text: comment.value }))
  const statements = parsed.program.body as Statement[]
  const used = new Set<object>()

  const head = docs[0]
  const wholeHead = hasTag(head?.text, 'whole') ? head : undefined

  const declarations = statements.flatMap(findDeclarations).map((found): Declaration => {
    const doc = docs.findLast((each) => each.end <= found.start && isGap(source.slice(each.end, found.start)))
    if (doc) used.add(doc)
    const isOwnDesign = wholeHead !== undefined && found.kind !== 'member' && !source.startsWith('export ', found.start)
    const solutionOnly = isOwnDesign || hasTag(doc?.text, 'solution-only')
    return { ...found, doc, lab: doc && readLabTag(doc.text), solutionOnly }
  })

  const headIsFree = head !== undefined && !used.has(head) && source.slice(0, head.start).trim() === ''
  const orphan = docs.find((doc) => !used.has(doc) && hasTag(doc.text, '(lab|written|solution-only)'))
  if (orphan && !(orphan === head && headIsFree && hasTag(orphan.text, 'solution-only'))) {
    throw new Error(`${path}: this tag is not right above a function, method or member:\n  /*${orphan.text}*/`)
  }
  return {
    path,
    source,
    statements,
    declarations,
    solutionOnly: headIsFree && hasTag(head?.text, 'solution-only'),
    wholeHead,
  }
}

/** For a learner's file, in which a tag may stand anywhere and means nothing. */
export function parseOwnFile(path: string, source: string): ParsedFile {
  return parseFile(path, source.replace(/@(?=lab|written|solution-only)/g, '_'))
}

/** The text of a declaration, without the indentation that its lines have in common. */
export function sourceText({ source }: ParsedFile, { start, end }: Span): string {
  const column = start - (source.lastIndexOf('\n', start - 1) + 1)
  return source.slice(start, end).replaceAll(`\n${' '.repeat(column)}`, '\n')
}

/** Between a JSDoc and what it documents there may be line comments (such as a lint exception), but no empty line. */
function isGap(text: string): boolean {
  return !/\n\s*\n/.test(text) && text.replace(/\/\/[^\n]*/g, '').trim() === ''
}

function hasTag(doc: string | undefined, tag: string): boolean {
  return doc !== undefined && new RegExp(`^[\\s*]*@${tag}\\b`, 'm').test(doc)
}

function readLabTag(doc: string): LabTag | undefined {
  if (!hasTag(doc, '(lab|written)')) return undefined
  const lines = doc.split('\n').map((line) => line.replace(/^\s*\*+\s?/, '').trim())
  const at = lines.findIndex((line) => /^@(lab|written)/.test(line))
  const rest = lines.slice(at + 1)
  const end = rest.findIndex((line) => line === '' || line.startsWith('@'))
  const text = [lines[at]!, ...rest.slice(0, end === -1 ? rest.length : end)].join(' ').trim()
  const [, tag, step, task] = /^@(lab|written) (\d+\.\d+) (\S.*)$/.exec(text) ?? []
  if (!step || !task) throw new Error(`a @lab tag reads "@lab 3.2 What to do", not "${text}"`)
  return { step, task, ...(tag === 'written' && { isChore: true }) }
}

function findDeclarations(statement: Statement): Found[] {
  const exported = statement.type === 'ExportNamedDeclaration' || statement.type === 'ExportDefaultDeclaration'
  const inner = exported ? statement.declaration : statement
  switch (inner?.type) {
    case 'FunctionDeclaration':
    case 'TSDeclareFunction':
      return [found(statement, inner.id?.name ?? 'default', 'function', inner)]
    case 'ClassDeclaration': {
      const name = inner.id?.name ?? 'default'
      const members = inner.body.body.flatMap((member): Found[] => {
        if (member.type !== 'MethodDefinition' && member.type !== 'PropertyDefinition') return []
        const isTyped = 'kind' in member ? /constructor|set/.test(member.kind) : member.typeAnnotation != null
        return [found(member, `${name}.${keyName(member.key)}`, 'member', unwrap(member.value), isTyped)]
      })
      return [found(statement, name, 'class'), ...members]
    }
    case 'VariableDeclaration':
      return inner.declarations.flatMap(({ id, init }) => {
        if (id.type !== 'Identifier') return []
        const value = unwrap(init)
        const members = value?.type === 'ObjectExpression' ? value.properties : []
        return [
          found(statement, id.name, 'variable', value, id.typeAnnotation != null),
          ...members.flatMap((member) => {
            if (member.type !== 'Property') return []
            // An object literal takes its methods' types from the type that the variable states.
            return [found(member, `${id.name}.${keyName(member.key)}`, 'member', unwrap(member.value), true)]
          }),
        ]
      })
    case 'TSInterfaceDeclaration':
    case 'TSTypeAliasDeclaration':
      return [found(statement, inner.id.name, 'type')]
    default:
      return []
  }
}

/** @param isTyped a function gets its return type from elsewhere */
function found(
  { start, end }: Span,
  symbol: string,
  kind: Declaration['kind'],
  value?: { readonly type: string } | null,
  isTyped = false,
): Found {
  const isFunction = value?.type.includes('Function') ?? false
  const { body, returnType } = (isFunction ? value : {}) as Partial<FunctionNode | ArrowFunctionExpression>
  const inside = body ? { start: body.start, end: body.end } : undefined
  return { start, end, symbol, kind, body: inside, statesReturnType: isFunction && (isTyped || returnType != null) }
}

/** Looks through `satisfies T`, `as T` and parentheses. */
function unwrap(node: Expression | null): Expression | null {
  switch (node?.type) {
    case 'TSSatisfiesExpression':
    case 'TSAsExpression':
    case 'ParenthesizedExpression':
      return unwrap(node.expression)
    default:
      return node
  }
}

/** A property key may be any expression; only named ones have a symbol. */
function keyName(key: PropertyKey): string {
  if (key.type === 'PrivateIdentifier') return `#${key.name}`
  if (key.type === 'Identifier') return key.name
  return key.type === 'Literal' ? String(key.value) : '[computed]'
}
