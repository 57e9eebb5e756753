/**
 * Keeps the machine's clock and its random numbers out of the tests of a whole component, so that a seed repeats a run.
 *
 * `Math.random` follows the seed. A learner's call of a real clock or timer throws an error that names what to use
 * instead. Other code in the process, such as the test runner, still gets the real ones.
 */
import { randomNumbers } from './random-numbers.ts'
import { describeRealTime, REAL_CLOCKS, REAL_TIMERS, usesRealTime } from './real-time.ts'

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
  const guard = (path: string, advice: string) =>
    watchCalls(path, (error) => {
      if (!isCalledByComponent(error)) return
      const message = `${describeRealTime(path)} uses real time, but the time in these tests is simulated. ${advice}`
      const refused = Object.assign(new Error(message), { name: REAL_TIME_ERROR })
      refusal ??= refused
      throw refused
    })
  const restores = [
    replace('Math.random', () => randomNumbers(seed)),
    ...REAL_CLOCKS.map((path) => guard(path, instead.ofClock)),
    ...REAL_TIMERS.map((path) => guard(path, instead.ofTimer)),
  ]
  updateImports()
  const restoreAll = () => {
    for (const each of restores.splice(0)) each()
    updateImports()
  }
  restore = restoreAll
  return () => {
    restoreAll()
    if (refusal) throw refusal
  }
}

type AnyFunction = (...args: unknown[]) => unknown

/**
 * A proxy keeps the properties of the function, such as `Date.parse`. Returns a function that undoes it.
 *
 * @param beforeCall gets an error whose second frame is the caller
 */
function watchCalls(path: string, beforeCall: (error: Error) => void): () => void {
  return replace(path, (real) => {
    const watched: AnyFunction = new Proxy(real, {
      apply(_, owner, args) {
        if (usesRealTime(path, args.length)) beforeCall(new Error())
        return Reflect.apply(real, owner, args)
      },
      construct(_, args, subclass) {
        if (usesRealTime(path, args.length)) beforeCall(new Error())
        return Reflect.construct(real, args, subclass === watched ? real : subclass)
      },
    })
    return watched
  })
}

/** Returns a function that undoes it. It replaces nothing if the function is missing, as Node's own are in a page. */
function replace(path: string, create: (real: AnyFunction) => AnyFunction): () => void {
  const names = path.split('.')
  const key = names.pop()!
  const start = path.startsWith('node:') ? process.getBuiltinModule?.(names.shift()!) : globalThis
  const owner = names.reduce((object, name) => object && Reflect.get(object, name), start)
  const real = owner && Reflect.get(owner, key)
  if (!owner || !real) return () => {}
  Reflect.set(owner, key, create(real))
  return () => Reflect.set(owner, key, real)
}

/** Without this, a name that was imported from one of Node's modules would keep its earlier function. */
function updateImports(): void {
  process.getBuiltinModule?.('node:module').syncBuiltinESMExports()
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
