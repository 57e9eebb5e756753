/** Step 2.7: the watch cache. */
import { describe, expect } from 'vitest'
import * as watchCacheModule from '#apiserver/storage/watch-cache.ts'
import { type CacheChange, WatchCache } from '#apiserver/storage/watch-cache.ts'
import { describeValue, expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'
import { randomFor, stored } from './fixtures.ts'

const { selectChange } = withFrozenInputs(watchCacheModule)

/** What the client gets of the event. */
function eventFor(change: CacheChange, matched: boolean, matches: boolean) {
  noteInput({ type: change.type, matched, matches })
  const event = selectChange(change, matched, matches)
  return event && { type: event.type, object: event.object }
}

const SOURCE = 'apiserver pkg/storage/cacher/watch_cache.go'

/** A change of the object called `name` at this revision. */
function change(type: CacheChange['type'], name: string, revision: number): CacheChange {
  return { type, key: `/registry/pods/${name}`, revision, object: stored({ name, resourceVersion: String(revision) }) }
}

function cacheWith(capacity: number, changes: readonly CacheChange[], from = 10): WatchCache {
  const cache = new WatchCache(capacity)
  cache.replace(new Map(), from)
  for (const one of changes) cache.apply([one], one.revision)
  return cache
}

const revisionsAfter = (cache: WatchCache, revision: number) => {
  const changes = cache.changesAfter(revision)
  return changes === 'expired' ? 'expired' : changes.map((one) => one.revision)
}

/** Each row is the position of a watcher, and the revisions of the changes that it gets. */
function expectChanges(cache: WatchCache, rows: readonly [position: number, revisions: number[] | 'expired'][]): void {
  for (const [position, revisions] of rows) {
    noteInput(`changesAfter(${position})`)
    expect(revisionsAfter(cache, position), 'the revisions of the changes').toEqual(revisions)
  }
}
describe('the objects', () => {
  labTest(
    'begin with a list and follow the changes',
    {
      scenario:
        'A list at revision 10 holds web. Then db is added, web modified, db deleted. At last, three changes come together.',
      rule: 'The cache has the same objects as etcd, and knows its revision.',
      source: SOURCE,
    },
    () => {
      const cache = new WatchCache(100)
      const web = stored({ name: 'web', resourceVersion: '8' })
      cache.replace(new Map([['/registry/pods/web', web]]), 10)
      expect(cache.get('/registry/pods/web'), 'web, after the list').toEqual(web)
      expect(cache.revision, 'the revision, after the list').toBe(10)

      cache.apply([change('ADDED', 'db', 11)], 11)
      cache.apply([change('MODIFIED', 'web', 12)], 12)
      expect([...cache.entries().keys()].sort()).toEqual(['/registry/pods/db', '/registry/pods/web'])
      cache.apply([change('DELETED', 'db', 13)], 13)
      expect([...cache.entries().values()].map(({ metadata }) => metadata.resourceVersion)).toEqual(['12'])
      expect(cache.revision, 'revision').toBe(13)
      noteRule('All changes of one call are applied, in order. The cache is then at the revision of the call.')
      cache.apply([change('ADDED', 'db', 14), change('DELETED', 'web', 15), change('MODIFIED', 'db', 16)], 20)
      expect([...cache.entries().values()], 'the objects').toEqual([change('MODIFIED', 'db', 16).object])
      expect(cache.revision, 'revision').toBe(20)
      expectChanges(cache, [[13, [14, 15, 16]]])
    },
  )

  labTest(
    'have the revision of the last progress notification',
    {
      scenario: 'etcd says that it is at revision 40, and that nothing of this kind has changed.',
      rule: 'Without changes, the objects are valid at revision 40, too, so the cache can answer a list at 40. The revision never decreases.',
      source: `${SOURCE} (UpdateResourceVersion)`,
    },
    () => {
      const cache = cacheWith(100, [change('ADDED', 'web', 11)])
      cache.apply([], 40)
      expect({ revision: cache.revision, objects: cache.size, changes: revisionsAfter(cache, 10) }).toEqual({
        revision: 40,
        objects: 1,
        changes: [11],
      })
      cache.apply([], 39)
      expect(cache.revision, 'revision').toBe(40)
    },
  )

  labTest(
    'are those of the newest list',
    {
      scenario:
        'The connection was lost for long: a new list, at revision 50, no longer holds web. Then etcd is restored, and lists at 45.',
      rule: 'The cache has exactly the objects of the list, whatever the caller does with its map afterwards.',
      source: `${SOURCE} (Replace)`,
    },
    () => {
      const cache = cacheWith(100, [change('ADDED', 'web', 11)])
      const list = new Map([['/registry/pods/db', stored({ name: 'db' })]])
      cache.replace(list, 50)
      list.clear()
      expect([...cache.entries().keys()]).toEqual(['/registry/pods/db'])
      noteRule('After a list, the cache is at the revision of this list, whatever it was before.')
      cache.replace(new Map(), 45)
      expect(cache.revision, 'the revision after a list at 45').toBe(45)
    },
  )

  labTest(
    'start again from a list whose revision is not newer',
    {
      scenario:
        'The cache has listed web at revision 50. Then etcd is restored from a backup. A new list has only db, and db changes at the next revision.',
      rule: 'Anything may have happened before a list. The cache has its objects, and a watcher can continue from its revision.',
      source: `${SOURCE} (Replace)`,
    },
    () => {
      const listOf = (name: string) => new Map([[`/registry/pods/${name}`, stored({ name })]])
      for (const revision of [45, 50]) {
        noteInput(`The new list is at revision ${revision}.`)
        const cache = new WatchCache(100)
        cache.replace(listOf('web'), 50)
        cache.replace(listOf('db'), revision)
        expect([...cache.entries().keys()], 'the keys').toEqual(['/registry/pods/db'])
        cache.apply([change('MODIFIED', 'db', revision + 1)], revision + 1)
        expect(revisionsAfter(cache, revision), `the changes after ${revision}`).toEqual([revision + 1])
      }
    },
  )
})

describe('the changes for a watcher', () => {
  labTest(
    'stay as they are while the cache continues',
    {
      scenario: 'A watcher gets the changes after revision 10, and is still sending them when the next change arrives.',
      rule: 'A result does not change afterwards. Otherwise the watcher would send the next change twice.',
      source: `${SOURCE} (getAllEventsSinceLocked)`,
    },
    () => {
      const cache = cacheWith(100, [change('ADDED', 'web', 11)])
      const changes = cache.changesAfter(10)
      cache.apply([change('ADDED', 'db', 12)], 12)
      expect(changes).toEqual([change('ADDED', 'web', 11)])
    },
  )
})

describe('a cache that knows nothing yet', () => {
  labTest(
    'can follow an etcd from its first change',
    {
      scenario: 'No list was made; the first change of all arrives.',
      rule: 'A history from the very beginning is complete.',
      source: SOURCE,
    },
    () => {
      const cache = new WatchCache(10)
      cache.apply([change('ADDED', 'web', 1)], 1)
      expect([cache.size, cache.revision]).toEqual([1, 1])
    },
  )

  labTest(
    'returns no changes',
    {
      scenario: 'A watcher asks an empty cache for everything after 0.',
      rule: 'There were no changes, and the history is complete.',
      source: SOURCE,
    },
    () => expect(new WatchCache(10).changesAfter(0)).toEqual([]),
  )
})

describe('the history', () => {
  labTest(
    'returns all changes after a position, in order',
    {
      scenario: 'Changes at 11, 12, 15 and 16; watchers at 10, 12, 13 and 16.',
      rule: 'The watcher has already seen the change at its position.',
      source: `${SOURCE} (getAllEventsSinceLocked)`,
    },
    () => {
      const cache = cacheWith(
        100,
        [11, 12, 15, 16].map((revision) => change('MODIFIED', 'web', revision)),
      )
      expectChanges(cache, [
        [10, [11, 12, 15, 16]],
        [12, [15, 16]],
        [13, [15, 16]],
        [16, []],
      ])
    },
  )

  labTest(
    'returns nothing for a position that is not reached yet',
    {
      scenario: 'A client has got revision 99 from another API server. This one is at 11.',
      rule: 'The changes will arrive later. The position is not expired.',
      source: SOURCE,
    },
    () => expect(revisionsAfter(cacheWith(100, [change('ADDED', 'web', 11)]), 99)).toEqual([]),
  )

  labTest(
    'begins with the list',
    {
      scenario: 'The cache began with a list at 10. Watchers ask from 9 and from 10.',
      rule: 'The changes before the list are unknown, so position 9 is expired. The answer "no changes" would be wrong.',
      source: `${SOURCE} (getAllEventsSinceLocked: "too old resource version")`,
    },
    () => {
      const cache = cacheWith(100, [])
      expectChanges(cache, [
        [9, 'expired'],
        [10, []],
      ])
    },
  )

  labTest(
    'knows nothing before a new list',
    {
      scenario: 'Changes at 11 and 12, then a new list at 50.',
      rule: 'The changes between 12 and 50 are unknown, so watchers with a position before 50 must list again.',
      source: `${SOURCE} (Replace)`,
    },
    () => {
      const cache = cacheWith(100, [change('ADDED', 'web', 11), change('MODIFIED', 'web', 12)])
      cache.replace(new Map(), 50)
      expectChanges(cache, [
        [11, 'expired'],
        [12, 'expired'],
        [49, 'expired'],
        [50, []],
      ])
    },
  )

  labTest(
    'never goes back behind a new list',
    {
      scenario: 'A history for three changes is full, with 11, 12 and 13. After a new list at 50 comes a change at 51.',
      rule: 'The changes between 13 and 50 are unknown for ever, also when the history is full again.',
      source: `${SOURCE} (Replace)`,
    },
    () => {
      const cache = cacheWith(
        3,
        [11, 12, 13].map((revision) => change('MODIFIED', 'web', revision)),
      )
      cache.replace(new Map(), 50)
      cache.apply([change('MODIFIED', 'web', 51)], 51)
      expectChanges(cache, [
        [12, 'expired'],
        [13, 'expired'],
        [49, 'expired'],
        [50, [51]],
      ])
    },
  )

  labTest(
    'is bounded',
    {
      scenario: 'A history for three changes gets 11 to 15, one by one. Later, it gets 20, 22, 24, 26 and 28 at once.',
      rule: 'A position is expired exactly if the history has no room for all changes after it.',
      source: `${SOURCE} (capacity)`,
    },
    () => {
      const cache = cacheWith(
        3,
        [11, 12, 13, 14, 15].map((revision) => change('MODIFIED', 'web', revision)),
      )
      expectChanges(cache, [
        [11, 'expired'],
        [12, [13, 14, 15]],
        [13, [14, 15]],
      ])
      cache.apply(
        [20, 22, 24, 26, 28].map((revision) => change('MODIFIED', 'web', revision)),
        28,
      )
      expectChanges(cache, [
        [21, 'expired'],
        [23, [24, 26, 28]],
      ])
      // Kubernetes forgets where the dropped change was, and accepts only positions from 23 on.
      noteInput('changesAfter(22)')
      expect(revisionsAfter(cache, 22), 'the revisions of the changes').toBeOneOf([[24, 26, 28], 'expired'])
    },
  )

  labTest(
    'follows a new capacity from the next change on',
    {
      scenario: 'A history for four changes has 11 to 14. Its capacity is set to 2, and then 15 arrives.',
      rule: 'After a change, the history has no more changes than its capacity, however many it had before.',
      source: `${SOURCE} (capacity)`,
    },
    () => {
      const changes = [11, 12, 13, 14].map((revision) => change('MODIFIED', 'web', revision))
      const cache = cacheWith(4, changes)
      cache.capacity = 2
      cache.apply([change('MODIFIED', 'web', 15)], 15)
      expectChanges(cache, [
        [12, 'expired'],
        [13, [14, 15]],
      ])
    },
  )

  labTest(
    'hides no part of a transaction',
    {
      scenario:
        'The history has room for two changes. One transaction deletes three objects at revision 12. Later, another one adds two at 13.',
      rule: 'A watcher gets all changes after its position, or "expired". No position expires without need.',
      source: 'etcd: all changes of a transaction have one revision',
    },
    () => {
      const cache = new WatchCache(2)
      cache.replace(new Map(), 10)
      cache.apply([change('ADDED', 'a', 11)], 11)
      cache.apply(
        ['a', 'b', 'c'].map((name) => change('DELETED', name, 12)),
        12,
      )
      expectChanges(cache, [
        [11, 'expired'],
        [12, []],
      ])
      noteRule('No position expires without need. The two changes at 13 fit into the history.')
      cache.apply([change('ADDED', 'a', 13), change('ADDED', 'b', 13)], 13)
      expectChanges(cache, [[12, [13, 13]]])
    },
  )

  labTest(
    'returns each change exactly once',
    {
      scenario: 'Ten watchers, some slow and some fast, follow five hundred random changes. The history has fifty.',
      rule: 'Each watcher sees every change exactly once and in order, or learns that it is expired.',
      source: SOURCE,
    },
    (context) => {
      const random = randomFor(context)
      const cache = cacheWith(50, [], 0)
      const watchers = Array.from({ length: 10 }, (_, i) => ({ position: 0, diligence: (i + 1) / 40 }))
      const all: number[] = []
      let revision = 0
      for (let turn = 0; turn < 500; turn++) {
        revision += 1 + random.below(3)
        cache.apply([change('MODIFIED', `pod-${random.below(20)}`, revision)], revision)
        all.push(revision)
        for (const watcher of watchers) {
          if (!random.chance(watcher.diligence)) continue
          const missed = all.filter((one) => one > watcher.position)
          noteInput(`changesAfter(${watcher.position}), which has missed ${missed.length} changes`)
          expectEqual(revisionsAfter(cache, watcher.position), missed.length > 50 ? 'expired' : missed)
          watcher.position = revision
        }
      }
    },
  )
})

describe('a change, seen through a selector', () => {
  const before = stored({ resourceVersion: '7', labels: { app: 'old' } }, { spec: { nodeName: 'node-1' } })
  const after = stored({ resourceVersion: '8', labels: { app: 'new' } }, { spec: { nodeName: 'node-2' } })
  const modified: CacheChange = { type: 'MODIFIED', revision: 8, key: 'k', object: after, previous: before }

  labTest(
    'keeps the client’s cache true when an object begins to match',
    {
      scenario: 'A pod gets the label that a watcher selects; another pod is created with it.',
      rule: 'After the event, the client’s cache has exactly the objects that exist and match. It did not have this one.',
      source: 'apiserver pkg/storage/cacher/cache_watcher.go (convertToWatchEvent)',
    },
    () => {
      expect(eventFor(modified, false, true)).toEqual({ type: 'ADDED', object: after })
      const added: CacheChange = { type: 'ADDED', revision: 8, key: 'k', object: after }
      expect(eventFor(added, false, true)).toEqual({ type: 'ADDED', object: after })
    },
  )

  labTest(
    'keeps the client’s cache true when an object stops matching',
    {
      scenario: 'A watcher selects app=old. From version 7 to 8, a pod gets the label app=new, and another node.',
      rule: 'The client’s cache has only objects that match. The client sees no content that does not match, and must not get this change again.',
      source: 'apiserver pkg/storage/cacher/cache_watcher.go (convertToWatchEvent)',
    },
    () => {
      expect(eventFor(modified, true, false)).toEqual({
        type: 'DELETED',
        object: stored({ resourceVersion: '8', labels: { app: 'old' } }, { spec: { nodeName: 'node-1' } }),
      })
      expect(before.metadata.resourceVersion).toBe('7')
    },
  )

  labTest(
    'keeps the client’s cache true in all other cases',
    {
      scenario: 'A pod is created, changed or deleted. The watcher selects it all the time, or never.',
      rule: 'After the event, the client’s cache has exactly the objects that exist and match, in their newest version.',
      source: 'apiserver pkg/storage/cacher/cache_watcher.go (convertToWatchEvent)',
    },
    () => {
      const added: CacheChange = { type: 'ADDED', revision: 8, key: 'k', object: after }
      const last = { ...before, metadata: { ...before.metadata, resourceVersion: '8' } }
      const deleted: CacheChange = { ...modified, type: 'DELETED', object: last }
      expect(eventFor(modified, true, true)).toEqual({ type: 'MODIFIED', object: after })
      expect(eventFor(deleted, true, false)).toEqual({ type: 'DELETED', object: last })
      noteRule('A client hears nothing of an object that it has never selected.')
      for (const one of [added, modified, deleted]) expect(eventFor(one, false, false)).toBeUndefined()
    },
  )
})

labTest(
  'after any lists, transactions and late reports, a position expires only if its changes have no room or are unknown',
  {
    scenario: 'A cache with room for 3 changes begins with an empty list at revision 10.',
    rule: 'The cache has the objects of etcd. A watcher gets all changes after its position. It expires only once they are more than the capacity, or if it is before the last list.',
    source: SOURCE,
  },
  (context) =>
    checkSequences<CacheCall>(context, {
      count: 30,
      length: 8,
      draw: (random) => ({
        kind: random.pick(['list', 'late', 'changes', 'changes', 'changes']),
        transactions: Array.from({ length: random.below(4) }, () => ({
          names: random.pick([['a'], ['a'], ['b'], ['a', 'b'], ['a', 'b', 'c', 'd']]),
          deletes: random.chance(0.5),
        })),
        idleRevisions: random.below(2),
        newCapacity: random.pick([undefined, undefined, undefined, 1, 5]),
      }),
      play: playCache,
    }),
)

interface CacheCall {
  readonly kind: 'list' | 'late' | 'changes'
  /** Each creates the objects that are missing, and deletes or modifies the others. */
  readonly transactions: readonly { readonly names: readonly string[]; readonly deletes: boolean }[]
  readonly idleRevisions: number
  /** It is set just before the changes, if there are any. */
  readonly newCapacity: number | undefined
}

const inWords = (changes: readonly CacheChange[] | 'expired') =>
  changes === 'expired'
    ? changes
    : changes.map(({ type, object, revision }) => `${object.metadata.name} ${type} at ${revision}`)
const versionsOf = (objects: Iterable<CacheChange['object']>) =>
  [...objects].map(({ metadata }) => `${metadata.name} at ${metadata.resourceVersion}`).sort()

function playCache(calls: readonly CacheCall[], tell: Tell): void {
  let capacity = 3
  const cache = cacheWith(capacity, [])
  let inEtcd = new Map<string, CacheChange['object']>()
  let listedAt = 10
  let revision = 10
  /** A larger capacity does not bring back what has expired. */
  let lastExpired = 0
  let sinceList: CacheChange[] = []

  function write(name: string, deletes: boolean): CacheChange {
    const previous = inEtcd.get(name)
    const added = change('ADDED', name, revision)
    inEtcd.set(name, added.object)
    if (!previous) return added
    if (deletes) inEtcd.delete(name)
    return { ...added, type: deletes ? 'DELETED' : 'MODIFIED', previous }
  }

  for (const { kind, transactions, idleRevisions, newCapacity } of calls) {
    const earlier = cache.changesAfter(listedAt)
    const wordsBefore = inWords(earlier)
    if (kind === 'list') {
      listedAt = ++revision
      sinceList = []
      inEtcd = new Map()
      tell(`a list with only a, at ${revision}`)
      const { key, object } = write('a', false)
      cache.replace(new Map([[key, object]]), revision)
    } else if (kind === 'late') {
      tell(`apply [] up to ${revision - 1}`)
      cache.apply([], revision - 1)
    } else {
      const changes = transactions.flatMap(({ names, deletes }) => {
        revision++
        return names.map((name) => write(name, deletes))
      })
      revision += idleRevisions
      sinceList.push(...changes)
      if (newCapacity && changes.length > 0) {
        tell(`capacity = ${newCapacity}`)
        capacity = newCapacity
        cache.capacity = newCapacity
      }
      tell(`apply ${describeValue(inWords(changes))} up to ${revision}`)
      cache.apply(changes, revision)
    }
    expectEqual(inWords(earlier), wordsBefore, 'the result of changesAfter from before the last call')
    expectEqual(cache.revision, revision, 'revision')
    expectEqual(versionsOf(cache.entries().values()), versionsOf(inEtcd.values()), 'the objects')
    for (let position = listedAt - 1; position <= revision + 1; position++) {
      const missed = sinceList.filter((one) => one.revision > position)
      const isExpired = position < listedAt || position <= lastExpired || missed.length > capacity
      if (isExpired) lastExpired = Math.max(lastExpired, position)
      // Once it has dropped a change, Kubernetes also refuses the positions in the gap before the oldest one that is
      // left.
      const oldest = sinceList.find((one) => one.revision > lastExpired + 1)
      const isInGap = lastExpired >= listedAt && oldest !== undefined && position < oldest.revision - 1
      if (isInGap && cache.changesAfter(position) === 'expired') continue
      expectEqual(
        inWords(cache.changesAfter(position)),
        inWords(isExpired ? 'expired' : missed),
        `changesAfter(${position})`,
      )
    }
  }
}
