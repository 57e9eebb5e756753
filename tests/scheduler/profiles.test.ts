/** The complete scheduler with two profiles: each pod gets the plugins of the profile in its `schedulerName`. */
import { beforeEach, expect, it } from 'vitest'
import type { Event, Pod, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createProfile, DEFAULT_PROFILE } from '#scheduler/given/configuration/profile.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { addNode, createPartialCluster } from '../partial-cluster.ts'

let cluster: SimulatedCluster

beforeEach(async () => {
  const careless = createProfile('careless', {
    filter: { disabled: [{ name: 'TaintToleration' }] },
    postFilter: { disabled: [{ name: '*' }] },
  })
  const profiles = [DEFAULT_PROFILE, careless]
  cluster = await createPartialCluster({ 'kube-scheduler': (context) => startScheduler({ ...context, profiles }) })
  await addNode(cluster, {
    metadata: { name: 'n1' },
    spec: { taints: [{ key: 'dedicated', value: 'db', effect: 'NoSchedule' }] },
    status: { allocatable: { cpu: '4', pods: '10' } },
  })
})

/** Resolves with the pod as it is after the scheduler's first attempt. */
async function schedule(name: string, spec: Partial<PodSpec>, cpu = '1'): Promise<Pod> {
  await cluster.client.create<Pod>(resources.pods, {
    metadata: { name, namespace: 'default' },
    spec: { ...spec, containers: [{ name: 'c', image: 'img', resources: { requests: { cpu } } }] },
  })
  await cluster.run(500)
  return cluster.get<Pod>(resources.pods, name)!
}
const refusalOf = ({ status }: Pod) => status?.conditions?.[0]?.message

it('a pod gets the filters, preemption and events of its profile; other pods are left alone', async () => {
  await schedule('stranger', { schedulerName: 'another-scheduler' })
  expect(refusalOf(await schedule('careful', {}))).toMatch(/untolerated taint.*\. preemption: /)
  expect(await schedule('careless', { schedulerName: 'careless' })).toHaveProperty('spec.nodeName', 'n1')
  expect(refusalOf(await schedule('large', { schedulerName: 'careless' }, '8'))).toBe(
    '0/1 nodes are available: 1 Insufficient cpu.',
  )

  const events = await cluster.client.list<Event>(resources.events)
  const reporters = events.items.map(
    ({ regarding, reportingController }) => `${regarding?.name}: ${reportingController}`,
  )
  expect([...new Set(reporters)].sort()).toEqual([
    'careful: default-scheduler',
    'careless: careless',
    'large: careless',
  ])
  expect(cluster.get(resources.pods, 'stranger')).not.toHaveProperty('spec.nodeName')
})

it('a pod that claims devices waits, and its condition names the field and the generation', async () => {
  const resourceClaims = [{ name: 'gpu', resourceClaimName: 'gpu' }]
  const { spec, status, metadata } = await schedule('trainer', { schedulerName: 'careless', resourceClaims })
  expect(spec?.nodeName).toBeUndefined()
  expect(status?.conditions).toMatchObject([{ message: expect.stringContaining('spec.resourceClaims') }])
  expect(status?.conditions?.[0]?.observedGeneration).toBe(metadata?.generation)
})
