/**
 * Parses times of course platforms, in the teacher's language: `Saturday, 28 February 2026, 8:14 PM`, `Samstag, 28. Februar 2026, 20:14`.
 *
 * Node knows the names of months and days in many languages. Some names mean different months: `listopad` is October in Croatian and November in
 * Polish. So the day of the week must match, too.
 *
 * The zone of this machine is never used, because the same files must give the same grades everywhere.
 */
import { memoize } from '#kit/memoize.ts'

/** The languages in which Moodle is used most. */
const LANGUAGES =
  'en de es fr it pt nl pl cs sk sl hr sr uk ru bg ro hu el tr sv da nb nn fi et lv lt ca eu gl ga cy is mk sq ka hy az kk uz mn id ms vi th ar fa he hi bn ta ja zh ko'.split(
    ' ',
  )
const MORNING = /(?<!\p{L})(am|a\.m\.)(?!\p{L})|上午|午前|오전/u
const AFTERNOON = /(?<!\p{L})(pm|p\.m\.)(?!\p{L})|下午|午後|오후/u
const ZONE = /(?:\d:\d\d(?:[.:]\d+)*|[AP]M)\s*(Z|(?:UTC|GMT)?[+-]\d\d:?\d\d|UTC|GMT|[ECMP][SD]T)$/i
const MINUTE_MS = 60_000

interface Words {
  /** The first is January. */
  readonly months: readonly string[]
  /** The first is Sunday. */
  readonly days: readonly string[]
}

let words: Words[] | undefined

/** `+01:00`, `Z` or `EST`. Undefined for a time without a zone. */
export function zoneIn(text: string): string | undefined {
  return ZONE.exec(text.trim())?.[1]
}

/**
 * How far the clocks of a zone are ahead of UTC when they show this time.
 *
 * @param zone `Europe/Berlin` or `+01:00`. Throws a RangeError if it is unknown
 */
export function offsetMsOf(zone: string, clockMs: number): number {
  // The first result can be an hour off when summer time begins or ends.
  return offsetMsAt(zone, clockMs - offsetMsAt(zone, clockMs))
}

/** Each formatter holds native memory that is freed late, and the reports of a class ask for thousands of offsets. */
const offsetFormat = memoize((timeZone) => new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }))

/** How far the clocks of a zone are ahead of UTC at this instant. */
export function offsetMsAt(zone: string, instantMs: number): number {
  const [, sign, hours, minutes] = /([+-])(\d\d):?(\d\d)$/.exec(zone) ?? []
  if (sign) return Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS
  const format = offsetFormat(zone)
  return offsetMsAt(format.format(instantMs).replace(/GMT$/, '+00:00'), instantMs)
}

/** In milliseconds. A time without a zone is read as UTC. Undefined for text that is no time, or is ambiguous. */
export function readTime(text: string): number | undefined {
  // Gradescope writes a space before the time zone, and more digits than Date accepts.
  const iso = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)\d*\s*(Z|UTC|[+-]\d\d:?\d\d)?)?$/.exec(
    text.trim(),
  )
  if (iso) return valid(Date.parse(iso[2] ? `${iso[1]}T${iso[2]}${(iso[3] ?? 'Z').replace('UTC', 'Z')}` : iso[1]!))
  const plain = withLatinDigits(text).normalize('NFC').toLowerCase()
  const clock = /(\d{1,2})[:.](\d\d)(?![.\d])/.exec(plain)
  const year = /\b(\d{4})\b|(\d{4})年/.exec(plain)
  if (!clock || !year) return undefined
  // 01/02/2026 is in January or in February.
  const [, one, other] = /\b(\d\d?)[./-](\d\d?)[./-]\d{4}/.exec(plain)?.map(Number) ?? []
  if (one !== other && Math.max(one!, other!) <= 12) return undefined
  if (zoneIn(text)) return readEnglish(text)
  const rest = plain.replace(clock[0], ' ').replace(/\d{4}/, ' ')
  const hours =
    (Number(clock[1]) % (MORNING.test(plain) || AFTERNOON.test(plain) ? 12 : 24)) + (AFTERNOON.test(plain) ? 12 : 0)
  const times = new Set<number>()
  words ??= LANGUAGES.map(wordsOf)
  for (const { months, days } of words) {
    const day = longestIn(rest, days)
    // `1月` is a number and a character. In other languages, the month is a name.
    const numbered = /(\d{1,2})\s*[月월]/.exec(rest)
    const named = longestIn(rest.replace(day, ' '), months)
    const date = Number(/\d{1,2}/.exec(rest.replace(numbered?.[0] ?? named, ' '))?.[0])
    const month = numbered ? Number(numbered[1]) - 1 : months.indexOf(named)
    const time = new Date(Date.UTC(Number(year[1] ?? year[2]), month, date, hours, Number(clock[2])))
    if (month >= 0 && time.getUTCMonth() === month && time.getUTCDay() === days.indexOf(day)) times.add(time.getTime())
  }
  return times.size === 1 ? [...times][0] : readEnglish(`${text} UTC`)
}

/** For a time that a person has typed: `Date` turns February 30 into March 2, and words that we do not know are skipped. */
export function problemOfTime(text: string): string | undefined {
  if (readTime(text) === undefined) return 'cannot be read, or is ambiguous'
  const zone = zoneIn(text)
  if (!zone && /[\d ](AoE|[A-Z]{2,4}T|(UTC|GMT)[+-]\d+|[A-Z][a-z]+\/\w+)\)?$/.test(text)) {
    return 'has a zone that belongs under time_zone'
  }
  const local = zone ? text.trim().slice(0, -zone.length).trim() : text
  const date = new Date(readTime(local.replace(/\b24:00|(?<=T)24:00/, '23:59')) ?? readTime(text)!)
  const numbers =
    withLatinDigits(local)
      .replace(/\d\d?[:.]\d\d(:\d\d)?/g, '')
      .match(/\d+/g) ?? []
  const hasOverflown = date.getUTCDate() <= 3 && numbers.some((number) => ['29', '30', '31'].includes(number))
  const weekday = /^[a-z]+day\b/i.exec(text)?.[0].toLowerCase()
  const hasOtherWeekday = weekday !== undefined && weekday !== wordsOf('en').days[date.getUTCDay()]
  return hasOverflown || hasOtherWeekday ? 'is not in the calendar' : undefined
}

function readEnglish(text: string): number | undefined {
  return valid(Date.parse(text.replace(/^\w+day, /, '').replace(/(\d{4}), /, '$1 ')))
}

function valid(time: number): number | undefined {
  return Number.isNaN(time) ? undefined : time
}

function wordsOf(language: string): Words {
  const name = (options: Intl.DateTimeFormatOptions, date: Date, part: 'month' | 'weekday') =>
    new Intl.DateTimeFormat(`${language}-u-ca-gregory`, { ...options, timeZone: 'UTC' })
      .formatToParts(date)
      .find(({ type }) => type === part)!
      .value.normalize('NFC')
      .toLowerCase()
  // In many languages, the month has another ending after a day.
  const months = Array.from({ length: 12 }, (_, month) =>
    name({ day: 'numeric', month: 'long' }, new Date(Date.UTC(2026, month, 1)), 'month'),
  )
  const days = Array.from({ length: 7 }, (_, day) =>
    name({ weekday: 'long' }, new Date(Date.UTC(2026, 1, 1 + day)), 'weekday'),
  )
  return { months, days }
}

/** The longest of these words in the text, or an empty text. */
function longestIn(text: string, names: readonly string[]): string {
  return names.filter((name) => text.includes(name)).sort((a, b) => b.length - a.length)[0] ?? ''
}

/** Arabic, Persian, Hindi and other digits. In Unicode, the digits of a script are consecutive, and the code of the first one ends with 0 or 6. */
function withLatinDigits(text: string): string {
  return text.replace(/\p{Nd}/gu, (digit) => {
    const code = digit.codePointAt(0)!
    if (code < 128) return digit
    const zero = code & ~15
    return String(code - (/^\p{Nd}$/u.test(String.fromCodePoint(zero)) ? zero : zero + 6))
  })
}
