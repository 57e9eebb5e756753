import { memoize } from '#kit/memoize.ts'

/**
 * The texts that a path finds in an object. `spec.nodeName` finds at most one; `metadata.ownerReferences.uid` finds one
 * for each owner, because lists on the way are followed. Indexes are declared by such paths. Given.
 */
export function fieldValues(object: unknown, path: string): string[] {
  const fields = fieldsOf(path)
  const found = new Set<string>()
  function follow(value: unknown, depth: number): void {
    if (depth === fields.length) {
      if (typeof value === 'string' && value !== '') found.add(value)
    } else if (typeof value === 'object' && value !== null) {
      const next = (value as Record<string, unknown>)[fields[depth]!]
      for (const item of Array.isArray(next) ? next : [next]) follow(item, depth + 1)
    }
  }
  follow(object, 0)
  return [...found]
}

const fieldsOf = memoize((path) => path.split('.'))
