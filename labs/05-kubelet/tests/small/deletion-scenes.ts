/** Stage 4: pods are deleted, gracefully or by force. */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { CLEANUP, TERMINATION } from './sources.ts'
import { DEFAULT_GRACE_MS, type DefineScene, REACTION_MS } from './world.ts'

export function deletionScenes(scene: DefineScene): Scene[] {
  return [
    scene('a deleted pod ends gracefully, and its object goes last', TERMINATION, {
      scenario:
        'A pod is deleted with a grace period of 12 seconds. One container ends 3 seconds after SIGTERM, and one ' +
        'ignores it.',
      rule:
        'A pod with a deletionTimestamp: stop its containers with its deletionGracePeriodSeconds, remove its ' +
        'sandbox, and then delete the object with gracePeriodSeconds: 0.',
      async play(world) {
        const pod = world.addPod('web', ['demo', 'stubborn'])
        world.start()
        await world.running([pod])
        world.delete(resources.pods, 'web', { gracePeriodSeconds: 12 })
        await world.gone(pod, 12_000)
      },
    }),
    scene('the containers of a pod share its grace period', TERMINATION, {
      scenario: 'A pod is deleted with a grace period of 60 seconds. Both its containers ignore SIGTERM.',
      rule:
        'The grace period is the time for the whole pod. So stop all its containers together, not one after the ' +
        'other.',
      async play(world, judge) {
        const pod = world.addPod('web', ['stubborn', 'stubborn'])
        world.start()
        await world.running([pod])
        world.deletePod(pod, 60)
        await judge.eventually(() => {
          const late = world.runtime.containersOf(pod.metadata.uid).find(({ state }) => state === 'running')
          return late && `The grace period of 60 seconds is over, and the container "${late.name}" still runs.`
        }, 60_000 + REACTION_MS)
      },
    }),
    scene('a grace period of 0 is a grace period', TERMINATION, {
      scenario: 'A pod is deleted with a grace period of 0. Its object stays, because it has a finalizer.',
      rule: 'While a pod exists, its containers get its grace period.',
      async play(world, judge) {
        const pod = world.addPod('web', ['stubborn'])
        world.change<Pod>(resources.pods, 'web', ({ metadata }) =>
          Object.assign(metadata, { finalizers: ['a.io/keep'] }),
        )
        world.start()
        await world.running([pod])
        world.deletePod(pod, 0)
        await judge.eventually(() => {
          const late = world.runtime.containersOf(pod.metadata.uid).find(({ state }) => state === 'running')
          return late && `The pod is being deleted, and the container "${late.name}" still runs.`
        }, REACTION_MS)
      },
    }),
    scene('nothing stays of a pod that is removed by force', CLEANUP, {
      scenario: 'A pod runs. A user removes its object at once, without a grace period.',
      rule: 'A sandbox whose pod is gone is an orphan. Look for orphans in the runtime, and remove them.',
      async play(world) {
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
        world.deletePod(pod, 0)
        await world.gone(pod, DEFAULT_GRACE_MS)
      },
    }),
    scene('a pod that has ended is cleaned up, too', TERMINATION, {
      scenario: 'A pod has Succeeded. Then a user deletes it.',
      rule: 'Nothing of a deleted pod stays, whatever its phase is.',
      async play(world) {
        const job = world.addPod('job', ['demo'], { restartPolicy: 'Never' })
        world.start()
        await world.running([job])
        world.exit(job, 0)
        await world.unready(job, 'Succeeded')
        world.deletePod(job, 30)
        await world.gone(job)
      },
    }),
    scene('a pod that has ended may still wait for its kubelet', TERMINATION, {
      scenario: 'When your kubelet starts again, a pod has the phase Succeeded, and also a deletionTimestamp.',
      rule: 'Look at the deletionTimestamp before the phase. Only the kubelet removes the object of a marked pod.',
      async play(world) {
        const job = world.addPod('job', ['demo'], { restartPolicy: 'Never' })
        world.start()
        await world.running([job])
        world.crash()
        world.exit(job, 0)
        // This API server would remove a pod at once that had Succeeded before its deletion. The small one marks it.
        world.deletePod(job, 30)
        world.change<Pod>(resources.pods, 'job', ({ status }) => Object.assign(status!, { phase: 'Succeeded' }))
        await world.gone(job, 30_000)
      },
    }),
    scene('a new pod with an old name is another pod', TERMINATION, {
      scenario:
        'A pod is being deleted. Before its container has ended, a user removes the object by force, and creates a ' +
        'new pod with the same name.',
      rule: 'A pod is identified by its uid: in the runtime, and as the precondition of your deletion.',
      async play(world, judge) {
        const old = world.addPod('web', ['stubborn'])
        world.start()
        await world.running([old])
        world.delete(resources.pods, 'web', { gracePeriodSeconds: 10 })
        await judge.run(5_000)
        world.delete(resources.pods, 'web', { gracePeriodSeconds: 0 })
        const pod = world.addPod('web')
        await world.gone(old, DEFAULT_GRACE_MS)
        await world.running([pod])
        await judge.run(5_000)
      },
    }),
  ]
}
