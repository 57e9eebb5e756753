/** Scenes that only the lessons use. Each shows one thing, and sends packets that a picture can follow. */
import { type Scene, scenesIn } from '#simulation/judge/scenes.ts'
import { type Connection, type KubeProxy, notReady } from '../../tests/small-world.ts'
import { PacketWorld } from './packet-world.ts'

const SOURCE = 'Kubernetes documentation "Virtual IPs and Service Proxies"'
const WEB = { destination: '10.96.0.10' }
const A = '10.244.1.2'
const B = '10.244.2.2'
const C = '10.244.3.2'
/** A proxy that writes every ten seconds stays below this. */
const MAX_WRITES_IN_QUIET_MINUTE = 15

export function lessonScenes(proxy: KubeProxy): Scene[] {
  const scene = scenesIn((judge) => new PacketWorld(judge, proxy))
  return [
    scene('a packet finds the pod', SOURCE, {
      scenario: `The Service web has the address 10.96.0.10:80. Its pod listens at ${A}:8080.`,
      rule: "A rule replaces the Service's address and port by those of the pod.",
      play: (world) => serve(world, [A], 2),
    }),
    scene('the pod is replaced', SOURCE, {
      scenario: `The pod of the Service is replaced. The new one has the address ${B}.`,
      rule: 'The rules follow the EndpointSlices.',
      async play(world) {
        await serve(world, [A], 1)
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 2)
      },
    }),
    scene('there are two Services', SOURCE, {
      scenario: 'The Service web has one pod, and the Service admin has another, at 10.96.0.20:443.',
      rule: 'Each port of each Service leads to the pods of its own slices.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', [A])
        world.addService('admin', '10.96.0.20', [{ protocol: 'TCP', port: 443, targetPort: 8080 }])
        world.setSlice('admin-1', [C])
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 2)
        await expectPods(world, { destination: '10.96.0.20', port: 443 }, [`${C}:8080`], 2)
      },
    }),
    scene('two pods share the connections', SOURCE, {
      scenario: 'The Service has two pods.',
      rule: 'Each pod gets the same share of the connections.',
      play: (world) => serve(world, [A, B], 6),
    }),
    scene('three pods share the connections', SOURCE, {
      scenario: 'The Service has three pods.',
      rule: 'Each pod gets the same share. A rule sees only the packets that the rules before it have left.',
      play: (world) => serve(world, [A, B, C], 9),
    }),
    scene('a Service has two ports', SOURCE, {
      scenario: 'The Service has the ports http (80) and metrics (9000). Its pod has them at 8080 and 9100.',
      rule: "The pod's port is the port of the slice that has the same name as the Service's.",
      async play(world) {
        const port = (name: string, number: number) => ({ name, protocol: 'TCP', port: number })
        world.addService('web', WEB.destination, [port('http', 80), port('metrics', 9_000)])
        world.setSlice('web-1', [A], [port('metrics', 9_100), port('http', 8_080)])
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 2)
        await expectPods(world, { ...WEB, port: 9_000 }, [`${A}:9100`], 2)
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
    scene('a quiet minute, and then the rules vanish', SOURCE, {
      scenario: "Nothing changes for a minute. Then the node's firewall is reloaded, and all your rules are gone.",
      rule: `At rest, write at most ${MAX_WRITES_IN_QUIET_MINUTE} times a minute. Lost rules are back within a minute.`,
      async play(world, judge) {
        await serve(world, [A], 0)
        const before = world.writes
        await judge.run(60_000)
        const writes = world.writes - before
        if (writes > MAX_WRITES_IN_QUIET_MINUTE) {
          judge.fail(
            `You have written all rules ${writes} times in a quiet minute. ` +
              `At most ${MAX_WRITES_IN_QUIET_MINUTE} are allowed.`,
          )
        }
        world.loseRules()
        await world.expect([world.leadsTo(WEB, [`${A}:8080`])], 60_000)
        await expectPods(world, WEB, [`${A}:8080`], 1)
      },
    }),
    scene('somebody mistypes a port', SOURCE, {
      scenario: 'Somebody creates the Service typo, with the port 80800. Then the pod of web is replaced.',
      rule: 'A Service that makes no sense harms no other Service.',
      async play(world, judge) {
        await serve(world, [A], 1)
        judge.note('somebody creates a Service with the port 80800')
        world.addService('typo', '10.96.0.20', [{ protocol: 'TCP', port: 80_800, targetPort: 8080 }])
        world.setSlice('typo-1', [C])
        await judge.run(2_000)
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 2)
      },
    }),
  ]
}

/** Starts the proxy with the Service web, and sends so many packets to it. */
function serve(world: PacketWorld, pods: readonly string[], packets: number): Promise<void> {
  world.addService('web', WEB.destination)
  world.setSlice('web-1', pods)
  world.start()
  return expectPods(
    world,
    WEB,
    pods.map((ip) => `${ip}:8080`),
    packets,
  )
}

function replacePod(world: PacketWorld): void {
  world.judge.note(`the pod of web is replaced by one at ${B}`)
  world.setSlice('web-1', [B])
}

function expectPods(
  world: PacketWorld,
  connection: Connection,
  wanted: readonly string[] | 'rejected',
  packets: number,
): Promise<void> {
  return world.tryOut(connection, packets, world.leadsTo(connection, wanted))
}
