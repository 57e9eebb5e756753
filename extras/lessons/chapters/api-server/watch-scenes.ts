/** Scenes of the lessons in which a client watches server B. */

import type { Pod, ReplicaSet } from '#kit/api/objects.ts'
import { about } from '#simulation/judge/finding.ts'
import {
  create,
  label,
  list,
  patch,
  pod,
  remove,
  replicaSet,
  watch,
} from '../../../../labs/02-apiserver/tests/small/requests.ts'
import { event, expectEvents, startWatcher, type Watcher } from '../../../../labs/02-apiserver/tests/small/watcher.ts'
import type { ApiServerWorld, Request, ServerScene } from '../../../../labs/02-apiserver/tests/small/world.ts'
import { act, expectObject, race, SOURCE, stored, succeed } from './steps.ts'

/** After so many writes of the same status, the scene has shown its point. */
const MAX_ECHOES = 6

export const WATCH_SCENES: readonly ServerScene[] = [
  {
    title: 'a list has the version of the store',
    scenario: 'The pods web and job are created, and job is deleted. Then a scheduler lists the pods.',
    rule: 'A list has the version of the whole store, and not that of its newest object.',
    source: SOURCE,
    async play(world) {
      for (const name of ['web', 'job']) await succeed(world, `Ana creates ${name}`, create('pods', pod(name)))
      await succeed(world, 'Ana deletes job', remove('pods/job'))
      const request = await act(world, 'a scheduler lists the pods', list('pods'), 'B')
      const version = (await world.answerTo(request)).metadata?.resourceVersion
      const expected = String(world.store.revision)
      if (version === expected) return
      world.failFor(request, `The list has the resourceVersion ${JSON.stringify(version)}, and not "${expected}".`)
    },
  },
  {
    title: 'a list shows one moment',
    scenario: "Ana lists the pods, and there are none. While the answer to A's read is on its way, Ben creates one.",
    rule: 'The objects and the version of a list come from the same read, also if there are no objects.',
    source: SOURCE,
    async play(world) {
      const before = world.store.revision
      const { ana } = await race(world, list('pods'), create('pods', pod('web')), 'read')
      const { metadata, items } = await world.answerTo(ana)
      const hasWeb = (items as unknown[]).length > 0
      const expected = String(hasWeb ? world.store.revision : before)
      if (metadata.resourceVersion === expected) return
      const shown = `The list ${hasWeb ? 'has' : 'lacks'} Ben's pod, so it shows the store at revision ${expected}.`
      world.failFor(ana, `${shown} But its resourceVersion is ${JSON.stringify(metadata.resourceVersion)}.`)
    },
  },
  {
    title: 'a client lists, and then watches',
    scenario: 'The pods web and job are created, and job is deleted. A client lists and watches. Then db is created.',
    rule: 'A list has the version of the whole store. A watch sends each change after that version.',
    source: SOURCE,
    async play(world) {
      for (const name of ['web', 'job']) await succeed(world, `Ana creates ${name}`, create('pods', pod(name)))
      await succeed(world, 'Ana deletes job', remove('pods/job'))
      const { resourceVersion } = (await succeed(world, 'a scheduler lists the pods', list('pods'), 'B')).metadata
      world.expectSame('the resourceVersion of the list', resourceVersion, String(world.store.revision))
      const watcher = await startWatcher(world, watch('pods', resourceVersion), 'B')
      const db = await succeed(world, 'Ana creates db', create('pods', pod('db')))
      await expectEvents(world, watcher, [event('ADDED', db)])
    },
  },
  {
    title: 'a watch leaves out what never matches',
    scenario: 'A client watches the pods with app=web. Ana creates web and db, changes db, and deletes both.',
    rule: 'A watch sends only objects that match, whatever the change. A deletion has the object as it last was.',
    source: SOURCE,
    async play(world) {
      const selectors = { labelSelector: 'app=web' }
      const watcher = await watchFromNow(world, 'a client watches the pods with app=web', 'pods', selectors)
      await succeed(world, 'Ana creates db', create('pods', pod('db')))
      const web = await succeed(world, 'Ana creates web', create('pods', pod('web', { labels: { app: 'web' } })))
      await succeed(world, 'Ana gives db a label', label('pods/db', { app: 'db' }))
      for (const name of ['db', 'web']) await succeed(world, `Ana deletes ${name}`, remove(`pods/${name}`))
      await expectEvents(world, watcher, [event('ADDED', web), event('DELETED', web, String(world.store.revision))])
      for (const { type, object } of watcher.events) expectObject(world, `the object of the event ${type}`, object, web)
    },
  },
  {
    title: 'a watch looks at the object after the change',
    scenario: 'A client watches the pods with app=web. The pod db gets that label, and then loses it.',
    rule: 'The object of a modification is the new one. It is sent if it matches.',
    source: SOURCE,
    async play(world) {
      await succeed(world, 'Ana creates db', create('pods', pod('db')))
      const selectors = { labelSelector: 'app=web' }
      const watcher = await watchFromNow(world, 'a client watches the pods with app=web', 'pods', selectors)
      const db = await succeed(world, 'Ana gives db the label app=web', label('pods/db', { app: 'web' }))
      await succeed(world, 'Ana changes that label to app=db', label('pods/db', { app: 'db' }))
      await world.judge.run(100)
      const [first, second] = watcher.events.filter(({ type }) => type !== 'DELETED')
      if (!first)
        return world.judge.fail(about(watcher.id, 'The client has heard nothing of db, which has got app=web.'))
      expectObject(world, `the object of the event ${first.type}`, first.object, db)
      if (second)
        world.judge.fail(about(watcher.id, `The client has heard ${second.type} for db, which has lost app=web.`))
    },
  },
  {
    title: 'a scheduler starts on a busy day, and on a quiet one',
    scenario:
      'A scheduler lists and watches, twice. The next change is first that of a ReplicaSet, and then a new pod.',
    rule: 'A watch sends each change after the version of the list, and no other.',
    source: SOURCE,
    async play(world) {
      const startScheduler = async (note: string) => {
        const { resourceVersion } = (await succeed(world, note, list('pods'), 'B')).metadata
        return startWatcher(world, watch('pods', resourceVersion), 'B')
      }
      const createPod = async (name: string) =>
        event('ADDED', await succeed(world, `Ana creates the pod ${name}`, create('pods', pod(name))))
      const busy = await startScheduler('the scheduler starts on a busy day')
      await succeed(world, 'Ben creates a ReplicaSet', create('replicasets', replicaSet('cart', 0)))
      await expectEvents(world, busy, [await createPod('web')])
      busy.stop()
      const quiet = await startScheduler('the scheduler starts again, on a quiet day')
      await expectEvents(world, quiet, [await createPod('job'), await createPod('db')])
    },
  },
  {
    title: 'a careless controller comes to rest',
    scenario: 'A controller watches ReplicaSets. After each event, it writes the same status for web.',
    rule: 'A request that changes nothing makes no new version, and so wakes nobody.',
    source: 'apiserver etcd3/store.go, GuaranteedUpdate',
    async play(world) {
      const watcher = await watchFromNow(world, 'a controller watches the ReplicaSets', 'replicasets')
      await succeed(world, 'Ana creates the ReplicaSet web', create('replicasets', replicaSet('web', 1)))
      const report = patch('replicasets/web/status', { status: { replicas: 1 } })
      let last: Request | undefined
      for (let writes = 0; writes < MAX_ECHOES; writes++) {
        await world.judge.run(100)
        if (watcher.events.length <= writes) {
          const web = stored<ReplicaSet>(world, 'replicasets/web')
          return world.expectSame('the status in the store', web?.status, { replicas: 1 })
        }
        last = world.send(report, 'B')
        await world.answerTo(last)
      }
      world.failFor(
        last!,
        `The controller has written the same status ${MAX_ECHOES} times, and each write wakes it again.`,
      )
    },
  },
  {
    title: 'a value returns through another server',
    scenario: 'Ana sets the label color=blue through A. Ben sets color=green through B. Then Ana sets blue again.',
    rule: 'Only the store knows whether a request changes something. What a server has written last may be old.',
    source: 'apiserver etcd3/store.go, GuaranteedUpdate',
    async play(world) {
      await succeed(world, 'Ana creates web', create('pods', pod('web')))
      await succeed(world, 'Ana sets color=blue', label('pods/web', { color: 'blue' }))
      await succeed(world, 'Ben sets color=green', label('pods/web', { color: 'green' }), 'B')
      const ana = await act(world, 'Ana sets color=blue again', label('pods/web', { color: 'blue' }))
      await world.answerTo(ana)
      const color = stored<Pod>(world, 'pods/web')?.metadata?.labels?.color
      if (color !== 'blue') world.failFor(ana, `Ana's patch was confirmed, but the store has color=${color}.`)
    },
  },
  {
    title: 'a pod leaves the selection',
    scenario: 'A client watches the pods with the label app=web. Ana creates such a pod, and then changes its label.',
    rule: 'An object that stops matching is DELETED for this client.',
    source: 'apiserver cacher/cache_watcher.go, convertToWatchEvent',
    async play(world) {
      const selectors = { labelSelector: 'app=web' }
      const watcher = await watchFromNow(world, 'a client watches the pods with app=web', 'pods', selectors)
      const created = await succeed(world, 'Ana creates web', create('pods', pod('web', { labels: { app: 'web' } })))
      const relabeled = await succeed(world, 'Ana changes its label to app=debug', label('pods/web', { app: 'debug' }))
      await world.judge.run(1_000)
      if (watcher.events.length === 1) {
        const message = 'The client has heard nothing of the new label. Its cache still has web, with app=web.'
        world.judge.fail(about(watcher.id, message))
      }
      await expectEvents(world, watcher, [event('ADDED', created), event('DELETED', relabeled)])
    },
  },
  {
    title: 'a pod from the list leaves, and comes back',
    scenario:
      'A pod has app=web before a client watches that label. Ana changes the label, and changes it back, twice.',
    rule: "The client's cache also has the objects of its list. Only the change itself says what matched before.",
    source: 'apiserver cacher/cache_watcher.go, convertToWatchEvent',
    async play(world) {
      await succeed(world, 'Ana creates web', create('pods', pod('web', { labels: { app: 'web' } })))
      const selectors = { labelSelector: 'app=web' }
      const watcher = await watchFromNow(world, 'a client has listed web, and watches app=web', 'pods', selectors)
      const events = []
      for (const app of ['debug', 'web', 'debug', 'web']) {
        const web = await succeed(world, `Ana changes its label to app=${app}`, label('pods/web', { app }))
        events.push(event(app === 'web' ? 'ADDED' : 'DELETED', web))
        await expectEvents(world, watcher, events)
      }
    },
  },
  {
    title: 'a running pod is only marked',
    scenario: 'Ana deletes the pod web, which runs on node-1. Later, its kubelet deletes it with a grace period of 0.',
    rule: "While a pod's containers may run, its object must exist.",
    source: 'Pod Lifecycle, Termination of Pods',
    async play(world) {
      await watchFromNow(world, 'the kubelet of node-1 watches', 'pods', { fieldSelector: 'spec.nodeName=node-1' })
      await succeed(world, 'the pod web runs on node-1', create('pods', pod('web', {}, { nodeName: 'node-1' })))
      const ana = await act(world, 'Ana deletes web', remove('pods/web'))
      await world.answerTo(ana)
      await world.judge.run(100)
      const web = stored<Pod>(world, 'pods/web')
      if (!web) return world.failFor(ana, 'The pod web is gone from the store, but its containers still run on node-1.')
      if (!web.metadata?.deletionTimestamp) {
        world.failFor(ana, 'The pod web has no metadata.deletionTimestamp, so its kubelet will not stop it.')
      }
      const removal = remove('pods/web', { gracePeriodSeconds: 0 })
      const kubelet = await act(world, 'the kubelet has stopped the containers', removal, 'B')
      await world.answerTo(kubelet)
      await world.judge.run(100)
      if (stored(world, 'pods/web'))
        world.failFor(kubelet, 'The store still has web. A grace period of 0 removes a pod.')
    },
  },
]

async function watchFromNow(
  world: ApiServerWorld,
  note: string,
  plural: string,
  selectors?: Readonly<Record<string, string>>,
): Promise<Watcher> {
  world.judge.note(note)
  return startWatcher(world, watch(plural, String(world.store.revision), selectors), 'B')
}
