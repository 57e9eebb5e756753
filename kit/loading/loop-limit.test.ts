import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { LOOP_LIMIT_MS, type LoopPlace, limitLoops, noteStandstill } from './loop-limit.ts'

const PLACE: LoopPlace = { file: 'a.ts', line: 3, column: 1, symbol: 'f' }

function startLoop(waits: boolean) {
  const found: LoopPlace[] = []
  let nowMs = 0
  const start = limitLoops(
    (place) => found.push(place),
    () => nowMs,
  )
  const round = start(PLACE, waits)
  const run = (rounds: number, eachMs: number) => {
    for (let count = 0; count < rounds; count++) {
      nowMs += eachMs
      round()
    }
  }
  return { found, run, start }
}

it('names a loop that computes for longer than the limit, and then ends every loop', () => {
  const { found, run, start } = startLoop(false)
  run(LOOP_LIMIT_MS, 1)
  expect(found).toEqual([])
  expect(() => run(100, 1)).toThrow('does not end')
  expect(start({ ...PLACE, line: 9 }, false)).toThrow('does not end')
  expect(found).toEqual([PLACE])
})

it('does not count the minutes in which other programs have the processor', () => {
  const { found, run } = startLoop(false)
  for (let slice = 0; slice < 100; slice++) {
    run(1_000, 0.004)
    run(1, 60_000)
  }
  expect(found).toEqual([])
})

it('lets a loop wait in simulated time while other code computes, but not for ever', () => {
  const { found, run } = startLoop(true)
  run(50_000, 1)
  expect(found).toEqual([])
  expect(() => run(200_000, 1)).toThrow('does not end')
})

it('ends a loop with `await` at the limit if simulated time stands still, but not a later loop', () => {
  const { run } = startLoop(true)
  noteStandstill()
  expect(() => run(2 * LOOP_LIMIT_MS, 1)).toThrow('does not end')
  expect(() => startLoop(true).run(2 * LOOP_LIMIT_MS, 1)).not.toThrow()
})

it('never ends a loop that lets timers fire', async () => {
  const { found, run } = startLoop(true)
  for (let turn = 0; turn < 3; turn++) {
    run(150_000, 1)
    await sleep(2)
  }
  expect(found).toEqual([])
})
