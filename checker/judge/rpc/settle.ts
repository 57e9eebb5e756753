/**
 * Handles the changes of a submission to a test's objects. It works on copies, so the originals do not change by themselves. But a
 * test may check that its objects are unchanged.
 *
 * Only a new order of a list and new items in an empty list are taken over. For any other change, the object is marked:
 * the test then sees that it has changed, but not the new value. Otherwise, a submission could make the
 * expected result equal to its answer.
 */
import { isDeepStrictEqual } from 'node:util'
import { define } from './own-property.ts'

export const MARK = 'changed by the code'

export function settle(argument: unknown, changed: unknown): void {
  if (typeof argument !== 'object' || argument === null) return
  if (Array.isArray(argument) && Array.isArray(changed)) {
    const order = argument.length === 0 ? changed : permutation(argument, changed)
    if (order) argument.splice(0, argument.length, ...order)
    else argument.push(MARK)
  } else if (Object.isFrozen(argument)) throw new TypeError('Cannot change a frozen object')
  else define(argument, MARK, true)
}

/** The old items in the order of the new ones, or undefined if the items differ. */
function permutation(old: readonly unknown[], now: readonly unknown[]): unknown[] | undefined {
  if (old.length !== now.length) return undefined
  const left = [...old]
  const order: unknown[] = []
  for (const item of now) {
    const at = left.findIndex((each) => isDeepStrictEqual(each, item))
    if (at < 0) return undefined
    order.push(...left.splice(at, 1))
  }
  return order
}

/**
 * Copies the changes of a submission to the test's own object. Only for procedures, which have no other result. Inner objects stay the
 * same where possible, because there may be other references to them.
 */
export function takeOver(target: unknown, changed: unknown): void {
  if (Array.isArray(target) && Array.isArray(changed)) {
    const items = changed.map((item, index) => merged(target[index], item))
    target.splice(0, target.length, ...items)
  } else if (target instanceof Map && changed instanceof Map) {
    const entries = [...changed].map(([key, value]): [unknown, unknown] => [key, merged(target.get(key), value)])
    target.clear()
    for (const [key, value] of entries) target.set(key, value)
  } else if (target instanceof Set && changed instanceof Set) {
    target.clear()
    for (const item of changed) target.add(item)
  } else if (isRecord(target) && isRecord(changed)) {
    for (const key of Object.keys(target)) if (!Object.hasOwn(changed, key)) delete target[key]
    for (const [key, value] of Object.entries(changed)) {
      // An own property may have a setter, which only assignments call.
      if (Object.hasOwn(target, key)) target[key] = merged(target[key], value)
      else define(target, key, value)
    }
  }
}

/** The old object with the new content if both are of the same kind. Otherwise, the new one. */
function merged(old: unknown, now: unknown): unknown {
  if (typeof old !== 'object' || old === null || typeof now !== 'object' || now === null) return now
  if (Object.getPrototypeOf(old) !== Object.getPrototypeOf(now)) return now
  if (![Object.prototype, Array.prototype, Map.prototype, Set.prototype].includes(Object.getPrototypeOf(old)))
    return now
  takeOver(old, now)
  return old
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
}
