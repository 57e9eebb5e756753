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
/** Even the clock takes longer to read than a short round. So quick loops read it only after this many rounds. */
const MAX_ROUNDS_UNTIMED = 64
/** Most loops end before this round, and never read the clock. */
const FIRST_TIMED_ROUND = 10
/** A loop counts as quick while the rounds between two readings take less than this. */
const QUICK_MS = 1
/** A debugger may compute for a long time within one round. */
const MAX_COUNTED_MS = 500

export function watchBlockingLoops({ onBlocked, onEnded, nowMs, cpuMs }: LoopWatchOptions): LoopWatch {
  let ticks = 0
  let blocking: LoopPlace | undefined
  return {
    startLoop(place) {
      let timedMs: number | undefined
      let lookedMs: number | undefined
      let roundsUntimed = 1
      let roundsLeft = FIRST_TIMED_ROUND
      let last: { ticks: number; cpuMs: number } | undefined
      let usedMs = 0
      return () => {
        if (--roundsLeft > 0) return
        const now = nowMs()
        const isQuick = timedMs !== undefined && now - timedMs < QUICK_MS
        roundsUntimed = isQuick ? Math.min(2 * roundsUntimed, MAX_ROUNDS_UNTIMED) : 1
        roundsLeft = roundsUntimed
        timedMs = now
        lookedMs ??= now
        if (blocking || now - lookedMs < LOOK_EVERY_MS) return
        lookedMs = now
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
