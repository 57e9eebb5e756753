/** Step 4.1: a local cache that is right, and one delta for each change. */
import { describe, expect } from 'vitest'
import { type Delta, InformerStore } from '#controllers/informer-store.ts'
import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { objectKey } from '#kit/api/objects.ts'
import type { WatchEvent } from '#kit/contracts/api-client.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { node, pod } from './support/objects.ts'

const at = (name: string, resourceVersion: number, more: { node?: string; uid?: string } = {}): Stored<Pod> =>
  pod(name, {
    node: more.node,
    metadata: { resourceVersion: String(resourceVersion), ...(more.uid && { uid: more.uid }) },
  })
const list = (resourceVersion: number, ...items: Stored<Pod>[]) =>
  deepFreeze({ resourceVersion: String(resourceVersion), items })
const event = (type: 'ADDED' | 'MODIFIED' | 'DELETED', object: Stored<Pod>): WatchEvent<Pod> =>
  deepFreeze({ type, object })
/** "added a@1" */
const words = (deltas: readonly Delta<Pod>[]) =>
  deltas.map(({ type, object: { metadata } }) => `${type} ${metadata.name}@${metadata.resourceVersion}`)

describe('the next request', () => {
  labTest(
    'is a list while there is no resourceVersion',
    {
      scenario: 'An informer is new. It has seen no list and no event.',
      rule: 'A watch needs a resourceVersion from which to continue. Without one, the informer lists.',
      source: 'client-go tools/cache/reflector.go: ListAndWatch',
    },
    () => {
      expect(new InformerStore<Pod>().nextRequest()).toEqual({ request: 'list' })
    },
  )

  labTest(
    'is a list first, and then a watch from its resourceVersion',
    {
      scenario: 'An informer is new. Its first list has the resourceVersion 7.',
      rule: 'List once, then watch from the resourceVersion of the list.',
      source: 'client-go tools/cache/reflector.go: ListAndWatch',
    },
    () => {
      const store = new InformerStore<Pod>()
      expect(store.nextRequest()).toEqual({ request: 'list' })
      store.replace(list(7, at('a', 5)))
      expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '7' })
      noteInput('the first list has no objects')
      const empty = new InformerStore<Pod>()
      empty.replace(list(7))
      expect(empty.nextRequest()).toEqual({ request: 'watch', resourceVersion: '7' })
    },
  )

  labTest(
    'continues from the last event or bookmark',
    {
      scenario:
        'The list has the resourceVersion 7, then comes an event with 9 and a bookmark with 12. Then the connection breaks.',
      rule: 'A watch continues from the newest resourceVersion seen. So no event is missed, and none comes twice.',
      source: 'client-go tools/cache/reflector.go: lastSyncResourceVersion; KEP-956 (bookmarks)',
    },
    () => {
      const store = new InformerStore<Pod>()
      store.replace(list(7))
      store.apply(event('ADDED', at('a', 9)))
      expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '9' })
      expect(store.apply({ type: 'BOOKMARK', object: at('', 12) })).toEqual([])
      store.interrupted('ConnectionLost')
      expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '12' })
      noteRule('apply remembers the resourceVersion of every event, also if the event gives no delta.')
      noteInput('DELETED a@13')
      store.apply(event('DELETED', at('a', 13)))
      expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '13' })
      noteInput('DELETED x@14, which is not in the cache')
      store.apply(event('DELETED', at('x', 14)))
      expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '14' })
      noteRule('A bookmark is no object, so it never enters the cache.')
      expect(store.list().map(objectKey)).toEqual([])
    },
  )

  labTest(
    'is a new list only if the server no longer has the history',
    {
      scenario:
        'A watch from 7 ends with several errors, at last with Expired and Gone. A list with the resourceVersion 9 follows these two.',
      rule: 'Expired and Gone (both 410) mean that the server has compacted the history after this resourceVersion. Then the cache must be compared with a new list.',
      source: 'client-go tools/cache/reflector.go: isExpiredError',
    },
    () => {
      const store = new InformerStore<Pod>()
      store.interrupted('InternalError')
      store.replace(list(7, at('a', 5)))
      noteRule('A busy server has not lost its history, and a list would make it busier. So the watch continues.')
      noteInput('a watch from 7 ends with TooManyRequests')
      store.interrupted('TooManyRequests')
      const watch = { request: 'watch', resourceVersion: '7' }
      expect(store.nextRequest()).toEqual(watch)
      noteRule(
        'After other errors of the server, the watch can continue, too. client-go lists again, which is also right.',
      )
      for (const reason of ['InternalError', 'Forbidden'] as const) {
        noteInput(`a watch from 7 ends with ${reason}`)
        store.interrupted(reason)
        expect(store.nextRequest()).toBeOneOf([watch, { request: 'list' }])
        store.replace(list(7, at('a', 5)))
      }
      for (const reason of ['Expired', 'Gone'] as const) {
        noteRule(
          'Expired and Gone mean that the server has deleted the history after our resourceVersion. So a list is needed.',
        )
        noteInput(`a watch ends with ${reason}`)
        store.interrupted(reason)
        expect(store.nextRequest()).toEqual({ request: 'list' })
        noteRule('The cache stays as it is after an error: the next list is compared with it.')
        expect(store.list().map(objectKey)).toEqual(['default/a'])
        noteRule(
          'After each list, the watch starts at the resourceVersion of this list, even if no object has changed.',
        )
        store.replace(list(9, at('a', 5)))
        expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '9' })
      }
    },
  )
})

describe('a list', () => {
  labTest(
    'gives a delta for each difference from the cache',
    {
      scenario: 'The cache has a, b and c. In the new list, a is the same, b has changed, c is missing, and d is new.',
      rule: 'The deltas are those that the missed events would have given. An object that has not changed gives none.',
      source: 'client-go tools/cache/delta_fifo.go: Replace',
    },
    () => {
      const store = new InformerStore<Pod>()
      noteInput('an empty cache, and the list a@1, b@2, c@3')
      const first = store.replace(list(5, at('a', 1), at('b', 2), at('c', 3)))
      expectSameItems(words(first), ['added a@1', 'added b@2', 'added c@3'])
      noteInput('the cache a@1, b@2, c@3, and the list a@1, b@8, d@9')
      const deltas = store.replace(list(9, at('a', 1), at('b', 8), at('d', 9)))
      expectSameItems(words(deltas), ['deleted c@3', 'updated b@8', 'added d@9'])
      noteRule('An update also contains the previous object.')
      expect(deltas.find(({ type }) => type === 'updated')).toMatchObject({
        previous: { metadata: { resourceVersion: '2' } },
      })
      noteRule('After a list, the cache has exactly the objects of this list.')
      expectSameItems(store.list(), [at('a', 1), at('b', 8), at('d', 9)])
      noteInput('the cache a@1, b@8, d@9, and an empty list')
      expectSameItems(words(store.replace(list(12))), ['deleted a@1', 'deleted b@8', 'deleted d@9'])
    },
  )

  labTest(
    'notices that another object has taken a name',
    {
      scenario: 'While the connection was down, pod a was deleted and created again.',
      rule: 'An update is about one object. A pod with another uid is not the pod of the cache, whatever its name is.',
      source: 'Kubernetes object identity: metadata.uid',
    },
    () => {
      const store = new InformerStore<Pod>()
      store.replace(list(5, at('a', 1, { uid: 'first' })))
      const deltas = store.replace(list(9, at('a', 8, { uid: 'second' })))
      expect(deltas.map(({ type, object }) => [type, object.metadata.uid])).toEqual([
        ['deleted', 'first'],
        ['added', 'second'],
      ])
    },
  )

  labTest(
    'keeps objects of different namespaces apart',
    {
      scenario: 'The namespaces default and shop each have a pod a. Then the one in shop is deleted.',
      rule: 'The key of an object is "namespace/name" (objectKey).',
      source: 'client-go tools/cache/store.go: MetaNamespaceKeyFunc',
    },
    () => {
      const store = new InformerStore<Pod>()
      const inShop = pod('a', { metadata: { namespace: 'shop', uid: 'uid-in-shop', resourceVersion: '2' } })
      store.replace(list(5, at('a', 1), inShop))
      expect(store.get('shop/a')).toEqual(inShop)
      expect(words(store.replace(list(6, at('a', 1))))).toEqual(['deleted a@2'])
      expect(store.get('default/a')).toEqual(at('a', 1))
      noteRule('The key of an object without a namespace is its name alone (objectKey).')
      noteInput('a list with the node n1, and then ADDED n2')
      const nodes = new InformerStore<Node>()
      nodes.replace({ resourceVersion: '1', items: [node('n1', 'True')] })
      nodes.apply({ type: 'ADDED', object: node('n2', 'True', { metadata: { resourceVersion: '2' } }) })
      expect(['n1', 'n2'].map((name) => nodes.get(name)?.metadata.name)).toEqual(['n1', 'n2'])
    },
  )
})

describe('a watch event', () => {
  labTest(
    'gives the matching delta',
    {
      scenario: 'Pod a is created, changed and deleted.',
      rule: 'Each event that changes the cache gives one delta, with the object of the event.',
      source: 'client-go tools/cache/shared_informer.go: OnAdd, OnUpdate, OnDelete',
    },
    () => {
      const store = new InformerStore<Pod>()
      const added = store.apply(event('ADDED', at('a', 1)))
      const updated = store.apply(event('MODIFIED', at('a', 2)))
      const deleted = store.apply(event('DELETED', at('a', 3)))
      expect(words([...added, ...updated, ...deleted])).toEqual(['added a@1', 'updated a@2', 'deleted a@3'])
      noteRule('An update also contains the previous object.')
      expect(updated[0]).toMatchObject({ previous: { metadata: { resourceVersion: '1' } } })
      noteRule('A deleted object leaves the cache.')
      expect(store.list().map(objectKey), 'what the cache holds in the end').toEqual([])
    },
  )

  labTest(
    'is compared with the cache, whatever its type says',
    {
      scenario: 'The first event about pod a is MODIFIED. Then comes ADDED, with a newer version.',
      rule: 'An object that is not in the cache is added. One that is in the cache is updated.',
      source: 'client-go tools/cache/controller.go: processDeltas',
    },
    () => {
      const store = new InformerStore<Pod>()
      const first = store.apply(event('MODIFIED', at('a', 1)))
      const second = store.apply(event('ADDED', at('a', 2)))
      expect(words([...first, ...second])).toEqual(['added a@1', 'updated a@2'])
    },
  )

  labTest(
    'gives no delta if it changes nothing',
    {
      scenario:
        'After the list, the server sends ADDED for an object that was in it, and DELETED for one that was not.',
      rule: 'Each change gives one delta, however often the server repeats it.',
      source: 'client-go tools/cache/delta_fifo.go',
    },
    () => {
      const store = new InformerStore<Pod>()
      store.replace(list(5, at('a', 1)))
      noteInput('the cache a@1, and ADDED a@1')
      expect(store.apply(event('ADDED', at('a', 1)))).toEqual([])
      noteInput('the cache a@1, and DELETED never@6')
      expect(store.apply(event('DELETED', at('never', 6)))).toEqual([])
      noteRule('An event with another version of an object in the cache is an update.')
      noteInput('the cache a@1, and ADDED a@7')
      expect(words(store.apply(event('ADDED', at('a', 7))))).toEqual(['updated a@7'])
      noteRule('An event with the version that the cache has gives no delta.')
      noteInput('the cache a@7, and MODIFIED a@7')
      expect(store.apply(event('MODIFIED', at('a', 7)))).toEqual([])
    },
  )
})

describe('an index', () => {
  labTest(
    'finds objects by a field, also after the field has changed',
    {
      scenario:
        'There are pods on the nodes n1 and n2, and one without a node. This one is bound to n1, and another one is deleted.',
      rule: 'An index finds an object by the values that it has now, and by no others.',
      source: 'client-go tools/cache/thread_safe_store.go: updateIndices',
    },
    () => {
      const store = new InformerStore<Pod>({ byNode: 'spec.nodeName' })
      const on = (node: string) =>
        store
          .byIndex('byNode', node)
          .map(({ metadata }) => metadata.name)
          .sort()
      noteInput('an empty cache')
      expect(on('n1')).toEqual([])
      noteInput('a list with a on n1, b on n2, and c without a node')
      store.replace(list(5, at('a', 1, { node: 'n1' }), at('b', 2, { node: 'n2' }), at('c', 3)))
      expect({ n1: on('n1'), n2: on('n2') }).toEqual({ n1: ['a'], n2: ['b'] })
      noteInput('then the events MODIFIED c on n1, and DELETED a')
      store.apply(event('MODIFIED', at('c', 6, { node: 'n1' })))
      store.apply(event('DELETED', at('a', 7, { node: 'n1' })))
      expect(on('n1')).toEqual(['c'])
      noteInput('then a list with only c, on n2')
      store.replace(list(9, at('c', 8, { node: 'n2' })))
      expect({ n1: on('n1'), n2: on('n2') }).toEqual({ n1: [], n2: ['c'] })
      noteRule('A lookup returns the present version of an object.')
      noteInput('then MODIFIED c@10, still on n2')
      store.apply(event('MODIFIED', at('c', 10, { node: 'n2' })))
      expect(store.byIndex('byNode', 'n2').map(({ metadata }) => metadata.resourceVersion)).toEqual(['10'])
      noteRule('An object leaves the index under the values that it had in the cache, whatever the event says.')
      noteInput('then DELETED c, whose object names n1')
      store.apply(event('DELETED', at('c', 11, { node: 'n1' })))
      expect(store.byIndex('byNode', 'n2')).toEqual([])
    },
  )

  labTest(
    'finds an object by each of several values',
    {
      scenario: 'A pod has two owners. It is looked up by the uid of each. Then one owner reference is removed.',
      rule: 'A path may find several values (`fieldValues`), and each of them finds the object.',
      source: 'client-go tools/cache/index.go: IndexFunc',
    },
    () => {
      const store = new InformerStore<Pod>({ byOwner: 'metadata.ownerReferences.uid' })
      const owner = (uid: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', name: uid, uid })
      store.apply(event('ADDED', pod('a', { metadata: { ownerReferences: [owner('one'), owner('two')] } })))
      const owned = () => ({
        'by one': store.byIndex('byOwner', 'one').map(objectKey),
        'by two': store.byIndex('byOwner', 'two').map(objectKey),
      })
      expect(owned()).toEqual({ 'by one': ['default/a'], 'by two': ['default/a'] })
      const metadata = { resourceVersion: '2', ownerReferences: [owner('two')] }
      store.apply(event('MODIFIED', pod('a', { metadata })))
      expect(owned(), 'when "one" is no owner any more').toEqual({ 'by one': [], 'by two': ['default/a'] })
      noteRule('byIndex throws an Error if the store has no such index.')
      expect(() => store.byIndex('byMood', 'good'), 'an index that was not declared').toThrow()
    },
  )

  labTest(
    'finds objects without looking at the others',
    {
      scenario: 'The pod a is on n1, and b is on n2. The test counts how often a lookup of n1 reads the spec of b.',
      rule: 'A lookup reads only the index, so it is fast even in a large cluster. Each change of the cache updates the index.',
      source: 'client-go tools/cache/thread_safe_store.go: ByIndex',
      // The checker's sandbox gets a copy of the pod, without the getter that `fieldValues` calls.
      watchesGivenCode: true,
    },
    () => {
      let reads = 0
      const { spec, ...rest } = at('b', 2, { node: 'n2' })
      const watched = {
        ...rest,
        get spec() {
          reads++
          return spec
        },
      }
      const store = new InformerStore<Pod>({ byNode: 'spec.nodeName' })
      store.replace(list(2, watched))
      // A store may build its index at the first lookup.
      store.byIndex('byNode', 'n2')
      store.apply(event('ADDED', at('a', 3, { node: 'n1' })))
      reads = 0
      expect(store.byIndex('byNode', 'n1').map(objectKey)).toEqual(['default/a'])
      expect(reads, 'reads of the spec of b').toBe(0)
    },
  )

  labTest(
    'is one of several',
    {
      scenario:
        'A store has an index by node and one by owner. A pod on n1 has two owners. Then it is on n2, and has lost both.',
      rule: 'Each change of the cache updates all indexes, under all values.',
      source: 'client-go tools/cache/thread_safe_store.go: updateIndices',
    },
    () => {
      const store = new InformerStore<Pod>({ byNode: 'spec.nodeName', byOwner: 'metadata.ownerReferences.uid' })
      const ownerReferences = ['one', 'two'].map((uid) => ({ apiVersion: 'v1', kind: 'ConfigMap', name: uid, uid }))
      const found = () => ({
        'on n1': store.byIndex('byNode', 'n1').length,
        'of owner one': store.byIndex('byOwner', 'one').length,
        'of owner two': store.byIndex('byOwner', 'two').length,
      })
      store.apply(event('ADDED', pod('a', { node: 'n1', metadata: { ownerReferences } })))
      expect(found(), 'at first').toEqual({ 'on n1': 1, 'of owner one': 1, 'of owner two': 1 })
      store.apply(event('MODIFIED', at('a', 2, { node: 'n2' })))
      expect(found(), 'after the change').toEqual({ 'on n1': 0, 'of owner one': 0, 'of owner two': 0 })
    },
  )
})

labTest(
  'whatever happens to the connection, the cache and the deltas are right in the end',
  {
    scenario: 'A server changes pods at random. Watches break, continue, repeat events and expire at random.',
    rule: 'The cache is equal to what the server has. And all deltas, applied to an empty list, give the cache.',
    source: 'the contract of an informer: eventual consistency, each change once',
  },
  ({ seed }) => {
    for (const round of seeds(120)) {
      seed(round)
      const random = createRandom(round)
      const store = new InformerStore<Pod>({ byNode: 'spec.nodeName' })
      const server = new Map<string, Stored<Pod>>()
      const history: { version: number; event: WatchEvent<Pod> }[] = []
      const told = new Map<string, string>()
      let version = 1

      const change = () => {
        version += 1
        const name = random.pick(['a', 'b', 'c', 'd'])
        const known = server.get(name)
        const next = at(name, version, {
          node: random.pick(['n1', 'n2']),
          uid: known?.metadata.uid ?? `${name}${version}`,
        })
        if (known && random.chance(0.4)) {
          server.delete(name)
          history.push({ version, event: event('DELETED', next) })
        } else {
          server.set(name, next)
          history.push({ version, event: event(known ? 'MODIFIED' : 'ADDED', next) })
        }
      }
      const hear = (deltas: readonly Delta<Pod>[]) => {
        for (const delta of deltas) {
          const { name, uid } = delta.object.metadata
          if (delta.type === 'added') expect(told.has(name), `added ${name} twice`).toBe(false)
          else expect(told.get(name), `${delta.type} ${name} without having been told of it`).toBe(uid)
          if (delta.type === 'deleted') told.delete(name)
          else told.set(name, uid)
        }
      }
      const converse = (untilTheEnd: boolean) => {
        const next = store.nextRequest()
        if (next.request === 'list') return hear(store.replace(list(version, ...server.values())))
        for (const { version: of, event } of history) {
          if (of <= Number(next.resourceVersion)) continue
          if (!untilTheEnd && random.chance(0.2))
            return store.interrupted(random.pick(['ConnectionLost', 'Expired'] as const))
          hear(store.apply(event))
          if (random.chance(0.1)) hear(store.apply(event))
        }
      }
      for (let turn = 0; turn < 20; turn++) {
        for (let count = random.below(4); count > 0; count--) change()
        converse(false)
      }
      converse(true)
      converse(true)
      const held = [...server.values()]
      const versions = (pods: readonly Stored<Pod>[]) =>
        pods.map(({ metadata }) => `${metadata.uid}@${metadata.resourceVersion}`)
      noteRule('The cache is equal to what the server has. And all deltas, applied to an empty list, give the cache.')
      expectSameItems(versions(store.list()), versions(held), 'the cache')
      expectSameItems(
        told.values(),
        held.map(({ metadata }) => metadata.uid),
        'the objects that the deltas leave',
      )
      noteRule('An index finds an object by exactly the values that it has now, also if a list has replaced it.')
      for (const node of ['n1', 'n2']) {
        const onNode = held.filter(({ spec }) => spec?.nodeName === node)
        expectSameItems(versions(store.byIndex('byNode', node)), versions(onNode), `the index for ${node}`)
      }
    }
  },
)
