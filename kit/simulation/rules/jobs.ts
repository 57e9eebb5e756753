/** Rules for Jobs: each pod is counted once, and each Job ends when its counts say so. */
import type { CronJob, Job, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { History } from './history.ts'
import { isActive, isFinished, isRefusedPods, namesOf, REFUSED_PODS } from './pod-state.ts'
import {
  type EndRule,
  type Evidence,
  EXCUSED,
  nameOf,
  problem,
  type RuleVerdict,
  type WriteOf,
  type WriteRule,
} from './rule.ts'
import { expectationsOf, IMPOSSIBLE, judgeByViews, type View } from './views.ts'

const EXTRA_POD = 'A request that is repeated, or whose answer is lost, can create a pod too many.'
const DEFAULT_BACKOFF_LIMIT = 6
const DEFAULT_HISTORY_LIMIT = 3
const DEADLINE_SLACK_MS = 2_000

const has = (job: Job | undefined, condition: string) =>
  job?.status?.conditions?.some(({ type, status }) => type === condition && status === 'True') ?? false
export const isOver = (job: Job) => has(job, 'Complete') || has(job, 'Failed')
const isTracked = ({ metadata }: Pod) => metadata?.finalizers?.includes('batch.kubernetes.io/job-tracking') ?? false
const hasSucceeded = ({ status }: Pod) => status?.phase === 'Succeeded'

export const podsCountOnce: WriteRule<Job> = {
  name: 'pods-count-once',
  statement: 'A Job counts each pod once, and ends only when its counts say so',
  exception:
    `${EXTRA_POD} A late request can report a success after the deadline. ` +
    'An indexed Job may count a pod twice if it has listed the pod as failed, and the pod succeeds after all.',
  keptBy: ['04-controllers/workloads/job.ts#countFinished', '04-controllers/workloads/job.ts#jobVerdict'],
  resource: 'jobs',
  appliesTo: ({ after, controller }) => controller === 'job' && !!after?.status,
  check(write, evidence) {
    const job = write.after!
    const wrong = wrongCount(job, evidence.history) ?? wrongEnd(write, evidence)
    return wrong ? `${nameOf(job)} ${wrong}` : judgeSuccess(write, evidence)
  },
}

function wrongCount(job: Stored<Job>, history: History): string | undefined {
  const pods = history.everControlledBy<Pod>(job)
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: uncounted } = job.status!
  const successes = succeeded + (uncounted?.succeeded?.length ?? 0)
  const all = successes + failed + (uncounted?.failed?.length ?? 0)
  const real = pods.filter(hasSucceeded).length
  if (successes > real) return `counts ${successes} succeeded pods, and has had ${real}`
  if (all <= pods.length || all <= pods.length + podsThatMayCountTwice(job, history).length) return undefined
  return `counts ${all} finished pods, and has had ${pods.length} pods`
}

/**
 * An indexed Job completes the index of each succeeded pod that still has its finalizer, even if it has listed that pod
 * as failed before. Source: kubernetes `pkg/controller/job/indexed_job_utils.go` (calculateSucceededIndexes).
 */
function podsThatMayCountTwice(job: Stored<Job>, history: History): Stored<Pod>[] {
  if (job.spec?.completionMode !== 'Indexed') return []
  const listed = history.writesOf<Job>(job).flatMap(({ after }) => after?.status?.uncountedTerminatedPods?.failed ?? [])
  return history.everControlledBy<Pod>(job).filter((pod) => hasSucceeded(pod) && listed.includes(pod.metadata.uid))
}

function wrongEnd({ before, after, by }: WriteOf<Job>, { cluster, faults }: Evidence): string | undefined {
  const job = after!
  const { succeeded = 0, failed = 0, startTime = '', conditions } = job.status!
  const { completions = 1, successPolicy, backoffLimit = DEFAULT_BACKOFF_LIMIT, template } = job.spec!
  if (has(job, 'Complete') && !successPolicy && succeeded < completions) {
    return `is complete with ${succeeded} of ${completions} pods`
  }
  const gets = (type: string, reason: string) =>
    has(job, type) && !has(before, type) && conditions?.some((condition) => condition.reason === reason)
  // With OnFailure, the restarts of containers count, too.
  if (gets('Failed', 'BackoffLimitExceeded') && template.spec?.restartPolicy === 'Never' && failed <= backoffLimit) {
    return `gave up after ${failed} failures, with a backoffLimit of ${backoffLimit}`
  }
  // The stored time has no fractions of a second, so it is early rather than late.
  const deadlineMs = Date.parse(startTime) + (job.spec?.activeDeadlineSeconds ?? 0) * 1000
  const succeeds = has(job, 'SuccessCriteriaMet') && !has(before, 'SuccessCriteriaMet')
  const isLate = job.spec?.activeDeadlineSeconds !== undefined && cluster.clock.now() > deadlineMs + DEADLINE_SLACK_MS
  if (succeeds && isLate && !job.spec?.suspend && !faults.mayBeLate(by)) return 'has succeeded after its deadline'
  const hasTimeLeft = job.spec?.suspend || cluster.clock.now() < deadlineMs
  return gets('FailureTarget', 'DeadlineExceeded') && hasTimeLeft ? 'gave up before its deadline' : undefined
}

/** Without a successPolicy, a Job succeeds only when none of its pods works any more. */
function judgeSuccess({ before, after, by }: WriteOf<Job>, { history, faults }: Evidence): RuleVerdict {
  const job = after!
  if (has(before, 'SuccessCriteriaMet') || !has(job, 'SuccessCriteriaMet') || job.spec?.successPolicy) return undefined
  const working = history.controlledBy<Pod>(job, 'Pod').filter(isActive)
  if (working.length === 0) return undefined
  if (faults.mayMissOwnWrites(by, history.writesOf(job)[0]?.atMs)) return EXCUSED
  return `${nameOf(job)} has succeeded while ${namesOf(working)} still worked`
}

export const countedBeforeReleased: WriteRule<Pod> = {
  name: 'counted-before-released',
  statement: 'A pod that has succeeded keeps its finalizer until the status of its Job lists it',
  exception: 'A Job that stops lets go of its pods. The rule does not judge an indexed Job, which lists indexes.',
  keptBy: ['04-controllers/workloads/job.ts#countFinished'],
  resource: 'pods',
  appliesTo: ({ before, after, controller }) =>
    controller === 'job' && !!before && !!after && hasSucceeded(before) && isTracked(before) && !isTracked(after),
  check: (write, evidence) =>
    judgeByViews(write, evidence, (view) => {
      const pod = view.versionOf(write.before!)
      if (!pod) return IMPOSSIBLE
      const job = view.controllerOf<Job>(pod, 'Job')
      if (!job) return undefined
      const { succeeded = [], failed = [] } = job.status?.uncountedTerminatedPods ?? {}
      if ([...succeeded, ...failed].includes(pod.metadata.uid)) return undefined
      if (isStopping(job) || job.spec?.completionMode === 'Indexed') return EXCUSED
      return `${nameOf(pod)} lost its finalizer before ${nameOf(job)} listed it, so a crash would lose its success`
    }),
}

function isStopping(job: Stored<Job>): boolean {
  const hasVerdict = has(job, 'SuccessCriteriaMet') || has(job, 'FailureTarget') || isOver(job)
  return hasVerdict || !!job.metadata.deletionTimestamp || !!job.spec?.suspend
}

export const parallelism: WriteRule<Pod> = {
  name: 'parallelism',
  statement: 'A Job runs no more pods at a time than its parallelism and its completions allow',
  exception: EXTRA_POD,
  keptBy: ['04-controllers/workloads/job.ts#podsWanted'],
  resource: 'pods',
  appliesTo: ({ before, controller }) => !before && controller === 'job',
  check(write, evidence) {
    if (evidence.faults.mayMissOwnWrites(write.by)) return EXCUSED
    const judge = (view: View) => {
      const job = view.controllerOf<Job>(write.after, 'Job')
      if (!job) return IMPOSSIBLE
      const active = [...view.controlledBy<Pod>(job, 'Pod').filter(isActive), write.after!]
      const limit = podLimitOf(job)
      return active.length > limit ? `${nameOf(job)} may run ${limit} pods, and runs ${namesOf(active)}` : undefined
    }
    return judgeByViews(write, evidence, judge, { remembers: expectationsOf(write) })
  },
}

function podLimitOf({ spec, status }: Job): number {
  const { parallelism = 1, completions, suspend } = spec!
  const { succeeded = 0 } = status ?? {}
  if (suspend) return 0
  // Without completions, the first success says that the queue of work is empty.
  if (completions === undefined) return succeeded > 0 ? 0 : parallelism
  return Math.min(parallelism, completions - succeeded)
}

export const jobsEnd: EndRule = {
  name: 'jobs-end',
  statement:
    'A Job ends unless it is suspended or a pod waits; then its pods are released, and a CronJob keeps its limit',
  exception: `${REFUSED_PODS} The rule does not judge a Job with managedBy.`,
  keptBy: [
    '04-controllers/workloads/job.ts#podsWanted',
    '04-controllers/workloads/job.ts#jobVerdict',
    '04-controllers/workloads/job.ts#countFinished',
  ],
  *check({ cluster, history }) {
    for (const job of cluster.list<Job>(resources.jobs)) {
      if (job.spec?.managedBy || isRefusedPods(job, cluster)) continue
      const { suspend, parallelism, completions } = job.spec ?? {}
      const active = history.controlledBy<Pod>(job, 'Pod').filter(isActive)
      if (isOver(job) || suspend || (parallelism === 0 && completions !== undefined)) {
        if (active.length > 0) yield problem(job, `has stopped, and still runs ${namesOf(active)}`)
      } else if (parallelism !== 0 && (active.length === 0 || active.some(({ spec }) => spec?.nodeName))) {
        yield problem(job, `does not end: ${job.status?.succeeded ?? 0} pods have succeeded, and ${active.length} run`)
      }
    }
    for (const pod of cluster.list<Pod>(resources.pods).filter(isFinished)) {
      if (isTracked(pod)) yield problem(pod, 'is never counted')
    }
    for (const cronJob of cluster.list<CronJob>(resources.cronJobs)) {
      const kept = history.controlledBy<Job>(cronJob, 'Job').filter((job) => has(job, 'Complete')).length
      const limit = cronJob.spec?.successfulJobsHistoryLimit ?? DEFAULT_HISTORY_LIMIT
      if (kept > limit) yield problem(cronJob, `keeps ${kept} complete Jobs, and its limit is ${limit}`)
    }
  },
}
