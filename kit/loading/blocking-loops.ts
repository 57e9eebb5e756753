/**
 * Notices a loop of the learner's that blocks the process of a running component. Unlike `loop-limit.ts`, it never
 * throws, because the loop may be right: a large log takes seconds to read.
 *
 * Guarantee: only CPU time counts, so a busy machine, a laptop's sleep and a breakpoint raise no alarm.
 */
import { LOOP_LIMIT_MS, type LoopPlace } from './loop-limit.ts'

export interface LoopWatchOptions {
  onBlocked(place: LoopPlace): void
  onEnded(place: LoopPlace): void
  nowMs(): number
  /** The CPU time of this process. */
  cpuMs(): number
}

export interface LoopWatch {
  /** A loop calls this when it begins, and calls the result in each round. */
  startLoop(place: LoopPlace): () => void
  /** A timer calls this, which shows that the process is not blocked. */
  tick(): void
}

/** To ask for the CPU time takes far longer than a round. */
const LOOK_EVERY_MS = 100
/** A debugger may compute for a long time within one round. */
const MAX_COUNTED_MS = 500

export function watchBlockingLoops({ onBlocked, onEnded, nowMs, cpuMs }: LoopWatchOptions): LoopWatch {
  let ticks = 0
  let blocking: LoopPlace | undefined
  return {
    startLoop(place) {
      let lookedMs = nowMs()
      let last: { ticks: number; cpuMs: number } | undefined
      let usedMs = 0
      return () => {
        if (blocking || nowMs() - lookedMs < LOOK_EVERY_MS) return
        lookedMs = nowMs()
        const current = { ticks, cpuMs: cpuMs() }
        usedMs = last?.ticks === ticks ? usedMs + Math.min(current.cpuMs - last.cpuMs, MAX_COUNTED_MS) : 0
        last = current
        if (usedMs < LOOP_LIMIT_MS) return
        blocking = place
        onBlocked(place)
      }
    },
    tick() {
      ticks++
      if (blocking) onEnded(blocking)
      blocking = undefined
    },
  }
}
