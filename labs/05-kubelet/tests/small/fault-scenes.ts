/** Stage 7: the API server is away, and many faults come together. */
import type { Scene } from '#simulation/judge/scenes.ts'
import { playRandomStage } from './random-stage.ts'
import { NODES, SYNC } from './sources.ts'
import { type DefineScene, EARLY_RESTART_MS, REACTION_MS } from './world.ts'

export function faultScenes(scene: DefineScene): Scene[] {
  return [
    scene('heartbeats go on after a request has failed', NODES, {
      scenario: 'Your kubelet cannot reach the API server for 15 seconds.',
      rule: 'A heartbeat that fails is not the last one.',
      async play(world, judge) {
        world.start()
        await world.registered()
        const reconnect = world.disconnect()
        await judge.run(15_000)
        reconnect()
        await judge.run(REACTION_MS)
        world.expectHeartbeats()
        await judge.run(30_000)
      },
    }),
    scene('containers are restarted while the API server is away', SYNC, {
      scenario:
        'Your kubelet cannot reach the API server for 90 seconds. A container exits, and the Node is marked as ' +
        'Unknown.',
      rule: 'A kubelet keeps its pods running from its cache. Afterwards, it reports the pods and the Node again.',
      async play(world, judge) {
        const pod = world.addPod('web')
        world.start()
        await world.running([pod])
        await world.registered()
        const reconnect = world.disconnect()
        world.exit(pod, 1)
        await judge.run(EARLY_RESTART_MS + REACTION_MS)
        if (world.runsOf(pod.metadata.uid).length < 2) judge.fail('The container has not been started again.')
        world.markNodeUnknown()
        reconnect()
        await world.runningAgain(pod)
        await world.registered()
      },
    }),
    scene('random faults and changes', SYNC, {
      scenario:
        'Pods come and go, and containers exit. The seed chooses a few kinds of fault of the API server, the runtime ' +
        'and the machine, which may last for minutes.',
      rule:
        'No container ever runs twice, or is stopped without a reason. Within 30 seconds after a fault, plus any pause ' +
        'or grace period, runtime and status match the pods, and heartbeats arrive.',
      seeds: 26,
      isPlanned: true,
      play: playRandomStage,
    }),
  ]
}
