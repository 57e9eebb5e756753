/** Stage 3: containers exit, and the restart policy says what follows. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { whyWrongContainerStatuses } from './checks.ts'
import { LIFECYCLE } from './sources.ts'
import { type DefineScene, EARLY_RESTART_MS, type KubeletWorld, MAX_PAUSE_MS, REACTION_MS } from './world.ts'

/** Two pauses can differ by less than this only because a kubelet looks at the runtime now and then. */
const CLEAR_GROWTH_MS = 5_000

export function exitScenes(scene: DefineScene): Scene[] {
  return [
    scene('a container that exits is started again', LIFECYCLE, {
      scenario:
        'One of the two containers of a pod exits with the code 0, and later with 1. The restartPolicy is Always.',
      rule:
        'No event tells you: look at the runtime again and again. The new container runs in the same sandbox, and ' +
        'restartCount counts it.',
      async play(world) {
        const pod = world.addPod('web', ['demo', 'demo'])
        world.start()
        for (const exitCode of [0, 1]) {
          await world.runningAgain(pod)
          world.exit(pod, exitCode)
        }
        await world.runningAgain(pod)
      },
    }),
    scene('the restartPolicy decides', LIFECYCLE, {
      scenario:
        'With the policy Never, one container exits with 0, and one with 1. With OnFailure, a container exits with ' +
        '1, and then with 0.',
      rule:
        'Never restarts nothing, and OnFailure only after a code other than 0. When all containers have ended for ' +
        'good, the phase is Succeeded if all codes are 0, and otherwise Failed.',
      async play(world, judge) {
        const good = world.addPod('good', ['demo'], { restartPolicy: 'Never' })
        const bad = world.addPod('bad', ['demo'], { restartPolicy: 'Never' })
        const retried = world.addPod('retried', ['demo'], { restartPolicy: 'OnFailure' })
        world.start()
        await world.running([good, bad, retried])
        world.exit(good, 0)
        world.exit(bad, 1)
        world.exit(retried, 1)
        await world.unready(good, 'Succeeded')
        await world.unready(bad, 'Failed')
        await world.runningAgain(retried)
        world.exit(retried, 0)
        await world.unready(retried, 'Succeeded')
        await judge.run(30_000)
      },
    }),
    scene('a pod is ready only while all its containers run', LIFECYCLE, {
      scenario:
        'A pod has two containers, and the restartPolicy Never. One exits with 1. Later, the other exits with 0.',
      rule:
        'A container is ready while it runs, and a pod while all its containers do. The pod is Running until all ' +
        'have exited, and has Failed if one code is not 0.',
      async play(world, judge) {
        const pod = world.addPod('job', ['demo', 'demo'], { restartPolicy: 'Never' })
        world.start()
        await world.running([pod])
        world.exit(pod, 1)
        await world.unready(pod, 'Running')
        await judge.eventually(() => whyWrongContainerStatuses(world, pod), REACTION_MS)
        world.exit(pod, 0, 'side-1')
        await world.unready(pod, 'Failed')
      },
    }),
    scene('a pod has failed if any of its containers has', LIFECYCLE, {
      scenario: 'A pod has two containers, and the restartPolicy Never. The first exits with 0, and the second with 1.',
      rule: 'The phase is Succeeded only if the exit codes of all containers are 0.',
      async play(world) {
        const pod = world.addPod('job', ['demo', 'demo'], { restartPolicy: 'Never' })
        world.start()
        await world.running([pod])
        world.exit(pod, 0)
        world.exit(pod, 1, 'side-1')
        await world.unready(pod, 'Failed')
      },
    }),
    scene('a container that keeps crashing backs off', LIFECYCLE, {
      scenario: 'A container exits a second after each start.',
      rule:
        'The first two restarts each come within a minute. Then the pause grows. Meanwhile, the pod is Running, but ' +
        'not Ready.',
      async play(world, judge) {
        const pod = world.addPod('web', ['crashing'])
        const runs = () => world.runsOf(pod.metadata.uid)
        world.start()
        for (const count of [1, 2, 3]) {
          const missing = `The container has been started ${count - 1} times, and waits for the next start.`
          await judge.eventually(() => (runs().length < count ? missing : undefined), EARLY_RESTART_MS + REACTION_MS)
        }
        const secondPauseMs = runs()[2]!.startedAtMs - runs()[1]!.finishedAtMs
        await judge.eventually(() => {
          if (pauseSoFarMs(world, pod) > secondPauseMs + CLEAR_GROWTH_MS) return undefined
          return `You have started the container ${runs().length} times, and the pause between two runs does not grow.`
        }, 10 * 60_000)
        await world.unready(pod, 'Running')
      },
    }),
    scene('the pause before a restart has a limit', LIFECYCLE, {
      scenario: 'A container exits a second after each start, for 20 minutes.',
      rule:
        'The pause grows up to five minutes, and no further. So a container runs soon after its cause of failure is ' +
        'gone.',
      async play(world, judge) {
        const pod = world.addPod('web', ['crashing'])
        world.start()
        const hasRun = () => world.runsOf(pod.metadata.uid).length > 0
        await judge.eventually(() => (hasRun() ? undefined : 'The container has never been started.'), REACTION_MS)
        judge.always(() => {
          if (pauseSoFarMs(world, pod) <= MAX_PAUSE_MS + REACTION_MS) return undefined
          return 'The container exited more than five minutes ago, and has not been started again.'
        })
        await judge.run(20 * 60_000)
      },
    }),
  ]
}

/** For how long the pod's container has been waiting for its restart. It is 0 while the container runs. */
function pauseSoFarMs(world: KubeletWorld, pod: Stored<Pod>): number {
  const last = world.runsOf(pod.metadata.uid).at(-1)
  return last?.state === 'exited' ? world.clock.now() - last.finishedAtMs : 0
}
