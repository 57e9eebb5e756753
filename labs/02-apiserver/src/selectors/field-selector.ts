/**
 * Field selectors: `?fieldSelector=spec.nodeName=node-1,status.phase!=Failed`. With one, a kubelet gets only the pods
 * of its own node.
 *
 * A field selector can use only a few fields: `metadata.name` and `metadata.namespace` of every kind, and those in
 * `selectableFields` of the kind's row. A field that is not set has the value "".
 *
 * Source: apimachinery `pkg/fields/selector.go`; per kind `pkg/apis/core/v1/conversion.go`.
 */

import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import { badRequest } from '#apiserver/given/errors.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import type { KindRow, SelectableKind } from '#kit/contracts/kinds.ts'

export interface FieldRequirement {
  readonly field: string
  readonly operator: '=' | '!='
  readonly value: string
}

/**
 * The requirements of a selector. `splitTerms` cuts the text at the commas. Each term is `field=value`, `field==value`
 * or `field!=value`. A client can ask for any value, also for "". It writes a backslash before each comma, equals sign
 * and backslash in it: `a=b\,c` has the value `b,c`. The requirements keep the order of the text.
 *
 * For a term without an operator, throw a 400 (`badRequest`): "invalid selector: '<text>'; can't understand '<term>'".
 * Kubernetes refuses `a=b=c`, too. You may refuse it, or read its value as `b=c`.
 *
 * @lab 2.6 Parse a field selector
 */
export function parseFieldSelector(text: string): FieldRequirement[] {
  throw new NotImplemented(
    '2.6',
    'parseFieldSelector',
    'Parse a field selector',
    'labs/02-apiserver/src/selectors/field-selector.ts',
  )
}

/**
 * The values of all fields of an object that a selector can use.
 */
export function fieldsOf(row: SelectableKind, object: ApiObject): Readonly<Record<string, string>> {
  return {
    'metadata.name': object.metadata?.name ?? '',
    'metadata.namespace': object.metadata?.namespace ?? '',
    ...row.selectableFields?.(object),
  }
}

/**
 * Whether all requirements are true for these fields. A field that is missing has the value "".
 *
 * @written 2.6 Match fields
 */
export function matchesFields(
  requirements: readonly FieldRequirement[],
  fields: Readonly<Record<string, string>>,
): boolean {
  return requirements.every(({ field, operator, value }) => ((fields[field] ?? '') === value) === (operator === '='))
}

/** Refuses a selector that uses a field that this kind does not offer. */
export function checkFieldsAreSelectable(requirements: readonly FieldRequirement[], row: KindRow): void {
  const known = fieldsOf(row, {})
  for (const { field } of requirements) {
    if (Object.hasOwn(known, field)) continue
    throw badRequest(
      row.selectableFields
        ? `field label not supported: ${field}`
        : `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`,
    )
  }
}

/** Cuts the text at its commas, except after a backslash. Empty terms are left out. */
function splitTerms(text: string): string[] {
  return text.match(/(?:\\.|[^\\,])+/g) ?? []
}
