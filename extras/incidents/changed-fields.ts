/** Which fields a write has changed, for the debrief's timeline. */

/** The API server and the controllers keep these fields. A player does not mean to change them. */
const BOOKKEEPING = new Set([
  'status',
  'metadata.resourceVersion',
  'metadata.generation',
  'metadata.managedFields',
  'metadata.annotations.kubectl.kubernetes.io/last-applied-configuration',
])

/** Returns paths such as `spec.template.spec.containers[0].image`. An added or removed field is not looked into. */
export function changedFields(before: unknown, after: unknown, path = ''): string[] {
  if (before === after || BOOKKEEPING.has(path)) return []
  if (!isObject(before) || !isObject(after)) return [path]
  const isList = Array.isArray(before)
  if (isList && before.length !== after.length) return [path]
  const keys = new Set([...Object.keys(before), ...Object.keys(after)])
  return [...keys].flatMap((key) => {
    const inner = isList ? `${path}[${key}]` : `${path}${path && '.'}${key}`
    return changedFields(before[key], after[key], inner)
  })
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null
}
