/**
 * Checks of one field, from which the rules are made. A check gets the value, or undefined, the path of the field, and the
 * part that the field belongs to. Most accept undefined: whether a field is required is a check of its own.
 */
import type { Container, PodSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { duplicate, forbiddenField, invalidValue, notSupported, required, tooMany } from './field-errors.ts'
import { dnsLabelProblem, labelValueProblem, qualifiedNameProblem, subdomainProblem } from './names.ts'

export type FieldCheck = (
  value: unknown,
  path: string,
  part: Readonly<Record<string, unknown>>,
) => readonly FieldError[]

/** Field → its check; "" for the part as a whole. */
export type FieldChecks = Readonly<Record<string, FieldCheck>>

export const MAX_INT32 = 2 ** 31 - 1

/** One check after the other. */
export const all =
  (...checks: readonly FieldCheck[]): FieldCheck =>
  (value, path, part) =>
    checks.flatMap((check) => check(value, path, part))

export const isMissing = (value: unknown) =>
  value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0)

export const needed =
  (detail?: string): FieldCheck =>
  (value, path) =>
    isMissing(value) ? [required(path, detail)] : []

export const forbidden =
  (detail: string): FieldCheck =>
  (value, path) =>
    isMissing(value) ? [] : [forbiddenField(path, detail)]

/** An empty word is wrong where the field keeps it. */
export const wordOf =
  (words: readonly string[]): FieldCheck =>
  (value, path) =>
    typeof value === 'string' && !words.includes(value) ? [notSupported(path, value, words)] : []

/** Errors in a list of words are shown at the list. */
export const wordsOf =
  (words: readonly string[]): FieldCheck =>
  (value, path) =>
    ((value ?? []) as string[]).filter((word) => !words.includes(word)).map((word) => notSupported(path, word, words))

/** A word that must be there. */
export const requiredWordOf =
  (words: readonly string[]): FieldCheck =>
  (value, path) =>
    words.includes(value as string) ? [] : [notSupported(path, value as string | undefined, words)]

/** One of these words. A missing one is another error. */
export const chosen = (words: readonly string[], detail?: string): FieldCheck =>
  all(needed(detail), ifGiven(wordOf(words)))

/** Zero and empty texts count as missing. */
export function ifGiven(check: FieldCheck): FieldCheck {
  return (value, path, part) => (value ? check(value, path, part) : [])
}

/** A missing number is 0. */
export function orZero(check: FieldCheck): FieldCheck {
  return (value, path, part) => check(value ?? 0, path, part)
}

/** The part as a whole has at least one of these fields. */
export const anyOf =
  (fields: readonly string[], detail: string): FieldCheck =>
  (_value, path, part) =>
    fields.some((field) => !isMissing(part[field])) ? [] : [required(path, detail)]

/** The part as a whole has exactly one of two fields. */
export const eitherOf =
  (first: string, second: string, detail: string): FieldCheck =>
  (_value, path, part) =>
    isMissing(part[first]) === isMissing(part[second]) ? [required(path, detail)] : []

/** The same check for several fields. */
export const alike = (fields: string, check: FieldCheck): FieldChecks =>
  Object.fromEntries(fields.split(' ').map((field) => [field, check]))

export const numberThat =
  (holds: (value: number) => boolean, detail: string): FieldCheck =>
  (value, path) =>
    typeof value === 'number' && !holds(value) ? [invalidValue(path, String(value), detail)] : []

export const notBelowZero = numberThat((value) => value >= 0, 'must be greater than or equal to 0')
export const aboveZero = numberThat((value) => value > 0, 'must be greater than 0')
export const between = (least: number, most: number) =>
  numberThat((value) => value >= least && value <= most, `must be between ${least} and ${most}, inclusive`)

/** The id of a user or a group. */
export const userId = between(0, MAX_INT32)

/** The errors of a text that has a rule of names.ts. */
export const textThat =
  (problemOf: (text: string) => string | undefined): FieldCheck =>
  (value, path) => {
    const problem = typeof value === 'string' && value !== '' ? problemOf(value) : undefined
    return problem ? [invalidValue(path, JSON.stringify(value), problem)] : []
  }

export const dnsLabel = textThat((text) =>
  text.length <= 63 && text.includes('.') && !subdomainProblem(text) ? 'must not contain dots' : dnsLabelProblem(text),
)
export const dnsSubdomain = textThat(subdomainProblem)
export const qualifiedName = textThat(qualifiedNameProblem)
export const labelValue = textThat(labelValueProblem)
export const withoutBacksteps = textThat((text) =>
  text.split('/').includes('..') ? "must not contain '..'" : undefined,
)
export const relativePath = all(
  textThat((text) => (text.startsWith('/') ? 'must be a relative path' : undefined)),
  withoutBacksteps,
)
export const domainPrefixedPath = textThat((text) =>
  /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?\/.+$/.test(text)
    ? undefined
    : 'must be a domain-prefixed path (such as "acme.io/foo")',
)

/** A required string: its rule reports the error for an empty one. */
export const textNeeded =
  (problemOf: (text: string) => string | undefined): FieldCheck =>
  (value, path) => {
    const problem = problemOf(String(value ?? ''))
    return problem ? [invalidValue(path, JSON.stringify(value ?? ''), problem)] : []
  }

/** Each item of a list. */
export const each =
  (check: FieldCheck): FieldCheck =>
  (value, path, part) =>
    Array.isArray(value) ? value.flatMap((item, index) => check(item, `${path}[${index}]`, part)) : []

/** Some errors are shown at the list, and not at its item. */
export const atList =
  (check: FieldCheck): FieldCheck =>
  (value, path, part) =>
    check(value, path.replace(/\[\d+\]$/, ''), part)

/** Each container and init container in the spec of a pod. */
export const eachContainer =
  (errorsOf: (container: Container, path: string, spec: PodSpec) => readonly FieldError[]): FieldCheck =>
  (value, path) => {
    const spec = value as PodSpec
    return (['initContainers', 'containers'] as const).flatMap((list) =>
      (spec[list] ?? []).flatMap((container, i) => errorsOf(container, `${path}.${list}[${i}]`, spec)),
    )
  }

/** The items whose key an earlier item has, with their indexes. */
export function repeatedItems<T>(items: readonly T[], keyOf: (item: T) => unknown): [index: number, item: T][] {
  const seen = new Set<unknown>()
  return [...items.entries()].filter(([, item]) => seen.size === seen.add(keyOf(item)).size)
}

export const atMost =
  (limit: number): FieldCheck =>
  (value, path) =>
    Array.isArray(value) && value.length > limit ? [tooMany(path, value.length, limit)] : []

/** No two items of a list may have the same value in a field. */
export const uniqueBy =
  (field: string): FieldCheck =>
  (value, path) =>
    repeatedItems(Array.isArray(value) ? value : [], (item) => item?.[field])
      .filter(([, item]) => !isMissing(item?.[field]))
      .map(([index, item]) => duplicate(`${path}[${index}].${field}`, JSON.stringify(item[field])))

/** No two strings of a list may be equal. */
export const uniqueItems: FieldCheck = (value, path) =>
  repeatedItems(Array.isArray(value) ? value : [], (item) => item).map(([index, item]) =>
    duplicate(`${path}[${index}]`, JSON.stringify(item)),
  )

/** Keys and values of a map of labels; the errors are those of the whole map. */
export const labels: FieldCheck = (value, path) =>
  Object.entries((value ?? {}) as Record<string, string>).flatMap(([key, text]) =>
    [
      [key, qualifiedNameProblem(key)],
      [text, labelValueProblem(text)],
    ].flatMap(([shown, problem]) => (problem ? [invalidValue(path, JSON.stringify(shown), problem)] : [])),
  )

export const annotationKeys: FieldCheck = (value, path) =>
  Object.keys(value ?? {}).flatMap((key) => {
    const problem = qualifiedNameProblem(key.toLowerCase())
    return problem ? [invalidValue(path, JSON.stringify(key), problem)] : []
  })

const PERCENT = '[0-9]+%'

/** A number of at least 0, or a percentage. */
export const amountOrPercent: FieldCheck = (value, path) => {
  if (typeof value === 'number') return notBelowZero(value, path, {})
  if (typeof value !== 'string' || new RegExp(`^${PERCENT}$`).test(value)) return []
  const detail = `a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '${PERCENT}')`
  return [invalidValue(path, JSON.stringify(value), detail)]
}

/** Like `amountOrPercent`, for a part of the pods. */
export const share = all(amountOrPercent, (value, path) =>
  typeof value === 'string' && Number.parseInt(value, 10) > 100 && value.endsWith('%')
    ? [invalidValue(path, JSON.stringify(value), 'must not be greater than 100%')]
    : [],
)

export const port: FieldCheck = (value, path) => {
  if (typeof value === 'number') return between(1, 65_535)(value, path, {})
  return typeof value === 'string' ? portName(value, path, {}) : []
}

/** Source: `IsValidPortName`. */
export const portName: FieldCheck = (value, path) => {
  const text = String(value ?? '')
  const problems = [
    [text.length > 15, 'must be no more than 15 characters long'],
    [!/^[-a-z0-9]*$/.test(text), 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)'],
    [!/[a-z]/.test(text), 'must contain at least one letter (a-z)'],
    [text.includes('--'), 'must not contain consecutive hyphens'],
    [/^-|-$/.test(text), 'must not begin or end with a hyphen'],
  ] as const
  return problems.flatMap(([isWrong, detail]) => (isWrong ? [invalidValue(path, JSON.stringify(text), detail)] : []))
}
