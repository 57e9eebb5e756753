/** A program in the host container, which looks to the supervisor like a child process. */
import { EventEmitter } from 'node:events'
import { appendFileSync } from 'node:fs'
import type { ComponentProcess } from '../processes/supervisor.ts'
import type { ProgramEnd, RemoteProgram } from '../tunnel/tunnel.ts'

const NOT_STARTED: ProgramEnd = [1, null]

export class RemoteProcess extends EventEmitter implements ComponentProcess {
  pid: number | undefined
  exitCode: number | null = null
  signalCode: NodeJS.Signals | null = null
  readonly #started: Promise<RemoteProgram>

  constructor(started: Promise<RemoteProgram>, logFile: string) {
    super()
    this.#started = started
    void this.#follow(logFile).then((end) => {
      ;[this.exitCode, this.signalCode] = end
      this.emit('exit', ...end)
    })
  }

  kill(signal: NodeJS.Signals): void {
    this.#started.then(
      (program) => program.kill(signal),
      () => {},
    )
  }

  async #follow(logFile: string): Promise<ProgramEnd> {
    try {
      const program = await this.#started
      this.pid = program.pid
      this.emit('spawn')
      program.output.on('data', (text) => appendToLog(logFile, text))
      return await program.ended
    } catch (error) {
      this.emit('error', error)
      return NOT_STARTED
    }
  }
}

function appendToLog(file: string, text: Buffer): void {
  try {
    appendFileSync(file, text)
  } catch {
    // A full disk must not end the supervisor, and with it the cluster.
  }
}
