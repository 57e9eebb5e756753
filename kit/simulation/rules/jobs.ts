/** Rules for Jobs: each pod is counted once, and each Job ends when its counts say so. */
import type { CronJob, Job, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { isActive, isFinished, namesOf } from './pod-state.ts'
import { type EndRule, nameOf, problem, type WriteRule } from './rule.ts'

const has = (job: Job, condition: string) =>
  job.status?.conditions?.some(({ type, status }) => type === condition && status === 'True') ?? false
export const isOver = (job: Job) => has(job, 'Complete') || has(job, 'Failed')
const isTracked = ({ metadata }: Pod) => metadata?.finalizers?.includes('batch.kubernetes.io/job-tracking') ?? false
const hasSucceeded = ({ status }: Pod) => status?.phase === 'Succeeded'

export const podsCountOnce: WriteRule<Job> = {
  name: 'pods-count-once',
  statement: 'A Job counts each pod once, and ends only when its counts say so',
  keptBy: ['04-controllers/workloads/job.ts#countFinished', '04-controllers/workloads/job.ts#jobVerdict'],
  resource: 'jobs',
  check(write, { cluster, history, faults }) {
    const { before, after: job } = write
    if (!job?.status) return undefined
    const { succeeded = 0, failed = 0, uncountedTerminatedPods: uncounted } = job.status
    const pods = history.everControlledBy<Pod>(job)
    const successes = succeeded + (uncounted?.succeeded?.length ?? 0)
    const all = successes + failed + (uncounted?.failed?.length ?? 0)
    const real = pods.filter(hasSucceeded).length
    if (successes > real) return `${nameOf(job)} counts ${successes} succeeded pods, and has had ${real}`
    if (all > pods.length) return `${nameOf(job)} counts ${all} finished pods, and has had ${pods.length} pods`
    const { completions = 1, successPolicy, backoffLimit = 6, template } = job.spec!
    if (has(job, 'Complete') && !successPolicy && succeeded < completions) {
      return `${nameOf(job)} is complete with ${succeeded} of ${completions} pods`
    }
    const failsFor = (type: string, reason: string) =>
      has(job, type) && !(before && has(before, type)) && job.status?.conditions?.some((one) => one.reason === reason)
    if (
      failsFor('Failed', 'BackoffLimitExceeded') &&
      template.spec?.restartPolicy === 'Never' &&
      failed <= backoffLimit
    ) {
      return `${nameOf(job)} gave up after ${failed} failures, with a backoffLimit of ${backoffLimit}`
    }
    // The stored time has no fractions of a second, so it is early rather than late.
    const deadlineMs = Date.parse(job.status.startTime ?? '') + (job.spec?.activeDeadlineSeconds ?? 0) * 1000
    if (failsFor('FailureTarget', 'DeadlineExceeded') && (job.spec?.suspend || cluster.clock.now() < deadlineMs))
      return `${nameOf(job)} gave up before its deadline`
    if (!before || has(before, 'SuccessCriteriaMet') || !has(job, 'SuccessCriteriaMet') || successPolicy)
      return undefined
    const working = history.controlledBy<Pod>(job, 'Pod').filter(isActive)
    if (working.length === 0 || faults.wasEverHit(write.by)) return undefined
    return `${nameOf(job)} has succeeded while ${namesOf(working)} still worked`
  },
}

export const countedBeforeReleased: WriteRule<Pod> = {
  name: 'counted-before-released',
  statement: 'A pod that has succeeded keeps its finalizer until the status of its Job lists it',
  keptBy: ['04-controllers/workloads/job.ts#countFinished'],
  resource: 'pods',
  check(write, { history, faults }) {
    const { before: pod, after } = write
    if (write.controller !== 'job' || !pod || !after || !isTracked(pod) || isTracked(after)) return undefined
    const job = history.controllerOf<Job>(pod, 'Job')
    if (!job || !hasSucceeded(pod) || faults.isBehind(write.by)) return undefined
    // A Job that stops lets go of its pods, and an indexed one lists indexes.
    const isStopping = job.metadata.deletionTimestamp || job.spec?.suspend || job.status?.conditions?.length
    if (isStopping || job.spec?.completionMode === 'Indexed' || history.hasMissed(write, job, ({ spec }) => spec))
      return undefined
    const { succeeded = [], failed = [] } = job.status?.uncountedTerminatedPods ?? {}
    if ([...succeeded, ...failed].includes(pod.metadata.uid)) return undefined
    return `${nameOf(pod)} lost its finalizer before ${nameOf(job)} listed it, so a crash would lose its success`
  },
}

export const parallelism: WriteRule<Pod> = {
  name: 'parallelism',
  statement: 'A Job runs no more pods at a time than its parallelism and its completions allow',
  exception: 'A request that is repeated, or whose answer is lost, can create a pod too many.',
  keptBy: ['04-controllers/workloads/job.ts#podsWanted'],
  resource: 'pods',
  check(write, { history, faults }) {
    if (write.before || write.controller !== 'job' || faults.isUnreliable(write.by)) return undefined
    const job = history.controllerOf<Job>(write.after!, 'Job')
    if (!job || history.hasMissed(write, job, ({ spec }) => spec)) return undefined
    const { parallelism = 1, completions, suspend } = job.spec!
    const { succeeded = 0 } = job.status ?? {}
    // Without completions, the first success says that the queue of work is empty.
    const left = completions === undefined ? (succeeded > 0 ? 0 : parallelism) : completions - succeeded
    const limit = suspend ? 0 : Math.min(parallelism, left)
    const active = history.controlledBy<Pod>(job, 'Pod').filter(isActive)
    return active.length > limit ? `${nameOf(job)} may run ${limit} pods, and runs ${namesOf(active)}` : undefined
  },
}

export const jobsEnd: EndRule = {
  name: 'jobs-end',
  statement:
    'A Job ends unless it is suspended or a pod waits; then its pods are released, and a CronJob keeps only its history',
  keptBy: [
    '04-controllers/workloads/job.ts#podsWanted',
    '04-controllers/workloads/job.ts#jobVerdict',
    '04-controllers/workloads/job.ts#countFinished',
  ],
  *check({ cluster, history }) {
    for (const job of cluster.list<Job>(resources.jobs)) {
      const active = history.controlledBy<Pod>(job, 'Pod').filter(isActive)
      if (isOver(job) || job.spec?.suspend || job.spec?.parallelism === 0) {
        if (active.length > 0 && (isOver(job) || job.spec?.suspend || job.spec?.completions !== undefined))
          yield problem(job, `has stopped, and still runs ${namesOf(active)}`)
      } else if (active.length === 0 || active.some(({ spec }) => spec?.nodeName)) {
        yield problem(job, `does not end: ${job.status?.succeeded ?? 0} pods have succeeded, and ${active.length} run`)
      }
    }
    for (const pod of cluster.list<Pod>(resources.pods).filter(isFinished)) {
      if (isTracked(pod)) yield problem(pod, 'is never counted')
    }
    for (const cronJob of cluster.list<CronJob>(resources.cronJobs)) {
      const kept = history.controlledBy<Job>(cronJob, 'Job').filter((job) => has(job, 'Complete')).length
      const limit = cronJob.spec?.successfulJobsHistoryLimit ?? 3
      if (kept > limit) yield problem(cronJob, `keeps ${kept} complete Jobs, and its limit is ${limit}`)
    }
  },
}
