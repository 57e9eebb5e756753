/** Scenes of the lessons in which containers are started, once each. */
import type { Scene } from '#simulation/judge/scenes.ts'
import { LIFECYCLE, SYNC } from '../../../tests/small/sources.ts'
import { type DefineScene, REACTION_MS } from '../../../tests/small/world.ts'
import { crashOnce, started, startWith } from './moves.ts'

export function startScenes(scene: DefineScene): Scene[] {
  return [
    scene('the containers of a pod are started', LIFECYCLE, {
      scenario: 'A pod with two containers is bound to your node.',
      rule: 'A pod gets one sandbox. Each of its containers is created in that sandbox, and then started.',
      play: (world) => startWith(world, world.addPod('web', ['demo', 'demo'])),
    }),
    scene('a new kubelet finds what runs already', LIFECYCLE, {
      scenario: 'A pod runs. Your kubelet is killed, and starts again with empty variables.',
      rule: 'Containers outlive the kubelet. Ask the runtime what runs, and do not rely on your own memory.',
      async play(world, judge) {
        await startWith(world, world.addPod('web'))
        world.crash()
        await judge.run(5_000)
      },
    }),
    scene('a container that is missing joins the others', LIFECYCLE, {
      scenario: 'A pod with two containers runs. Somebody removes the second one from the runtime.',
      rule: 'Compare container by container. One that is missing is started in the sandbox that the pod has.',
      async play(world, judge) {
        const pod = world.addPod('web', ['demo', 'demo'])
        await startWith(world, pod)
        await judge.run(2_000)
        judge.note('somebody removes the container "side-1" from the runtime')
        for (const sandbox of world.runtime.sandboxes) {
          for (const container of sandbox.containers)
            if (container.name === 'side-1') world.runtime.exit(container, 137)
          sandbox.containers = sandbox.containers.filter(({ name }) => name !== 'side-1')
        }
        await started(world, pod)
      },
    }),
    scene('a container that crashes is replaced', LIFECYCLE, {
      scenario: 'A pod runs. Then its container crashes.',
      rule: 'A restart is a new container in the same sandbox. The old one is removed after the new one was created.',
      async play(world, judge) {
        const pod = world.addPod('web')
        const { uid } = pod.metadata
        await startWith(world, pod)
        await crashOnce(world, pod)
        if (world.runsOf(uid).at(-1)?.restartCount === 0) {
          judge.fail('You have removed the old container before you created the new one. The restart count is lost.')
        }
        const leftover = 'The new container runs, but the runtime still has the old one.'
        await judge.eventually(() => (world.runtime.containersOf(uid).length > 1 ? leftover : undefined), REACTION_MS)
      },
    }),
    scene('only the container that has exited is replaced', LIFECYCLE, {
      scenario: 'A pod has two containers. The second one exits with the code 0.',
      rule: 'Each container is restarted by itself. A server that ends without an error is needed again, too.',
      async play(world, judge) {
        const pod = world.addPod('web', ['demo', 'demo'])
        await startWith(world, pod)
        await judge.run(2_000)
        world.exit(pod, 0, 'side-1')
        await started(world, pod)
      },
    }),
    scene('a container that was only created is started', SYNC, {
      scenario: 'Your kubelet creates a container, and is killed before it can start it.',
      rule: 'The next kubelet starts that very container. Another one would count as a restart, though nothing has run.',
      async play(world, judge) {
        const pod = world.addPod('web')
        const containers = () => world.runtime.containersOf(pod.metadata.uid)
        world.runtime.onChange = () => {
          if (containers().length === 0) return
          world.runtime.onChange = () => {}
          world.crash()
        }
        judge.always(() => {
          if (containers().every(({ restartCount }) => restartCount === 0)) return undefined
          return 'You have created a second container. The first one has never run, and only needs to be started.'
        })
        await startWith(world, pod)
      },
    }),
  ]
}
