/** As Node's, for plain data and for the collections that the kit compares. */
export function isDeepStrictEqual(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false
  if (one instanceof Date) return one.getTime() === (other as Date).getTime()
  if (one instanceof Map) return sameEntries(one, other as Map<unknown, unknown>)
  if (one instanceof Set) return sameEntries(new Map(one.entries()), new Map((other as Set<unknown>).entries()))
  const mine = one as Record<string, unknown>
  const yours = other as Record<string, unknown>
  const fields = Object.keys(mine)
  return (
    (!Array.isArray(one) || one.length === (other as unknown[]).length) &&
    fields.length === Object.keys(yours).length &&
    fields.every((field) => Object.hasOwn(yours, field) && isDeepStrictEqual(mine[field], yours[field]))
  )
}

function sameEntries(one: ReadonlyMap<unknown, unknown>, other: ReadonlyMap<unknown, unknown>): boolean {
  return one.size === other.size && [...one].every(([key, value]) => isDeepStrictEqual(value, other.get(key)))
}

export function promisify(call: (...inputs: unknown[]) => void) {
  return (...inputs: unknown[]) =>
    new Promise((resolve, reject) => {
      call(...inputs, (error: unknown, result: unknown) => (error ? reject(error) : resolve(result)))
    })
}
