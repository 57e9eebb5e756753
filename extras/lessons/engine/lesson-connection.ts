/**
 * The Worker or process that plays a lesson. It stays between two runs, and is replaced whenever the learner's code may
 * have left it unfit for the next one.
 */
import { Connection, type StartProcess, StuckError } from './connection.ts'
import { mayLeaveTimers, type RunResult, stuckIn } from './played.ts'

export class LessonConnection<Request extends { readonly text: string }> {
  readonly #start: StartProcess<string>
  #connection: Connection<Request, string> | undefined
  #scene = ''

  /** @param start each sign of its process is the title of the scene that begins, or empty before the first one */
  constructor(start: StartProcess<string>) {
    this.#start = start
  }

  async play(request: Request): Promise<RunResult> {
    if (!this.#connection || this.#connection.hasEnded) {
      this.#connection = new Connection(this.#start, (title) => {
        this.#scene = title
      })
    }
    this.#scene = ''
    try {
      const result = await this.#connection.ask<RunResult>(request)
      if (mayLeaveTimers(request.text)) this.close()
      return result
    } catch (error) {
      this.close()
      return error instanceof StuckError ? stuckIn(this.#scene) : { problem: (error as Error).message, lines: [] }
    }
  }

  close(): void {
    this.#connection?.end()
  }
}
