/**
 * All changes of one operator or constant in a file: for random mutants of the solutions, and for oral exams about a
 * student's code.
 */
import { parseSync, Visitor } from 'oxc-parser'
import type { Span } from './stubs/declarations.ts'

export interface Change extends Span {
  readonly text: string
}

const OPERATORS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '*': '/',
  '/': '*',
  '&&': '||',
  '||': '&&',
}

const METHODS: Readonly<Record<string, string>> = {
  min: 'max',
  max: 'min',
  floor: 'ceil',
  ceil: 'floor',
  some: 'every',
  every: 'some',
  find: 'findLast',
  findLast: 'find',
}

/** In the order of the text. */
export function smallChangesOf(path: string, source: string): Change[] {
  const { program } = parseSync(path, source, { sourceType: 'module', lang: 'ts' })
  const changes: Change[] = []
  const replace = ({ start, end }: Span, text: string | undefined) => {
    if (text !== undefined) changes.push({ start, end, text })
  }
  const operator = (node: { left: Span; right: Span; operator: string }) => {
    const start = source.indexOf(node.operator, node.left.end)
    replace({ start, end: start + node.operator.length }, OPERATORS[node.operator])
  }
  new Visitor({
    BinaryExpression: operator,
    LogicalExpression: operator,
    UnaryExpression(node) {
      if (node.operator === '!') replace({ start: node.start, end: node.argument.start }, '')
    },
    ConditionalExpression: ({ test }) => replace(test, `!(${source.slice(test.start, test.end)})`),
    IfStatement: ({ test }) => replace(test, `!(${source.slice(test.start, test.end)})`),
    Literal(node) {
      if (typeof node.value === 'boolean') replace(node, String(!node.value))
      if (typeof node.value === 'number') replace(node, String(node.value + 1))
    },
    MemberExpression({ property }) {
      if (property.type === 'Identifier') replace(property, METHODS[property.name])
    },
  }).visit(program)
  return changes.sort((a, b) => a.start - b.start)
}
