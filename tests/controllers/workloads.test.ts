/** Jobs, DaemonSets and StatefulSets during some minutes of its time, in a simulated cluster. */
import { beforeEach, describe, expect, it } from 'vitest'
import { revisionAnnotations } from '#controllers/deployment/revisions.ts'
import { type AutoscalerWorld, reconcileAutoscaler } from '#controllers/given/autoscaler/reconcile.ts'
import { startCronJobController } from '#controllers/given/cron-job/controller.ts'
import { reconcileCronJob } from '#controllers/given/cron-job/reconcile.ts'
import { startDaemonSetController } from '#controllers/given/daemon-set/controller.ts'
import { startJobController } from '#controllers/given/job/controller.ts'
import { startJobOrphanController } from '#controllers/given/job/orphans.ts'
import { startStatefulSetController } from '#controllers/given/stateful-set/controller.ts'
import { reconcileStatefulSet } from '#controllers/given/stateful-set/reconcile.ts'
import type {
  ApiObject,
  CronJob,
  DaemonSet,
  HorizontalPodAutoscaler,
  Job,
  PersistentVolumeClaim,
  Pod,
  StatefulSet,
  Stored,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ResourceName } from '#kit/contracts/controllers.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { addNode, createPartialCluster, MERGE, managerOf } from '../partial-cluster.ts'
import { standInNodes } from './testing/stand-in-nodes.ts'

const template = (image = 'i:1', restartPolicy = 'Always') => ({
  metadata: { labels: { app: 'a' } },
  spec: { restartPolicy, containers: [{ name: 'c', image }] },
})
const selector = { matchLabels: { app: 'a' } }

let cluster: SimulatedCluster
const namespace = 'default'
const create = (resource: ResourceName, object: ApiObject) =>
  cluster.client.create(resources[resource], object, { namespace })
const remove = (resource: ResourceName, name: string) => cluster.client.delete(resources[resource], { namespace, name })
const pass = (seconds: number) => cluster.run(seconds * 1000)
const get = <T>(resource: ResourceName, name: string) => cluster.get<T>(resources[resource], name)!
const list = <T>(resource: ResourceName) => cluster.list<T>(resources[resource])
const patch = (resource: ResourceName, name: string, body: object) =>
  cluster.client.patch(resources[resource], { namespace, name }, MERGE, body)
const images = () => {
  const pods = list<Pod>('pods')
  return Object.fromEntries(pods.map(({ metadata, spec }) => [metadata?.name, spec?.containers[0]?.image]))
}
const finish = (name: string, phase: string) =>
  cluster.client.patch(resources.pods, { namespace, name, subresource: 'status' }, MERGE, { status: { phase } })

beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-controller-manager': managerOf({
      job: startJobController,
      joborphans: startJobOrphanController,
      cronjob: startCronJobController,
      daemonset: startDaemonSetController,
      statefulset: startStatefulSetController,
    }),
    nodes: standInNodes(),
  })
  for (const name of ['n1', 'n2']) await addNode(cluster, { metadata: { name } })
})

describe('a Job', () => {
  it('succeeds early if its success policy says so, and stops the other pods', async () => {
    const rules = [{ succeededIndexes: '0' }]
    const spec = { completions: 3, parallelism: 3, completionMode: 'Indexed', successPolicy: { rules } }
    await create('jobs', { metadata: { name: 'j' }, spec: { ...spec, template: template('i:1', 'Never') } })
    await pass(2)
    const first = list<Pod>('pods').find(({ metadata }) => metadata?.name?.startsWith('j-0-'))
    await finish(first?.metadata?.name ?? '', 'Succeeded')
    await pass(5)
    const { status } = get<Job>('jobs', 'j')
    expect(status?.conditions?.map(({ type, reason }) => `${type} ${reason}`)).toEqual([
      'SuccessCriteriaMet SuccessPolicy',
      'Complete SuccessPolicy',
    ])
    expect(status?.completedIndexes).toBe('0')
    expect(list('pods')).toHaveLength(1)
  })

  it('has its whole deadline again when it is resumed', async () => {
    const spec = { activeDeadlineSeconds: 20, template: template('i:1', 'Never') }
    const reasons = () => get<Job>('jobs', 'j').status?.conditions?.map(({ reason }) => reason)
    await create('jobs', { metadata: { name: 'j' }, spec })
    await pass(2)
    await patch('jobs', 'j', { spec: { suspend: true } })
    await pass(30)
    expect(get<Job>('jobs', 'j').status).not.toHaveProperty('startTime')
    await patch('jobs', 'j', { spec: { suspend: false } })
    await pass(15)
    expect(reasons()).toEqual(['JobResumed'])
    await pass(10)
    expect(reasons()).toContain('DeadlineExceeded')
  })

  it('does not count an index as completed whose pod it has counted as failed', async () => {
    const kept = { ...template('i:1', 'Never'), metadata: { finalizers: ['example.com/keep'] } }
    await create('jobs', {
      metadata: { name: 'j' },
      spec: { completions: 1, completionMode: 'Indexed', template: kept },
    })
    await pass(2)
    const name = list<Pod>('pods')[0]!.metadata.name
    await cluster.play({ type: 'stop', component: 'nodes' })
    await remove('pods', name)
    await pass(3)
    await finish(name, 'Succeeded')
    await pass(3)
    const { failed, succeeded } = get<Job>('jobs', 'j').status!
    expect({ failed, succeeded }).toEqual({ failed: 1, succeeded: undefined })
  })

  it('removes its finalizer from all pods, so that they can be deleted', async () => {
    await create('jobs', { metadata: { name: 'j' }, spec: { template: template('i:1', 'Never') } })
    await pass(2)
    await cluster.client.delete(resources.jobs, { namespace, name: 'j' }, { propagationPolicy: 'Background' })
    await pass(2)
    const [pod] = list<Pod>('pods')
    await remove('pods', pod?.metadata?.name ?? '')
    await pass(2)
    expect(list('pods')).toEqual([])
  })
})

describe('a Job with a back-off limit per index', () => {
  const job = (spec: object) => ({
    metadata: { name: 'j' },
    spec: {
      completions: 3,
      parallelism: 3,
      completionMode: 'Indexed',
      backoffLimitPerIndex: 1,
      template: template('i:1', 'Never'),
      ...spec,
    },
  })
  /** Ends the running pod of an index. */
  const end = async (index: number, phase: string) => {
    const pods = list<Pod>('pods')
    const isOfIndex = ({ metadata, status }: Pod) =>
      metadata?.name?.startsWith(`j-${index}-`) && status?.phase === 'Running'
    await finish(pods.find(isOfIndex)?.metadata?.name ?? 'no such pod', phase)
  }

  it('retries each index by itself, and says in the end which have failed', async () => {
    await create('jobs', job({}))
    await pass(2)
    await end(1, 'Failed')
    await pass(5)
    expect(list('pods')).toHaveLength(3)
    await pass(8)
    expect(get<Job>('jobs', 'j').status).toMatchObject({ active: 3, failed: 1, failedIndexes: '' })
    await end(1, 'Failed')
    await end(0, 'Succeeded')
    await pass(60)
    expect(get<Job>('jobs', 'j').status).toMatchObject({ active: 1, failed: 2, failedIndexes: '1' })
    await end(2, 'Succeeded')
    await pass(5)
    const { status } = get<Job>('jobs', 'j')
    expect(status).toMatchObject({ completedIndexes: '0,2', failedIndexes: '1', succeeded: 2, failed: 2 })
    expect(status?.conditions?.map(({ type, reason }) => `${type} ${reason}`)).toEqual([
      'FailureTarget FailedIndexes',
      'Failed FailedIndexes',
    ])
  })

  it('ends when more indexes have failed than it allows', async () => {
    await create('jobs', job({ backoffLimitPerIndex: 0, maxFailedIndexes: 0 }))
    await pass(2)
    await end(2, 'Failed')
    await pass(5)
    const { status } = get<Job>('jobs', 'j')
    expect(status?.conditions?.at(-1)).toMatchObject({ type: 'Failed', reason: 'MaxFailedIndexesExceeded' })
    expect(status?.active).toBeUndefined()
  })

  it('is refused if it is not indexed', async () => {
    await expect(create('jobs', job({ completionMode: 'NonIndexed' }))).rejects.toThrow(
      'spec.backoffLimitPerIndex: Invalid value: 1: requires indexed completion mode',
    )
  })
})

it.each([
  ['Failed', 1],
  ['TerminatingOrFailed', 2],
])('a Job with podReplacementPolicy %s has %i pods while one is stopping', async (podReplacementPolicy, count) => {
  const slow = template('i:1', 'Never')
  const metadata = { ...slow.metadata, annotations: { 'sim/term-ms': '20000' } }
  await create('jobs', { metadata: { name: 'j' }, spec: { podReplacementPolicy, template: { ...slow, metadata } } })
  await pass(2)
  const [pod] = list<Pod>('pods')
  await remove('pods', pod?.metadata?.name ?? '')
  await pass(15)
  expect(list('pods')).toHaveLength(count)
  await pass(30)
  expect(get<Job>('jobs', 'j').status?.active).toBe(1)
})

it('an Indexed Job that shrinks keeps the pods of its first indexes', async () => {
  const spec = { completions: 3, parallelism: 3, completionMode: 'Indexed', template: template('i:1', 'Never') }
  await create('jobs', { metadata: { name: 'j' }, spec })
  await pass(2)
  await patch('jobs', 'j', { spec: { completions: 1, parallelism: 1 } })
  await pass(5)
  expect(list<Pod>('pods').map(({ metadata }) => metadata?.name?.slice(0, 4))).toEqual(['j-0-'])
})

it('a Deployment counts its revisions exactly, even if they are very large', () => {
  onlyForOurSolution(4, 'exact huge revisions')
  const annotations = { 'deployment.kubernetes.io/revision': '3546343826724305833' }
  const metadata = { name: 'old', uid: '1', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z' }
  expect(revisionAnnotations({}, undefined, [{ metadata: { ...metadata, annotations } }])).toEqual({
    'deployment.kubernetes.io/revision': '3546343826724305834',
  })
})

it('a Job that another program manages is left alone', async () => {
  const spec = { managedBy: 'example.com/queue', template: template('i:1', 'Never') }
  await create('jobs', { metadata: { name: 'j' }, spec })
  await pass(5)
  expect([list('pods'), get<Job>('jobs', 'j').status]).toEqual([[], {}])
})

it('a CronJob with @every runs at that interval, and keeps three Jobs', async () => {
  const jobTemplate = { spec: { template: template('i:1', 'Never') } }
  await create('cronJobs', { metadata: { name: 'c' }, spec: { schedule: '@every 10m', jobTemplate } })
  for (let turn = 0; turn < 5; turn++) {
    await pass(602)
    for (const { metadata, status } of list<Pod>('pods')) {
      if (status?.phase === 'Running') await finish(metadata?.name ?? '', 'Succeeded')
    }
    await pass(3)
  }
  expect(list('jobs')).toHaveLength(3)
})

describe('a time of @every that lies within a minute', () => {
  function creationsAt(time: string, spec: object, jobs: Stored<Job>[] = []): Stored<Job>[] {
    const status = { lastScheduleTime: '2026-12-31T11:09:06Z' }
    const cronJob = { metadata: { name: 'c' }, spec, status } as Stored<CronJob>
    const { actions } = reconcileCronJob({ cronJob, jobs, nowMs: Date.parse(`2026-12-31T${time}Z`) })
    return actions.flatMap((action) => (action.do === 'create' ? [action.object as Stored<Job>] : []))
  }

  it('gives its Job the name of the full minute', () => {
    expect(creationsAt('12:39:09', { schedule: '@every 1h' })).toMatchObject([{ metadata: { name: 'c-29978649' } }])
  })

  it('is skipped after its deadline', () => {
    const spec = { schedule: '@every 1h', startingDeadlineSeconds: 20 }
    expect(['12:09:16', '12:39:09'].map((time) => creationsAt(time, spec).length)).toEqual([1, 0])
  })

  it('gets no Job if that minute already has one', () => {
    const spec = { schedule: '@every 30s' }
    const jobs = creationsAt('11:10:07', spec)
    expect(['11:10:37', '11:11:07'].map((time) => creationsAt(time, spec, jobs).length)).toEqual([0, 1])
  })
})

describe('a StatefulSet', () => {
  const set = (spec: object) => ({ metadata: { name: 's' }, spec: { selector, template: template(), ...spec } })

  it('keeps the old version below the partition, also for pods that are replaced', async () => {
    const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 1 } }
    await create('statefulSets', set({ replicas: 2, updateStrategy }))
    await pass(5)
    await patch('statefulSets', 's', { spec: { template: template('i:2') } })
    await pass(5)
    await remove('pods', 's-0')
    await pass(5)
    expect(images()).toEqual({ 's-0': 'i:1', 's-1': 'i:2' })
    expect(get<StatefulSet>('statefulSets', 's')).toMatchObject({ status: { updatedReplicas: 1 } })
  })

  /** The pods that one look deletes. `readiness` is that of s-0, s-1, … The pod with the ordinal `leaving` stops. */
  function deleted(spec: object, readiness: readonly string[], leaving?: number): string[] {
    const stored = { name: 's', uid: 'set', namespace: 'default', resourceVersion: '1', creationTimestamp: '' }
    const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 's', uid: 'set', controller: true }
    const pods = readiness.map((status, ordinal): Stored<Pod> => {
      const own = { name: `s-${ordinal}`, uid: `s-${ordinal}`, labels: { app: 'a' }, ownerReferences: [owner] }
      const conditions = [{ type: 'Ready', status, lastTransitionTime: '2026-01-01T00:00:00Z' }]
      const deletion = ordinal === leaving && { deletionTimestamp: '2026-01-02T00:00:00Z' }
      return { metadata: { ...stored, ...own, ...deletion }, status: { phase: 'Running', conditions } }
    })
    const whole = { replicas: pods.length, serviceName: 's', selector, template: template(), ...spec }
    const state = { set: { metadata: stored, spec: whole }, pods, claims: [], revisions: [], nowMs: Date.UTC(2026, 1) }
    const { actions } = reconcileStatefulSet(state)
    return actions.flatMap((action) => (action.do === 'delete' ? [action.name] : []))
  }

  it('updates no pod while another one is not ready, unless its policy is Parallel', () => {
    expect(deleted({}, ['True', 'True'])).toEqual(['s-1'])
    expect(deleted({}, ['True', 'False'])).toEqual([])
    expect(deleted({ podManagementPolicy: 'Parallel' }, ['True', 'False'])).toEqual(['s-1'])
  })

  it.each([
    ['2 pods', 'OrderedReady', { maxUnavailable: 2 }, ['True', 'True', 'True'], ['s-2', 's-1']],
    ['a percentage, rounded down', 'OrderedReady', { maxUnavailable: '90%' }, ['True', 'True', 'True'], ['s-2', 's-1']],
    ['at least 1 pod', 'OrderedReady', { maxUnavailable: '1%' }, ['True', 'True', 'True'], ['s-2']],
    ['none below the partition', 'Parallel', { maxUnavailable: 3, partition: 2 }, ['True', 'True', 'True'], ['s-2']],
    ['a broken pod counts', 'Parallel', { maxUnavailable: 2 }, ['False', 'True', 'True'], ['s-0', 's-2']],
  ])(
    'replaces as many pods as maxUnavailable allows: %s',
    (_, podManagementPolicy, rollingUpdate, readiness, names) => {
      expect(deleted({ podManagementPolicy, updateStrategy: { rollingUpdate } }, readiness)).toEqual(names)
    },
  )

  it('lets a broken lower pod use up a maxUnavailable of 1', () => {
    onlyForOurSolution(4, 'that a StatefulSet waits for lower pods')
    const spec = { podManagementPolicy: 'Parallel', updateStrategy: { rollingUpdate: { partition: 1 } } }
    expect(deleted(spec, ['False', 'True'])).toEqual([])
  })

  it('updates no pod while a lower one is being deleted, although that one is still ready', () => {
    expect(deleted({}, ['True', 'True', 'True'], 1)).toEqual([])
  })

  it.each([
    ['a ready pod leaves', { replicas: 1 }, ['True', 'True', 'True'], ['s-2']],
    ['a pod that is not ready stays while one before it is not ready either', { replicas: 0 }, ['False', 'False'], []],
    ['the only one that is not ready leaves', { replicas: 0 }, ['True', 'True', 'False'], ['s-2']],
    ['pods that were available for too short a time stay', { replicas: 0, minReadySeconds: 1e8 }, ['True', 'True'], []],
    [
      'with the policy Parallel, all leave',
      { replicas: 0, podManagementPolicy: 'Parallel' },
      ['False', 'False'],
      ['s-1', 's-0'],
    ],
  ])('scales down: %s', (_what, spec, readiness, names) => {
    const leaving = deleted(spec, readiness)
    expect(leaving.toSorted()).toEqual(names.toSorted())
    if (names.length > 1) onlyForOurSolution(4, 'an order of the pods that leave together')
    expect(leaving).toEqual(names)
  })

  it('leaves a claim alone that its predecessor controls, and goes on', async () => {
    const predecessor = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'gone', controller: true }
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    await create('persistentVolumeClaims', {
      metadata: { name: 'data-db-0', ownerReferences: [predecessor] },
      spec: claim,
    })
    const spec = {
      replicas: 2,
      selector,
      template: template(),
      serviceName: 'db',
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }],
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' },
    }
    await create('statefulSets', { metadata: { name: 'db' }, spec })
    await pass(10)
    expect(Object.keys(images())).toEqual(['db-0', 'db-1'])
    expect(get<PersistentVolumeClaim>('persistentVolumeClaims', 'data-db-0').metadata.ownerReferences).toEqual([
      predecessor,
    ])
  })

  it('creates the missing claim of a pending pod again', async () => {
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: claim }]
    const slow = { ...template(), metadata: { ...template().metadata, annotations: { 'sim/start-ms': '600000' } } }
    await create('statefulSets', set({ replicas: 1, template: slow, volumeClaimTemplates }))
    await pass(5)
    const uidOfClaim = () => get<PersistentVolumeClaim | undefined>('persistentVolumeClaims', 'data-s-0')?.metadata?.uid
    const before = uidOfClaim()
    await patch('persistentVolumeClaims', 'data-s-0', { metadata: { finalizers: null } })
    await remove('persistentVolumeClaims', 'data-s-0')
    await pass(5)
    expect(uidOfClaim()).toBeDefined()
    expect(uidOfClaim()).not.toBe(before)
  })

  it('makes deleted pods the owners of their claims, so that the claims are deleted, too', async () => {
    const volumeClaimTemplates = [
      {
        metadata: { name: 'data' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ]
    const persistentVolumeClaimRetentionPolicy = { whenScaled: 'Delete', whenDeleted: 'Retain' }
    await create('statefulSets', set({ replicas: 2, volumeClaimTemplates, persistentVolumeClaimRetentionPolicy }))
    await pass(5)
    await patch('statefulSets', 's', { spec: { replicas: 1 } })
    await pass(5)
    const claims = list<PersistentVolumeClaim>('persistentVolumeClaims')
    const owners = claims.map(({ metadata }) => `${metadata?.name} ${metadata?.ownerReferences?.[0]?.name}`)
    expect(owners).toEqual(['data-s-0 undefined', 'data-s-1 s-1'])
  })
})

describe('a DaemonSet', () => {
  it('updates node by node, and returns to the old template', async () => {
    await create('daemonSets', { metadata: { name: 'd' }, spec: { selector, template: template() } })
    await pass(5)
    await patch('daemonSets', 'd', { spec: { template: template('i:2') } })
    await pass(10)
    expect(Object.values(images())).toEqual(['i:2', 'i:2'])
    await patch('daemonSets', 'd', { spec: { template: template('i:1') } })
    await pass(10)
    expect(Object.values(images())).toEqual(['i:1', 'i:1'])
    const revisions = list<{ revision: number }>('controllerRevisions')
    expect(revisions.map(({ revision }) => revision).sort()).toEqual([2, 3])
    expect(get<DaemonSet>('daemonSets', 'd')).toMatchObject({ status: { updatedNumberScheduled: 2 } })
  })

  it('counts a collision if the name of its revision is taken', async () => {
    await create('statefulSets', { metadata: { name: 'd' }, spec: { selector, template: template(), replicas: 0 } })
    await pass(2)
    await create('daemonSets', { metadata: { name: 'd' }, spec: { selector, template: template() } })
    await pass(5)
    expect(list('controllerRevisions'), 'the same name and template, but two owners').toHaveLength(2)
    expect(get<DaemonSet>('daemonSets', 'd')).toMatchObject({ status: { collisionCount: 1 } })
    expect(list('pods')).toHaveLength(2)
  })

  it('adopts the revisions that its predecessor left behind', async () => {
    await create('daemonSets', { metadata: { name: 'd' }, spec: { selector, template: template() } })
    await pass(5)
    const [left] = list<ApiObject>('controllerRevisions')
    await patch('controllerRevisions', left?.metadata?.name ?? '', { metadata: { ownerReferences: null } })
    await patch('daemonSets', 'd', { metadata: { annotations: { look: 'again' } } })
    await pass(5)
    const revisions = list<ApiObject>('controllerRevisions')
    expect(revisions.map(({ metadata }) => metadata?.ownerReferences?.[0]?.name)).toEqual(['d'])
    expect(get<DaemonSet>('daemonSets', 'd')).not.toHaveProperty('status.collisionCount')
  })

  it('waits longer each time before it replaces a failed pod', async () => {
    await create('daemonSets', { metadata: { name: 'd' }, spec: { selector, template: template() } })
    const names = new Set<string>()
    for (let tenth = 0; tenth < 300; tenth++) {
      await pass(0.1)
      for (const { metadata, status } of list<Pod>('pods')) {
        names.add(metadata?.name ?? '')
        if (status?.phase !== 'Failed') await finish(metadata?.name ?? '', 'Failed')
      }
    }
    expect(names.size).toBeLessThan(20)
  })
})

describe('an autoscaler', () => {
  const autoscaler: Stored<HorizontalPodAutoscaler> = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'h', uid: 'h', resourceVersion: '1', creationTimestamp: '' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'd' },
      minReplicas: 1,
      maxReplicas: 5,
      metrics: [
        { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } },
      ],
    },
  }
  const pod = {
    metadata: { name: 'p', uid: 'p', resourceVersion: '1', creationTimestamp: '' },
    spec: { containers: [{ name: 'c', resources: { requests: { cpu: '100m' } } }] },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  }
  const decide = (cpu: string | undefined, replicas = 1, more: Partial<AutoscalerWorld> = {}) =>
    reconcileAutoscaler({
      autoscaler,
      scale: { resource: 'deployments', object: { spec: { replicas } } },
      pods: Array.from({ length: replicas }, () => pod),
      usage: new Map(cpu ? [['p/c/cpu', cpu]] : []),
      proposals: [],
      events: [],
      nowMs: 0,
      ...more,
    })
  const look = (...how: Parameters<typeof decide>) => {
    const scaled = decide(...how).actions.find((action) => action.do === 'update' && action.subresource === 'scale')
    return (scaled as { object?: { spec: object } } | undefined)?.object?.spec
  }

  it.each([29, 57, 58])('reports %i of 100 millicores as exactly that percentage', (percent) => {
    const status = { currentMetrics: [{ resource: { current: { averageUtilization: percent } } }] }
    const write = decide(`${percent}m`).actions.find(
      (action) => 'subresource' in action && action.subresource === 'status',
    )
    expect(write).toMatchObject({ object: { status } })
  })

  it('scales its target by the usage of the pods', () => {
    expect(look('200m')).toEqual({ replicas: 4 })
    expect(look('1', 3)).toEqual({ replicas: 5 })
    expect(look('50m')).toBeUndefined()
  })

  it('does not shrink its target before it has watched it for five minutes', () => {
    const { proposals = [] } = decide('1m', 4)
    expect(look('1m', 4)).toBeUndefined()
    expect(look('1m', 4, { proposals, nowMs: 299_000 })).toBeUndefined()
    expect(look('1m', 4, { proposals, nowMs: 301_000 })).toEqual({ replicas: 1 })
  })

  it('does nothing without metrics, except within its limits', () => {
    expect(look(undefined)).toBeUndefined()
    expect(look(undefined, 9)).toEqual({ replicas: 5 })
    expect(look('200m', 0)).toBeUndefined()
  })

  it('only enforces its limits if another autoscaler selects its pods', () => {
    const selectedBy = ['default/h', 'default/other']
    expect(look('200m', 1, { selectedBy })).toBeUndefined()
    expect(look('200m', 9, { selectedBy })).toEqual({ replicas: 5 })
  })

  it('names the container that has no request', () => {
    const problem = 'failed to get cpu utilization: missing request for cpu in container c of Pod p'
    const summary = `invalid metrics (1 invalid out of 1), first error is: failed to get cpu resource metric value: ${problem}`
    const { actions } = decide('50m', 1, { pods: [{ ...pod, spec: { containers: [{ name: 'c' }] } }] })
    expect(actions.slice(0, 2)).toMatchObject([
      { note: { reason: 'FailedGetResourceMetric', message: problem } },
      { note: { reason: 'FailedComputeMetricsReplicas', message: summary } },
    ])
  })

  it('says why the metrics cannot be read', () => {
    const problem = 'the server could not find the requested resource (get pods.metrics.k8s.io)'
    const [event] = decide(undefined, 1, { usage: { problem } }).actions
    expect(event).toMatchObject({
      note: {
        reason: 'FailedGetResourceMetric',
        message: `failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: ${problem}`,
      },
    })
  })
})
