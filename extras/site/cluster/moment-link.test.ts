import { expect, it } from 'vitest'
import { packText } from '#pages/linker/chunk.ts'
import type { Moment } from './messages.ts'
import { hashOf, MOMENT, momentIn } from './moment-link.ts'

const linkWith = async (moves: unknown) =>
  MOMENT + encodeURIComponent(await packText(JSON.stringify({ seed: 1, moves })))

it('reads the moment that it has written', async () => {
  const moment: Moment = {
    seed: 7,
    digest: 'abc',
    moves: [
      { type: 'request', method: 'POST', path: '/api/v1/namespaces', query: { a: 'b' }, body: { kind: 'Namespace' } },
      { type: 'request', method: 'GET', path: '/api', impersonate: { user: 'ada', groups: ['a'], extra: {} } },
      { type: 'network', component: '*', faults: { lostRequests: 0.2 }, ms: 1_000 },
      { type: 'wait', ms: 60_000 },
    ],
  }
  expect(await momentIn(await hashOf(moment))).toEqual(moment)
})

it.each([
  ['an unknown move', [{ type: 'constructor' }], 'Move 1'],
  ['an unknown field', [{ type: 'heal' }, { type: 'heal', files: {} }], 'Move 2'],
  ['a negative time', [{ type: 'wait', ms: -1 }], 'Move 1'],
  ['too much time', Array(4).fill({ type: 'wait', ms: 3_600_000 }), '3 hours'],
  ['too many moves', Array(2_001).fill({ type: 'heal' }), '2000 moves'],
  ['too many bytes', ['x'.repeat(600_000)], '500 kB'],
  ['a very deep body', [JSON.parse('['.repeat(1_500) + ']'.repeat(1_500))], '1000 levels'],
  ['no list of moves', 'heal', 'no seed and moves'],
])('refuses a link with %s', async (_what, moves, words) => {
  await expect(momentIn(await linkWith(moves))).rejects.toThrow(words)
})
