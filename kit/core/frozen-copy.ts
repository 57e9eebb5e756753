import { deepFreeze } from './deep-freeze.ts'

/**
 * The value as it arrives after a trip as JSON, and frozen. It has no undefined field, and shares nothing with the
 * original. Tests and clusters hand such copies to a learner's component, so it gets the same in both.
 */
export function frozenCopy<T>(value: T): T {
  return value === undefined ? value : deepFreeze(JSON.parse(JSON.stringify(value)))
}
