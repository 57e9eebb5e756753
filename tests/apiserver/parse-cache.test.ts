import { describe, expect, it } from 'vitest'
import { ParseCache } from '#apiserver/given/storage/parse-cache.ts'

describe('The parse cache', () => {
  const asked = new ParseCache<{ text: string }>()
  const ask = (revision: number, text: string) => asked.of(revision, text, () => ({ text }))

  it('parses the same text of the same revision once for two requests', () => {
    const first = ask(1, 'a')
    expect(ask(1, 'a')).toBe(first)
    expect(ask(1, 'a')).not.toBe(first)
  })

  it('parses again for another text or another revision', () => {
    const first = ask(2, 'a')
    expect(ask(3, 'a')).not.toBe(first)
    expect(ask(2, 'b')).toEqual({ text: 'b' })
    expect(ask(2, 'a')).not.toBe(first)
  })

  it('removes the oldest entries if there is too much text', () => {
    const half = 'x'.repeat(2 * 1024 * 1024)
    const first = ask(10, half)
    const second = ask(11, half)
    expect(ask(11, half)).toBe(second)
    ask(12, `${half}y`)
    expect(ask(10, half)).not.toBe(first)
  })
})
