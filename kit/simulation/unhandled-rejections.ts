/**
 * An error in an async function that nobody awaits, such as a component's main loop. Node and browsers tell of it in
 * different ways.
 *
 * A scene is the only judge of the errors that come while it plays: it allows some, such as the one with which
 * `signal.throwIfAborted()` ends a loop. All other errors fail their test file.
 */
import { afterOtherEvents, runPromiseCallbacks } from './event-loop.ts'

interface RejectionEvent {
  readonly reason: unknown
  readonly defaultPrevented: boolean
  preventDefault(): void
}

interface PageEvents {
  addEventListener?(type: string, listener: (event: RejectionEvent) => void): void
  removeEventListener?(type: string, listener: unknown): void
}

/** Calls `onRejection` for each such error during `run`. */
export function withUnhandledRejections(
  run: () => Promise<void>,
  onRejection: (error: unknown) => void,
): Promise<void> {
  return listenDuring(run, onRejection, (event) => {
    event.preventDefault()
    onRejection(event.reason)
  })
}

/** For a test runner: returns the errors during `run` that no scene has judged. Vitest's workers follow the same rule. */
export async function unjudgedRejections(run: () => Promise<void>): Promise<unknown[]> {
  const errors: unknown[] = []
  const events: RejectionEvent[] = []
  const inNode = (error: unknown) => {
    if (process.listenerCount('unhandledRejection') === 1) errors.push(error)
  }
  await listenDuring(run, inNode, (event) => events.push(event))
  return [...errors, ...events.filter((event) => !event.defaultPrevented).map(({ reason }) => reason)]
}

async function listenDuring(
  run: () => Promise<void>,
  inNode: (error: unknown) => void,
  inPage: (event: RejectionEvent) => void,
): Promise<void> {
  const page = globalThis as PageEvents
  page.addEventListener?.('unhandledrejection', inPage)
  process.on?.('unhandledRejection', inNode)
  try {
    await run()
  } finally {
    // In the checker, the component's process must first get to its errors. If it has ended, `run` has failed already.
    await runPromiseCallbacks().catch(() => {})
    // They are told only when the real event loop gets a turn.
    await afterOtherEvents()
    // A browser has only queued its event by now.
    if (page.addEventListener) await new Promise((resolve) => setTimeout(resolve))
    page.removeEventListener?.('unhandledrejection', inPage)
    process.off?.('unhandledRejection', inNode)
  }
}
