/**
 * Checks a value against its schema, with upstream's messages.
 *
 * An update may keep invalid values: a value that has not changed is not checked again. So a stricter schema
 * does not block the controllers of old objects (KEP-4008, "ratcheting").
 *
 * Source: kube-openapi `pkg/validation/validate`, `pkg/validation/errors`; apiextensions-apiserver
 * `pkg/apiserver/validation`.
 */

import { isDeepStrictEqual } from 'node:util'
import { isMap, type JsonMap } from '#apiserver/patch/merge-patch.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { invalidValue, required, tooLong, tooMany } from '../../validation/field-errors.ts'
import { compiledPattern, hasFormat } from './formats.ts'
import { type Schema, schemaOfField } from './schema.ts'
import { oldField, oldItems } from './walk.ts'

/** The rounding error that `multipleOf` tolerates. */
const MAX_RELATIVE_ERROR = 1e-9

/**
 * @param old the value before the update; undefined if there was none
 * @param path "spec.ports[0]"; "" for the whole object
 */
export function validateValue(value: unknown, schema: Schema, old: unknown, path: string): readonly FieldError[] {
  if (old !== undefined && value === old) return []
  const errors = errorsOf(value, schema, old, path)
  return errors.length > 0 && old !== undefined && isDeepStrictEqual(value, old) ? [] : errors
}

function errorsOf(value: unknown, schema: Schema, old: unknown, path: string): FieldError[] {
  const typeError = typeErrorOf(value, schema, path)
  if (value === null || value === undefined) return typeError
  return [
    ...typeError,
    ...combinationErrors(value, schema, old, path),
    ...(typeof value === 'string' ? stringErrors(value, schema, path) : []),
    ...(typeof value === 'number' ? numberErrors(value, schema, path) : []),
    ...(Array.isArray(value) ? listErrors(value, schema, old, path) : []),
    ...enumErrors(value, schema, path),
    ...(isMap(value) ? mapErrors(value, schema, old, path) : []),
  ]
}

function typeErrorOf(value: unknown, schema: Schema, path: string): FieldError[] {
  const types = schema['x-kubernetes-int-or-string'] ? ['integer', 'string'] : schema.type ? [schema.type] : []
  const found = jsonType(value)
  if (types.length === 0 || types.includes(found)) return []
  if ((found === 'null' && schema.nullable) || (found === 'integer' && types.includes('number'))) return []
  return [
    {
      ...wrong(path, found, `must be of type ${types.join(',')}: ${JSON.stringify(found)}`),
      reason: 'FieldValueTypeInvalid',
    },
  ]
}

function jsonType(value: unknown): string {
  if (value === null || value === undefined) return 'null'
  if (Array.isArray(value)) return 'array'
  return typeof value === 'number' && Number.isInteger(value) ? 'integer' : typeof value
}

function stringErrors(
  value: string,
  { minLength = 0, maxLength, pattern, format }: Schema,
  path: string,
): FieldError[] {
  const length = [...value].length
  const isWellFormed = !format || hasFormat(value, format)
  const errors = [
    ...(maxLength !== undefined && length > maxLength ? [tooLong(path, maxLength)] : []),
    ...(length < minLength ? [wrong(path, value, `should be at least ${minLength} chars long`)] : []),
    ...(pattern && !compiledPattern(pattern).test(value) ? [wrong(path, value, `should match '${pattern}'`)] : []),
  ]
  return [
    // Upstream stops at the first of these.
    ...errors.slice(0, 1),
    ...(isWellFormed
      ? []
      : [
          {
            ...wrong(path, value, `must be of type ${format}: ${JSON.stringify(value)}`),
            reason: 'FieldValueTypeInvalid' as const,
          },
        ]),
  ]
}

function numberErrors(value: number, schema: Schema, path: string): FieldError[] {
  const { minimum, exclusiveMinimum, maximum, exclusiveMaximum, multipleOf } = schema
  const isLow = minimum !== undefined && (exclusiveMinimum ? value <= minimum : value < minimum)
  const isHigh = maximum !== undefined && (exclusiveMaximum ? value >= maximum : value > maximum)
  const isMultiple = !multipleOf || isMultipleOf(value, multipleOf)
  return [
    ...rangeErrors(value, schema, path),
    ...(isMultiple ? [] : [wrong(path, value, `should be a multiple of ${multipleOf}`)]),
    ...(isHigh ? [wrong(path, value, `should be less than ${exclusiveMaximum ? '' : 'or equal to '}${maximum}`)] : []),
    ...(isLow
      ? [wrong(path, value, `should be greater than ${exclusiveMinimum ? '' : 'or equal to '}${minimum}`)]
      : []),
  ]
}

/** An integer must fit into its format. Upstream shows this error without a field. */
function rangeErrors(value: number, { type, format }: Schema, path: string): FieldError[] {
  if (type !== 'integer' || !Number.isInteger(value)) return []
  const fits = format === 'int32' ? (value | 0) === value : Math.abs(value) <= 2 ** 63
  const wanted = format === 'int32' || format === 'int64' ? `with format ${format}` : '(default format)'
  return fits ? [] : [invalidValue('<nil>', '""', `Checked value must be of type integer ${wanted} in ${path}`)]
}

/**
 * Decimal fractions are not exact in binary: 0.3 / 0.1 is 2.9999999999999996. So, as upstream, only integers must divide
 * exactly. Source: kube-openapi `pkg/validation/validate/values.go`.
 */
function isMultipleOf(value: number, factor: number): boolean {
  if (Number.isInteger(value) && Number.isInteger(factor)) return value % factor === 0
  const quotient = value / factor
  return Math.abs(quotient - Math.round(quotient)) <= MAX_RELATIVE_ERROR * Math.abs(quotient)
}

function listErrors(list: readonly unknown[], schema: Schema, old: unknown, path: string): FieldError[] {
  const { items, minItems = 0, maxItems } = schema
  const before = oldItems(schema, old)
  const inside = items
    ? list.flatMap((item, index) => validateValue(item, items, before(item), `${path}[${index}]`))
    : []
  return [
    ...inside,
    ...(list.length < minItems ? [wrong(path, list.length, `should have at least ${minItems} items`)] : []),
    ...(maxItems !== undefined && list.length > maxItems ? [tooMany(path, list.length, maxItems)] : []),
  ]
}

function mapErrors(map: JsonMap, schema: Schema, old: unknown, path: string): FieldError[] {
  const { minProperties = 0, maxProperties, required: names = [] } = schema
  const size = Object.keys(map).length
  const fieldPath = (name: string) => (path ? `${path}.${name}` : name)
  const inside = Object.entries(map).flatMap(([name, field]) => {
    const fieldSchema = schemaOfField(schema, name)
    return fieldSchema ? validateValue(field, fieldSchema, oldField(old, name), fieldPath(name)) : []
  })
  return [
    ...(size < minProperties ? [wrong(path, size, `should have at least ${minProperties} properties`)] : []),
    ...(maxProperties !== undefined && size > maxProperties ? [tooMany(path, size, maxProperties)] : []),
    ...inside,
    ...names.filter((name) => !Object.hasOwn(map, name)).map((name) => required(fieldPath(name))),
  ]
}

function enumErrors(value: unknown, { enum: allowed }: Schema, path: string): FieldError[] {
  if (!allowed || allowed.some((one) => isDeepStrictEqual(one, value))) return []
  const list = allowed.map((one) => JSON.stringify(typeof one === 'string' ? one : JSON.stringify(one))).join(', ')
  const message = `Unsupported value: ${JSON.stringify(value)}: supported values: ${list}`
  return [{ reason: 'FieldValueNotSupported', field: path, message }]
}

/** `anyOf`, `oneOf`, `allOf` and `not`. Errors of alternatives are shown only for the alternative that fits best. */
function combinationErrors(value: unknown, schema: Schema, old: unknown, path: string): FieldError[] {
  const { anyOf = [], oneOf = [], allOf = [], not } = schema
  const errorsWith = (alternative: Schema) => errorsOf(value, alternative, old, path)
  const errors: FieldError[] = []
  const any = anyOf.map(errorsWith)
  if (any.length > 0 && any.every((one) => one.length > 0)) {
    errors.push(combination(path, 'must validate at least one schema (anyOf)'), ...fewest(any))
  }
  const one = oneOf.map(errorsWith)
  const valid = one.filter((each) => each.length === 0).length
  if (one.length > 0 && valid !== 1) {
    const found = valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`
    errors.push(combination(path, `must validate one and only one schema (oneOf). ${found}`), ...fewest(one))
  }
  const all = allOf.map(errorsWith)
  if (all.some((each) => each.length > 0)) {
    const none = all.every((each) => each.length > 0) ? '. None validated' : ''
    errors.push(...all.flat(), combination(path, `must validate all the schemas (allOf)${none}`))
  }
  if (not && errorsWith(not).length === 0) errors.push(combination(path, 'must not validate the schema (not)'))
  return errors
}

function fewest(alternatives: readonly FieldError[][]): readonly FieldError[] {
  return alternatives.reduce((best, one) => (one.length < best.length ? one : best))
}

/** Upstream names no field here. */
function combination(path: string, problem: string): FieldError {
  return invalidValue('<nil>', '""', `${JSON.stringify(path)} ${problem}`)
}

function wrong(path: string, value: string | number, problem: string): FieldError {
  return invalidValue(path || '<nil>', JSON.stringify(value), `${path} in body ${problem}`)
}
