/** How a scene's failure is told. */
import { expect, it } from 'vitest'
import { type Clock, pause } from '#kit/contracts/clock.ts'
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { limitLoops } from '#loading/loop-limit.ts'
import { EventLoop } from '../event-loop.ts'
import { Process } from '../process.ts'
import { Judge } from './judge.ts'

const { signal } = new AbortController()

async function failureOf(play: (judge: Judge, clock: Clock) => Promise<void>): Promise<Error | undefined> {
  const judge = new Judge(1)
  const loop = new EventLoop()
  judge.follow({
    get elapsedMs() {
      return loop.elapsedMs
    },
    runUntil: (isDone, ms) => loop.run(ms, isDone),
  })
  const { clock } = new Process(loop, judge.log)
  return judge
    .oversee(() => play(judge, clock))
    .then(
      () => undefined,
      (error: Error) => error,
    )
}

it('tells what is wrong, and the timeline with its notes and without repetitions', async () => {
  const failure = await failureOf(async (judge) => {
    judge.note('a pod is created')
    await judge.run(1_500)
    for (let count = 0; count < 30; count++) judge.record(`write ${count}`)
    for (let count = 0; count < 5; count++) judge.log.error('binding', new Error('refused'))
    await judge.eventually(() => 'The pod has no node.', 2_000)
  })
  const lines = failure!.message.split('\n')
  expect(lines.slice(0, 6)).toEqual([
    'After 2 seconds: The pod has no node.',
    '',
    'Timeline, until 3.500 s:',
    '  0.000 s  ▶ a pod is created',
    '        …',
    '  1.500 s  write 12',
  ])
  expect(lines.at(-1)).toBe('  1.500 s  your log: binding: refused (5 times)')
})

it('notices a state that is wrong for one millisecond', async () => {
  const failure = await failureOf(async (judge, clock) => {
    let pods = 3
    judge.note('three pods run')
    clock.setTimer(10, () => pods++)
    clock.setTimer(11, () => pods--)
    judge.always(() => (pods > 3 ? 'Too many pods.' : undefined))
    await judge.run(100)
  })
  expect(failure?.message).toBe('Too many pods.\n\nTimeline, until 0.010 s:\n  0.000 s  ▶ three pods run')
})

it('shows the error that has ended the component, with its line', async () => {
  async function faulty(clock: Clock): Promise<void> {
    await pause(clock, 5, signal)
    throw new TypeError('spec is undefined')
  }
  const failure = await failureOf(async (judge, clock) => {
    void judge.start(faulty, clock)
    await judge.run(100)
  })
  expect(failure?.message).toMatch(/^An error has ended .*\n\nYour code threw TypeError: spec is undefined/)
  expect(failure?.stack).toContain('at faulty')
})

it('passes on that a stub is not written', async () => {
  const stub = new NotImplemented('3.13', 'runScheduler', 'A scheduler', 'small-scheduler.ts')
  const failure = await failureOf(async (judge) => {
    void judge.start(() => Promise.reject(stub))
    await judge.run(100)
  })
  expect(failure).toBe(stub)
})

it('ends a loop that never waits, also if it catches every error', async () => {
  async function spin({ list }: { list(): Promise<void> }): Promise<void> {
    for (;;) {
      try {
        await list()
      } catch {}
    }
  }
  const failure = await failureOf(async (judge) => {
    void judge.start(spin, { list: async () => {} })
    await judge.run(100)
  })
  expect(failure?.message).toContain('Is there a loop that never waits?')
})

it('tells the limit of loops about a loop that ignores the answers to its calls', async () => {
  let rounds = 0
  function spin({ setTimer }: { setTimer(): void }): void {
    // Each round seems to take a millisecond.
    const countRound = limitLoops(
      () => {},
      () => rounds,
    )({ file: 'a.ts', line: 1, column: 1, symbol: 'spin' }, true)
    for (; ; rounds++) {
      countRound()
      try {
        setTimer()
      } catch {}
    }
  }
  await failureOf(async (judge) => judge.start(spin, { setTimer() {} }))
  expect(rounds).toBeLessThan(25_000)
})

it('says so if the code has done nothing for a whole wait', async () => {
  const failure = await failureOf(async (judge) => {
    void judge.start(() => new Promise(() => {}))
    await judge.eventually(() => 'The pod has no node.', 2_000)
  })
  expect(failure?.message).toContain('In this time, your code has made no call.')
})
