/** Scenes of the lessons in which pods are deleted, gracefully or by force. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { CLEANUP, TERMINATION } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import {
  DEFAULT_GRACE_MS,
  type DefineScene,
  type KubeletWorld,
} from '../../../../../labs/05-kubelet/tests/small/world.ts'
import { startWith } from './moves.ts'

const ORPHAN_GRACE_SECONDS = 2

export function podEndScenes(scene: DefineScene): Scene[] {
  return [
    scene('a pod that is deleted before its start never runs', TERMINATION, {
      scenario: 'While your kubelet is down, two pods are bound to your node, and deleted. One of them has Failed.',
      rule: 'Start nothing for a pod that is marked. Its object still waits for you.',
      async play(world, judge) {
        const pod = world.addPod('web')
        const job = world.addPod('job')
        for (const each of [pod, job]) world.deletePod(each, 12)
        world.change<Pod>(resources.pods, 'job', ({ status }) => Object.assign(status!, { phase: 'Failed' }))
        judge.always(() => {
          const [sandbox] = world.runtime.sandboxes
          return (
            sandbox &&
            about(sandbox.id, `You have run a sandbox for the pod ${sandbox.podName}, which is being deleted.`)
          )
        })
        world.start()
        for (const each of [pod, job]) await world.gone(each)
        await judge.run(2_000)
      },
    }),
    scene('a deletion goes on after an error of the runtime', TERMINATION, {
      scenario: 'A pod is deleted. Your first stopContainer throws, and so does the removal of the sandbox after it.',
      rule: 'Take each step only when the one before it has succeeded. After an error, the next pass begins again.',
      async play(world) {
        const pod = world.addPod('web')
        await startWith(world, pod)
        const failing = ['stopContainer', 'removeSandbox']
        world.runtime.beforeCall = (call) => {
          const isDue = call === 'stopContainer' || world.runsOf(pod.metadata.uid).at(-1)?.state === 'exited'
          if (isDue && call === failing[0]) throw new Error(`${failing.shift()} has failed`)
        }
        world.deletePod(pod, 12)
        await world.gone(pod, 12_000)
      },
    }),
    scene('one of two pods is removed by force', CLEANUP, {
      scenario: 'The pods api and web run. A user removes the object of web at once, without a grace period.',
      rule: 'A sandbox whose pod is gone is an orphan. Stop its containers, with 2 seconds of grace, and remove it.',
      async play(world, judge) {
        const api = world.addPod('api')
        const web = world.addPod('web')
        world.start()
        await world.running([api, web])
        await judge.run(2_000)
        world.deletePod(web, 0)
        await world.gone(web, DEFAULT_GRACE_MS)
        expectOrphanGrace(world, web)
      },
    }),
    scene('each program of an orphan gets time to end', CLEANUP, {
      scenario: 'A pod with two containers is removed by force.',
      rule: 'Stop all containers of an orphan, with 2 seconds of grace, before you remove its sandbox.',
      async play(world) {
        const pod = world.addPod('web', ['demo', 'demo'])
        world.start()
        await world.running([pod])
        world.deletePod(pod, 0)
        await world.gone(pod, DEFAULT_GRACE_MS)
        expectOrphanGrace(world, pod)
      },
    }),
    scene('an orphan may be empty', CLEANUP, {
      scenario: 'A pod has a sandbox, but its container cannot be created. It is removed by force.',
      rule: 'Each sandbox whose pod is gone is an orphan, whatever is in it.',
      async play(world, judge) {
        const pod = world.addPod('web', ['missing'])
        world.start()
        await judge.run(3_000)
        world.deletePod(pod, 0)
        await world.gone(pod)
      },
    }),
    scene('an orphan is known by its uid', CLEANUP, {
      scenario: 'While your kubelet is down, its pod is removed by force, and a new pod gets the same name.',
      rule: 'No event tells you about the old pod. Compare the podUid of each sandbox with the uids of your pods.',
      async play(world) {
        const old = world.addPod('web')
        world.start()
        await world.running([old])
        world.crash()
        world.deletePod(old, 0)
        const pod = world.addPod('web')
        await world.gone(old, DEFAULT_GRACE_MS)
        await world.running([pod])
      },
    }),
  ]
}

function expectOrphanGrace(world: KubeletWorld, { metadata, spec }: Stored<Pod>): void {
  for (const { name } of spec!.containers) {
    const seconds = world.graceGiven.get(world.runsOf(metadata.uid, name).at(-1)!.id)
    if (seconds === ORPHAN_GRACE_SECONDS) continue
    const container = `the orphan's container "${name}"`
    const given = seconds ? `You gave ${container} ${seconds} seconds` : `You killed ${container} without SIGTERM`
    world.judge.fail(
      `${given}. Stop each container with ${ORPHAN_GRACE_SECONDS} seconds of grace, and then remove the sandbox.`,
    )
  }
}
