/** Scenes of the lessons in which one pod could hold up the others. */
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { whyNotStarted } from '../../../../../labs/05-kubelet/tests/small/checks.ts'
import { WORKERS } from '../../../../../labs/05-kubelet/tests/small/sources.ts'
import {
  DEFAULT_GRACE_MS,
  type DefineScene,
  type KubeletWorld,
  REACTION_MS,
} from '../../../../../labs/05-kubelet/tests/small/world.ts'
import { started, startWith } from './moves.ts'

const SLOW_MS = 60_000
/** A pod that waits for no other one starts well within this time. */
const PROMPT_MS = 10_000
/** The scene ends while the slow work still goes on, so that its picture shows the cause. */
const LONGEST_WAIT_MS = 50_000

export function workerScenes(scene: DefineScene): Scene[] {
  return [
    scene('a slow image holds up no other pod', WORKERS, {
      scenario: 'The image of the pod game takes a minute to pull. Five seconds after game, the pod web is created.',
      rule: 'Each pod has a worker of its own, and only one at a time.',
      async play(world, judge) {
        const game = world.addPod('game', ['large'])
        world.start()
        await judge.run(5_000)
        await expectPromptStart(world)
        await world.running([game], SLOW_MS + REACTION_MS)
        await judge.run(8_000)
      },
    }),
    scene('a slow deletion holds up no other pod', WORKERS, {
      scenario: 'A deleted pod needs a minute to end. Meanwhile, the pod web is created.',
      rule: 'Ending a pod is work for its worker, too.',
      async play(world, judge) {
        const old = world.addPod('old', ['stubborn'])
        await startWith(world, old)
        world.deletePod(old, SLOW_MS / 1000)
        await judge.run(3_000)
        await expectPromptStart(world)
      },
    }),
    scene('orphans hold up no other pod', WORKERS, {
      scenario: 'Ten pods are removed by force, and each needs two seconds to end. Then the pod web is created.',
      rule: 'Each orphan is removed in a worker of its own.',
      async play(world, judge) {
        const pods = Array.from({ length: 10 }, (_, at) => world.addPod(`old-${at + 1}`, ['stubborn']))
        world.start()
        await world.running(pods)
        for (const pod of pods) world.deletePod(pod, 0)
        await judge.run(3_000)
        await expectPromptStart(world)
        await judge.eventually(() => {
          const orphan = world.runtime.sandboxes.find(({ podUid }) => !world.podOf(podUid))
          return orphan && about(orphan.id, `The orphan ${orphan.podName} still waits for the other orphans.`)
        }, PROMPT_MS)
      },
    }),
    scene('a pod has one worker at a time, also at its end', WORKERS, {
      scenario: 'The pod game is deleted while its image is pulled. old is deleted, too, and lost is removed by force.',
      rule: 'While a worker is busy with a pod or an orphan, start no other one for it.',
      async play(world, judge) {
        const old = world.addPod('old', ['stubborn'])
        const lost = world.addPod('lost', ['stubborn'])
        const game = world.addPod('game', ['large'])
        world.start()
        await world.running([old, lost])
        world.runtime.beforeCall = (call, id) => {
          const work = world.runtime.slowWork.get(id)
          if (work) judge.report(`You call ${call} for ${id}, while another worker of its pod is still ${work}.`)
        }
        for (const pod of [game, old]) world.deletePod(pod, 12)
        world.deletePod(lost, 0)
        await judge.run(5_000)
      },
    }),
    scene('force cuts a long grace period short', WORKERS, {
      scenario: 'A pod ignores SIGTERM, and is deleted with a grace period of an hour. Then it is removed by force.',
      rule: 'An orphan does not wait for the worker that its pod had. That one may be busy for an hour.',
      async play(world, judge) {
        const pod = world.addPod('web', ['stubborn'])
        await startWith(world, pod)
        world.deletePod(pod, 3_600)
        await judge.run(5_000)
        world.deletePod(pod, 0)
        await world.gone(pod, DEFAULT_GRACE_MS)
      },
    }),
    scene('a worker that has failed is not the last one', WORKERS, {
      scenario: 'A pod runs. For five seconds, each call of the runtime throws. Afterwards, the container crashes.',
      rule: 'A pod is free for its next worker when the last one has ended, also with an error.',
      async play(world, judge) {
        const pod = world.addPod('web')
        await startWith(world, pod)
        await judge.run(2_000)
        judge.note('the runtime does not answer')
        world.runtime.isDown = true
        await judge.run(5_000)
        judge.note('the runtime answers again')
        world.runtime.isDown = false
        world.exit(pod, 1)
        await started(world, pod)
      },
    }),
    scene('two teams each have a pod web', WORKERS, {
      scenario: 'The pods web and cart run in the namespace default. Then the namespace shop gets a pod web, too.',
      rule: 'Each pod that is bound to the node runs.',
      async play(world, judge) {
        const pods = [world.addPod('web'), world.addPod('cart')]
        world.start()
        await world.running(pods)
        await judge.run(2_000)
        const pod = world.addPod('shop/web')
        const waits = world.aboutSandboxOf(pod, 'The pod web in the namespace shop has no container that runs.')
        await judge.eventually(() => (world.runsOf(pod.metadata.uid).length > 0 ? undefined : waits), REACTION_MS)
        await world.running([...pods, pod])
      },
    }),
  ]
}

async function expectPromptStart(world: KubeletWorld): Promise<void> {
  const createdMs = world.elapsedMs
  const pod = world.addPod('web')
  while (whyNotStarted(world, pod) && world.elapsedMs - createdMs < LONGEST_WAIT_MS) await world.judge.run(500)
  const waitedMs = world.elapsedMs - createdMs
  if (waitedMs <= PROMPT_MS) return
  const message = `The pod web has waited for ${Math.round(waitedMs / 1000)} seconds, because of another pod.`
  world.judge.fail(world.aboutSandboxOf(pod, message))
}
