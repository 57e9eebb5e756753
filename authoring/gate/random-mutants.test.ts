import { describe, expect, it } from 'vitest'
import { changesOf } from './random-mutants.ts'

const source = `/** @lab 3.1 Choose */
export function choose(a: number, b: number): boolean {
  if (!a) return true
  return a < b && Math.min(a, b) === 7
}

/** @lab 3.2 Another step's */
export function other(a: number): boolean {
  return a > 1
}
`

describe('random mutants', () => {
  it('change or leave out one thing each, in the parts of one step', () => {
    const changed = changesOf('solutions/03-x/a.ts', source, ['choose']).map(({ start, end, text }) => {
      const whole = source.slice(0, start) + text + source.slice(end)
      return whole
        .split('\n')
        .find((line, index) => line !== source.split('\n')[index])!
        .trim()
    })
    expect(changed).toEqual([
      'if (!(!a)) return true',
      'if (a) return true',
      'if (false) return true',
      'if (!a) return false',
      'return a < b',
      'return Math.min(a, b) === 7',
      'return a <= b && Math.min(a, b) === 7',
      'return a < b || Math.min(a, b) === 7',
      'return a < b && Math.max(a, b) === 7',
      'return a < b && Math.min(a, b) !== 7',
      'return a < b && Math.min(a, b) === 8',
    ])
  })

  it.each([
    ['for (const item of items) see(item)', 'for (const item of Array.from(items).slice(0, 1)) see(item)'],
    ['for (const item of items) see(item)', 'for (const item of items) {}'],
    ['while (more()) continue', 'while (more()) break'],
    ['return items?.every(fits)', 'return items?.slice(0, 1).every(fits)'],
    ['return items.filter(fits).length', 'return items.length'],
    ['return { name, port: 80 }', 'return { name, ...{} }'],
    ['return limit ?? 6', 'return ((limit) || (6))'],
  ])('turn "%s" into "%s"', (body, expected) => {
    const text = `export function part() { ${body} }`
    const changes = changesOf('a.ts', text, ['part'])
    const changed = changes.map((change) => text.slice(0, change.start) + change.text + text.slice(change.end))
    expect(changed).toContain(`export function part() { ${expected} }`)
  })
})
