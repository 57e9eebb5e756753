/** All ways to leave one thing out of a file. Learners forget a case more often than they turn an operator round. */
import { parseSync, Visitor } from 'oxc-parser'
import type { Change } from '#course/small-changes.ts'
import type { Span } from '#course/stubs/declarations.ts'

/** These can be made to see only the first item. */
const OVER_ALL_ITEMS = ['map', 'flatMap', 'some', 'every', 'forEach', 'find', 'reduce']
/** These can be dropped. */
const FILTERS_AND_SORTS = ['filter', 'sort', 'toSorted']

export function omissionsOf(path: string, source: string): Change[] {
  const { program } = parseSync(path, source, { sourceType: 'module', lang: 'ts' })
  const changes: Change[] = []
  const textOf = ({ start, end }: Span) => source.slice(start, end)
  const replace = ({ start, end }: Span, text: string) => changes.push({ start, end, text })
  const firstOf = (items: Span) => `Array.from(${textOf(items)}).slice(0, 1)`
  new Visitor({
    LogicalExpression(node) {
      const [left, right] = [textOf(node.left), textOf(node.right)]
      replace(node, left)
      // With `||`, 0 and the empty string count as missing. That changes nothing if the default is such a value.
      if (node.operator !== '??') replace(node, right)
      else if (!/^(0|''|false|\[\]|\{\})$/.test(right)) replace(node, `((${left}) || (${right}))`)
    },
    IfStatement: ({ test }) => replace(test, 'false'),
    ExpressionStatement: (node) => replace(node, '{}'),
    ContinueStatement: (node) => replace(node, 'break'),
    ForOfStatement(node) {
      if (!node.await) replace(node.right, firstOf(node.right))
    },
    CallExpression(node) {
      const { callee } = node
      if (callee.type !== 'MemberExpression' || callee.property.type !== 'Identifier') return
      if (FILTERS_AND_SORTS.includes(callee.property.name)) replace(node, textOf(callee.object))
      if (OVER_ALL_ITEMS.includes(callee.property.name)) replace(callee.property, `slice(0, 1).${callee.property.name}`)
    },
    ObjectExpression({ properties }) {
      for (const field of properties) replace(field, '...{}')
    },
  }).visit(program)
  return changes
}
