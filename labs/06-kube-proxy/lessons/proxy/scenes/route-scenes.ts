/** Scenes of the lessons in which a packet must find the right pod, and its right port. */
import type { EndpointSlice } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { A, B, C, type DefineScene, expectPods, replacePod, SOURCE, serve, WEB } from './moves.ts'

const SERVICE_NAME = 'kubernetes.io/service-name'
const port = (name: string, number: number, protocol = 'TCP') => ({ name, protocol, port: number })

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
        'Of the three slices of the Service, the first has no lists, and the last only ports. The only endpoint has ' +
        'two addresses, and the port 9090.',
      rule: 'Read all slices. A list can be missing. A backend is the first address of an endpoint, and the port.',
      async play(world) {
        const metadata = { labels: { [SERVICE_NAME]: 'web' } }
        world.addService('web', WEB.destination)
        world.create(resources.endpointSlices, 'web-1', { metadata, addressType: 'IPv4' })
        world.setSlice('web-2', [{ addresses: [A, '10.244.1.3'] }], [port('', 9_090)])
        world.create(resources.endpointSlices, 'web-3', { metadata, addressType: 'IPv4', ports: [port('', 9_090)] })
        world.start()
        await expectPods(world, WEB, [`${A}:9090`], 1)
      },
    }),
    scene('each backend has a rule', SOURCE, {
      scenario: 'The Service has three pods, in two slices.',
      rule: 'Write one rule for each backend.',
      async play(world) {
        world.addService('web', WEB.destination)
        world.setSlice('web-1', [A, B])
        world.setSlice('web-2', [C])
        world.start()
        const hasRule = (ip: string) => JSON.stringify(Object.values(world.rules.nat)).includes(`${ip}:8080`)
        await world.expect([A, B, C].map((ip) => () => (hasRule(ip) ? undefined : `No rule leads to ${ip}:8080.`)))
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
      rule: 'Write rules for each port, with its protocol in lower case. The default is TCP.',
      async play(world) {
        world.addService('dns', WEB.destination, [port('udp', 53, 'UDP'), { name: 'tcp', port: 5_353 }])
        world.setSlice('dns-1', [A], [port('udp', 8_053, 'UDP'), port('tcp', 8_053)])
        world.start()
        await expectPods(world, { ...WEB, protocol: 'udp', port: 53 }, [`${A}:8053`], 1)
        await expectPods(world, { ...WEB, port: 5_353 }, [`${A}:8053`], 1)
        await world.expect([world.leadsTo({ ...WEB, port: 53 }, 'untouched')])
      },
    }),
    scene('a Service without an address has no rules', SOURCE, {
      scenario: "Three Services lead to the same pod. One has the clusterIP 'None', and one has none at all.",
      rule: 'Skip a Service without an address. The kernel would refuse its rule, and with it all others.',
      async play(world) {
        world.addService('headless', 'None')
        world.setSlice('headless-1', [A])
        world.create(resources.services, 'plain', { spec: { ports: [port('', 80)] } })
        world.setSlice('plain-1', [A])
        await serve(world, [A], 1)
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
      scenario: 'The only slice of the Service web has the name x7k2p.',
      rule: `Only the label ${SERVICE_NAME} says whose slice it is.`,
      async play(world) {
        world.addService('web', WEB.destination)
        world.create<EndpointSlice>(resources.endpointSlices, 'x7k2p', {
          metadata: { labels: { [SERVICE_NAME]: 'web' } },
          addressType: 'IPv4',
          endpoints: [{ addresses: [A] }],
          ports: [port('', 8_080)],
        })
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 1)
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
  ]
}
