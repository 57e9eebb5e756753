/** Step 4.7: the pods behind a Service, in EndpointSlices and Endpoints. */
import { describe, expect } from 'vitest'
import * as packModule from '#controllers/endpoints/pack.ts'
import { MOST_PER_SLICE, type PortGroup, type SlicePlan } from '#controllers/endpoints/pack.ts'
import * as podEndpointModule from '#controllers/endpoints/pod-endpoint.ts'
import * as subsetsModule from '#controllers/endpoints/subsets.ts'
import { reconcileEndpointSlices, reconcileEndpoints } from '#controllers/given/endpoints/reconcile.ts'
import type {
  Endpoint,
  EndpointPort,
  EndpointSlice,
  EndpointSubset,
  Endpoints,
  Service,
  Stored,
} from '#kit/api/objects.ts'
import { createRandom, seeds } from '#simulators/random.ts'
import { expectSameItems } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, pod, service, stored } from './support/objects.ts'

const { packSlices, recycle } = withFrozenInputs(packModule)
const { podEndpoint, targetPort } = withFrozenInputs(podEndpointModule)
const { endpointSubsets } = withFrozenInputs(subsetsModule)

const leaving = { deletionTimestamp: ago(1) }
const named = (name: string, containerPort: number, protocol?: string) => ({
  spec: { containers: [{ name: 'main', ports: [{ name, containerPort, ...(protocol && { protocol }) }] }] },
})
const inSecondContainer = (name: string, containerPort: number) => ({
  spec: { containers: [{ name: 'main' }, { name: 'second', ports: [{ name, containerPort }] }] },
})
const web = service('web', {
  selector: { app: 'web' },
  ports: [{ name: 'http', port: 80, targetPort: 8080, protocol: 'TCP' }],
})
const ports: EndpointPort[] = [{ name: 'http', protocol: 'TCP', port: 8080 }]
const endpoint = (name: string, ready = true): Endpoint => ({
  addresses: [`10.0.0.${name}`],
  conditions: { ready, serving: ready, terminating: false },
  targetRef: { kind: 'Pod', namespace: 'default', name, uid: `uid-${name}` },
})
const range = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, index) => endpoint(String(from + index)))
const slice = (name: string, endpoints: Endpoint[], of: EndpointPort[] = ports): Stored<EndpointSlice> =>
  stored('EndpointSlice', name, { addressType: 'IPv4', ports: of, endpoints }) as never
/** Sorted, because a plan has no order. */
const words = (plan: SlicePlan) =>
  [
    ...plan.create.map(({ endpoints }) => `create with ${endpoints.length}`),
    ...plan.update.map(({ slice, content }) => `update ${slice.metadata.name} to ${content.endpoints.length}`),
    ...plan.delete.map(({ metadata }) => `delete ${metadata.name}`),
  ].sort()
/** The slices after the plan was carried out. */
function carriedOut(plan: SlicePlan, existing: readonly Stored<EndpointSlice>[]): Stored<EndpointSlice>[] {
  const sliceOf = (name: string, content: PortGroup) => slice(name, [...content.endpoints], [...content.ports])
  const written = [...plan.delete, ...plan.update.map(({ slice }) => slice)].map(({ metadata }) => metadata.name)
  return [
    ...existing.filter(({ metadata }) => !written.includes(metadata.name)),
    ...plan.update.map(({ slice, content }) => sliceOf(slice.metadata.name, content)),
    ...plan.create.map((content, index) => sliceOf(`new-${index}`, content)),
  ]
}

describe('targetPort', () => {
  labTest(
    'is a number, or the name of a port of the pod',
    {
      scenario:
        'targetPort is 8080; or missing, with port 80; or "http". One pod has the name "http" for 9090, another one for 7070 in its second container, and a third one does not have it.',
      rule: 'A name is looked up in all containers of the pod. If the pod does not have it, the result is undefined.',
      source: 'kubernetes pkg/api/v1/pod/util.go: FindPort',
    },
    () => {
      const http = { port: 80, targetPort: 'http' }
      expect({
        'targetPort 8080': targetPort({ port: 80, targetPort: 8080 }, pod('a')),
        'no targetPort': targetPort({ port: 80 }, pod('a')),
        '"http", which is 9090': targetPort(http, pod('a', named('http', 9090))),
        '"http", which is 7070': targetPort(http, pod('b', inSecondContainer('http', 7070))),
        '"http", which the pod does not have': targetPort(http, pod('c', named('admin', 1))),
      }).toEqual({
        'targetPort 8080': 8080,
        'no targetPort': 80,
        '"http", which is 9090': 9090,
        '"http", which is 7070': 7070,
        '"http", which the pod does not have': undefined,
      })
    },
  )

  labTest(
    'must have the same protocol',
    {
      scenario: 'A pod has the port name dns for TCP only. The Service has UDP, and then TCP.',
      rule: 'A name matches only if the protocol is the same. The default is TCP, for the Service and for the pod.',
      source: 'kubernetes pkg/api/v1/pod/util.go: FindPort',
    },
    () => {
      noteInput('the Service has UDP, and the port of the pod no protocol')
      expect(targetPort({ port: 53, targetPort: 'dns', protocol: 'UDP' }, pod('a', named('dns', 53)))).toBeUndefined()
      noteInput('the Service has TCP, and the port of the pod no protocol')
      expect(targetPort({ port: 53, targetPort: 'dns', protocol: 'TCP' }, pod('a', named('dns', 53)))).toBe(53)
      noteInput('both have UDP')
      expect(targetPort({ port: 53, targetPort: 'dns', protocol: 'UDP' }, pod('a', named('dns', 5353, 'UDP')))).toBe(
        5353,
      )
      noteInput('the Service has no protocol, and the port of the pod has UDP')
      expect(targetPort({ port: 53, targetPort: 'dns' }, pod('a', named('dns', 53, 'UDP')))).toBeUndefined()
      const udpFirst = [
        { name: 'admin', containerPort: 1 },
        { name: 'dns', containerPort: 5353, protocol: 'UDP' },
      ]
      const containers = [
        { name: 'main', ports: udpFirst },
        { name: 'second', ports: [{ name: 'dns', containerPort: 53, protocol: 'TCP' }] },
      ]
      const both = pod('a', { spec: { containers } })
      noteInput('the Service has no protocol; the pod has dns for UDP (5353), and then for TCP (53)')
      expect(targetPort({ port: 53, targetPort: 'dns' }, both)).toBe(53)
      noteInput('the Service has UDP; dns for UDP is the second port of a container')
      expect(targetPort({ port: 53, targetPort: 'dns', protocol: 'UDP' }, both)).toBe(5353)
    },
  )
})

describe('a pod as an endpoint', () => {
  const conditions = (of: typeof web, ...traits: Parameters<typeof pod>) => podEndpoint(of, pod(...traits)).conditions

  labTest(
    'has an address, a node and a reference to the pod',
    {
      scenario: 'A ready pod runs on node n1, with the IP 10.244.1.7.',
      rule: 'The endpoint has the address, the name of the node, and a targetRef with the uid of the pod.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () =>
      expect(podEndpoint(web, pod('a', { ip: '10.244.1.7', node: 'n1', readyFor: 60 }))).toMatchObject({
        addresses: ['10.244.1.7'],
        conditions: { ready: true, serving: true, terminating: false },
        nodeName: 'n1',
        targetRef: { kind: 'Pod', namespace: 'default', name: 'a', uid: 'uid-a' },
      }),
  )

  labTest(
    'that is terminating may still be serving, but is not ready',
    {
      scenario: 'One pod is not ready; one is ready and terminating; one is not ready and terminating.',
      rule: 'serving: the pod is ready. terminating: it is being deleted. ready: it is serving and not terminating.',
      source: 'KEP-1672',
    },
    () => {
      noteInput('a pod that is not ready')
      expect(conditions(web, 'a', {})).toEqual({ ready: false, serving: false, terminating: false })
      noteInput('a pod that is ready and terminating')
      expect(conditions(web, 'a', { readyFor: 60, metadata: leaving })).toEqual({
        ready: false,
        serving: true,
        terminating: true,
      })
      noteInput('a pod that is not ready and terminating')
      expect(conditions(web, 'a', { metadata: leaving })).toEqual({ ready: false, serving: false, terminating: true })
    },
  )

  labTest(
    'is always ready for a Service with publishNotReadyAddresses',
    {
      scenario: 'A Service has publishNotReadyAddresses. One pod is not ready, one is terminating.',
      rule: 'Only ready changes. serving and terminating still show the state of the pod.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () => {
      const eager = service('eager', { ...web.spec, publishNotReadyAddresses: true })
      noteInput('a pod that is not ready')
      expect(conditions(eager, 'a', {})).toEqual({ ready: true, serving: false, terminating: false })
      noteInput('a pod that is not ready and terminating')
      expect(conditions(eager, 'a', { metadata: leaving })).toEqual({ ready: true, serving: false, terminating: true })
      const strict = service('strict', { ...web.spec, publishNotReadyAddresses: false })
      noteRule('publishNotReadyAddresses: false is the same as without this field.')
      noteInput('a pod that is ready')
      expect(conditions(strict, 'a', { readyFor: 60 })?.ready).toBe(true)
      noteInput('a pod that is not ready')
      expect(conditions(strict, 'a', {})?.ready).toBe(false)
    },
  )
})

describe('packSlices', () => {
  labTest(
    'creates slices of at most 100 endpoints',
    {
      scenario: 'There are 250 endpoints and no slice yet.',
      rule: 'Three slices are needed, with 100, 100 and 50 endpoints.',
      source: 'kubernetes --max-endpoints-per-slice',
    },
    () => {
      expect(MOST_PER_SLICE).toBe(100)
      const plan = packSlices([{ ports, endpoints: range(0, 250) }], [])
      expect(words(plan)).toEqual(['create with 100', 'create with 100', 'create with 50'])
    },
  )

  labTest(
    'changes only the slices that must change',
    {
      scenario:
        'There are three slices. An endpoint in the second one is no longer ready, and there is one new endpoint.',
      rule: 'Endpoints stay in their slices. The new one goes into the slice with the most endpoints that still has room. Other slices are not updated.',
      source: 'kubernetes endpointslice/reconciler.go: reconcileByPortMapping',
    },
    () => {
      const existing = [slice('full', range(0, 100)), slice('most', range(100, 190)), slice('few', range(190, 200))]
      const endpoints = [...range(0, 105), endpoint('105', false), ...range(106, 201)]
      const plan = packSlices([{ ports, endpoints }], existing)
      expect(words(plan)).toEqual(['update most to 91'])
      noteRule('An endpoint that stays is written as the group describes it now, and not as its slice had it.')
      noteInput('the endpoint 105 is ready in its slice, and not ready in the group')
      const written = plan.update[0]?.content.endpoints.find(({ targetRef }) => targetRef?.name === '105')
      expect(written?.conditions, 'its conditions in the update').toMatchObject({ ready: false })
      noteRule('A slice whose endpoints have not changed is not in the plan, in whatever order the group lists them.')
      noteInput('the same 200 endpoints, in reverse order')
      expect(words(packSlices([{ ports, endpoints: range(0, 200).reverse() }], existing))).toEqual([])
      noteRule('The server returns fields in any order, so equal endpoints can have different JSON texts.')
      noteInput('one unchanged endpoint, whose targetRef has its fields in another order in the slice')
      const reordered = { ...endpoint('0'), targetRef: { uid: 'uid-0', name: '0', namespace: 'default', kind: 'Pod' } }
      expect(words(packSlices([{ ports, endpoints: range(0, 1) }], [slice('one', [reordered])]))).toEqual([])
      const flipped = [endpoint('0', false), ...range(1, 200)]
      noteRule('An endpoint is written as the group describes it now, even if no endpoint comes or goes.')
      noteInput('the same 200 endpoints, but one in the slice full is not ready')
      expect(words(packSlices([{ ports, endpoints: flipped }], existing))).toEqual(['update full to 100'])
      const moved = [...range(0, 199), { ...endpoint('199'), addresses: ['10.0.9.9'] }]
      noteRule('Two endpoints are the same if they have the same targetRef.uid. So this one stays in its slice.')
      noteInput('the same 200 endpoints, but one in the slice few has another address')
      expect(words(packSlices([{ ports, endpoints: moved }], existing))).toEqual(['update few to 10'])
      const reborn = [...range(0, 199), { ...endpoint('199'), targetRef: { ...endpoint('199').targetRef, uid: 'new' } }]
      noteRule('An endpoint with another targetRef.uid is a new one, even with the same name and address.')
      noteInput('one pod of the slice few was replaced by one with the same name')
      expect(words(packSlices([{ ports, endpoints: reborn }], existing))).toBeOneOf([
        ['update few to 9', 'update most to 91'],
        ['update few to 10'],
      ])
    },
  )

  labTest(
    'fills the fullest slices first',
    {
      scenario: 'The slice few has 10 endpoints, and the slice most has 90. New endpoints come.',
      rule: 'A new endpoint goes into the slice that has the most endpoints but still has room. Only if none has room is a slice created. The plan of Kubernetes, with fewer writes, is right, too.',
      source: 'kubernetes endpointslice/utils.go: getSliceToFill',
    },
    () => {
      const existing = [slice('few', range(0, 10)), slice('most', range(10, 100))]
      const planFor = (endpoints: Endpoint[]) => words(packSlices([{ ports, endpoints }], existing))
      noteInput('1 new endpoint')
      expect(planFor(range(0, 101))).toEqual(['update most to 91'])
      noteInput('15 new endpoints')
      expect(planFor(range(0, 115))).toBeOneOf([['update few to 15', 'update most to 100'], ['update few to 25']])
      noteInput('105 new endpoints')
      expect(planFor(range(0, 205))).toBeOneOf([
        ['create with 5', 'update few to 100', 'update most to 100'],
        ['create with 100', 'update most to 95'],
      ])
      noteInput('1 new endpoint, and 85 of the slice most are gone')
      expect(planFor([...range(0, 15), endpoint('new')])).toBeOneOf([
        ['update few to 11', 'update most to 5'],
        ['update most to 6'],
      ])
    },
  )

  labTest(
    'removes endpoints that are gone, and deletes empty slices',
    {
      scenario: 'There are two slices. One endpoint of the first and all endpoints of the second are gone.',
      rule: 'A slice without endpoints is deleted if the group has others.',
      source: 'kubernetes endpointslice/reconciler.go',
    },
    () => {
      const existing = [slice('one', range(0, 5)), slice('two', range(5, 8))]
      expect(words(packSlices([{ ports, endpoints: range(0, 4) }], existing))).toEqual([
        'delete two',
        'update one to 4',
      ])
      noteInput('all endpoints of the first slice are gone')
      expect(words(packSlices([{ ports, endpoints: range(5, 8) }], existing))).toEqual(['delete one'])
    },
  )

  labTest(
    'puts endpoints with different ports into different slices',
    {
      scenario:
        'A slice has two endpoints with port 8080. One of them now has 9090. Another slice has a port that no endpoint has any more.',
      rule: 'A slice has one list of ports for all of its endpoints.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () => {
      const other: EndpointPort[] = [{ name: 'http', protocol: 'TCP', port: 9090 }]
      const unused: EndpointPort[] = [{ name: 'http', protocol: 'TCP', port: 1 }]
      const existing = [slice('one', range(0, 2)), slice('unused', range(7, 8), unused)]
      const groups = [
        { ports, endpoints: range(0, 1) },
        { ports: other, endpoints: range(1, 2) },
      ]
      // The caller passes each plan through `recycle`, so it makes no difference whether packSlices has done that.
      expect(words(recycle(packSlices(groups, existing))), 'the plan after recycle').toEqual([
        'update one to 1',
        'update unused to 1',
      ])
      const planWith = (of: EndpointPort[]) =>
        words(packSlices([{ ports: of, endpoints: range(0, 2) }], [slice('one', range(0, 2))]))
      noteRule('Ports are equal if all their fields are equal, in any order (isDeepStrictEqual).')
      noteInput('the ports of the slice, with their fields in another order')
      expect(planWith([{ port: 8080, protocol: 'TCP', name: 'http' }])).toEqual([])
      noteInput('the number of the port of the slice, but the protocol UDP')
      const udp = [{ name: 'http', protocol: 'UDP', port: 8080 }]
      const before = [slice('one', range(0, 2))]
      const after = carriedOut(packSlices([{ ports: udp, endpoints: range(0, 2) }], before), before)
      expect(
        after.map((one) => one.ports),
        'the ports of each slice afterwards',
      ).toEqual([udp])
    },
  )

  labTest(
    'writes a change of any field',
    {
      scenario: 'One slice has one endpoint. Now this endpoint or its ports have changed, but not its address.',
      rule: 'Afterwards, the slice has the ports of the group, and the endpoint has the content that the group gives it.',
      source: 'kubernetes endpointslice/util/controller_utils.go: EndpointsEqualBeyondHash',
    },
    () => {
      const before = [slice('one', range(0, 1))]
      const expectWritten = (group: PortGroup) =>
        expect(carriedOut(packSlices([group], before), before)).toMatchObject([group])
      for (const change of [{ zone: 'a' }, { hints: { forZones: [{ name: 'a' }] } }, { hostname: 'db-0' }]) {
        noteInput({ 'new in the endpoint': change })
        expectWritten({ ports, endpoints: [{ ...endpoint('0'), ...change }] })
      }
      for (const changed of [
        [{ ...ports[0], name: 'web' }],
        [{ ...ports[0], appProtocol: 'http' }],
        [...ports, { name: 'admin', protocol: 'TCP', port: 9000 }],
      ]) {
        noteInput({ 'the ports of the group': changed })
        expectWritten({ ports: changed, endpoints: range(0, 1) })
      }
    },
  )

  labTest(
    'leaves no endpoint in two slices',
    {
      scenario: 'The controller was killed between two writes. Now the endpoints 3 and 4 are in two slices.',
      rule: 'Each endpoint is in exactly one slice. Otherwise one of the two copies will never be updated.',
      source: 'kubernetes endpointslice/reconciler.go: reconcileByPortMapping',
    },
    () => {
      const existing = [slice('one', range(0, 5)), slice('two', range(3, 8))]
      const plan = packSlices([{ ports, endpoints: range(0, 8) }], existing)
      const held = carriedOut(plan, existing)
      const names = held.flatMap(({ endpoints }) => endpoints.map(({ targetRef }) => targetRef?.name))
      expect(names.sort()).toEqual(['0', '1', '2', '3', '4', '5', '6', '7'])
    },
  )

  labTest(
    'keeps one empty slice if there are no endpoints',
    {
      scenario: 'A group has no endpoints.',
      rule: 'Exactly one empty slice stays or is created. It says "this Service has no endpoints".',
      source: 'kubernetes endpointslice/reconciler.go: placeholder slice',
    },
    () => {
      const none = [{ ports, endpoints: [] }]
      const left = (...existing: Stored<EndpointSlice>[]) => carriedOut(packSlices(none, existing), existing)
      noteInput('no slice')
      expect(left()).toMatchObject([{ ports, endpoints: [] }])
      noteInput('one empty slice')
      expect(words(packSlices(none, [slice('one', [])]))).toEqual([])
      noteInput('two empty slices')
      expect(words(packSlices(none, [slice('one', []), slice('two', [])]))).toEqual([expect.stringMatching(/^delete /)])
      noteInput('two slices that still have endpoints')
      expect(left(slice('one', range(0, 1)), slice('two', range(1, 2)))).toMatchObject([{ ports, endpoints: [] }])
    },
  )

  labTest(
    'gives the right slices from any beginning, and then an empty plan',
    {
      scenario: 'Endpoints, groups and slices are random. The plan is carried out, and then a second plan is made.',
      rule: 'Each endpoint is in exactly one slice, no slice has more than 100, and the second plan is empty.',
      source: 'the guarantee of EndpointSlices, KEP-752',
    },
    ({ seed }) => {
      for (const round of seeds(60)) {
        seed(round)
        const random = createRandom(round)
        const port = (number: number): EndpointPort[] => [{ name: 'http', protocol: 'TCP', port: number }]
        const some = (most: number) => range(0, 260).filter(() => random.below(260) < most)
        let slices = [
          slice('a', some(90).slice(0, 100), port(1)),
          slice('b', some(60).slice(0, 100), port(2)),
          slice('c', [], port(1)),
        ]
        const taken = new Set(slices[0]!.endpoints.map(({ targetRef }) => targetRef?.uid))
        slices[1] = slice(
          'b',
          slices[1]!.endpoints.filter(({ targetRef }) => !taken.has(targetRef?.uid)),
          port(2),
        )
        const wanted = some(200)
        const groups = [1, 2].map((number) => ({
          ports: port(number),
          endpoints: wanted.filter((_, index) => index % 2 === number - 1),
        }))
        slices = carriedOut(packSlices(groups, slices), slices)
        const held = slices.flatMap((one) =>
          one.endpoints.map(({ targetRef }) => `${one.ports?.[0]?.port} ${targetRef?.uid}`),
        )
        expect(held.toSorted()).toEqual(
          groups
            .flatMap((group) => group.endpoints.map(({ targetRef }) => `${group.ports[0]?.port} ${targetRef?.uid}`))
            .toSorted(),
        )
        expect(Math.max(...slices.map(({ endpoints }) => endpoints.length))).toBeLessThanOrEqual(100)
        expect(words(packSlices(groups, slices))).toEqual([])
      }
    },
  )
})

describe('an Endpoints object', () => {
  labTest(
    'separates ready addresses from others, and leaves out terminating pods',
    {
      scenario: 'One pod is terminating, two are ready, and two are not ready.',
      rule: 'Ready pods are in addresses, others in notReadyAddresses, and terminating ones in neither.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () => {
      const terminating = pod('e', { ip: '10.0.0.5', readyFor: 60, metadata: leaving })
      const notReady = [pod('c', { ip: '10.0.0.4' }), pod('d', { ip: '10.0.0.3' })]
      const ready = [
        pod('a', { ip: '10.0.0.2', readyFor: 60, node: 'n1' }),
        pod('b', { ip: '10.0.0.1', readyFor: 60, node: 'n1' }),
      ]
      const subsets = endpointSubsets(web, [terminating, ...ready, ...notReady])
      const ips = subsets.map(({ addresses = [], notReadyAddresses = [] }) => ({
        addresses: addresses.map(({ ip }) => ip),
        notReadyAddresses: notReadyAddresses.map(({ ip }) => ip),
      }))
      const sorted = [{ addresses: ['10.0.0.1', '10.0.0.2'], notReadyAddresses: ['10.0.0.3', '10.0.0.4'] }]
      expect(
        ips.map((lists) => ({
          addresses: lists.addresses.toSorted(),
          notReadyAddresses: lists.notReadyAddresses.toSorted(),
        })),
      ).toEqual(sorted)
      noteRule('Both lists of addresses are sorted by ip.')
      expect(ips).toEqual(sorted)
      noteRule('An address has the ip, the nodeName and a targetRef, as an endpoint has. A subset has its ports.')
      expect(subsets[0]?.addresses?.[0]).toMatchObject({
        ip: '10.0.0.1',
        nodeName: 'n1',
        targetRef: { kind: 'Pod', namespace: 'default', name: 'b', uid: 'uid-b' },
      })
      expect(subsets[0]?.ports).toEqual([{ name: 'http', port: 8080, protocol: 'TCP' }])
      noteRule('The ports of a subset are those of endpointPorts, with all their fields.')
      noteInput('a port with the appProtocol http')
      const speaksHttp = service('web', { ports: [{ name: 'http', port: 80, appProtocol: 'http' }] })
      expect(endpointSubsets(speaksHttp, ready)[0]?.ports).toMatchObject([{ port: 80, appProtocol: 'http' }])
      noteRule('Empty lists are left out, and so is a subset without any address.')
      noteInput('only pods that are not ready')
      expect(endpointSubsets(web, notReady)[0]?.addresses).toBeUndefined()
      noteInput('only ready pods')
      expect(endpointSubsets(web, ready)[0]?.notReadyAddresses).toBeUndefined()
      noteInput('only a terminating pod')
      expect(endpointSubsets(web, [terminating])).toEqual([])
      noteRule('A pod that is not ready is in notReadyAddresses.')
      noteInput('one pod that is not ready')
      expect(endpointSubsets(web, notReady.slice(1))).toMatchObject([{ notReadyAddresses: [{ ip: '10.0.0.3' }] }])
    },
  )

  labTest(
    'has a subset for each set of ports',
    {
      scenario:
        'targetPort is "http". One pod has this name for 9090, another one for 7070, and a third one does not have it.',
      rule: 'All addresses of a subset have the same ports. A pod without the port is left out.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () => {
      const of = service('web', { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 'http' }] })
      const pods = [
        pod('c', { ip: '10.0.0.3', readyFor: 60 }),
        pod('a', { ip: '10.0.0.1', readyFor: 60, ...named('http', 9090) }),
        pod('b', { ip: '10.0.0.2', readyFor: 60, ...named('http', 7070) }),
      ]
      const targets = (subsets: EndpointSubset[]) =>
        subsets.map(({ addresses, ports }) => `${addresses?.map(({ ip }) => ip)} at ${ports?.map(({ port }) => port)}`)
      const subsets = endpointSubsets(of, pods)
      expectSameItems(targets(subsets), ['10.0.0.2 at 7070', '10.0.0.1 at 9090'])
      noteRule('Subsets are sorted by the JSON of their ports.')
      expect(targets(subsets)).toEqual(['10.0.0.2 at 7070', '10.0.0.1 at 9090'])
      noteRule('The name of a port is left out if it is "".')
      expect(subsets[0]?.ports).toEqual([{ port: 7070, protocol: 'TCP' }])
      noteRule('A subset has all ports that its pods have. A pod that has only some ports of the Service stays in.')
      noteInput('the same pods, and the Service has a second port, 9000')
      const two = service('web', {
        ...of.spec,
        ports: [
          { name: 'admin', port: 9000 },
          { name: 'http', port: 80, targetPort: 'http' },
        ],
      })
      expectSameItems(targets(endpointSubsets(two, pods)), [
        '10.0.0.3 at 9000',
        '10.0.0.2 at 9000,7070',
        '10.0.0.1 at 9000,9090',
      ])
    },
  )

  labTest(
    'has addresses without ports for a Service without ports',
    {
      scenario: 'A headless Service (clusterIP: None) has a selector, but no ports. It has one ready pod.',
      rule: 'Such a Service only gives its pods a name in DNS. A pod is left out only if the Service has ports and the pod has none of them.',
      source: 'kubernetes endpoints_controller.go: syncService ("Allow headless service not to have ports")',
    },
    () => {
      const headless = service('db', { selector: { app: 'web' }, clusterIP: 'None' })
      const subsets = endpointSubsets(headless, [pod('a', { ip: '10.0.0.1', readyFor: 60 })])
      expect(subsets).toMatchObject([{ addresses: [{ ip: '10.0.0.1' }] }])
      noteRule('Empty lists are left out: such a subset has no ports.')
      expect(subsets[0]?.ports).toBeUndefined()
    },
  )

  labTest(
    'has all pods in addresses for a Service with publishNotReadyAddresses',
    {
      scenario: 'One pod is not ready, and one is terminating.',
      rule: 'With publishNotReadyAddresses, all pods are in addresses, also terminating ones.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () => {
      const eager = service('eager', { ...web.spec, publishNotReadyAddresses: true })
      const [subset] = endpointSubsets(eager, [
        pod('a', { ip: '10.0.0.1' }),
        pod('b', { ip: '10.0.0.2', metadata: leaving }),
      ])
      expect(subset?.addresses).toHaveLength(2)
      noteRule('Empty lists are left out.')
      expect(subset?.notReadyAddresses).toBeUndefined()
    },
  )
})

describe('one reconcile of a Service', () => {
  const behind = [
    pod('a', { ip: '10.0.0.1', readyFor: 60 }),
    pod('finished', { ip: '10.0.0.2', phase: 'Succeeded' }),
    pod('no-address', { readyFor: 60 }),
    pod('other', { ip: '10.0.0.3', readyFor: 60, metadata: { labels: { app: 'api' } } }),
  ]

  labTest(
    'creates a slice that belongs to the Service',
    {
      scenario: 'Of four pods, one can get traffic, one is finished, one has no address, and one has another label.',
      rule: 'The Service is the controller of the slice. Two labels of the slice name the Service and the controller that manages it.',
      source: 'kubernetes staging/src/k8s.io/endpointslice/reconciler.go',
    },
    () => {
      const { actions } = reconcileEndpointSlices({ service: web, pods: behind, slices: [] })
      expect(actions).toMatchObject([
        {
          do: 'create',
          object: {
            metadata: {
              generateName: 'web-',
              labels: {
                'kubernetes.io/service-name': 'web',
                'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
              },
              ownerReferences: [{ kind: 'Service', uid: 'uid-web', controller: true }],
            },
            addressType: 'IPv4',
            endpoints: [{ addresses: ['10.0.0.1'] }],
          },
        },
      ])
    },
  )

  labTest(
    'does nothing for a Service without selector',
    {
      scenario: 'One Service has no selector, one has an empty selector, and one has the type ExternalName.',
      rule: 'Somebody else writes the endpoints of such a Service. For the Service `kubernetes`, the API server does.',
      source: 'kubernetes pkg/controller/endpointslicemirroring/reconciler.go',
    },
    () => {
      const specs: Service['spec'][] = [
        { ports: [{ port: 443 }] },
        { selector: {} },
        { selector: { app: 'web' }, type: 'ExternalName' },
      ]
      for (const spec of specs) {
        noteInput({ spec })
        const of = service('kubernetes', spec)
        expect(reconcileEndpointSlices({ service: of, pods: behind, slices: [] }).actions).toEqual([])
        expect(reconcileEndpoints({ service: of, pods: behind, endpoints: undefined }).actions).toEqual([])
      }
    },
  )

  labTest(
    'writes nothing if nothing has to change',
    {
      scenario: 'The slice and the Endpoints object already have the right content.',
      rule: 'In a stable cluster, controllers write nothing.',
      source: 'kube-controller-manager 1.32: no writes after a restart if nothing changed',
    },
    () => {
      const [create] = reconcileEndpointSlices({ service: web, pods: behind, slices: [] }).actions
      const object = (create?.do === 'create' ? create.object : {}) as EndpointSlice
      const made = {
        ...object,
        metadata: { ...object.metadata, name: 'web-x', uid: 'u', resourceVersion: '1', creationTimestamp: ago(1) },
      }
      expect(reconcileEndpointSlices({ service: web, pods: behind, slices: [made] }).actions).toEqual([])
      const [write] = reconcileEndpoints({ service: web, pods: behind, endpoints: undefined }).actions
      const endpoints = (write?.do === 'create' ? write.object : {}) as Stored<Endpoints>
      expect(reconcileEndpoints({ service: web, pods: behind, endpoints }).actions).toEqual([])
    },
  )
})
