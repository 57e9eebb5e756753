/**
 * Jobs, and CronJobs that make them.
 *
 * Source: kubernetes `pkg/apis/batch/v1/defaults.go`, `pkg/registry/batch/job/strategy.go` (generateSelector),
 * `pkg/apis/batch/validation/validation.go`.
 */
import { isDeepStrictEqual } from 'node:util'
import { validatePodSpec } from '#apiserver/validation/pod.ts'
import type { CronJob, Job, PodTemplateSpec, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import { isTimeZone } from '#kit/cron/local-time.ts'
import { parseSchedule } from '#kit/cron/schedule.ts'
import { MAX_INT32 } from '../validation/checks.ts'
import { immutable, invalidValue, notSupported, required } from '../validation/field-errors.ts'
import { goJson } from '../validation/go-json.ts'
import { isTrue } from './conditions.ts'
import { rowWithStatus } from './row-parts.ts'
import { storedTemplate } from './stored-template.ts'

export const batchRows: readonly KindRow[] = [
  rowWithStatus<CronJob>(resources.cronJobs, {
    applyDefaults: applyCronJobDefaults,
    validate: validateCronJob,
    hasGeneration: true,
  }),
  rowWithStatus<Job>(resources.jobs, {
    applyDefaults: applyJobDefaults,
    prepareForCreate: prepareJobForCreate,
    validate: validateJob,
    validateUpdate: validateJobUpdate,
    selectableFields: ({ status }) => ({ 'status.successful': String(status?.succeeded ?? 0) }),
    hasGeneration: true,
    defaultPropagation: 'Orphan',
  }),
]

function applyJobDefaults(job: Job): void {
  const { spec } = job
  if (!spec) return
  // Without any number: one pod, once. With a parallelism only, the pods decide themselves when the work is done.
  if (spec.completions === undefined && spec.parallelism === undefined) spec.completions = 1
  spec.parallelism ??= 1
  spec.backoffLimit ??= spec.backoffLimitPerIndex === undefined ? 6 : MAX_INT32
  spec.completionMode ??= 'NonIndexed'
  spec.suspend ??= false
  spec.manualSelector ??= false
  spec.podReplacementPolicy ??= spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed'
  const labels = spec.template?.metadata?.labels
  if (labels && Object.keys(job.metadata?.labels ?? {}).length === 0) {
    job.metadata = { ...job.metadata, labels: { ...labels } }
  }
  if (spec.template) spec.template = storedTemplate(spec.template)
}

/** A job's pods are known by its uid: two jobs of one name, one after the other, must not count each other's pods. */
function prepareJobForCreate(job: Job): void {
  job.status = {}
  const { metadata, spec } = job
  if (!spec?.template || spec.manualSelector) return
  const { name = '', uid = '' } = metadata ?? {}
  const labels = {
    ...spec.template.metadata?.labels,
    'batch.kubernetes.io/controller-uid': uid,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'job-name': name,
  }
  // A job that took its labels from the template has these as well.
  if (metadata?.labels && isDeepStrictEqual(metadata.labels, spec.template.metadata?.labels)) {
    job.metadata = { ...metadata, labels: { ...labels } }
  }
  spec.template.metadata = { ...spec.template.metadata, labels }
  spec.selector = {
    ...spec.selector,
    matchLabels: { ...spec.selector?.matchLabels, 'batch.kubernetes.io/controller-uid': uid },
  }
}

function validateJob({ spec }: Job): readonly FieldError[] {
  return [...(spec?.selector ? [] : [required('spec.selector')]), ...validateTemplate(spec?.template, 'spec.template')]
}

/** Pods of a job must terminate, so `restartPolicy: Always` is not allowed. */
function validateTemplate(template: PodTemplateSpec | undefined, path: string): FieldError[] {
  if (!template?.spec) return [required(`${path}.spec`)]
  const { restartPolicy } = template.spec
  const wrongPolicy = restartPolicy !== 'OnFailure' && restartPolicy !== 'Never'
  return [
    ...validatePodSpec(template.spec, `${path}.spec`),
    ...(wrongPolicy
      ? [
          {
            ...notSupported(`${path}.spec.restartPolicy`, restartPolicy, ['OnFailure', 'Never']),
            ...(restartPolicy === 'Always' && {
              reason: 'FieldValueRequired' as const,
              message: 'Required value: valid values: "OnFailure", "Never"',
            }),
          },
        ]
      : []),
  ]
}

function validateJobUpdate({ spec }: Job, old: Stored<Job>): readonly FieldError[] {
  const { spec: before } = old
  const isElastic = spec?.completionMode === 'Indexed' && spec.completions === spec.parallelism
  const isResized = spec?.completions !== before?.completions
  const tandem = 'can only be modified in tandem with spec.parallelism'
  return [
    ...(spec?.completionMode === 'Indexed'
      ? isResized && !isElastic
        ? [invalidValue('spec.completions', String(spec.completions ?? null), tandem)]
        : []
      : immutable('spec.completions', spec?.completions, before?.completions)),
    ...templateChangeErrors(spec?.template, old),
  ]
}

function templateChangeErrors(template: PodTemplateSpec | undefined, old: Job): FieldError[] {
  const before = old.spec?.template
  const [field, struct, value] = isAtRest(old)
    ? ['spec.template.spec', 'core/v1.PodSpec', template?.spec]
    : ['spec.template', 'core/v1.PodTemplateSpec', template]
  const fixedPart = (whole: PodTemplateSpec | undefined) => (isAtRest(old) ? withoutPlacement(whole) : whole)
  return immutable(field, fixedPart(template), fixedPart(before), () => goJson(struct, value))
}

/** Suspended, and its controller has removed all pods. */
function isAtRest(job: Job): boolean {
  return Boolean(job.spec?.suspend) && !job.status?.active && (!job.status?.startTime || isTrue(job, 'Suspended'))
}

/** A queue may decide where the pods of a suspended Job run and how large they are, and label them. KEP-2926, KEP-5440. */
function withoutPlacement(template: PodTemplateSpec | undefined): object {
  const {
    affinity,
    nodeSelector: _selector,
    tolerations: _tolerations,
    schedulingGates: _gates,
    containers = [],
    initContainers = [],
    ...rest
  } = template?.spec ?? {}
  const withoutResources = [containers, initContainers].map((list) =>
    list.map(({ resources: _own, ...others }) => others),
  )
  return { ...rest, withoutResources, podAffinity: affinity?.podAffinity, podAntiAffinity: affinity?.podAntiAffinity }
}

function applyCronJobDefaults({ spec }: CronJob): void {
  if (!spec) return
  const { jobTemplate } = spec
  if (!jobTemplate) return
  jobTemplate.metadata ??= {}
  const job = jobTemplate.spec
  if (job?.template) job.template = storedTemplate(job.template)
}

function validateCronJob({ metadata, spec }: CronJob): readonly FieldError[] {
  const job = spec?.jobTemplate?.spec
  return [
    ...validateSchedule(spec?.schedule ?? ''),
    ...validateTimeZone(spec?.timeZone),
    ...validateCronJobName(metadata?.name),
    ...validateTemplate(job?.template, 'spec.jobTemplate.spec.template'),
  ]
}

function validateSchedule(schedule: string): FieldError[] {
  const path = 'spec.schedule'
  if (schedule === '') return []
  if (schedule.includes('TZ')) {
    const detail = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'
    return [invalidValue(path, JSON.stringify(schedule), detail)]
  }
  const parsed = parseSchedule(schedule)
  return 'problem' in parsed ? [invalidValue(path, JSON.stringify(schedule), parsed.problem)] : []
}

function validateTimeZone(timeZone: string | undefined): FieldError[] {
  if (timeZone === undefined) return []
  const invalid = (detail: string) => [invalidValue('spec.timeZone', JSON.stringify(timeZone), detail)]
  if (timeZone === '') return invalid('timeZone must be nil or non-empty string')
  if (timeZone.toLowerCase() === 'local') {
    return invalid('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones')
  }
  return isTimeZone(timeZone) ? [] : invalid(`unknown time zone ${timeZone}`)
}

/** The names of its Jobs are eleven characters longer, and must fit into a label. */
function validateCronJobName(name = ''): FieldError[] {
  return name.length > 52
    ? [invalidValue('metadata.name', JSON.stringify(name), 'must be no more than 52 characters')]
    : []
}
