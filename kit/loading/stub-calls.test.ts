import { expect, it } from 'vitest'
import { findStubCalls, textAround } from './stub-calls.ts'

const CALL = "new NotImplemented('3.1', 'Queue.pop', 'Take a pod (the first) from { pods }', 'queue.ts')"

it.each([
  ['on one line', CALL],
  ['with double quotes', CALL.replaceAll("'", '"')],
  ['on several lines', "new NotImplemented(\r\n  '3.1',\r\n  'Queue.pop',\r\n  'It\\'s next',\r\n  'queue.ts',\r\n)"],
])('finds a call %s, with its end', (_, call) => {
  const text = `{\n  throw ${call};\n}`
  const [found, ...others] = findStubCalls(text)
  expect(others).toEqual([])
  expect(found).toMatchObject({ step: '3.1', symbol: 'Queue.pop' })
  expect(text.slice(found!.start, found!.end)).toBe(call)
  expect(textAround(text, found!)).toEqual({ before: '{', after: '}' })
})

it('knows the part of a call that has lost its end', () => {
  const calls = findStubCalls("new NotImplemented('3.1', 'fits', 'Check")
  expect(calls).toEqual([{ step: '3.1', symbol: 'fits', start: 0, end: undefined }])
})

// A pattern without limits needs many minutes for such a line.
it.each([
  ['calls that end in the step', "new NotImplemented('".repeat(100_000)],
  ['calls that end after the symbol', "new NotImplemented('3.1', 'fits', ".repeat(100_000)],
  ['spaces in a call', `new NotImplemented('3.1', 'fits',${' '.repeat(2_000_000)}`],
])('finds the call after a line with megabytes of %s', (_, line) => {
  const last = findStubCalls(`// ${line}\nthrow ${CALL}`).at(-1)
  expect(last).toMatchObject({ symbol: 'Queue.pop', start: `// ${line}\nthrow `.length })
})
