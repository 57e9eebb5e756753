/**
 * Checks settings that a person has written. A setting without effect is refused, unless it describes what happens anyway: then a
 * file works that writes out all defaults.
 */
import { isDeepStrictEqual } from 'node:util'
import { definedOnly } from '#kit/defined-only.ts'

/** For an invalid value, returns the expected form, such as "a whole number from 0 to 100". */
export type SettingCheck = (value: unknown) => string | undefined
/** By name: a check for a setting that is acted on, or the only value that is supported. */
export type Known = Readonly<Record<string, unknown>>

/** The settings that have a value. Throws an Error that begins with the path of the first one that is wrong. */
export function checkSettings<Settings extends object>(given: unknown, path: string, known: Known): Partial<Settings> {
  if (given === undefined || given === null) return {}
  if (typeof given !== 'object' || Array.isArray(given)) throw new Error(`${path || 'the file'}: must be an object`)
  const settings = definedOnly(given)
  for (const [name, value] of Object.entries(settings)) {
    const where = path ? `${path}.${name}` : name
    if (!Object.hasOwn(known, name)) {
      throw new Error(`${where}: unknown setting. Known settings: ${Object.keys(known).join(', ') || 'none'}`)
    }
    const expected = known[name]
    const complaint =
      typeof expected === 'function'
        ? (expected as SettingCheck)(value)
        : isDeepStrictEqual(value, expected)
          ? undefined
          : `${JSON.stringify(expected)}; this scheduler supports nothing else`
    if (complaint) throw new Error(`${where}: must be ${complaint}`)
  }
  return settings as Partial<Settings>
}

/** For settings that are checked later, part by part. */
export const anything: SettingCheck = () => undefined

export const text: SettingCheck = (value) => (typeof value === 'string' && value !== '' ? undefined : 'a text')

export const trueOrFalse: SettingCheck = (value) => (typeof value === 'boolean' ? undefined : 'true or false')

export const list: SettingCheck = (value) => (Array.isArray(value) ? undefined : 'a list')

export function oneOf(...values: readonly string[]): SettingCheck {
  return (value) => (values.includes(value as string) ? undefined : values.join(' or '))
}

export function wholeNumber(least: number, most: number): SettingCheck {
  return (value) =>
    Number.isInteger(value) && (value as number) >= least && (value as number) <= most
      ? undefined
      : `a whole number from ${least} to ${most}`
}
