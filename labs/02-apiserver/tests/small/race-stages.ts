/** The last stages: requests overlap, answers are lost, and servers crash. */
import type { Item } from '#apiserver/given/small/api.ts'
import { createRandom } from '#testing/simulators/random.ts'
import {
  bind,
  type Call,
  create,
  get,
  label,
  list,
  patch,
  pod,
  remove,
  replicaSet,
  service,
  update,
  watch,
} from './requests.ts'
import { startWatcher } from './watcher.ts'
import type { ApiServerWorld, Request, ServerScene } from './world.ts'
import { specOf, withSpec } from './write-stages.ts'

export const RACE_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Two writers': [
    {
      title: 'lets only one of two creations win',
      scenario: 'Server A creates web. Before its write reaches the store, server B creates web, too.',
      rule: 'What a server has read may be old when it writes. Only the comparison in the store can say that a name is free.',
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
      rule: 'A precondition must hold for the version that a write replaces, not only for the one that the server has read first.',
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
      rule: 'A patch without a version has no conflict. If another writer was faster, it is applied again, to the new version.',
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
        'A binding through B overtakes another binding of the same pod through A. With a second pod, it overtakes a deletion.',
      rule: 'When a write has lost, every decision behind it is old. The server must read the object again, and decide again.',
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
      title: 'gives no address to two Services',
      scenario:
        'A and B each create a Service, and both draw the same random address. The writes of B reach the store first.',
      rule: 'Looking at all Services does not help: the other one may not be stored yet. One comparison in the store must decide who gets an address.',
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

  'Lost answers and crashes': [
    {
      title: 'does not repeat a write whose outcome is unknown',
      scenario:
        'A patch adds an item to a list, and a pod is created. The store carries out both writes, but its answers are lost.',
      rule: 'After an error of the store, the write may have happened. The server must neither do it again, nor say that it was refused.',
      source: "Ongaro's thesis §6.3",
      async play(world) {
        await world.ask(
          create('nodes', { metadata: { name: 'node-1' }, spec: { taints: [{ key: 'old', effect: 'NoSchedule' }] } }),
        )
        const add = patch('nodes/node-1', [
          { op: 'add', path: '/spec/taints/-', value: { key: 'new', effect: 'NoSchedule' } },
        ])
        for (const call of [add, create('pods', pod('web'))]) {
          world.judge.note('the answer to the next write is lost')
          world.nextWrite.A = 'loses its answer'
          const { text, refusal } = await world.end(world.send(call))
          if (refusal && !['Timeout', 'InternalError'].includes(refusal.reason))
            world.judge.fail(`"${text}" was refused with ${refusal.reason}, but it has happened.`)
        }
        const taints = specOf(await world.ask(get('nodes/node-1'))).taints as readonly { key: string }[]
        world.expectSame(
          'the list of taints',
          taints.map(({ key }) => key),
          ['old', 'new'],
        )
      },
    },
    {
      title: 'loses no write, and keeps a watcher right',
      scenario:
        'Clients label, create and delete pods through both servers, which crash now and then. A watcher resumes after each crash.',
      rule: 'Each confirmed write stays, and a watcher that resumes from its last event has the same objects as a list.',
      source: 'API concepts, Efficient detection of changes',
      seeds: 5,
      play: playRandomDay,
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

async function playRandomDay(world: ApiServerWorld): Promise<void> {
  const { judge } = world
  const random = createRandom(judge.seed, 0)
  const selectors = { labelSelector: 'app=web' }
  const copy = new Map<string, string>()
  let { resourceVersion } = (await world.ask(list('pods', selectors))).metadata
  await world.ask(create('pods', pod('shared', { labels: { app: 'web' } })))
  const labelings = new Map<string, Request>()
  const others: Request[] = []

  for (let life = 0; life < 4; life++) {
    const server = random.pick(['A', 'B'] as const)
    const watcher = await startWatcher(world, watch('pods', resourceVersion, selectors), server)
    for (let round = 0; round < 6; round++) {
      const key = `label-${life}-${round}`
      const name = random.pick(['a', 'b'])
      const app = random.pick(['web', 'web', 'db'])
      const other = random.pick([
        create('pods', pod(name, { labels: { app } })),
        label(`pods/${name}`, { app }),
        remove(`pods/${name}`),
      ])
      labelings.set(key, world.send(label('pods/shared', { [key]: 'set' }), random.pick(['A', 'B'])))
      others.push(world.send(other, random.pick(['A', 'B'])))
      await judge.run(random.below(15))
    }
    if (life < 3) {
      judge.note(`server ${server} crashes, and starts again`)
      world.restart(server)
    } else {
      for (const request of [...labelings.values(), ...others]) await world.end(request)
      await judge.run(1_000)
    }
    for (const { type, object } of watcher.events) {
      const { name, resourceVersion: version } = object.metadata
      if (Number(version) <= Number(resourceVersion))
        judge.fail(`"${watcher.text}" has sent version ${version} after version ${resourceVersion}.`)
      if ((type === 'ADDED') === copy.has(name))
        judge.fail(
          `"${watcher.text}" has sent ${type} ${name} with version ${version}, but the client ${copy.has(name) ? 'has it already' : 'does not have it'}.`,
        )
      resourceVersion = version
      if (type === 'DELETED') copy.delete(name)
      else copy.set(name, version)
    }
  }

  const { labels = {} } = (await world.ask(get('pods/shared'))).metadata
  for (const [key, request] of labelings) {
    if (request.refusal?.reason !== 'Timeout') await world.answerTo(request)
    if (!request.refusal && !labels[key])
      judge.fail(`"${request.text}" was confirmed, but the pod does not have this label.`)
  }
  const listed = (await world.ask(list('pods', selectors))).items as Item[]
  const versions = Object.fromEntries(listed.map(({ metadata }) => [metadata.name, metadata.resourceVersion]))
  world.expectSame("the watcher's copy, with the version of each pod,", Object.fromEntries(copy), versions)
}
