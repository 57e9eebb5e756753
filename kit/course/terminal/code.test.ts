import { describe, expect, it } from 'vitest'
import { wrapCode } from './code.ts'

const wrapped = (code: string) => `\n${wrapCode(code, 40).join('\n')}\n`

describe('code in a narrow terminal', () => {
  it('repeats the comment sign on each line', () => {
    expect(wrapped('  /** What the scheduler believes about nodes, and why. */\n  a: string')).toBe(`
  /** What the scheduler believes about
   * nodes, and why. */
  a: string
`)
    expect(wrapped('  /** Milliseconds since the Unix epoch. */')).toBe(`
  /** Milliseconds since the Unix
   * epoch. */
`)
    expect(wrapped('   * Binding a pod takes a round trip. Until the watch')).toBe(`
   * Binding a pod takes a round trip.
   * Until the watch
`)
    expect(wrapped('  // Earlier steps first: their verdict is awaited.')).toBe(`
  // Earlier steps first: their verdict
  // is awaited.
`)
  })

  it('breaks a statement between words, and indents the rest', () => {
    expect(wrapped('  export function podRequests(pod: Pod, defaults: Amounts = {}): Amounts {')).toBe(`
  export function podRequests(pod: Pod,
      defaults: Amounts = {}): Amounts {
`)
  })

  it('keeps a string whole, and lets a comment of several lines flow', () => {
    expect(wrapped("  throw conflict(name, 'the object has been modified')")).toBe(`
  throw conflict(name,
      'the object has been modified')
`)
    expect(wrapped('// A set and not a number, because one pod\n// is seen twice.')).toBe(`
// A set and not a number, because one
// pod is seen twice.
`)
  })

  it('moves a comment from the end of a line above it', () => {
    expect(wrapped("  get('a // b')    // 'a' is the namespace of b")).toBe(`
  // 'a' is the namespace of b
  get('a // b')
`)
  })

  it('does not change short lines, and lines without spaces', () => {
    expect(wrapped('  short()')).toBe('\n  short()\n')
    expect(wrapCode('x'.repeat(50), 40)).toEqual(['x'.repeat(50)])
  })
})
