/**
 * An error in an async function that nobody awaits, such as a component's main loop. Node and browsers tell of it in
 * different ways.
 */

interface PageEvents {
  addEventListener?(type: string, listener: (event: { reason: unknown; preventDefault(): void }) => void): void
  removeEventListener?(type: string, listener: unknown): void
}

/** Calls `onRejection` for each such error during `run`. */
export async function withUnhandledRejections(run: () => Promise<void>, onRejection: (error: unknown) => void) {
  const page = globalThis as PageEvents
  const inPage = (event: { reason: unknown; preventDefault(): void }) => {
    event.preventDefault()
    onRejection(event.reason)
  }
  page.addEventListener?.('unhandledrejection', inPage)
  process.on?.('unhandledRejection', onRejection)
  try {
    await run()
  } finally {
    // They are told only when the real event loop gets a turn.
    await new Promise((resolve) => setImmediate(resolve))
    // A browser has only queued its event by now.
    if (page.addEventListener) await new Promise((resolve) => setTimeout(resolve))
    page.removeEventListener?.('unhandledrejection', inPage)
    process.off?.('unhandledRejection', onRejection)
  }
}
