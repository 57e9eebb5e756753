/** Scenes about dead nodes that only the lessons use. */
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isReady } from '../../tests/small/checks.ts'
import { NODES } from '../../tests/small/sources.ts'
import type { DefineScene } from './lesson-world.ts'

const HOUR_MS = 3_600_000

export function nodeScenes(scene: DefineScene): Scene[] {
  return [
    scene('a silent node is marked', NODES, {
      scenario: 'Two nodes send a heartbeat every 10 seconds. Then node-2 loses its power.',
      rule: 'After 30 to 90 seconds without a heartbeat, the condition Ready becomes Unknown. It is written only once, and the other fields of the status stay.',
      async play(world, judge) {
        world.addNode('node-2')
        world.change<Node>(resources.nodes, 'node-2', ({ status }) =>
          Object.assign(status!, { allocatable: { cpu: '2' } }),
        )
        world.onChange<Node>(resources.nodes, ({ after }) => {
          if (after?.metadata.name !== 'node-2' || after.status?.allocatable) return
          judge.report('Your status of node-2 lacks allocatable. An update replaces the whole status.')
        })
        world.start()
        await judge.run(12_000)
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
        await judge.run(2_000)
        await world.expectRest(6_000)
      },
    }),
    scene('the pods of a silent node run somewhere else', NODES, {
      scenario: 'A ReplicaSet has one pod on each of two nodes. Then node-2 loses its power.',
      rule: 'The active pods of a dead node are deleted, after the node has been marked.',
      async play(world, judge) {
        world.addNode('node-2')
        world.addWithPods('web', 2)
        world.onChange(resources.pods, ({ isYours, after }) => {
          const node = world.get<Node>(resources.nodes, 'node-2')
          if (!isYours || !after?.metadata.deletionTimestamp || !isReady(node)) return
          judge.report('You have deleted a pod while node-2 is still Ready. The new pod could land there again.')
        })
        world.start()
        await judge.run(2_000)
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
        await world.rightPods()
        await judge.run(3_000)
      },
    }),
    scene('the clock of a node does not matter', NODES, {
      scenario: 'The clock of node-2 is an hour behind, and that of node-3 an hour ahead. Then node-3 loses its power.',
      rule: 'A heartbeat is a change of spec.renewTime. Never compare that time with your own clock.',
      async play(world, judge) {
        const countsAsReady = (name: string) => isReady(world.get<Node>(resources.nodes, name))
        world.addNode('node-2', -HOUR_MS)
        world.addNode('node-3', HOUR_MS)
        await judge.run(1_000)
        world.start()
        world.kubelets.kill('node-3')
        const wrong = await world.runDespiteWrongWrites(60_000)
        if (wrong && countsAsReady('node-1') && !countsAsReady('node-2') && countsAsReady('node-3')) {
          judge.fail(
            'You have given up node-2, which is alive. node-3 is dead, and still counts as ready.',
            wrong.caller,
          )
        }
        if (wrong) judge.fail(wrong.problem, wrong.caller)
        await world.evacuated('node-3', 30_000)
      },
    }),
    scene('only an answer can tell that a node is silent', NODES, {
      scenario:
        'Your controllers cannot reach the API server for two minutes, and the kubelet can. ' +
        'Later, the connection breaks again for a second, and then only your requests for Leases fail for a minute.',
      rule: 'A node is dead only if the API server shows no new heartbeat. An old cache or an error shows nothing.',
      async play(world, judge) {
        world.addWithPods('web', 2)
        await judge.run(1_000)
        world.start()
        await judge.run(10_000)
        const reconnect = world.disconnect()
        await judge.run(120_000)
        world.server.listDelayMs.set(resources.leases, 6_000)
        reconnect()
        await judge.run(30_000)
        // A watch that is still open would keep a cache of the Leases up to date.
        const reconnectAgain = world.disconnect()
        await judge.run(1_000)
        reconnectAgain()
        judge.note('the API server refuses your requests for Leases')
        world.server.refuses = ({ resource }) => resource === resources.leases
        await judge.run(60_000)
      },
    }),
  ]
}
