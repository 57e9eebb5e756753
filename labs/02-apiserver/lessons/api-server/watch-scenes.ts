/** Scenes of the lessons in which a client watches server B. */
import type { Pod, ReplicaSet } from '#kit/api/objects.ts'
import { create, label, list, patch, pod, remove, replicaSet, watch } from '../../tests/small/requests.ts'
import { event, expectEvents, startWatcher, type Watcher } from '../../tests/small/watcher.ts'
import type { ApiServerWorld, Request, ServerScene } from '../../tests/small/world.ts'
import { act, SOURCE, stored, succeed } from './steps.ts'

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
    scenario: 'A client watches the pods with app=web. Two pods are created and deleted, and only one has that label.',
    rule: 'A watch sends only objects that match, also when they are deleted.',
    source: SOURCE,
    async play(world) {
      const selectors = { labelSelector: 'app=web' }
      const watcher = await watchFromNow(world, 'a client watches the pods with app=web', 'pods', selectors)
      await succeed(world, 'Ana creates db', create('pods', pod('db')))
      const web = await succeed(world, 'Ana creates web', create('pods', pod('web', { labels: { app: 'web' } })))
      for (const name of ['db', 'web']) await succeed(world, `Ana deletes ${name}`, remove(`pods/${name}`))
      await expectEvents(world, watcher, [event('ADDED', web), event('DELETED', web, String(world.store.revision))])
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
        world.judge.fail('The client has heard nothing of the new label. Its cache still has web, with app=web.')
      }
      await expectEvents(world, watcher, [event('ADDED', created), event('DELETED', relabeled)])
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
