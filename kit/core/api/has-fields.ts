/** Whether a write would change anything. A loop that writes without asking this wakes itself for ever. */

/**
 * True if `stored` has every field of `wanted`, with the same value, at any depth. Other fields and the order of fields
 * do not matter. Lists must have the same length and order. A missing field counts as 0, false, '' or [], because an
 * API server may leave these out.
 */
export function hasFields(stored: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted)) {
    const items: unknown[] = Array.isArray(stored) ? stored : []
    return items.length === wanted.length && wanted.every((item, at) => hasFields(items[at], item))
  }
  if (!isObject(wanted)) return stored === wanted || (!wanted && (stored === undefined || stored === null))
  return isObject(stored) && Object.entries(wanted).every(([name, value]) => hasFields(stored[name], value))
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null
}
