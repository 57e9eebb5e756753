/**
 * Refuses definitions with rules that are too expensive: one rule, or all rules of a schema together.
 *
 * Source: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go` (StaticEstimatedCostLimit).
 */

import { isDeepStrictEqual } from 'node:util'
import type { ApiObject, CustomResourceDefinition } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { forbiddenField } from '../../validation/field-errors.ts'
import { mostValues, ruleCost } from './rule-cost.ts'
import type { Schema } from './schema.ts'
import { ruleUseErrors } from './validate-rule-use.ts'
import { innerSchemas } from './walk.ts'

const RULE_LIMIT = 10_000_000
const SCHEMA_LIMIT = 100_000_000

interface RuleCost {
  /** "….x-kubernetes-validations[0].rule" */
  readonly field: string
  readonly what: 'rule' | 'messageExpression'
  readonly cost: number
}

/**
 * The errors of costs, and those of `ruleUseErrors`.
 *
 * @param old a definition that was stored with such rules may keep them
 */
export function ruleCostErrors(object: ApiObject, old?: ApiObject): FieldError[] {
  const errors = errorsIn(object)
  const before = old && errors.length > 0 ? errorsIn(old) : []
  return errors.filter((error) => !before.some((one) => isDeepStrictEqual(one, error)))
}

function errorsIn(object: ApiObject): FieldError[] {
  const { versions = [] } = (object as Partial<CustomResourceDefinition>).spec ?? {}
  const schemas = versions.map(({ schema }) => schema?.openAPIV3Schema as Schema | undefined)
  // As for other errors, a schema that all versions share is reported once.
  if (schemas.every((schema) => schema && isDeepStrictEqual(schema, schemas[0]))) {
    return schemas[0] ? schemaErrors(schemas[0], 'spec.validation.openAPIV3Schema') : []
  }
  return schemas.flatMap((schema, index) =>
    schema ? schemaErrors(schema, `spec.versions[${index}].schema.openAPIV3Schema`) : [],
  )
}

function schemaErrors(schema: Schema, path: string): FieldError[] {
  const costs = costsIn(schema, path, 1)
  const tooExpensive = costs
    .filter(({ cost }) => cost > RULE_LIMIT)
    .map(({ field, what, cost }) => forbiddenField(field, excess(`estimated ${what} cost`, cost / RULE_LIMIT)))
  const errors = [...tooExpensive, ...ruleUseErrors(schema, path)]
  const total = costs.reduce((sum, { cost }) => sum + cost, 0)
  if (total <= SCHEMA_LIMIT) return errors
  const why = 'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema'
  const name = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema'
  return [
    ...errors,
    ...costs.filter(({ cost }) => cost > RULE_LIMIT).map(({ field }) => forbiddenField(field, why)),
    forbiddenField(path, excess(name, total / SCHEMA_LIMIT)),
  ]
}

/** @param times how many values of this schema an object can have. Undefined if only the size of a request limits it */
function costsIn(schema: Schema, path: string, times: number | undefined): RuleCost[] {
  const rules = schema['x-kubernetes-validations'] ?? []
  const most: Readonly<Record<string, number | undefined>> = {
    '.items': schema.maxItems,
    '.additionalProperties': schema.maxProperties,
  }
  return [
    ...rules.map(
      ({ rule }, index): RuleCost => ({
        field: `${path}.x-kubernetes-validations[${index}].rule`,
        what: 'rule',
        cost: ruleCost(rule, schema) * (times ?? mostValues(schema)),
      }),
    ),
    // A message counts only once, however many values there are.
    ...rules.map(
      ({ messageExpression }, index): RuleCost => ({
        field: `${path}.x-kubernetes-validations[${index}].messageExpression`,
        what: 'messageExpression',
        cost: messageExpression ? ruleCost(messageExpression, schema) : 0,
      }),
    ),
    ...innerSchemas(schema).flatMap(([name, inner]) => {
      const values = name in most ? most[name] : 1
      return costsIn(inner, path + name, times === undefined || values === undefined ? undefined : times * values)
    }),
  ]
}

function excess(what: string, factor: number): string {
  const shown = factor > 100 ? 'more than 100x' : `${factor.toFixed(factor < 1.5 ? 6 : 1)}x`
  return `${what} exceeds budget by factor of ${shown} (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`
}
