/** A pause between two passes that an event can end early. */
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'

export interface Sleeper {
  /** Resolves after this time, or as soon as `wake` is called. */
  sleep(ms: number): Promise<void>
  /** Ends the present sleep. During a pass, it ends the next sleep, so that no change is missed. */
  wake(): void
}

export function createSleeper({ clock, signal }: Context): Sleeper {
  let woken = new AbortController()
  const wake = () => woken.abort()
  signal.addEventListener('abort', wake)

  async function sleep(ms: number): Promise<void> {
    await pause(clock, ms, woken.signal)
    // An AbortController works only once.
    woken = new AbortController()
  }

  return { sleep, wake }
}
