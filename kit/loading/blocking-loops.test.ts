import { expect, it } from 'vitest'
import { watchBlockingLoops } from './blocking-loops.ts'

function createProcess() {
  const reports: string[] = []
  const time = { nowMs: 0, cpuMs: 0 }
  const { startLoop, tick } = watchBlockingLoops({
    onBlocked: ({ symbol }) => reports.push(`${symbol} blocks`),
    onEnded: ({ symbol }) => reports.push(`${symbol} has ended`),
    nowMs: () => time.nowMs,
    cpuMs: () => time.cpuMs,
  })
  function loop(symbol: string, rounds: number, body: () => void): void {
    const round = startLoop({ file: 'queue.ts', line: 1, column: 1, symbol })
    for (let done = 0; done < rounds; done++) {
      round()
      body()
    }
  }
  function spend(wallMs: number, cpuMs = wallMs): void {
    time.nowMs += wallMs
    time.cpuMs += cpuMs
  }
  return { reports, loop, spend, tick }
}

it('names the loop that blocks once, and not the short loops inside it, and says when it has ended', () => {
  const { reports, loop, spend, tick } = createProcess()
  loop('outer', 30, () => loop('inner', 300, () => spend(1)))
  expect(reports).toEqual(['outer blocks'])
  tick()
  tick()
  expect(reports).toEqual(['outer blocks', 'outer has ended'])
})

it('raises no alarm on a busy machine, after a sleep, or at a breakpoint', () => {
  const { reports, loop, spend } = createProcess()
  loop('busy', 1_000, () => spend(50, 1))
  loop('asleep', 10, () => spend(3_600_000, 1))
  loop('debugged', 4, () => spend(60_000, 5_000))
  expect(reports).toEqual([])
})

it('raises no alarm for a loop that lets timers fire', () => {
  const { reports, loop, spend, tick } = createProcess()
  loop('waiting', 100, () => {
    spend(300)
    tick()
  })
  expect(reports).toEqual([])
})

it('reads the clock rarely in a quick loop, and never in a short one', () => {
  let readings = 0
  const nowMs = () => ++readings / 1000
  const { startLoop } = watchBlockingLoops({ onBlocked() {}, onEnded() {}, nowMs, cpuMs: () => 0 })
  const readingsIn = (rounds: number) => {
    readings = 0
    const round = startLoop({ file: 'queue.ts', line: 1, column: 1, symbol: 'add' })
    for (let done = 0; done < rounds; done++) round()
    return readings
  }
  expect(readingsIn(8)).toBe(0)
  expect(readingsIn(100_000)).toBeLessThan(2_000)
})
