import { type CacheChange, selectChange, WatchCache } from '#apiserver/storage/watch-cache.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { stored } from './objects.ts'

const SERVER = 'API server'
const CLIENT = 'controller and its cache'
const LANES = [SERVER, CLIENT]
const CAPACITY = 2
const LISTED_AT = 10

export const demo: FigureDemo = {
  about:
    "The shop's pods change three times while a controller's watch is broken. The history has room for two changes.",
  lanes: LANES,
  tests: ['is bounded', 'returns all changes after a position'],
  play(show) {
    const shop = createShop(show)
    show({ text: 'The watch breaks.' })
    shop.write('pod a is deleted', { a: null })
    shop.write('pod d is added', { d: 'shop' })
    shop.write('pod d is modified', { d: 'shop' })
    return shop.watch()
  },
}

export const transaction: FigureDemo = {
  about: 'One transaction deletes three pods. The history has room for two changes.',
  lanes: LANES,
  tests: ['hides no part of a transaction'],
  play(show) {
    const shop = createShop(show)
    shop.write('a, b and c are deleted', { a: null, b: null, c: null })
    return shop.watch()
  },
}

export const newList: FigureDemo = {
  about: 'A pod is deleted while the API server has lost its own watch on etcd.',
  lanes: LANES,
  tests: ['knows nothing before a new list', 'begins with the list'],
  play(show) {
    const shop = createShop(show)
    shop.relistWithout('a')
    return shop.watch()
  },
}

export const relabel: FigureDemo = {
  about: 'A controller watches the pods with the label app: shop. One of them gets another label.',
  lanes: LANES,
  tests: ['when an object stops matching'],
  play(show) {
    const shop = createShop(show)
    shop.write('pod a gets app: debug', { a: 'debug' })
    return shop.watch()
  },
}

export const shortBreak: FigureDemo = {
  about: "A controller's watch breaks twice, each time only for a moment. The history has room for two changes.",
  lanes: LANES,
  tests: ['returns all changes after a position', 'is bounded', 'returns each change exactly once'],
  play(show) {
    const cache = new WatchCache(CAPACITY)
    cache.replace(new Map(), LISTED_AT)
    for (const [index, key] of ['a', 'b', 'c'].entries()) {
      const revision = LISTED_AT + 1 + index
      const object = stored({ name: key, resourceVersion: String(revision) })
      cache.apply([{ type: 'ADDED', revision, key, object }], revision)
      show({ who: SERVER, text: `${revision}: pod ${key} is added` })
    }
    for (const [position, missed] of [
      [LISTED_AT + 1, 'b, c'],
      [LISTED_AT + 2, 'c'],
    ] as const) {
      show({ who: CLIENT, to: SERVER, text: `watch after ${position}` })
      const changes = cache.changesAfter(position)
      const sent = changes === 'expired' ? 'ERROR: expired' : inWords(changes.map(({ key }) => key))
      show({ who: SERVER, to: CLIENT, text: sent, harm: sent !== missed })
      if (changes === 'expired')
        return 'The controller must list all pods again, although its changes fit in the history.'
      if (sent !== missed)
        return `Pods that the controller has missed: ${missed}. Pods that it is told are new: ${sent}.`
    }
    return 'The controller gets exactly the changes that it has missed.'
  },
}

export const resumeAfterRelabel: FigureDemo = {
  about:
    'An old pod loses the label app: shop. Then the watch breaks, and the controller continues after its last event.',
  lanes: LANES,
  tests: ['when an object stops matching'],
  play(show) {
    const revision = LISTED_AT + 1
    const previous = stored({ name: 'a', labels: { app: 'shop' }, resourceVersion: '3' })
    const object = stored({ name: 'a', labels: { app: 'debug' }, resourceVersion: String(revision) })
    show({ who: SERVER, text: `${revision}: pod a gets app: debug` })
    const event = selectChange({ type: 'MODIFIED', revision, key: 'a', object, previous }, true, false)
    if (!event) return 'The controller gets no event.'
    const position = Number(event.object.metadata.resourceVersion)
    show({ who: SERVER, to: CLIENT, text: `${event.type} a, version ${position}` })
    show({ who: CLIENT, to: SERVER, text: `watch after ${position}`, harm: position < revision })
    if (position < revision) return `The watch goes back to revision ${position}, so it repeats old events or expires.`
    return 'The watch repeats no event.'
  },
}

const matches = (pod: ApiObject | undefined) => pod?.metadata?.labels?.app === 'shop'
const itemsOf = (names: Iterable<string>) => [...names].map((text) => ({ text }))
const inWords = (names: Iterable<string>) => [...names].sort().join(', ') || 'none'

/** Three pods, a watch cache, and a client that has listed the pods with the label app: shop. */
function createShop(show: Show) {
  let revision = LISTED_AT
  const podOf = (name: string, app: string) => stored({ name, labels: { app }, resourceVersion: String(revision) })
  const pods = new Map<string, Stored<ApiObject>>(['a', 'b', 'c'].map((name) => [name, podOf(name, 'shop')]))
  const list = () => new Set([...pods.keys()].filter((name) => matches(pods.get(name))))
  const cache = new WatchCache(CAPACITY)
  cache.replace(new Map(pods), revision)
  let cached = list()
  const send = (text: string) => show({ who: SERVER, to: CLIENT, text, holds: { [CLIENT]: itemsOf(cached) } })
  send(`list at revision ${revision}`)

  /** Takes the new value of each pod's label, or null to delete the pod. */
  function write(text: string, labels: Readonly<Record<string, string | null>>): void {
    revision++
    const changes = Object.entries(labels).map(([key, app]): CacheChange => {
      const previous = pods.get(key)
      const object = podOf(key, app ?? 'shop')
      if (app) pods.set(key, object)
      else pods.delete(key)
      if (!previous) return { type: 'ADDED', revision, key, object }
      return { type: app ? 'MODIFIED' : 'DELETED', revision, key, object, previous }
    })
    cache.apply(changes, revision)
    show({ who: SERVER, text: `${revision}: ${text}` })
  }

  function relistWithout(name: string): void {
    pods.delete(name)
    cache.replace(new Map(pods), ++revision)
    show({ who: SERVER, text: `lists etcd at ${revision}: ${name} is gone` })
  }

  function follow(change: CacheChange): void {
    const event = selectChange(change, matches(change.previous), change.type !== 'DELETED' && matches(change.object))
    if (!event) return
    if (event.type === 'DELETED') cached.delete(change.key)
    else cached.add(change.key)
    send(`${event.type} ${change.key}`)
  }

  /** Returns the outcome. */
  function watch(): string {
    show({ who: CLIENT, to: SERVER, text: `watch after ${LISTED_AT}` })
    const changes = cache.changesAfter(LISTED_AT)
    if (changes === 'expired') {
      show({ who: SERVER, to: CLIENT, text: 'ERROR: expired' })
      show({ who: CLIENT, to: SERVER, text: 'list again' })
      cached = list()
      send(`list at revision ${revision}`)
    } else changes.forEach(follow)
    show({ who: CLIENT, text: 'has handled all events', harm: inWords(cached) !== inWords(list()) })
    return `Pods of the shop: ${inWords(list())}. In the controller's cache: ${inWords(cached)}.`
  }

  return { write, relistWithout, watch }
}
