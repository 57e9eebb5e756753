/**
 * An unhandled rejection in the sandbox becomes one in the judge's process. There, the scene or Vitest decides about it,
 * exactly as at home. So the sandbox needs no rule of its own about which errors are allowed.
 */

/** Rejects a promise in the judge's process, and returns a function that handles it. */
type Reject = (error: unknown) => () => void

/** What the judge offers to the sandbox. */
export class Rejections {
  reject(error: unknown): ReturnType<Reject> {
    const promise = Promise.reject(error)
    return () => void promise.catch(() => {})
  }
}

/** For the sandbox. */
export function forwardRejections(reject: Reject): void {
  const handlers = new WeakMap<Promise<unknown>, () => void>()
  process.on('unhandledRejection', (error, promise) => handlers.set(promise, reject(error)))
  // Node notices a rejection sooner here than at home, so the code may still get to its `await`.
  process.on('rejectionHandled', (promise) => handlers.get(promise)?.())
}
