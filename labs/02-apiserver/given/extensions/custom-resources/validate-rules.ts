/**
 * Checks the CEL rules of a schema when the definition is written, so that mistakes do not wait for the first object.
 *
 * Source: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`
 * (ValidateCustomResourceDefinitionOpenAPISchema).
 */
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalidValue, notSupported, required } from '../../validation/field-errors.ts'
import { goJson } from '../../validation/go-json.ts'
import type { VariableTypes } from '../cel/check-types.ts'
import { typeOfExpression } from '../cel/programs.ts'
import { typeOfSchema } from '../cel/schema-types.ts'
import { DYN, optionalOf, type Type } from '../cel/types.ts'
import { fieldAt, type Schema, type ValidationRule } from './schema.ts'

const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired']

/** @param isRoot the schema is that of the kind, whose objects have `metadata` */
export function validateRules(schema: Schema, path: string, isRoot: boolean): FieldError[] {
  const rules = schema['x-kubernetes-validations'] ?? []
  if (rules.length === 0) return []
  const self = typeOfSchema(isRoot ? { ...schema, 'x-kubernetes-embedded-resource': true } : schema) ?? DYN
  return rules.flatMap((rule, index) => [
    ...ruleErrors(rule, `${path}.x-kubernetes-validations[${index}]`, self),
    ...fieldPathErrors(rule, `${path}.x-kubernetes-validations[${index}].fieldPath`, schema),
  ])
}

function ruleErrors(rule: ValidationRule, path: string, self: Type): FieldError[] {
  const { message = '', messageExpression, reason, optionalOldSelf } = rule
  if (!rule.rule?.trim()) return [required(`${path}.rule`, 'rule is not specified')]
  const needsMessage = /[\n\r]/.test(rule.rule.trim()) && !message.trim()
  const isNeedless = optionalOldSelf && !/\boldSelf\b/.test(rule.rule)
  const types = { self, oldSelf: optionalOldSelf ? optionalOf(self) : self }
  const refuse = (name: string) => (why: string) => invalidValue(`${path}.${name}`, goRule(rule), why)
  return [
    ...(needsMessage ? [required(`${path}.message`, 'message must be specified if rule contains line breaks')] : []),
    ...(reason && !REASONS.includes(reason) ? [notSupported(`${path}.reason`, reason, REASONS)] : []),
    ...problemsIn(rule.rule, types, 'bool', 'cel expression must evaluate to a bool').map(refuse('rule')),
    ...(messageExpression
      ? problemsIn(messageExpression, types, 'string', 'must evaluate to a string')
          .map((why) => `messageExpression ${why}`)
          .map(refuse('messageExpression'))
      : []),
    ...(isNeedless
      ? [invalidValue(`${path}.optionalOldSelf`, 'true', 'may not be set if oldSelf is not used in rule')]
      : []),
  ]
}

function fieldPathErrors({ fieldPath = '' }: ValidationRule, field: string, schema: Schema): FieldError[] {
  return [
    ...(fieldPath && !fieldPath.trim() ? ['must be non-empty if specified'] : []),
    ...(/[\n\r]/.test(fieldPath) ? ['must not contain line breaks'] : []),
    ...(fieldAt(schema, fieldPath) === undefined ? ['must be a valid path'] : []),
  ].map((why) => invalidValue(field, JSON.stringify(fieldPath), `fieldPath ${why}`))
}

/** @param wrong the error message for a result of another type */
function problemsIn(expression: string, types: VariableTypes, result: string, wrong: string): string[] {
  try {
    return typeOfExpression(expression, types).name === result ? [] : [wrong]
  } catch (error) {
    return [`compilation failed: ${(error as Error).message}`]
  }
}

function goRule(rule: ValidationRule): string {
  return goJson('apiextensions/v1.ValidationRule', rule)
}
