import { describe, expect, it } from 'vitest'
import { simulateGlobals } from './simulated-globals.ts'

const INSTEAD = { ofClock: 'Ask the clock.', ofTimer: 'Set a timer of the clock.' }

/** A function whose stack frames lie in a learner's file. */
function ownCode(body: string): () => unknown {
  return new Function(`${body}\n//# sourceURL=/kit/labs/03-scheduler/src/small-scheduler.ts`) as () => unknown
}

describe('simulated globals', () => {
  it('give the same random numbers for the same seed, and only while they last', () => {
    const real = Math.random
    const draw = (seed: number) => {
      const end = simulateGlobals(seed, INSTEAD)
      const numbers = [Math.random(), Math.random()]
      end()
      return numbers
    }
    expect(draw(1)).toEqual(draw(1))
    expect(draw(1)).not.toEqual(draw(2))
    expect(Math.random).toBe(real)
  })

  it.each([
    ['Date.now()', /`Date.now`.*Ask the clock/],
    ['new Date()', /`new Date\(\)`.*Ask the clock/],
    ['Date()', /`new Date\(\)`.*Ask the clock/],
    ['Temporal.Now.instant()', /`Temporal.Now.instant`.*Ask the clock/],
    ['process.hrtime.bigint()', /`process.hrtime.bigint`.*Ask the clock/],
    ["process.getBuiltinModule('timers/promises').setTimeout(1)", /`setTimeout` of node:timers\/promises.*Set a timer/],
    ["process.getBuiltinModule('timers/promises').scheduler.wait(1)", /`scheduler.wait` of node:timers.*Set a timer/],
    ['setImmediate(() => {})', /`setImmediate`.*Set a timer/],
    ['performance.now()', /`performance.now`.*Ask the clock/],
    ['setTimeout(() => {})', /`setTimeout`.*Set a timer/],
    ['setInterval(() => {})', /`setInterval`.*Set a timer/],
    ['AbortSignal.timeout(1)', /`AbortSignal.timeout`.*Set a timer/],
  ])("refuse %s in a learner's code, even if it catches the error", (call, advice) => {
    const end = simulateGlobals(1, INSTEAD)
    const caught = ownCode(`try { ${call} } catch (error) { return error.message }`)()
    expect(end).toThrow(advice)
    expect(caught).toMatch(advice)
  })

  it('allow a date that is made of a given time', () => {
    const end = simulateGlobals(1, INSTEAD)
    const date = ownCode("return new Date(Date.parse('2026-01-01') + Date.UTC(1970, 0, 2))")()
    const isDate = ownCode('return new Date(0) instanceof Date')()
    expect(end).not.toThrow()
    expect(date).toStrictEqual(new Date('2026-01-02'))
    expect(isDate).toBe(true)
  })

  it('leave the real clock to all other code', () => {
    const beforeMs = Date.now()
    const end = simulateGlobals(1, INSTEAD)
    const nowMs = Date.now()
    expect(end).not.toThrow()
    expect(nowMs).toBeGreaterThanOrEqual(beforeMs)
  })
})
