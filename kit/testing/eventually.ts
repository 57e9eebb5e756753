/**
 * Waiting, for tests with real processes.
 */
import { timeoutFactor } from './timeout-factor.ts'

/** An attempt may start a process, so the pause grows with the time that has passed: up to a second. */
const pauseAfter = (waitedMs: number) => Math.min(50 + waitedMs / 10, 1000)
/** More often, because the check asks no other process. */
const LOOK_OFTEN_MS = 5
/** Less than the timeout of a patient test (four minutes), which would have no useful message. */
const LIMIT_MS = Math.min(25_000 * timeoutFactor, 200_000)

/** Repeats `attempt` until it succeeds. After `limitMs`, throws the error of the last attempt. */
export async function eventually<Result>(attempt: () => Result | Promise<Result>, limitMs = LIMIT_MS): Promise<Result> {
  const beganMs = Date.now()
  for (;;) {
    try {
      return await attempt()
    } catch (error) {
      const waitedMs = Date.now() - beganMs
      if (waitedMs > limitMs) throw error
      await new Promise((resolve) => setTimeout(resolve, pauseAfter(waitedMs)))
    }
  }
}

/** Repeats a request until `isRight` accepts the answer, and returns this answer. */
export function askUntil<Answer>(ask: () => Promise<Answer>, isRight: (answer: Answer) => boolean): Promise<Answer> {
  return eventually(async () => {
    const answer = await ask()
    if (!isRight(answer)) throw new Error(`timed out, and the last answer was: ${JSON.stringify(answer)}`)
    return answer
  })
}

/** Waits until `holds` is true, for tests without an event to wait for. The error message contains `what`. */
export async function until(holds: () => boolean, what: string): Promise<void> {
  const deadlineMs = Date.now() + LIMIT_MS
  while (!holds()) {
    if (Date.now() > deadlineMs) throw new Error(`timed out before this was true: ${what}`)
    await new Promise((resolve) => setTimeout(resolve, LOOK_OFTEN_MS))
  }
}
