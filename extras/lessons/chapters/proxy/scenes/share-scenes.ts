/** Scenes of the lessons in which connections are shared out, refused, or sent back to their sender. */

import { about, type Finding } from '#simulation/judge/finding.ts'
import { YOU } from '#simulation/judge/messages.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import type { Walk } from '#simulators/packet-walk.ts'
import { NO_RULE, notReady } from '../../../../../labs/06-kube-proxy/tests/small-world.ts'
import type { PacketWorld } from '../packet-world.ts'
import { A, atPort8080, B, C, type DefineScene, expectPods, podsOf, port, SOURCE, serve, WEB } from './moves.ts'

/** The percentages if each rule takes a quarter of what is left, and the equal ones of the next lesson. */
const SPLITS_OF_FOUR = ['14 19 25 42', '25 25 25 25']

export function shareScenes(scene: DefineScene): Scene[] {
  return [
    scene('two pods share the connections', SOURCE, {
      scenario: 'The Service has two pods.',
      rule: 'Each pod gets the same share of the connections.',
      play: (world) => serve(world, [A, B], 6),
    }),
    scene('a pod that is in two slices counts once', SOURCE, {
      scenario: 'The Service has two pods. One of them is in all three of its slices.',
      rule: 'An address is one backend, however often it is listed.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', [A])
        world.setSlice('web-2', [A, B])
        world.setSlice('web-3', [A])
        world.start()
        await expectPods(world, WEB, atPort8080([A, B]), 4)
      },
    }),
    scene('each of four rules takes a quarter', SOURCE, {
      scenario: 'The Service has four pods.',
      rule: 'The probability depends on the number of backends, and the last rule takes all that is left.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', podsOf(4))
        world.start()
        await world.tryOut(WEB, 4, () => {
          const isLost = world.walks(WEB).some(({ destination }) => destination === WEB.destination)
          if (isLost) return about(NO_RULE, 'Some packets meet no rule.')
          const percents = sharesOf(world, podsOf(4)).map((share) => Math.round(100 * share))
          if (SPLITS_OF_FOUR.includes(percents.toSorted((a, b) => a - b).join(' '))) return undefined
          const split = `Four pods get ${percents.join('%, ')}% of the connections.`
          return about(YOU, `${split} Each rule but the last should take a quarter of the packets that reach it.`)
        })
      },
    }),
    scene('three pods share the connections', SOURCE, {
      scenario: 'The Service has three pods.',
      rule: 'Each pod gets the same share. A rule sees only the packets that the rules before it have left.',
      play: (world) => serve(world, [A, B, C], 9),
    }),
    scene('seven pods share the connections', SOURCE, {
      scenario: 'The Service has seven pods.',
      rule: 'Each pod gets the same share, for any number of pods.',
      async play(world, judge) {
        const pods = podsOf(7)
        await serve(world, pods, 7)
        const shares = sharesOf(world, pods)
        const [least, most] = [Math.min(...shares), Math.max(...shares)]
        if (most < least * 1.02) return
        const message =
          `One pod gets ${(100 * most).toFixed(1)}% of the connections, and another ${(100 * least).toFixed(1)}%. ` +
          'Do you round the probabilities? With more pods, that gets worse.'
        judge.fail(about(pods[shares.indexOf(most)]!, message))
      },
    }),
    scene('the only pod is not ready', SOURCE, {
      scenario: 'The only pod of the Service stops being ready.',
      rule: 'Only ready pods get connections. Without one, a connection is rejected at once.',
      async play(world, judge) {
        await serve(world, [A], 1)
        judge.note('the pod stops being ready')
        world.setSlice('web-1', [notReady(A)])
        await expectPods(world, WEB, 'rejected', 2)
      },
    }),
    scene('only one port of a Service has a pod', SOURCE, {
      scenario:
        'The Service has the ports 81, 80 and 82, and its pod has only the second. ' +
        'One slice lists that pod as ready but terminating, and two as not ready.',
      rule: 'Each port without a ready endpoint rejects its own connections, and no others.',
      async play(world) {
        world.addService('web', WEB.destination, [port('first', 81), port('http', 80), port('last', 82)])
        const ready = { addresses: [A], conditions: { ready: true, terminating: true } }
        for (const [at, pod] of [notReady(A), ready, notReady(A)].entries()) {
          world.setSlice(`web-${at + 1}`, [pod], [port('http', 8_080)])
        }
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 1)
        for (const port of [81, 82]) await expectPods(world, { ...WEB, port }, 'rejected', 1)
        await expectPods(world, { ...WEB, protocol: 'udp', port: 81 }, 'untouched', 1)
        await expectPods(world, { destination: '192.0.2.7', port: 81 }, 'untouched', 1)
      },
    }),
    scene('a pod calls its own Service', SOURCE, {
      scenario: `The pod ${A} connects to its own Service, and is its only pod.`,
      rule: 'A packet that is sent back to its sender gets the node as its sender.',
      async play(world) {
        await serve(world, [A], 0)
        const connection = { ...WEB, source: A }
        const seesItself = () => world.walks(connection).some(({ source, destination }) => source === destination)
        await world.tryOut(connection, 1, () =>
          seesItself() ? about(A, `The pod ${A} gets a packet from its own address.`) : undefined,
        )
      },
    }),
    scene('a pod sees who calls it', SOURCE, {
      scenario:
        'The Service web has two pods in two slices, and a TCP and a UDP port. ' +
        'Both pods connect to it, and so does a third one.',
      rule: 'Masquerade each packet that goes back to its sender, and no other.',
      async play(world) {
        world.addService('admin', '10.96.0.20')
        world.addService('web', WEB.destination, [port('http', 80), port('dns', 53, 'UDP')])
        const ports = [port('http', 8_080), port('dns', 8_053, 'UDP')]
        world.setSlice('web-1', [A], ports)
        world.setSlice('web-2', [B], ports)
        world.start()
        await expectPods(world, WEB, atPort8080([A, B]), 0)
        for (const source of [A, B, '10.244.1.3']) {
          for (const connection of [{ ...WEB, source }, { ...WEB, source, protocol: 'udp', port: 53 } as const]) {
            const check = () =>
              world
                .walks(connection)
                .map((walk) => problemOfSender(source, walk))
                .find(Boolean)
            await world.tryOut(connection, check() ? 2 : 0, check)
          }
        }
      },
    }),
  ]
}

/** The share of the connections to web that each of these pods gets. */
function sharesOf(world: PacketWorld, pods: readonly string[]): number[] {
  const walks = world.walks(WEB)
  return pods.map((ip) =>
    walks.filter(({ destination }) => destination === ip).reduce((sum, { probability }) => sum + probability, 0),
  )
}

function problemOfSender(sender: string, { source, destination }: Walk): Finding | undefined {
  if (source === destination) return about(destination, `The pod ${sender} gets a packet from its own address.`)
  if (source === sender || destination === sender) return undefined
  return about(destination, `The pod ${destination} is called by ${sender}, but sees the node as the sender.`)
}
