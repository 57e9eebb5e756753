/**
 * A source file as a list of parts: its top-level declarations, and the members of its classes.
 *
 * Two parts are equal if their code and comments are equal. Format, quotes, semicolons and line endings do not count.
 * So a file that a learner's formatter has gone over is not a file that the learner has changed.
 */
import { type ParsedSource as Parsed, parseSource, type Span, spanOf } from '#loading/parse-source.ts'

/** Any node of the syntax tree, as far as it matters here. */
interface Node extends Span {
  readonly type: string
  readonly [field: string]: unknown
}

interface Comment extends Span {
  readonly value: string
}

export interface SourcePart extends Span {
  /**
   * What it declares, such as `function pop`, `Queue` or `get size`; the n-th of a name has ` 2` and so on at its end.
   */
  readonly key: string
  readonly isImport: boolean
  /** Its content, without its format. */
  readonly meaning: string
  /** The comments above it, up to the part before. Empty span: none. */
  readonly comments: Span & { readonly meaning: string }
  /** What a function does: `{ … }`. */
  readonly body: Span | undefined
  /** Of a function: the names of its parameters, whatever their types. */
  readonly parameters: string
  /** Only in classes. */
  readonly members: readonly SourcePart[]
  /** Of a class: everything before its members. */
  readonly head: Span & { readonly meaning: string }
}

export interface ParsedSource {
  readonly source: string
  readonly parts: readonly SourcePart[]
}

/** The result is undefined when the text is not valid TypeScript. */
export function readParts(source: string): ParsedSource | undefined {
  const parsed = parseSource(source)
  if (parsed.error) return undefined
  const all = new Reader(
    source,
    parsed.comments.map((each) => ({ ...spanOf(each), value: each.value })),
  )
  return { source, parts: all.partsOf(parsed.program.body as unknown as Node[], 0) }
}

/** Whether two files differ in their format at most. */
export function saysTheSame(one: string, other: string): boolean {
  const [a, b] = [one, other].map((text) => parseSource(text))
  if (a!.error || b!.error) return one === other
  const meaningOf = ({ program, comments }: Parsed) =>
    JSON.stringify([program.body, comments.map((each) => words(each.value))], withoutFormat)
  return meaningOf(a!) === meaningOf(b!)
}

class Reader {
  readonly #source: string
  readonly #comments: readonly Comment[]

  constructor(source: string, comments: readonly Comment[]) {
    this.#source = source
    this.#comments = comments
  }

  partsOf(nodes: readonly Node[], start: number): SourcePart[] {
    const seen = new Map<string, number>()
    let from = start
    return nodes.map((node) => {
      const name = nameOf(node)
      const count = (seen.get(name) ?? 0) + 1
      seen.set(name, count)
      const part = this.#partOf(node, count === 1 ? name : `${name} ${count}`, from)
      from = this.#endOfLine(part.end)
      return part
    })
  }

  #partOf(node: Node, key: string, from: number): SourcePart {
    const { start, end } = node
    const inner = declarationOf(node)
    const isClass = inner.type === 'ClassDeclaration'
    const classBody = isClass ? (inner.body as Node) : undefined
    const head = { start, end: classBody ? classBody.start + 1 : start }
    return {
      start,
      end,
      key,
      isImport: node.type === 'ImportDeclaration',
      meaning: this.#meaningOf(node),
      comments: this.#commentsBetween(from, start),
      body: bodyOf(inner),
      parameters: parametersOf(inner),
      members: classBody ? this.partsOf(classBody.body as Node[], head.end) : [],
      head: { ...head, meaning: words(this.#source.slice(head.start, head.end)) },
    }
  }

  #meaningOf(node: Node): string {
    const comments = this.#comments.filter((each) => each.start >= node.start && each.end <= node.end)
    return [JSON.stringify(node, withoutFormat), ...comments.map((each) => words(each.value))].join('\n')
  }

  #commentsBetween(start: number, end: number): SourcePart['comments'] {
    const found = this.#comments.filter((each) => each.start >= start && each.end <= end)
    const meaning = found.map((each) => words(each.value)).join('\n')
    return { start: found[0]?.start ?? end, end: found.at(-1)?.end ?? end, meaning }
  }

  /** A comment behind a part, on the same line, belongs to that part. */
  #endOfLine(offset: number): number {
    const end = this.#source.indexOf('\n', offset)
    return end === -1 ? this.#source.length : end
  }
}

const FORMAT = new Set(['start', 'end', 'raw', 'loc', 'extra'])

function withoutFormat(field: string, value: unknown): unknown {
  if (FORMAT.has(field)) return undefined
  return typeof value === 'bigint' ? `${value}n` : value
}

/** Letters and signs only: lines may be broken elsewhere, and begin with stars. */
export function words(text: string): string {
  return text
    .replace(/^[ \t]*\*+/gm, '')
    .replace(/\s+/g, ' ')
    .trim()
}

function declarationOf(node: Node): Node {
  const exported = node.type === 'ExportNamedDeclaration' || node.type === 'ExportDefaultDeclaration'
  return (exported && (node.declaration as Node | null)) || node
}

function parametersOf(node: Node): string {
  const withoutTypes = (field: string, value: unknown) =>
    field === 'typeAnnotation' || field === 'optional' ? undefined : withoutFormat(field, value)
  return JSON.stringify(node.params ?? [], withoutTypes)
}

function bodyOf(node: Node): Span | undefined {
  const body = node.body as Node | null | undefined
  return body?.type === 'BlockStatement' ? { start: body.start, end: body.end } : undefined
}

/** The name of a declaration or member. Parts without a name are identified by their content. */
function nameOf(node: Node): string {
  const inner = declarationOf(node)
  if (inner.type === 'VariableDeclaration')
    return (inner.declarations as Node[]).map((each) => print(each.id)).join(', ')
  const accessor = inner.kind === 'get' || inner.kind === 'set' ? `${inner.kind} ` : ''
  const named = (inner.id ?? inner.key) as Node | null | undefined
  return named ? `${accessor}${print(named)}` : JSON.stringify(node, withoutFormat)
}

function print(node: unknown): string {
  const { type, name, id } = node as Node
  if (type === 'PrivateName') return `#${print(id)}`
  return type === 'Identifier' ? String(name) : JSON.stringify(node, withoutFormat)
}
