/** The shell around `reconcileCronJob`: gathers its world from the caches. Given. */
import { controllerOf, objectKey } from '#kit/api/objects.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'
import { reconcileCronJob } from './reconcile.ts'

export function startCronJobController(context: ControllerContext): Controller {
  const [cronJobs, jobs] = context.informers.all('cronJobs', 'jobs')

  const controller = createController(context, 'cronjob-controller', [cronJobs, jobs], async (key) => {
    const cronJob = cronJobs.get(key)
    if (!cronJob) return undefined
    return reconcileCronJob({
      cronJob,
      jobs: jobs.byIndex('byOwner', cronJob.metadata.uid),
      nowMs: context.clock.now(),
    })
  })

  cronJobs.subscribe(({ object }) => controller.loop.enqueue(objectKey(object)))
  jobs.subscribe(({ object }) => {
    const owner = controllerOf(object)
    if (owner?.kind === 'CronJob') controller.loop.enqueue(`${object.metadata.namespace}/${owner.name}`)
  })
  return controller
}
