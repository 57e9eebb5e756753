/** Scenes about the caches, and about the bindings that they do not show yet. */

import { type Resource, resources } from '#kit/api/resources.ts'
import { about, type Finding } from '#simulation/judge/finding.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { type DefineScene, type LessonWorld, ONE_CPU, SCHEDULER, SOON_MS, WATCH } from './lesson-world.ts'

const MAX_LISTS_AT_REST = 5
/** It allows a pause of a tenth of a second. */
const MAX_LISTS_IN_FIVE_SECONDS = 50

const LOST = { type: 'lost request' } as const

export function cacheScenes(scene: DefineScene): Scene[] {
  return [
    scene('the pods are listed only once', WATCH, {
      scenario: 'A pod is there at the start, and another one comes. Then nothing happens for a minute.',
      rule: 'List the pods once, and then watch them. The cache has the items of the list, and each change after it.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        world.start()
        await judge.run(2_000)
        world.addPod('shop')
        await judge.eventually(() => whyUnbound(world), SOON_MS)
        await judge.run(2_000)
        const [, again] = [world.bindingsOf('web'), world.bindingsOf('shop')].find(({ length }) => length > 1) ?? []
        if (again) {
          judge.fail(`You bind ${again.name} again. Does a MODIFIED event reach your cache?`, again.caller)
        }
        await expectFewLists(world, resources.pods)
      },
    }),
    scene('a deleted pod leaves the cache', WATCH, {
      scenario: 'For a minute, a pod waits for a full node. Then the pod on the node is deleted.',
      rule: 'Look for room in the cache, and not in a list. A DELETED event takes its object out of the cache.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
        world.addPod('web', ONE_CPU)
        world.start()
        await judge.run(3_000)
        await expectFewLists(world, resources.pods)
        world.removePod('old')
        const problem = world.aboutPod(
          'web',
          'The pod web waits, although old is gone. What do you do with a DELETED event?',
        )
        await judge.eventually(() => (world.nodeOf('web') ? undefined : problem), SOON_MS)
      },
    }),
    scene('the cache tells namespaces apart', WATCH, {
      scenario: 'Two pods have the same name. They are in two namespaces, which are like folders.',
      rule: 'A name alone is no key for the cache. objectKey has the namespace, too.',
      async play(world) {
        world.addNode('node-1')
        world.addPod('blog/web')
        world.addPod('shop/web', [{}], { nodeName: 'node-1' })
        world.start()
        await world.allBound(SOON_MS)
      },
    }),
    scene('a BOOKMARK does not get into the cache', WATCH, {
      scenario: 'Each of your watches gets an event of the type BOOKMARK. Then a pod is created.',
      rule: 'The object of a BOOKMARK is no pod, and no node. Skip the event.',
      async play(world, judge) {
        world.addNode('node-1')
        world.start()
        await judge.run(2_000)
        world.sendBookmarks()
        await judge.run(2_000)
        world.addPod('web')
        await world.allBound(SOON_MS)
      },
    }),
    scene('a waiting pod causes no lists', WATCH, {
      scenario: 'A pod fits on no node, and waits for a minute. Then a larger node is added.',
      rule: 'List the nodes once, and then watch them, too.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        world.addPod('large', [{ cpu: '2' }])
        world.start()
        await judge.run(2_000)
        await expectFewLists(world, resources.nodes)
        world.addNode('node-2')
        await world.allBound(SOON_MS)
      },
    }),
    scene('an assumed pod is not bound again', SCHEDULER, {
      scenario: 'You bind a pod. Watch events of pods are 10 seconds late.',
      rule: 'A pod that you have bound needs no second binding, although the cache still shows it waiting.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        world.lag(resources.pods, 10_000)
        world.start()
        await world.allBound(SOON_MS)
        await judge.run(5_000)
        world.expectOneBinding('web')
      },
    }),
    scene('an assumed pod counts as any other', SCHEDULER, {
      scenario:
        'Two nodes have room for two pods each. Two pods wait, and then three more. Watch events of pods are 15 ' +
        'seconds late. Later, one of the pods that you have bound ends.',
      rule: 'An assumed pod counts on its own node only, for the room and for the score, until it has ended.',
      async play(world, judge) {
        for (const name of ['node-1', 'node-2']) world.addNode(name, { cpu: '2' })
        for (const name of ['a', 'b']) world.addPod(name, ONE_CPU)
        world.lag(resources.pods, 15_000)
        world.start()
        await world.allBound(SOON_MS)
        if (world.nodeOf('a') === world.nodeOf('b')) {
          judge.fail(
            world.aboutPod('b', `You have bound a and b to ${world.nodeOf('a')}, and the other node is empty.`),
          )
        }
        for (const name of ['c', 'd', 'e']) world.addPod(name, ONE_CPU)
        await world.allBound(15_000 + SOON_MS)
        world.finishPod('a')
        await world.allBound(15_000 + SOON_MS)
      },
    }),
    scene('each new try of a watch comes after a pause', WATCH, {
      scenario: 'For five seconds, the API server ends each watch as soon as it has begun, without an error.',
      rule: 'Pause before each new list, whether the watch has thrown or has ended quietly.',
      async play(world, judge) {
        world.addNode('node-1')
        world.server.onServed = ({ verb }) => {
          if (verb === 'watch') world.clock.setTimer(10, () => world.endWatches())
        }
        world.start()
        await judge.run(5_000)
        const lists = world.listsOf(resources.pods)
        if (lists.length <= MAX_LISTS_IN_FIVE_SECONDS) return
        const message = `Your watches end quietly, and you have listed the pods ${lists.length} times in five seconds.`
        judge.fail(message, lists.at(-1)!.caller)
      },
    }),
    scene('a pod is replaced while its binding is on its way', SCHEDULER, {
      scenario: 'You bind web, a pod for zone a. Before the request arrives, a pod for zone b replaces it.',
      rule: 'Only the API server can check and write in one step. So the binding has the uid of its pod.',
      async play(world, judge) {
        for (const zone of ['a', 'b']) world.addNode(`node-${zone}`, {}, { metadata: { labels: { zone } } })
        world.addPod('web', ONE_CPU, { nodeSelector: { zone: 'a' } })
        // The server asks this before it carries out a request.
        world.server.refuses = ({ subresource }) => {
          if (subresource !== 'binding' || world.bindingsOf('web').length > 1) return false
          judge.note('a pod for zone b replaces web')
          world.removePod('web')
          world.addPod('web', ONE_CPU, { nodeSelector: { zone: 'b' } })
          return false
        }
        world.start()
        await world.allBound(SOON_MS)
      },
    }),
    scene('a binding without an answer keeps its node', SCHEDULER, {
      scenario:
        'A node has room for one of two pods. Your first binding is stored, but you get a ConnectionError. ' +
        'Watch events of pods are 10 seconds late. Then a second node is added.',
      rule: 'After a ConnectionError, the write may have happened. Its room stays taken, on that very node.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        for (const name of ['a', 'b']) world.addPod(name, ONE_CPU)
        world.lag(resources.pods, 10_000)
        world.lose('answer', ({ subresource }) => subresource === 'binding')
        world.start()
        await judge.run(4_000)
        world.addNode('node-2', { cpu: '1' })
        await world.allBound()
        await judge.run(12_000)
      },
    }),
    scene('a binding is sent again for the same node', SCHEDULER, {
      scenario:
        'node-1 has a small pod, and room for one of two more. The answer to your first binding is lost, and watch ' +
        'events of pods are 10 seconds late. Then an empty node is added.',
      rule: 'A pod whose binding may be stored keeps its node, even if there is a better one now.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        world.addPod('agent', [{}], { nodeName: 'node-1' })
        for (const name of ['a', 'b']) world.addPod(name, ONE_CPU)
        world.lag(resources.pods, 10_000)
        world.lose('answer', ({ subresource }) => subresource === 'binding')
        world.start()
        await judge.run(4_000)
        world.addNode('node-2', { cpu: '1' })
        await world.allBound()
      },
    }),
    scene('a node is cordoned while its bindings are lost', SCHEDULER, {
      scenario: 'For 10 seconds, all your bindings are lost. Meanwhile, node-1 is cordoned, and node-2 is added.',
      rule: 'Each binding that you send must be right for the node as it is now, also a second try.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web', ONE_CPU)
        const endLosses = world.addMishaps(({ subresource }) => (subresource === 'binding' ? LOST : undefined))
        world.start()
        await judge.run(3_000)
        world.cordon('node-1')
        world.addNode('node-2')
        await judge.run(7_000)
        judge.note('your bindings arrive now')
        endLosses()
        await world.allBound()
      },
    }),
    scene('a late binding keeps its room on the first node', SCHEDULER, {
      scenario:
        'Each node has room for one pod. Your first binding of a, to node-1, arrives 20 seconds after its error. ' +
        'Your next ones are lost. Meanwhile, node-1 is cordoned for a while, node-2 is added, and b is created.',
      rule: 'Any binding that you have sent may still arrive. The pod takes room on each node that you have asked for.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        world.addPod('a', ONE_CPU)
        world.addMishaps(({ subresource, name }) => {
          if (subresource !== 'binding' || name !== 'a') return undefined
          return world.bindingsOf('a').length === 1 ? { type: 'late request', lateMs: 21_000 } : LOST
        })
        world.start()
        await judge.run(3_000)
        world.cordon('node-1')
        world.addNode('node-2', { cpu: '1' })
        await judge.run(6_000)
        world.addPod('b', ONE_CPU)
        world.liftCordon('node-1')
        await judge.run(15_000)
        await world.allBound()
      },
    }),
    scene('an assumption is about one pod', SCHEDULER, {
      scenario: 'Directly after you have bound web, it is deleted, and a new pod gets its name.',
      rule: 'Remember a binding by the uid of its pod. A new pod with the same name still needs a node.',
      async play(world, judge) {
        world.addNode('node-1')
        world.addPod('web')
        world.lag(resources.pods, 2_500)
        world.start()
        await world.allBound(SOON_MS)
        judge.note('web is deleted, and a new pod gets its name')
        world.removePod('web')
        world.addPod('web')
        await world.allBound(SOON_MS)
      },
    }),
  ]
}

/** Which of the two pods is left tells which part of the cache is missing. */
function whyUnbound(world: LessonWorld): Finding | undefined {
  const [listed, watched] = ['web', 'shop'].map((pod) => world.nodeOf(pod))
  if (!listed && !watched) return 'No pod has a node. Either your cache stays empty, or no pass runs.'
  if (listed && watched) return undefined
  return listed
    ? world.aboutPod('shop', 'The pod shop has no node. It came after the list: does an ADDED event reach your cache?')
    : world.aboutPod('web', 'The pod web has no node. It was in the list: do you put the items into your cache?')
}

async function expectFewLists(world: LessonWorld, kind: Resource): Promise<void> {
  const before = world.listsOf(kind).length
  await world.expectRest(60_000)
  const lists = world.listsOf(kind).slice(before)
  if (lists.length <= MAX_LISTS_AT_REST) return
  const message = `You have asked for ${lists.length} lists of all ${kind.plural} in a quiet minute.`
  world.judge.fail(about(`all ${kind.plural}`, message), lists[0]!.caller)
}
