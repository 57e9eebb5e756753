/**
 * Label selectors: `?labelSelector=app in (web,api),tier!=db,!canary`.
 *
 * A selector is a list of requirements with commas between them. All of them must be true. The forms of a requirement:
 *
 *     a            the label a exists               !a            the label a does not exist
 *     a=x   a==x   its value is x                   a!=x          its value is not x, or it does not exist
 *     a in (x,y)   its value is x or y              a notin (x,y) its value is neither x nor y, or it does not exist
 *     a>5          its value is an integer above 5  a<5           its value is an integer below 5
 *
 * Source: apimachinery `pkg/labels/selector.go` (Lexer, Parser, Requirement.Matches).
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { badRequest } from '#apiserver/given/errors.ts'
import type { Labels } from '#kit/api/selectors.ts'
import type { StatusError } from '#kit/api/status-error.ts'

/** No real selector is longer, and parsing a very long one would be slow. */
const MAX_TOKENS = 4_000

export type LabelOperator = 'exists' | '!' | '=' | '!=' | 'in' | 'notin' | '>' | '<'

export interface LabelRequirement {
  readonly key: string
  readonly operator: LabelOperator
  /** No value for "exists" and "!", one value for "=", "!=", ">" and "<", one or more for "in" and "notin". */
  readonly values: readonly string[]
}

/**
 * The requirements of a selector, in the order of the text. An empty text has none. `tokenize` cuts the text into
 * tokens.
 *
 * Commas stand only between requirements. Throw a 400 (`unexpectedAfter`) for a string that is not a valid selector: if
 * a part of it were ignored, `kubectl delete` would select too many objects. For `a=b c`, the error is
 * `unexpectedAfter('c', "',' or 'end of string'")`.
 *
 * @lab 2.6 Parse a label selector
 */
export function parseLabelSelector(text: string): LabelRequirement[] {
  throw new NotImplemented(
    '2.6',
    'parseLabelSelector',
    'Parse a label selector',
    'labs/02-apiserver/src/selectors/label-selector.ts',
  )
}

/**
 * The first requirement in `tokens`, and all tokens after it. The head of this file lists the forms. Keys and values
 * are words (`isWord`), and `==` becomes the operator `=`. A label may be empty, so `a=` and `a!=` have the value "".
 *
 * If the tokens begin with none of the forms, throw a 400 (`unexpected`). For `a b`, the error is
 * `unexpected('b', 'in, notin, =, ==, !=, gt, lt')`. You may choose the wording of the other errors.
 *
 * @lab 2.6 Parse one requirement
 */
export function parseRequirement(tokens: readonly string[]): {
  readonly requirement: LabelRequirement
  readonly rest: readonly string[]
} {
  throw new NotImplemented(
    '2.6',
    'parseRequirement',
    'Parse one requirement',
    'labs/02-apiserver/src/selectors/label-selector.ts',
  )
}

/**
 * Whether all requirements are true for these labels, as the head of this file defines them. Users choose the labels: a
 * key may be `constructor`, and a value may be "" or "1e3", which is not an integer (`isInteger`).
 *
 * @lab 2.6 Match labels
 */
export function matchesRequirements(requirements: readonly LabelRequirement[], labels: Labels | undefined): boolean {
  throw new NotImplemented(
    '2.6',
    'matchesRequirements',
    'Match labels',
    'labs/02-apiserver/src/selectors/label-selector.ts',
  )
}

/** Cuts a selector into words and signs: `a in (x)` becomes `a`, `in`, `(`, `x`, `)`. */
export function tokenize(text: string): string[] {
  const tokens = text.match(/==|!=|[=!<>(),]|[^\s=!<>(),]+/g) ?? []
  if (tokens.length <= MAX_TOKENS) return tokens
  throw badRequest(`unable to parse requirement: more than ${MAX_TOKENS} words and signs`)
}

/** Whether a token is a word, and not a sign or the end. */
export function isWord(token: string | undefined): token is string {
  return token !== undefined && /^[^=!<>(),]+$/.test(token)
}

export function isInteger(text: string): boolean {
  return /^[+-]?\d+$/.test(text)
}

/** The values of `(x,y)`, and the tokens after the closing parenthesis. An omitted value, as in `()`, is "". */
export function parseValueSet(tokens: readonly string[]): { values: string[]; rest: readonly string[] } {
  if (tokens[0] !== '(') throw unexpected(tokens[0], "'('")
  const values: string[] = []
  for (let at = 1; ; at++) {
    const value = tokens[at]
    values.push(isWord(value) ? value : '')
    if (isWord(value)) at++
    const separator = tokens[at]
    if (separator === ')') return { values, rest: tokens.slice(at + 1) }
    if (separator !== ',') throw unexpected(separator, "',' or ')'")
  }
}

/** The error (400) for a wrong token after a complete requirement. `found` is undefined at the end of the text. */
export function unexpectedAfter(found: string | undefined, expected: string): StatusError {
  return badRequest(`found '${found ?? ''}', expected: ${expected}`)
}

/** The error (400) for a wrong token inside a requirement. `found` is undefined at the end of the text. */
export function unexpected(found: string | undefined, expected: string): StatusError {
  return badRequest(`unable to parse requirement: found '${found ?? ''}', expected: ${expected}`)
}
