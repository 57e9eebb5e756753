/** Step 3.3: filtering by node name, resources and host ports. */
import { describe, expect } from 'vitest'
import type { HostPort } from '#kit/contracts/scheduling.ts'
import * as nodeNameModule from '#scheduler/filters/node-name.ts'
import * as portsModule from '#scheduler/filters/ports.ts'
import * as resourcesModule from '#scheduler/filters/resources.ts'
import { combinations, listsOf } from '#testing/all-inputs.ts'
import { expectEqual, expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectAnswers, expectFor } from './checks.ts'
import { container, GIB, nodeInfo, pod, reasonsOf } from './fixtures.ts'

const { hasRequestedName } = withFrozenInputs(nodeNameModule)
const { hasFreePorts, portsCollide } = withFrozenInputs(portsModule)
const { fitsResources } = withFrozenInputs(resourcesModule)

const FIT = 'kube-scheduler plugins/noderesources/fit.go'
const PORTS = 'kube-scheduler plugins/nodeports'

describe('the node name', () => {
  labTest(
    'a pod that names a node fits on no other',
    {
      scenario: 'The node is n1. A pod names no node, this one, or another one.',
      rule: 'A pod that names no node fits everywhere. Any other fits only on its node, and evicting other pods cannot change that.',
      source: 'kube-scheduler plugins/nodename',
    },
    () => {
      const on = (nodeName?: string) => hasRequestedName(pod('web', { nodeName }), nodeInfo('n1'))
      expectFor('no spec.nodeName', () => on()).toEqual({ fits: true })
      expectFor('spec.nodeName: n1', () => on('n1')).toEqual({ fits: true })
      expectFor('spec.nodeName: n2', () => on('n2')).toEqual({
        fits: false,
        reasons: ["node(s) didn't match the requested node name"],
        evictionMayHelp: false,
      })
    },
  )
})

describe('resources', () => {
  const smallNode = (given = {}) => nodeInfo('n1', {}, { allocatable: { cpu: 1000, memory: GIB, pods: 3 }, ...given })

  labTest(
    'resources may be used up to the last millicore',
    {
      scenario: 'A node has 1000m and 1 GiB; 400m and half a GiB are requested. A pod asks for exactly the rest.',
      rule: 'A node may promise all that it has, and no more.',
      source: FIT,
    },
    () => {
      const node = smallNode({ requested: { cpu: 400, memory: GIB / 2 } })
      expect({
        'exactly the rest': reasonsOf(fitsResources({ cpu: 600, memory: GIB / 2 }, node)),
        'one millicore more': reasonsOf(fitsResources({ cpu: 601, memory: GIB / 2 }, node)),
        'one byte more': reasonsOf(fitsResources({ cpu: 600, memory: GIB / 2 + 1 }, node)),
      }).toEqual({
        'exactly the rest': 'fits',
        'one millicore more': 'Insufficient cpu',
        'one byte more': 'Insufficient memory',
      })
      noteRule('Filters use requested. The default amounts in requestedForScoring are only for scores.')
      const quiet = smallNode({ requestedForScoring: { cpu: 200 } })
      expectFor('requested is empty, requestedForScoring has 200m; the pod requests 1000m', () =>
        reasonsOf(fitsResources({ cpu: 1000 }, quiet)),
      ).toBe('fits')
    },
  )

  labTest(
    'every missing resource is named, and eviction may help',
    {
      scenario: 'Neither CPU nor memory suffices, and the node has as many pods as it may have.',
      rule: 'Every reason that applies is given, once.',
      source: FIT,
    },
    () => {
      const pods = [pod('a'), pod('b'), pod('c')]
      const full = smallNode({ requested: { cpu: 900, memory: GIB }, pods })
      const result = fitsResources({ cpu: 200, memory: GIB }, full)
      expectSameItems(result.fits ? [] : result.reasons, ['Insufficient cpu', 'Insufficient memory', 'Too many pods'])
      noteRule('If other pods have taken the room, evicting them may help.')
      expect(result).toMatchObject({ evictionMayHelp: true })
      expectFor('The only reason is the number of pods.', () => fitsResources({}, full)).toMatchObject({
        evictionMayHelp: true,
      })
      expectFor('The only reason is the CPU.', () =>
        fitsResources({ cpu: 200 }, smallNode({ requested: { cpu: 900 } })),
      ).toMatchObject({ evictionMayHelp: true })
    },
  )

  labTest(
    'the node must be allowed to run one more pod',
    {
      scenario: 'A node may run three pods. It runs two; then it runs three.',
      rule: 'The number of pods, including the new one, is at most allocatable.pods. If a node does not have this number, no pod fits.',
      source: FIT,
    },
    () => {
      expect({
        'two of three': reasonsOf(fitsResources({}, smallNode({ pods: [pod('a'), pod('b')] }))),
        'three of three': reasonsOf(fitsResources({}, smallNode({ pods: [pod('a'), pod('b'), pod('c')] }))),
        'no number given': reasonsOf(fitsResources({}, smallNode({ allocatable: { cpu: 1000 } }))),
      }).toEqual({ 'two of three': 'fits', 'three of three': 'Too many pods', 'no number given': 'Too many pods' })
      const crowded = smallNode({ pods: ['a', 'b', 'c', 'd'].map((name) => pod(name)) })
      expectFor('The node runs four pods.', () => reasonsOf(fitsResources({}, crowded))).toBe('Too many pods')
    },
  )

  labTest(
    'a resource that the pod does not request cannot be insufficient',
    {
      scenario:
        'The pods on a node request 1500m of CPU, but the node has only 1000m since it has lost a CPU. New pods request only memory, 0 CPUs, or 1m.',
      rule: 'A node that has promised too much still takes a pod that does not make this worse.',
      source: FIT,
    },
    () => {
      const overcommitted = smallNode({ requested: { cpu: 1500 } })
      expect({
        'memory only': reasonsOf(fitsResources({ memory: 1 }, overcommitted)),
        'cpu 0': reasonsOf(fitsResources({ cpu: 0 }, overcommitted)),
        'cpu 1m': reasonsOf(fitsResources({ cpu: 1 }, overcommitted)),
      }).toEqual({ 'memory only': 'fits', 'cpu 0': 'fits', 'cpu 1m': 'Insufficient cpu' })
    },
  )

  labTest(
    'extended resources such as GPUs are compared, too',
    {
      scenario:
        'A pod requests two GPUs. One node has none; one has two, but one of them is requested already; one has two free.',
      rule: 'Extended resources are compared like cpu and memory. If a node does not list a resource, it has none of it.',
      source: FIT,
    },
    () => {
      const wanted = { 'example.com/gpu': 2 }
      const allocatable = { pods: 10, 'example.com/gpu': 2 }
      const on = (given: object) => reasonsOf(fitsResources(wanted, smallNode(given)))
      expect({
        'no GPU': on({}),
        'one of two taken': on({ allocatable, requested: { 'example.com/gpu': 1 } }),
        'two free': on({ allocatable }),
      }).toEqual({
        'no GPU': 'Insufficient example.com/gpu',
        'one of two taken': 'Insufficient example.com/gpu',
        'two free': 'fits',
      })
      expectFor('A pod requests one GPU, and the node has none.', () =>
        reasonsOf(fitsResources({ 'example.com/gpu': 1 }, smallNode())),
      ).toBe('Insufficient example.com/gpu')
    },
  )
})

describe('host ports', () => {
  const port = (hostPort: number): HostPort => ({ hostIP: '0.0.0.0', protocol: 'TCP', hostPort })
  /** "127.0.0.1:53/UDP" */
  const parsePort = (text: string): HostPort => {
    const [hostIP = '', hostPort, protocol = ''] = text.split(/[:/]/)
    return { hostIP, protocol, hostPort: Number(hostPort) }
  }

  labTest(
    'two host ports collide if number, protocol and address match',
    {
      scenario: 'One host port is in use on the node, and a pod wants another one. Do they collide?',
      rule: 'Two ports collide if one packet could be meant for both. 0.0.0.0 receives on all addresses.',
      source: 'kube-scheduler framework/types.go (HostPortInfo.CheckConflict)',
    },
    () => {
      const expected = {
        '0.0.0.0:80/TCP with 0.0.0.0:80/TCP': true,
        '0.0.0.0:80/TCP with 0.0.0.0:81/TCP': false,
        '0.0.0.0:53/TCP with 0.0.0.0:53/UDP': false,
        '127.0.0.1:80/TCP with 0.0.0.0:80/TCP': true,
        '0.0.0.0:80/TCP with 127.0.0.1:80/TCP': true,
        '127.0.0.1:80/TCP with 127.0.0.1:80/TCP': true,
        '127.0.0.1:80/TCP with 10.0.0.1:80/TCP': false,
        '127.0.0.1:53/UDP with 0.0.0.0:53/TCP': false,
        '127.0.0.1:53/UDP with 127.0.0.1:53/TCP': false,
        '127.0.0.1:80/TCP with 127.0.0.1:81/TCP': false,
        '127.0.0.1:80/TCP with 0.0.0.0:81/TCP': false,
      }
      const collide = (pair: string) => {
        const [a, b] = pair.split(' with ').map(parsePort)
        return portsCollide(a!, b!)
      }
      expectAnswers(expected, collide)
    },
  )

  labTest(
    'every host port of a pod must be free on the node',
    {
      scenario:
        'Port 8080 of the node is in use. One pod wants 8081, one wants 8080 in its second container, one wants none.',
      rule: 'None of the host ports of the pod may collide with one that is in use. Eviction could free the port.',
      source: PORTS,
    },
    () => {
      const node = nodeInfo('n1', {}, { usedPorts: [port(9000), port(8080)] })
      const wanting = (hostPort: number) =>
        pod('web', { containers: [container(), { ...container(), ports: [{ containerPort: 80, hostPort }] }] })
      expectFor('The pod wants 8081.', () => hasFreePorts(wanting(8081), node)).toEqual({ fits: true })
      expectFor('The pod wants no port.', () => hasFreePorts(pod('none'), node)).toEqual({ fits: true })
      expectFor('The pod wants 8080.', () => hasFreePorts(wanting(8080), node)).toEqual({
        fits: false,
        reasons: ["node(s) didn't have free ports for the requested pod ports"],
        evictionMayHelp: true,
      })
    },
  )

  labTest(
    'a pod with several host ports needs all of them',
    {
      scenario:
        'Port 8080 of the node is in use. Pods want 8081 and 8080: in one container, or in two. Another pod wants 8081 and 8082.',
      rule: 'All host ports of all containers count, not only the first.',
      source: PORTS,
    },
    () => {
      const node = nodeInfo('n1', {}, { usedPorts: [port(8080)] })
      const listening = (...hostPorts: number[]) => ({
        ...container(),
        ports: hostPorts.map((hostPort) => ({ containerPort: 80, hostPort })),
      })
      const answer = (...containers: ReturnType<typeof listening>[]) =>
        reasonsOf(hasFreePorts(pod('web', { containers }), node))
      const taken = "node(s) didn't have free ports for the requested pod ports"
      expect({
        '8081 and 8080 in one container': answer(listening(8081, 8080)),
        '8081 and 8080 in two containers': answer(listening(8081), listening(8080)),
        '8081 and 8082': answer(listening(8081, 8082)),
      }).toEqual({
        '8081 and 8080 in one container': taken,
        '8081 and 8080 in two containers': taken,
        '8081 and 8082': 'fits',
      })
      noteRule('The reason is given once, however many ports are in use.')
      const both = nodeInfo('n1', {}, { usedPorts: [port(8080), port(8081)] })
      expectFor('The pod wants 8080 and 8081, and both are in use.', () =>
        reasonsOf(hasFreePorts(pod('web', { containers: [listening(8080, 8081)] }), both)),
      ).toBe(taken)
    },
  )

  labTest(
    'a host port is free if only its number is in use',
    {
      scenario: '127.0.0.1:53/UDP is in use on the node.',
      rule: 'portsCollide decides whether a port is in use: protocol and address count, too.',
      source: PORTS,
    },
    () => {
      const node = nodeInfo('n1', {}, { usedPorts: [parsePort('127.0.0.1:53/UDP')] })
      const expected = { '127.0.0.1:53/TCP': true, '10.0.0.1:53/UDP': true, '0.0.0.0:53/UDP': false }
      for (const [wanted, fits] of Object.entries(expected)) {
        const ports = [{ containerPort: 53, ...parsePort(wanted) }]
        const dns = pod('dns', { containers: [{ ...container(), ports }] })
        expectFor(`The pod wants ${wanted}.`, () => hasFreePorts(dns, node)).toMatchObject({ fits })
      }
    },
  )

  labTest(
    'a containerPort without hostPort does not use a port of the node',
    {
      scenario: 'A container listens on port 8080 of its own network. Port 8080 of the node is in use.',
      rule: 'Only hostPort uses a port of the node.',
      source: PORTS,
    },
    () => {
      const node = nodeInfo('n1', {}, { usedPorts: [port(8080)] })
      const inside = pod('web', { containers: [{ ...container(), ports: [{ containerPort: 8080 }] }] })
      expect(hasFreePorts(inside, node)).toEqual({ fits: true })
    },
  )
})

labTest(
  'each resource is judged by itself, whatever the others say',
  {
    scenario:
      'A node runs one pod, which is being deleted but still counts. Each of two resources is missing, free, used up or overcommitted.',
    rule: 'A rejection names exactly the resources of which the pod requests more than is left, and "Too many pods" if that applies. If the pod would fit on the empty node, evictions may help.',
    source: FIT,
  },
  () => {
    type Amounts = { wanted?: number; allocatable?: number; requested?: number }
    const enough: Amounts[] = [
      { wanted: 4, allocatable: 4 },
      { wanted: 1, allocatable: 4, requested: 3 },
      { wanted: 5 * GIB, allocatable: 8 * GIB, requested: 3 * GIB },
      { wanted: 0 },
      { wanted: 0, allocatable: 4, requested: 5 },
      { allocatable: 4, requested: 5 },
    ]
    const tooLittle: Amounts[] = [
      { wanted: 2, allocatable: 4, requested: 3 },
      { wanted: 1, allocatable: 4, requested: 4 },
      { wanted: 4, allocatable: 4, requested: 1 },
      { wanted: 4 * GIB + 1, allocatable: 8 * GIB, requested: 4 * GIB },
      { wanted: 5, allocatable: 4 },
      { wanted: 1, allocatable: 0 },
      { wanted: 1 },
    ]
    const all = [...enough, ...tooLittle]
    const leaving = { ...pod('a'), metadata: { ...pod('a').metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } }
    const plain = nodeInfo('n1', {}, { pods: [leaving] })
    const pairs = [
      ...combinations({ cpu: all, 'example.com/gpu': all }),
      ...combinations({ 'ephemeral-storage': all, memory: all }),
    ]
    for (const { pair, pods } of combinations({ pods: [2, 1], pair: pairs })) {
      const resources = Object.entries(pair)
      const column = (field: keyof Amounts) =>
        Object.fromEntries(
          resources.filter(([, amounts]) => field in amounts).map(([name, amounts]) => [name, amounts[field]!]),
        )
      const requests = column('wanted')
      const node = { allocatable: { ...column('allocatable'), pods }, requested: column('requested') }
      const reasons = resources
        .filter(([, amounts]) => tooLittle.includes(amounts))
        .map(([name]) => `Insufficient ${name}`)
      if (pods === 1) reasons.push('Too many pods')
      noteInput({ requests, node })
      const result = fitsResources(requests, { ...plain, ...node })
      expectEqual(result.fits ? 'fits' : result.reasons.toSorted(), reasons.length > 0 ? reasons : 'fits')
      const fitsWhenEmpty = resources.every(([, { wanted = 0, allocatable = 0 }]) => wanted <= allocatable)
      if (!result.fits && fitsWhenEmpty) expectEqual(result.evictionMayHelp, true, 'evictionMayHelp')
    }
  },
)

labTest(
  'host ports are right for each combination of address, protocol and number',
  {
    scenario: 'A node has the addresses 10.0.0.1 and 10.0.0.10.',
    rule: 'Two ports collide if one packet could be meant for both. A pod fits if none of its ports collides with one that is in use.',
    source: PORTS,
  },
  () => {
    const addresses = ['10.0.0.1', '10.0.0.10']
    const packetsFor = ({ hostIP, protocol, hostPort }: HostPort) =>
      (hostIP === '0.0.0.0' ? addresses : [hostIP]).map((address) => `${address}:${hostPort}/${protocol}`)
    const canCoexist = (ports: readonly HostPort[]) => {
      const packets = ports.flatMap(packetsFor)
      return new Set(packets).size === packets.length
    }
    const ports = combinations({
      hostIP: ['0.0.0.0', ...addresses],
      protocol: ['TCP', 'UDP', 'SCTP'],
      hostPort: [80, 8080],
    })
    for (const { a, b } of combinations({ a: ports, b: ports })) {
      noteInput({ a, b })
      expectEqual(portsCollide(a, b), !canCoexist([a, b]), 'portsCollide')
    }
    const fewer = [
      ...ports.filter(({ protocol, hostPort }) => protocol === 'TCP' && hostPort === 80),
      { hostIP: '0.0.0.0', protocol: 'UDP', hostPort: 80 },
      { hostIP: '0.0.0.0', protocol: 'TCP', hostPort: 8080 },
    ]
    const lists = listsOf(fewer, 2).filter(canCoexist)
    const nodes = lists.map((usedPorts) => nodeInfo('n1', {}, { usedPorts }))
    for (const wanted of lists) {
      const web = pod('web', {
        containers: [{ ...container(), ports: wanted.map((port) => ({ containerPort: 80, ...port })) }],
      })
      for (const node of nodes) {
        noteInput({ wanted, usedPorts: node.usedPorts })
        expectEqual(hasFreePorts(web, node).fits, canCoexist([...wanted, ...node.usedPorts]), 'whether the pod fits')
      }
    }
  },
)
