/**
 * The ways in which code can use the machine's time. The tests of a whole component refuse them (`simulated-globals.ts`),
 * and lessons point them out in the learner's file.
 *
 * Each is a path that begins with a global name, or with one of Node's modules.
 */

/** `Date` reads the clock only if it gets no arguments. */
export const REAL_CLOCKS = [
  'Date',
  'Date.now',
  'performance.now',
  'process.hrtime',
  'process.hrtime.bigint',
  'process.uptime',
  'Temporal.Now.instant',
  'Temporal.Now.plainDateISO',
  'Temporal.Now.plainDateTimeISO',
  'Temporal.Now.plainTimeISO',
  'Temporal.Now.zonedDateTimeISO',
]

export const REAL_TIMERS = [
  'setTimeout',
  'setInterval',
  'setImmediate',
  'AbortSignal.timeout',
  'node:timers.setTimeout',
  'node:timers.setInterval',
  'node:timers.setImmediate',
  'node:timers/promises.setTimeout',
  'node:timers/promises.setInterval',
  'node:timers/promises.setImmediate',
  'node:timers/promises.scheduler.wait',
  'node:timers/promises.scheduler.yield',
]

/**
 * For the kit's code that yields during a scene. In the checker, that code is in one bundle with the component, so the
 * guard would refuse its calls of the global function, too.
 */
export const realSetImmediate = globalThis.setImmediate

/** Whether a call with so many arguments uses real time. */
export function usesRealTime(path: string, argumentCount: number): boolean {
  if (path === 'Date') return argumentCount === 0
  return REAL_CLOCKS.includes(path) || REAL_TIMERS.includes(path)
}

/** The name for a message, such as "`setTimeout` of node:timers". */
export function describeRealTime(path: string): string {
  const [first = '', ...rest] = path.split('.')
  if (first.startsWith('node:')) return `\`${rest.join('.')}\` of ${first}`
  return path === 'Date' ? '`new Date()`' : `\`${path}\``
}
