/** Jobs and CronJobs. Source: kubernetes `pkg/apis/batch/validation/validation.go`. */
import type { Job } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import {
  alike,
  chosen,
  domainPrefixedPath,
  type FieldCheck,
  type FieldChecks,
  isMissing,
  needed,
  notBelowZero,
  repeatedItems,
  wordOf,
} from '../checks.ts'
import { duplicate, goValue, invalidValue } from '../field-errors.ts'
import { labelKey } from './selectors.ts'

type JobSpec = NonNullable<Job['spec']>

/** With the words as a list of Go's. */
const listed = (words: readonly string[]) =>
  chosen(words, `valid values: [${words.map((word) => `"${word}"`).join(' ')}]`)

/** A rule of a `podFailurePolicy`: about exit codes or about conditions. */
const failureRule: FieldCheck = (value, path) => {
  const { onExitCodes, onPodConditions } = value as Record<string, unknown>
  const hasConditions = !isMissing(onPodConditions)
  const invalid = (detail: string) => [
    { reason: 'FieldValueInvalid' as const, field: path, message: `Invalid value: ${detail}` },
  ]
  if (onExitCodes && hasConditions) return invalid('specifying both OnExitCodes and OnPodConditions is not supported')
  return onExitCodes || hasConditions ? [] : invalid('specifying one of OnExitCodes and OnPodConditions is required')
}

const exitCodes: FieldCheck = (value, path, { operator }) => {
  const codes = (value ?? []) as number[]
  if (codes.length === 0) return [invalidValue(path, 'null', 'at least one value is required')]
  const isOrdered = codes.every((code, i) => code >= (codes[i - 1] ?? code))
  const success = operator === 'In' ? codes.indexOf(0) : -1
  return [
    ...repeatedItems(codes, (code) => code).map(([i, code]) => duplicate(`${path}[${i}]`, String(code))),
    ...(success === -1 ? [] : [invalidValue(`${path}[${success}]`, '0', 'must not be 0 for the In operator')]),
    ...(isOrdered ? [] : [invalidValue(path, goValue(codes), 'must be ordered')]),
  ]
}

/** What a `podFailurePolicy` needs of the rest of the Job. */
const failurePolicy: FieldCheck = (value, path) => {
  const { podFailurePolicy, template, backoffLimitPerIndex } = value as JobSpec
  if (!podFailurePolicy) return []
  const { containers = [], initContainers = [], restartPolicy = '' } = template?.spec ?? {}
  const names = new Set([...containers, ...initContainers].map(({ name }) => name))
  const errors = (podFailurePolicy.rules ?? []).flatMap(({ action, onExitCodes }, i) => {
    const at = `${path}.podFailurePolicy.rules[${i}]`
    if (action === 'FailIndex' && backoffLimitPerIndex === undefined) {
      return [invalidValue(`${at}.action`, '"FailIndex"', 'requires the backoffLimitPerIndex to be set')]
    }
    const name = onExitCodes?.containerName
    if (name === undefined || names.has(name)) return []
    const detail = 'must be one of the container or initContainer names in the pod template'
    return [invalidValue(`${at}.onExitCodes.containerName`, JSON.stringify(name), detail)]
  })
  if (restartPolicy === 'Never') return errors
  const detail = 'only "Never" is supported when podFailurePolicy is specified'
  return [...errors, invalidValue(`${path}.template.spec.restartPolicy`, JSON.stringify(restartPolicy), detail)]
}

const replacement: FieldCheck = (value, path, { podFailurePolicy }) =>
  wordOf(podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'])(value, path, {})

const AUTOMATIC_LABELS = ['controller-uid', 'job-name'].flatMap((key) => [key, `batch.kubernetes.io/${key}`])

/** A Job must find its pods. Without `manualSelector`, it may select only by the labels that the server has added. */
const selectsTemplate: FieldCheck = (value, path) => {
  const { selector, manualSelector, template } = (value ?? {}) as Partial<JobSpec>
  const { labels = {} } = template?.metadata ?? {}
  if (!selector) return []
  if (!matchesLabelSelector(selector, labels)) {
    const detail = '`selector` does not match template `labels`'
    return [invalidValue(`${path}.template.metadata.labels`, goValue(labels), detail)]
  }
  const automatic = Object.fromEntries(Object.entries(labels).filter(([key]) => AUTOMATIC_LABELS.includes(key)))
  if (manualSelector || matchesLabelSelector(selector, automatic)) return []
  return [invalidValue(`${path}.selector`, goValue(selector), '`selector` not auto-generated')]
}

const withoutSelector: FieldCheck = (value, path) => {
  const { selector, manualSelector } = (value ?? {}) as Partial<JobSpec>
  if (selector) return [invalidValue(`${path}.selector`, goValue(selector), '`selector` will be auto-generated')]
  const message = 'Unsupported value: true: supported values: "nil", "false"'
  return manualSelector ? [{ reason: 'FieldValueNotSupported', field: `${path}.manualSelector`, message }] : []
}

export const jobChecks: Readonly<Record<string, FieldChecks>> = {
  'batch.v1.Job': { spec: selectsTemplate },
  'batch.v1.JobTemplateSpec': { spec: withoutSelector },
  'batch.v1.JobSpec': {
    '': failurePolicy,
    managedBy: domainPrefixedPath,
    ...alike('parallelism completions', notBelowZero),
    ...alike('backoffLimit activeDeadlineSeconds ttlSecondsAfterFinished', notBelowZero),
    ...alike('backoffLimitPerIndex maxFailedIndexes', notBelowZero),
    completionMode: wordOf(['NonIndexed', 'Indexed']),
    podReplacementPolicy: replacement,
  },
  'batch.v1.CronJobSpec': {
    schedule: needed(),
    ...alike('startingDeadlineSeconds successfulJobsHistoryLimit failedJobsHistoryLimit', notBelowZero),
  },
  'batch.v1.PodFailurePolicyRule': { action: listed(['Count', 'FailIndex', 'FailJob', 'Ignore']), '': failureRule },
  'batch.v1.PodFailurePolicyOnExitCodesRequirement': { operator: listed(['In', 'NotIn']), values: exitCodes },
  'batch.v1.PodFailurePolicyOnPodConditionsPattern': { type: labelKey, status: listed(['False', 'True', 'Unknown']) },
}
