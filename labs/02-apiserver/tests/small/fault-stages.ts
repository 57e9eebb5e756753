/** The last two stages: answers of the store are lost, and servers crash. */

import type { Item } from '#apiserver/given/small/api.ts'
import { about } from '#simulation/judge/finding.ts'
import { playRandomRun } from './random-run.ts'
import { bind, create, get, label, list, patch, pod, remove, service, specOf } from './requests.ts'
import { type ServerScene, UNKNOWN_OUTCOMES } from './world.ts'

export const FAULT_STAGES: Readonly<Record<string, readonly ServerScene[]>> = {
  'Lost answers': [
    {
      title: 'does not repeat a write whose outcome is unknown',
      scenario:
        'A patch adds an item to a list, and a pod is created. ' +
        'The store carries out both writes, but its answers are lost.',
      rule:
        'After an error of the store, the write may have happened. ' +
        'The server must neither do it again, nor say that it was refused.',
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
          const { id, text, refusal } = await world.end(world.send(call))
          if (refusal && !UNKNOWN_OUTCOMES.includes(refusal.reason))
            world.judge.fail(about(id, `"${text}" was refused with ${refusal.reason}, but it has happened.`))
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
      title: 'confirms no write that never reaches the store',
      scenario: 'A pod is created, labeled, bound and deleted. Each write is lost on its first way to the store.',
      rule: 'If the store rejects, let its error pass. The write may not have happened.',
      source: "Ongaro's thesis §6.3",
      async play(world) {
        const calls = [
          create('pods', pod('web')),
          label('pods/web', { a: '1' }),
          bind('web', 'node-1'),
          remove('pods/web'),
        ]
        for (const call of calls) {
          const { revision } = world.store
          world.judge.note('the next write is lost')
          world.nextWrite.A = 'is lost'
          const request = await world.end(world.send(call))
          const reason = request.refusal?.reason
          if (reason && !UNKNOWN_OUTCOMES.includes(reason))
            world.failFor(request, `"${request.text}" was refused with ${reason}, but it could still have happened.`)
          if (reason) await world.ask(call)
          else if (world.store.revision === revision)
            world.failFor(request, `"${request.text}" has succeeded, but the store has not changed.`)
        }
      },
    },
    {
      title: 'takes a failed read for no answer',
      scenario: 'The pod web exists, but the store answers no read. A client asks for web, and lists the pods.',
      rule: 'If the store rejects, let its error pass. NotFound or an empty list would say that the pod is gone.',
      source: 'API conventions, Error codes',
      async play(world) {
        await world.ask(create('pods', pod('web')))
        world.judge.note('each list of the store fails')
        world.areListsFailing = true
        const { id, text, refusal } = await world.end(world.send(get('pods/web'), 'B'))
        if (refusal?.reason === 'NotFound')
          world.judge.fail(about(id, `"${text}" was answered with NotFound, but web exists.`))
        const listing = await world.end(world.send(list('pods'), 'B'))
        if (listing.refusal) return
        const items = (await world.answerTo(listing)).items as Item[]
        if (items.length === 0)
          world.failFor(listing, `"${listing.text}" was answered with an empty list, but web exists.`)
      },
    },
    {
      title: 'keeps the address of a Service whose creation has no answer',
      scenario:
        'The Service web is stored, but the answer of the store is lost. The next Service draws the same address.',
      rule: 'After an error of the store, the Service may exist. So its address must stay taken.',
      source: 'KEP-1880',
      async play(world) {
        world.clusterIps.push('10.96.1.1', '10.96.1.1')
        world.judge.note('the answer to the write of the Service web is lost')
        world.keyWithLostAnswers = '/registry/services/specs/default/web'
        await world.end(world.send(create('services', service('web'))))
        const { clusterIP } = specOf(await world.ask(create('services', service('db')), 'B'))
        const web = specOf(await world.ask(get('services/web')))
        if (clusterIP === web.clusterIP) world.judge.fail(`Both Services have the address ${clusterIP}.`)
      },
    },
    {
      title: 'keeps the address of a Service that is stored after its timeout',
      scenario:
        'The write of the Service web fails, and reaches the store later. The next Service draws the same address.',
      rule: 'After an error of the store, the write may still happen. A read that does not find it proves nothing.',
      source: "Ongaro's thesis §6.3",
      async play(world) {
        world.clusterIps.push('10.96.1.1', '10.96.1.1')
        world.judge.note('the write of the Service web fails, and reaches the store half a second later')
        world.keyWithLateWrites = '/registry/services/specs/default/web'
        await world.end(world.send(create('services', service('web'))))
        const { clusterIP } = specOf(await world.ask(create('services', service('db')), 'B'))
        await world.judge.run(1_000)
        const web = specOf(await world.ask(get('services/web')))
        if (clusterIP === web.clusterIP) world.judge.fail(`Both Services have the address ${clusterIP}.`)
      },
    },
  ],
  'Random faults': [
    {
      title: 'one history explains all answers under random faults',
      scenario:
        'Clients read, write and watch a few pods and Services through both servers. Meanwhile, calls of the store ' +
        'fail or are late, a server is cut off or crashes, and its clock jumps.',
      rule:
        'Each answer is right for a version that the object had while the request was open. A request changes the ' +
        'store at most once, and not at all if it is refused. A watch sends each change once, in order.',
      source: 'Herlihy and Wing, Linearizability',
      seeds: 33,
      isPlanned: true,
      play: playRandomRun,
    },
  ],
}
