/** Given code understands every result that the tests of a step accept, and not only those of our solution. */
import { expect, it, vi } from 'vitest'
import { reconcileGarbage } from '#controllers/garbage/collect.ts'
import { reconcileCronJob, SCHEDULED } from '#controllers/given/cron-job/reconcile.ts'
import { startGarbageCollector } from '#controllers/given/garbage/controller.ts'
import { reconcileJob } from '#controllers/given/job/reconcile.ts'
import { startNamespaceController } from '#controllers/given/namespaces/controller.ts'
import { startTaintEvictionController } from '#controllers/given/nodes/controllers.ts'
import { reconcileNode } from '#controllers/given/nodes/reconcile.ts'
import { reconcileStatefulSet } from '#controllers/given/stateful-set/reconcile.ts'
import { together } from '#controllers/given/writes.ts'
import { reconcileNamespace } from '#controllers/namespaces/reconcile.ts'
import { UNREACHABLE, wantedTaints } from '#controllers/nodes/taints.ts'
import { podsToDelete } from '#controllers/replicaset/ranking.ts'
import { cronStep } from '#controllers/workloads/cron-job.ts'
import { orderedStep } from '#controllers/workloads/stateful-set.ts'
import type { CronJob, Job, Pod, StatefulSet, Stored } from '#kit/api/objects.ts'
import type { Decision, Write } from '#kit/contracts/controllers.ts'
import {
  ago,
  controlledBy,
  NOW_MS,
  node,
  pod,
  stored,
  template,
} from '../../labs/04-controllers/tests/support/objects.ts'
import { DEFINITIONS, widgetDefinition } from '../apiserver/testing/definitions.ts'
import { addNode, createPartialCluster, managerOf, read, send } from '../partial-cluster.ts'

vi.mock('#controllers/garbage/collect.ts', { spy: true })
vi.mock('#controllers/namespaces/reconcile.ts', { spy: true })
vi.mock('#controllers/nodes/taints.ts', { spy: true })
vi.mock('#controllers/replicaset/ranking.ts', { spy: true })
vi.mock('#controllers/workloads/cron-job.ts', { spy: true })
vi.mock('#controllers/workloads/stateful-set.ts', { spy: true })

/** From now on, the function's decisions are changed on their way to its caller. */
function changeDecisions<World>(decide: (world: World) => Decision, change: (decision: Decision) => Decision): void {
  const spy = vi.mocked(decide)
  const changed = (world: World): Decision => {
    // After a reset, the spy calls the real function.
    spy.mockReset()
    const decision = change(decide(world))
    spy.mockImplementation(changed)
    return decision
  }
  spy.mockImplementation(changed)
}

const allTogether = (decision: Decision): Decision => ({ ...decision, actions: together(decision.actions as Write[]) })

it('writes that are sent together orphan a custom resource, and empty a namespace that waits for one', async () => {
  changeDecisions(reconcileGarbage, allTogether)
  changeDecisions(reconcileNamespace, allTogether)
  const cluster = await createPartialCluster({
    garbage: managerOf({ garbagecollector: startGarbageCollector, namespace: startNamespaceController }),
  })
  const maps = '/api/v1/namespaces/shop/configmaps'
  const widgets = '/apis/example.com/v1/namespaces/shop/widgets'
  await send(cluster, 'POST', `/apis/${DEFINITIONS}`, widgetDefinition())
  await send(cluster, 'POST', '/api/v1/namespaces', { metadata: { name: 'shop' } })
  await cluster.run(2_000)
  await send(cluster, 'POST', maps, { metadata: { name: 'other' } })
  const { metadata } = await send(cluster, 'POST', maps, { metadata: { name: 'owner' } })
  const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: metadata.uid }]
  await send(cluster, 'POST', widgets, { metadata: { name: 'a', ownerReferences, finalizers: ['example.com/held'] } })
  await cluster.run(2_000)

  await send(cluster, 'DELETE', `${maps}/owner`, { propagationPolicy: 'Orphan' })
  await cluster.run(2_000)
  expect(await read(cluster, `${maps}/owner`)).toBeUndefined()
  const widget = await read(cluster, `${widgets}/a`)
  expect([widget?.metadata?.name, widget?.metadata?.deletionTimestamp]).toEqual(['a', undefined])

  await send(cluster, 'DELETE', '/api/v1/namespaces/shop')
  await cluster.run(2_000)
  expect(await read(cluster, `${maps}/other`)).toBeUndefined()
})

it('copies of its taints cause no write to a node that waits for its turn to be evicted', () => {
  const taint = { key: UNREACHABLE, effect: 'NoSchedule' }
  vi.mocked(wantedTaints).mockReturnValueOnce([{ ...taint }, { ...taint, effect: 'NoExecute' }])
  const { actions } = reconcileNode({
    node: node('n1', 'Unknown', { spec: { taints: [taint] } }),
    lease: undefined,
    pods: [],
    heartbeat: undefined,
    noneReady: false,
    mayEvict: () => false,
    nowMs: NOW_MS,
    graceMs: 40_000,
  })
  expect(actions).toEqual([])
})

it('a toleration does not begin again if a taint is written with its fields in another order', async () => {
  const cluster = await createPartialCluster({ taints: managerOf({ eviction: startTaintEvictionController }) })
  await addNode(cluster, { metadata: { name: 'n1' }, spec: { taints: [{ key: 'repair', effect: 'NoExecute' }] } })
  const pods = '/api/v1/namespaces/default/pods'
  const tolerations = [{ key: 'repair', effect: 'NoExecute', tolerationSeconds: 60 }]
  const spec = { ...template().spec, nodeName: 'n1', tolerations }
  await cluster.run(1_000)
  await send(cluster, 'POST', pods, { metadata: { name: 'web' }, spec })
  await cluster.run(50_000)
  const taints = [
    { effect: 'NoExecute', key: 'repair' },
    { effect: 'NoSchedule', key: UNREACHABLE },
  ]
  await send(cluster, 'PATCH', '/api/v1/nodes/n1', { spec: { taints } })
  expect(await read(cluster, `${pods}/web`)).not.toHaveProperty('metadata.deletionTimestamp')
  await cluster.run(15_000)
  expect(await read(cluster, `${pods}/web`)).toHaveProperty('metadata.deletionTimestamp')
})

it('a broken surplus pod of a StatefulSet waits for a lower broken one, even if the step names a copy of it', () => {
  const spec = { replicas: 0, selector: { matchLabels: { app: 'web' } }, template: template() }
  const set = stored('StatefulSet', 'web', { spec }) as unknown as Stored<StatefulSet>
  const metadata = controlledBy(set)
  const highest = pod('web-1', { metadata })
  const deletionsBeside = (lower: Stored<Pod>) => {
    vi.mocked(orderedStep).mockReturnValueOnce({ create: [], delete: [{ ...highest }] })
    const { actions } = reconcileStatefulSet({ set, pods: [lower, highest], claims: [], revisions: [], nowMs: NOW_MS })
    return actions.filter((action) => action.do === 'delete')
  }
  expect(deletionsBeside(pod('web-0', { metadata, readyFor: 60 }))).toMatchObject([{ name: 'web-1' }])
  expect(deletionsBeside(pod('web-0', { metadata }))).toEqual([])
})

it('a replaced Job leaves the status of its CronJob, even if the step names a copy of it', () => {
  const spec = { schedule: '* * * * *', concurrencyPolicy: 'Replace', jobTemplate: {} }
  const cronJob = stored('CronJob', 'backup', { spec }) as Stored<CronJob>
  const job = stored('Job', 'backup-1', {}, { annotations: { [SCHEDULED]: ago(600) } }) as Stored<Job>
  vi.mocked(cronStep).mockReturnValueOnce({ replace: [{ ...job }], create: 'backup-2' })
  const write = reconcileCronJob({ cronJob, jobs: [job], nowMs: NOW_MS }).actions.at(-1)
  expect(write).toMatchObject({ subresource: 'status' })
  expect(write).not.toHaveProperty('object.status.active.0')
})

it('a Job does not count a pod that it deletes as active, even if the ranking has a copy of it', () => {
  const spec = { parallelism: 1, selector: { matchLabels: { app: 'web' } }, template: template() }
  const job = stored('Job', 'work', { spec }) as Stored<Job>
  const pods = ['a', 'b'].map((name) => pod(name, { metadata: controlledBy(job) }))
  vi.mocked(podsToDelete).mockReturnValueOnce([{ ...pods[0]! }])
  const { actions } = reconcileJob({ job, pods, backoffMs: 0, nowMs: NOW_MS })
  expect(actions.find((action) => action.do === 'update')).toMatchObject({ object: { status: { active: 1 } } })
})
