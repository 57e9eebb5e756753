/**
 * Simulated time for a step's test in which given code runs the learner's functions: a whole scheduler, or a kubelet.
 *
 * The test is an ordinary async function. The time passes while it waits, and as fast as the processor allows. So a test
 * that waits in vain fails at once, and tells what has happened instead. Nothing needs to be stopped afterwards: without
 * time, nothing runs.
 */
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { Log } from '#kit/contracts/log.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { EventLoop } from '../event-loop.ts'
import { Process } from '../process.ts'
import { seededEntropy } from '../seeded-entropy.ts'
import { Judge } from './judge.ts'

const SEED = 1
/** Of one test. Right code needs less than half of it. */
const LIMIT_MS = 120_000
const LOOK_EVERY_MS = 100
/** Of one test. Given code looks at the clock in each round of its loops, and right code needs a tenth of this. */
const MAX_CLOCK_READS = 10_000
const NO_REST = 'The component does not come to rest: it works on and on, although nothing changes.'

export class TestWorld {
  readonly loop: EventLoop = new EventLoop()
  readonly judge: Judge = new Judge(SEED)
  readonly entropy: Entropy = seededEntropy(SEED, 'a test')
  /** For the component. It writes into the timeline. */
  readonly log: Log = {
    info() {},
    warn: this.judge.log.warn,
    error: (message, cause) => {
      if (isNotImplemented(cause)) this.#missingPart ??= cause
      this.judge.log.error(message, cause)
    },
  }
  readonly #process = new Process(this.loop, this.log)
  readonly clock: Clock = {
    ...this.#process.clock,
    now: () => {
      if (++this.#clockReads <= MAX_CLOCK_READS) return this.loop.now()
      this.judge.report(NO_REST)
      // Only this ends a loop that never waits.
      throw new Error(NO_REST)
    },
  }
  /** Each says what it waits for. */
  readonly #waits = new Set<() => string>()
  #missingPart: Error | undefined
  #clockReads = 0

  constructor() {
    const { loop } = this
    this.judge.follow({
      get elapsedMs() {
        return loop.elapsedMs
      },
      runUntil: (isDone, timeoutMs) => loop.run(timeoutMs, isDone),
    })
  }

  /** Lets time pass until the test has ended. If it fails and a part is not written, it waits for that part. */
  async play(test: () => Promise<void>): Promise<void> {
    this.#clockReads = 0
    let hasEnded = false
    const ended = test().finally(() => {
      hasEnded = true
    })
    // It is awaited below.
    ended.catch(() => {})
    const whatIsMissing = () => `The test still waits for ${[...this.#waits].at(-1)?.() ?? 'an answer.'}`
    try {
      await this.judge.oversee(async () => {
        const isOver = await this.judge.runUntil(() => hasEnded, LIMIT_MS)
        if (!isOver) this.judge.fail(whatIsMissing())
        await ended
      })
    } catch (error) {
      throw this.#missingPart ?? error
    }
  }

  pass(ms: number): Promise<void> {
    return this.#process.sleep(ms)
  }

  /** @param describe completes "The test still waits for" */
  async waitFor<Result>(describe: () => string, result: Promise<Result>): Promise<Result> {
    this.#waits.add(describe)
    return result.finally(() => this.#waits.delete(describe))
  }

  /** For what has no event. @param what completes "The test still waits for" */
  until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const look = async () => {
      while (!(await holds())) await this.pass(LOOK_EVERY_MS)
    }
    return this.waitFor(() => `${what}.`, look())
  }
}

/** Plays a test in a world of its own. */
export function inSimulatedTime(test: (world: TestWorld) => Promise<void>): Promise<void> {
  const world = new TestWorld()
  return world.play(() => test(world))
}
