/** The first stages: objects are created, read and deleted. */
import type { Item } from '#apiserver/given/small/api.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Call, create, get, list, OWNER, pod, remove, replicaSet, service } from './requests.ts'
import type { ApiServerWorld, ServerScene } from './world.ts'

const WEB = { name: 'web' }

/** The kinds of a cluster, other than pods and ReplicaSets. */
const OTHER_KINDS: readonly { readonly plural: string; readonly key: string; readonly object: ApiObject }[] = [
  { plural: 'nodes', key: '/registry/minions/web', object: { metadata: WEB, status: { capacity: { cpu: '2' } } } },
  { plural: 'services', key: '/registry/services/specs/default/web', object: service('web') },
  { plural: 'deployments', key: '/registry/deployments/default/web', object: replicaSet('web', 1) },
  { plural: 'leases', key: '/registry/leases/default/web', object: { metadata: WEB, spec: { holderIdentity: 'web' } } },
  { plural: 'events', key: '/registry/events/default/web', object: { metadata: WEB, message: 'Pulled the image' } },
  {
    plural: 'endpointslices',
    key: '/registry/endpointslices/default/web',
    object: { metadata: WEB, addressType: 'IPv4' },
  },
]

export const OBJECT_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Create and get': [
    {
      title: 'returns what was created',
      scenario: 'A client creates the ReplicaSets web and db, and asks the same server for web.',
      rule: 'The server keeps each object that it has accepted.',
      source: 'API concepts, Resource URIs',
      async play(world) {
        await world.ask(create('replicasets', replicaSet('web', 3)))
        await world.ask(create('replicasets', replicaSet('db', 1)))
        const { metadata, spec } = await world.ask(get('replicasets/web'))
        world.expectSame('metadata.name', metadata?.name, 'web')
        world.expectSame('spec.replicas', Object(spec).replicas, 3)
      },
    },
    {
      title: 'stores a new object',
      scenario: 'A client creates the ReplicaSet web.',
      rule:
        'An object is JSON under its key. ' +
        'It gets a uid and a creationTimestamp, and its resourceVersion is the revision of the write.',
      source: 'API conventions, Metadata',
      async play(world) {
        const { metadata, spec } = await world.ask(create('replicasets', replicaSet('web', 3)))
        const key = '/registry/replicasets/default/web'
        const stored = world.store.keys.get(key)
        if (!stored)
          return world.judge.fail(
            `The store has no key ${key}. It has: ${[...world.store.keys.keys()].join(', ') || 'nothing'}.`,
          )
        world.expectSame("the answer's metadata.resourceVersion", metadata?.resourceVersion, String(stored.modRevision))
        world.expectSame("the answer's metadata.creationTimestamp", metadata.creationTimestamp, '2026-01-01T00:00:00Z')
        if (!metadata.uid) world.judge.fail('The answer has no metadata.uid.')
        const inStore = JSON.parse(stored.value) as Partial<Item>
        world.expectSame('the stored metadata.uid', inStore.metadata?.uid, metadata.uid)
        world.expectSame('the stored spec', inStore.spec, spec)
        world.expectSame('the stored spec.replicas', Object(spec).replicas, 3)
      },
    },
    {
      title: 'gets an object, on any server',
      scenario: 'A client creates the pod web-2 through server A. It asks server B for web-2, and for web.',
      rule: 'All servers read the same store. A name is the whole name, not a prefix.',
      source: 'API concepts, Resource URIs',
      async play(world) {
        const created = await world.ask(create('pods', pod('web-2')))
        await world.ask(create('pods', pod('later')))
        const got = await world.ask(get('pods/web-2'), 'B')
        world.expectSame('the metadata that get returns', got.metadata, created.metadata)
        world.expectSame('the object that get returns', got, created)
        await world.expectRefusal(get('pods/web'), 'NotFound', 'only web-2 exists')
      },
    },
    {
      title: 'gives a name to only one object',
      scenario: 'A client creates web twice. Then it creates web in another namespace, and two pods with generateName.',
      rule:
        'A name is unique among the objects of its kind in its namespace. ' +
        'A generated name is the prefix and a random suffix.',
      source: 'API conventions, Idempotency',
      async play(world) {
        const first = await world.ask(create('pods', pod('web')))
        await world.expectRefusal(create('pods', pod('web')), 'AlreadyExists', 'the name is taken')
        await world.ask(create('pods', pod('web', { namespace: 'shop' })))
        world.expectSame(
          'the uid of the first web',
          (await world.ask(get('pods/web'))).metadata.uid,
          first.metadata.uid,
        )
        for (const server of ['A', 'B'] as const) {
          const { name, uid } = (await world.ask(create('pods', pod(undefined, { generateName: 'web-' })), server))
            .metadata
          if (!/^web-\w{5}$/.test(name))
            world.judge.fail(`The generated name is "${name}". It should be "web-" and a random suffix.`)
          world.expectSame(`the uid of ${name}`, (await world.ask(get(`pods/${name}`))).metadata.uid, uid)
        }
      },
    },
    {
      title: 'finds an object whose name begins other names',
      scenario: 'A client creates web-1, web and web-2, in this order. Then it asks for web.',
      rule: 'The store lists all keys with a prefix, in any order. Pick the exact key among them.',
      source: 'API concepts, Resource URIs',
      async play(world) {
        for (const name of ['web-1', 'web', 'web-2']) await world.ask(create('pods', pod(name)))
        world.expectSame('the name that get returns', (await world.ask(get('pods/web'))).metadata.name, 'web')
      },
    },
    {
      title: 'keeps all that the client has sent',
      scenario: 'A controller creates a pod with a label, an annotation and an owner, and then a pod without any.',
      rule: 'A new object is stored as it was sent, with the fields that the server adds.',
      source: 'API conventions, Metadata',
      async play(world) {
        const metadata = { labels: { app: 'web' }, annotations: { note: 'new' }, ownerReferences: [OWNER] }
        await world.ask(create('pods', pod('web', metadata)))
        await world.ask(create('pods', pod('db')))
        const web = await world.ask(get('pods/web'))
        world.expectSame('the kind', web.kind, 'Pod')
        world.expectSame('the apiVersion', web.apiVersion, 'v1')
        for (const [field, sent] of Object.entries({ ...metadata, namespace: 'default' })) {
          world.expectSame(`metadata.${field}`, Object(web.metadata)[field], sent)
        }
      },
    },
    {
      title: 'stores each kind of a cluster',
      scenario: 'Components create a Node with its status, an Event without a spec, and objects of four more kinds.',
      rule:
        'An object is stored as it was sent, under the prefix of its collection followed by its name. ' +
        'Keys for your own use are outside /registry/.',
      source: 'API conventions, Objects',
      async play(world) {
        for (const { plural, key, object } of OTHER_KINDS) {
          const { metadata } = await world.ask(create(plural, object))
          world.expectSame(`the version of ${plural}/web`, metadata.resourceVersion, world.versionOf(key))
        }
        const node = await world.ask(get('nodes/web'))
        world.expectSame("the Node's status.capacity", Object(node.status).capacity, { cpu: '2' })
        world.expectSame("the Node's metadata.namespace", node.metadata.namespace, undefined)
        world.expectSame("the Event's message", (await world.ask(get('events/web'))).message, 'Pulled the image')
        const keys = [...world.store.keys.keys()].filter((key) => key.startsWith('/registry/'))
        const ownKey = keys.find((key) => !OTHER_KINDS.some((kind) => kind.key === key))
        if (ownKey) world.judge.fail(`The store has the key ${ownKey}. A cluster takes it for that of an object.`)
      },
    },
    {
      title: 'gives each object a time and a suffix of its own',
      scenario: 'A client creates a pod with a generateName. Two seconds later, it creates another on the same server.',
      rule: 'The creationTimestamp is the time of the creation. Each generated name gets a new suffix.',
      source: 'API conventions, Metadata',
      async play(world) {
        const call = create('pods', pod(undefined, { generateName: 'web-' }))
        await world.ask(call)
        await world.judge.run(2_000)
        const { metadata } = await world.ask(call)
        world.expectSame('metadata.creationTimestamp', metadata.creationTimestamp, '2026-01-01T00:00:02Z')
      },
    },
    {
      title: 'takes the name from the client, and the time from its own clock',
      scenario: 'A client creates a copy of an old pod. The copy has a name, a generateName and a creationTimestamp.',
      rule:
        'A name is generated only for an object without one. ' +
        'The creationTimestamp is always written by the server.',
      source: 'API conventions, Metadata',
      async play(world) {
        const copy = pod('web', { generateName: 'web-', creationTimestamp: '2020-01-01T00:00:00Z' })
        const { metadata } = await world.ask(create('pods', copy))
        world.expectSame('metadata.name', metadata.name, 'web')
        world.expectSame('metadata.creationTimestamp', metadata.creationTimestamp, '2026-01-01T00:00:00Z')
      },
    },
  ],

  'List and delete': [
    {
      title: 'lists what matches',
      scenario: 'There are three pods in two namespaces. A client lists one namespace, all namespaces, and by label.',
      rule: 'A list has the objects below its prefix that match its selectors, each with its own resourceVersion.',
      source: 'API concepts, Collections',
      async play(world) {
        const web = await world.ask(create('pods', pod('web', { labels: { app: 'web' } })))
        const db = await world.ask(create('pods', pod('db')))
        const cart = await world.ask(create('pods', pod('cart', { namespace: 'shop' })))
        await expectList(world, list('pods'), [db, web])
        await expectList(world, list('pods', {}, ''), [db, web, cart])
        await expectList(world, list('pods', { labelSelector: 'app=web' }), [web])
        await expectList(world, list('services'), [])
        const { items } = await world.ask(list('pods', {}, 'shop'))
        world.expectSame('the listed spec of cart', (items as Item[])[0]?.spec, cart.spec)
      },
    },
    {
      title: 'deletes the object that the client means',
      scenario:
        'The pod web is deleted, and created again from a copy. ' +
        'A client that knows only the first one deletes it by its uid.',
      rule: 'Each new object gets a new uid. A deletion with a precondition happens only if the precondition holds.',
      source: 'meta/v1 Preconditions',
      async play(world) {
        const { uid, resourceVersion } = (await world.ask(create('pods', pod('web')))).metadata
        await world.ask(remove('pods/web'))
        await world.expectRefusal(get('pods/web'), 'NotFound', 'it was deleted')
        await world.expectRefusal(remove('pods/web'), 'NotFound', 'it was deleted')
        const second = await world.ask(create('pods', pod('web', { uid })))
        if (second.metadata.uid === uid)
          world.judge.fail('The second pod has the uid that the client has sent. The server must choose a new one.')
        await world.expectRefusal(
          remove('pods/web', { preconditions: { uid } }),
          'Conflict',
          'that is the uid of the first pod',
        )
        await world.expectRefusal(
          remove('pods/web', { preconditions: { resourceVersion } }),
          'Conflict',
          'that is an old version',
        )
        await world.ask(remove('pods/web', { preconditions: { uid: second.metadata.uid } }))
        await expectList(world, list('pods'), [])
      },
    },
    {
      title: 'lists and deletes each kind of a cluster',
      scenario: 'A client lists and deletes objects of six more kinds. Some have no spec, and a Node has no namespace.',
      rule: 'A list and a deletion work for each kind, whichever fields its objects have.',
      source: 'API conventions, Objects',
      async play(world) {
        for (const { plural, object } of OTHER_KINDS) {
          const created = await world.ask(create(plural, object))
          await expectList(world, list(plural, {}, ''), [created])
          await world.ask(remove(`${plural}/web`))
          await world.expectRefusal(get(`${plural}/web`), 'NotFound', 'it was deleted')
        }
      },
    },
    {
      title: 'returns the object that it has deleted',
      scenario: 'A client deletes the ReplicaSet web, with its present version as the precondition.',
      rule: 'A deletion whose precondition holds removes the object, and returns it.',
      source: 'meta/v1 Preconditions',
      async play(world) {
        const { uid, resourceVersion } = (await world.ask(create('replicasets', replicaSet('web', 1)))).metadata
        const deleted = await world.ask(remove('replicasets/web', { preconditions: { resourceVersion } }))
        world.expectSame('the uid in the answer', deleted.metadata?.uid, uid)
        await world.expectRefusal(get('replicasets/web'), 'NotFound', 'it was deleted')
      },
    },
  ],
}

export async function expectList(world: ApiServerWorld, call: Call, expected: readonly Item[]): Promise<void> {
  const names = (items: readonly Item[]) =>
    items.map(({ metadata }) => `${metadata.name} with version ${metadata.resourceVersion}`)
  world.expectSame(`the answer to "${call.text}"`, names((await world.ask(call, 'B')).items as Item[]), names(expected))
}
