/** The scenes of step 6.14. */
import { resources } from '#kit/api/resources.ts'
import { type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { type KubeProxy, ProxyWorld } from './small-world.ts'

const VIRTUAL_IPS = 'Kubernetes documentation "Virtual IPs and Service Proxies"'
const SLICES = 'Kubernetes documentation "EndpointSlices"'
const PROXIER = 'kube-proxy iptables/proxier.go (syncProxyRules)'

const WEB = { destination: '10.96.0.10' }
const A = '10.244.1.2'
const B = '10.244.2.2'
const C = '10.244.3.2'
const at = (...addresses: string[]) => addresses.map((address) => `${address}:8080`)

export function stagesOf(proxy: KubeProxy): Stages {
  const scene = scenesIn((judge) => new ProxyWorld(judge, proxy))

  /** Starts the proxy with the Service "web", and waits for its rules. */
  async function serve(world: ProxyWorld, addresses: string[]): Promise<void> {
    world.addService('web', WEB.destination)
    world.setSlice('web-1', addresses)
    world.start()
    await world.expect([world.leadsTo(WEB, at(...addresses))])
  }

  return {
    'it works': [
      scene('a cluster IP leads to its pod', VIRTUAL_IPS, {
        scenario: 'A Service has the address 10.96.0.10:80, and one pod at port 8080.',
        rule: 'DNAT replaces the Service’s address and port by the pod’s. Packets of pods begin in the chain PREROUTING of the table nat, and those of the node in OUTPUT. Other packets stay as they are.',
        async play(world) {
          await serve(world, [A])
          await world.expect([
            world.leadsTo({ ...WEB, from: 'node' }, at(A)),
            world.leadsTo({ ...WEB, port: 81 }, 'untouched'),
            world.leadsTo({ ...WEB, protocol: 'udp' }, 'untouched'),
            world.leadsTo({ destination: '10.96.0.11' }, 'untouched'),
          ])
        },
      }),
      scene('each pod gets the same share', VIRTUAL_IPS, {
        scenario: 'A Service has three pods.',
        rule: 'Each pod gets a third of the connections. A rule sees only the packets that the rules before it have left.',
        play: (world) => serve(world, [A, B, C]),
      }),
      scene('the rules follow the changes', VIRTUAL_IPS, {
        scenario: 'A pod is replaced. Then the Service is deleted.',
        rule: 'The rules are a function of the present Services and slices. No old rule stays in the way.',
        async play(world) {
          await serve(world, [A, B])
          world.setSlice('web-1', [B, C])
          await world.expect([world.leadsTo(WEB, at(B, C))])
          world.delete(resources.services, 'web')
          await world.expect([world.leadsTo(WEB, 'untouched')])
        },
      }),
    ],

    'Services and slices': [
      scene('all slices of the Service count, and only ready endpoints', SLICES, {
        scenario:
          'A Service has two slices. One pod is in both, one is not ready, and one has no conditions. Another namespace has a Service of the same name.',
        rule: 'A slice belongs to the Service in its namespace that its label kubernetes.io/service-name names. An address counts once, unless conditions.ready is false.',
        async play(world) {
          world.addService('web', WEB.destination)
          world.setSlice('web-1', [A, '!10.244.1.3'])
          world.setSlice('web-2', [A, `?${B}`])
          world.addService('shop/web', '10.96.0.20')
          world.setSlice('shop/web-1', [C])
          world.start()
          await world.expect([world.leadsTo(WEB, at(A, B)), world.leadsTo({ destination: '10.96.0.20' }, at(C))])
        },
      }),
      scene('ports are matched by their names', SLICES, {
        scenario:
          'A Service has a TCP port and a UDP port. Its slice has them in another order. A headless Service has the clusterIP None.',
        rule: 'The number of the pod’s port is in the slice’s port of the same name. A headless Service has no rules.',
        async play(world) {
          world.addService('headless', 'None')
          world.setSlice('headless-1', [B])
          world.addService('web', WEB.destination, [
            { name: 'web', protocol: 'TCP', port: 80, targetPort: 'http' },
            { name: 'dns', protocol: 'UDP', port: 53, targetPort: 5353 },
          ])
          const ports = [
            { name: 'dns', protocol: 'UDP', port: 5353 },
            { name: 'web', protocol: 'TCP', port: 8080 },
          ]
          world.setSlice('web-1', [A], ports)
          world.start()
          await world.expect([
            world.leadsTo(WEB, at(A)),
            world.leadsTo({ ...WEB, protocol: 'udp', port: 53 }, [`${A}:5353`]),
          ])
        },
      }),
      scene('a Service without pods refuses connections', PROXIER, {
        scenario: 'The only pod of a Service stops being ready, and later is ready again.',
        rule: 'Without a ready pod, REJECT tells the client at once. It works in the table filter, where packets of pods pass FORWARD, and those of the node OUTPUT.',
        async play(world) {
          await serve(world, [A])
          world.setSlice('web-1', [`!${A}`])
          await world.expect([world.leadsTo(WEB, 'rejected'), world.leadsTo({ ...WEB, from: 'node' }, 'rejected')])
          world.setSlice('web-1', [A])
          await world.expect([world.leadsTo(WEB, at(A))])
        },
      }),
      scene('a pod can reach itself through its Service', PROXIER, {
        scenario: 'A pod connects to its own Service, and is chosen as the server.',
        rule: 'Such a packet gets the node as its sender, by MASQUERADE in the chain POSTROUTING. Otherwise, the pod would answer itself directly, from an address that it has not asked.',
        async play(world) {
          await serve(world, [A, B])
          const isUnmasked = () =>
            world.walks({ ...WEB, source: A }).some(({ source, destination }) => source === destination)
          await world.expect([() => (isUnmasked() ? `The pod ${A} gets a packet whose sender is ${A}.` : undefined)])
        },
      }),
    ],

    restarts: [
      scene('a restart disturbs no connection', PROXIER, {
        scenario:
          'Your proxy is killed and starts again, twice. The first time, the list of slices takes 5 seconds. The second time, that of Services does.',
        rule: 'The kernel keeps the rules while the proxy is down. Write nothing before both lists have come: an empty cache does not mean that there are no pods.',
        async play(world, judge) {
          await serve(world, [A, B])
          judge.always(world.leadsTo(WEB, at(A, B)))
          for (const slow of [resources.endpointSlices, resources.services]) {
            world.server.listDelayMs.clear()
            world.server.listDelayMs.set(slow, 5_000)
            world.crash()
            await judge.run(15_000)
          }
        },
      }),
      scene('rules do not pile up', PROXIER, {
        scenario:
          'While your proxy is down, one Service is deleted. Then a pod comes and goes, and the proxy restarts again.',
        rule: 'The kernel has what earlier writes and earlier lives have left. The same Services give the same number of rules: a jump is added only if it is missing.',
        async play(world, judge) {
          await serve(world, [A])
          await judge.run(5_000)
          const count = world.ruleCount
          world.addService('old', '10.96.0.20')
          world.setSlice('old-1', [C])
          await world.expect([world.leadsTo({ destination: '10.96.0.20' }, at(C))])
          world.crash()
          world.delete(resources.services, 'old')
          await world.expect([world.leadsTo({ destination: '10.96.0.20' }, 'untouched')])
          for (const addresses of [[A, B], [A]]) {
            world.setSlice('web-1', addresses)
            await world.expect([world.leadsTo(WEB, at(...addresses))])
          }
          world.crash()
          await judge.run(5_000)
          const more = () => `The kernel has ${world.ruleCount} rules. For the same Service, it had ${count}.`
          await world.expect([() => (world.ruleCount > count ? more() : undefined)])
        },
      }),
    ],

    'rules that vanish': [
      scene('a write that fails is repeated', PROXIER, {
        scenario: 'A pod is replaced. The next two calls of restore fail, and no other event follows.',
        rule: 'Rules count as written only when restore has succeeded.',
        async play(world) {
          await serve(world, [A])
          world.failures = 2
          world.setSlice('web-1', [B])
          await world.expect([world.leadsTo(WEB, at(B))], 15_000)
        },
      }),
      scene('lost rules come back', PROXIER, {
        scenario:
          'The node’s firewall is reloaded, and all your chains and jumps are gone. No object changes, and no event comes.',
        rule: 'Do not trust your memory of the kernel. Within a minute, the rules are back.',
        async play(world, judge) {
          await serve(world, [A, B])
          await judge.run(5_000)
          world.loseRules()
          await world.expect([world.leadsTo(WEB, at(A, B))], 60_000)
        },
      }),
    ],

    'a Service that makes no sense': [
      scene('a bad port or address harms no other Service', PROXIER, {
        scenario:
          'The small API server validates nothing. One Service has the port 99999, and one has no ports. One slice has the port 70000, one the address "pod-7", and one no endpoints at all.',
        rule: 'One line that the kernel refuses fails the whole table. Leave out what makes no sense, and serve the other Services.',
        async play(world) {
          await serve(world, [A])
          world.addService('big', '10.96.0.21', [{ protocol: 'TCP', port: 99_999, targetPort: 8080 }])
          world.setSlice('big-1', [C])
          world.create(resources.services, 'bare', { spec: { clusterIP: '10.96.0.22' } })
          for (const [n, name] of ['far', 'named', 'empty'].entries()) world.addService(name, `10.96.0.${23 + n}`)
          world.setSlice('far-1', [C], [{ name: '', protocol: 'TCP', port: 70_000 }])
          world.setSlice('named-1', ['pod-7'])
          const metadata = { labels: { 'kubernetes.io/service-name': 'empty' } }
          world.create(resources.endpointSlices, 'empty-1', {
            metadata,
            addressType: 'IPv4',
            endpoints: null,
            ports: null,
          })
          world.setSlice('web-1', [B])
          await world.expect([world.leadsTo(WEB, at(B))])
        },
      }),
      scene('an address cannot add words to a rule', PROXIER, {
        scenario: 'The address of an endpoint has a space and more options behind it.',
        rule: 'What users write becomes part of a text that runs as root. Check that the whole of it is an address.',
        async play(world, judge) {
          await serve(world, [A])
          world.addService('odd', '10.96.0.20')
          world.setSlice('odd-1', [`${C} --no-such-option ${C}`])
          await judge.run(2_000)
          world.setSlice('web-1', [B])
          await world.expect([world.leadsTo(WEB, at(B))])
        },
      }),
    ],
  }
}
