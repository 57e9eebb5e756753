/**
 * Refuses rules that compile, but cannot work where they stand: a rule with `oldSelf` on a value that has no old value,
 * and a rule that the schema's own default breaks.
 *
 * Source: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`
 * (uncorrelatableOldSelfValidationPath), `pkg/apiserver/schema/defaulting/validation.go`.
 */
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalidValue } from '../../validation/field-errors.ts'
import { Budget, REQUEST_BUDGET } from '../cel/meter.ts'
import { brokenRules, hasRules } from './cel-rules.ts'
import type { Schema } from './schema.ts'
import { validateSchema } from './validate-schema.ts'
import { validateValue } from './validate-value.ts'
import { innerSchemas } from './walk.ts'

export function ruleUseErrors(schema: Schema, path: string): FieldError[] {
  return [...oldSelfErrors(schema, path), ...brokenDefault(schema, path)]
}

/** @param list the path of the outermost list without keys around this schema. Its items have no identity. */
function oldSelfErrors(schema: Schema, path: string, list?: string): FieldError[] {
  const why = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${list}`
  const own = (schema['x-kubernetes-validations'] ?? []).flatMap(({ rule }, index) =>
    list && /\boldSelf\b/.test(rule)
      ? [invalidValue(`${path}.x-kubernetes-validations[${index}].rule`, JSON.stringify(rule), why)]
      : [],
  )
  const lacksKeys = schema.type === 'array' && schema['x-kubernetes-list-type'] !== 'map'
  const around = list ?? (lacksKeys ? path : undefined)
  return [...own, ...innerSchemas(schema).flatMap(([name, inner]) => oldSelfErrors(inner, path + name, around))]
}

/** The errors of the first default that breaks a rule. All defaults share one budget. */
function brokenDefault(root: Schema, rootPath: string): FieldError[] {
  const places = defaultsWithRules(root, rootPath)
  // Rules can run only if they compile, and only on values of the right type. Other checks report those mistakes.
  if (places.length === 0 || validateSchema(root, rootPath).length > 0) return []
  const budget = new Budget(REQUEST_BUDGET)
  for (const [path, schema] of places) {
    if (validateValue(schema.default, schema, undefined, '').length > 0) continue
    // A default is used for new objects, and it stays unchanged in updates.
    for (const old of [undefined, schema.default]) {
      const errors = brokenRules(schema.default, schema, old, budget)
      const fieldOf = (field: string) => (field === '<nil>' ? `${path}.default` : `${path}.default.${field}`)
      if (errors.length > 0) return errors.map((error) => ({ ...error, field: fieldOf(error.field) }))
    }
  }
  return []
}

function defaultsWithRules(schema: Schema, path: string): [path: string, Schema][] {
  const inside = innerSchemas(schema).flatMap(([name, inner]) => defaultsWithRules(inner, path + name))
  return schema.default !== undefined && hasRules(schema) ? [[path, schema], ...inside] : inside
}
