/**
 * Freezes a value with everything in it, and returns it. Code that changes a frozen input fails with a TypeError, instead
 * of passing by luck.
 */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value) || ArrayBuffer.isView(value)) return value
  Object.freeze(value)
  for (const part of Object.values(value)) deepFreeze(part)
  return value
}
