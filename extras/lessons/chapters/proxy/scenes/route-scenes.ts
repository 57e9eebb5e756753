/** Scenes of the lessons in which a packet must find the right pod, and its right port. */

import type { EndpointSlice, ObjectMeta } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import { YOU } from '#simulation/judge/messages.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { listedRules, type PacketWorld } from '../packet-world.ts'
import { A, B, C, type DefineScene, expectPods, port, replacePod, SOURCE, serve, WEB } from './moves.ts'

const SERVICE_NAME = 'kubernetes.io/service-name'
/** One for the Services and one for the slices would do. */
const MAX_WATCHES = 4

export function routeScenes(scene: DefineScene): Scene[] {
  return [
    scene('a packet finds the pod', SOURCE, {
      scenario: `The Service web has the address 10.96.0.10:80. Its pod listens at ${A}:8080.`,
      rule: "A rule replaces the Service's address and port by those of the pod.",
      play: (world) => serve(world, [A], 2),
    }),
    scene('the Service has a UDP port, too', SOURCE, {
      scenario: 'The Service web has the TCP port 80 and the UDP port 443. Its pod has them at 8080 and 8443.',
      rule: 'A rule takes a packet only if all its conditions hold. Each port needs a rule, and no other packet meets one.',
      async play(world) {
        world.addService('web', WEB.destination, [port('http', 80), port('http3', 443, 'UDP')])
        world.setSlice('web-1', [A], [port('http', 8_080), port('http3', 8_443, 'UDP')])
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 1)
        await expectPods(world, { ...WEB, protocol: 'udp', port: 443 }, [`${A}:8443`], 2)
        await world.expect([
          world.leadsTo({ ...WEB, port: 443 }, 'untouched'),
          world.leadsTo({ ...WEB, protocol: 'udp' }, 'untouched'),
          world.leadsTo({ ...WEB, protocol: 'udp', port: 8_443 }, 'untouched'),
          world.leadsTo({ destination: '10.96.0.11', protocol: 'udp', port: 443 }, 'untouched'),
        ])
      },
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
    scene('slices can be empty', SOURCE, {
      scenario:
        'Of the four slices of the Service, one has no lists, one only ports, and one an endpoint and no port. ' +
        'The last has an endpoint with two addresses, and the port 9090.',
      rule: 'Read all slices. A list can be missing. A backend is the first address of an endpoint, and the port.',
      async play(world) {
        const empty = { metadata: { labels: { [SERVICE_NAME]: 'web' } }, addressType: 'IPv4' }
        world.addService('web', WEB.destination)
        world.withoutDefaults(() => {
          world.create(resources.endpointSlices, 'web-1', empty)
          world.create(resources.endpointSlices, 'web-2', { ...empty, ports: [port('', 9_090)] })
          world.create(resources.endpointSlices, 'web-3', { ...empty, endpoints: [{ addresses: [B] }] })
        })
        world.setSlice('web-4', [{ addresses: [A, '10.244.1.3'] }], [port('', 9_090)])
        world.start()
        await expectPods(world, WEB, [`${A}:9090`], 1)
        await expectRulesFor(world, [`${A}:9090`])
      },
    }),
    scene('each backend has a rule', SOURCE, {
      scenario:
        'The Service has three pods, in two slices. The second slice has the ports 9090 and 9100. Then all are gone.',
      rule: 'Write one rule for each backend, with the first port of its own slice. No other rule stays.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', [B, C])
        world.setSlice('web-2', ['10.244.4.2'], [port('', 9_090), port('metrics', 9_100)])
        world.start()
        await expectRulesFor(world, [`${B}:8080`, `${C}:8080`, '10.244.4.2:9090'])
        world.judge.note('both slices are deleted')
        for (const name of ['web-1', 'web-2']) world.delete(resources.endpointSlices, name)
        await expectRulesFor(world, [])
      },
    }),
    scene('the caches are made once', SOURCE, {
      scenario: 'Your proxy starts, and then nothing changes for five seconds.',
      rule: 'Each cache keeps a watch open. Make it once, outside of pass.',
      async play(world, judge) {
        judge.always(() => {
          if (world.openWatches <= MAX_WATCHES) return undefined
          return about(YOU, `Your proxy has ${world.openWatches} open watches already. Does each pass make a cache?`)
        })
        await serve(world, [A], 0)
        await judge.run(5_000)
      },
    }),
    scene('the Service gets another address', SOURCE, {
      scenario: 'The Service web is deleted, and created again. It now has the address 10.96.0.77. Its pod stays.',
      rule: 'The rules follow the Services.',
      async play(world, judge) {
        await serve(world, [A], 0)
        judge.note('the Service web is created again, with the address 10.96.0.77')
        world.delete(resources.services, 'web')
        world.addService('web', '10.96.0.77')
        const moved = { destination: '10.96.0.77' }
        await world.tryEach([WEB, moved], world.leadsTo(moved, [`${A}:8080`]))
        await world.expect([world.leadsTo(WEB, 'untouched')])
      },
    }),
    scene('each port of a Service has its rules', SOURCE, {
      scenario: 'A Service has the UDP port 53, and the port 5353 without a protocol. Its pod has both at 8053.',
      rule: 'Write rules for each port, with its own protocol. The default is TCP.',
      async play(world) {
        const ports = [port('udp', 53, 'UDP'), { name: 'tcp', port: 5_353 }]
        world.withoutDefaults(() => world.addService('dns', WEB.destination, ports))
        world.setSlice('dns-1', [A], [port('udp', 8_053, 'UDP'), port('tcp', 8_053)])
        world.start()
        await expectPods(world, { ...WEB, protocol: 'udp', port: 53 }, [`${A}:8053`], 1)
        await expectPods(world, { ...WEB, port: 5_353 }, [`${A}:8053`], 1)
        await world.expect([world.leadsTo({ ...WEB, port: 53 }, 'untouched')])
      },
    }),
    scene('a Service without an address has no rules', SOURCE, {
      scenario:
        "Four Services lead to the same pod. One has the clusterIP 'None', and one has none at all. " +
        'The two others are in different namespaces.',
      rule: 'Serve each Service that has an address. The kernel would refuse a rule for the others.',
      async play(world) {
        world.addService('headless', 'None')
        world.setSlice('headless-1', [A])
        world.create(resources.services, 'plain', { spec: { ports: [port('', 80)] } })
        world.setSlice('plain-1', [A])
        world.addService('shop/cart', '10.96.0.20')
        world.setSlice('shop/cart-1', [A])
        await serve(world, [A], 1)
        await expectPods(world, { destination: '10.96.0.20' }, [`${A}:8080`], 1)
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
    scene('the name of a slice means nothing', SOURCE, {
      scenario:
        'The only slice of web-admin is called x7k2p, and also has the label app=web. ' +
        'The slice web-1 has no labels, and web-2 belongs to old-web. So the Service web has no slice.',
      rule: `Only the label ${SERVICE_NAME} says whose slice it is, with exactly the name of the Service.`,
      async play(world) {
        const addSlice = (name: string, metadata: ObjectMeta, ip: string) =>
          world.create<EndpointSlice>(resources.endpointSlices, name, {
            metadata,
            addressType: 'IPv4',
            endpoints: [{ addresses: [ip] }],
            ports: [port('', 8_080)],
          })
        world.addService('web', WEB.destination)
        world.addService('web-admin', '10.96.0.20')
        addSlice('web-1', {}, B)
        addSlice('web-2', { labels: { [SERVICE_NAME]: 'old-web' } }, C)
        addSlice('x7k2p', { labels: { [SERVICE_NAME]: 'web-admin', app: 'web' } }, A)
        world.start()
        await expectPods(world, { destination: '10.96.0.20' }, [`${A}:8080`], 1)
        await world.tryOut(WEB, 1, () => {
          const pod = world.walks(WEB).find(({ destination }) => destination !== WEB.destination)?.destination
          return pod && about(pod, `Connections to web reach ${pod}, which is in no slice of web.`)
        })
      },
    }),
    scene('a Service has two ports', SOURCE, {
      scenario: 'The Service has the ports http (80) and metrics (9000). Its pod has them at 8080 and 9100.',
      rule: "The pod's port is the port of the slice that has the same name as the Service's.",
      async play(world) {
        world.addService('web', WEB.destination, [port('http', 80), port('metrics', 9_000)])
        world.setSlice('web-1', [A], [port('metrics', 9_100), port('http', 8_080)])
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 2)
        await expectPods(world, { ...WEB, port: 9_000 }, [`${A}:9100`], 2)
      },
    }),
    scene('only the whole name of a port counts', SOURCE, {
      scenario:
        'Two Services each have one port: web calls it http, and cart gives it no name. ' +
        'Their pod is in two slices of each. The first slice has only ports with other names.',
      rule: 'Two ports belong together only if their names are equal. Skip a slice that lacks the port, and go on.',
      async play(world) {
        world.addService('web', WEB.destination, [port('http', 80)])
        world.setSlice('web-1', [A, B], [port('', 9_090), port('https', 80)])
        world.setSlice('web-2', [A], [port('http', 8_080)])
        world.addService('cart', '10.96.0.20')
        world.setSlice('cart-1', [A, B], [port('metrics', 9_100)])
        world.setSlice('cart-2', [A])
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 2)
        await expectPods(world, { destination: '10.96.0.20' }, [`${A}:8080`], 2)
      },
    }),
  ]
}

/** Until a lesson shares out the packets, they meet only the first rule. So this reads the rules themselves. */
function expectRulesFor(world: PacketWorld, backends: readonly string[]): Promise<void> {
  const check = () => {
    const targets = listedRules(world, false).flatMap(({ text }) => /--to-destination (\S+)/.exec(text)?.[1] ?? [])
    const missing = backends.find((backend) => !targets.includes(backend))
    if (missing) return about(YOU, `No rule leads to ${missing}.`)
    const stray = targets.find((target) => !backends.includes(target))
    return stray && about(YOU, `A rule leads to ${stray}, which is no backend.`)
  }
  return world.expect([check])
}
