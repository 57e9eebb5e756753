import { expect, it } from 'vitest'
import { changedFunctions, functionLines } from './changed-functions.ts'

const BEFORE = `export async function run() {
  await pass()

  async function pass() {
    if (isReady) {
      bind()
    }
  }
}

class Store {
  async get(key: string): Promise<string> {
    return key
  }
}

const double = (n: number) => 2 * n
`

it.each([
  ['a line in a nested function', 'bind()', 'await bind()', ['pass']],
  ['a line of the outer function', '  await pass()', '  while (true) await pass()', ['run']],
  ['a line of a method', 'return key', 'return key.trim()', ['get']],
  ['an arrow function', '2 * n', 'n + n', ['double']],
  ['a comment', '  await pass()', '  // Once.\n  await pass()', []],
  ['a new function at the top', 'class Store', 'function fits() {\n  return true\n}\n\nclass Store', []],
  [
    'only a new nested function',
    '  async function pass',
    '  function fits() {\n    go()\n  }\n  async function pass',
    ['run'],
  ],
])('names the function that has to change for %s', (_, old, replacement, names) => {
  expect(changedFunctions(BEFORE, BEFORE.replace(old, replacement))).toEqual(names)
})

it('names the function with the most changes first', () => {
  const after = BEFORE.replace('await pass()', 'void pass()').replace('return key', 'log()\n    return key + key')
  expect(changedFunctions(BEFORE, after)).toEqual(['get', 'run'])
})

it('finds functions in a file with a syntax error, and takes no `if` for a method', () => {
  const lines = functionLines(BEFORE.replace('bind()', 'bind(('))
  expect(Object.fromEntries(lines)).toEqual({ run: 1, pass: 4, get: 12, double: 17 })
})
