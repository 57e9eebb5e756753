/** A pod with a hostname in the subdomain of a Service has a DNS name there (kubernetes endpointslice/utils.go: podToEndpoint). */
import { expect, it } from 'vitest'
import { reconcileEndpointSlices, reconcileEndpoints } from '#controllers/given/endpoints/reconcile.ts'
import type { Endpoints, Pod, Service, Stored } from '#kit/api/objects.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'

const db = {
  metadata: { namespace: 'default', name: 'db', uid: 's' },
  spec: { clusterIP: 'None', selector: { app: 'db' } },
} as unknown as Stored<Service>

const pod = (name: string, ip: string, subdomain?: string): Stored<Pod> =>
  ({
    metadata: { namespace: 'default', name, uid: name, labels: { app: 'db' } },
    spec: { hostname: name, containers: [], ...(subdomain && { subdomain }) },
    status: { phase: 'Running', podIP: ip, conditions: [{ type: 'Ready', status: 'True' }] },
  }) as unknown as Stored<Pod>

it('is in EndpointSlices and Endpoints, if the subdomain is this Service', () => {
  const pods = [pod('db-0', '10.244.1.2', 'db'), pod('other', '10.244.1.3', 'web'), pod('alone', '10.244.1.4')]
  const [slice] = reconcileEndpointSlices({ service: db, pods, slices: [] }).actions
  expect(slice).toHaveProperty(
    'object.endpoints',
    expect.arrayContaining([expect.objectContaining({ hostname: 'db-0' })]),
  )
  const [created] = reconcileEndpoints({ service: db, pods, endpoints: undefined }).actions
  const { object } = created as unknown as { object: Stored<Endpoints> }
  expect(object.subsets?.[0]?.addresses?.map(({ hostname }) => hostname)).toEqual(['db-0', undefined, undefined])
  expect(reconcileEndpoints({ service: db, pods, endpoints: object }).actions).toEqual([])
  onlyForOurSolution(4, 'an order of the endpoints in a slice')
  expect(slice).toMatchObject({ object: { endpoints: [{ hostname: 'db-0' }, {}, {}] } })
})
