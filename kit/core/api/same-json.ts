/**
 * Whether two values mean the same as JSON: the order of fields does not count, and a field that is undefined does not
 * exist.
 */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (!isComposite(a) || !isComposite(b)) return false
  if (Array.isArray(a) !== Array.isArray(b)) return false
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, index) => isSameJson(item, b[index]))
  }
  return (
    Object.keys(a).every((key) => isSameJson(ownField(a, key), ownField(b, key))) &&
    Object.keys(b).every((key) => Object.hasOwn(a, key) || ownField(b, key) === undefined)
  )
}

/** A field may have a name that every object inherits, such as "constructor". */
function ownField(object: object, key: string): unknown {
  return Object.hasOwn(object, key) ? (object as Record<string, unknown>)[key] : undefined
}

function isComposite(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
