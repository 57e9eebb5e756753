import { Expectations } from '#controllers/replicaset/expectations.ts'
import { reconcileReplicaSet } from '#controllers/replicaset/reconcile.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { controlledBy, NOW_MS, pod, replicaSet } from '../support/objects.ts'

const WANTED = 3
const KEY = 'default/shop'
const CONTROLLER = 'controller and its cache'
const SERVER = 'API server'

export const demo: FigureDemo = {
  about: 'The shop starts, and asks for 3 pods. The controller hears of its new pods one by one.',
  lanes: [CONTROLLER, SERVER],
  tests: [
    'creates and deletes nothing while expectations are open',
    'are met when all creations and deletions have been seen',
    'creates the missing pods from its template',
  ],
  play(show) {
    const shop = createShop(show)
    shop.reconcile(NOW_MS)
    for (const created of shop.stored.slice(0, WANTED)) {
      shop.report(created)
      shop.reconcile(NOW_MS)
    }
    return `The shop asked for ${WANTED} pods, and has ${shop.stored.length}.`
  },
}

export const lostEvent: FigureDemo = {
  about: "One of the shop's new pods is deleted while the watch is broken, so the controller never hears of it.",
  lanes: [CONTROLLER, SERVER],
  tests: ['end after five minutes'],
  play(show) {
    const shop = createShop(show)
    shop.reconcile(NOW_MS)
    const lost = shop.stored.pop()
    for (const created of shop.stored) shop.report(created)
    show({ text: `The watch breaks, and a user deletes pod ${lost?.metadata.name}. An hour passes.` })
    shop.reconcile(NOW_MS + 60 * 60_000)
    return `The shop asked for ${WANTED} pods, and has ${shop.stored.length} an hour later.`
  },
}

/** Calls the step's code as `given/replicaset/controller.ts` does, but lets the demo decide when an event arrives. */
function createShop(show: Show) {
  const owner = replicaSet('shop', WANTED)
  const labels = owner.spec?.selector?.matchLabels
  const expectations = new Expectations()
  const stored: Stored<Pod>[] = []
  const cached: Stored<Pod>[] = []
  const itemsOf = (pods: readonly Stored<Pod>[]) => pods.map(({ metadata }) => ({ text: metadata.name }))
  let nextLetter = 'a'.charCodeAt(0)

  function reconcile(nowMs: number): void {
    const expectationsMet = expectations.met(KEY, nowMs)
    const { actions } = reconcileReplicaSet({ owner, resource: 'replicaSets', pods: cached, expectationsMet, nowMs })
    const writes = actions.flatMap<Action>((action) => (action.do === 'together' ? action.writes : [action]))
    const creations = writes.filter((write) => write.do === 'create').length
    const sees = `sees ${cached.length} of ${WANTED}`
    if (creations === 0) {
      show({ who: CONTROLLER, text: `${sees}, creates nothing`, harm: stored.length < WANTED })
      return
    }
    expectations.expect(KEY, { creations, deletions: [] }, nowMs)
    for (let count = 0; count < creations; count++) {
      stored.push(pod(String.fromCharCode(nextLetter++), { metadata: { ...controlledBy(owner), labels } }))
    }
    const holds = { [SERVER]: itemsOf(stored) }
    show({ who: CONTROLLER, to: SERVER, text: `${sees}, creates ${creations}`, holds, harm: stored.length > WANTED })
  }

  function report(created: Stored<Pod>): void {
    cached.push(created)
    expectations.creationSeen(KEY)
    const text = `pod ${created.metadata.name} was added`
    show({ who: SERVER, to: CONTROLLER, text, holds: { [CONTROLLER]: itemsOf(cached) } })
  }

  return { stored, reconcile, report }
}
