import { describe, expect, it } from 'vitest'
import { containsText, followEdit } from './typed-over.ts'

const THROW = "throw new NotImplemented('3.3', 'fitsResources', 'Filter by resources')"
const BODY = 'return requests.cpu <= node.allocatable.cpu - node.requested.cpu'
const stub = `function fits() { ${THROW} }`
const mine = `function fits() { ${BODY} }`
const keptBy = (previous: string, text: string, longest = previous) =>
  followEdit({ previous, text, longest, stub }).kept

describe('an edit', () => {
  it('keeps the text that it empties or types over, however short that is', () => {
    expect(keptBy('# mine', '')).toBe('# mine')
    expect(keptBy('# mine', 'x')).toBe('# mine')
  })

  it('keeps the text from which it removes a function body, even if the new one is longer', () => {
    expect(keptBy(mine, `function fits() { ${'x'.repeat(200)} }`)).toBe(mine)
  })

  it('keeps the longest text when a deletion goes key by key', () => {
    expect(keptBy(mine.slice(0, -38), mine.slice(0, -39), mine)).toBeUndefined()
    expect(keptBy(mine.slice(0, -39), mine.slice(0, -40), mine)).toBe(mine)
  })

  it('keeps what was typed into an editor that was emptied before', () => {
    const { longest } = followEdit({ previous: stub, text: '', longest: stub, stub })
    const typed = followEdit({ previous: '', text: 'fit it', longest, stub })
    expect(keptBy('fit it', '', typed.longest)).toBe('fit it')
  })

  it("keeps nothing for a typing mistake, an insertion, or a stub's throw", () => {
    expect(keptBy(mine, mine.replace('<=', '<'))).toBeUndefined()
    expect(keptBy(mine, `${mine}\n${mine}`)).toBeUndefined()
    expect(keptBy(`// mine\n${stub}`, `// mine\n${stub.replace(THROW, 'r')}`)).toBeUndefined()
  })
})

it('finds a text only in one that has gained a single passage', () => {
  expect(containsText('a new, long text', 'a text')).toBe(true)
  expect(containsText('a long sentence has the letters of many short ones', 'one test')).toBe(false)
})
