/** The stages in which objects change, one request at a time. */
import type { Item } from '#apiserver/given/small/api.ts'
import { bind, create, get, label, patch, pod, remove, replicaSet, service, update } from './requests.ts'
import type { ServerScene } from './world.ts'

export function withSpec(object: Item, fields: object): Item {
  return { ...object, spec: { ...Object(object.spec), ...fields } }
}

export function specOf({ spec }: Item): Readonly<Record<string, unknown>> {
  return Object(spec)
}

export const WRITE_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Update and patch': [
    {
      title: 'refuses an update that is based on an old version',
      scenario:
        'Two clients read the ReplicaSet web. The first one updates it. Then the second one sends its own update.',
      rule: "An update with a resourceVersion or a uid happens only if the object still has them. Otherwise, it would undo another's write.",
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
      rule: 'A write of the status changes only the status. Any other write keeps the status, the uid and the creationTimestamp.',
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
      title: 'writes nothing if nothing changes',
      scenario:
        'A controller sends the object back as it has read it, then the same status, then a label that is already there.',
      rule: 'Each write wakes all watchers. If a write that changes nothing made a new version, a controller could keep waking itself.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        await world.ask(create('replicasets', replicaSet('web', 1)))
        const web = await world.ask(label('replicasets/web', { tier: 'front' }))
        for (const call of [
          update('replicasets/web', web),
          update('replicasets/web/status', web),
          label('replicasets/web', { tier: 'front' }),
        ]) {
          const { resourceVersion } = (await world.ask(call)).metadata
          world.expectSame(
            `the version after "${call.text}", which changes nothing,`,
            resourceVersion,
            web.metadata.resourceVersion,
          )
        }
      },
    },
  ],

  'Pods and Services': [
    {
      title: 'begins a pod as Pending, and keeps its spec',
      scenario:
        'A client creates a pod that claims to be Running. Then it changes a label, and tries to change the node.',
      rule: 'A new pod is Pending. Its spec is what scheduler and kubelet have acted on, so it cannot be changed.',
      source: 'kubernetes pod/strategy.go',
      async play(world) {
        const created = await world.ask(create('pods', { ...pod('web'), status: { phase: 'Running' } }))
        world.expectSame('the status of a new pod', created.status, { phase: 'Pending' })
        await world.ask(label('pods/web', { app: 'web' }))
        await world.expectRefusal(
          patch('pods/web', { spec: { nodeName: 'node-1' } }),
          'Invalid',
          "it changes a pod's spec",
        )
      },
    },
    {
      title: 'binds a pod once',
      scenario:
        'A scheduler binds web, first with the uid of an earlier pod of that name. After a restart, it binds web to another node.',
      rule: "A binding sets the node of the pod that it means, if that pod has none. The first node's kubelet may have started it already.",
      source: 'kubernetes pod/storage/storage.go, BindingREST',
      async play(world) {
        const { uid } = (await world.ask(create('pods', pod('web')))).metadata
        await world.expectRefusal(bind('web', 'node-3', 'earlier'), 'Conflict', 'it means another pod')
        await world.ask(bind('web', 'node-1', uid))
        await world.expectRefusal(bind('web', 'node-2'), 'Conflict', 'the pod has a node')
        world.expectSame('spec.nodeName', specOf(await world.ask(get('pods/web'))).nodeName, 'node-1')
        await world.expectRefusal(bind('db', 'node-1'), 'NotFound', 'there is no such pod')
      },
    },
    {
      title: 'keeps a deleted pod until its kubelet has stopped it',
      scenario:
        'A user deletes a pod that has a node, twice, and tries to take it back. Then its kubelet deletes it with a grace period of 0.',
      rule: "While a pod's containers may run, its object must exist. The first deletion only marks it, and the mark stays as it is.",
      source: 'Pod Lifecycle, Termination of Pods',
      async play(world) {
        const marksOf = async (name: string) => {
          const request = await world.end(world.send(get(`pods/${name}`)))
          if (request.refusal) world.judge.fail(`The pod ${name} is gone, but its containers may still run on node-1.`)
          const { deletionTimestamp, deletionGracePeriodSeconds } = (await world.answerTo(request)).metadata
          return { deletionTimestamp, deletionGracePeriodSeconds }
        }
        for (const name of ['web', 'db'])
          await world.ask(create('pods', pod(name, {}, { nodeName: 'node-1', terminationGracePeriodSeconds: 45 })))
        await world.ask(remove('pods/db', { gracePeriodSeconds: 5 }))
        world.expectSame("db's deletionGracePeriodSeconds", (await marksOf('db')).deletionGracePeriodSeconds, 5)
        await world.ask(remove('pods/web'))
        const marks = await marksOf('web')
        if (!marks.deletionTimestamp)
          world.judge.fail('The deleted pod has no metadata.deletionTimestamp, so its kubelet will not stop it.')
        world.expectSame("web's deletionGracePeriodSeconds", marks.deletionGracePeriodSeconds, 45)
        await world.judge.run(2_000)
        await world.ask(remove('pods/web'))
        world.expectSame('the mark after a second deletion', await marksOf('web'), marks)
        await world.ask(patch('pods/web', { metadata: { deletionTimestamp: null, deletionGracePeriodSeconds: null } }))
        world.expectSame('the mark after a patch', await marksOf('web'), marks)
        await world.ask(remove('pods/web', { gracePeriodSeconds: 0 }))
        await world.expectRefusal(get('pods/web'), 'NotFound', 'a grace period of 0 removes a pod')
      },
    },
    {
      title: 'gives each Service an address of its own, for good',
      scenario:
        'Two Services are created, and randomClusterIp returns the same address twice. Then a manifest replaces the first one.',
      rule: 'No two Services have the same cluster IP, and that of a Service never changes. A headless Service keeps "None".',
      source: 'Service ClusterIP allocation',
      async play(world) {
        const addresses = ['10.96.1.1', '10.96.1.1', '10.96.2.2']
        world.clusterIps.push(...addresses)
        const { clusterIP } = specOf(await world.ask(create('services', service('web'))))
        if (!/^10\.96\.\d+\.\d+$/.test(String(clusterIP)))
          world.judge.fail(`The new Service has the spec.clusterIP ${clusterIP}.`)
        const second = specOf(await world.ask(create('services', service('db')), 'B')).clusterIP
        if (second === clusterIP) world.judge.fail(`Both Services have the address ${clusterIP}.`)
        const replaced = specOf(await world.ask(update('services/web', service('web', 8080))))
        world.expectSame('spec.clusterIP after the update', replaced.clusterIP, clusterIP)
        world.expectSame('the port after the update', Object(replaced.ports)[0]?.port, 8080)
        const headless = await world.ask(
          create('services', withSpec(service('headless') as Item, { clusterIP: 'None' })),
        )
        world.expectSame('spec.clusterIP of a headless Service', specOf(headless).clusterIP, 'None')
      },
    },
  ],
}
