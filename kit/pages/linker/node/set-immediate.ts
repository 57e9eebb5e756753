/**
 * Node's `setImmediate` for a browser, in which a timer of 0 ms waits for 4. A simulated cluster calls it for each of
 * its events, so it must be cheap.
 *
 * Guarantee: callbacks run in order, each in a task of its own, so all promise callbacks run between two of them.
 * Timers and the page's messages may have to wait for a whole batch of callbacks.
 */

/**
 * WebKit sends the messages of a channel through another process, which takes milliseconds on a busy machine. Messages
 * that are sent together share that time.
 */
const MESSAGES_PER_BATCH = 64

/** A task of the scheduler costs less than a message, but WebKit has no scheduler. */
const { scheduler, reportError } = globalThis as {
  scheduler?: { postTask(run: () => void): Promise<void> }
  reportError?: (error: unknown) => void
}

const waiting: (() => void)[] = []
/** Each message runs one callback, if any waits. There are never fewer messages than waiting callbacks. */
let messagesInFlight = 0
const channel = new MessageChannel()
channel.port1.addEventListener('message', () => {
  messagesInFlight--
  waiting.shift()?.()
})
channel.port1.start()

export function setImmediate(run: (...values: unknown[]) => void, ...values: unknown[]): void {
  const callback = () => run(...values)
  if (scheduler) scheduler.postTask(callback).catch(reportError)
  else runOnMessage(callback)
}

function runOnMessage(callback: () => void): void {
  waiting.push(callback)
  if (messagesInFlight >= waiting.length) return
  for (let sent = 0; sent < MESSAGES_PER_BATCH; sent++) channel.port2.postMessage(undefined)
  messagesInFlight += MESSAGES_PER_BATCH
}
