/** Scenes about dead nodes that only the lessons use. */

import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { isActive, isReady } from '../../../../labs/04-controllers/tests/small/checks.ts'
import { NODES } from '../../../../labs/04-controllers/tests/small/sources.ts'
import { type DefineScene, type LessonWorld, SOON_MS } from './lesson-world.ts'

const HOUR_MS = 3_600_000
const MIN_SILENCE_SECONDS = 39
/** The 50 seconds of Kubernetes, and the time until the next check. */
const MAX_SILENCE_SECONDS = 58

export function nodeScenes(scene: DefineScene): Scene[] {
  return [
    scene('a silent node is marked', NODES, {
      scenario: 'Two nodes send a heartbeat every 10 seconds. Then node-2 loses its power.',
      rule: 'After 40 to 50 seconds without a heartbeat, the condition Ready becomes Unknown. It is written only once, and the other fields of the status stay.',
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
        const seconds = Math.round(world.kubelets.silenceMs('node-2') / 1000)
        if (seconds < MIN_SILENCE_SECONDS || seconds > MAX_SILENCE_SECONDS) {
          const message = `You have marked node-2 after ${seconds} seconds without a heartbeat. Wait for 40.`
          judge.fail(about(world.uidOf(resources.nodes, 'node-2'), message))
        }
        await judge.run(2_000)
        await world.expectRest(6_000)
      },
    }),
    scene('each silent node is marked, each time', NODES, {
      scenario: 'node-2 is new, and has no Lease. node-30 and node-3 die. Later, node-3 comes back, and dies again.',
      rule: 'Check each node by its own Lease, again and again. A node that has only just registered is not dead.',
      async play(world, judge) {
        const dead = ['node-30', 'node-3']
        world.kubelets.register('node-2')
        world.addNode('node-30')
        world.start()
        await judge.run(1_000)
        // It joins later, so that a cache has its Lease after that of node-30, whose name begins in the same way.
        world.addNode('node-3')
        for (const name of dead) world.kubelets.kill(name)
        for (const name of dead) await world.evacuated(name)
        judge.note('node-3 is back')
        world.kubelets.start('node-3')
        await judge.run(6_000)
        world.kubelets.reportReady('node-3')
        world.kubelets.kill('node-3')
        await world.evacuated('node-3')
      },
    }),
    scene('the pods of a silent node run somewhere else', NODES, {
      scenario: 'A ReplicaSet has one pod on each of two nodes. Then node-2 loses its power.',
      rule: 'The active pods of a dead node are deleted, after the node has been marked.',
      async play(world, judge) {
        world.addNode('node-2')
        world.addWithPods('web', 2)
        expectMarkBeforeEviction(world)
        world.start()
        await judge.run(2_000)
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
        await world.rightPods()
        await judge.run(3_000)
      },
    }),
    scene('only a silent node loses its pods, and it loses all', NODES, {
      scenario:
        'Each of two nodes has a Pending pod without an owner. node-1 says that it is not ready, and sends its ' +
        'heartbeats. node-2 dies.',
      rule: 'Only the heartbeat decides. A dead node loses each active pod, whatever its phase and its owner are.',
      async play(world) {
        world.addNode('node-2')
        addPendingPod(world, 'a', 'node-1')
        addPendingPod(world, 'b', 'node-2')
        const conditions = [{ type: 'Ready', status: 'False' }]
        world.change<Node>(resources.nodes, 'node-1', ({ status }) => Object.assign(status!, { conditions }))
        world.start()
        world.kubelets.kill('node-2')
        await world.evacuated('node-2')
      },
    }),
    scene('an eviction goes on after a refusal', NODES, {
      scenario:
        'node-2 dies with three pods. For a minute, the API server refuses to update it. Then it refuses for a ' +
        'while to delete the pod b.',
      rule: 'Evict only after the node is marked, and then whenever it has active pods. A failure stops no other pod.',
      async play(world, judge) {
        world.addNode('node-2')
        for (const name of ['a', 'b', 'c']) addPendingPod(world, name, 'node-2')
        expectMarkBeforeEviction(world)
        world.server.refuses = ({ verb }) => verb === 'update'
        world.start()
        world.kubelets.kill('node-2')
        await judge.run(60_000)
        world.server.refuses = ({ verb, name }) => verb === 'delete' && name === 'b'
        await judge.eventually(() => {
          const left = world.list<Pod>(resources.pods).find((pod) => pod.metadata.name !== 'b' && isActive(pod))
          return left && about(left.metadata.uid, `The pod ${left.metadata.name} is still on the dead node-2.`)
        }, SOON_MS)
        await judge.run(1_000)
        judge.note('the API server accepts all requests again')
        world.server.refuses = () => false
        await world.evacuated('node-2', SOON_MS)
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
          const message = 'You have given up node-2, which is alive. node-3 is dead, and still counts as ready.'
          judge.fail(about(world.uidOf(resources.nodes, 'node-2'), message), wrong.caller)
        }
        if (wrong) judge.fail(wrong.problem, wrong.caller)
        await world.evacuated('node-3', 30_000)
      },
    }),
    scene('a clock that is set back does not matter, and neither do events', NODES, {
      scenario: 'node-1 restarts, and its clock is an hour behind from then on. Meanwhile, a pod changes very often.',
      rule: 'Each change of renewTime is a heartbeat. Count the misses every five seconds, and not in each pass.',
      async play(world, judge) {
        world.addPod('web')
        world.start()
        await judge.run(6_000)
        world.kubelets.kill('node-1')
        for (let count = 0; count < 44; count++) {
          world.setStatus('web', 'Running', count % 2 === 0 ? 'False' : 'True')
          await judge.run(250)
        }
        judge.note('node-1 is back, and its clock is an hour behind')
        world.kubelets.start('node-1', -HOUR_MS)
        await judge.run(45_000)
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
    scene('a late watch is no silence, and an error is not the end', NODES, {
      scenario:
        'Watch events of Leases are a minute late. Then your controllers cannot reach the API server for a moment, ' +
        'and node-1 dies.',
      rule: 'Read the heartbeats in the answer itself, and not in a cache. After an error, the checks go on.',
      async play(world, judge) {
        world.lag(resources.leases, 60_000)
        world.start()
        await judge.run(60_000)
        const reconnect = world.disconnect()
        await judge.run(6_000)
        reconnect()
        world.kubelets.kill('node-1')
        await world.evacuated('node-1')
      },
    }),
    scene('short outages do not add up', NODES, {
      scenario:
        'The API server keeps crashing. Each time, it runs for eight seconds, and the kubelet misses this chance.',
      rule: 'After an outage, each node gets its full time again. So a check that fails sets all misses back to 0.',
      async play(world, judge) {
        world.start()
        await judge.run(1_000)
        const reconnectKubelets = world.kubelets.cutOff()
        for (let count = 0; count < 8; count++) {
          const reconnect = world.disconnect()
          await judge.run(12_000)
          reconnect()
          await judge.run(8_000)
        }
        reconnectKubelets()
        await judge.run(15_000)
      },
    }),
  ]
}

function expectMarkBeforeEviction(world: LessonWorld): void {
  world.onChange(resources.pods, ({ isYours, after }) => {
    const node = world.get<Node>(resources.nodes, 'node-2')
    if (!isYours || !after?.metadata.deletionTimestamp || !isReady(node)) return
    world.judge.report('You have deleted a pod while node-2 is still Ready. The new pod could land there again.')
  })
}

/** The pod has no owner, and does not start. */
function addPendingPod(world: LessonWorld, name: string, nodeName: string): void {
  world.kubelets.areNewPodsPending = true
  world.addPod(name)
  world.change<Pod>(resources.pods, name, ({ spec }) => Object.assign(spec!, { nodeName }))
}
