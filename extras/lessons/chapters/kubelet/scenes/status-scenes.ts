/** Scenes of the lessons in which the status of a pod must tell what the runtime shows. */

import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import {
  readyOf,
  whyNotStarted,
  whyNotUnready,
  whyWrongContainerStatuses,
} from '../../../../../labs/05-kubelet/tests/small/checks.ts'
import { LIFECYCLE } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import { type DefineScene, type KubeletWorld, REACTION_MS } from '../../../../../labs/05-kubelet/tests/small/world.ts'
import {
  crashAfterCreation,
  crashOnce,
  entryOf,
  removeContainers,
  setImage,
  started,
  startWith,
  whyNotCompleted,
} from './moves.ts'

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
    scene('each pod has a status of its own', LIFECYCLE, {
      scenario:
        'The pod api runs. Then web comes, with two containers. Later, the first of them exits with the code 0.',
      rule: "A pod that is not ready has the condition Ready with the status 'False', and still has its address.",
      async play(world, judge) {
        await startWith(world, world.addPod('api'))
        const pod = world.addPod('web', ['demo', 'demo'])
        const { uid } = pod.metadata
        await judge.eventually(() => whyNotStarted(world, pod) ?? whyNotServing(world, pod), REACTION_MS)
        world.exit(pod, 0)
        await judge.eventually(() => {
          if (world.runsOf(uid).length > 1) return undefined
          const ready = readyOf(world.podOf(uid))
          const message = `A container of web has exited, but its condition Ready is ${ready}, and not 'False'.`
          return ready === 'False' ? whyWrongAddress(world, pod) : about(uid, message)
        }, REACTION_MS)
      },
    }),
    scene('a container that was started need not exist', LIFECYCLE, {
      scenario: 'A pod has two containers. Whenever you start the second one, somebody removes it at once.',
      rule: 'Report what the runtime shows. While a container is missing, the pod is Pending, and not ready.',
      async play(world, judge) {
        const pod = await startWithVanishingContainer(world)
        await judge.eventually(() => whyNotUnready(world, pod, 'Pending'), 10_000)
      },
    }),
    scene('a container that is only created is not ready', LIFECYCLE, {
      scenario: 'Your kubelet creates a container, and is killed before it can start it.',
      rule: "A pod is ready only if each of its containers has the state 'running'.",
      async play(world, judge) {
        const pod = world.addPod('web')
        const { uid } = pod.metadata
        crashAfterCreation(world, pod)
        judge.always(() => {
          const isWrong = readyOf(world.podOf(uid)) === 'True' && world.runsOf(uid).length === 0
          return isWrong ? about(uid, 'The pod web is Ready, but its container was never started.') : undefined
        })
        world.start()
        await judge.run(4_000)
      },
    }),
    scene('each container has exactly one entry', LIFECYCLE, {
      scenario: 'For a while, somebody removes the second container of a pod after each start. Then the first crashes.',
      rule: 'The entries follow the containers of the spec, whether the runtime has none of them or several.',
      async play(world, judge) {
        world.onChange<Pod>(resources.pods, ({ isYours, after }) => {
          const names = (after?.status?.containerStatuses ?? [])
            .map(({ name }) => name)
            .sort()
            .join(', ')
          if (!isYours || !after || names === 'main, side-1') return
          const message = `The pod web has the containers main and side-1, but its status has entries for: ${names}.`
          judge.report(about(after.metadata.uid, message))
        })
        const pod = await startWithVanishingContainer(world)
        world.runtime.onChange = () => {}
        await crashOnce(world, pod)
        await judge.run(2_000)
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
          const aboutApi = (trouble: string) => about(api.metadata.uid, `The container "main" of api ${trouble}`)
          if (!entry?.state?.waiting)
            return aboutApi('cannot be created, and the status does not say that it is waiting.')
          if (entry.state.waiting.reason === 'CrashLoopBackOff')
            return aboutApi('has never run, but is in CrashLoopBackOff.')
          return entry.ready ? aboutApi('does not exist, but its status says ready: true.') : undefined
        }, REACTION_MS)
      },
    }),
    scene('a restart that fails is reported', LIFECYCLE, {
      scenario: 'A container exits with the code 0. For a while, its image is wrong, so no new one can be created.',
      rule: 'The entry of a container that has exited is not ready. It waits, or says how the container has ended. The container stays until it is replaced.',
      async play(world, judge) {
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
        setImage(world, pod, 'missing')
        await judge.run(3_000)
        world.exit(pod, 0)
        await world.unready(pod, 'Running')
        await judge.eventually(() => {
          const isWaiting = entryOf(world, pod)?.state?.waiting
          return whyWrongContainerStatuses(world, pod) ?? (isWaiting ? undefined : whyNotCompleted(world, pod))
        }, REACTION_MS)
        await judge.run(3_000)
        if (world.runtime.containersOf(pod.metadata.uid).length === 0) {
          judge.fail(
            'You have removed the container that has exited, but no new one has replaced it. Its exit code is lost.',
          )
        }
        judge.note('somebody corrects the image')
        setImage(world, pod, 'demo')
        await started(world, pod)
      },
    }),
  ]
}

/** Somebody removes the second container of the pod web after each start. Resolves when that has happened twice. */
async function startWithVanishingContainer(world: KubeletWorld): Promise<Stored<Pod>> {
  const pod = world.addPod('web', ['demo', 'demo'])
  const runs = () => world.runsOf(pod.metadata.uid, 'side-1')
  world.runtime.onChange = () => {
    if (runs().at(-1)?.state === 'running') removeContainers(world, 'side-1')
  }
  world.start()
  await world.judge.eventually(() => (runs().length < 2 ? whyNotStarted(world, pod) : undefined), REACTION_MS)
  return pod
}

/** Looks at the three fields that a Service needs, and not at `containerStatuses`. */
function whyNotServing(world: KubeletWorld, pod: Stored<Pod>): Finding | undefined {
  const { uid } = pod.metadata
  const stored = world.podOf(uid)
  const phase = stored?.status?.phase
  if (phase !== 'Running') return about(uid, `The pod web runs, but its status.phase is ${phase}.`)
  if (readyOf(stored) === 'True') return whyWrongAddress(world, pod)
  const message = `The pod web runs, but its condition Ready is ${readyOf(stored)}.`
  return about(uid, `${message} Its status should be the string 'True'.`)
}

function whyWrongAddress(world: KubeletWorld, { metadata: { uid } }: Stored<Pod>): Finding | undefined {
  const podIP = world.podOf(uid)?.status?.podIP
  const ip = world.runtime.sandboxes.find(({ podUid }) => podUid === uid)?.ip
  return podIP === ip ? undefined : about(uid, `The pod web has the status.podIP ${podIP}. Its sandbox has ${ip}.`)
}
