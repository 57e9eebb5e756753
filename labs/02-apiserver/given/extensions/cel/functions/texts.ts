/**
 * Functions of strings: finding, replacing, splitting and formatting.
 *
 * Source: apiserver `pkg/cel/library/regex.go`; cel-go `ext/strings.go`.
 */
import { matchingParts } from '../../custom-resources/formats.ts'
import { showDouble, showTime } from '../conversions.ts'
import { libraryFunctions } from '../library-functions.ts'
import { type CelFunction, callFirst, declare } from '../types.ts'
import { TypeValue, typeNameOf, type Value } from '../values.ts'

function firstMatch(text: string, pattern: string): string {
  const [first = ''] = matchingParts(text, pattern)
  return first
}

function findAll(text: string, pattern: string, most = -1n): string[] {
  const parts = [...matchingParts(text, pattern)]
  return most < 0n ? parts : parts.slice(0, Number(most))
}

/** The last of `most` parts is the rest of the text. */
function split(text: string, separator: string, most = -1n): string[] {
  const parts = separator === '' ? [...text] : text.split(separator)
  if (most < 0n || parts.length <= most) return parts
  const last = Number(most) - 1
  return last < 0 ? [] : [...parts.slice(0, last), parts.slice(last).join(separator)]
}

function replace(text: string, part: string, other: string, most = -1n): string {
  let left = most
  return text.replaceAll(part, (found) => (left-- === 0n || (most >= 0n && left < 0n) ? found : other))
}

export const textFunctions: readonly CelFunction[] = [
  declare('jsonpatch.escapeKey(string) string', (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1')),
  declare('<string>.find(string) string', (text: string, pattern: string) => firstMatch(text, pattern)),
  declare('<string>.findAll(string) list(string)', (text: string, pattern: string) => findAll(text, pattern)),
  declare('<string>.findAll(string, int) list(string)', findAll),
  declare('<string>.split(string) list(string)', (text: string, separator: string) => split(text, separator)),
  declare('<string>.split(string, int) list(string)', split),
  declare('<string>.replace(string, string) string', (text: string, part: string, other: string) =>
    replace(text, part, other),
  ),
  declare('<string>.replace(string, string, int) string', replace),
  declare('<string>.format(list(dyn)) string', formatText),
]

const formatOne = libraryFunctions.filter(({ name }) => name === 'format')

/**
 * `"%s has %d items".format([name, count])`
 *
 * Only "%s" and "%e" differ from the library's.
 *
 * Source: cel-go `ext/formatting.go`.
 */
function formatText(template: string, values: readonly Value[]): string {
  let used = 0
  const text = template.replace(/%(?:\.\d+)?(.)/gs, (clause, letter: string) => {
    if (letter === '%') return '%'
    const value = values[used++]
    if (value === undefined) throw new Error(`index ${used - 1} out of range`)
    if (letter === 's') return shown(value)
    if (letter === 'e' && typeof value === 'number') return scientific(value)
    return String(callFirst(formatOne, [clause, [value]]))
  })
  if (used < values.length)
    throw new Error(`too many arguments supplied to string.format (expected ${used}, got ${values.length})`)
  return text
}

function shown(value: Value): string {
  if (typeof value === 'string') return value
  if (typeof value === 'number') return showDouble(value)
  const type = typeNameOf(value)
  return type === 'timestamp' || type === 'duration' ? showTime(value) : shownInside(value)
}

/** In a list or a map, texts and times are quoted. */
function shownInside(value: Value): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'number') return Number.isFinite(value) ? value.toFixed(6) : showDouble(value)
  if (value === null || typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(shownInside).join(', ')}]`
  if (value instanceof Map) {
    const entries = [...value].map(([key, item]) => `${shownInside(key)}:${shownInside(item)}`)
    return `{${entries.sort().join(', ')}}`
  }
  if (value instanceof TypeValue) return value.text
  const type = typeNameOf(value)
  if (type === 'timestamp' || type === 'duration') return `${type}("${showTime(value)}")`
  return String(callFirst(formatOne, ['%s', [value]]))
}

const RAISED = '⁰¹²³⁴⁵⁶⁷⁸⁹'

/** "1.234500 × 10⁰³", with narrow spaces */
function scientific(value: number): string {
  const [digits, exponent = ''] = value.toExponential(6).split('e')
  const raised = [...exponent.slice(1).padStart(2, '0')].map((digit) => RAISED[Number(digit)]).join('')
  return `${digits}\u202f×\u202f10${exponent.startsWith('-') ? '⁻' : ''}${raised}`
}
