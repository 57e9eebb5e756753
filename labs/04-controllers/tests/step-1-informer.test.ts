/** Step 4.1: a local copy that is right, and one delta for each change. */
import { describe, expect } from 'vitest'
import { type Delta, InformerStore } from '#controllers/informer-store.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { objectKey } from '#kit/api/objects.ts'
import type { WatchEvent } from '#kit/contracts/api-client.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { createRandom, seeds } from '#testing/simulators/random.ts'
import { pod } from './support/objects.ts'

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
    },
  )

  labTest(
    'is a new list only if the server no longer has the history',
    {
      scenario: 'A watch from 7 ends three times: with an internal error, with Expired, and with Gone.',
      rule: 'Expired and Gone (both 410) mean that the server has compacted the history after this resourceVersion. Then the copy must be compared with a new list.',
      source: 'client-go tools/cache/reflector.go: isExpiredError',
    },
    () => {
      const store = new InformerStore<Pod>()
      store.interrupted('InternalError')
      store.replace(list(7, at('a', 5)))
      store.interrupted('InternalError')
      expect(store.nextRequest()).toEqual({ request: 'watch', resourceVersion: '7' })
      store.interrupted('Expired')
      expect(store.nextRequest()).toEqual({ request: 'list' })
      expect(store.list().map(objectKey), 'the copy stays readable meanwhile').toEqual(['default/a'])
      store.replace(list(9, at('a', 5)))
      store.interrupted('Gone')
      expect(store.nextRequest()).toEqual({ request: 'list' })
    },
  )
})

describe('a list', () => {
  labTest(
    'gives a delta for each difference from the copy',
    {
      scenario: 'The copy has a, b and c. In the new list, a is the same, b has changed, c is missing, and d is new.',
      rule: 'The deltas are those that the missed events would have given. An object that has not changed gives none.',
      source: 'client-go tools/cache/delta_fifo.go: Replace',
    },
    () => {
      const store = new InformerStore<Pod>()
      expect(words(store.replace(list(5, at('a', 1), at('b', 2), at('c', 3))))).toEqual([
        'added a@1',
        'added b@2',
        'added c@3',
      ])
      const deltas = store.replace(list(9, at('a', 1), at('b', 8), at('d', 9)))
      expect(words(deltas)).toEqual(['deleted c@3', 'updated b@8', 'added d@9'])
      expect(deltas[1]).toMatchObject({ type: 'updated', previous: { metadata: { resourceVersion: '2' } } })
      expect(store.list().map(objectKey).sort()).toEqual(['default/a', 'default/b', 'default/d'])
    },
  )

  labTest(
    'notices that another object has taken a name',
    {
      scenario: 'While the connection was down, pod a was deleted and created again.',
      rule: 'The uid identifies an object, not its name. The old pod was deleted, and a new one was added.',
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
})

describe('a watch event', () => {
  labTest(
    'gives the matching delta',
    {
      scenario: 'Pod a is created, changed and deleted.',
      rule: 'An update also contains the previous object, and a deletion the last known one.',
      source: 'client-go tools/cache/shared_informer.go: OnAdd, OnUpdate, OnDelete',
    },
    () => {
      const store = new InformerStore<Pod>()
      const added = store.apply(event('ADDED', at('a', 1)))
      const updated = store.apply(event('MODIFIED', at('a', 2)))
      const deleted = store.apply(event('DELETED', at('a', 3)))
      expect(words([...added, ...updated, ...deleted])).toEqual(['added a@1', 'updated a@2', 'deleted a@3'])
      expect(updated[0]).toMatchObject({ previous: { metadata: { resourceVersion: '1' } } })
      expect(store.list().map(objectKey), 'what the copy holds in the end').toEqual([])
    },
  )

  labTest(
    'is compared with the copy, whatever its type says',
    {
      scenario: 'The first event about pod a is MODIFIED. Then comes ADDED, with a newer version.',
      rule: 'An object that is not in the copy is added. One that is in the copy is updated.',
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
      expect(store.apply(event('ADDED', at('a', 1)))).toEqual([])
      expect(store.apply(event('DELETED', at('never', 6)))).toEqual([])
      expect(words(store.apply(event('ADDED', at('a', 7))))).toEqual(['updated a@7'])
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
      expect(on('n1')).toEqual([])
      store.replace(list(5, at('a', 1, { node: 'n1' }), at('b', 2, { node: 'n2' }), at('c', 3)))
      expect([on('n1'), on('n2')]).toEqual([['a'], ['b']])
      store.apply(event('MODIFIED', at('c', 6, { node: 'n1' })))
      store.apply(event('DELETED', at('a', 7, { node: 'n1' })))
      expect(on('n1')).toEqual(['c'])
      store.replace(list(9, at('c', 8, { node: 'n2' })))
      expect([on('n1'), on('n2')]).toEqual([[], ['c']])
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
      expect(() => store.byIndex('byMood', 'good'), 'an index that was not declared').toThrow()
    },
  )
})

labTest(
  'whatever happens to the connection, the copy and the deltas are right in the end',
  {
    scenario: 'A server changes pods at random. Watches break, continue, repeat events and expire at random.',
    rule: 'The copy is equal to what the server has. And all deltas, applied to an empty list, give the copy.',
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
      expect(
        store
          .list()
          .map(({ metadata }) => metadata.uid)
          .sort(),
      ).toEqual(held.map(({ metadata }) => metadata.uid).sort())
      expect([...told.values()].sort()).toEqual(held.map(({ metadata }) => metadata.uid).sort())
      for (const node of ['n1', 'n2']) {
        expect(
          store
            .byIndex('byNode', node)
            .map(({ metadata }) => metadata.uid)
            .sort(),
        ).toEqual(
          held
            .filter(({ spec }) => spec?.nodeName === node)
            .map(({ metadata }) => metadata.uid)
            .sort(),
        )
      }
    }
  },
)
