/** Stage 5: a pod that is slow or broken holds up nothing else. */
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { whyNotUnready, whyReadyTooEarly } from './checks.ts'
import { LIFECYCLE, WORKERS } from './sources.ts'
import { type DefineScene, REACTION_MS } from './world.ts'

export function workerScenes(scene: DefineScene): Scene[] {
  return [
    scene('an image that is missing does not stop the others', WORKERS, {
      scenario: 'The image of the first pod cannot be pulled: createContainer fails each time.',
      rule: 'A failure with one pod never stops the others. That pod stays Pending.',
      async play(world, judge) {
        const broken = world.addPod('broken', ['missing'])
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
        await judge.run(10_000)
        await world.unready(broken, 'Pending')
        world.delete(resources.pods, 'broken', { gracePeriodSeconds: 30 })
        await world.gone(broken)
      },
    }),
    scene('a pod is Pending until all its containers exist', LIFECYCLE, {
      scenario: 'A pod has two containers. The image of the second one cannot be pulled. Another pod has no fault.',
      rule: 'A pod is Pending, and not Ready, while one of its containers has never been created. Nor is that container ready.',
      async play(world, judge) {
        const pod = world.addPod('web', ['demo', 'missing'])
        const other = world.addPod('db')
        world.start()
        judge.always(() => whyNotUnready(world, pod, 'Pending') ?? whyReadyTooEarly(world, pod))
        await judge.run(REACTION_MS)
        await world.running([other])
      },
    }),
    scene('a call of the runtime that fails is made again', WORKERS, {
      scenario:
        'Three pods run, and are deleted, one after the other. For the first, startContainer fails once. For the ' +
        'second, stopContainer does, and for the third, removeSandbox.',
      rule: 'Any call can fail. Do not go on as if it had worked: the next pass makes it again.',
      async play(world) {
        world.start()
        for (const [at, failing] of ['startContainer', 'stopContainer', 'removeSandbox'].entries()) {
          world.runtime.beforeCall = (call) => {
            if (call !== failing) return
            world.runtime.beforeCall = () => {}
            throw new Error('the runtime does not answer')
          }
          const pod = world.addPod(`web-${at + 1}`)
          await world.runningAgain(pod)
          world.deletePod(pod, 60)
          await world.gone(pod, 60_000)
        }
      },
    }),
    scene('pods do not wait for each other', WORKERS, {
      scenario:
        'One pod needs a minute to pull its image, and one needs a minute to end. Meanwhile, a third pod is ' +
        'created.',
      rule: 'Each pod has a worker of its own, and only one at a time. Heartbeats wait for no pod.',
      async play(world, judge) {
        const old = world.addPod('old', ['stubborn'])
        world.start()
        world.expectHeartbeats()
        await world.running([old])
        world.delete(resources.pods, 'old', { gracePeriodSeconds: 60 })
        const large = world.addPod('large', ['large'])
        await judge.run(5_000)
        await world.running([world.addPod('web')])
        await world.running([large], 60_000 + REACTION_MS)
        await world.gone(old)
      },
    }),
  ]
}
