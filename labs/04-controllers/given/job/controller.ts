/** The shell around `reconcileJob`: gathers its world from the caches and says which change concerns which Job. Given. */
import { Expectations } from '#controllers/replicaset/expectations.ts'
import { controllerOf, type Job, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { otherConcernedOwners } from '../framework/concerned-owners.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { observeExpectedWrites, performExpecting, requeueWhileExpecting } from '../framework/expected-writes.ts'
import { isFinished } from '../pods.ts'
import { PodFailureBackoff } from './backoff.ts'
import { isTracked } from './pods.ts'
import { reconcileJob } from './reconcile.ts'

/** News of pods wait so long, so that the pods that end together make one write. Upstream: syncJobBatchPeriod. */
const BATCH_MS = 1_000
/** When the cache does not show the last status write yet. */
const CATCH_UP_MS = 10

export function startJobController(context: ControllerContext): Controller {
  const { clock, informers } = context
  const [jobs, pods] = informers.all('jobs', 'pods')
  const expectations = new Expectations()
  const backoff = new PodFailureBackoff()
  /** The version of each Job on which its last status write was based. While the cache shows it, the counts are old. */
  const replaced = new Map<string, string>()

  const controller = createController(context, 'job-controller', [jobs, pods], async (key, executor) => {
    const job = jobs.get(key)
    if (!job) {
      backoff.forget(key)
      replaced.delete(key)
      return undefined
    }
    if (replaced.get(key) === job.metadata.resourceVersion) return { actions: [], requeueAfterMs: CATCH_UP_MS }
    const nowMs = clock.now()
    if (!expectations.met(key, nowMs)) return { actions: [], requeueAfterMs: requeueWhileExpecting(false) }
    const { actions, requeueAfterMs } = reconcileJob({
      job,
      pods: pods.byIndex('byNamespace', job.metadata.namespace ?? ''),
      backoffMs: backoff.remainingMs(key, nowMs),
      nowMs,
    })
    await performExpecting({ expectations, executor, clock }, key, actions)
    if (actions.some((action) => action.do === 'update')) replaced.set(key, job.metadata.resourceVersion)
    return { actions: [], requeueAfterMs: requeueWhileExpecting(expectations.met(key, nowMs), requeueAfterMs) }
  })
  const { enqueue, enqueueAfter } = controller.loop

  observeExpectedWrites(expectations, 'Job', jobs, pods)
  jobs.subscribe((delta) => {
    const isNewWish = delta.type !== 'updated' || generation(delta.previous) !== generation(delta.object)
    if (isNewWish) enqueue(objectKey(delta.object))
    else enqueueAfter(objectKey(delta.object), BATCH_MS)
  })
  pods.subscribe((delta) => {
    const pod = delta.object
    for (const key of otherConcernedOwners(delta, 'Job', jobs)) enqueueAfter(key, BATCH_MS)
    const owner = controllerOf(pod)
    if (owner?.kind !== 'Job') return
    const key = `${pod.metadata.namespace}/${owner.name}`
    const previous = delta.type === 'updated' ? delta.previous : undefined
    const job = jobs.get(key)
    const endsNow = delta.type !== 'deleted' && hasEnded(job, pod) && !(previous && hasEnded(job, previous))
    if (endsNow && isTracked(pod)) backoff.podEnded(key, pod, clock.now())
    // A pod without its finalizer is ready to be counted.
    if (previous && isTracked(previous) && !isTracked(pod)) enqueue(key)
    else enqueueAfter(key, BATCH_MS)
  })
  return controller
}

const generation = ({ metadata }: Stored<Job>) => metadata.generation

/** A terminating pod counts as ended, unless its Job waits for the real end. */
function hasEnded(job: Job | undefined, pod: Pod): boolean {
  if (isFinished(pod)) return true
  return pod.metadata?.deletionTimestamp !== undefined && job?.spec?.podReplacementPolicy !== 'Failed'
}
