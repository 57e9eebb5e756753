import { expect, it } from 'vitest'
import { compileOwnCode, compileOwnModule } from './compile-own-code.ts'

const PATH = 'labs/03-scheduler/src/queue.ts'

function resultOf(source: string): unknown {
  const exports: { result?: unknown } = {}
  new Function('exports', compileOwnCode(source, PATH))(exports)
  return exports.result
}

it.each([
  ['two names in one export', 'export const MIN = 1, MAX = 10\nexport const result = MAX', 10],
  [
    'a private generator after a field',
    'class Queue {\n  items = [1]\n  private *walk() { yield* this.items }\n  all() { return [...this.walk()] }\n}\n' +
      'export const result = new Queue().all()',
    [1],
  ],
  [
    'a type before a line that begins with a semicolon',
    'const a = [1, 2]\ntype Pair = number[]\n;[a[0], a[1]] = [a[1]!, a[0]!]\nexport const result: Pair = a',
    [2, 1],
  ],
  ['a namespace', 'namespace N { export let one = 1 }\nexport const result = N.one', 1],
  [
    'a decorator',
    'const twice = (m: () => number, _: unknown) => () => 2 * m()\n' +
      'class A { @twice m() { return 1 } }\nexport const result = new A().m()',
    2,
  ],
  ['an accessor', 'class A { accessor x = 1 }\nexport const result = new A().x', 1],
  [
    'a declaration with using',
    'export const result: string[] = []\n' +
      "{ using file = { [Symbol.dispose]: () => result.push('closed') }; result.push('open') }",
    ['open', 'closed'],
  ],
  ['a first line with #!', '#!/usr/bin/env node\nexport const result = 1', 1],
  ['line breaks in strings', `export const result = \`a\r\n\${[\r\n1]}\r\n\` + 'b\\\r\nc'`, 'a\n1\nbc'],
  ['a cast on the line after return', 'const f = () => { return (\n<number>1\n) }\nexport const result = f()', 1],
])('runs %s', (_, source, result) => {
  expect(resultOf(source)).toEqual(result)
})

it.each([compileOwnCode, compileOwnModule])('keeps each call on its line (%o)', (compile) => {
  const source = `import { a } from './a.ts'
    /** A comment
     * of two lines. */
    interface Gone {
      field: string
    }
    export function first(): void { line7(); line7() }
    export class Queue {
      items = line9()
      constructor(private readonly size = line10()) {}
      add(text = \`two
        lines\`): void {
        a(
          line14(),
          { key: line15() },
          () =>
            line17(),
        )
          .line19()
        if (line20() &&
          line21()) return
      }
    }
    export const last = line24()
    export function afterAll() {
      throw line26()
    }`
  const calls = (text: string) =>
    text.split('\n').flatMap((line, index) => (line.match(/line\d+/g) ?? []).map((name) => `${name} in ${index + 1}`))
  expect(calls(compile(source, PATH))).toEqual(calls(source))
})

it('names the file and the line of a syntax error', () => {
  const expected = { name: 'SyntaxError', message: `${PATH}: Expression expected. (2:11)`, loc: { line: 2 } }
  expect(() => compileOwnCode('const a = 1\nconst b = = 2', PATH)).toThrow(expect.objectContaining(expected))
})

it('refuses a zero-width space in code, as JavaScript does, but not in a string', () => {
  const expected = { name: 'SyntaxError', loc: expect.objectContaining({ line: 2 }) }
  expect(() => compileOwnCode('const a = 1\nconst\u200b b = 2', PATH)).toThrow(expect.objectContaining(expected))
  expect(compileOwnCode("const a = '\u200b'", PATH)).toContain('\u200b')
})
