/**
 * Jobs whose pods have indexes, and the fields that only these Jobs have. Source: kubernetes
 * `pkg/apis/batch/validation/validation.go`.
 */
import type { Job } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { all, anyOf, type FieldCheck, type FieldChecks, needed, notBelowZero } from '../checks.ts'
import { invalidValue, required } from '../field-errors.ts'
import { goJson } from '../go-json.ts'
import { dnsLabelProblem } from '../names.ts'

type JobSpec = NonNullable<Job['spec']>

/** The status lists indexes, and must stay small enough to be stored. */
const MAX_INDEXES = 100_000

const indexes: FieldCheck = (value, path) => {
  const spec = value as JobSpec
  const { completionMode, completions, parallelism = 0, backoffLimitPerIndex, maxFailedIndexes } = spec
  const invalid = (field: keyof JobSpec, detail: string) =>
    invalidValue(
      `${path}.${field}`,
      goJson(field === 'successPolicy' ? 'batch/v1.SuccessPolicy' : 'int32', spec[field]),
      detail,
    )
  if (completionMode !== 'Indexed') {
    const fields = (['backoffLimitPerIndex', 'maxFailedIndexes', 'successPolicy'] as const).filter(
      (field) => spec[field] !== undefined,
    )
    return fields.map((field) => invalid(field, 'requires indexed completion mode'))
  }
  if (completions === undefined) return [required(`${path}.completions`, 'when completion mode is Indexed')]
  const errors: FieldError[] = []
  if (parallelism > MAX_INDEXES) {
    errors.push(invalid('parallelism', `must be less than or equal to ${MAX_INDEXES} when completion mode is Indexed`))
  }
  if (maxFailedIndexes !== undefined && backoffLimitPerIndex === undefined) {
    errors.push(required(`${path}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'))
  }
  if (maxFailedIndexes !== undefined && maxFailedIndexes > completions) {
    errors.push(invalid('maxFailedIndexes', 'must be less than or equal to completions'))
  }
  if (maxFailedIndexes === undefined && backoffLimitPerIndex !== undefined && completions > MAX_INDEXES) {
    errors.push(required(`${path}.maxFailedIndexes`, `must be specified when completions is above ${MAX_INDEXES}`))
  }
  return errors
}

const successRules: FieldCheck = (value, path) => {
  const { successPolicy, completionMode, completions } = value as JobSpec
  if (completionMode !== 'Indexed' || completions === undefined) return []
  return (successPolicy?.rules ?? []).flatMap(({ succeededIndexes, succeededCount = 0 }, i) => {
    const at = `${path}.successPolicy.rules[${i}]`
    const tooMany = (most: number, what: string) => [
      invalidValue(
        `${at}.succeededCount`,
        String(succeededCount),
        `must be less than or equal to ${most} (the number of ${what})`,
      ),
    ]
    if (succeededCount > completions) return tooMany(completions, 'specified completions')
    if (!succeededIndexes) return []
    const counted = countIndexes(succeededIndexes, completions)
    if ('problem' in counted) {
      const detail = `error parsing succeededIndexes: ${counted.problem}`
      return [invalidValue(`${at}.succeededIndexes`, JSON.stringify(succeededIndexes), detail)]
    }
    return succeededCount > counted.count
      ? tooMany(counted.count, 'indexes in the specified succeededIndexes field')
      : []
  })
}

/** "0,2-4" has four indexes. */
function countIndexes(text: string, completions: number): { count: number } | { problem: string } {
  let [count, previous] = [0, -1]
  for (const interval of text.split(',')) {
    const ends = interval.split('-')
    if (ends.length > 2)
      return {
        problem:
          `the fragment "${interval}" violates the requirement that an index interval can have at most ` +
          `two parts separated by '-'`,
      }
    for (const [position, end] of ends.entries()) {
      const index = Number(end)
      if (!/^\d+$/.test(end)) return { problem: `cannot convert string to integer for index: "${end}"` }
      if (index >= completions) return { problem: `too large index: "${end}"` }
      if (index <= previous) return { problem: `non-increasing order, previous: ${previous}, current: ${index}` }
      count += position === 0 ? 1 : index - previous
      previous = index
    }
  }
  return { count }
}

/** The host name of a pod is the name of its Job and its index. */
const hostNames: FieldCheck = (value) => {
  const { metadata, spec } = value as Job
  if (spec?.completionMode !== 'Indexed' || !spec.completions) return []
  const longest = `${metadata?.name}-${spec.completions - 1}`
  const detail = `will not able to create pod with invalid DNS label: ${longest}`
  return dnsLabelProblem(longest) ? [invalidValue('metadata.name', JSON.stringify(metadata?.name), detail)] : []
}

export const indexedJobChecks: Readonly<Record<string, FieldChecks>> = {
  'batch.v1.Job': { '': hostNames },
  'batch.v1.JobSpec': { '': all(indexes, successRules) },
  'batch.v1.SuccessPolicy': {
    rules: needed('at least one rules must be specified when the successPolicy is specified'),
  },
  'batch.v1.SuccessPolicyRule': {
    succeededCount: notBelowZero,
    '': anyOf(
      ['succeededCount', 'succeededIndexes'],
      'at least one of succeededCount or succeededIndexes must be specified',
    ),
  },
}
