/**
 * Times as upstream's decoder reads them: RFC 3339, in each object with the same two layouts.
 *
 * Source: Go `time` (Parse, ParseError), whose words the decoder passes on.
 */
const PARTS: readonly (readonly [RegExp, string])[] = [
  [/^\d{4}/, '2006'],
  [/^-/, '-'],
  [/^(0[1-9]|1[0-2])/, '01'],
  [/^-/, '-'],
  [/^(0[1-9]|[12]\d|3[01])/, '02'],
  [/^T/, 'T'],
  [/^([01]\d|2[0-3])/, '15'],
  [/^:/, ':'],
  [/^[0-5]\d/, '04'],
  [/^:/, ':'],
  [/^[0-5]\d/, '05'],
  [/^(\.\d+)?/, ''],
  [/^(Z|[+-]\d\d:\d\d)/, 'Z07:00'],
]

/** Some fields have exactly six digits after the seconds. */
const MICRO_PARTS = PARTS.map((part) => (part[1] === '' ? ([/^\.\d{6}/, '.000000'] as const) : part))

const whole = (parts: typeof PARTS) => new RegExp(`^${parts.map(([{ source }]) => source.slice(1)).join('')}$`)
const TIME = whole(PARTS)
const MICRO_TIME = whole(MICRO_PARTS)

/** `parsing time "soon" as "2006-01-02T15:04:05Z07:00": cannot parse "soon" as "2006"` */
export function timeProblem(text: string, isMicro = false): string | undefined {
  if ((isMicro ? MICRO_TIME : TIME).test(text)) return undefined
  const parsing = `parsing time ${JSON.stringify(text)} as "2006-01-02T15:04:05${isMicro ? '.000000' : ''}Z07:00"`
  let rest = text
  for (const [pattern, element] of isMicro ? MICRO_PARTS : PARTS) {
    const [part] = pattern.exec(rest) ?? []
    if (part === undefined) return `${parsing}: cannot parse ${JSON.stringify(rest)} as ${JSON.stringify(element)}`
    rest = rest.slice(part.length)
  }
  return rest === '' ? undefined : `${parsing}: extra text: ${JSON.stringify(rest)}`
}
