import { expect, it } from 'vitest'
import { Judge } from '#simulation/judge/judge.ts'
import { lookOf, pictureLines } from './picture.ts'
import { withMessages } from './picture-parts.ts'

it('tells the messages of a wire in both directions, also late and lost ones', () => {
  const judge = new Judge(1)
  const time = { elapsedMs: 0, runUntil: async () => true }
  judge.follow(time)
  judge.messages.send('a', 'b', 'vote for me')
  judge.messages.send('a', 'c', 'for another wire')
  judge.messages.send('a', 'b', 'has arrived').deliver()
  time.elapsedMs = 2_000
  judge.messages.send('b', 'a', 'yes').lose()

  expect(pictureLines([withMessages(judge, { from: 'a', to: 'b', isBothWays: true, state: 'cut' })])).toEqual([
    'a ↔ b (cut): [vote for me: late] [to a: yes: lost]',
  ])
  expect(pictureLines([withMessages(judge, { from: 'c', to: 'a' })])).toEqual([])
})

it('tells the line through logs and a caption, and only counts many chips', () => {
  const chips = Array.from({ length: 20 }, (_, at) => ({ id: String(at), label: 'entry' }))
  const box = { title: 'logs', line: { after: 2, label: 'a majority has' }, caption: 'One is behind.' }
  expect(pictureLines([{ ...box, boxes: [{ title: 'etcd-1', chips }] }])).toEqual([
    'logs',
    '  etcd-1: 20 in all',
    '  a majority has: the first 2',
    '  One is behind.',
  ])
})

it('takes pictures for equal that differ only in the JSON behind them', () => {
  const pictureOf = (title: string, version: number) => [{ title, json: { now: { version } } }]
  expect(lookOf(pictureOf('web', 1))).toBe(lookOf(pictureOf('web', 2)))
  expect(lookOf(pictureOf('web', 1))).not.toBe(lookOf(pictureOf('shop', 1)))
})
