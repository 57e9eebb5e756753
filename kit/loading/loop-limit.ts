/**
 * Notices when one run of a loop computes for seconds. `watch-loops.ts` has put the calls into the learner's code.
 *
 * Guarantee: a busy machine makes no loop endless. The time in which other programs have the processor hardly counts.
 */

export interface LoopPlace {
  /** From the root. */
  readonly file: string
  readonly line: number
  readonly column: number
  /** The function or method around the loop. */
  readonly symbol: string | undefined
}

/** A whole test usually takes milliseconds, and this is the limit for one run of one loop in it. */
export const LOOP_LIMIT_MS = 2_000
/** A short loop never looks at the clock. */
const UNTIMED_ROUNDS = 64
/** A round takes microseconds. In one that takes longer than this, the thread has most likely had to wait. */
const MAX_ROUND_MS = 2
/** While a loop waits in simulated time, other code computes. Right code makes far fewer rounds then. */
const MIN_WAITING_ROUNDS = 200_000

/**
 * What a loop calls when it begins. It calls the result in each round.
 *
 * @param place undefined for a loop of ours. If that does not end, it only throws, so that its test fails
 * @param waits it has `await` or `yield`
 */
export type StartLoop = (place: LoopPlace | undefined, waits: boolean) => () => void

/** It is global, because the tests may have loaded this module anew. */
const shared = globalThis as { standstills?: number }

/**
 * A scene calls this if the code goes on and on while simulated time stands still. The loops that run by then do not
 * wait in simulated time, so they need not make many rounds first. That could take minutes, because each `sleep` that
 * nobody awaits makes the next one slower.
 */
export function noteStandstill(): void {
  shared.standstills = (shared.standstills ?? 0) + 1
}

/** @param onEndless is called once. From then on, every loop throws, also one that has caught the error of another */
export function limitLoops(onEndless: (place: LoopPlace) => void, now = performance.now.bind(performance)): StartLoop {
  let hasFound = false
  let isOursEndless = false
  return (place, waits) => {
    let rounds = 0
    let usedMs = 0
    let lastMs = 0
    const earlierStandstills = shared.standstills
    return () => {
      if (hasFound) throw new Error('A loop does not end.')
      if (++rounds < UNTIMED_ROUNDS) return
      if (isOursEndless && !place) throw new Error('Our code for the other parts never ends with the results of yours.')
      const nowMs = now()
      if (rounds > UNTIMED_ROUNDS) usedMs += Math.min(nowMs - lastMs, MAX_ROUND_MS)
      else if (waits) setTimeout(startAgain)
      lastMs = nowMs
      const mayBeWaiting = waits && rounds < MIN_WAITING_ROUNDS && shared.standstills === earlierStandstills
      if (usedMs < LOOP_LIMIT_MS || mayBeWaiting) return
      if (place) {
        hasFound = true
        onEndless(place)
      } else {
        isOursEndless = true
      }
    }

    /** A loop that lets timers fire blocks nothing, and may run for ever. */
    function startAgain(): void {
      rounds = 0
      usedMs = 0
    }
  }
}
