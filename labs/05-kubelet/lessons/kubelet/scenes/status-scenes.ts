/** Scenes of the lessons in which the status of a pod must tell what the runtime shows. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { readyOf, whyNotUnready, whyWrongContainerStatuses } from '../../../tests/small/checks.ts'
import { LIFECYCLE } from '../../../tests/small/sources.ts'
import { type DefineScene, type KubeletWorld, REACTION_MS } from '../../../tests/small/world.ts'
import { crashOnce, entryOf, startWith } from './moves.ts'

export function statusScenes(scene: DefineScene): Scene[] {
  return [
    scene('the status follows the containers', LIFECYCLE, {
      scenario: 'The two containers of a pod are started. Later, the second one exits.',
      rule: 'The status has the phase, the address of the sandbox, and whether all containers run right now.',
      async play(world, judge) {
        const pod = world.addPod('web', ['demo', 'demo'])
        await startWith(world, pod)
        await judge.eventually(() => whyNotServing(world, pod), REACTION_MS)
        await judge.run(3_000)
        world.exit(pod, 1, 'side-1')
        await judge.eventually(() => {
          const isRestarted = world.runsOf(pod.metadata.uid, 'side-1').length > 1
          return isRestarted ? undefined : whyNotUnready(world, pod, 'Running')
        }, REACTION_MS)
      },
    }),
    scene('the status counts the restarts', LIFECYCLE, {
      scenario: 'The container of a pod crashes twice, and is restarted each time.',
      rule: 'The status has an entry for each container of the spec, which describes its newest run.',
      async play(world, judge) {
        const pod = world.addPod('web')
        await startWith(world, pod)
        await crashOnce(world, pod)
        await crashOnce(world, pod)
        await world.running([pod])
        const missing = 'The container runs, but its entry in the status lacks state: { running: {} }.'
        await judge.eventually(() => (entryOf(world, pod)?.state?.running ? undefined : missing), REACTION_MS)
      },
    }),
    scene('a container that cannot be created is reported as waiting', LIFECYCLE, {
      scenario: 'The image of the pod api does not exist, so createContainer throws. The pod web comes after it.',
      rule: 'Catch the error of a start, so that the status is still written.',
      async play(world, judge) {
        const api = world.addPod('api', ['missing'])
        const web = world.addPod('web')
        world.start()
        await world.running([web])
        await judge.eventually(() => {
          const entry = entryOf(world, api)
          if (!entry?.state?.waiting) {
            return 'The container "main" of api cannot be created, and the status does not say that it is waiting.'
          }
          return entry.ready
            ? 'The container "main" of api does not exist, but its status says ready: true.'
            : undefined
        }, REACTION_MS)
      },
    }),
    scene('a restart that fails is reported', LIFECYCLE, {
      scenario: 'A container exits with the code 0. Its image no longer exists, so no new one can be created.',
      rule: 'The entry of a container that has exited is not ready. It waits, or says how the container has ended. The container stays until it is replaced.',
      async play(world, judge) {
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
        world.change<Pod>(resources.pods, 'web', ({ spec }) =>
          Object.assign(spec!.containers[0]!, { image: 'missing' }),
        )
        await judge.run(3_000)
        world.exit(pod, 0)
        await world.unready(pod, 'Running')
        await judge.eventually(() => {
          const isWaiting = entryOf(world, pod)?.state?.waiting
          return whyWrongContainerStatuses(world, pod) ?? (isWaiting ? undefined : whyNotCompleted(world, pod))
        }, REACTION_MS)
        await judge.run(3_000)
        if (world.runtime.sandboxes.some(({ containers }) => containers.length > 0)) return
        judge.fail(
          'You have removed the container that has exited, but no new one has replaced it. Its exit code is lost.',
        )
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
        await judge.eventually(() => whyNotCompleted(world, pod), REACTION_MS)
        await judge.run(3_000)
      },
    }),
    scene('each exit code counts for the phase', LIFECYCLE, {
      scenario: 'A pod has three containers, and the restartPolicy Never. They exit with the codes 0, 1 and 0.',
      rule: 'A pod has Succeeded only if all its exit codes are 0. Otherwise, it has Failed.',
      async play(world) {
        const pod = world.addPod('bills', ['demo', 'demo', 'demo'], { restartPolicy: 'Never' })
        await startWith(world, pod)
        world.exit(pod, 0)
        world.exit(pod, 1, 'side-1')
        world.exit(pod, 0, 'side-2')
        await world.unready(pod, 'Failed')
      },
    }),
    scene('a pod without a restartPolicy is restarted', LIFECYCLE, {
      scenario: 'The spec of a pod has no restartPolicy. Its container exits with the code 0.',
      rule: 'The default is Always.',
      async play(world) {
        const pod = world.addPod('web', ['demo'], { restartPolicy: undefined })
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
  ]
}

/** Looks at the three fields that a Service needs, and not at `containerStatuses`. */
function whyNotServing(world: KubeletWorld, { metadata }: Stored<Pod>): string | undefined {
  const stored = world.podOf(metadata.uid)
  const { phase, podIP } = stored?.status ?? {}
  const ip = world.runtime.sandboxes[0]?.ip
  if (phase !== 'Running') return `The pod web runs, but its status.phase is ${phase}.`
  if (podIP !== ip) return `The pod web has the status.podIP ${podIP}. Its sandbox has ${ip}.`
  if (readyOf(stored) === 'True') return undefined
  return `The pod web runs, but its condition Ready is ${readyOf(stored)}. Its status should be the string 'True'.`
}

function whyNotCompleted(world: KubeletWorld, pod: Stored<Pod>): string | undefined {
  const state = entryOf(world, pod)?.state
  if (state?.terminated?.exitCode === 0 && state.terminated.reason === 'Completed') return undefined
  return (
    `The container has exited with the code 0, but its state in the status is ${JSON.stringify(state)}. ` +
    "It should be terminated, with that exitCode and the reason 'Completed'."
  )
}
