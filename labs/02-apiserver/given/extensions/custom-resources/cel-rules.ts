/**
 * Rules in CEL (`x-kubernetes-validations`). In a rule, `self` is the value of the schema that has the rule. A rule with
 * `oldSelf` compares it with the value before an update, so it is not used for new values, unless it has
 * `optionalOldSelf`.
 *
 * All rules of an object share a budget. When it is spent, or one rule costs too much, the object is refused.
 *
 * Source: apiextensions-apiserver `pkg/apiserver/schema/cel/validation.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { duplicate, forbiddenField, invalidValue, required } from '../../validation/field-errors.ts'
import { celValue } from '../cel/json-values.ts'
import { Budget, REQUEST_BUDGET, TooExpensive } from '../cel/meter.ts'
import { Optional } from '../cel/optional.ts'
import { evaluate, type Variables } from '../cel/programs.ts'
import { fieldAt, type Schema, type ValidationRule } from './schema.ts'
import { innerSchemas, type Place, visitValues } from './walk.ts'

export function hasRules(schema: Schema): boolean {
  const { length } = schema['x-kubernetes-validations'] ?? []
  return length > 0 || innerSchemas(schema).some(([, inner]) => hasRules(inner))
}

/** Errors of all rules, at every depth. */
export function brokenRules(
  value: unknown,
  schema: Schema,
  old: unknown,
  budget = new Budget(REQUEST_BUDGET),
): FieldError[] {
  const errors: FieldError[] = []
  try {
    visitValues({ value, schema, old, path: '' }, (place) => checkHere(place, budget, errors))
  } catch (error) {
    if (!(error instanceof TooExpensive)) throw error
  }
  return errors
}

/** Throws `TooExpensive`, after the last error. */
function checkHere({ value, schema, old, path }: Place, budget: Budget, errors: FieldError[]): void {
  const rules = schema['x-kubernetes-validations'] ?? []
  if (rules.length === 0) return
  const shown = JSON.stringify(schema.type ?? '')
  const refuse = (why: string) => errors.push(invalidValue(path || '<nil>', shown, why))
  const self = celValue(value, schema)
  const oldSelf = old === undefined ? undefined : celValue(old, schema)
  const isUnchanged = old !== undefined && isDeepStrictEqual(value, old)
  for (const rule of rules) {
    const comparesOld = /\boldSelf\b/.test(rule.rule)
    // Values that were stored before the rule existed remain valid.
    if (comparesOld ? old === undefined && !rule.optionalOldSelf : isUnchanged) continue
    const variables = { self, oldSelf: rule.optionalOldSelf ? new Optional(oldSelf) : (oldSelf ?? null) }
    const outcome = evaluate(rule.rule, variables)
    spend(budget, outcome.cost, refuse)
    if (outcome.error instanceof TooExpensive) {
      const why = `no further validation rules will be run due to call cost exceeds limit for rule: ${describeRule(rule)}`
      refuse(`'${outcome.error.message}': ${why}`)
      throw outcome.error
    }
    if (outcome.error) {
      refuse(`${problemOf(outcome.error)}: ${describeRule(rule)}`)
    } else if (outcome.value !== true) {
      const place = `${path}${fieldAt(schema, rule.fieldPath ?? '') ?? ''}`.replace(/^\./, '') || '<nil>'
      errors.push(errorOf(rule, place, shown, messageOf(rule, variables, budget, refuse)))
    }
  }
}

function spend(budget: Budget, cost: number, refuse: (why: string) => void): void {
  try {
    budget.spend(cost)
  } catch (error) {
    refuse((error as Error).message)
    throw error
  }
}

function problemOf({ message }: Error): string {
  return message.startsWith('no such overload')
    ? `'${message}': call arguments did not match a supported operator, function or macro signature for rule`
    : `${message} evaluating rule`
}

function messageOf(rule: ValidationRule, variables: Variables, budget: Budget, refuse: (why: string) => void): string {
  const { message, messageExpression } = rule
  if (messageExpression) {
    const { value, error, cost } = evaluate(messageExpression, variables)
    spend(budget, cost, (why) => refuse(why.replace('validation failed', 'messageExpression evaluation failed')))
    if (error instanceof TooExpensive) {
      const limit = 'no further validation rules will be run due to call cost exceeds limit for messageExpression'
      refuse(`${limit}: ${JSON.stringify(messageExpression)}`)
      throw error
    }
    if (typeof value === 'string' && value.trim() && !value.trim().includes('\n')) return value.trim()
  }
  return message ? message.trim() : `failed rule: ${describeRule(rule)}`
}

function describeRule({ message, rule }: ValidationRule): string {
  return (message || rule).trim()
}

function errorOf({ reason }: ValidationRule, field: string, shown: string, message: string): FieldError {
  if (reason === 'FieldValueForbidden') return forbiddenField(field, message)
  if (reason === 'FieldValueRequired') return required(field, message)
  return reason === 'FieldValueDuplicate' ? duplicate(field, shown) : invalidValue(field, shown, message)
}
