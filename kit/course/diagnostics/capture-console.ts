/** Takes over the console for a learner's code. Lessons, steps and puzzles all use it, in Node and in browsers. */

const LEVELS = ['log', 'info', 'debug', 'warn', 'error'] as const

/**
 * Returns the function that gives the console back.
 *
 * @param onCall gets the arguments of each call. `formatValues` turns them into text
 */
export function captureConsole(onCall: (values: readonly unknown[]) => void): () => void {
  const real = { ...console }
  for (const level of LEVELS) console[level] = (...values: unknown[]) => onCall(values)
  // The second argument of these two has options, and is not printed.
  console.dir = (value: unknown) => onCall([value])
  // Node's own `table` draws a table, and passes it to `log`. That of a browser would only reach the developer tools.
  if ('importScripts' in globalThis) console.table = (rows: unknown) => onCall([rows])
  return () => Object.assign(console, real)
}
