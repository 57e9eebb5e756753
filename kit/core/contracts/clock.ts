/**
 * Time as a dependency. Loops take a Clock; tests give them `VirtualClock` (kit/simulators/virtual-clock.ts) and move time by hand.
 */
import { realSetImmediate } from '../real-time.ts'

export interface Clock {
  /** Milliseconds since the Unix epoch. */
  now(): number
  /** Calls `callback` once, `delayMs` from now, unless cancelled. */
  setTimer(delayMs: number, callback: () => void): Timer
  /** Only a clock that also stands for the event loop has it. See `defer`. */
  defer?(callback: () => void): void
  /** Only a simulated clock has it. See `whenLoaded`. */
  standStillFor?(work: Promise<unknown>): Promise<void>
}

export interface Timer {
  cancel(): void
}

export const systemClock: Clock = {
  now: () => Date.now(),
  setTimer(delayMs, callback) {
    const handle = setTimeout(callback, delayMs)
    return { cancel: () => clearTimeout(handle) }
  },
}

/** Yields to the event loop: calls `callback` after the events that are waiting already. */
export function defer(clock: Clock, callback: () => void): void {
  if (clock.defer) clock.defer(callback)
  else realSetImmediate(callback)
}

/**
 * For `import()`, which takes real time. A simulated clock stands still meanwhile, so that this time decides nothing.
 */
export async function whenLoaded<T>(clock: Clock, module: Promise<T>): Promise<T> {
  await clock.standStillFor?.(module)
  return module
}

export function nextTurn(clock: Clock): Promise<void> {
  return new Promise((resolve) => defer(clock, resolve))
}

/** Resolves after `ms`, or at once when the signal aborts. */
export function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      timer.cancel()
      signal.removeEventListener('abort', wake)
      resolve()
    }
    const timer = clock.setTimer(ms, wake)
    signal.addEventListener('abort', wake)
    if (signal.aborted) wake()
  })
}
