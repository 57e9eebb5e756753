/**
 * Endpoints and node ranges in a dual-stack cluster. The right answers are those of kube-controller-manager 1.32.3 to
 * the same objects.
 */
import { expect, it } from 'vitest'
import { mirror } from '#controllers/given/endpoints/mirroring.ts'
import { reconcileEndpointSlices, reconcileEndpoints } from '#controllers/given/endpoints/reconcile.ts'
import { nextPodRange } from '#controllers/given/nodes/ipam.ts'
import type { EndpointSlice, Endpoints, Pod, Service, Stored } from '#kit/api/objects.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

const meta = (name: string, labels = {}) => ({
  name,
  namespace: 'default',
  uid: name,
  resourceVersion: '1',
  creationTimestamp: '',
  labels,
})
const podWith = (name: string, ...ips: string[]): Stored<Pod> => ({
  metadata: meta(name, { app: 'web' }),
  spec: { containers: [] },
  status: {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True' }],
    podIP: ips[0]!,
    podIPs: ips.map((ip) => ({ ip })),
  },
})
const pods = [podWith('p1', '10.244.0.5', 'fd00:10:244::5'), podWith('p2', '10.244.0.6')]
const serviceWith = (...ipFamilies: string[]): Stored<Service> => ({
  metadata: meta('web'),
  spec: { clusterIP: '10.0.0.7', ipFamilies, selector: { app: 'web' }, ports: [{ port: 80 }] },
})

/** "IPv6 fd00:10:244::5" for each slice that is created. */
function created(actions: readonly Action[]): string[] {
  return actions.flatMap((action) => {
    if (action.do !== 'create') return []
    const { addressType, endpoints } = action.object as unknown as EndpointSlice
    return [[addressType, ...endpoints.flatMap(({ addresses }) => addresses)].join(' ')]
  })
}

it('a Service has slices for each of its families, with the pods that have an address there', () => {
  const slicesFor = (...families: string[]) =>
    created(reconcileEndpointSlices({ service: serviceWith(...families), pods, slices: [] }).actions)
  expect(slicesFor('IPv6')).toEqual(['IPv6 fd00:10:244::5'])
  const inAnyOrder = expect.toBeOneOf(['IPv4 10.244.0.5 10.244.0.6', 'IPv4 10.244.0.6 10.244.0.5'])
  expect(slicesFor('IPv4', 'IPv6')).toEqual([inAnyOrder, 'IPv6 fd00:10:244::5'])
  onlyForOurSolution(4, 'an order of the endpoints in a slice')
  expect(slicesFor('IPv4', 'IPv6')).toEqual(['IPv4 10.244.0.5 10.244.0.6', 'IPv6 fd00:10:244::5'])
})

it('slices of a family that the Service has given up are deleted', () => {
  const [, six] = reconcileEndpointSlices({ service: serviceWith('IPv4', 'IPv6'), pods, slices: [] }).actions
  const slice = { ...(six as { object: object }).object, metadata: meta('web-6') } as Stored<EndpointSlice>
  const { actions } = reconcileEndpointSlices({ service: serviceWith('IPv4'), pods: [], slices: [slice] })
  expect(actions).toContainEqual({ do: 'delete', resource: 'endpointSlices', namespace: 'default', name: 'web-6' })
})

it('the Endpoints object has only addresses of the first family', () => {
  const subsetsFor = (...families: string[]) => {
    const [action] = reconcileEndpoints({ service: serviceWith(...families), pods, endpoints: undefined }).actions
    const { subsets = [] } = (action as unknown as { object: Endpoints }).object
    return subsets.flatMap(({ addresses = [] }) => addresses.map(({ ip }) => ip))
  }
  expect(subsetsFor('IPv4', 'IPv6')).toEqual(['10.244.0.5', '10.244.0.6'])
  expect(subsetsFor('IPv6', 'IPv4')).toEqual(['fd00:10:244::5'])
})

it('Endpoints that a user wrote are mirrored into a slice for each family', () => {
  const subsets = [{ addresses: [{ ip: '192.0.2.5' }, { ip: 'fd00:9::5' }], ports: [{ port: 80 }] }]
  expect(created(mirror({ metadata: meta('db'), subsets }, []))).toEqual(['IPv4 192.0.2.5', 'IPv6 fd00:9::5'])
})

it('ranges of IPv6 are given out as those of IPv4', () => {
  const ranges = { clusterCidr: 'fd00:10:244::/56', maskSize: 64 }
  expect(nextPodRange(ranges, [])).toBe('fd00:10:244::/64')
  expect(nextPodRange(ranges, ['10.244.0.0/24', 'fd00:10:244::b', 'fd00:10:244:1::/64'])).toBe('fd00:10:244:2::/64')
  expect(nextPodRange(ranges, ['fd00:10::/32'])).toBeUndefined()
})
