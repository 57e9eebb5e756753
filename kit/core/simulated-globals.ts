/**
 * Keeps the machine's clock and its random numbers out of the tests of a whole component, so that a seed repeats a run.
 *
 * `Math.random` follows the seed. A learner's call of a real clock or timer throws an error that names what to use
 * instead. Other code in the process, such as the test runner, still gets the real ones.
 */
import { randomNumbers } from './random-numbers.ts'

/** What a component uses in the place of each, as a sentence. */
export interface Instead {
  readonly ofClock: string
  readonly ofTimer: string
}

/** Puts the real functions back. It throws the first refusal again, because the learner's code may have caught it. */
export type EndSimulation = () => void

export type Simulate = (seed: number, instead: Instead) => EndSimulation

/** An error keeps its name on the way from the checker's sandbox. */
export const REAL_TIME_ERROR = 'RealTimeError'

const FRAME = /:\d+:\d+\)?$/
const COMPONENT_FILE = /[/\\](labs[/\\]\d\d-[\w-]+[/\\]src|solutions[/\\]\d\d-[\w-]+)[/\\]|data:text\/javascript;base64/

let simulateElsewhere: Simulate | undefined
let restore = () => {}

/** For the checker, where a component runs in another process. */
export function simulateGlobalsIn(otherProcess: Simulate | undefined): void {
  simulateElsewhere = otherProcess
}

export function simulateGlobals(seed: number, instead: Instead): EndSimulation {
  if (simulateElsewhere) return simulateElsewhere(seed, instead)
  // A test that has run out of time never ends its simulation.
  restore()
  let refusal: Error | undefined
  const guard = (owner: object, key: string, name: string, advice: string) =>
    replace(owner, key, (real) => (...args) => {
      const error = new Error(`\`${name}\` uses real time, but the time in these tests is simulated. ${advice}`)
      if (!isCalledByComponent(error)) return real.apply(owner, args)
      error.name = REAL_TIME_ERROR
      refusal ??= error
      throw error
    })
  const restores = [
    replace(Math, 'random', () => randomNumbers(seed)),
    guard(Date, 'now', 'Date.now', instead.ofClock),
    guard(performance, 'now', 'performance.now', instead.ofClock),
    guard(globalThis, 'setTimeout', 'setTimeout', instead.ofTimer),
    guard(globalThis, 'setInterval', 'setInterval', instead.ofTimer),
    guard(AbortSignal, 'timeout', 'AbortSignal.timeout', instead.ofTimer),
  ]
  const restoreAll = () => {
    for (const each of restores.splice(0)) each()
  }
  restore = restoreAll
  return () => {
    restoreAll()
    if (refusal) throw refusal
  }
}

type AnyFunction = (...args: unknown[]) => unknown

/** Returns a function that undoes it. */
function replace(owner: object, key: string, create: (real: AnyFunction) => AnyFunction): () => void {
  const functions = owner as Record<string, AnyFunction>
  const real = functions[key]!
  functions[key] = create(real)
  return () => {
    functions[key] = real
  }
}

/** In a sandbox's bundle, the component is in the same file as this function, and nothing else there uses real time. */
function isCalledByComponent({ stack = '' }: Error): boolean {
  const [here = '', caller = ''] = stack.split('\n').filter((line) => FRAME.test(line))
  const fileOf = (frame: string) =>
    frame
      .replace(FRAME, '')
      .split(/[\s(@]/)
      .at(-1)
  // WebKit has no place for the kit's own frames.
  return COMPONENT_FILE.test(here) || COMPONENT_FILE.test(caller) || (caller !== '' && fileOf(here) === fileOf(caller))
}
