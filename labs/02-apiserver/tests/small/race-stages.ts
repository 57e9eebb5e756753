/** The stage in which the requests of two servers overlap. */
import type { Item } from '#apiserver/given/small/api.ts'
import {
  bind,
  type Call,
  create,
  get,
  label,
  patch,
  pod,
  remove,
  replicaSet,
  service,
  specOf,
  update,
  withSpec,
} from './requests.ts'
import type { ApiServerWorld, Request, ServerScene } from './world.ts'

export const RACE_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Two writers': [
    {
      title: 'lets only one of two creations win',
      scenario: 'Server A creates web. Before its write reaches the store, server B creates web, too.',
      rule:
        'What a server has read may be old when it writes. ' +
        'Only the comparison in the store can say that a name is free.',
      source: 'apiserver etcd3/store.go, Create',
      async play(world) {
        const [late, winner] = await overtake(world, create('pods', pod('web')), create('pods', pod('web')))
        await world.expectRefusal(late, 'AlreadyExists', 'B was faster')
        world.expectSame("the pod's uid", (await world.ask(get('pods/web'))).metadata.uid, winner.metadata.uid)
      },
    },
    {
      title: 'lets only one of two updates win',
      scenario: 'Two clients update the same version of web, through A and B. The write of B reaches the store first.',
      rule:
        'A precondition must hold for the version that a write replaces, ' +
        'not only for the one that the server has read first.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        const read = await world.ask(create('replicasets', replicaSet('web', 1)))
        const [two, three] = [2, 3].map((replicas) => update('replicasets/web', withSpec(read, { replicas })))
        const [late] = await overtake(world, two!, three!)
        await world.expectRefusal(late, 'Conflict', 'B has changed the object since that version')
        world.expectSame('spec.replicas', specOf(await world.ask(get('replicasets/web'))).replicas, 3)
      },
    },
    {
      title: 'keeps both of two patches',
      scenario: 'Two clients patch different labels of web, through A and B. The write of B reaches the store first.',
      rule:
        'A patch without a version has no conflict. ' +
        'If another writer was faster, it is applied again, to the new version.',
      source: 'apiserver handlers/patch.go',
      async play(world) {
        await world.ask(create('pods', pod('web')))
        const [late] = await overtake(world, label('pods/web', { a: '1' }), label('pods/web', { b: '2' }))
        await world.answerTo(late)
        world.expectSame('metadata.labels', (await world.ask(get('pods/web'))).metadata.labels, { a: '1', b: '2' })
        const [tooLate] = await overtake(world, label('pods/web', { c: '3' }), remove('pods/web'))
        await world.expectRefusal(tooLate, 'NotFound', 'B has deleted the pod')
      },
    },
    {
      title: 'decides again about a pod that has got a node meanwhile',
      scenario:
        'A binding through B overtakes another binding of the same pod through A. ' +
        'With a second pod, it overtakes a deletion.',
      rule:
        'When a write has lost, every decision behind it is old. ' +
        'The server must read the object again, and decide again.',
      source: 'apiserver registry/store.go, Delete',
      async play(world) {
        for (const name of ['web', 'db']) await world.ask(create('pods', pod(name)))
        const [binding] = await overtake(world, bind('web', 'node-1'), bind('web', 'node-2'))
        await world.expectRefusal(binding, 'Conflict', 'B has bound the pod to node-2')
        const [deletion] = await overtake(world, remove('pods/db'), bind('db', 'node-2'))
        await world.answerTo(deletion)
        const after = await world.end(world.send(get('pods/db')))
        if (after.refusal || !(await world.answerTo(after)).metadata.deletionTimestamp)
          world.judge.fail('The pod db had a node when it was deleted. It must stay, with a deletionTimestamp.')
      },
    },
    {
      title: 'binds and deletes a pod that has got a label meanwhile',
      scenario:
        'A patch of a label through B overtakes a binding through A. With a second pod, it overtakes a deletion.',
      rule: 'A binding or deletion without a precondition has no conflict. If another writer was faster, try again.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        for (const name of ['web', 'db']) await world.ask(create('pods', pod(name)))
        const [binding] = await overtake(world, bind('web', 'node-1'), label('pods/web', { a: '1' }))
        await world.answerTo(binding)
        const web = await world.ask(get('pods/web'))
        world.expectSame('spec.nodeName', specOf(web).nodeName, 'node-1')
        world.expectSame('metadata.labels', web.metadata.labels, { a: '1' })
        const [deletion] = await overtake(world, remove('pods/db'), label('pods/db', { a: '1' }))
        await world.answerTo(deletion)
        await world.expectRefusal(get('pods/db'), 'NotFound', 'it was deleted')
      },
    },
    {
      title: 'deletes no pod that has taken the name meanwhile',
      scenario:
        'A client deletes web by its uid, through A. Before the write arrives, B deletes web and creates it again.',
      rule: 'A precondition must hold for the object that is really removed. Check it again in each try.',
      source: 'apiserver etcd3/store.go, conditionalDelete',
      async play(world) {
        const { uid } = (await world.ask(create('pods', pod('web')))).metadata
        const [late] = await overtake(world, remove('pods/web', { preconditions: { uid } }), remove('pods/web'))
        await world.ask(create('pods', pod('web')), 'B')
        await world.expectRefusal(late, 'Conflict', 'the name belongs to another pod now')
        await world.ask(get('pods/web'))
      },
    },
    {
      title: 'keeps a status that was written meanwhile',
      scenario: 'A user replaces web through A, without a version. A write of the status through B overtakes it.',
      rule:
        'An update keeps the status of the version that it really replaces, ' +
        'not that of the version it has read first.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        await world.ask(create('replicasets', replicaSet('web', 1)))
        const status = { replicas: 1 }
        const replace = update('replicasets/web', replicaSet('web', 2))
        const [late] = await overtake(world, replace, patch('replicasets/web/status', { status }))
        await world.end(late)
        world.expectSame('the status', (await world.ask(get('replicasets/web'))).status, status)
      },
    },
    {
      title: 'has no conflict for a patch that loses many times',
      scenario: 'For ten seconds, each write of A is slow, and a client keeps changing web through B. A has one patch.',
      rule: 'A patch without a version never fails with a conflict, however often another writer was faster.',
      source: 'apiserver etcd3/store.go, GuaranteedUpdate',
      async play(world) {
        await world.ask(create('pods', pod('web')))
        const slow = world.send(label('pods/web', { a: '1' }), 'A')
        for (let round = 0; round < 40 && !slow.response; round++) {
          world.nextWrite.A = 'is late'
          await world.ask(label('pods/web', { round: String(round) }), 'B')
          await world.judge.run(250)
        }
        const { text, refusal } = await world.end(slow)
        if (refusal?.reason === 'Conflict')
          world.failFor(slow, `"${text}" has no precondition, but has got a conflict.`)
        const { labels } = (await world.ask(get('pods/web'))).metadata
        if (!refusal) world.expectSame('the label of the slow patch', labels?.a, '1')
      },
    },
    {
      title: 'knows an object whose changes reach it late',
      scenario: "The store's watches lag by half a second. A client creates web through A, and asks B for it at once.",
      rule: 'NotFound says that there is no such object. A cache cannot know that, because it may be behind the store.',
      source: 'API concepts, Semantics for get and list',
      async play(world) {
        world.judge.note('each change takes half a second to reach a watch of the store')
        world.changeDelayMs = 500
        await world.ask(create('pods', pod('web')))
        world.expectSame('the name that get returns', (await world.ask(get('pods/web'), 'B')).metadata.name, 'web')
      },
    },
    {
      title: 'gives no address to two Services',
      scenario:
        'A and B each create a Service, and both draw the same random address. The writes of B reach the store first.',
      rule:
        'Looking at all Services does not help: the other one may not be stored yet. ' +
        'One comparison in the store must decide who gets an address.',
      source: 'KEP-1880',
      async play(world) {
        world.clusterIps.push('10.96.1.1', '10.96.1.1')
        const [late, winner] = await overtake(
          world,
          create('services', service('web')),
          create('services', service('db')),
        )
        const { clusterIP } = specOf(await world.answerTo(late))
        if (clusterIP === specOf(winner).clusterIP) world.judge.fail(`Both Services have the address ${clusterIP}.`)
      },
    },
  ],
}

/** The first call goes to A, whose write is late. The second one goes to B meanwhile, and must succeed. */
async function overtake(world: ApiServerWorld, first: Call, second: Call): Promise<[late: Request, winner: Item]> {
  world.judge.note("A's next write takes half a second to reach the store")
  world.nextWrite.A = 'is late'
  const late = world.send(first, 'A')
  await world.judge.run(100)
  return [late, await world.ask(second, 'B')]
}
