/** Label selectors and field selectors. Source: apimachinery `pkg/apis/meta/v1/validation`. */
import type { NodeSelectorRequirement } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import {
  all,
  dnsSubdomain,
  each,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  labels,
  labelValue,
  needed,
  qualifiedName,
} from '../checks.ts'
import { forbiddenField, invalidValue, required } from '../field-errors.ts'
import { qualifiedNameProblem } from '../names.ts'

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist']

const operatorOf =
  (operators: readonly string[]): FieldCheck =>
  (value, path) =>
    operators.includes(value as string)
      ? []
      : [invalidValue(path, JSON.stringify(value ?? ''), 'not a valid selector operator')]

const valuesOfOperator: FieldCheck = (value, path, { operator }): readonly FieldError[] => {
  const count = Array.isArray(value) ? value.length : 0
  if (operator === 'In' || operator === 'NotIn') {
    return count > 0 ? [] : [required(path, "must be specified when `operator` is 'In' or 'NotIn'")]
  }
  if (operator === 'Gt' || operator === 'Lt') {
    return count === 1 ? [] : [required(path, "must be specified single value when `operator` is 'Lt' or 'Gt'")]
  }
  const isForbidden = count > 0 && OPERATORS.includes(operator as string)
  return isForbidden ? [forbiddenField(path, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")] : []
}

/** A key that must be there. */
export const labelKey: FieldCheck = (value, path, part) =>
  isMissing(value)
    ? ['', '!'].map((wrong) => invalidValue(path, '""', qualifiedNameProblem(wrong) ?? ''))
    : qualifiedName(value, path, part)

/** The only field of a node that a pod can select is its name. */
const nodeField: FieldCheck = (value, path) => {
  const { key = '', operator, values = [] } = value as NodeSelectorRequirement
  if (key !== 'metadata.name')
    return [invalidValue(`${path}.key`, JSON.stringify(key), 'not a valid field selector key')]
  if (operator !== 'In' && operator !== 'NotIn') return operatorOf([])(operator, `${path}.operator`, {})
  const detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
  return values.length === 1 ? each(dnsSubdomain)(values, `${path}.values`, {}) : [required(`${path}.values`, detail)]
}

/** A value that no label can have would never match. In a preferred term, that does no harm. */
const requiredValues: FieldCheck = (value, path) =>
  ((value as { matchExpressions?: NodeSelectorRequirement[] }).matchExpressions ?? []).flatMap(({ values }, i) =>
    each(labelValue)(values, `${path}.matchExpressions[${i}].values`, {}),
  )

export const selectorChecks: Readonly<Record<string, FieldChecks>> = {
  'io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelector': { matchLabels: labels },
  'io.k8s.apimachinery.pkg.apis.meta.v1.LabelSelectorRequirement': {
    operator: operatorOf(OPERATORS),
    key: labelKey,
    values: all(valuesOfOperator, each(labelValue)),
  },
  'core.v1.NodeSelector': {
    nodeSelectorTerms: all(needed('must have at least one node selector term'), each(requiredValues)),
  },
  'core.v1.NodeSelectorTerm': { matchFields: each(nodeField) },
  'core.v1.NodeSelectorRequirement': {
    operator: operatorOf([...OPERATORS, 'Gt', 'Lt']),
    key: labelKey,
    values: valuesOfOperator,
  },
}
