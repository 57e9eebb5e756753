/**
 * Keeps the output of one component readable. A function that fails is called again and again, and prints the same each
 * time. So a message that has been shown is only counted, and the counts come less often the longer it goes on.
 */
import { counted } from '#kit/counted.ts'

export interface OutputFolder {
  /** Takes the lines of one call, such as `console.log`, and returns those to show. */
  add(message: readonly string[]): string[]
  /** Returns the lines about repetitions, if they are due. */
  repetitions(): string[]
}

/** In each period, no new message begins after this many lines. */
const PERIOD_MS = 3_000
const LINES_PER_PERIOD = 30
const LONGEST_PAUSE_MS = 60_000
const MAX_NAMED_REPETITIONS = 3
const MAX_REMEMBERED = 1_000

/** @param logCommand shows the whole output */
export function createOutputFolder(logCommand: string, nowMs: () => number): OutputFolder {
  const shown = new Set<string>()
  const repeated = new Map<string, number>()
  let period = { beganMs: nowMs(), lines: 0, isCut: false }
  let pauseMs = PERIOD_MS
  let dueMs = 0

  return {
    add(message) {
      const text = message.join('\n')
      if (shown.has(text)) {
        repeated.set(text, (repeated.get(text) ?? 0) + 1)
        return []
      }
      if (nowMs() - period.beganMs >= PERIOD_MS) period = { beganMs: nowMs(), lines: 0, isCut: false }
      if (period.isCut) return []
      period.isCut = period.lines >= LINES_PER_PERIOD
      if (period.isCut) return [`… lines are left out, because they come too fast: ${logCommand}`]
      period.lines += message.length
      if (shown.size >= MAX_REMEMBERED) shown.clear()
      shown.add(text)
      return [...message]
    },
    repetitions() {
      if (nowMs() < dueMs) return []
      if (repeated.size === 0) {
        pauseMs = PERIOD_MS
        return []
      }
      dueMs = nowMs() + pauseMs
      pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)
      const lines = [...repeated].map(
        ([text, times]) => `${text.replace(/\n.*/s, ' …')} (${counted(times, 'more time')})`,
      )
      repeated.clear()
      if (lines.length <= MAX_NAMED_REPETITIONS) return lines
      return [`… ${lines.length} of the messages above have come again: ${logCommand}`]
    },
  }
}
