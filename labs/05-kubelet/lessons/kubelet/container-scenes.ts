/** Scenes that only the lessons use. Each shows one thing about the containers of one pod, and its status. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { readyOf, whyNotStarted } from '../../tests/small/checks.ts'
import { LIFECYCLE } from '../../tests/small/sources.ts'
import { type DefineScene, EARLY_RESTART_MS, type KubeletWorld, REACTION_MS } from '../../tests/small/world.ts'

const MAX_STARTS_IN_A_MINUTE = 10

export function containerScenes(scene: DefineScene): Scene[] {
  return [
    scene('a new kubelet finds what runs already', LIFECYCLE, {
      scenario: 'A pod runs. Your kubelet is killed, and starts again with empty variables.',
      rule: 'Containers outlive the kubelet. Ask the runtime what runs, and do not rely on your own memory.',
      async play(world, judge) {
        await startWith(world, world.addPod('web'))
        world.crash()
        await judge.run(5_000)
      },
    }),
    scene('the status follows the container', LIFECYCLE, {
      scenario: 'The container of a pod is started. Later, it exits.',
      rule: 'The status has the phase, the address of the sandbox, and whether all containers run right now.',
      async play(world, judge) {
        const pod = world.addPod('web')
        const stored = () => world.podOf(pod.metadata.uid)
        await startWith(world, pod)
        await judge.eventually(() => {
          const { phase, podIP } = stored()?.status ?? {}
          const ip = world.runtime.sandboxes[0]?.ip
          if (phase !== 'Running') return `The pod web runs, but its status.phase is ${phase}.`
          if (podIP !== ip) return `The pod web has the status.podIP ${podIP}. Its sandbox has ${ip}.`
          const ready = readyOf(stored())
          if (ready === 'True') return undefined
          return `The pod web runs, but its condition Ready is ${ready}. Its status should be the text 'True'.`
        }, REACTION_MS)
        await judge.run(3_000)
        world.exit(pod, 1)
        await judge.eventually(() => {
          const isRestarted = world.runsOf(pod.metadata.uid).length > 1
          if (isRestarted || readyOf(stored()) !== 'True') return undefined
          return 'The container has exited, but the condition Ready of its pod is still True.'
        }, REACTION_MS)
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
    scene('the status counts the restarts', LIFECYCLE, {
      scenario: 'The container of a pod crashes twice, and is restarted each time.',
      rule: 'The status has an entry for each container, with ready, restartCount and state.',
      async play(world, judge) {
        const pod = world.addPod('web')
        await startWith(world, pod)
        await crashOnce(world, pod)
        await crashOnce(world, pod)
        await world.running([pod])
        const missing = 'The container runs, but its entry in the status lacks state: { running: {} }.'
        await judge.eventually(() => (stateOf(world, pod)?.running ? undefined : missing), REACTION_MS)
      },
    }),
    scene('a container that cannot be created is reported as waiting', LIFECYCLE, {
      scenario: 'The image of a pod does not exist, so createContainer throws each time.',
      rule: 'Catch the error of each start, so that the status is still written.',
      async play(world, judge) {
        const pod = world.addPod('web', ['missing'])
        world.start()
        const missing = 'The container cannot be created, and the status of its pod does not say that it is waiting.'
        await judge.eventually(() => (stateOf(world, pod)?.waiting ? undefined : missing), REACTION_MS)
      },
    }),
    scene('work that is done is not done again', LIFECYCLE, {
      scenario: 'A pod has the restartPolicy Never. Its container exits with the code 0.',
      rule: 'The container is not started again, and the pod gets the phase Succeeded.',
      async play(world, judge) {
        const pod = world.addPod('bills', ['demo'], { restartPolicy: 'Never' })
        await startWith(world, pod)
        await judge.run(3_000)
        world.exit(pod, 0)
        await world.unready(pod, 'Succeeded')
        await judge.run(3_000)
      },
    }),
    scene('a minute of crashes', LIFECYCLE, {
      scenario: 'A container exits a second after each start.',
      rule: 'The pause before a restart grows. During the pause, the container waits with the reason CrashLoopBackOff.',
      async play(world, judge) {
        const pod = world.addPod('web', ['crashing'])
        world.start()
        await judge.run(60_000)
        const starts = world.runsOf(pod.metadata.uid).length
        if (starts > MAX_STARTS_IN_A_MINUTE) judge.fail(`You have started the container ${starts} times in a minute.`)
        await judge.eventually(() => {
          if (stateOf(world, pod)?.waiting?.reason === 'CrashLoopBackOff') return undefined
          return 'The container waits for its restart, but its state is not waiting with the reason CrashLoopBackOff.'
        }, REACTION_MS)
      },
    }),
  ]
}

/** Starts the kubelet, and waits until the pod's containers run. */
function startWith(world: KubeletWorld, pod: Stored<Pod>): Promise<void> {
  world.start()
  return world.judge.eventually(() => whyNotStarted(world, pod), REACTION_MS)
}

/** Lets the pod's container crash, and waits until a new one runs. */
async function crashOnce(world: KubeletWorld, pod: Stored<Pod>): Promise<void> {
  await world.judge.run(3_000)
  world.exit(pod, 1)
  await world.judge.eventually(() => whyNotStarted(world, pod), EARLY_RESTART_MS)
}

/** What the pod's status says about its container. */
function stateOf(world: KubeletWorld, { metadata }: Stored<Pod>) {
  return world.podOf(metadata.uid)?.status?.containerStatuses?.[0]?.state
}
