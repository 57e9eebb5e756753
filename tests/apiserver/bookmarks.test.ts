/** Bookmarks of watches without events, and timeouts of watches, on a virtual clock. */
import { describe, expect, it } from 'vitest'
import { createContext } from '#apiserver/given/create-context.ts'
import { watchObjects } from '#apiserver/given/verbs/watch.ts'
import type { WatchStreamEvent } from '#kit/contracts/apiserver.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { extensions, kindRows } from '#tests/apiserver/testing/all-kinds.ts'

const MINUTE_MS = 60_000
const row = kindRows.find(({ resource }) => resource.plural === 'configmaps')!

function startWatching(query: Record<string, string>) {
  const etcd = createSimEtcdStore()
  const clock = new VirtualClock()
  const context = createContext(etcd, { extensions, clock, log: silentLog, serviceClusterIpRange: '10.96.0.0/16' })
  const lists = Object.fromEntries(Object.entries(query).map(([name, value]) => [name, [value]]))
  const seen: WatchStreamEvent[] = []
  let isOver = false
  const started = watchObjects(context, { row, namespace: '' }, { watch: ['true'], ...lists }).then(async (watch) => {
    for await (const event of watch.events) seen.push(event)
    isOver = true
  })
  return { etcd, clock, seen, started, isOver: () => isOver, stop: () => context.caches.stop() }
}

const said = (events: readonly WatchStreamEvent[]) =>
  events.map(({ type, object }) => `${type} ${object.metadata?.resourceVersion}`)

describe('a quiet watch', () => {
  it('gets a bookmark every minute with the current resourceVersion, even if its kind has no changes', async () => {
    const { etcd, clock, seen, stop } = startWatching({ resourceVersion: '1', allowWatchBookmarks: 'true' })
    await clock.advanceAsync(MINUTE_MS / 2)
    expect(seen).toEqual([])
    const elsewhere = etcd.put('/registry/configmaps/default/a', '{"metadata":{"name":"a"}}')
    await clock.advanceAsync(MINUTE_MS)
    await clock.advanceAsync(MINUTE_MS)
    expect(said(seen)).toEqual([`ADDED ${elsewhere}`, `BOOKMARK ${elsewhere}`, `BOOKMARK ${elsewhere}`])
    stop()
  })

  it('gets no bookmarks if it did not ask for them', async () => {
    const { clock, seen, stop } = startWatching({ resourceVersion: '1' })
    await clock.advanceAsync(5 * MINUTE_MS)
    expect(seen).toEqual([])
    stop()
  })

  it('ends after timeoutSeconds, with a last bookmark', async () => {
    const { clock, seen, isOver, stop } = startWatching({
      resourceVersion: '1',
      allowWatchBookmarks: 'true',
      timeoutSeconds: '30',
    })
    await clock.advanceAsync(29_000)
    expect(isOver()).toBe(false)
    await clock.advanceAsync(2_000)
    expect(isOver()).toBe(true)
    expect(said(seen)).toEqual(['BOOKMARK 1'])
    stop()
  })

  it.each(['0', undefined])('without a timeout (%s) ends after 30 to 60 minutes', async (timeoutSeconds) => {
    const query = { resourceVersion: '1', ...(timeoutSeconds && { timeoutSeconds }) }
    const { clock, isOver, stop } = startWatching(query)
    await clock.advanceAsync(29 * MINUTE_MS)
    expect(isOver()).toBe(false)
    await clock.advanceAsync(31 * MINUTE_MS)
    expect(isOver()).toBe(true)
    stop()
  })
})
