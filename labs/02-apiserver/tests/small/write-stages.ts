/** The stage in which objects change, one request at a time. */
import { create, get, label, OWNER, patch, replicaSet, specOf, update, withSpec } from './requests.ts'
import type { ServerScene } from './world.ts'

const KEY_OF_WEB = '/registry/replicasets/default/web'

export const WRITE_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Update and patch': [
    {
      title: 'refuses an update that is based on an old version',
      scenario:
        'Two clients read the ReplicaSet web. The first one updates it. Then the second one sends its own update.',
      rule:
        'An update with a resourceVersion or a uid happens only if the object still has them. ' +
        "Otherwise, it would undo another's write.",
      source: 'API conventions, Concurrency Control and Consistency',
      async play(world) {
        const read = await world.ask(create('replicasets', replicaSet('web', 1)))
        const updated = await world.ask(update('replicasets/web', withSpec(read, { replicas: 2 })))
        world.expectSame("the answer's resourceVersion", updated.metadata.resourceVersion, String(world.store.revision))
        await world.expectRefusal(
          update('replicasets/web', withSpec(read, { replicas: 5 })),
          'Conflict',
          'the object has changed since',
        )
        const another = { ...replicaSet('web', 5), metadata: { name: 'web', uid: 'another' } }
        await world.expectRefusal(update('replicasets/web', another), 'Conflict', 'it has the uid of another object')
        world.expectSame('spec.replicas', specOf(await world.ask(get('replicasets/web'))).replicas, 2)
        await world.expectRefusal(
          update('replicasets/db', replicaSet('db', 1)),
          'NotFound',
          'an update creates nothing',
        )
      },
    },
    {
      title: 'keeps spec and status apart',
      scenario:
        'A controller writes the status of web, from a copy with another spec. Then a user replaces web by a manifest.',
      rule:
        'A write of the status changes only the status. ' +
        'Any other write keeps the status, the uid and the creationTimestamp.',
      source: 'API conventions, Spec and Status',
      async play(world) {
        const created = await world.ask(create('replicasets', replicaSet('web', 1)))
        const sent = {
          ...withSpec(created, { replicas: 9 }),
          metadata: { name: 'web', labels: { a: 'b' } },
          status: { replicas: 1 },
        }
        const reported = await world.ask(update('replicasets/web/status', sent))
        world.expectSame('the status after its update', reported.status, { replicas: 1 })
        world.expectSame('spec.replicas after an update of the status', specOf(reported).replicas, 1)
        world.expectSame('metadata.labels after an update of the status', reported.metadata.labels, undefined)
        await world.judge.run(2_000)
        await world.ask(update('replicasets/web', { ...replicaSet('web', 4), status: { replicas: 7 } }))
        const replaced = await world.ask(get('replicasets/web'))
        world.expectSame('spec.replicas after the update', specOf(replaced).replicas, 4)
        world.expectSame('the status after an update of the spec', replaced.status, { replicas: 1 })
        world.expectSame('the uid after the update', replaced.metadata.uid, created.metadata.uid)
        world.expectSame(
          'the creationTimestamp after the update',
          replaced.metadata.creationTimestamp,
          created.metadata.creationTimestamp,
        )
      },
    },
    {
      title: 'replaces all that a user may write',
      scenario: 'An update removes the labels of an EndpointSlice, adds an annotation, and changes its endpoints.',
      rule: 'An update replaces the object: what it leaves out is gone. Some kinds have their fields outside of spec.',
      source: 'API conventions, Idempotency',
      async play(world) {
        const old = { metadata: { name: 'web', labels: { a: 'b' } }, addressType: 'IPv4', endpoints: [] }
        await world.ask(create('endpointslices', old))
        const endpoints = [{ addresses: ['10.244.1.2'] }]
        const metadata = { name: 'web', annotations: { c: 'd' } }
        await world.ask(update('endpointslices/web', { ...old, metadata, endpoints }))
        const slice = await world.ask(get('endpointslices/web'))
        world.expectSame('the list of endpoints', slice.endpoints, endpoints)
        world.expectSame('metadata.labels', slice.metadata.labels ?? {}, {})
        world.expectSame('metadata.annotations', slice.metadata.annotations, { c: 'd' })
      },
    },
    {
      title: 'lets an update change the owner',
      scenario: 'A controller adopts an EndpointSlice: its update adds an owner.',
      rule: 'An update changes all metadata, except the fields that the server has set.',
      source: 'API conventions, Metadata',
      async play(world) {
        const slice = { metadata: { name: 'web' }, addressType: 'IPv4', endpoints: [] }
        await world.ask(create('endpointslices', slice))
        await world.ask(update('endpointslices/web', { ...slice, metadata: { name: 'web', ownerReferences: [OWNER] } }))
        const { metadata } = await world.ask(get('endpointslices/web'))
        world.expectSame('metadata.ownerReferences', metadata.ownerReferences, [OWNER])
      },
    },
    {
      title: 'replaces a status as a whole',
      scenario:
        'A controller writes a status with readyReplicas. Its next status leaves that field out. Then it sends no status.',
      rule: 'An update of the status replaces the status: what it leaves out is gone.',
      source: 'API conventions, Spec and Status',
      async play(world) {
        await world.ask(create('replicasets', replicaSet('web', 1)))
        for (const status of [{ replicas: 1, readyReplicas: 1 }, { replicas: 1 }]) {
          await world.ask(update('replicasets/web/status', { ...replicaSet('web', 1), status }))
          world.expectSame('the status', (await world.ask(get('replicasets/web'))).status, status)
        }
        await world.ask(update('replicasets/web/status', replicaSet('web', 1)))
        const { status } = await world.ask(get('replicasets/web'))
        world.expectSame('the status after an update without one', status ?? {}, {})
      },
    },
    {
      title: 'lets no update write what only the server sets',
      scenario: 'An update of web has another creationTimestamp, a deletionTimestamp and a deletionGracePeriodSeconds.',
      rule: 'These fields stay as the server has set them. If it has not set them, they stay missing.',
      source: 'apiserver rest/update.go, BeforeUpdate',
      async play(world) {
        const created = await world.ask(create('replicasets', replicaSet('web', 1)))
        const time = '2020-01-01T00:00:00Z'
        const metadata = {
          name: 'web',
          creationTimestamp: time,
          deletionTimestamp: time,
          deletionGracePeriodSeconds: 5,
        }
        await world.ask(update('replicasets/web', { ...replicaSet('web', 2), metadata }))
        const web = await world.ask(get('replicasets/web'))
        world.expectSame('spec.replicas', specOf(web).replicas, 2)
        for (const field of ['creationTimestamp', 'deletionTimestamp', 'deletionGracePeriodSeconds'] as const) {
          world.expectSame(`metadata.${field}`, web.metadata[field], created.metadata[field])
        }
      },
    },
    {
      title: 'checks the preconditions of a status, too',
      scenario:
        'A controller writes the status of web from an old version, and then for an earlier object of that name.',
      rule: 'A write of the status has the same preconditions as any other update.',
      source: 'API conventions, Concurrency Control and Consistency',
      async play(world) {
        const read = await world.ask(create('replicasets', replicaSet('web', 1)))
        await world.ask(update('replicasets/web', withSpec(read, { replicas: 2 })))
        const old = { ...read, status: { replicas: 1 } }
        await world.expectRefusal(update('replicasets/web/status', old), 'Conflict', 'the object has changed since')
        const another = { ...old, metadata: { name: 'web', uid: 'another' } }
        await world.expectRefusal(update('replicasets/web/status', another), 'Conflict', 'it means another object')
      },
    },
    {
      title: 'patches, as kubectl label, apply and scale do',
      scenario: 'A client patches a label, the status and the scale of web. Its last patch names an old version.',
      rule: 'A patch is an update whose object is made of the present one. The same rules hold for it.',
      source: 'API concepts, Updates to existing resources',
      async play(world) {
        const { resourceVersion } = (await world.ask(create('replicasets', replicaSet('web', 1)))).metadata
        await world.ask(patch('replicasets/web/status', { status: { replicas: 1 } }))
        await world.ask(patch('replicasets/web', { metadata: { labels: { tier: 'front' } }, status: { replicas: 7 } }))
        await world.ask(patch('replicasets/web/scale', { spec: { replicas: 5 } }))
        const late = patch('replicasets/web', { metadata: { resourceVersion }, spec: { replicas: 0 } })
        await world.expectRefusal(late, 'Conflict', 'it names an old version')
        const web = await world.ask(get('replicasets/web'))
        world.expectSame('metadata.labels', web.metadata.labels, { tier: 'front' })
        world.expectSame('spec.replicas', specOf(web).replicas, 5)
        world.expectSame('the status', web.status, { replicas: 1 })
        await world.expectRefusal(label('replicasets/db', { a: 'b' }), 'NotFound', 'a patch creates nothing')
      },
    },
    {
      title: 'removes a field with a patch, and refuses a patch that does not fit',
      scenario: 'A patch removes the labels of web. Then the same patch is sent again, and finds no labels.',
      rule: 'The result of applyPatch replaces the object: what it lacks is gone. If it throws, let its error pass.',
      source: 'RFC 6902, JSON Patch',
      async play(world) {
        const web = { ...replicaSet('web', 1), metadata: { name: 'web', labels: { tier: 'front' } } }
        await world.ask(create('replicasets', web))
        const call = patch('replicasets/web', [{ op: 'remove', path: '/metadata/labels' }])
        await world.ask(call)
        world.expectSame('metadata.labels', (await world.ask(get('replicasets/web'))).metadata.labels ?? {}, {})
        await world.expectRefusal(call, 'Invalid', 'applyPatch has thrown that error')
        await world.ask(label('replicasets/web', { tier: 'back' }))
      },
    },
    {
      title: 'writes nothing if nothing changes',
      scenario:
        'A controller sends the object back as it has read it, then the same status, ' +
        'then a label that is already there.',
      rule:
        'Each write wakes all watchers. ' +
        'If a write that changes nothing made a new version, a controller could keep waking itself.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        await world.ask(create('replicasets', replicaSet('web', 1)))
        const web = await world.ask(label('replicasets/web', { tier: 'front' }))
        const version = world.versionOf(KEY_OF_WEB)
        for (const call of [
          update('replicasets/web', web),
          update('replicasets/web/status', web),
          label('replicasets/web', { tier: 'front' }),
        ]) {
          const { resourceVersion } = (await world.ask(call)).metadata
          world.expectSame(`the version after "${call.text}", which changes nothing,`, resourceVersion, version)
        }
      },
    },
    {
      title: 'checks the preconditions of an update that changes nothing',
      scenario: 'Two clients read web, and both update it to two replicas, one after the other.',
      rule: 'An update whose precondition does not hold is a conflict, whatever its content is.',
      source: 'API conventions, Concurrency Control and Consistency',
      async play(world) {
        const read = await world.ask(create('replicasets', replicaSet('web', 1)))
        const call = update('replicasets/web', withSpec(read, { replicas: 2 }))
        await world.ask(call)
        await world.expectRefusal(call, 'Conflict', 'the object has changed since')
      },
    },
    {
      title: 'sees no change in another order of the fields',
      scenario: 'A client sends the same manifest again, without a version, and with its labels in another order.',
      rule: 'The order of fields means nothing in JSON. Compare the object that you would store, with isSameJson.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        const manifest = (labels: Record<string, string>) => ({
          ...replicaSet('web', 1),
          metadata: { name: 'web', labels },
        })
        await world.ask(create('replicasets', manifest({ a: '1', b: '2' })))
        const version = world.versionOf(KEY_OF_WEB)
        const { metadata } = await world.ask(update('replicasets/web', manifest({ b: '2', a: '1' })))
        world.expectSame('the version after the update', metadata.resourceVersion, version)
      },
    },
  ],
}
