/** Scenes about the caches, and about the bindings that they do not show yet. */
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { type DefineScene, type LessonWorld, ONE_CPU, SCHEDULER, SOON_MS, WATCH } from './lesson-world.ts'

const MAX_LISTS_AT_REST = 5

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
      scenario: 'A pod waits for a full node. Then the pod on the node is deleted.',
      rule: 'A DELETED event has the last state of its object. Take that object out of the cache.',
      async play(world, judge) {
        world.addNode('node-1', { cpu: '1' })
        world.addPod('old', ONE_CPU, { nodeName: 'node-1' })
        world.addPod('web', ONE_CPU)
        world.start()
        await judge.run(3_000)
        world.removePod('old')
        const problem = 'The pod web waits, although old is gone. What do you do with a DELETED event?'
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
        const [, again] = world.bindingsOf('web')
        if (again) judge.fail('You have bound web, and then you have sent another binding for it.', again.caller)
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
function whyUnbound(world: LessonWorld): string | undefined {
  const [listed, watched] = ['web', 'shop'].map((pod) => world.nodeOf(pod))
  if (!listed && !watched) return 'No pod has a node. Either your cache stays empty, or no pass runs.'
  if (!listed) return 'The pod web has no node. It was in the list: do you put the items into your cache?'
  if (!watched) return 'The pod shop has no node. It came after the list: does an ADDED event reach your cache?'
  return undefined
}

async function expectFewLists(world: LessonWorld, kind: Resource): Promise<void> {
  const before = world.listsOf(kind).length
  await world.expectRest(60_000)
  const lists = world.listsOf(kind).slice(before)
  if (lists.length <= MAX_LISTS_AT_REST) return
  world.judge.fail(
    `You have asked for ${lists.length} lists of all ${kind.plural} in a quiet minute.`,
    lists[0]!.caller,
  )
}
