/**
 * Takes the finalizer from pods that no Job counts any more: their Job is gone, has ended, or was orphaned. They could
 * never disappear otherwise. Given. Source: kubernetes `pkg/controller/job/job_controller.go` (syncOrphanPod).
 */
import { controllerOf, type Job, objectKey, type Pod, type Stored } from '#kit/api/objects.ts'
import { matchesLabelSelector } from '#kit/api/selectors.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { isJobOver, isManagedElsewhere } from './conditions.ts'
import { isTracked, releasePod } from './pods.ts'

export function startJobOrphanController(context: ControllerContext): Controller {
  const [jobs, pods] = context.informers.all('jobs', 'pods')

  const controller = createController(context, 'job-controller', [jobs, pods], async (key) => {
    const pod = pods.get(key)
    if (!pod || !isTracked(pod)) return undefined
    const owner = controllerOf(pod)
    // The Job that adopts this pod must still count it.
    if (!owner && !pod.metadata.deletionTimestamp && hasAdopter(pod)) return undefined
    const job = owner?.kind === 'Job' ? jobs.get(`${pod.metadata.namespace}/${owner.name}`) : undefined
    if (job && isManagedElsewhere(job)) return undefined
    return !job || job.metadata.uid !== owner?.uid || isJobOver(job) ? [releasePod(pod)] : undefined
  })

  function hasAdopter({ metadata: { namespace = '', labels } }: Stored<Pod>): boolean {
    const mayAdopt = (job: Stored<Job>) =>
      !job.metadata.deletionTimestamp && !isJobOver(job) && !isManagedElsewhere(job)
    return jobs
      .byIndex('byNamespace', namespace)
      .some((job) => mayAdopt(job) && matchesLabelSelector(job.spec?.selector, labels))
  }

  pods.subscribe(({ object }) => {
    if (isTracked(object)) controller.loop.enqueue(objectKey(object))
  })
  jobs.subscribe(({ type, object }) => {
    if (type !== 'deleted' && !isJobOver(object)) return
    for (const pod of pods.byIndex('byOwner', object.metadata.uid)) controller.loop.enqueue(objectKey(pod))
    // These may have been waiting for this Job to adopt them.
    for (const pod of pods.byIndex('byNamespace', object.metadata.namespace ?? '')) {
      if (isTracked(pod) && !controllerOf(pod)) controller.loop.enqueue(objectKey(pod))
    }
  })
  return controller
}
