/**
 * The factor by which a test waits longer than on an idle machine. In `npm test`, no time limit may turn a test red.
 * For a learner's code, the limit is short, so that an endless wait is reported early.
 */
export const timeoutFactor = Number(process.env.TEST_TIMEOUT_FACTOR ?? 1)

/** The limit of one wait in a test. So a test that hangs fails within three minutes, and says what it has waited for. */
export const LONGEST_WAIT_MS = 150_000

/** The limit for a whole test that needs at most `idleMs` on an idle machine. It also ends a wait without a deadline. */
export function limitOfTest(idleMs: number): number {
  return Math.min(idleMs * timeoutFactor, Math.max(LONGEST_WAIT_MS + 25_000, 2 * idleMs))
}
