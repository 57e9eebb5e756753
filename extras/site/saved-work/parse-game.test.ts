import { expect, it } from 'vitest'
import { parseGame, rulesOf } from './parse-game.ts'

const code = { '03-scheduler/cache.ts': '// my work' }
const empty = { moves: [], hints: 0 }

it('reads a whole entry, and a missing one', () => {
  const game = { moves: [{ type: 'wait', ms: 1 }], hints: 2, code }
  expect(parseGame(JSON.stringify(game))).toEqual({ game, isDamaged: false })
  expect(parseGame(undefined)).toEqual({ game: empty, isDamaged: false })
})

it.each([{ moves: null }, { moves: [7] }, { hints: 'x' }, { solved: true }])('keeps the code beside %j', (part) => {
  expect(parseGame(JSON.stringify({ ...part, code }))).toEqual({ game: { ...empty, code }, isDamaged: true })
})

it.each(['', '{"moves":[', 'null', '[]'])('begins anew with %j', (text) => {
  expect(parseGame(text)).toEqual({ game: empty, isDamaged: true })
})

it.each([
  [{}, 3],
  [{ moves: [{ type: 'wait', ms: 1 }] }, 2],
  [{ code }, 2],
  [{ code, rules: 3 }, 3],
])('plays %j under the rules %i', (entry, rules) => {
  expect(rulesOf(parseGame(JSON.stringify(entry)).game)).toBe(rules)
})
