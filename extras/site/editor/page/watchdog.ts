/** Notices that a Worker hangs: it has not begun another test within the time limit. */
import { stuckMessage, type TestFailure } from '#course/runner/outcomes/outcome.ts'

export interface Watchdog {
  /** Resolves when the watchdog gives up. */
  readonly problem: Promise<TestFailure>
  hasGivenUp(): boolean
  giveUp(problem: TestFailure): void
  /** Starts the time limit again. @param test the title of the test that begins, if one does */
  restart(test?: string): void
  stop(): void
}

/** @param limitMs may be infinite */
export function startWatchdog(limitMs: number): Watchdog {
  let timer: number | undefined
  let lastTest: string | undefined
  let hasGivenUp = false
  let giveUp: Watchdog['giveUp'] = () => {}
  const problem = new Promise<TestFailure>((resolve) => {
    giveUp = (failure) => {
      hasGivenUp = true
      resolve(failure)
    }
  })
  const stop = () => clearTimeout(timer)
  const restart = (test = lastTest) => {
    stop()
    lastTest = test
    if (Number.isFinite(limitMs)) timer = window.setTimeout(() => giveUp(timeoutFailure(test, limitMs)), limitMs)
  }
  restart()
  return { problem, hasGivenUp: () => hasGivenUp, giveUp, restart, stop }
}

function timeoutFailure(test: string | undefined, limitMs: number): TestFailure {
  const message = stuckMessage(test, limitMs)
  return { name: 'Error', message: test ? message : `Loading your files ${message}` }
}
