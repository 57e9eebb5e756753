import { type GarbageItem, reconcileGarbage } from '#controllers/garbage/collect.ts'
import { reconcileNamespace } from '#controllers/namespaces/reconcile.ts'
import type { Namespace, Stored } from '#kit/api/objects.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'
import { type Row, showRows } from '#testing/demo-rows.ts'
import { NOW, NOW_MS, stored } from '../support/objects.ts'
import { OwnedObjects, owned, writesOf } from './owned-objects.ts'

const COLLECTOR = 'garbage collector'
const CONTROLLER = 'namespace controller'
const SERVER = 'API server'
const BACKUP = 'example.com/backup'
const MAX_LOOKS = 6
const SHOP = [
  owned('deployments', 'shop'),
  owned('replicaSets', 'shop-1', { shop: true }),
  owned('pods', 'pod-a', { 'shop-1': true }),
  owned('pods', 'pod-b', { 'shop-1': true }),
]
const COLLECT_TESTS = [
  'stays if it has no owners',
  'is deleted if all its owners are gone',
  'stays if one of its owners exists',
]

export const demo: FigureDemo = {
  about:
    'You delete the Deployment shop with --cascade=orphan, to keep its ReplicaSet shop-1 and the pods. The garbage collector is restarted after each write.',
  lanes: [COLLECTOR, SERVER],
  tests: ['is deleted, and no dependent with it', ...COLLECT_TESTS],
  play: (show) => deleteShop(show, 'Orphan', SHOP, ['shop-1', 'pod-a', 'pod-b']),
}

export const background: FigureDemo = {
  about: 'You delete the Deployment shop. The ConfigMap prices belongs to it, and also to the Deployment search.',
  lanes: [COLLECTOR, SERVER],
  tests: COLLECT_TESTS,
  play(show) {
    const others = [owned('deployments', 'search'), owned('configMaps', 'prices', { shop: true, search: true })]
    return deleteShop(show, 'Background', [...SHOP, ...others], ['search', 'prices'])
  },
}

export const foreground: FigureDemo = {
  about:
    'You delete the Deployment shop in the foreground. It shares two ConfigMaps, prices and log, with the Deployment search. The deletion of log is waiting for a backup, but log has blockOwnerDeletion only for search.',
  lanes: [COLLECTOR, SERVER],
  tests: ['is deleted in the Foreground if', 'waits for the dependents that block', ...COLLECT_TESTS],
  play(show) {
    const log = owned('configMaps', 'log', { shop: false, search: true }, [BACKUP])
    const others = [
      { ...log, metadata: { ...log.metadata, deletionTimestamp: NOW } },
      owned('deployments', 'search'),
      owned('configMaps', 'prices', { shop: true, search: true }),
    ]
    return deleteShop(show, 'Foreground', [...others, ...SHOP], ['search', 'prices'])
  },
}

export const wholeNamespace: FigureDemo = {
  about:
    "You delete the shop's namespace. Its pods need time to stop, and a backup tool has a finalizer of its own on it.",
  lanes: [CONTROLLER, SERVER],
  tests: [
    'that is not being deleted is left alone',
    'is emptied: each object',
    'that only waits writes nothing',
    'that is empty loses its finalizer',
  ],
  play: (show) => showRows(show, [...deleteNamespace()], 'The namespace lost its finalizer only when it was empty.'),
}

function deleteShop(show: Show, policy: string, items: readonly GarbageItem[], toKeep: readonly string[]): string {
  const objects = new OwnedObjects(items)
  objects.delete('shop', policy)
  const rows: Row[] = [{ who: SERVER, text: 'you delete shop', holds: { [SERVER]: objects.drawn() } }]
  const lost = () => toKeep.filter((name) => !objects.get(name) || objects.get(name)?.deletionTimestamp)
  // Each turn removes an object, a reference or a finalizer, or marks an object, so the loop ends.
  for (;;) {
    const lostBefore = lost().length
    const hadShop = objects.get('shop') !== undefined
    const text = collectOnce(objects)
    if (!text) {
      const stopped = objects.stopPod()
      if (!stopped) break
      rows.push({ who: SERVER, text: `${stopped} has stopped` })
      continue
    }
    const hasPods = objects.list().some(({ resource }) => resource === 'pods')
    const isTooEarly = policy === 'Foreground' && hadShop && !objects.get('shop') && hasPods
    let damage = isTooEarly ? 'kubectl reports that the shop is gone, while its pods still take orders.' : undefined
    if (lost().length > lostBefore) damage = 'An object that had to stay was deleted.'
    rows.push({ who: COLLECTOR, to: SERVER, text, holds: { [SERVER]: objects.drawn() }, damage })
  }
  const left = SHOP.map(({ metadata }) => metadata.name).filter((name) => objects.get(name) && !toKeep.includes(name))
  if (left.length > 0) {
    rows.push({
      who: COLLECTOR,
      text: 'does nothing more',
      damage: `The deletion never finishes: kubectl still lists ${listed(left.map((name) => `"${name}"`))}.`,
    })
  }
  const outcome = showRows(show, rows, `The Deployment is gone, and ${listed(toKeep)} are still there.`)
  return lost().length > 0 ? `The garbage collector deleted ${listed(lost())}, which you wanted to keep.` : outcome
}

/** Carries out the first write that changes anything, and says what it did. */
function collectOnce(objects: OwnedObjects): string | undefined {
  for (const item of objects.list()) {
    for (const write of writesOf(reconcileGarbage(objects.worldOf(item)).actions)) {
      const text = objects.write(write)
      if (text) return text
    }
  }
  return undefined
}

function* deleteNamespace(): Generator<Row> {
  const objects = new OwnedObjects([owned('pods', 'pod-a'), owned('pods', 'pod-b'), owned('configMaps', 'prices')])
  const sent = (text: string, damage?: string) => ({
    who: CONTROLLER,
    to: SERVER,
    text,
    holds: { [SERVER]: objects.drawn() },
    damage,
  })
  const look = (metadata: object) => {
    const namespace = stored('Namespace', 'default', { spec: { finalizers: ['kubernetes', BACKUP] } }, metadata)
    const pods = objects.list().filter(({ resource }) => resource === 'pods')
    const contents = pods.length > 0 ? pods : objects.list()
    return reconcileNamespace({ namespace: namespace as Stored<Namespace>, contents, nowMs: NOW_MS })
  }

  for (const write of writesOf(look({}).actions)) {
    const text = objects.write(write)
    if (text) yield sent(text, 'The shop loses its pods before anybody has deleted its namespace.')
  }
  yield { who: SERVER, text: 'you delete the namespace', holds: { [SERVER]: objects.drawn() } }
  for (let looks = 0; looks < MAX_LOOKS; looks++) {
    const { actions, requeueAfterMs } = look({ deletionTimestamp: NOW })
    for (const write of writesOf(actions)) {
      if (write.do === 'update' && write.subresource === 'finalize') {
        const finalizers = (write.object as Namespace).spec?.finalizers ?? []
        if (finalizers.includes('kubernetes')) continue
        yield sent('namespace: remove finalizer', damageOfRelease(objects, finalizers))
        return
      }
      const text = objects.write(write)
      if (text) yield sent(text)
    }
    if (requeueAfterMs === undefined) break
    const stopped = objects.stopPod()
    if (stopped) yield { who: SERVER, text: `${stopped} has stopped` }
  }
  yield { who: CONTROLLER, text: 'gets no further', damage: "The shop's namespace stays Terminating." }
}

function damageOfRelease(objects: OwnedObjects, finalizers: readonly string[]): string | undefined {
  const left = objects.list().map(({ metadata }) => metadata.name)
  if (left.length > 0) return `The shop's namespace loses its finalizer with ${listed(left)} still in it.`
  return finalizers.includes(BACKUP) ? undefined : "The shop's namespace is gone before the backup tool has finished."
}

function listed(names: readonly string[]): string {
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names.join()
}
