/** Scenes of the lessons in which connections are shared out, refused, or sent back to their sender. */
import type { Scene } from '#simulation/judge/scenes.ts'
import { notReady } from '../../../tests/small-world.ts'
import { A, atPort8080, B, C, type DefineScene, expectPods, podsOf, SOURCE, serve, WEB } from './moves.ts'

export function shareScenes(scene: DefineScene): Scene[] {
  return [
    scene('two pods share the connections', SOURCE, {
      scenario: 'The Service has two pods.',
      rule: 'Each pod gets the same share of the connections.',
      play: (world) => serve(world, [A, B], 6),
    }),
    scene('a pod that is in two slices counts once', SOURCE, {
      scenario: 'The Service has two pods. One of them is in both of its slices.',
      rule: 'An address is one backend, however often it is listed.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', [A, B])
        world.setSlice('web-2', [A])
        world.start()
        await expectPods(world, WEB, atPort8080([A, B]), 4)
      },
    }),
    scene('the first of five pods gets a fifth', SOURCE, {
      scenario: 'The Service has five pods.',
      rule: 'The probability depends on the number of backends, and the last rule takes all that is left.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', podsOf(5))
        world.start()
        await world.tryOut(WEB, 5, () => {
          const walks = world.walks(WEB)
          if (walks.some(({ destination }) => destination === WEB.destination)) return 'Some packets meet no rule.'
          const shares = podsOf(5).map((ip) => walks.find(({ destination }) => destination === ip)?.probability ?? 0)
          if (shares.some((share) => Math.abs(share - 0.2) < 0.01)) return undefined
          const percents = shares.map((share) => `${Math.round(100 * share)}%`).join(', ')
          return `Five pods get ${percents} of the connections. The first rule should take a fifth.`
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
      play: (world) => serve(world, podsOf(7), 7),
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
    scene('a pod calls its own Service', SOURCE, {
      scenario: `The pod ${A} connects to its own Service, and is its only pod.`,
      rule: 'A packet that is sent back to its sender gets the node as its sender.',
      async play(world) {
        await serve(world, [A], 0)
        const connection = { ...WEB, source: A }
        const seesItself = () => world.walks(connection).some(({ source, destination }) => source === destination)
        await world.tryOut(connection, 1, () =>
          seesItself() ? `The pod ${A} gets a packet from its own address.` : undefined,
        )
      },
    }),
    scene('a pod sees who calls it', SOURCE, {
      scenario: `The Service has two pods. One of them, ${A}, connects to it, and the other one is chosen.`,
      rule: 'Masquerade only a packet that goes back to its sender.',
      async play(world) {
        await serve(world, [A, B], 0)
        const connection = { ...WEB, source: A }
        await world.tryOut(connection, 2, () => {
          const isHidden = world.walks(connection).some(({ destination, source }) => destination === B && source !== A)
          return isHidden ? `The pod ${B} is called by ${A}, but sees the node as the sender.` : undefined
        })
      },
    }),
  ]
}
