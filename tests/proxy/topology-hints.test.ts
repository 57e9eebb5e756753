/** `trafficDistribution`: from the Service over the controller's hints to the rules of a node. */
import { expect, it } from 'vitest'
import { reconcileEndpointSlices } from '#controllers/given/endpoints/reconcile.ts'
import type { EndpointSlice, Pod, Service, Stored } from '#kit/api/objects.ts'
import { endpointsByServicePort } from '#proxy/endpoints.ts'
import { endpointChain, serviceChain } from '#proxy/given/chain-names.ts'
import { rulesPerService } from '#proxy/given/rules.ts'
import { preferredEndpoints } from '#proxy/given/topology.ts'
import { servicePortsOf } from '#proxy/service-ports.ts'

const zones = new Map([
  ['node-1', 'a'],
  ['node-2', 'b'],
  ['node-4', 'a'],
])
const pod = (ip: string, nodeName: string, isReady = true): Stored<Pod> =>
  ({
    metadata: { namespace: 'default', name: ip, uid: ip, labels: { app: 'web' } },
    spec: { nodeName, containers: [] },
    status: { phase: 'Running', podIP: ip, conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }] },
  }) as unknown as Stored<Pod>

/** To which endpoints node-1 sends connections, if it is in this zone. */
function endpointsIn(zone: string | undefined, pods: readonly Stored<Pod>[], trafficDistribution?: string): string[] {
  const spec = { clusterIP: '10.96.5.1', selector: { app: 'web' }, ports: [{ port: 80 }], trafficDistribution }
  const service = { metadata: { namespace: 'default', name: 'web', uid: 'w' }, spec } as unknown as Stored<Service>
  const slices = reconcileEndpointSlices({ service, pods, slices: [], zones }).actions.map(
    (action) => (action as unknown as { object: EndpointSlice }).object,
  )
  const ports = servicePortsOf(service)
  const fail = (_: unknown, error: unknown) => {
    throw error
  }
  const config = { clusterCidr: '10.244.0.0/16' }
  const endpoints = endpointsByServicePort(slices, 'node-1')
  const [made] = rulesPerService(ports, endpoints, config, fail, preferredEndpoints(slices, 'node-1', zone))
  const chosen = made?.rules.nat?.[serviceChain('SVC', ports[0]!)]?.join('\n') ?? ''
  const all = endpoints[ports[0]!.name] ?? []
  return all.filter((endpoint) => chosen.includes(endpointChain(ports[0]!, endpoint))).map(({ ip }) => ip)
}

it('keeps traffic in its zone, if the Service wants that and the zone has ready endpoints', () => {
  const both = [pod('10.244.1.5', 'node-1'), pod('10.244.2.7', 'node-2')]
  expect(endpointsIn('a', both, 'PreferClose')).toEqual(['10.244.1.5'])
  expect(endpointsIn('b', both, 'PreferClose')).toEqual(['10.244.2.7'])
  expect(endpointsIn('a', both)).toHaveLength(2)
})

it('sends traffic everywhere if somebody would be left without endpoints', () => {
  const both = [pod('10.244.1.5', 'node-1'), pod('10.244.2.7', 'node-2')]
  expect(endpointsIn('c', both, 'PreferClose'), 'a zone without endpoints').toHaveLength(2)
  expect(endpointsIn(undefined, both, 'PreferClose'), 'a node without a zone').toHaveLength(2)
  expect(endpointsIn('a', [...both, pod('10.244.3.9', 'node-3')], 'PreferClose'), 'a pod without a zone').toHaveLength(
    3,
  )
  expect(endpointsIn('a', [pod('10.244.1.5', 'node-1', false), both[1]!], 'PreferClose')).toEqual(['10.244.2.7'])
})

it('takes PreferSameZone for PreferClose', () => {
  const pods = [pod('10.244.1.5', 'node-1'), pod('10.244.2.7', 'node-2'), pod('10.244.4.2', 'node-4')]
  expect(endpointsIn('a', pods, 'PreferSameZone')).toEqual(['10.244.1.5', '10.244.4.2'])
})

it('with PreferSameNode, chooses the ready endpoints of the node, then those of its zone, then all', () => {
  const here = pod('10.244.1.5', 'node-1')
  const far = pod('10.244.2.7', 'node-2')
  const inZone = pod('10.244.4.2', 'node-4')
  const unready = pod('10.244.1.5', 'node-1', false)
  expect(endpointsIn('a', [here, far, inZone], 'PreferSameNode')).toEqual(['10.244.1.5'])
  expect(endpointsIn(undefined, [here, far], 'PreferSameNode'), 'a node without a zone').toEqual(['10.244.1.5'])
  expect(endpointsIn('a', [unready, far, inZone], 'PreferSameNode')).toEqual(['10.244.4.2'])
  expect(endpointsIn('c', [far, inZone], 'PreferSameNode')).toHaveLength(2)
})
