/**
 * Reads expressions. The library does not know optional access: `a.?b`, `a[?b]`, `[?a]` and `{?a: b}`. So a space takes the
 * place of each such question mark, which moves no other character. Afterwards, the node at this place is changed.
 *
 * Source: cel-spec `doc/langdef.md`; cel-go `parser/gen/CEL.g4`, `common/operators`.
 */
import { parse } from '@bufbuild/cel'
import { expandMacro } from './macros.ts'

/**
 * Comments and texts, in which a question mark means nothing; and a sign with the question mark of optional access. A text
 * without an end is a token, too: otherwise, the search would begin again at each quote in it.
 */
const TOKENS =
  /\/\/[^\n]*|r("""|''').*?(?:\1|$)|r(["'])[^\n]*?(?:\2|$|(?=\n))|("""|''')(?:\\.?|[^\\])*?(?:\3|$)|(["'])(?:\\.?|[^\\\n])*?(?:\4|$|(?=\n))|([.[{,])(\s*)\?/gis

/** Throws if the expression cannot be read. */
export function parseExpression(expression: string): ParsedExpression {
  /** The positions of the signs. */
  const optional = new Set<number>()
  const plain = expression.replace(TOKENS, (token, ...groups) => {
    const [sign, space, offset] = groups.slice(4) as [string | undefined, string, number]
    if (!sign) return token
    optional.add(offset)
    return `${sign}${space} `
  })
  const parsed = parsePlain(plain, expression)
  const nodes = parsed.expr ? [...nodesIn(parsed.expr)] : []
  if (optional.size > 0) for (const node of nodes) makeOptional(node, parsed, optional)
  for (const node of nodes) expandMacro(node, nodesIn)
  for (const sign of optional) throw new Error(errorAt(expression, sign, "Syntax error: extraneous input '?'"))
  return parsed
}

/** The library's errors begin with the place: "<input>:1:9: found + but expecting end of input" */
function parsePlain(plain: string, expression: string): ParsedExpression {
  try {
    return parse(plain)
  } catch (error) {
    const { message } = error as Error
    const [, line, column, why = message] = /^<input>:(\d+):(\d+): (.*)$/s.exec(message) ?? []
    const before = expression.split('\n').slice(0, Number(line ?? 1) - 1)
    const offset = before.reduce((sum, { length }) => sum + length + 1, 0) + Number(column ?? 1) - 1
    throw new Error(errorAt(expression, offset, `Syntax error: ${why}`))
  }
}

/** Inner nodes come first, so each sign is found by the innermost node around it. */
function makeOptional(node: Node, parsed: ParsedExpression, optional: Set<number>): void {
  const { exprKind } = node
  const place = parsed.sourceInfo?.positions[String(node.id)] ?? 0
  if (exprKind.case === 'selectExpr' && optional.delete(place)) {
    const { operand, field } = exprKind.value
    const name: Node = {
      ...node,
      exprKind: {
        case: 'constExpr',
        value: { $typeName: 'cel.expr.Constant', constantKind: { case: 'stringValue', value: field } },
      },
    }
    node.exprKind = {
      case: 'callExpr',
      value: { $typeName: 'cel.expr.Expr.Call', function: '_?._', args: [operand!, name] },
    }
  }
  if (exprKind.case === 'callExpr' && exprKind.value.function === '_[_]' && optional.delete(place)) {
    exprKind.value.function = '_[?_]'
  }
  if (exprKind.case === 'listExpr') {
    const starts = exprKind.value.elements.map((element) => startOf(element, parsed))
    exprKind.value.optionalIndices = optionalItems(place, starts, optional)
  }
  if (exprKind.case === 'structExpr') {
    const { entries } = exprKind.value
    const starts = entries.map(({ keyKind, value }) =>
      startOf(keyKind.case === 'mapKey' ? keyKind.value : value!, parsed),
    )
    for (const index of optionalItems(place, starts, optional)) entries[index]!.optionalEntry = true
  }
}

/** An item is optional if the sign before it has a question mark: the first "[" or "{" from `place` on, or the comma after the last item. */
function optionalItems(place: number, starts: readonly number[], optional: Set<number>): number[] {
  return starts.flatMap((start, index) => {
    const sign = [...optional].find((one) => one < start && (index === 0 ? one >= place : one > starts[index - 1]!))
    return sign !== undefined && optional.delete(sign) ? [index] : []
  })
}

export type ParsedExpression = ReturnType<typeof parse>
export type Node = NonNullable<ParsedExpression['expr']>

/** The fields of a node of this kind: `KindOf<'callExpr'>`. */
export type KindOf<T extends Node['exprKind']['case']> = Extract<Node['exprKind'], { case: T }>['value']

interface Part {
  readonly part: Node | undefined
  /** Variables that exist only in this part. */
  readonly declared?: readonly string[]
}

/** The expressions directly inside of another one. */
export function partsOf({ exprKind }: Node): readonly Part[] {
  switch (exprKind.case) {
    case 'selectExpr':
      return [{ part: exprKind.value.operand }]
    case 'callExpr': {
      const { target, args } = exprKind.value
      const macro = optionalMacro(exprKind.value)
      if (macro) return [{ part: target }, { part: macro.step, declared: [macro.variable] }]
      return [target, ...args].map((part) => ({ part }))
    }
    case 'listExpr':
      return exprKind.value.elements.map((part) => ({ part }))
    case 'structExpr':
      return exprKind.value.entries.flatMap(({ keyKind, value }) => [
        ...(keyKind.case === 'mapKey' ? [{ part: keyKind.value }] : []),
        { part: value },
      ])
    case 'comprehensionExpr': {
      const { accuInit, accuVar, iterRange, iterVar, iterVar2, loopCondition, loopStep, result } = exprKind.value
      const declared = [accuVar, iterVar, iterVar2]
      const inLoop = [loopCondition, loopStep, result].map((part) => ({ part, declared }))
      return [{ part: iterRange }, { part: accuInit }, ...inLoop]
    }
    default:
      return []
  }
}

/** `a.optMap(x, x + 1)`: the step is evaluated only if `a` has a value, which `x` is then. */
export function optionalMacro({ function: name, target, args }: KindOf<'callExpr'>) {
  const [variable, step] = args
  if ((name !== 'optMap' && name !== 'optFlatMap') || !target || args.length !== 2) return undefined
  return variable?.exprKind.case === 'identExpr'
    ? { name, target, variable: variable.exprKind.value.name, step: step! }
    : undefined
}

/** "a.b" of the node `a.b`; undefined if it is no name. */
export function qualifiedName({ exprKind }: Node): string | undefined {
  if (exprKind.case === 'identExpr') return exprKind.value.name
  if (exprKind.case !== 'selectExpr' || exprKind.value.testOnly) return undefined
  const qualifier = qualifiedName(exprKind.value.operand!)
  return qualifier && `${qualifier}.${exprKind.value.field}`
}

/** This node and all below, the innermost ones first. */
function* nodesIn(node: Node): Generator<Node> {
  for (const { part } of partsOf(node)) if (part) yield* nodesIn(part)
  yield node
}

/** The position at which the text of a node begins. */
function startOf(node: Node, { sourceInfo }: ParsedExpression): number {
  return Math.min(...[...nodesIn(node)].map(({ id }) => sourceInfo?.positions[String(id)] ?? 0))
}

/** The place in upstream's form, with the column counted from 1: "ERROR: <input>:1:8: …". */
export function errorAt(expression: string, offset: number, message: string): string {
  const before = expression.slice(0, offset).split('\n')
  const column = before.at(-1)!.length
  const line = expression.split('\n')[before.length - 1]
  return `ERROR: <input>:${before.length}:${column + 1}: ${message}\n | ${line}\n | ${'.'.repeat(column)}^`
}
