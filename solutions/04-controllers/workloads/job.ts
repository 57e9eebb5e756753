/**
 * A Job runs pods until enough of them have succeeded. Other controllers compare two numbers again and again; a Job
 * must also remember, because its finished pods may be deleted at any time.
 *
 * Guarantee: each finished pod is counted exactly once, even if the controller or the pod disappears in the middle.
 *
 * Source: kubernetes `pkg/controller/job/job_controller.go` (trackJobStatusAndRemoveFinalizers, manageJob), KEP-2307.
 */
import { hasFailed, hasSucceeded, isTracked } from '#controllers/given/job/pods.ts'
import type { Job, Pod, Stored } from '#kit/api/objects.ts'

/** The finished pods of a Job. */
export interface FinishedPods {
  /** These numbers go into `status.succeeded` and `status.failed`. They never shrink. */
  readonly succeeded: number
  readonly failed: number
  /** The uids of finished pods that are not in the numbers yet. They go into `status.uncountedTerminatedPods`. */
  readonly uncounted: { readonly succeeded: readonly string[]; readonly failed: readonly string[] }
}

/**
 * Counts the finished pods for the Job's next status. Each finished pod must count exactly once, in this call and in
 * every later one: either its uid is in a list of `uncounted`, or it is part of the number `succeeded` or `failed`.
 * A Job may have 100,000 pods, so keep the lists short: move a pod from its list to the number as soon as that is safe.
 *
 * The caller writes your result into the status. Afterwards it removes the finalizer from the pods in your lists, with
 * one write for each pod. Expect all of this:
 *
 * - The controller crashes between two writes. The next one knows only `job` and `pods`.
 * - Each pod begins with the finalizer. A pod without it may disappear at once, or stay for days.
 * - A pod may count as failed (`hasFailed`) in one call and as succeeded (`hasSucceeded`) in the next.
 *   The result that was written into the status counts.
 *
 * Example: the status says `succeeded: 4`, and now a fifth pod succeeds. From this call on, `succeeded` plus the length
 * of `uncounted.succeeded` is 5. In the end, `succeeded` is 5 and the list is empty.
 *
 * Given to use: `isTracked` (the pod has the finalizer), `hasSucceeded` and `hasFailed`, all in
 * #controllers/given/job/pods.ts.
 *
 * @lab 4.11 Count each finished pod once
 */
export function countFinished(job: Job, pods: readonly Stored<Pod>[]): FinishedPods {
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: listed } = job.status ?? {}
  const tracked = new Map(pods.filter(isTracked).map((pod) => [pod.metadata.uid, pod]))
  const known = new Set([...(listed?.succeeded ?? []), ...(listed?.failed ?? [])])

  // Counting has three writes: the uid enters the list; the pod loses its finalizer; the uid leaves the list, and in
  // the same write the number grows. A pod without the finalizer that is not listed was counted before.
  const count = (before: number, uids: readonly string[] = [], holds: (pod: Stored<Pod>) => boolean) => {
    const waiting = uids.filter((uid) => tracked.has(uid))
    const found = [...tracked.values()].filter((pod) => holds(pod) && !known.has(pod.metadata.uid))
    return {
      number: before + uids.length - waiting.length,
      uncounted: [...waiting, ...found.map(({ metadata }) => metadata.uid)],
    }
  }
  const successes = count(succeeded, listed?.succeeded, hasSucceeded)
  const failures = count(failed, listed?.failed, (pod) => hasFailed(job, pod))
  return {
    succeeded: successes.number,
    failed: failures.number,
    uncounted: { succeeded: successes.uncounted, failed: failures.uncounted },
  }
}

/**
 * How many pods should be active now. The caller creates or deletes pods to reach this number. A Job runs `parallelism`
 * pods at a time (1 if it is missing), unless that would waste work. There are two kinds of Jobs:
 *
 * - With `completions`, the Job needs that many successes. Even if all active pods succeed, it must not get more.
 * - Without `completions`, the pods share a queue of work, and a pod succeeds when it finds the queue empty. From then
 *   on, a new pod would find nothing to do, and a deleted pod would lose the item that it works on.
 *
 * A Job with `suspend` wants no pods at all, whatever work is lost.
 *
 * @param active pods that are active now: neither finished nor being deleted
 * @param succeeded pods that have succeeded, counted or not
 *
 * @lab 4.11 Decide how many pods to run
 */
export function podsWanted(job: Job, active: number, succeeded: number): number {
  const { suspend, completions, parallelism = 1 } = job.spec ?? {}
  if (suspend) return 0
  if (completions === undefined) return succeeded > 0 ? active : parallelism
  return Math.max(0, Math.min(parallelism, completions - succeeded))
}

/** Pods of a Job. Finished pods are included whether they are counted already or not. */
export interface JobCounts {
  readonly active: number
  readonly succeeded: number
  readonly failed: number
}

export type JobVerdict = 'Complete' | 'BackoffLimitExceeded' | 'DeadlineExceeded'

/**
 * Whether the Job has ended, and how; undefined while it goes on. A Job fails when more of its pods have failed than
 * `backoffLimit` allows (6 if it is missing), or when `activeDeadlineSeconds` have passed since `status.startTime`; a Job
 * with `suspend` has no deadline. It is complete when `completions` pods have succeeded (1 if it is missing) and no pod works
 * any more. Failures are checked first, in this order.
 *
 * @written 4.11 Decide whether the Job has ended
 */
export function jobVerdict(job: Job, counts: JobCounts, nowMs: number): JobVerdict | undefined {
  const { backoffLimit = 6, activeDeadlineSeconds, completions = 1, suspend } = job.spec ?? {}
  if (counts.failed > backoffLimit) return 'BackoffLimitExceeded'
  const startTime = job.status?.startTime
  if (!suspend && startTime && activeDeadlineSeconds !== undefined) {
    if (nowMs - Date.parse(startTime) >= activeDeadlineSeconds * 1000) return 'DeadlineExceeded'
  }
  return counts.active === 0 && counts.succeeded >= completions ? 'Complete' : undefined
}
