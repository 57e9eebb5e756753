/**
 * The macros that the library lacks: loops with two variables, such as `all(key, value, …)`, and `sortBy`. Each is written
 * as an expression with the macros that the library has.
 *
 * Source: cel-go `ext/{comprehensions,lists}.go`.
 */
import { parse } from '@bufbuild/cel'
import type { Node } from './parse.ts'

/**
 * By name and number of arguments. RANGE is the target of the macro, ITEM its first variable, and FIRST and SECOND are the
 * arguments after the variables. A name that begins with `own_` gets a sign that no expression can contain.
 */
const EXPANSIONS: Readonly<Record<string, string>> = {
  'all/3': 'RANGE.all(ITEM, FIRST)',
  'exists/3': 'RANGE.exists(ITEM, FIRST)',
  'existsOne/3': 'RANGE.existsOne(ITEM, FIRST)',
  'exists_one/3': 'RANGE.existsOne(ITEM, FIRST)',
  'transformList/3': 'RANGE.map(ITEM, FIRST)',
  'transformList/4': 'RANGE.map(ITEM, FIRST, SECOND)',
  'transformMap/3': 'own_merge(RANGE.map(ITEM, {ITEM: FIRST}))',
  'transformMap/4': 'own_merge(RANGE.map(ITEM, FIRST, {ITEM: SECOND}))',
  'transformMapEntry/3': 'own_merge(RANGE.map(ITEM, FIRST))',
  'transformMapEntry/4': 'own_merge(RANGE.map(ITEM, FIRST, SECOND))',
  // The outer loop gives the list a name, so that it is evaluated only once.
  'sortBy/2': '[RANGE].map(own_list, own_sortByKeys(own_list, own_list.map(ITEM, FIRST)))[0]',
}

/** Replaces the node if it calls such a macro. */
export function expandMacro(node: Node, nodesIn: (node: Node) => Iterable<Node>): void {
  if (node.exprKind.case !== 'callExpr') return
  const { function: name, target, args } = node.exprKind.value
  const expansion = EXPANSIONS[`${name}/${args.length}`]
  const count = name === 'sortBy' ? 1 : 2
  const [item, second] = args.slice(0, count).map(nameOf)
  if (!expansion || !target || !item || second === '' || second === item) return

  const inserted: Readonly<Record<string, Node | undefined>> = {
    RANGE: target,
    FIRST: args[count],
    SECOND: args[count + 1],
  }
  const rename = (written: string) => (written === 'ITEM' ? item : written.replace(/^own_/, '@'))
  const expanded = parse(expansion).expr!
  // The list is made first, so that the loop does not enter the inserted expressions.
  for (const part of new Set(nodesIn(expanded))) {
    const { exprKind } = part
    const replacement = inserted[nameOf(part)]
    part.id = node.id
    if (replacement) {
      Object.assign(part, replacement)
    } else if (exprKind.case === 'identExpr') {
      exprKind.value.name = rename(exprKind.value.name)
    } else if (exprKind.case === 'callExpr') {
      exprKind.value.function = rename(exprKind.value.function)
    } else if (exprKind.case === 'comprehensionExpr') {
      exprKind.value.iterVar = rename(exprKind.value.iterVar)
      exprKind.value.iterVar2 = second ?? ''
    }
  }
  node.exprKind = expanded.exprKind
}

/** "" if the node is not a simple name. */
function nameOf({ exprKind }: Node): string {
  return exprKind.case === 'identExpr' ? exprKind.value.name : ''
}
