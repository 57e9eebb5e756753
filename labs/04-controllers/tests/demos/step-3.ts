import { claim } from '#controllers/claims.ts'
import { Expectations } from '#controllers/replicaset/expectations.ts'
import { reconcileReplicaSet } from '#controllers/replicaset/reconcile.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { ago, controlledBy, NOW_MS, pod, replicaSet } from '../support/objects.ts'

const WANTED = 3
const KEY = 'default/shop'
const CONTROLLER = 'controller and its cache'
const SERVER = 'API server'
const owner = replicaSet('shop', WANTED)
const ownPod = (name: string, traits: Parameters<typeof pod>[1] = {}) =>
  pod(name, { ...traits, metadata: { ...controlledBy(owner), ...traits.metadata } })

export const demo: FigureDemo = {
  about: 'The shop starts, and asks for 3 pods. The controller hears of its new pods one by one.',
  lanes: [CONTROLLER, SERVER],
  tests: [
    'creates the missing pods from its template',
    'creates and deletes nothing while expectations are open',
    'are met when all creations and deletions have been seen',
  ],
  play(show) {
    const shop = createShop(show)
    shop.reconcile(NOW_MS)
    // The list grows meanwhile, so the controller also hears of pods that a later reconcile has created.
    for (let heard = 0; heard < Math.min(WANTED, shop.stored.length); heard++) {
      shop.report(shop.stored[heard]!)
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
    if (shop.stored.length < WANTED) show({ text: 'Pods are still missing.', harm: true })
    return `The shop asked for ${WANTED} pods, and has ${shop.stored.length} an hour later.`
  },
}

export const scaleDown: FigureDemo = {
  about: 'You scale the shop from 5 pods to 3. The controller hears of its deletions one by one.',
  lanes: [CONTROLLER, SERVER],
  tests: [
    'deletes the pods that are too many',
    'creates and deletes nothing while expectations are open',
    'are met when all creations and deletions have been seen',
  ],
  play(show) {
    const expectations = new Expectations()
    const stored = new Set(['a', 'b', 'c', 'd', 'e'])
    const cached = new Map([...stored].map((name) => [name, ownPod(name, { readyFor: 60 })]))

    function reconcile(): string[] {
      const writes = decide([...cached.values()], expectations.met(KEY, NOW_MS))
      const deletions = writes.flatMap((write) => (write.do === 'delete' ? [write.name] : []))
      if (deletions.length > 0) expectations.expect(KEY, { creations: 0, deletions }, NOW_MS)
      for (const name of deletions) stored.delete(name)
      const text = `sees ${cached.size} of ${WANTED}, deletes ${deletions.join(', ') || 'nothing'}`
      const holds = { [SERVER]: [...stored].map((name) => ({ text: name })) }
      show({ who: CONTROLLER, to: SERVER, text, holds, harm: stored.size !== WANTED })
      return deletions
    }

    const [deleted] = reconcile()
    const [kept] = stored
    if (deleted && kept) {
      for (const state of ['terminating', 'gone']) {
        expectations.deletionSeen(KEY, deleted)
        show({ who: SERVER, to: CONTROLLER, text: `pod ${deleted} is ${state}` })
      }
      cached.delete(deleted)
      cached.set(kept, ownPod(kept))
      show({ who: SERVER, to: CONTROLLER, text: `pod ${kept} is not ready` })
      reconcile()
    }
    return `The shop asked for ${WANTED} pods, and has ${stored.size}.`
  },
}

export const newNeighbour: FigureDemo = {
  about: 'The shop has three pods. A mailer is added, whose ReplicaSet selects other labels, and asks for one pod.',
  lanes: ['pod', 'its owner', 'the mailer'],
  tests: ['keeps its own pods, adopts'],
  play(show) {
    const mailer = replicaSet('mailer', 1)
    const pods = ['a', 'b', 'c'].map((name) => ownPod(name))
    const { claimed } = claim(mailer, { matchLabels: { app: 'mailer' } }, pods)
    for (const each of pods) {
      const harm = claimed.includes(each)
      show({ cells: [each.metadata.name, 'the shop', harm ? 'counts it as its own' : 'leaves it alone'], harm })
    }
    if (claimed.length === 0) return 'The mailer leaves the shop alone.'
    return `The mailer takes ${claimed.length} pods of the shop. It wants only one, so it will delete the others.`
  },
}

export const ownPods: FigureDemo = {
  about: 'The shop asks for 3 pods, and has created them. Now its ReplicaSet looks at them again.',
  lanes: ['pod', 'its owner', 'the shop'],
  tests: ['keeps its own pods, adopts'],
  play(show) {
    const pods = ['a', 'b', 'c'].map((name) => ownPod(name))
    const { claimed } = claim(owner, owner.spec?.selector, pods)
    const counted = pods.filter(({ metadata }) => claimed.some((each) => each.metadata.name === metadata.name))
    for (const each of pods) {
      const harm = !counted.includes(each)
      show({ cells: [each.metadata.name, 'the shop', harm ? 'does not count it' : 'counts it'], harm })
    }
    if (counted.length === pods.length) return 'The shop counts its three pods, and creates no more.'
    return `The shop counts ${counted.length} of its own 3 pods, so it will create more and more.`
  },
}

export const thirdPod: FigureDemo = {
  about: 'The shop asks for 3 pods, and has two healthy ones. In each row, the namespace has a different third pod.',
  lanes: ['the third pod', 'its owner', 'new pods'],
  tests: ['keeps its own pods, adopts', 'adopts and releases pods before', 'does not count pods that are finished'],
  play(show) {
    const foreign = pod('c', { metadata: controlledBy(replicaSet('canary', 1)) })
    const relabelled = ownPod('c', { metadata: { labels: { app: 'debug' } } })
    const terminating = ownPod('c', { metadata: { deletionTimestamp: ago(1) } })
    const cases = [
      { what: 'is a matching orphan', third: pod('c'), counts: true, changesOwner: true },
      { what: 'belongs to the canary', third: foreign, counts: false, changesOwner: false },
      { what: 'has lost its label', third: relabelled, counts: false, changesOwner: true },
      { what: 'has failed', third: ownPod('c', { phase: 'Failed' }), counts: false, changesOwner: false },
      { what: 'is terminating', third: terminating, counts: false, changesOwner: false },
    ]
    let firstFault: string | undefined
    for (const { what, third, counts, changesOwner } of cases) {
      const writes = decide([ownPod('a'), ownPod('b'), third], true)
      const creations = writes.filter((write) => write.do === 'create').length
      const isPatched = writes.some((write) => write.do === 'patch' && write.name === 'c')
      const serving = 2 + Number(counts) + creations
      const harm = serving !== WANTED || isPatched !== changesOwner
      show({ cells: [what, isPatched ? 'changes' : 'stays', String(creations)], harm })
      if (serving !== WANTED)
        firstFault ??= `Beside a pod that ${what}, the shop runs with ${serving} pods instead of ${WANTED}.`
      if (harm) firstFault ??= `A pod that ${what} ends up with the wrong owner.`
    }
    return firstFault ?? `The shop gets ${WANTED} pods of its own in each case.`
  },
}

export const unusualClaims: FigureDemo = {
  about: "In each row, the shop's ReplicaSet looks at one pod, and either of them is in an unusual state.",
  lanes: ['the situation', 'the shop should', 'your code'],
  tests: ['claiming pods'],
  play(show) {
    const deleted = { deletionTimestamp: ago(1) }
    const leaving = { ...owner, metadata: { ...owner.metadata, ...deleted } }
    const predecessor = { ...owner, metadata: { ...owner.metadata, uid: 'an-older-shop' } }
    const relabelled = ownPod('a', { metadata: { labels: { app: 'debug' } } })
    const cases = [
      {
        what: "an older shop's pod",
        shop: owner,
        one: pod('a', { metadata: controlledBy(predecessor) }),
        due: 'leave it',
      },
      {
        what: 'an orphan with other labels',
        shop: owner,
        one: pod('a', { metadata: { labels: { app: 'blog' } } }),
        due: 'leave it',
      },
      { what: 'an orphan is being deleted', shop: owner, one: pod('a', { metadata: deleted }), due: 'leave it' },
      { what: 'the shop is being deleted; an orphan', shop: leaving, one: pod('a'), due: 'leave it' },
      { what: 'the shop is being deleted; its own pod', shop: leaving, one: ownPod('a'), due: 'count it' },
      { what: 'the shop is being deleted; its pod has other labels', shop: leaving, one: relabelled, due: 'leave it' },
    ]
    let mistakes = 0
    for (const { what, shop, one, due } of cases) {
      const { claimed, adopt, release } = claim(shop, owner.spec?.selector, [one])
      const decisions = { 'adopt it': adopt, 'release it': release, 'count it': claimed }
      const [decided = 'leave it'] = Object.entries(decisions).find(([, pods]) => pods.length > 0) ?? []
      show({ cells: [what, due, decided], harm: decided !== due })
      if (decided !== due) mistakes++
    }
    return mistakes === 0
      ? 'The shop has only the pods that it may have.'
      : `The shop mistreats ${mistakes} of these ${cases.length} pods.`
  },
}

/** The writes of one reconcile, without their batches. */
function decide(pods: readonly Stored<Pod>[], expectationsMet: boolean, nowMs = NOW_MS): Action[] {
  const { actions } = reconcileReplicaSet({ owner, resource: 'replicaSets', pods, expectationsMet, nowMs })
  return actions.flatMap<Action>((action) => (action.do === 'together' ? action.writes : [action]))
}

/** Calls the step's code as `given/replicaset/controller.ts` does, but lets the demo decide when an event arrives. */
function createShop(show: Show) {
  const expectations = new Expectations()
  const stored: Stored<Pod>[] = []
  const cached: Stored<Pod>[] = []
  const itemsOf = (pods: readonly Stored<Pod>[]) => pods.map(({ metadata }) => ({ text: metadata.name }))
  let nextLetter = 'a'.charCodeAt(0)

  function reconcile(nowMs: number): void {
    const writes = decide(cached, expectations.met(KEY, nowMs), nowMs)
    const creations = writes.filter((write) => write.do === 'create').length
    const sees = `sees ${cached.length} of ${WANTED}`
    if (creations === 0) {
      show({ who: CONTROLLER, text: `${sees}, creates nothing`, harm: stored.length < WANTED })
      return
    }
    expectations.expect(KEY, { creations, deletions: [] }, nowMs)
    for (let count = 0; count < creations; count++) {
      stored.push(ownPod(String.fromCharCode(nextLetter++)))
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
