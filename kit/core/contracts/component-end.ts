/** A small component runs until it is stopped. If it throws or returns, its process ends, and its log says why. */
import type { Log } from './log.ts'

/** @param running the promise of a component's function */
export async function mustNotReturn(running: Promise<void>): Promise<never> {
  await running
  throw new Error('its function has returned. A component needs a loop that runs until its signal aborts.')
}

/** Writes where the error was thrown into the log, if it is known. */
export function logStack(log: Log, error: unknown): void {
  if (error instanceof Error && error.stack) log.warn(error.stack)
}
