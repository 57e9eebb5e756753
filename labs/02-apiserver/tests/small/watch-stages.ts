/** The stage in which clients keep a copy of a list. */
import { bind, create, get, label, list, patch, pod, remove, service, watch } from './requests.ts'
import { event, expectEvents, startWatcher } from './watcher.ts'
import type { ServerScene } from './world.ts'

export const WATCH_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  Watches: [
    {
      title: 'sends an event for each change',
      scenario:
        'A client lists the pods on server B, and watches from there. ' +
        'Through server A, a pod is created, changed and deleted.',
      rule:
        'Each change is one event. Its object has the version of that change, also if it is a deletion: ' +
        'the client resumes from there.',
      source: 'API concepts, Efficient detection of changes',
      async play(world) {
        await world.ask(create('pods', pod('old')))
        const { resourceVersion } = (await world.ask(list('pods'), 'B')).metadata
        const watchers = world.store.watchers.size
        const watcher = await startWatcher(world, watch('pods', resourceVersion), 'B')
        const created = await world.ask(create('pods', pod('web')))
        await world.ask(create('services', service('web')))
        const changed = await world.ask(label('pods/web', { app: 'web' }))
        await world.ask(remove('pods/web'))
        await expectEvents(world, watcher, [
          event('ADDED', created),
          event('MODIFIED', changed),
          event('DELETED', changed, String(world.store.revision)),
        ])
        world.expectSame('the object of the second event', watcher.events[1]!.object, changed)
        world.expectSame('the object of the first event', watcher.events[0]!.object, created)
        world.judge.note('the client stops its watch, and opens and stops another')
        watcher.stop()
        const second = await startWatcher(world, watch('pods', resourceVersion), 'B')
        second.stop()
        await world.judge.run(100)
        // A server may keep one watch for all of its clients.
        if (world.store.watchers.size > watchers + 1)
          world.judge.fail('Each watch that a client has stopped still watches the store.')
      },
    },
    {
      title: 'misses nothing between a list and its watch',
      scenario:
        'The last change before a list is a deletion. ' +
        'After the list, two changes happen before the watch begins on another server.',
      rule:
        "A list's version is that of the store. " +
        'A watch sends every change after it, also those that are past, and none from before.',
      source: 'API concepts, Efficient detection of changes',
      async play(world) {
        await world.ask(create('pods', pod('web')))
        await world.ask(create('pods', pod('gone')))
        await world.ask(remove('pods/gone'))
        const { resourceVersion } = (await world.ask(list('pods'))).metadata
        const changed = await world.ask(label('pods/web', { app: 'web' }))
        const created = await world.ask(create('pods', pod('db')))
        world.judge.note('server B restarts')
        world.restart('B')
        const watcher = await startWatcher(world, watch('pods', resourceVersion), 'B')
        await expectEvents(world, watcher, [event('MODIFIED', changed), event('ADDED', created)])
      },
    },
    {
      title: 'sends what enters and leaves the selection',
      scenario:
        'A kubelet watches the pods of node-1, and a controller those with app=web. ' +
        'A pod is bound to node-1, and gets another label.',
      rule:
        "Events keep the client's copy right. " +
        'An object that begins to match is ADDED for this client, and one that stops is DELETED.',
      source: 'apiserver cacher/cache_watcher.go, convertToWatchEvent',
      async play(world) {
        const { resourceVersion } = (await world.ask(list('pods'))).metadata
        const kubelet = await startWatcher(
          world,
          watch('pods', resourceVersion, { fieldSelector: 'spec.nodeName=node-1' }),
        )
        const controller = await startWatcher(world, watch('pods', resourceVersion, { labelSelector: 'app=web' }))
        await world.ask(create('pods', pod('other')))
        await world.ask(remove('pods/other'))
        const created = await world.ask(create('pods', pod('web', { labels: { app: 'web' } })))
        await world.ask(bind('web', 'node-1'))
        const bound = String(world.store.revision)
        const relabeled = await world.ask(label('pods/web', { app: 'debug' }))
        await expectEvents(world, kubelet, [event('ADDED', created, bound), event('MODIFIED', relabeled)])
        await expectEvents(world, controller, [
          event('ADDED', created),
          event('MODIFIED', created, bound),
          event('DELETED', relabeled),
        ])
      },
    },
    {
      title: 'follows the pods of all namespaces through their lives',
      scenario:
        'A controller watches all namespaces, and two of them have a pod web. ' +
        'One gets a status, is marked, and is removed. Then the other one gets a label.',
      rule:
        'A new status and the mark of a deletion are changes like any other. ' +
        'Each event says which object it means: a name alone does not.',
      source: 'API concepts, Efficient detection of changes',
      async play(world) {
        const other = await world.ask(create('pods', pod('web', { namespace: 'shop' })))
        const { resourceVersion } = (await world.ask(list('pods', {}, ''))).metadata
        const watcher = await startWatcher(world, watch('pods', resourceVersion, {}, ''))
        const created = await world.ask(create('pods', pod('web', {}, { nodeName: 'node-1' })))
        const running = await world.ask(patch('pods/web/status', { status: { phase: 'Running' } }))
        await world.ask(remove('pods/web'))
        const marked = await world.ask(get('pods/web'))
        await world.ask(remove('pods/web', { gracePeriodSeconds: 0 }))
        const removed = String(world.store.revision)
        await world.ask(label('pods/web', { app: 'web' }, 'shop'))
        await expectEvents(world, watcher, [
          event('ADDED', created),
          event('MODIFIED', running),
          event('MODIFIED', marked),
          event('DELETED', marked, removed),
          event('MODIFIED', other, world.versionOf('/registry/pods/shop/web')),
        ])
        const { namespace, uid } = watcher.events[3]!.object.metadata
        world.expectSame('the namespace in the DELETED event', namespace, 'default')
        world.expectSame('the uid in the DELETED event', uid, created.metadata.uid)
      },
    },
    {
      title: 'goes on when versions get one more digit',
      scenario: 'The store has the revision 998. A client lists and watches. Then three pods are created.',
      rule: 'Revisions are numbers. As strings, "1000" would come before "999".',
      source: 'API concepts, Resource versions',
      async play(world) {
        world.store.revision = 997
        await world.ask(create('pods', pod('old')))
        const { resourceVersion } = (await world.ask(list('pods'))).metadata
        const watcher = await startWatcher(world, watch('pods', resourceVersion))
        const events = []
        for (const name of ['web', 'db', 'cart'])
          events.push(event('ADDED', await world.ask(create('pods', pod(name)))))
        await expectEvents(world, watcher, events)
      },
    },
    {
      title: 'keeps two watches apart',
      scenario: 'Two clients watch the pods of one namespace. One stops. Then pods are created in two namespaces.',
      rule: 'Each watch gets the changes below its own prefix, until its own client stops it.',
      source: 'API concepts, Efficient detection of changes',
      async play(world) {
        const { resourceVersion } = (await world.ask(list('pods'))).metadata
        const first = await startWatcher(world, watch('pods', resourceVersion))
        const second = await startWatcher(world, watch('pods', resourceVersion))
        world.judge.note('the first client stops its watch')
        first.stop()
        await world.ask(create('pods', pod('cart', { namespace: 'shop' })))
        await expectEvents(world, second, [event('ADDED', await world.ask(create('pods', pod('web'))))])
      },
    },
  ],
}
