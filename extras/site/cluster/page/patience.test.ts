import { expect, it } from 'vitest'
import { Patience } from './patience.ts'
import { CARDS } from './tour-cards.ts'

const MINUTE = 60_000

it('lasts for the minutes in which the pods of a failed node are replaced, and begins anew with the next wait', () => {
  const patience = new Patience()
  const isOverAt = (nowMs: number, speed = 1) => {
    patience.follow({ text: '', speed }, nowMs)
    return patience.isOver
  }
  const { speed } = CARDS.find(({ title }) => title === 'A machine fails')!.task!
  expect([0, 7, 16].map((minutes) => isOverAt(minutes * MINUTE, speed))).toEqual([false, false, true])
  expect([17, 18].map((minutes) => isOverAt(minutes * MINUTE))).toEqual([false, true])
})
