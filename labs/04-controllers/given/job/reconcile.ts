/**
 * One look at a Job: count its pods, decide whether it ends, start or stop pods, write the status. Given; the decisions in
 * it are written in step 4.11.
 *
 * Guarantee: a finished pod loses its finalizer only after the status has named it. It is counted in the next look, so the
 * controller may stop after any write.
 *
 * Source: kubernetes `pkg/controller/job/job_controller.go` (syncJob).
 */
import { claim, claimPatches } from '#controllers/claims.ts'
import { podsToDelete } from '#controllers/replicaset/ranking.ts'
import { countFinished, type JobCounts, jobVerdict, podsWanted } from '#controllers/workloads/job.ts'
import type { Job, Pod, Stored } from '#kit/api/objects.ts'
import type { Decision } from '#kit/contracts/controllers.ts'
import { isActive, isFinished, isReady } from '../pods.ts'
import { createPods, deletePods, together } from '../writes.ts'
import { type ConditionWords, endOf, isJobOver, isManagedElsewhere, withCondition } from './conditions.ts'
import { matchFailurePolicy } from './failure-policy.ts'
import { failedIndexes, failureCounts, hasLimitPerIndex, podsToReplace, waitOfIndexMs } from './index-failures.ts'
import { completedIndexes, indexOf, isIndexed, matchSuccessPolicy, nextIndexes, surplusPods } from './indexes.ts'
import { isLost, isTracked, jobPod, releasePod } from './pods.ts'
import { startTimeOf, suspension, updateJobStatus } from './status.ts'

/** Upstream: MaxPodCreateDeletePerSync. */
const MAX_AT_ONCE = 500

export interface JobWorld {
  readonly job: Stored<Job>
  /** All pods of the namespace. */
  readonly pods: readonly Stored<Pod>[]
  /** After a failure, new pods have to wait so long. */
  readonly backoffMs: number
  readonly nowMs: number
}

export function reconcileJob({ job, pods, backoffMs, nowMs }: JobWorld): Decision {
  if (isJobOver(job) || isManagedElsewhere(job)) return { actions: [] }
  const claims = claim(job, job.spec?.selector, pods)
  const adoption = claimPatches('pods', job, claims)
  const tracked = claims.claimed.filter(isTracked)
  if (job.metadata.deletionTimestamp) return { actions: [...adoption, ...together(tracked.map(releasePod))] }

  const active = claims.claimed.filter(isActive)
  const done = completedIndexes(job, claims.claimed)
  const { succeeded, failed } = totals(job, claims.claimed, done)
  const wanted = podsWanted(job, active.length, succeeded)
  const counts = { active: Math.min(active.length, wanted), succeeded, failed }
  const failedOnes = failedIndexes(job, claims.claimed)
  // The deadline of a Job that is resumed counts from now.
  const started = { ...job, status: { ...job.status, startTime: startTimeOf(job, nowMs) } }
  const end = endOf(job) ?? decideEnd(started, claims.claimed, counts, { completed: done, failed: failedOnes }, nowMs)

  const stopping = claims.claimed.filter((pod) => pod.metadata.deletionTimestamp && !isFinished(pod))
  const stillThere = job.spec?.podReplacementPolicy === 'Failed' ? stopping : []
  const missing = end ? 0 : wanted - active.length - stillThere.length
  const settled = [...done, ...failedOnes, ...[...active, ...stillThere].map(indexOf)]
  const toReplace = podsToReplace(job, end ? [] : claims.claimed, settled)
  const next = newPods({ job, settled, toReplace, backoffMs, nowMs }, Math.min(missing, MAX_AT_ONCE))
  const surplus = end ? active : surplusPods(job, active)
  const needed = active.filter((pod) => !surplus.includes(pod))
  const tooMany = Math.max(0, Math.min(needed.length - counts.active, MAX_AT_ONCE))
  const excess = [...surplus, ...podsToDelete(needed, tooMany)]
  // We compare by name, because `podsToDelete` may return copies of the pods.
  const leaving = new Set(excess.map((pod) => pod.metadata.name))
  const remaining = active.filter((pod) => !leaving.has(pod.metadata.name))

  // If the Job fails, each pod that has not succeeded counts as failed from now on.
  const conditions = end ? withCondition(job.status?.conditions ?? [], end, nowMs) : suspension(job, nowMs)
  const ending = { ...job, status: { ...job.status, conditions: [...conditions] } }
  const isReplaced = (pod: Stored<Pod>) => toReplace.get(indexOf(pod)) !== pod
  const progress = {
    conditions,
    finished: countFinished(ending, claims.claimed.filter(isReplaced)),
    completedIndexes: done,
    failedIndexes: hasLimitPerIndex(job) ? failedOnes : undefined,
    active: remaining.length + next.pods.length,
    ready: remaining.filter(isReady).length,
    terminating: stopping.length + excess.length,
  }
  const counted = tracked.filter((pod) => end || ((isFinished(pod) || isLost(job, pod)) && isReplaced(pod)))
  const requeueAfterMs = end ? undefined : nextLookMs(started, next.waitMs, nowMs)
  return {
    actions: [
      ...adoption,
      ...createPods(job, next.pods),
      // Pods that are only too many do not count as failed: they leave the books before they are deleted.
      ...(end ? [] : together(excess.map(releasePod))),
      ...deletePods(job, excess),
      ...updateJobStatus(job, progress, nowMs),
      ...together(counted.map(releasePod)),
    ],
    ...(requeueAfterMs !== undefined && { requeueAfterMs }),
  }
}

/** All finished pods, whether they are counted already or not. */
function totals(job: Job, pods: readonly Stored<Pod>[], done: readonly number[]) {
  const { succeeded, failed, uncounted } = countFinished(job, pods)
  return {
    succeeded: isIndexed(job) ? done.length : succeeded + uncounted.succeeded.length,
    failed: failed + uncounted.failed.length,
  }
}

interface NextPods extends Pick<JobWorld, 'job' | 'backoffMs' | 'nowMs'> {
  /** Indexes that need no new pod. */
  readonly settled: readonly number[]
  /** The last failed pod of each index that has retries of its own. */
  readonly toReplace: ReadonlyMap<number, Stored<Pod>>
}

/** The pods to create now, and the time after which the next one may be created; 0 if none has to wait. */
function newPods({ job, settled, toReplace, backoffMs, nowMs }: NextPods, count: number) {
  if (!isIndexed(job)) {
    const pods = Array.from({ length: backoffMs > 0 ? 0 : Math.max(0, count) }, () => jobPod(job))
    return { pods, waitMs: count > 0 ? backoffMs : 0 }
  }
  const next = nextIndexes(job, settled, count).map((index) => {
    const replaced = toReplace.get(index)
    if (!hasLimitPerIndex(job)) return { index, waitMs: backoffMs, counts: {} }
    return { index, waitMs: replaced ? waitOfIndexMs(replaced, nowMs) : 0, counts: failureCounts(job, replaced) }
  })
  const waits = next.map(({ waitMs }) => waitMs).filter((waitMs) => waitMs > 0)
  const pods = next.filter(({ waitMs }) => waitMs === 0).map(({ index, counts }) => jobPod(job, index, counts))
  return { pods, waitMs: waits.length > 0 ? Math.min(...waits) : 0 }
}

/** Nothing happens when a back-off or a deadline ends, so the controller must look at the clock. */
function nextLookMs({ spec, status }: Job, backoffMs: number, nowMs: number): number | undefined {
  const waits = backoffMs > 0 ? [backoffMs] : []
  if (spec?.activeDeadlineSeconds !== undefined && !spec.suspend) {
    const startMs = status?.startTime ? Date.parse(status.startTime) : nowMs
    waits.push(Math.max(0, startMs + spec.activeDeadlineSeconds * 1000 - nowMs))
  }
  return waits.length > 0 ? Math.min(...waits) : undefined
}

/**
 * Whether and why a Job ends: the learner's verdict, and the policies that can end it earlier. Source: kubernetes
 * `pkg/controller/job/job_controller.go` (syncJob).
 *
 * The first of the two conditions by which the Job ends; undefined while it is running.
 */
function decideEnd(
  job: Job,
  pods: readonly Pod[],
  counts: JobCounts,
  indexes: { readonly completed: readonly number[]; readonly failed: readonly number[] },
  nowMs: number,
): ConditionWords | undefined {
  const lost = pods.filter((pod) => isLost(job, pod)).map((pod) => matchFailurePolicy(job, pod))
  const fatal = lost.find((match) => match?.action === 'FailJob')
  if (fatal) return failure('PodFailurePolicy', fatal.message)

  const verdict = jobVerdict(job, counts, nowMs)
  if (verdict === 'BackoffLimitExceeded' || hasTooManyRestarts(job, pods)) {
    return failure('BackoffLimitExceeded', 'Job has reached the specified backoff limit')
  }
  if (verdict === 'DeadlineExceeded') return failure(verdict, 'Job was active longer than specified deadline')
  const { maxFailedIndexes = Number.POSITIVE_INFINITY, completions = 0 } = job.spec ?? {}
  const { completed, failed } = indexes
  if (failed.length > maxFailedIndexes) {
    return failure('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes')
  }
  if (failed.length > 0 && failed.length + completed.length >= completions) {
    return failure('FailedIndexes', 'Job has failed indexes')
  }
  const enough = matchSuccessPolicy(job, completed)
  if (enough) return success('SuccessPolicy', enough)
  return verdict && success('CompletionsReached', 'Reached expected number of succeeded pods')
}

const failure = (reason: string, message: string) => ({ type: 'FailureTarget', status: 'True', reason, message })
const success = (reason: string, message: string) => ({ type: 'SuccessCriteriaMet', status: 'True', reason, message })

/** With the restart policy OnFailure, a failed container is restarted in its pod, and these restarts count, too. */
function hasTooManyRestarts({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec?.template.spec?.restartPolicy !== 'OnFailure') return false
  const restarts = pods
    .filter(({ status }) => status?.phase === 'Running' || status?.phase === 'Pending')
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .reduce((sum, { restartCount }) => sum + restartCount, 0)
  return restarts > 0 && restarts >= (spec.backoffLimit ?? 6)
}
