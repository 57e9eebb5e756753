import { describe, expect } from 'vitest'
import { MvccStore } from '#etcd/given/mvcc/store.ts'
import type { Change, KeyEvent, WatchCreateRequest } from '#etcd/given/mvcc/types.ts'
import type { Watcher } from '#etcd/watch/watcher.ts'
import * as watcherModule from '#etcd/watch/watcher.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { deleteRequest, putRequest, watchRequest } from '#testing/etcd-requests.ts'
import { labTest, noteInput, noteRule, noteScenario } from '#testing/lab-test.ts'

const { openWatcher, seenEvent, stepWatcher } = withFrozenInputs(watcherModule)

const put = (key: string, revision: number): KeyEvent => ({
  type: 'PUT',
  kv: { key, createRevision: revision, modRevision: revision, version: 1, value: '', lease: '0' },
})
const change = (revision: number, ...keys: string[]): Change => ({
  revision,
  events: keys.map((key) => put(key, revision)),
})
const all = { key: 'a', rangeEnd: '\0' }

/** A watcher of everything (or of `range`) that has got as far as `nextRevision`. */
function watcherAt(nextRevision: number, range: { key: string; rangeEnd?: string } = all): Watcher {
  return { request: watchRequest(range), nextRevision }
}

/** What a step reports, in words. */
function told(watcher: Watcher, history: Parameters<typeof stepWatcher>[1]): string {
  const changes = history.changes.map(({ revision }) => revision)
  noteInput({ nextRevision: watcher.nextRevision, history: { ...history, changes } })
  const step = stepWatcher(watcher, history)
  if (step.kind === 'compacted') return `compacted at ${step.compactRevision}`
  expect(step.kind, 'kind').toBe('events')
  const events = step.events.map(({ kv }) => `${kv.key}@${kv.modRevision}`).join(' ')
  return `${events} | next ${step.next.nextRevision}`
}

describe('openWatcher', () => {
  labTest(
    'begins at the given revision, or with the next change',
    {
      scenario: 'The store is at revision 7. Clients watch without a revision, from an old one, and from a future one.',
      rule: 'startRevision is the first revision to report. If it is 0 or less, the watch begins with the next change.',
      source: 'etcd rpc.proto, WatchCreateRequest',
    },
    () => {
      const rows = [
        [0, 8],
        [1, 1],
        [3, 3],
        [7, 7],
        [12, 12],
      ] as const
      for (const [startRevision, nextRevision] of rows) {
        noteInput({ startRevision })
        const request = watchRequest({ ...all, startRevision })
        const watcher = openWatcher(request, 7)
        expect(watcher.nextRevision, 'nextRevision').toBe(nextRevision)
        expect(watcher.request, 'request').toEqual(request)
      }
    },
  )
})

describe('seenEvent', () => {
  const before = put('k', 4).kv
  const event: KeyEvent = { ...put('k', 9), prevKv: before }
  const deletion: KeyEvent = { type: 'DELETE', kv: put('k', 9).kv, prevKv: before }
  const seen = (request: Partial<WatchCreateRequest>, one = event, compactRevision = -1) => {
    noteInput({ request: { key: 'k', ...request }, event: `${one.type} k at revision 9`, compactRevision })
    return seenEvent(watchRequest({ key: 'k', ...request }), one, compactRevision)
  }

  labTest(
    'returns events in the range that no filter excludes',
    {
      scenario: 'Key "k" is put and deleted. Watchers watch other keys, prefixes, or use filters.',
      rule: 'A watcher sees the events of its range, and no others.',
      source: 'etcd rpc.proto, WatchCreateRequest.filters',
    },
    () => {
      expect(seen({ key: 'j' })).toBeUndefined()
      expect(seen({ key: 'j', rangeEnd: 'l' })).toMatchObject({ type: 'PUT', kv: { key: 'k' } })
      expect(seen({ key: 'j', rangeEnd: 'k' })).toBeUndefined()
      expect(seen({ key: 'j' }, deletion)).toBeUndefined()

      noteRule('NOPUT excludes puts, and NODELETE excludes deletions. A request may have both.')
      expect(seen({ filters: ['NODELETE'] })).toMatchObject({ type: 'PUT' })
      expect(seen({ filters: ['NOPUT', 'NODELETE'] })).toBeUndefined()
      expect(seen({ filters: ['NOPUT'] })).toBeUndefined()
      expect(seen({ filters: ['NOPUT'] }, deletion)).toMatchObject({ type: 'DELETE' })
      expect(seen({ filters: ['NODELETE'] }, deletion)).toBeUndefined()
      expect(seen({ filters: ['NOPUT', 'NODELETE'] }, deletion)).toBeUndefined()
    },
  )

  labTest(
    'adds prevKv only if the client asks for it, and if it is not compacted',
    {
      scenario: 'Key "k" was put at 4, and put or deleted at 9. The event in the history has prevKv.',
      rule: 'The watcher gets the event, with prevKv only if it has asked for it.',
      source: 'etcd rpc.proto, WatchCreateRequest.prev_kv',
    },
    () => {
      for (const one of [event, deletion]) {
        expect(seen({}, one)).toEqual({ type: one.type, kv: one.kv })
        expect(seen({ prevKv: true }, one)).toEqual(one)
      }
      expect(seen({ prevKv: true }, put('k', 9)), 'the event of a new key').toEqual(put('k', 9))

      noteRule('The watcher gets prevKv exactly if a read could still find it.')
      for (const one of [event, deletion]) {
        expect(seen({ prevKv: true }, one, 8)).toEqual(one)
        expect(seen({ prevKv: true }, one, 9)).toEqual({ type: one.type, kv: one.kv })
      }
    },
  )
})

describe('stepWatcher', () => {
  labTest(
    'returns the next events in order, and moves its position',
    {
      scenario: 'A watcher of all keys has the next revision 4. It receives revisions 4 to 6 of a store that is at 9.',
      rule: 'A watcher reports every event from its next revision on, ordered by revision. Then it continues after the last one.',
      source: 'etcd, "API guarantees", Watch',
    },
    () => {
      const changes = [change(4, 'a'), change(5, 'b', 'c'), change(6, 'a')]
      const watcher = watcherAt(4)
      expect(told(watcher, { revision: 9, compactRevision: -1, changes })).toBe('a@4 b@5 c@5 a@6 | next 7')
    },
  )

  labTest(
    'shows each event as the request asks, and keeps the request',
    {
      scenario:
        'The store is compacted at 4. A watcher of all keys asks for prevKv, and has the filter NODELETE. Revision 4 puts a, and revision 5 deletes b and puts a again.',
      rule: 'The events are those that seenEvent returns for the watcher’s request and the history’s compactRevision.',
      source: 'etcd server/storage/mvcc/watchable_store.go',
    },
    () => {
      const request = watchRequest({ ...all, prevKv: true, filters: ['NODELETE'] })
      const first = { ...put('a', 4), prevKv: put('a', 2).kv }
      const second = { ...put('a', 5), prevKv: first.kv }
      const deletion: KeyEvent = { ...put('b', 5), type: 'DELETE' }
      const changes = [
        { revision: 4, events: [first] },
        { revision: 5, events: [deletion, second] },
      ]
      const step = stepWatcher({ request, nextRevision: 4 }, { revision: 5, compactRevision: 4, changes })
      expect(step.kind === 'events' && step.events, 'the events').toEqual([put('a', 4), second])
      noteRule('The next watcher has the same request, and the new position.')
      expect(step).toMatchObject({ next: { request, nextRevision: 6 } })
    },
  )

  labTest(
    'skips nothing, and is safe from compaction, also if its keys do not change',
    {
      scenario:
        'A watcher of key "z" is at revision 4, and the store at 9. It gets a part of the history in which only other keys change.',
      rule: 'A watcher misses no event, and no compaction ends its watch if that can be avoided.',
      source: 'etcd server/storage/mvcc/watchable_store.go',
    },
    () => {
      const watcher = watcherAt(4, { key: 'z' })
      const changes = [change(4, 'a'), change(6, 'b')]
      expect(told(watcher, { revision: 9, compactRevision: -1, changes })).toBe(' | next 7')

      noteRule(
        "A history without changes says that the store has none from the watcher's position on. So the watcher has seen everything up to the store's revision, and moves past it.",
      )
      noteScenario(
        'A revision need not have a change: the first one of a new store has none. Here, a watcher is at revision 4, the store is at 9, and the history has no changes.',
      )
      expect(told(watcher, { revision: 9, compactRevision: -1, changes: [] })).toBe(' | next 10')
    },
  )

  labTest(
    'reports no event twice, and none before its start',
    {
      scenario:
        'A watcher with the next revision 6 receives a history that begins at 4. Another watcher waits for revision 20.',
      rule: 'A client gets no event twice, and none from before its start.',
      source: 'etcd, "API guarantees", Watch',
    },
    () => {
      const changes = [change(4, 'a'), change(6, 'b')]
      const history = { revision: 6, compactRevision: -1, changes }
      expect(told(watcherAt(6), history)).toBe('b@6 | next 7')
      expect(told(watcherAt(20), history)).toBe(' | next 20')
      expect(told(watcherAt(20), { ...history, changes: [] })).toBe(' | next 20')
    },
  )

  labTest(
    'ends if events that it needs are compacted',
    {
      scenario: 'The store is compacted at 8. Watchers have 7, 8 and 9 as their next revision.',
      rule: 'A watch that would miss events is cancelled with the compacted revision. Then the client lists again.',
      source: 'etcd rpc.proto, WatchResponse.compact_revision',
    },
    () => {
      const history = { revision: 9, compactRevision: 8, changes: [change(8, 'a'), change(9, 'b')] }
      const from = (startRevision: number) => told(watcherAt(startRevision), history)
      expect(from(7)).toBe('compacted at 8')
      expect(from(8)).toBe('a@8 b@9 | next 10')
      expect(from(9)).toBe('b@9 | next 10')
      expect(told(watcherAt(7), { ...history, changes: [] })).toBe('compacted at 8')
    },
  )
})

describe('a watch on a busy store', () => {
  labTest(
    'delivers every event, also if it is served rarely',
    {
      scenario:
        'There are random writes. A watcher from revision 1 receives a few revisions now and then, and applies the events to a copy of the store.',
      rule: 'Events are complete, in order, and reported once: a client that applies them has the same data as the store.',
      source: 'etcd, "API guarantees", Watch',
    },
    ({ seed }) => {
      for (const number of seeds(20)) {
        seed(number)
        const random = createRandom(number)
        const store = new MvccStore()
        const copy = new Map<string, string>()
        let watcher = openWatcher(watchRequest({ ...all, startRevision: 1 }), 1)
        const serve = (limit: number) => {
          const { revision, compactRevision } = store
          const changes = store.changesFrom(watcher.nextRevision, limit)
          const step = stepWatcher(watcher, { revision, compactRevision, changes })
          if (step.kind === 'compacted') throw new Error('nothing was compacted')
          for (const { type, kv } of step.events) {
            if (type === 'PUT') copy.set(kv.key, kv.value)
            else expect(copy.delete(kv.key), `${kv.key} is deleted, but the copy lacks it; seed ${number}`).toBe(true)
          }
          watcher = step.next
        }
        for (let write = 0; write < 150; write++) {
          const key = `k${random.below(10)}`
          if (random.chance(0.3)) store.deleteRange(deleteRequest(key, { rangeEnd: `${key}~` }))
          else store.put(putRequest(key, String(write)))
          if (random.chance(0.2)) serve(1 + random.below(5))
        }
        serve(1000)
        const held = [...store.keysIn(all)].flatMap((key) => store.get(key) ?? []).map(({ key, value }) => [key, value])
        expect([...copy].sort(), `seed ${number}`).toEqual(held)
        expect(watcher.nextRevision).toBe(store.revision + 1)
      }
    },
  )
})
