/** A shop that runs in a Worker or in another process. It is ended if the learner's code does not come back. */
import type { ShopRequest, ShopSign } from '#shop/serve-shop.ts'

export interface ShopProcess {
  ask(request: ShopRequest): Promise<unknown>
  end(): void
  /** So many seconds without a sign count as an endless loop. */
  readonly silentSeconds: number
}

/** @param onEnd is called if the process ends by itself */
export type StartShop = (onSign: (sign: ShopSign) => void, onEnd: (reason: string) => void) => ShopProcess

export interface CommandEnd {
  readonly exitCode: number
  /** A command can have changed it. */
  readonly manifest: string
}

const SILENT = 'It does not come back, so it was stopped. Is there a loop that never waits?'

export class ShopConnection {
  readonly #process: ShopProcess
  /** The questions and the command that wait. They are rejected when the connection ends. */
  readonly #waiting = new Set<(error: Error) => void>()
  #onCommandEnd: (end: CommandEnd) => void = () => {}
  #end: Error | undefined
  #watchdog: ReturnType<typeof setInterval> | undefined
  #silentSeconds = 0

  constructor(start: StartShop, write: (text: string, stream: 'stdout' | 'stderr') => void = () => {}) {
    const onSign = (sign: ShopSign) => {
      if (this.#end) return
      this.#silentSeconds = 0
      // Only from the first sign on: loading the kit may take long, and is no endless loop.
      this.#watchdog ??= setInterval(() => this.#countSilence(), 1_000)
      if ('output' in sign) write(sign.output, sign.stream)
      if ('exitCode' in sign) this.#onCommandEnd(sign)
    }
    this.#process = start(onSign, (reason) => this.end(reason))
  }

  /** Rejects if the learner's code cannot be loaded, or does not come back. */
  ask<Answer = void>(request: ShopRequest): Promise<Answer> {
    return this.#untilEnd(() => this.#process.ask(request) as Promise<Answer>)
  }

  /** A command ends only while time passes. */
  run(script: string, manifest: string): Promise<CommandEnd> {
    return this.#untilEnd(async () => {
      const ended = new Promise<CommandEnd>((resolve) => {
        this.#onCommandEnd = resolve
      })
      await this.#process.ask({ do: 'run', script, manifest })
      return ended
    })
  }

  end(reason = 'The cluster was stopped.'): void {
    if (this.#end) return
    this.#end = new Error(reason)
    clearInterval(this.#watchdog)
    this.#process.end()
    for (const reject of this.#waiting) reject(this.#end)
  }

  #untilEnd<Result>(begin: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (this.#end) return reject(this.#end)
      this.#waiting.add(reject)
      begin()
        .then(resolve, reject)
        .finally(() => this.#waiting.delete(reject))
    })
  }

  /** It counts, and compares no times, because a laptop may have slept. */
  #countSilence(): void {
    if (++this.#silentSeconds >= this.#process.silentSeconds) this.end(SILENT)
  }
}
