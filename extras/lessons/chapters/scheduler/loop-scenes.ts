/** Scenes about the loop: it starts, goes on after an error, wakes up, and ends. */
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { type DefineScene, type LessonWorld, ONE_CPU, SCHEDULER, SOON_MS } from './lesson-world.ts'

const PROMPTLY_MS = 200
/** A pass each second needs far fewer requests in ten seconds. */
const MAX_REQUESTS_AT_REST = 250
const MAX_TRIES_IN_FIVE_SECONDS = 12
/** A pause of one second, and some time for the passes before and after it. */
const NEXT_TRY_MS = 1_800

export function loopScenes(scene: DefineScene): Scene[] {
  return [
    scene('the first pod gets a node', SCHEDULER, {
      scenario: 'There is one node, and one pod without a node. Then your scheduler starts.',
      rule: 'A scheduler binds each pod that has no node.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        await judge.run(1_000)
        world.start()
        await judge.run(SOON_MS)
        if (!world.nodeOf('web'))
          judge.fail(world.aboutPod('web', 'The pod web still has no node. Nobody has bound it.'))
      },
    }),
    scene('pods keep coming', SCHEDULER, {
      scenario: 'One pod is there when your scheduler starts. Two more are created later.',
      rule: 'A scheduler looks again and again, and it leaves alone the pods that have a node.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        world.start()
        // In a list, one of them comes before web, and one after it.
        for (const name of ['shop', 'wiki']) {
          await judge.run(4_500)
          world.addPod(name)
          await world.allBound(SOON_MS)
        }
        await judge.run(2_000)
        await world.expectRest(2_000)
      },
    }),
    scene('a pod that has a node is left alone', SCHEDULER, {
      scenario: 'When your scheduler starts, the pod old is on node-2. After a quiet while, web is created.',
      rule: 'Skip each pod that has a node, whoever has bound it, and whichever node it is.',
      async play(world) {
        for (const name of ['node-1', 'node-2']) world.addNode(name)
        world.addPod('old', [{}], { nodeName: 'node-2' })
        world.start()
        await world.expectRest(10_000)
        world.addPod('web')
        await world.allBound(SOON_MS)
      },
    }),
    scene('it pauses, and it shuts down when it is asked to', SCHEDULER, {
      scenario: 'Nothing happens for ten seconds. Then signal.aborted becomes true.',
      rule: 'Each loop pauses between two rounds, and ends when signal.aborted is true.',
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        await judge.run(10_000)
        const count = world.requests.length
        if (count > MAX_REQUESTS_AT_REST) judge.fail(`You have sent ${count} requests in ten seconds. Do you pause?`)
        world.shutDown()
        await judge.run(2_000)
        const before = world.requests.length
        await judge.run(3_000)
        const late = world.requests[before]
        if (late) judge.fail('signal.aborted is true, but you still send requests.', late.caller)
      },
    }),
    scene('one refused pod does not stop the others', SCHEDULER, {
      scenario: 'The pods a, b and c wait. For a while, the API server refuses every binding of b.',
      rule: 'An error with one pod is logged, and never stops the others. That pod is tried again.',
      async play(world, judge) {
        world.addNode('node-1')
        for (const name of ['a', 'b', 'c']) world.addPod(name)
        world.server.refuses = ({ subresource, name }) => subresource === 'binding' && name === 'b'
        await judge.run(1_000)
        world.start()
        await world.allBound(SOON_MS, 'b')
        await judge.run(3_000)
        const isLogged = world.logged.some((line) => /refuses|Forbidden/.test(line))
        if (!isLogged) judge.fail('The binding of b was refused, and your log says nothing about that error.')
        judge.note('the API server accepts the binding now')
        world.server.refuses = () => false
        await world.allBound(SOON_MS)
      },
    }),
    scene('a request fails while you choose a node', SCHEDULER, {
      scenario: 'The pod web is created. For a few seconds, the API server refuses to list the nodes for it.',
      rule: 'Choosing a node can fail, too. Catch the errors of all that you do for a pod.',
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        await judge.run(3_000)
        // A scheduler that lists the nodes although no pod waits does not list them for a pod.
        const listsForEachPod = world.listsOf(resources.nodes).length === 0
        world.server.refuses = ({ resource }) => listsForEachPod && resource === resources.nodes
        world.addPod('web')
        await judge.run(3_000)
        world.server.refuses = () => false
        await world.allBound(SOON_MS)
      },
    }),
    scene('a pod that has waited gets the room that becomes free', SCHEDULER, {
      scenario: 'The only node is full when web is created. Then the pod on the node is deleted.',
      rule: 'A pod without a node is tried in every pass, however long ago it was created.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '2' })
        for (const name of ['old-1', 'old-2']) world.addPod(name, ONE_CPU, { nodeName: 'node-1' })
        world.start()
        await judge.run(2_000)
        world.addPod('web', ONE_CPU)
        await judge.run(3_000)
        for (const name of ['old-1', 'old-2']) world.removePod(name)
        await judge.run(3_000)
        world.addPod('shop', ONE_CPU)
        await judge.run(5_000)
        if (world.nodeOf('shop') && !world.nodeOf('web')) {
          const message = 'shop has a node. The pod web came first, and still waits, although it fits on node-1.'
          judge.fail(world.aboutPod('web', message))
        }
        await world.allBound(SOON_MS)
      },
    }),
    scene('a new pod is bound at once', SCHEDULER, {
      scenario: 'Four pods are created at odd moments. Their events reach you within a few milliseconds.',
      rule: `An event starts the next pass. A new pod has a node after ${PROMPTLY_MS} milliseconds at most.`,
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        for (const name of ['a', 'b', 'c', 'd']) {
          await judge.run(2_300)
          world.addPod(name)
          await expectPromptBinding(world, name, 'although you knew of it')
        }
      },
    }),
    scene('new room is used at once', SCHEDULER, {
      scenario: 'A pod waits for a full node, until the pod on it is deleted. Another one waits until a node is added.',
      rule: 'Each event of each cache starts the next pass, whatever its type is.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
        world.start()
        await judge.run(2_000)
        world.addPod('a', ONE_CPU)
        await judge.run(2_300)
        world.removePod('old')
        await expectPromptBinding(world, 'a', 'after you heard that old is gone')
        world.addPod('b', ONE_CPU)
        await judge.run(2_300)
        world.addNode('node-2')
        await expectPromptBinding(world, 'b', 'after you heard of node-2')
      },
    }),
    scene('a change of an object ends the pause, too', SCHEDULER, {
      scenario: 'A pod waits until the cordon of the only node is lifted. Another one waits until that pod has ended.',
      rule: 'A MODIFIED event starts the next pass, as every other event does.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' }, { spec: { unschedulable: true } })
        world.addPod('job', ONE_CPU)
        world.start()
        await judge.run(2_300)
        world.liftCordon('node-1')
        await expectPromptBinding(world, 'job', 'after you heard that node-1 is open')
        world.addPod('web', ONE_CPU)
        await judge.run(2_300)
        world.finishPod('job')
        await expectPromptBinding(world, 'web', 'after you heard that job has ended')
      },
    }),
    scene('an event only ends the pause', SCHEDULER, {
      scenario: 'Two pods are created together. Then a third one comes, whose binding is refused for five seconds.',
      rule: 'One pass runs at a time. Without an event, the pause after it still lasts a second.',
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        await judge.run(2_000)
        for (const name of ['a', 'b']) world.addPod(name)
        await judge.run(2_000)
        for (const name of ['a', 'b']) world.expectOneBinding(name)
        world.server.refuses = ({ subresource }) => subresource === 'binding'
        world.addPod('c')
        await judge.run(NEXT_TRY_MS)
        if (world.bindingsOf('c').length === 1) {
          const message = `The binding of c was refused, and you have not tried again within ${NEXT_TRY_MS} ms.`
          judge.fail(world.aboutPod('c', `${message} Without an event, the pause must end after a second.`, message))
        }
        await judge.run(5_000 - NEXT_TRY_MS)
        const { length } = world.bindingsOf('c')
        if (length <= MAX_TRIES_IN_FIVE_SECONDS) return
        judge.fail(world.aboutPod('c', `You have tried to bind c ${length} times in five seconds, without an event.`))
      },
    }),
  ]
}

async function expectPromptBinding(world: LessonWorld, pod: string, circumstance: string): Promise<void> {
  const sinceMs = world.elapsedMs
  await world.allBound(SOON_MS)
  const waitedMs = Math.round(world.elapsedMs - sinceMs)
  if (waitedMs <= PROMPTLY_MS) return
  const caption = `${pod} got its node only after ${waitedMs} ms.`
  world.judge.fail(world.aboutPod(pod, `The pod ${pod} has waited for ${waitedMs} ms, ${circumstance}.`, caption))
}
