const MAX_RESULTS = 10_000

/**
 * Remembers the results of a pure function of a text. All callers get the same result, and must not change it.
 *
 * Users can send any number of texts of any length, so it keeps only so many, and none above `maxLength`.
 */
export function memoize<T>(compute: (text: string) => T, maxLength = 200): (text: string) => T {
  const results = new Map<string, T>()
  return (text) => {
    const known = results.get(text)
    if (known !== undefined) return known
    const result = compute(text)
    if (results.size >= MAX_RESULTS) results.clear()
    // A short text that was cut out of a long one keeps the long one in memory. A copy does not.
    if (text.length <= maxLength) results.set(JSON.parse(JSON.stringify(text)), result)
    return result
  }
}
