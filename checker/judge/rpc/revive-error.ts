/**
 * Restores an error from the other side: its name, its message and its plain fields.
 *
 * A test may check `instanceof StatusError`. So an error with the name of a known class becomes an instance of it. Its stack shows the
 * learner's lines.
 */
import { QuantityError } from '#kit/api/quantity.ts'
import { StatusError } from '#kit/api/status-error.ts'
import { ConnectionError } from '#kit/contracts/api-client.ts'
import { CompactedError } from '#kit/contracts/key-value-store.ts'
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { EtcdError } from '#kit/etcd-api/errors.ts'
import { define } from './own-property.ts'
import { framesOf } from './places.ts'

type ErrorClass = { readonly prototype: Error }

const classes = new Map<string, ErrorClass>()

/**
 * Registers classes: errors with these names become instances of them. A class's own name will not do, because a
 * bundler can change it.
 */
export function knowErrors(known: Readonly<Record<string, ErrorClass>>): void {
  for (const [name, each] of Object.entries(known)) classes.set(name, each)
}

knowErrors({ TypeError, RangeError, SyntaxError, ReferenceError })
knowErrors({ StatusError, NotImplemented, EtcdError, QuantityError, ConnectionError, CompactedError })

/** Fields that a test runner reads from errors. A submission must not set them. */
const RESERVED = new Set(['stack', 'stacks', 'cause', 'expected', 'actual', 'diff', 'showDiff', 'VITEST_TEST_PATH'])

/** @param places pairs of line and column in the sandbox's program */
export function reviveError(
  name: string,
  message: string,
  places: readonly number[],
  fields: readonly (readonly [unknown, unknown])[],
): Error {
  const error = new Error(message)
  if (places.length > 0) passThrough(error, places)
  const known = classes.get(name)
  if (known) Object.setPrototypeOf(error, known.prototype)
  // Only the judge can throw assertion errors.
  define(error, 'name', name === 'AssertionError' ? 'Error' : name)
  for (const [key, value] of fields) {
    if (typeof key === 'string' && !RESERVED.has(key) && typeof value !== 'function') define(error, key, value)
  }
  return error
}

/** Adds the learner's lines above those of the test, as in a single process. */
function passThrough(error: Error, places: readonly number[]): void {
  const here = new Error(error.message)
  const stack = () => {
    const [head, ...frames] = (here.stack ?? '').split('\n    at ')
    return [head, ...framesOf(places), ...frames].join('\n    at ')
  }
  Object.defineProperty(error, 'stack', { get: stack, configurable: true })
}
