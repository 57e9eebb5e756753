/** Our controllers in a simulated cluster reach the outcomes that kube-controller-manager 1.32.3 has in these situations. */
import { beforeEach, expect, it } from 'vitest'
import { startCronJobController } from '#controllers/given/cron-job/controller.ts'
import { daemonTolerations } from '#controllers/given/daemon-set/pods.ts'
import { startDeploymentController } from '#controllers/given/deployment/controller.ts'
import { startGarbageCollector } from '#controllers/given/garbage/controller.ts'
import { startNodeLifecycleController, startTaintEvictionController } from '#controllers/given/nodes/controllers.ts'
import { NOT_READY, UNREACHABLE } from '#controllers/nodes/taints.ts'
import type { CronJob, DaemonSet, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { template } from '../../labs/04-controllers/tests/support/objects.ts'
import { addNode, createPartialCluster, managerOf, read, send } from '../partial-cluster.ts'

const PODS = '/api/v1/namespaces/default/pods'
const HOUR_MS = 3_600_000

let cluster: SimulatedCluster

beforeEach(async () => {
  cluster = await createPartialCluster({
    controllers: managerOf({
      cronjob: startCronJobController,
      deployment: startDeploymentController,
      garbagecollector: startGarbageCollector,
      nodelifecycle: (context) => startNodeLifecycleController(context, { graceMs: HOUR_MS, periodMs: 5_000 }),
      tainteviction: startTaintEvictionController,
    }),
  })
  await cluster.run(1_000)
})

async function createPodOnNode(keys: readonly string[], tolerationSeconds: number): Promise<void> {
  const tolerations = keys.map((key) => ({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds }))
  await send(cluster, 'POST', PODS, {
    metadata: { name: 'web' },
    spec: { ...template().spec, nodeName: 'n1', tolerations },
  })
}

async function isEvictedAfter(seconds: number): Promise<boolean> {
  await cluster.run(seconds * 1000)
  return (await read(cluster, `${PODS}/web`))?.metadata?.deletionTimestamp !== undefined
}

it('evicts a pod in time from a node that changes from not ready to unreachable', async () => {
  const setReady = (name: string, status: string) =>
    send(cluster, 'PATCH', `/api/v1/nodes/${name}/status`, { status: { conditions: [{ type: 'Ready', status }] } })
  for (const name of ['n1', 'n2']) {
    await addNode(cluster, { metadata: { name } })
    await setReady(name, 'True')
  }
  await createPodOnNode([NOT_READY, UNREACHABLE], 45)
  await setReady('n1', 'False')
  await cluster.run(25_000)
  await setReady('n1', 'Unknown')
  expect(await isEvictedAfter(15)).toBe(false)
  expect(await isEvictedAfter(10)).toBe(true)
})

it('gives a new pod its whole toleration on a node with an old taint', async () => {
  const timeAdded = new Date(cluster.clock.now() - HOUR_MS).toISOString().replace(/\.\d+/, '')
  await addNode(cluster, {
    metadata: { name: 'n1' },
    spec: { taints: [{ key: 'repair', effect: 'NoExecute', timeAdded }] },
  })
  await createPodOnNode(['repair'], 30)
  expect(await isEvictedAfter(25)).toBe(false)
  expect(await isEvictedAfter(10)).toBe(true)
})

it('spares the dependents of a collected object that has the finalizer orphan', async () => {
  const maps = '/api/v1/namespaces/default/configmaps'
  const create = async (name: string, more: object = {}) => {
    const { metadata } = await send(cluster, 'POST', maps, { metadata: { name, ...more } })
    return [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid: metadata.uid }]
  }
  const middle = await create('middle', { ownerReferences: await create('top'), finalizers: ['orphan'] })
  await create('leaf', { ownerReferences: middle })
  await cluster.run(2_000)
  await send(cluster, 'DELETE', `${maps}/top`)
  await cluster.run(2_000)
  expect(await read(cluster, `${maps}/middle`)).toBeUndefined()
  expect(await read(cluster, `${maps}/leaf`)).toBeDefined()
})

it('lets the minReadySeconds of a ReplicaSet go back to 0', async () => {
  const deployments = '/apis/apps/v1/namespaces/default/deployments'
  const spec = { minReadySeconds: 300, selector: { matchLabels: template().metadata.labels }, template: template() }
  const waits = () => cluster.list<ReplicaSet>(resources.replicaSets).map((set) => set.spec?.minReadySeconds ?? 0)
  await send(cluster, 'POST', deployments, { metadata: { name: 'web' }, spec })
  await cluster.run(2_000)
  expect(waits()).toEqual([300])
  await send(cluster, 'PATCH', `${deployments}/web`, { spec: { minReadySeconds: 0 } })
  await cluster.run(2_000)
  expect(waits()).toEqual([0])
})

it('counts Jobs without a scheduled time in the history of their CronJob', async () => {
  const batch = '/apis/batch/v1/namespaces/default'
  const spec = { template: { spec: { ...template().spec, restartPolicy: 'Never' } } }
  const { metadata } = await send(cluster, 'POST', `${batch}/cronjobs`, {
    metadata: { name: 'backup' },
    spec: { schedule: '0 0 29 2 *', successfulJobsHistoryLimit: 1, jobTemplate: { spec } },
  })
  const ownerReferences = [
    { apiVersion: 'batch/v1', kind: 'CronJob', name: 'backup', uid: metadata.uid, controller: true },
  ]
  const conditions = ['SuccessCriteriaMet', 'Complete'].map((type) => ({ type, status: 'True' }))
  for (const [index, name] of ['c', 'b', 'a'].entries()) {
    const time = `2026-01-01T00:00:0${index}Z`
    await send(cluster, 'POST', `${batch}/jobs`, { metadata: { name, ownerReferences }, spec })
    await send(cluster, 'PATCH', `${batch}/jobs/${name}/status`, {
      status: { startTime: time, completionTime: time, conditions },
    })
  }
  await cluster.run(2_000)
  expect(cluster.list(resources.jobs).map((job) => job.metadata.name)).toEqual(['a'])
  expect(cluster.get<CronJob>(resources.cronJobs, 'backup')?.status?.lastSuccessfulTime).toBe('2026-01-01T00:00:02Z')
})

it('lets no template shorten a built-in toleration of a daemon pod', () => {
  const forever = { key: UNREACHABLE, operator: 'Exists', effect: 'NoExecute' }
  const daemonSet = { spec: { template: { spec: { tolerations: [{ ...forever, tolerationSeconds: 60 }] } } } }
  expect(daemonTolerations(daemonSet as DaemonSet).filter(({ key }) => key === UNREACHABLE)).toEqual([forever])
})
