import { expect, it } from 'vitest'
import { splitAtCode } from './find-and-replace.ts'

const split = (text: string, find: string) => splitAtCode(text, find, 'It does not fit')

it.each([
  'open()\n  close(now)',
  "open()\n\n  // It's reworded,\n  // in two lines.\n  close(now)",
  'open() // at the end\n  close(now)',
  'open()\n  close(now /* when */)',
  'open()\n  /**\n   * See https://example.com.\n   */\n  close(/* when */ now)',
])('ignores the comments in the code: %j', (found) => {
  const head = '/** The head. */\n{\n  // Before.\n  '
  const tail = ' // After.\n}\n'
  for (const find of ['open()\n  close(now)', '// Old words.\n  open()\n  // More of them.\n  close(now)']) {
    expect(split(head + found + tail, find)).toEqual({ head, found, tail })
  }
})

it('does not count a comment that quotes the code', () => {
  expect(split('// Calls open().\nopen()\n', 'open()').head).toBe('// Calls open().\n')
})

it('does not mistake a URL or a media type for a comment', () => {
  expect(split("get('http://a', '*/*', 1, '*/*')", ', 1').tail).toBe(", '*/*')")
})

it.each([
  ['close()', 'occurs 0 times'],
  ['open()', 'occurs 2 times'],
  ['// Again.', 'has no code'],
])('refuses to find %j', (find, reason) => {
  expect(() => split('open()\n// Again.\nopen()\n', find)).toThrow(reason)
})
