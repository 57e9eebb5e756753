/** Stage 3: a node without heartbeats is dead, and no other one is. */
import { objectKey } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { NODES } from './sources.ts'
import { type DefineScene, REACTION_MS } from './world.ts'

export function nodeScenes(scene: DefineScene): Scene[] {
  return [
    scene('the pods of a dead node are replaced', NODES, {
      scenario: 'Each kubelet renews its Lease every 10 seconds. Then node-2 stops doing so.',
      rule:
        'After 30 to 90 seconds without a heartbeat, the node’s condition Ready becomes Unknown, and its pods are ' +
        'deleted in the usual, graceful way.',
      async play(world, judge) {
        world.addNode('node-2')
        world.addReplicaSet('web', 4)
        world.start()
        await world.rightPods()
        await judge.run(45_000)
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
        await world.rightPods()
      },
    }),
    scene('a dead node also loses its pods that are not ready', NODES, {
      scenario: 'The pods of a ReplicaSet run on two nodes, and are not ready. Then node-2 dies.',
      rule: 'All active pods of a dead node are deleted. One that is not ready still counts for its ReplicaSet.',
      async play(world) {
        world.addNode('node-2')
        const set = world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods()
        for (const pod of world.podsOf(set)) world.setStatus(objectKey(pod), 'Running', 'False')
        world.kubelets.kill('node-2')
        await world.evacuated('node-2', 90_000 + REACTION_MS)
      },
    }),
    scene('a node can die before its first heartbeat', NODES, {
      scenario: 'node-2 registers as Ready, and dies at once. It never gets a Lease.',
      rule:
        'Check each Node, not each Lease. ' +
        'The silence of a Node without a Lease begins when you first see the Node.',
      async play(world, judge) {
        world.start()
        await judge.run(45_000)
        world.kubelets.register('node-2')
        await world.evacuated('node-2', 90_000 + REACTION_MS)
      },
    }),
    scene('a dead node is given up only once', NODES, {
      scenario:
        'node-2 is dead, and its pod has been replaced. The old pod stays, because no kubelet confirms its end.',
      rule: 'At rest, nothing is written: not the Node that is Unknown already, and not the pod that is being deleted.',
      async play(world, judge) {
        world.addNode('node-2')
        world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods()
        world.kubelets.kill('node-2')
        await world.evacuated('node-2', 90_000 + REACTION_MS)
        await world.rightPods()
        await judge.run(REACTION_MS)
        await world.expectRest(30_000)
      },
    }),
    scene('a node that comes back is alive', NODES, {
      scenario: 'node-2 was dead. Its kubelet starts again, renews its Lease, and later gets new pods.',
      rule: 'A new heartbeat ends the silence. Do not remember a node as dead.',
      async play(world, judge) {
        world.addNode('node-2')
        world.start()
        world.kubelets.kill('node-2')
        await world.evacuated('node-2', 90_000 + REACTION_MS)
        judge.note('node-2 is back, and renews its Lease again')
        world.kubelets.start('node-2')
        await judge.run(REACTION_MS)
        world.kubelets.reportReady('node-2')
        world.addReplicaSet('web', 2)
        await world.rightPods()
        await judge.run(REACTION_MS)
      },
    }),
    scene('a node with a wrong clock is alive', NODES, {
      scenario: 'node-2 renews its Lease every 10 seconds, but its clock is an hour behind.',
      rule: 'A heartbeat is a change of spec.renewTime. Never compare that time with your own clock.',
      async play(world, judge) {
        world.addNode('node-2', -3_600_000)
        world.addReplicaSet('web', 2)
        world.start()
        await judge.run(100_000)
        await world.rightPods()
      },
    }),
    scene('a node whose clock is ahead can die', NODES, {
      scenario: 'The clock of node-2 is an hour ahead. Then node-2 stops renewing its Lease.',
      rule: 'A heartbeat is a change of spec.renewTime. A time in the future does not keep a node alive.',
      async play(world) {
        world.addNode('node-2', 3_600_000)
        world.start()
        world.kubelets.kill('node-2')
        await world.evacuated('node-2', 90_000 + REACTION_MS)
      },
    }),
    scene('controllers that hear nothing do not blame the nodes', NODES, {
      scenario:
        'Your controllers cannot reach the API server for two minutes. The kubelets can, and renew their Leases.',
      rule: 'A node is dead only if the API server shows no new heartbeat. An old cache shows nothing.',
      async play(world, judge) {
        world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods()
        await judge.run(10_000)
        const reconnect = world.disconnect()
        await judge.run(120_000)
        world.server.listDelayMs.set(resources.leases, 6_000)
        reconnect()
        await judge.run(30_000)
      },
    }),
    scene('after an outage, each node gets its full time again', NODES, {
      scenario:
        'Several times, neither your controllers nor the kubelets can reach the API server. Afterwards, a kubelet ' +
        'needs up to ten seconds for its first heartbeat.',
      rule: 'An outage silences healthy nodes, too. When you reach the API server again, the silence of each node begins anew.',
      async play(world, judge) {
        world.addNode('node-2')
        world.addReplicaSet('web', 2)
        world.start()
        await world.rightPods()
        for (let outageMs = 25_000; outageMs <= 85_000; outageMs += 6_000) {
          await judge.run(20_000)
          await world.outage(outageMs)
        }
        await judge.run(20_000)
      },
    }),
  ]
}
