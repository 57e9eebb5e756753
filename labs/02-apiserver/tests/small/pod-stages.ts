/** The stage with the rules that only pods and Services have. */
import type { Item } from '#apiserver/given/small/api.ts'
import { expectList } from './object-stages.ts'
import {
  bind,
  create,
  get,
  label,
  list,
  OWNER,
  patch,
  pod,
  remove,
  replicaSet,
  service,
  specOf,
  update,
  withSpec,
} from './requests.ts'
import type { ServerScene } from './world.ts'

export const POD_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Pods and Services': [
    {
      title: 'begins a pod as Pending, and keeps its spec',
      scenario:
        'A client creates a pod that claims to be Running. Then it changes a label, and tries to change the node.',
      rule: 'A new pod is Pending. Its spec is what scheduler and kubelet have acted on, so it cannot be changed.',
      source: 'kubernetes pod/strategy.go',
      async play(world) {
        const status = { phase: 'Running', message: 'started' }
        const created = await world.ask(create('pods', { ...pod('web'), status }))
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
      title: 'refuses another spec for a pod in an update, too',
      scenario: 'A client sends a pod back with another restartPolicy.',
      rule: 'Another spec for a pod is invalid, in an update as in a patch.',
      source: 'kubernetes pod/strategy.go',
      async play(world) {
        const web = await world.ask(create('pods', pod('web')))
        const call = update('pods/web', withSpec(web, { restartPolicy: 'Never' }))
        await world.expectRefusal(call, 'Invalid', "it changes a pod's spec")
      },
    },
    {
      title: 'lets a kubelet write the status of a pod',
      scenario: 'A kubelet reports that web runs. The spec in its request differs from that of the pod.',
      rule: 'A write of the status changes only the status. So the spec in it does not matter, even for a pod.',
      source: 'kubernetes pod/strategy.go',
      async play(world) {
        await world.ask(create('pods', pod('web', {}, { nodeName: 'node-1' })))
        await world.ask(update('pods/web/status', { ...pod('web'), status: { phase: 'Running' } }))
        const web = await world.ask(get('pods/web'))
        world.expectSame('status.phase', Object(web.status).phase, 'Running')
        world.expectSame('spec.nodeName', specOf(web).nodeName, 'node-1')
      },
    },
    {
      title: 'binds a pod once',
      scenario:
        'A scheduler binds web, first with the uid of an earlier pod of that name. ' +
        'After a restart, it binds web to another node.',
      rule:
        'A binding sets the node of the pod that it means, if that pod has none. ' +
        "The first node's kubelet may have started it already.",
      source: 'kubernetes pod/storage/storage.go, BindingREST',
      async play(world) {
        const { uid } = (await world.ask(create('pods', pod('web')))).metadata
        await world.expectRefusal(bind('web', 'node-3', { uid: 'earlier' }), 'Conflict', 'it means another pod')
        await world.ask(bind('web', 'node-1', { uid }))
        await world.expectRefusal(bind('web', 'node-2'), 'Conflict', 'the pod has a node')
        world.expectSame('spec.nodeName', specOf(await world.ask(get('pods/web'))).nodeName, 'node-1')
        await world.expectRefusal(bind('db', 'node-1'), 'NotFound', 'there is no such pod')
      },
    },
    {
      title: 'changes only the node with a binding',
      scenario: 'A scheduler binds web, first based on an old version. Then it sends the same binding again.',
      rule:
        'A binding sets spec.nodeName, if its preconditions hold. ' +
        'A second binding is a conflict, also to the same node.',
      source: 'kubernetes pod/storage/storage.go, BindingREST',
      async play(world) {
        const { resourceVersion } = (await world.ask(create('pods', pod('web')))).metadata
        const labeled = await world.ask(label('pods/web', { app: 'web' }))
        await world.expectRefusal(bind('web', 'node-1', { resourceVersion }), 'Conflict', 'it names an old version')
        await world.ask(bind('web', 'node-1'))
        const bound = await world.ask(get('pods/web'))
        world.expectSame('the spec after the binding', bound.spec, { ...specOf(labeled), nodeName: 'node-1' })
        world.expectSame('metadata.labels after the binding', bound.metadata.labels, { app: 'web' })
        await world.expectRefusal(bind('web', 'node-1'), 'Conflict', 'the pod has a node')
      },
    },
    {
      title: 'keeps a deleted pod until its kubelet has stopped it',
      scenario:
        'A user deletes a pod that has a node, twice, and tries to take it back. ' +
        'Then its kubelet deletes it with a grace period of 0.',
      rule:
        "While a pod's containers may run, its object must exist. " +
        'The first deletion only marks it, and the mark stays as it is.',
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
      title: 'keeps the status of a pod that it binds or marks',
      scenario: 'A pod is bound. Its kubelet reports that it runs. Then a user deletes it.',
      rule: 'A binding sets the node, and a deletion sets the mark. The status stays as it is.',
      source: 'API conventions, Spec and Status',
      async play(world) {
        const phase = async () => Object((await world.ask(get('pods/web'))).status).phase
        await world.ask(create('pods', pod('web')))
        await world.ask(bind('web', 'node-1'))
        world.expectSame('status.phase after the binding', await phase(), 'Pending')
        await world.ask(patch('pods/web/status', { status: { phase: 'Running' } }))
        await world.ask(remove('pods/web'))
        world.expectSame('status.phase after the deletion', await phase(), 'Running')
      },
    },
    {
      title: 'keeps the metadata of a pod that it binds or marks',
      scenario: 'A pod with a label, an annotation and an owner is bound. Then a user deletes it.',
      rule: 'A binding sets the node, and a deletion sets the mark. The other metadata stay as they are.',
      source: 'API conventions, Metadata',
      async play(world) {
        const sent = { labels: { app: 'web' }, annotations: { note: 'new' }, ownerReferences: [OWNER] }
        await world.ask(create('pods', pod('web', sent)))
        for (const call of [bind('web', 'node-1'), remove('pods/web')]) {
          await world.ask(call)
          const { labels, annotations, ownerReferences } = (await world.ask(get('pods/web'))).metadata
          world.expectSame(`the metadata after "${call.text}"`, { labels, annotations, ownerReferences }, sent)
        }
        world.expectSame('spec.nodeName', specOf(await world.ask(get('pods/web'))).nodeName, 'node-1')
      },
    },
    {
      title: 'keeps the first mark of a pod while it stops',
      scenario:
        "A user deletes a pod with a longer grace period than the pod's own, and then with an even longer one. " +
        'Its kubelet writes a status, from a copy without the mark.',
      rule:
        'The first deletion sets the mark, with the period of its request. ' +
        'A marked pod is an object like any other: it is listed, and its status can change.',
      source: 'Pod Lifecycle, Termination of Pods',
      async play(world) {
        await world.ask(create('pods', pod('web', {}, { nodeName: 'node-1', terminationGracePeriodSeconds: 30 })))
        for (const gracePeriodSeconds of [60, 90]) await world.ask(remove('pods/web', { gracePeriodSeconds }))
        const marked = await world.ask(get('pods/web'))
        world.expectSame('metadata.deletionGracePeriodSeconds', marked.metadata.deletionGracePeriodSeconds, 60)
        await world.ask(update('pods/web/status', { ...pod('web'), status: { phase: 'Running' } }))
        const web = await world.ask(get('pods/web'))
        world.expectSame('status.phase', Object(web.status).phase, 'Running')
        world.expectSame('the deletionTimestamp', web.metadata.deletionTimestamp, marked.metadata.deletionTimestamp)
        await expectList(world, list('pods'), [web])
      },
    },
    {
      title: 'removes at once what no kubelet has to stop',
      scenario: 'A user deletes a pod without a node, a ReplicaSet, and a pod whose spec has a grace period of 0.',
      rule: 'Only a pod with a node and a grace period above 0 stays after its deletion.',
      source: 'Pod Lifecycle, Termination of Pods',
      async play(world) {
        await world.ask(create('pods', pod('waiting')))
        await world.ask(remove('pods/waiting', { gracePeriodSeconds: 30 }))
        await world.expectRefusal(get('pods/waiting'), 'NotFound', 'the deleted pod had no node')
        await world.ask(create('replicasets', replicaSet('web', 1)))
        await world.ask(remove('replicasets/web', { gracePeriodSeconds: 30 }))
        await world.expectRefusal(get('replicasets/web'), 'NotFound', 'only pods have a grace period')
        await world.ask(create('pods', pod('quick', {}, { nodeName: 'node-1', terminationGracePeriodSeconds: 0 })))
        await world.ask(remove('pods/quick'))
        await world.expectRefusal(get('pods/quick'), 'NotFound', 'the deleted pod had a grace period of 0')
      },
    },
    {
      title: 'marks or removes a pod that has ended',
      scenario: 'A user deletes two pods that have a node. One has succeeded, and the other has failed.',
      rule: 'The deletion of a pod that has ended either marks it, or removes it at once.',
      source: 'Pod Lifecycle, Termination of Pods',
      async play(world) {
        for (const phase of ['Succeeded', 'Failed']) {
          const name = phase.toLowerCase()
          await world.ask(create('pods', pod(name, {}, { nodeName: 'node-1' })))
          await world.ask(patch(`pods/${name}/status`, { status: { phase } }))
          await world.ask(remove(`pods/${name}`))
          const request = await world.end(world.send(get(`pods/${name}`)))
          if (request.refusal?.reason === 'NotFound') continue
          const { metadata } = await world.answerTo(request)
          if (!metadata.deletionTimestamp)
            world.judge.fail(`The deleted pod ${name} still exists, and has no metadata.deletionTimestamp.`)
        }
      },
    },
    {
      title: 'marks and removes only the pod that the client means',
      scenario:
        'A client deletes a pod that has a node, with the uid of an earlier pod: before and after it is marked.',
      rule:
        'Preconditions hold for each deletion: ' +
        'one that marks a pod, one that finds it marked, and one that removes it.',
      source: 'meta/v1 Preconditions',
      async play(world) {
        await world.ask(create('pods', pod('web', {}, { nodeName: 'node-1' })))
        const preconditions = { uid: 'earlier' }
        const why = 'it means another pod'
        await world.expectRefusal(remove('pods/web', { preconditions }), 'Conflict', why)
        await world.ask(remove('pods/web'))
        await world.expectRefusal(remove('pods/web', { preconditions }), 'Conflict', why)
        await world.expectRefusal(remove('pods/web', { preconditions, gracePeriodSeconds: 0 }), 'Conflict', why)
      },
    },
    {
      title: 'gives each Service an address of its own, for good',
      scenario:
        'Two Services are created, and randomClusterIp returns the same address twice. ' +
        'Then a manifest replaces the first one.',
      rule:
        'No two Services have the same cluster IP, and that of a Service never changes. ' +
        'A headless Service keeps "None".',
      source: 'Service ClusterIP allocation',
      async play(world) {
        const addresses = ['10.96.1.1', '10.96.1.1', '10.96.2.2']
        world.clusterIps.push(...addresses)
        const { clusterIP, ports } = specOf(await world.ask(create('services', service('web', 80))))
        world.expectSame('the port of the new Service', Object(ports)[0]?.port, 80)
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
    {
      title: 'lets no Service take the address of another',
      scenario: 'A patch gives the Service db the cluster IP of the Service web. Another patch gives it "None".',
      rule: 'The cluster IP is set by the server. An update or a patch keeps it, whatever it asks for.',
      source: 'Service ClusterIP allocation',
      async play(world) {
        const web = specOf(await world.ask(create('services', service('web'))))
        const db = specOf(await world.ask(create('services', service('db'))))
        if (!db.clusterIP) world.judge.fail('The new Service db has no spec.clusterIP.')
        for (const clusterIP of [web.clusterIP, 'None']) {
          await world.end(world.send(patch('services/db', { spec: { clusterIP } })))
          world.expectSame('the cluster IP of db', specOf(await world.ask(get('services/db'))).clusterIP, db.clusterIP)
        }
      },
    },
    {
      title: 'writes nothing for the same manifest of a Service',
      scenario: 'A Service is created from a manifest without a cluster IP, and then replaced by the same manifest.',
      rule: 'The Service keeps its address, so nothing changes. Then nothing is written.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        await world.ask(create('services', service('web')))
        const version = world.versionOf('/registry/services/specs/default/web')
        const { metadata } = await world.ask(update('services/web', service('web')))
        world.expectSame('the version after the update', metadata.resourceVersion, version)
      },
    },
    {
      title: 'keeps an address taken, in all namespaces, while its Service exists',
      scenario:
        'A deletion of the Service web is refused. Then a Service in another namespace draws the address of web.',
      rule: 'No two Services have the same cluster IP, whichever namespaces they are in.',
      source: 'Service ClusterIP allocation',
      async play(world) {
        const used = String(specOf(await world.ask(create('services', service('web')))).clusterIP)
        const deletion = remove('services/web', { preconditions: { uid: 'earlier' } })
        await world.expectRefusal(deletion, 'Conflict', 'it means another Service')
        world.clusterIps.push(used)
        const cart = { ...service('cart'), metadata: { name: 'cart', namespace: 'shop' } }
        const { clusterIP } = specOf(await world.ask(create('services', cart)))
        if (clusterIP === used) world.judge.fail(`Both Services have the address ${clusterIP}.`)
      },
    },
    {
      title: 'refuses a Service for which it finds no free address',
      scenario: 'The range is nearly full: 120 times in a row, randomClusterIp returns the address of the Service web.',
      rule: 'A server may give up with an error. It must not store a Service with a used address, or without any.',
      source: 'Service ClusterIP allocation',
      async play(world) {
        const used = String(specOf(await world.ask(create('services', service('web')))).clusterIP)
        world.clusterIps.push(...Array<string>(120).fill(used))
        const request = await world.end(world.send(create('services', service('db'))))
        if (request.refusal) return
        const { clusterIP } = specOf(await world.answerTo(request))
        if (!clusterIP || clusterIP === used) world.judge.fail(`The Service db has the cluster IP ${clusterIP}.`)
      },
    },
  ],
}
