/** Stage 7: the API server is away, and many faults come together. */
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { NODES, SYNC } from './sources.ts'
import { DEFAULT_GRACE_MS, type DefineScene, EARLY_RESTART_MS, REACTION_MS } from './world.ts'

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
    scene('crashes, lags, a bad network and a runtime that fails', SYNC, {
      scenario:
        'Pods come and go, and containers exit. Messages are late or lost, calls of the runtime fail before or ' +
        'after their work, and your kubelet is killed at times.',
      rule:
        'No container ever runs twice, or is stopped without a reason. When the faults are over, runtime and status ' +
        'match the pods.',
      seeds: 4,
      async play(world, judge) {
        const { random, runtime } = world
        world.admitPods()
        const pods = [world.addPod('first')]
        const deleted: Stored<Pod>[] = []
        runtime.failures = 0.1
        runtime.onChange = () => random.chance(0.1) && world.crash()
        world.disturb({ delayMs: 100, watchLagMs: 2_000, lostRequests: 0.05, lostAnswers: 0.1 })
        world.start()
        for (let n = 1; n <= 6; n++) {
          pods.push(world.addPod(`pod-${n}`, random.pick([['demo'], ['demo', 'demo']])))
          await judge.run(random.below(10_000))
          if (random.chance(0.5)) world.exit(random.pick(pods), 1)
          if (random.chance(0.5)) continue
          deleted.push(...pods.splice(random.below(pods.length), 1))
          world.deletePod(deleted.at(-1)!, random.pick([0, 10]))
        }
        runtime.failures = 0
        runtime.onChange = () => {}
        world.disturb({})
        await world.running(pods, 360_000)
        for (const pod of deleted) await world.gone(pod, DEFAULT_GRACE_MS)
        await world.registered()
      },
    }),
  ]
}
