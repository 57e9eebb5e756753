/**
 * Whether two values mean the same as JSON: the order of fields does not count, and a field that is undefined does not
 * exist.
 */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (!isComposite(a) || !isComposite(b)) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  const left = new Map(Object.entries(a))
  const right = new Map(Object.entries(b))
  return [...new Set([...left.keys(), ...right.keys()])].every((key) => isSameJson(left.get(key), right.get(key)))
}

function isComposite(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
