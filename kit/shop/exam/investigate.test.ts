import { expect, it } from 'vitest'
import { findFileAtFault, type PlayWith } from './investigate.ts'

const RULE = 'the rule'

function fileAtFault(fails: (files: readonly string[], delayMs: number) => boolean, rule = RULE) {
  const play: PlayWith = async (files, { delayMs = 0 }) => ({
    steps: [],
    story: [],
    violation: fails(files, delayMs) ? { rule, message: '', timeline: [], errors: [] } : undefined,
  })
  return findFileAtFault(play, ['a', 'b', 'c'], { seed: 1 }, RULE)
}

it('names the file with which the failure comes and goes', async () => {
  expect(await fileAtFault((files) => files.includes('b'))).toBe('b')
})

it('names it also if our components meet the mistake only at another moment', async () => {
  expect(await fileAtFault((files, delayMs) => files.includes('b') && (files.length > 1 || delayMs > 0))).toBe('b')
})

it('names no file if the failure needs two, stays without it, or becomes another one', async () => {
  expect(await fileAtFault((files) => files.includes('a') && files.includes('b'))).toBeUndefined()
  expect(await fileAtFault((files) => files.includes('a') || files.includes('b'))).toBeUndefined()
  expect(await fileAtFault(() => true)).toBeUndefined()
  expect(await fileAtFault((files) => files.includes('b'), 'another rule')).toBeUndefined()
})
