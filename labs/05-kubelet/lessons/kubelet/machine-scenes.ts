/** Scenes that only the lessons use. Each shows how one fault can hit all pods of a machine. */
import type { Lease } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { whyNotStarted } from '../../tests/small/checks.ts'
import { NODES, WORKERS } from '../../tests/small/sources.ts'
import { type DefineScene, REACTION_MS } from '../../tests/small/world.ts'

const PULL_MS = 60_000
/** After this time without a heartbeat, the controller takes a node for dead. */
const MAX_SILENCE_MS = 40_000

export function machineScenes(scene: DefineScene): Scene[] {
  return [
    scene('a slow image holds up no other pod', WORKERS, {
      scenario: 'The image of the pod game takes a minute to pull. Five seconds after game, the pod web is created.',
      rule: 'Each pod has a worker of its own, and only one at a time.',
      async play(world, judge) {
        const game = world.addPod('game', ['large'])
        world.start()
        await judge.run(5_000)
        const web = world.addPod('web')
        const createdMs = world.elapsedMs
        await judge.eventually(() => whyNotStarted(world, web), PULL_MS + REACTION_MS)
        const waitedMs = world.elapsedMs - createdMs
        if (waitedMs > REACTION_MS) {
          judge.fail(`The pod web has waited for ${Math.round(waitedMs / 1000)} seconds, because of another pod.`)
        }
        await world.running([game, web], PULL_MS + REACTION_MS)
        await judge.run(3_000)
      },
    }),
    scene('a healthy node is not taken for dead', NODES, {
      scenario: 'A pod runs for a minute. A controller evicts the pods of a node that has been silent for 40 seconds.',
      rule: 'A kubelet writes the time into its Lease, about every 10 seconds.',
      async play(world, judge) {
        const pod = world.addPod('web')
        const startMs = world.clock.now()
        const isSilent = () => {
          const lease = world.get<Lease>(resources.leases, `kube-node-lease/${world.machine.name}`)
          const lastMs = Date.parse(String(lease?.spec?.renewTime)) || startMs
          return world.clock.now() - lastMs > MAX_SILENCE_MS
        }
        world.start()
        await world.registered()
        while (world.elapsedMs < 60_000 && !isSilent()) await judge.run(1_000)
        if (!isSilent()) return
        judge.note('the controller misses the heartbeats, and evicts the pod web')
        world.markNodeUnknown()
        world.deletePod(pod, 30)
        await judge.run(5_000)
        judge.fail('The healthy pod web was evicted. For 40 seconds, no Lease in kube-node-lease had a new renewTime.')
      },
    }),
  ]
}
