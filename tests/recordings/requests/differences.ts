import type { MaskedAnswer } from './masked-answer.ts'

/** The differences between two answers, a line each: `spec.replicas: 1, there 2`. For errors, only reason and message are compared. */
export function differencesBetween(ours: MaskedAnswer, theirs: MaskedAnswer): string[] {
  const here = outcomeOf(ours)
  const there = outcomeOf(theirs)
  if (here !== there) return [`${here}\n  there ${there}`]
  return ours.code < 400 ? differencesBelow('', ours.object, theirs.object) : []
}

function outcomeOf({ code, warnings, object }: MaskedAnswer): string {
  const problem = code < 400 ? [] : [(object as Status).reason, ...causesOf(object)]
  return [code, ...problem, ...warnings.map((text) => `Warning: ${text}`)].join(' ')
}

interface Status {
  readonly reason?: string
  readonly message?: string
  readonly details?: { readonly causes?: readonly { readonly field?: string; readonly message?: string }[] }
}

/** Several causes have any order, and upstream reports some of them twice. */
export function causesOf(status: object): string[] {
  const { reason, message = '', details } = status as Status
  if (reason !== 'Invalid' || !details?.causes) return [message.trim()]
  const causes = details.causes.map((cause) => `${cause.field}: ${cause.message?.trim()}`)
  return [...new Set(causes)].sort()
}

/** Fields can have any order. */
function differencesBelow(path: string, ours: unknown, theirs: unknown): string[] {
  if (!isObject(ours) || !isObject(theirs) || Array.isArray(ours) !== Array.isArray(theirs)) {
    return ours === theirs ? [] : [`${path}: ${shown(ours)}, there ${shown(theirs)}`]
  }
  const fields = new Set([...Object.keys(ours), ...Object.keys(theirs)])
  return [...fields].flatMap((field) => differencesBelow(path ? `${path}.${field}` : field, ours[field], theirs[field]))
}

const shown = (value: unknown) => (value === undefined ? 'absent' : JSON.stringify(value))

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}
