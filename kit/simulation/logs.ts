/** The logs of all components, with simulated times, and the errors in them that no fault explains. */
import { describeError, type Log } from '#kit/contracts/log.ts'
import type { EventLoop } from './event-loop.ts'

/** Something that a component's code has thrown. */
export interface ComponentError {
  /** Since the start of the cluster. */
  readonly atMs: number
  readonly component: string
  readonly message: string
  readonly stack: string
}

/** Of each log, and of the errors, at least this many of the newest are kept. */
const KEPT = 500
/** Refusals, lost connections, and containers that cannot start. Every component meets them, and tries again. */
const EXPECTED = new Set(['StatusError', 'ConnectionError', 'EtcdError', 'GrpcError', 'CompactedError', 'StartError'])

export class Logs {
  readonly errors: ComponentError[] = []
  readonly #lines = new Map<string, string[]>()
  readonly #loop: EventLoop

  constructor(loop: EventLoop) {
    this.#loop = loop
  }

  linesOf(component: string): readonly string[] {
    return this.#lines.get(component) ?? []
  }

  logOf(component: string): Log {
    const lines = this.#lines.get(component) ?? []
    this.#lines.set(component, lines)
    const write = (level: string, message: string, cause?: unknown) => {
      append(lines, `${new Date(this.#loop.now()).toISOString()} ${level} ${component} ${message}`)
      if (cause === undefined || isExpected(cause)) return
      append(this.errors, { atMs: this.#loop.elapsedMs, component, message, stack: (cause as Error).stack ?? '' })
    }
    return {
      info: (message) => write('info ', message),
      warn: (message, cause) => write('warn ', message, cause),
      error: (message, cause) =>
        write('error', cause === undefined ? message : `${message}: ${describeError(cause)}`, cause),
    }
  }
}

function isExpected(error: unknown): boolean {
  return error instanceof Error && (EXPECTED.has(error.name) || isExpected(error.cause))
}

function append<T>(items: T[], item: T): void {
  if (items.push(item) > 2 * KEPT) items.splice(0, KEPT)
}
