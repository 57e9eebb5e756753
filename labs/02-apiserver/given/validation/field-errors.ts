/**
 * One thing wrong with one field, in upstream's words.
 *
 * Source: apimachinery `pkg/util/validation/field/errors.go`; `pkg/api/validation/objectmeta.go` (immutability).
 */
import { isDeepStrictEqual } from 'node:util'
import type { FieldError } from '#kit/contracts/apiserver.ts'

export function required(field: string, detail?: string): FieldError {
  return { reason: 'FieldValueRequired', field, message: `Required value${detail ? `: ${detail}` : ''}` }
}

/** `shown` is the value as JSON, so a string has quotation marks (see `goValue`). */
export function invalidValue(field: string, shown: string, detail: string): FieldError {
  return { reason: 'FieldValueInvalid', field, message: `Invalid value: ${shown}: ${detail}` }
}

export function notSupported(field: string, value: string | undefined, supported: readonly string[]): FieldError {
  const list = supported.map((one) => JSON.stringify(one)).join(', ')
  const message = `Unsupported value: ${JSON.stringify(value ?? '')}: supported values: ${list}`
  return { reason: 'FieldValueNotSupported', field, message }
}

/** A misspelled `All` must not turn a dry run into a real write. */
export function dryRunErrors(dryRun: readonly string[]): FieldError[] {
  if (dryRun.every((one) => one === 'All')) return []
  const message = `Unsupported value: ${goValue([...dryRun])}: supported values: "All"`
  return [{ reason: 'FieldValueNotSupported', field: 'dryRun', message }]
}

export function duplicate(field: string, shown: string): FieldError {
  return { reason: 'FieldValueDuplicate', field, message: `Duplicate value: ${shown}` }
}

export function notFoundValue(field: string, value: string): FieldError {
  return { reason: 'FieldValueNotFound', field, message: `Not found: ${JSON.stringify(value)}` }
}

export function forbiddenField(field: string, detail: string): FieldError {
  return { reason: 'FieldValueForbidden', field, message: `Forbidden: ${detail}` }
}

export function tooLong(field: string, limitBytes: number): FieldError {
  return { reason: 'FieldValueTooLong', field, message: `Too long: may not be more than ${limitBytes} bytes` }
}

export function tooMany(field: string, count: number, limit: number): FieldError {
  return { reason: 'FieldValueTooMany', field, message: `Too many: ${count}: must have at most ${limit} items` }
}

export function notNegative(field: string, value: number | undefined): FieldError[] {
  return value !== undefined && value < 0
    ? [invalidValue(field, String(value), 'must be greater than or equal to 0')]
    : []
}

/**
 * An error when a field that may not change has changed.
 *
 * @param show returns the value for the message
 */
export function immutable(field: string, value: unknown, old: unknown, show = goValue): FieldError[] {
  return isDeepStrictEqual(value, old) ? [] : [invalidValue(field, show(value), 'field is immutable')]
}

/** For rules that upstream generates from the comments of its types. Their errors never show the value. */
export const withoutValue = () => 'null'

/** A value as upstream's messages show it: as JSON, in which Go sorts the keys of a map. */
export function goValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  const entries = Object.entries(value)
  const isMapOfStrings = !Array.isArray(value) && entries.every(([, item]) => typeof item === 'string')
  if (!isMapOfStrings) return JSON.stringify(value)
  return JSON.stringify(value, Object.keys(value).sort())
}

/** A list of strings in the syntax of Go, which a few messages have: `[]string{"a", "b"}`. */
export function goStrings(strings: readonly string[]): string {
  return `[]string{${strings.map((one) => JSON.stringify(one)).join(', ')}}`
}
