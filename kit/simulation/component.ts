/**
 * A component over all its lives: it is started, crashes, and is started again, as the supervisor of `npm start` does
 * it.
 */
import type { Timer } from '#kit/contracts/clock.ts'
import { logStack } from '#kit/contracts/component-end.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import type { EventLoop } from './event-loop.ts'
import type { Link } from './network.ts'
import { Process } from './process.ts'

export interface ComponentStatus {
  readonly name: string
  /** "kubelet". For a component that was added, its name. */
  readonly program: string
  readonly node?: string | undefined
  readonly state: 'running' | 'paused' | 'down'
  readonly restarts: number
  /** The last error that has ended it. The time counts from the start of the cluster. */
  readonly failure?: { readonly atMs: number; readonly message: string }
}

export interface ComponentOptions extends Pick<ComponentStatus, 'name' | 'program' | 'node'> {
  readonly loop: EventLoop
  readonly log: Log
  readonly link: Link
  /** Whether the log has the stack of an error that ends the component. */
  readonly logsStack: boolean
  /** Whether an error in one of its timers or listeners ends it, too. Otherwise, such an error is only logged. */
  readonly endsAtAnyError: boolean
  start(process: Process): Promise<unknown>
}

/** After an error has ended the component. */
const RETRY_MS = 1_000

export class Component {
  readonly name: string
  readonly node: string | undefined
  readonly link: Link
  /** Without power, it cannot start. */
  hasPower = true
  readonly #options: ComponentOptions
  #process: Process | undefined
  #starts = 0
  #failure: ComponentStatus['failure']
  /** The restart, or the end of the pause. */
  #timer: Timer | undefined

  constructor(options: ComponentOptions) {
    this.#options = options
    this.name = options.name
    this.node = options.node
    this.link = options.link
  }

  get status(): ComponentStatus {
    const { name, program, node } = this.#options
    return {
      name,
      program,
      node,
      state: this.#process?.state ?? 'down',
      restarts: Math.max(0, this.#starts - 1),
      ...(this.#failure && { failure: this.#failure }),
    }
  }

  /** Starts it if it is down, and wakes it if it is paused. */
  start(): void {
    const { loop, log, start, endsAtAnyError } = this.#options
    this.#timer?.cancel()
    this.#process?.resume()
    if (this.#process || !this.hasPower) return
    const process: Process = new Process(loop, log, endsAtAnyError ? (error) => this.#end(process, error) : undefined)
    this.#process = process
    this.#starts++
    process.plan(0, undefined, async () => {
      try {
        await start(process)
      } catch (error) {
        this.#end(process, error)
      }
    })
  }

  /** Without `downMs`, it stays down. */
  crash(downMs?: number): void {
    const process = this.#process
    this.#process = undefined
    process?.kill()
    this.#startAfter(downMs)
  }

  pause(ms?: number): void {
    if (!this.#process) return
    this.#process.pause()
    this.#startAfter(ms)
  }

  #end(process: Process, error: unknown): void {
    if (process.state === 'down') return
    const { loop, log, logsStack } = this.#options
    this.#failure = { atMs: loop.elapsedMs, message: describeError(error) }
    log.error(logsStack ? 'has ended' : 'could not start', error)
    if (logsStack) logStack(log, error)
    this.crash(RETRY_MS)
  }

  #startAfter(ms: number | undefined): void {
    this.#timer?.cancel()
    if (ms !== undefined) this.#timer = this.#options.loop.plan(ms, undefined, () => this.start())
  }
}
