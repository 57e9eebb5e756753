/** Small controllers of objects that belong to the whole cluster. */
import { expect, it } from 'vitest'
import { startClusterRoleAggregation } from '#controllers/given/cluster-roles/aggregation.ts'
import { startNodeLifecycleController } from '#controllers/given/nodes/controllers.ts'
import { nextPodRange, startNodeIpamController } from '#controllers/given/nodes/ipam.ts'
import { reconcileNode } from '#controllers/given/nodes/reconcile.ts'
import { DEFAULT_RATES, EvictionLimiter, evictionRate } from '#controllers/given/nodes/zones.ts'
import type { Starters } from '#controllers/given/run-controllers.ts'
import type { ClusterRole, Node, Stored, Taint } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'

const clusterWith = (starters: Starters) => createPartialCluster({ 'kube-controller-manager': managerOf(starters) })

it('an aggregated ClusterRole has the rules of those that it selects, as long as they exist', async () => {
  const cluster = await clusterWith({ clusterroleaggregation: startClusterRoleAggregation })
  const rulesOf = async (name: string) => {
    await cluster.run(100)
    return cluster.get<ClusterRole>(resources.clusterRoles, name)!.rules ?? []
  }
  const create = (role: ClusterRole) => cluster.client.create(resources.clusterRoles, role)
  const rules = [{ apiGroups: ['shop.io'], resources: ['orders'], verbs: ['get'] }]
  const clusterRoleSelectors = [{ matchLabels: { part: 'yes' } }]
  await create({ metadata: { name: 'whole' }, aggregationRule: { clusterRoleSelectors }, rules: [] })
  await create({ metadata: { name: 'part', labels: { part: 'yes' } }, rules })
  expect(await rulesOf('whole')).toEqual(rules)
  await cluster.client.delete(resources.clusterRoles, { name: 'part' })
  expect(await rulesOf('whole')).toEqual([])
})

it('each node gets a range of its own for its pods, and keeps the one that it has', async () => {
  const cluster = await clusterWith({
    nodeipam: (context) => startNodeIpamController(context, { clusterCidr: '10.8.0.0/16', maskSize: 24 }),
  })
  const create = (name: string, spec = {}) => cluster.client.create(resources.nodes, { metadata: { name }, spec })
  await create('a', { podCIDR: '10.8.1.0/24', podCIDRs: ['10.8.1.0/24'] })
  await Promise.all([create('b'), create('c')])
  await cluster.run(100)
  const ranges = cluster.list<Node>(resources.nodes).map(({ spec }) => spec?.podCIDR)
  expect(ranges.sort()).toEqual(['10.8.0.0/24', '10.8.1.0/24', '10.8.2.0/24'])
})

const nodeOf = (name: string, status: string, zone = ''): Stored<Node> => ({
  metadata: {
    name,
    uid: name,
    resourceVersion: '1',
    creationTimestamp: '2026-01-01T00:00:00Z',
    labels: { 'topology.kubernetes.io/zone': zone },
  },
  status: { conditions: [{ type: 'Ready', status }] },
})
const zoneWith = (failed: number, size: number) =>
  Array.from({ length: size }, (_, i) => nodeOf(`n${i}`, i < failed ? 'Unknown' : 'True'))

it('the more nodes of a zone fail together, the slower their pods are evicted', () => {
  const rateWith = (failed: number, size: number) => {
    const nodes = [...zoneWith(failed, size), nodeOf('elsewhere', 'True', 'b')]
    return evictionRate(nodes[0]!, nodes, DEFAULT_RATES)
  }
  expect(rateWith(2, 3), 'only two').toBe(0.1)
  expect(rateWith(3, 6), 'half of them').toBe(0.1)
  expect(rateWith(3, 5), 'most of a small zone').toBe(0)
  expect(rateWith(28, 50), 'most of a zone at the limit').toBe(0)
  expect(rateWith(29, 51), 'most of a large zone').toBe(0.01)
  expect(rateWith(5, 5), 'all of them').toBe(0.1)
})

it('nodes are evicted one after the other, in each zone', () => {
  const limiter = new EvictionLimiter()
  expect(limiter.take('a', 0.1, 0)).toBe(0)
  expect(limiter.take('b', 0.1, 0)).toBe(0)
  expect(limiter.take('a', 0.1, 4_000)).toBe(6_000)
  expect(limiter.take('a', 0.1, 10_000)).toBe(0)
  expect(limiter.take('a', 0, 11_000), 'partly lost').toBe(Number.POSITIVE_INFINITY)
  expect(limiter.take('a', 0.1, 60_000), 'no longer').toBe(10_000)
  expect(limiter.take('a', 0.1, 70_000)).toBe(0)
})

it('the second of two failed nodes gets NoExecute ten seconds after the first', async () => {
  const cluster = await clusterWith({
    nodelifecycle: (context) => startNodeLifecycleController(context, { graceMs: 600_000, periodMs: 5_000 }),
  })
  for (const { metadata, status } of [nodeOf('a', 'False'), nodeOf('b', 'False'), nodeOf('c', 'True')]) {
    const { name, labels } = metadata
    await cluster.client.create(resources.nodes, { metadata: { name, labels } })
    await cluster.client.patch(resources.nodes, { name, subresource: 'status' }, MERGE, { status })
  }
  const evicted = () =>
    cluster.list<Node>(resources.nodes).filter(({ spec }) => spec?.taints?.some(({ effect }) => effect === 'NoExecute'))
  await cluster.run(9_000)
  expect(evicted()).toHaveLength(1)
  await cluster.run(3_000)
  expect(evicted()).toHaveLength(2)
})

it('a node that waits for its eviction gets no new pods, and one that is evicted stays so', () => {
  const unreachable = { key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' }
  const actionsWith = (taints: Taint[]) => {
    const node = { ...nodeOf('n', 'Unknown'), spec: { taints } }
    const world = { node, lease: undefined, pods: [], heartbeat: undefined, noneReady: false, mayEvict: () => false }
    return reconcileNode({ ...world, nowMs: 0, graceMs: 50_000 }).actions
  }
  const patchWith = (taint: Taint) => ({
    patch: { spec: { taints: expect.arrayContaining([expect.objectContaining(taint)]) } },
  })
  expect(actionsWith([])).toMatchObject([patchWith(unreachable)])
  expect(actionsWith([unreachable])).toEqual([])
  const notReady = { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }
  expect(actionsWith([unreachable, notReady])).toMatchObject([patchWith({ ...unreachable, effect: 'NoExecute' })])
})

it('ranges are of the size that was asked for, inside that of the cluster, until none is left', () => {
  const ranges = { clusterCidr: '192.168.4.0/22', maskSize: 23 }
  expect(nextPodRange(ranges, ['192.168.3.0/24', '192.168.8.0/24'])).toBe('192.168.4.0/23')
  expect(nextPodRange(ranges, ['192.168.5.7/32'])).toBe('192.168.6.0/23')
  expect(nextPodRange(ranges, ['192.168.0.0/16'])).toBeUndefined()
})
