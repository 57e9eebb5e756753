/** The learner's code runs in a Worker or in another process. That is ended if the code does not come back. */

export interface LearnerProcess {
  ask(request: unknown): Promise<unknown>
  end(): void
  /** So many seconds without a sign count as an endless loop. */
  readonly silentSeconds: number
}

/** @param onEnd is called if the process ends by itself */
export type StartProcess<Sign> = (onSign: (sign: Sign) => void, onEnd: (reason: string) => void) => LearnerProcess

export class StuckError extends Error {
  override readonly message = 'The code does not respond, so it was stopped. Is there a loop that never waits?'
}

export class Connection<Request, Sign> {
  readonly #process: LearnerProcess
  /** The questions that wait for an answer. They are rejected when the connection ends. */
  readonly #waiting = new Set<(error: Error) => void>()
  #end: Error | undefined
  #watchdog: ReturnType<typeof setInterval> | undefined
  #silentSeconds = 0

  constructor(start: StartProcess<Sign>, onSign: (sign: Sign) => void = () => {}) {
    const hear = (sign: Sign) => {
      if (this.#end) return
      this.#silentSeconds = 0
      // Only from the first sign on: loading the kit may take long, and is no endless loop.
      this.#watchdog ??= setInterval(() => this.#countSilence(), 1_000)
      onSign(sign)
    }
    this.#process = start(hear, (reason) => this.end(new Error(reason)))
  }

  get hasEnded(): boolean {
    return this.#end !== undefined
  }

  /** Rejects if the process refuses or ends, and with a `StuckError` if the learner's code does not come back. */
  ask<Answer = void>(request: Request): Promise<Answer> {
    return new Promise((resolve, reject) => {
      if (this.#end) return reject(this.#end)
      this.#waiting.add(reject)
      const answer = this.#process.ask(request) as Promise<Answer>
      answer.then(resolve, reject).finally(() => this.#waiting.delete(reject))
    })
  }

  end(reason = new Error('It was stopped.')): void {
    if (this.#end) return
    this.#end = reason
    clearInterval(this.#watchdog)
    this.#process.end()
    for (const reject of this.#waiting) reject(reason)
  }

  /** It counts, and compares no times, because a laptop may have slept. */
  #countSilence(): void {
    this.#silentSeconds = this.#waiting.size > 0 ? this.#silentSeconds + 1 : 0
    if (this.#silentSeconds >= this.#process.silentSeconds) this.end(new StuckError())
  }
}
