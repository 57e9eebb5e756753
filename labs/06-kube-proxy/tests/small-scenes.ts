/** The scenes of step 6.14. */
import type { Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { RULE_OF_SIGNAL, SOURCE_OF_SIGNAL, type Stages, scenesIn } from '#simulation/judge/scenes.ts'
import { playRandomRun } from './small/random-run.ts'
import { CHANGE_MS, type KubeProxy, notReady, ProxyWorld } from './small-world.ts'

const VIRTUAL_IPS = 'Kubernetes documentation "Virtual IPs and Service Proxies"'
const SLICES = 'Kubernetes documentation "EndpointSlices"'
const PROXIER = 'kube-proxy iptables/proxier.go (syncProxyRules)'

const WEB = { destination: '10.96.0.10' }
const A = '10.244.1.2'
const B = '10.244.2.2'
const C = '10.244.3.2'
const MINUTE_MS = 60_000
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

  /**
   * While "web" is served, the scene adds objects that make no sense. Afterwards, changes of "web" must still arrive.
   */
  async function survive(world: ProxyWorld, addNonsense: () => void): Promise<void> {
    await serve(world, [A])
    world.withoutDefaults(addNonsense)
    await world.judge.run(2_000)
    world.setSlice('web-1', [B])
    await world.expect([world.leadsTo(WEB, at(B))])
    // This change is in the table filter, which the kernel can refuse although it takes nat.
    world.setSlice('web-1', [])
    await world.expect([world.leadsTo(WEB, 'rejected')])
  }

  return {
    'it works': [
      scene('a cluster IP leads to its pod', VIRTUAL_IPS, {
        scenario:
          'A Service has the address 10.96.0.10:80, and one pod at port 8080. Another pod connects to the Service.',
        rule: 'A connection to a Service’s address and port arrives at the address and port of its pod.',
        play: (world) => serve(world, [A]),
      }),
      scene('the node itself reaches the Service', VIRTUAL_IPS, {
        scenario: 'A program on the node, outside of any pod, connects to the Service.',
        rule: 'A Service works for every client on the node, also for one that is in no pod.',
        async play(world) {
          await serve(world, [A])
          await world.expect([world.leadsTo({ ...WEB, from: 'node' }, at(A))])
        },
      }),
      scene('other packets stay as they are', VIRTUAL_IPS, {
        scenario:
          'Packets go to another port, to another address, and over UDP. Another program has a rule of its own.',
        rule:
          'A rule is only for the address, the protocol and the port of its Service. ' +
          'All other packets must get past it.',
        async play(world) {
          await serve(world, [A])
          await world.expect([
            world.leadsTo({ ...WEB, port: 81 }, 'untouched'),
            world.leadsTo({ ...WEB, protocol: 'udp' }, 'untouched'),
            world.leadsTo({ destination: '10.96.0.11' }, 'untouched'),
            world.leadsTo({ destination: '192.0.2.1', port: 10_250 }, ['192.0.2.2:20250']),
          ])
        },
      }),
      scene('each pod gets the same share', VIRTUAL_IPS, {
        scenario: 'A Service has three pods.',
        rule: 'Each pod of a Service gets the same share of the connections, and no connection is lost.',
        play: (world) => serve(world, [A, B, C]),
      }),
      scene('the rules follow the changes', VIRTUAL_IPS, {
        scenario: 'A pod is replaced. Then the Service is deleted.',
        rule: 'Within ten seconds of a change, connections go only where the present Services and slices say.',
        async play(world) {
          await serve(world, [A, B])
          world.setSlice('web-1', [B, C])
          await world.expect([world.leadsTo(WEB, at(B, C))])
          world.delete(resources.services, 'web')
          await world.expect([world.leadsTo(WEB, 'untouched')])
        },
      }),
      scene('a change disturbs no other Service', VIRTUAL_IPS, {
        scenario: 'Clients keep connecting to the Service web. Meanwhile, another Service is created and deleted.',
        rule:
          'A connection to a Service reaches a ready pod at each moment, also between two calls of restore. ' +
          'So replace old rules in one transaction.',
        async play(world, judge) {
          await serve(world, [A])
          judge.always(world.leadsTo(WEB, at(A)))
          world.addService('db', '10.96.0.20')
          world.setSlice('db-1', [C])
          await world.expect([world.leadsTo({ destination: '10.96.0.20' }, at(C))])
          world.delete(resources.services, 'db')
          await world.expect([world.leadsTo({ destination: '10.96.0.20' }, 'untouched')])
        },
      }),
      scene('a Service can come after its slice, and change its port', VIRTUAL_IPS, {
        scenario:
          'A slice exists before its Service is created. Later, the Service gets the port 81 in the place of 80.',
        rule: 'A change of a Service changes the rules, also if no slice has changed.',
        async play(world, judge) {
          world.setSlice('web-1', [A])
          world.start()
          await judge.run(2_000)
          world.addService('web', WEB.destination)
          await world.expect([world.leadsTo(WEB, at(A))])
          world.change<Service>(resources.services, 'web', ({ spec }) => {
            spec!.ports![0]!.port = 81
          })
          await world.expect([world.leadsTo({ ...WEB, port: 81 }, at(A)), world.leadsTo(WEB, 'untouched')])
        },
      }),
      scene('the chain KUBE-SERVICES shows that the proxy runs', PROXIER, {
        scenario: 'Your proxy starts in a new cluster, which has no Service yet.',
        rule:
          'While the proxy runs, the table nat has a chain KUBE-SERVICES, also without Services. ' +
          'npm start waits for it.',
        async play(world) {
          world.start()
          const hasChain = () => 'KUBE-SERVICES' in world.rules.nat
          await world.expect([() => (hasChain() ? undefined : 'The table nat has no chain KUBE-SERVICES.')])
        },
      }),
    ],

    'Services and slices': [
      scene('only ready pods get connections', SLICES, {
        scenario:
          'One pod of a Service is ready, and one is not. Two more endpoints do not say whether they are ready.',
        rule: 'An endpoint is ready, unless conditions.ready is false.',
        async play(world) {
          world.addService('web', WEB.destination)
          world.setSlice('web-1', [A, notReady('10.244.1.3'), { addresses: [B] }, { addresses: [C], conditions: {} }])
          world.start()
          await world.expect([world.leadsTo(WEB, at(A, B, C))])
        },
      }),
      scene('all slices of a Service count, and each pod once', SLICES, {
        scenario: 'A Service has two slices. One of its three pods is in both.',
        rule: 'The pods of a Service are those of all its slices. An address counts once.',
        async play(world) {
          world.addService('web', WEB.destination)
          world.setSlice('web-1', [A, B])
          world.setSlice('web-2', [A, C])
          world.start()
          await world.expect([world.leadsTo(WEB, at(A, B, C))])
        },
      }),
      scene('a slice belongs to one Service', SLICES, {
        scenario: 'Two namespaces each have a Service web. A third Service, web-admin, has the slice web-admin-1.',
        rule: 'A slice belongs to the Service in its namespace that its label kubernetes.io/service-name names.',
        async play(world) {
          world.addService('web', WEB.destination)
          world.setSlice('web-1', [A])
          world.addService('shop/web', '10.96.0.20')
          world.setSlice('shop/web-1', [B])
          world.addService('web-admin', '10.96.0.21')
          world.setSlice('web-admin-1', [C])
          world.start()
          await world.expect([
            world.leadsTo(WEB, at(A)),
            world.leadsTo({ destination: '10.96.0.20' }, at(B)),
            world.leadsTo({ destination: '10.96.0.21' }, at(C)),
          ])
        },
      }),
      scene('ports are matched by their names', SLICES, {
        scenario:
          'A Service has a TCP port and a UDP port. Its slice has them in another order. ' +
          'A headless Service has the clusterIP None.',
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
      scene('each slice has its own ports', SLICES, {
        scenario:
          'New pods listen at port 9090, and the old ones at 8080. Another slice has only a port of another name.',
        rule:
          'A pod gets connections at the port that its own slice names. ' +
          'If its slice lacks that port, it gets none.',
        async play(world) {
          world.addService('web', WEB.destination, [{ name: 'web', protocol: 'TCP', port: 80, targetPort: 'http' }])
          world.setSlice('web-1', [A], [{ name: 'web', protocol: 'TCP', port: 8080 }])
          world.setSlice('web-2', [C], [{ name: 'metrics', protocol: 'TCP', port: 9100 }])
          world.setSlice('web-3', [B], [{ name: 'web', protocol: 'TCP', port: 9090 }])
          world.start()
          await world.expect([world.leadsTo(WEB, [`${A}:8080`, `${B}:9090`])])
        },
      }),
      scene('a port without a name has the empty name', SLICES, {
        scenario: 'The port of a Service has the empty name. The port of its slice has no name at all.',
        rule: 'No name is the same as the empty name, in a Service and in a slice.',
        async play(world) {
          world.withoutDefaults(() => {
            world.addService('web', WEB.destination, [{ name: '', protocol: 'TCP', port: 80, targetPort: 8080 }])
            world.setSlice('web-1', [A], [{ protocol: 'TCP', port: 8080 }])
          })
          world.start()
          await world.expect([world.leadsTo(WEB, at(A))])
        },
      }),
      scene('a Service without pods refuses connections', PROXIER, {
        scenario: 'The only pod of a Service stops being ready, and later is ready again.',
        rule: 'While a Service has no ready pod, its connections are rejected: those of pods, and those of the node.',
        async play(world) {
          await serve(world, [A])
          world.setSlice('web-1', [notReady(A)])
          await world.expect([world.leadsTo(WEB, 'rejected'), world.leadsTo({ ...WEB, from: 'node' }, 'rejected')])
          world.setSlice('web-1', [A])
          await world.expect([world.leadsTo(WEB, at(A))])
        },
      }),
      scene('a Service without a slice refuses connections', PROXIER, {
        scenario: 'The only slice of a Service is deleted.',
        rule:
          'A Service without a slice has no ready pod. ' +
          'Its port rejects connections, and other ports stay as they are.',
        async play(world) {
          await serve(world, [A])
          world.delete(resources.endpointSlices, 'web-1')
          await world.expect([world.leadsTo(WEB, 'rejected'), world.leadsTo({ ...WEB, port: 81 }, 'untouched')])
        },
      }),
      scene('a UDP port without pods refuses packets', PROXIER, {
        scenario: 'A Service has a UDP port, and no pod.',
        rule: 'A port without a ready pod rejects its clients, over UDP as over TCP.',
        async play(world) {
          world.addService('dns', WEB.destination, [{ protocol: 'UDP', port: 53, targetPort: 53 }])
          world.setSlice('dns-1', [], [{ name: '', protocol: 'UDP', port: 53 }])
          world.start()
          await world.expect([world.leadsTo({ ...WEB, protocol: 'udp', port: 53 }, 'rejected')])
        },
      }),
      scene('a pod can reach itself through its Service', PROXIER, {
        scenario: 'A pod connects to its own Service, and is chosen as the server.',
        rule:
          'A pod that is sent to itself sees the node as the sender. ' +
          'Otherwise, it would answer itself directly, from an address that it has not asked.',
        async play(world) {
          await serve(world, [A, B])
          for (const pod of [A, B]) {
            const seesItself = () =>
              world.walks({ ...WEB, source: pod }).some(({ source, destination }) => source === destination)
            await world.expect([
              () => (seesItself() ? `The pod ${pod} gets a packet from its own address.` : undefined),
            ])
          }
        },
      }),
      scene('each port of each Service gets all its rules', PROXIER, {
        scenario:
          'Two Services have the port 53 over TCP and UDP. One has five pods, and the other has none. ' +
          'A third has only the TCP port, and no pod.',
        rule:
          'At every port, and only for its protocol, the pods get equal shares and can reach themselves. ' +
          'A port without pods rejects its clients.',
        async play(world) {
          const ports = ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), protocol, port: 53 }))
          const pods = [A, B, C, '10.244.1.20', '10.244.1.21']
          world.addService('empty', '10.96.0.20', ports)
          world.addService('stream', '10.96.0.21', ports.slice(0, 1))
          world.addService('web', WEB.destination, ports)
          world.setSlice(
            'web-1',
            pods,
            ports.map((port) => ({ ...port, port: 8080 })),
          )
          world.start()
          for (const protocol of ['tcp', 'udp'] as const) {
            const to = { ...WEB, protocol, port: 53 }
            const seesItself = (source: string) =>
              world.walks({ ...to, source }).some((walk) => walk.source === walk.destination)
            await world.expect([
              world.leadsTo(to, at(...pods)),
              world.leadsTo({ ...to, destination: '10.96.0.20' }, 'rejected'),
              world.leadsTo({ ...to, destination: '10.96.0.21' }, protocol === 'tcp' ? 'rejected' : 'untouched'),
              world.leadsTo({ ...to, destination: '10.96.0.22' }, 'untouched'),
              () => (pods.some(seesItself) ? `Over ${protocol}, a pod gets a packet from its own address.` : undefined),
            ])
          }
        },
      }),
      scene('a packet that goes to no Service keeps its sender', PROXIER, {
        scenario: 'One pod connects directly to the address of another pod.',
        rule: 'A packet that goes to no Service stays as it is, and so does its sender.',
        async play(world) {
          await serve(world, [A, B])
          const isHidden = () =>
            world.walks({ source: A, destination: B, port: 8080 }).some(({ source }) => source !== A)
          const problem = `The pod ${A} connects directly to ${B}, which sees the node as the sender.`
          await world.expect([() => (isHidden() ? problem : undefined)])
        },
      }),
    ],

    restarts: [
      scene('a restart disturbs no connection', PROXIER, {
        scenario:
          'Your proxy is killed and starts again, twice. The first time, the list of slices takes 5 seconds. ' +
          'The second time, that of Services does.',
        rule: 'A restart of the proxy changes nothing for clients, however slowly the API server answers.',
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
      scene('it ends when its signal aborts, and its rules stay', SOURCE_OF_SIGNAL, {
        scenario: 'Your proxy serves a Service. Then its signal aborts. A minute later, a pod is replaced.',
        rule: RULE_OF_SIGNAL,
        async play(world, judge) {
          await serve(world, [A])
          judge.always(world.leadsTo(WEB, at(A)))
          await world.expectEnd(() => world.setSlice('web-1', [B]))
        },
      }),
      scene('the rules outlast the API server', PROXIER, {
        scenario: 'Your proxy cannot reach the API server for a while. In that time, a pod is replaced.',
        rule: 'While the API server is away, the rules stay. When it is back, they follow what has changed.',
        async play(world, judge) {
          await serve(world, [A])
          const reconnect = world.disconnect()
          const endCheck = judge.always(world.leadsTo(WEB, at(A)))
          await judge.run(CHANGE_MS)
          endCheck()
          world.setSlice('web-1', [B])
          reconnect()
          await world.expect([world.leadsTo(WEB, at(B))], MINUTE_MS)
        },
      }),
      scene('the rules of other programs stay', PROXIER, {
        scenario: 'Another program has a rule in each of the kernel’s chains. Your proxy starts, writes, and restarts.',
        rule: 'The rules of other programs stay as they are, in every chain.',
        async play(world, judge) {
          judge.always(world.addForeignRules())
          await serve(world, [A])
          world.crash()
          world.setSlice('web-1', [])
          await world.expect([world.leadsTo(WEB, 'rejected')])
        },
      }),
      scene('rules do not pile up', PROXIER, {
        scenario:
          'While your proxy is down, one Service is deleted. Then a pod comes and goes, and the proxy restarts again.',
        rule: 'Rules do not pile up: the same Services need no more rules after changes and restarts than before.',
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
          await world.expect([world.hasAtMost(count)])
        },
      }),
    ],

    'rules that vanish': [
      scene('a write that fails is repeated', PROXIER, {
        scenario: 'A pod is replaced. The next two calls of restore fail, and no other event follows.',
        rule: 'A write that fails is repeated within a minute, also if nothing else changes.',
        async play(world) {
          await serve(world, [A])
          world.failures = 2
          world.setSlice('web-1', [B])
          await world.expect([world.leadsTo(WEB, at(B))], 2 * MINUTE_MS + CHANGE_MS)
        },
      }),
      scene('the first write that fails is repeated within a minute', PROXIER, {
        scenario: 'A pod is replaced. The next call of restore fails, and no other event follows.',
        rule: 'Each write that fails is repeated within a minute.',
        async play(world) {
          await serve(world, [A])
          world.failures = 1
          world.setSlice('web-1', [B])
          await world.expect([world.leadsTo(WEB, at(B))], MINUTE_MS + CHANGE_MS)
        },
      }),
      scene('a write can fail after its first table', PROXIER, {
        scenario:
          'The node loses all your rules. The next two calls of restore apply their first table, and then fail.',
        rule:
          'Each table is a transaction of its own, so a call that fails may have changed one. ' +
          'Rules do not pile up when a write is repeated.',
        async play(world, judge) {
          await serve(world, [A])
          await judge.run(5_000)
          const count = world.ruleCount
          world.loseRules()
          world.failuresAfterFirstTable = 2
          const isRepeated = () => (world.kernelRefusal ? 'You have not repeated the write that failed.' : undefined)
          await world.expect([world.leadsTo(WEB, at(A)), isRepeated], 3 * MINUTE_MS + CHANGE_MS)
          await world.expect([world.hasAtMost(count)])
        },
      }),
      scene('lost rules come back', PROXIER, {
        scenario:
          'The node’s firewall is reloaded, and all your chains and jumps are gone. ' +
          'No object changes, and no event comes.',
        rule: 'Rules that vanish are back within a minute, also if no object changes.',
        async play(world, judge) {
          await serve(world, [A, B])
          await judge.run(5_000)
          world.noteEnds(WEB)
          world.loseRules()
          world.noteEnds(WEB)
          await world.expect([world.leadsTo(WEB, at(A, B))], MINUTE_MS + CHANGE_MS)
          world.noteEnds(WEB)
        },
      }),
      scene('rules come back if only some are lost', PROXIER, {
        scenario: 'Another program removes your rules from the kernel’s chains. Later, it empties your own chains.',
        rule: 'Rules that vanish are back within a minute, also if your other rules are still there.',
        async play(world) {
          await serve(world, [A, B])
          for (const place of ["the kernel's chains", 'your chains'] as const) {
            world.loseRulesIn(place)
            await world.expect([world.leadsTo(WEB, at(A, B))], MINUTE_MS + CHANGE_MS)
          }
        },
      }),
      scene('a single lost jump comes back', PROXIER, {
        scenario: 'Another program removes your rules from the chain OUTPUT of nat. Later, it does so in PREROUTING.',
        rule: 'Rules that vanish are back within a minute, also if only one chain has lost them.',
        async play(world) {
          await serve(world, [A])
          const checks = [world.leadsTo(WEB, at(A)), world.leadsTo({ ...WEB, from: 'node' }, at(A))]
          for (const chain of ['OUTPUT', 'PREROUTING']) {
            world.loseRulesOfChain('nat', chain)
            await world.expect(checks, MINUTE_MS + CHANGE_MS)
          }
        },
      }),
      scene('lost rules for REJECT and MASQUERADE come back', PROXIER, {
        scenario:
          'Another program removes your rules from FORWARD and OUTPUT of filter, and from POSTROUTING of nat, one chain at a time.',
        rule: 'Each rule that vanishes is back within a minute, in whichever table and chain it was.',
        async play(world) {
          const empty = { destination: '10.96.0.20' }
          world.addService('empty', empty.destination)
          await serve(world, [A])
          const seesItself = () => world.walks({ ...WEB, source: A }).some(({ source }) => source === A)
          const checks = [
            world.leadsTo(empty, 'rejected'),
            world.leadsTo({ ...empty, from: 'node' }, 'rejected'),
            () => (seesItself() ? `The pod ${A} gets a packet from its own address.` : undefined),
          ]
          await world.expect(checks)
          for (const [table, chain] of [
            ['filter', 'FORWARD'],
            ['filter', 'OUTPUT'],
            ['nat', 'POSTROUTING'],
          ] as const) {
            world.loseRulesOfChain(table, chain)
            await world.expect(checks, MINUTE_MS + CHANGE_MS)
          }
        },
      }),
    ],

    'a Service that makes no sense': [
      scene('a bad port harms no other Service', PROXIER, {
        scenario: 'The small API server validates nothing. Services and slices have the ports 65536 and -1.',
        rule: 'A port that is not from 1 to 65535 harms no other Service.',
        play: (world) =>
          survive(world, () => {
            world.addService('high', '10.96.0.21', [{ protocol: 'TCP', port: 65_536, targetPort: 8080 }])
            world.setSlice('high-1', [C])
            world.addService('low', '10.96.0.22', [{ protocol: 'TCP', port: -1, targetPort: 8080 }])
            world.setSlice('low-1', [C])
            world.addService('far', '10.96.0.23')
            world.setSlice('far-1', [C], [{ name: '', protocol: 'TCP', port: 65_536 }])
          }),
      }),
      scene('the lowest and the highest port work', PROXIER, {
        scenario: 'A Service has the port 1, and its pod listens at port 65535.',
        rule: 'Each port from 1 to 65535 makes sense.',
        async play(world) {
          world.addService('web', WEB.destination, [{ protocol: 'TCP', port: 1, targetPort: 65_535 }])
          world.setSlice('web-1', [A], [{ name: '', protocol: 'TCP', port: 65_535 }])
          world.start()
          await world.expect([world.leadsTo({ ...WEB, port: 1 }, [`${A}:65535`])])
        },
      }),
      scene('an unknown protocol harms no other Service', PROXIER, {
        scenario: 'The port of a Service has the protocol HTTP.',
        rule: 'A port that is neither TCP nor UDP harms no other Service.',
        play: (world) =>
          survive(world, () => {
            world.addService('odd', '10.96.0.20', [{ protocol: 'HTTP', port: 80, targetPort: 8080 }])
            world.setSlice('odd-1', [C], [{ name: '', protocol: 'HTTP', port: 8080 }])
          }),
      }),
      scene('a bad address harms no other Service', PROXIER, {
        scenario:
          'Three slices have the addresses "pod-7", "10.244.1.256" and "fd00::7". A Service has the cluster IP "any".',
        rule: 'An address that is no IPv4 address harms no other Service.',
        play: (world) =>
          survive(world, () => {
            for (const [index, address] of ['pod-7', '10.244.1.256', 'fd00::7'].entries()) {
              world.addService(`odd${index}`, `10.96.0.${20 + index}`)
              world.setSlice(`odd${index}-1`, [address])
            }
            world.addService('any', 'any')
            world.setSlice('any-1', [C])
          }),
      }),
      scene('a missing field harms no other Service', PROXIER, {
        scenario:
          'One Service has no ports. The slices of another have null for their endpoints, or their ports, or both.',
        rule:
          'A list in an object can be missing, or null. ' +
          'An error about one Service must not end the work for the others.',
        play: (world) =>
          survive(world, () => {
            world.create(resources.services, 'bare', { spec: { clusterIP: '10.96.0.22' } })
            world.addService('empty', '10.96.0.23')
            const lists = [
              { endpoints: null, ports: null },
              { endpoints: null, ports: [{ name: '', protocol: 'TCP', port: 8080 }] },
              { endpoints: [{ addresses: [C] }], ports: null },
            ]
            for (const [index, each] of lists.entries()) {
              world.create(resources.endpointSlices, `empty-${index + 1}`, {
                metadata: { labels: { 'kubernetes.io/service-name': 'empty' } },
                addressType: 'IPv4',
                ...each,
              })
            }
          }),
      }),
      scene('a slice without a label or an address harms no other Service', PROXIER, {
        scenario: 'One slice has no labels. In another, an endpoint has an empty list of addresses.',
        rule: 'A slice without the label belongs to no Service. An endpoint without an address gets no rule.',
        play: (world) =>
          survive(world, () => {
            const ports = [{ name: '', protocol: 'TCP', port: 8080 }]
            world.create(resources.endpointSlices, 'stray', {
              addressType: 'IPv4',
              endpoints: [{ addresses: [C] }],
              ports,
            })
            world.addService('odd', '10.96.0.20')
            world.setSlice('odd-1', [{ addresses: [] }])
          }),
      }),
      scene('a bad Service without pods harms no other Service', PROXIER, {
        scenario: 'Two Services have no slice. One has the port 65536, and the other the cluster IP "any".',
        rule: 'A Service that makes no sense harms no other Service, also if it needs only a rule for REJECT.',
        play: (world) =>
          survive(world, () => {
            world.addService('high', '10.96.0.21', [{ protocol: 'TCP', port: 65_536, targetPort: 8080 }])
            world.addService('any', 'any')
          }),
      }),
      scene('a later Service gets its rules', PROXIER, {
        scenario: 'One Service has no cluster IP, and another has the port 65536. Then the Service web is created.',
        rule: 'A Service that makes no sense harms no other Service, whether that comes before it or after it.',
        async play(world) {
          world.create(resources.services, 'alias', { spec: { type: 'ExternalName', externalName: 'example.com' } })
          world.addService('high', '10.96.0.21', [{ protocol: 'TCP', port: 65_536, targetPort: 8080 }])
          world.setSlice('high-1', [C])
          await serve(world, [A])
        },
      }),
      scene('an address cannot add words to a rule', PROXIER, {
        scenario: 'The address of an endpoint has a space and more options behind it.',
        rule: 'Whatever a user writes as an address, it harms no other Service.',
        play: (world) =>
          survive(world, () => {
            world.addService('odd', '10.96.0.20')
            world.setSlice('odd-1', [`${C} --no-such-option ${C}`])
          }),
      }),
    ],

    'random faults': [
      scene('the rules stay right under random faults', PROXIER, {
        scenario:
          'Three Services and their slices change. Meanwhile, events are late, the API server is away, your proxy ' +
          'is killed, calls of iptables fail or are slow, and rules vanish.',
        rule:
          'No write disturbs a connection, and rules do not pile up. The rules follow each change within ten ' +
          'seconds, also while other changes go on. After a failure or a loss of rules, they are right within a minute.',
        seeds: 22,
        isPlanned: true,
        play: playRandomRun,
      }),
    ],
  }
}
