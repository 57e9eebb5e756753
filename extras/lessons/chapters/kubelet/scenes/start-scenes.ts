/** Scenes of the lessons in which containers are started, once each. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { LIFECYCLE, SYNC } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import {
  type DefineScene,
  EARLY_RESTART_MS,
  type KubeletWorld,
  REACTION_MS,
} from '../../../../../labs/05-kubelet/tests/small/world.ts'
import { crashAfterCreation, crashOnce, entryOf, removeContainers, started, startWith } from './moves.ts'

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
      scenario: 'A pod with two containers runs. Somebody removes one from the runtime, then the other, then both.',
      rule: 'Compare container by container. One that is missing is started in the sandbox that the pod has.',
      async play(world, judge) {
        const pod = world.addPod('web', ['demo', 'demo'])
        await startWith(world, pod)
        for (const names of [['side-1'], ['main'], ['main', 'side-1']]) {
          await judge.run(2_000)
          for (const name of names) removeContainers(world, name)
          await started(world, pod)
        }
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
      scenario: 'A pod has two containers. The second one exits with the code 0, and later with 137.',
      rule: 'Each container is restarted by itself. A server that ends without an error is needed again, too.',
      async play(world, judge) {
        const pod = world.addPod('web', ['demo', 'demo'])
        await startWith(world, pod)
        await judge.run(2_000)
        for (const exitCode of [0, 137]) {
          world.exit(pod, exitCode, 'side-1')
          await started(world, pod, EARLY_RESTART_MS)
        }
      },
    }),
    scene('a container that was only created is started', SYNC, {
      scenario: 'Your kubelet creates a container, and is killed before it can start it.',
      rule: 'The next kubelet starts that very container. Another one would count as a restart, though nothing has run.',
      async play(world) {
        const pod = world.addPod('web')
        world.start()
        await expectFinishedStart(world, pod)
      },
    }),
    scene('a restart can be half done, too', SYNC, {
      scenario: 'The second container of a pod exits. Your kubelet creates a new one, and is killed before its start.',
      rule: 'Look at the newest container of each name. If it is only created, start it.',
      async play(world) {
        const pod = world.addPod('web', ['demo', 'demo'])
        await startWith(world, pod)
        world.exit(pod, 1, 'side-1')
        await expectFinishedStart(world, pod)
      },
    }),
    scene('a half-done start that fails is reported', SYNC, {
      scenario: 'Your kubelet is killed before it can start a container. From then on, startContainer throws.',
      rule: 'Catch the error of each start, so that the status is still written.',
      async play(world, judge) {
        const pod = world.addPod('web')
        crashAfterCreation(world, pod)
        world.runtime.beforeCall = (call) => {
          if (call === 'startContainer') throw new Error('the program cannot be started')
        }
        world.start()
        const message = 'The container "main" cannot be started, and the status does not say that it is waiting.'
        const silent = about(pod.metadata.uid, message)
        await judge.eventually(() => (entryOf(world, pod)?.state?.waiting ? undefined : silent), REACTION_MS)
      },
    }),
  ]
}

/** Kills the kubelet after it has created a container. The next one must start that container, and create no other. */
async function expectFinishedStart(world: KubeletWorld, pod: Stored<Pod>): Promise<void> {
  const createdIds = new Set<string>()
  crashAfterCreation(world, pod)
  world.judge.always(() => {
    for (const { id, state } of world.runtime.containersOf(pod.metadata.uid))
      if (state === 'created') createdIds.add(id)
    const message = 'You have created a second container. The first one only needed to be started.'
    return createdIds.size > 1 ? world.aboutSandboxOf(pod, message) : undefined
  })
  await started(world, pod)
  await world.judge.run(1_000)
}
