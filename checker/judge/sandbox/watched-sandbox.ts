/**
 * The sandbox of one test file, with a watchdog: it ends code that does not answer, and knows why the sandbox ended
 * before its tests did.
 *
 * A test file that waits for an answer is blocked in a read, and cannot check the time. So the judge's main thread does
 * that here. The two share a few flags (`CALL`), which say whether a call is going on.
 */
import type { Ending } from '#course/runner/outcomes/outcome.ts'
import { wakeJudge } from '../rpc/pipe.ts'
import { CALL, type SandboxRequest } from '../rpc/requests.ts'
import type { Sandbox, SandboxEnd } from './sandbox.ts'

const CHECK_EVERY_MS = 100
/** On a busy machine, late code may go on until it has had a processor for this share of the time limit. */
const MIN_PROCESSOR_SHARE = 0.25

export class WatchedSandbox {
  readonly #sandbox: Sandbox
  readonly #request: SandboxRequest
  readonly #timeoutMs: number
  readonly #timer: NodeJS.Timeout
  readonly #gone: Promise<void>
  #hasEnded = false
  #isClosing = false
  #ending: Ending | undefined
  /** What the code printed, if it has ended its process during a call. */
  #outputAtExit: string | undefined
  #call = { number: -1, startedMs: 0 }

  /** @param timeoutMs for one call */
  constructor(sandbox: Sandbox, request: SandboxRequest, timeoutMs: number) {
    this.#sandbox = sandbox
    this.#request = request
    this.#timeoutMs = timeoutMs
    this.#timer = setInterval(() => this.#check(), CHECK_EVERY_MS)
    this.#gone = sandbox.ended
      .then(
        (end) => this.#ended(end),
        (error: Error) => this.#record('error', error.message),
      )
      .finally(() => {
        this.#hasEnded = true
      })
  }

  /** Why the sandbox ended before its tests did, if it did. */
  get ending(): Ending | undefined {
    // An exit counts only if the test file has missed the answer. It may have been over by then.
    if (this.#outputAtExit === undefined || this.#flag(CALL.unanswered) === 0) return this.#ending
    return { status: 'broken', detail: `the code ended its process\n${this.#outputAtExit}`.trim(), unanswered: true }
  }

  async close(): Promise<void> {
    this.#isClosing = true
    this.#sandbox.kill()
    await this.#gone
    clearInterval(this.#timer)
    if (this.#isInCall()) wakeJudge(this.#request.folder)
  }

  #check(): void {
    if (!this.#isInCall()) return
    if (this.#hasEnded) wakeJudge(this.#request.folder)
    else if (this.#callDurationMs() >= this.#timeoutMs) this.#endLateCode()
  }

  #endLateCode(): void {
    const activity = this.#sandbox.activity()
    if (!activity) return
    const hasLooped = activity.processorMs >= MIN_PROCESSOR_SHARE * this.#timeoutMs
    if (activity.running && !hasLooped) return
    const late = `did not come back within ${this.#timeoutMs / 1000} seconds`
    if (hasLooped) this.#record('broken', `${late}: an endless loop?`)
    else this.#record('timeout', late)
    this.#sandbox.kill()
  }

  /** An exit between calls is normal: at the end of its test file, a sandbox reads the end of the pipe. */
  #ended({ by, output }: SandboxEnd): void {
    if (by !== 'exit') this.#record(by, output)
    else if (this.#isInCall() && !this.#isClosing && !this.#ending) this.#outputAtExit = output
  }

  /** The first reason counts. */
  #record(status: Ending['status'], detail: string): void {
    if (!this.#isClosing) this.#ending ??= { status, detail, unanswered: this.#isInCall() }
  }

  /** Counted from the first check that saw this call. */
  #callDurationMs(): number {
    const number = this.#flag(CALL.number)
    if (number !== this.#call.number) this.#call = { number, startedMs: performance.now() }
    return performance.now() - this.#call.startedMs
  }

  #isInCall(): boolean {
    return this.#flag(CALL.running) === 1
  }

  #flag(index: number): number {
    return Atomics.load(this.#request.flags, index)
  }
}
