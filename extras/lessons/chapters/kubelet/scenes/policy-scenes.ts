/** Scenes of the lessons in which the restart policy decides, and a pod ends for good. */
import type { Scene } from '#simulation/judge/scenes.ts'
import { whyNotUnready } from '../../../../../labs/05-kubelet/tests/small/checks.ts'
import { LIFECYCLE } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import { type DefineScene, REACTION_MS } from '../../../../../labs/05-kubelet/tests/small/world.ts'
import { removeContainers, setImage, startWith, whyNotCompleted } from './moves.ts'

export function policyScenes(scene: DefineScene): Scene[] {
  return [
    scene('work that is done is not done again', LIFECYCLE, {
      scenario: 'A pod has the restartPolicy Never. Its container exits with the code 0.',
      rule: 'The container is not started again, and the pod gets the phase Succeeded.',
      async play(world, judge) {
        const pod = world.addPod('bills', ['demo'], { restartPolicy: 'Never' })
        await startWith(world, pod)
        await judge.run(3_000)
        world.exit(pod, 0)
        await world.unready(pod, 'Succeeded')
        await judge.eventually(() => whyNotCompleted(world, pod), REACTION_MS)
        await judge.run(3_000)
      },
    }),
    scene('each exit code counts for the phase', LIFECYCLE, {
      scenario: 'A pod has three containers, and the restartPolicy Never. They exit with the codes 0, 2 and 0.',
      rule: 'A pod has Succeeded only if all its exit codes are 0. Otherwise, it has Failed.',
      async play(world) {
        const pod = world.addPod('bills', ['demo', 'demo', 'demo'], { restartPolicy: 'Never' })
        await startWith(world, pod)
        world.exit(pod, 0)
        world.exit(pod, 2, 'side-1')
        world.exit(pod, 0, 'side-2')
        await world.unready(pod, 'Failed')
      },
    }),
    scene('OnFailure restarts each failure, and nothing else', LIFECYCLE, {
      scenario:
        'A pod has the restartPolicy OnFailure. One container exits with 0, and the other with 137. For a while, ' +
        'no new one can be created.',
      rule: 'Each code but 0 is a failure. A container that waits for its restart is not finished.',
      async play(world, judge) {
        const pod = world.addPod('bills', ['demo', 'demo'], { restartPolicy: 'OnFailure' })
        world.start()
        await world.running([pod])
        setImage(world, pod, 'missing')
        await judge.run(2_000)
        world.exit(pod, 0)
        world.exit(pod, 137, 'side-1')
        await judge.run(3_000)
        await world.unready(pod, 'Running')
        setImage(world, pod, 'demo')
        const waits = world.aboutSandboxOf(pod, 'The container "side-1" has failed, and is not restarted.')
        await judge.eventually(
          () => (world.runsOf(pod.metadata.uid, 'side-1').length > 1 ? undefined : waits),
          REACTION_MS,
        )
      },
    }),
    scene('a container that has never run is not finished', LIFECYCLE, {
      scenario: 'A pod has the restartPolicy Never. One container exits with 0, and the other cannot be created.',
      rule: 'A pod has ended only when all containers of its spec are finished.',
      async play(world, judge) {
        const pod = world.addPod('bills', ['demo', 'missing'], { restartPolicy: 'Never' })
        judge.always(() => whyNotUnready(world, pod, 'Pending'))
        world.start()
        await judge.run(4_000)
        world.exit(pod, 0)
        await judge.run(3_000)
      },
    }),
    scene('a pod without a restartPolicy is restarted', LIFECYCLE, {
      scenario: 'The spec of a pod has no restartPolicy. Its container exits with the code 0.',
      rule: 'The default is Always.',
      async play(world) {
        const pod = world.withoutDefaults(() => world.addPod('web', ['demo'], { restartPolicy: undefined }))
        await startWith(world, pod)
        world.exit(pod, 0)
        await world.runningAgain(pod)
      },
    }),
    scene('a pod that has ended survives a clean-up', LIFECYCLE, {
      scenario: 'A pod has Succeeded. Your kubelet is restarted. Later, somebody empties the runtime.',
      rule: 'The phases Succeeded and Failed are final, whatever the runtime remembers.',
      async play(world, judge) {
        const pod = world.addPod('bills', ['demo'], { restartPolicy: 'Never' })
        await startWith(world, pod)
        await judge.run(2_000)
        world.exit(pod, 0)
        await world.unready(pod, 'Succeeded')
        judge.always(() => whyNotUnready(world, pod, 'Succeeded'))
        world.crash()
        await judge.run(5_000)
        world.runtime.removeAll()
        await judge.run(5_000)
      },
    }),
    scene('the runtime may forget only a container', LIFECYCLE, {
      scenario:
        'A pod with the restartPolicy OnFailure has Succeeded. Its container is removed, and its sandbox stays.',
      rule: 'The phases Succeeded and Failed are final, whatever the policy is, and whatever the runtime still has.',
      async play(world, judge) {
        const pod = world.addPod('bills', ['demo'], { restartPolicy: 'OnFailure' })
        await startWith(world, pod)
        world.exit(pod, 0)
        await world.unready(pod, 'Succeeded')
        await judge.run(2_000)
        judge.always(() => whyNotUnready(world, pod, 'Succeeded'))
        removeContainers(world, 'main')
        await judge.run(3_000)
      },
    }),
  ]
}
