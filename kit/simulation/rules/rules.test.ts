/** Each rule can fail. That the rules accept a healthy cluster is tested with whole runs, in `workloads/`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { criLabels } from '#kit/contracts/cri.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Move, NetworkFaults } from '../moves.ts'
import { END_RULES, WRITE_RULES } from './all-rules.ts'
import { replicasFollowLoad } from './autoscalers.ts'
import { podsRun } from './pods.ts'
import { servicesLeadToPods } from './routes.ts'
import { ScriptedCluster, type Writer } from './scripted-cluster.ts'
import { watchRules } from './watch-rules.ts'

const SCHEDULER = { by: 'kube-scheduler' }
const KUBELET = { by: 'kubelet-node-1' }
const manager = (controller: string): Writer => ({ by: 'kube-controller-manager', controller })

const READY = { phase: 'Running', podIP: '10.244.1.2', conditions: [{ type: 'Ready', status: 'True' }] }
const NO_EXECUTE = { taints: [{ key: 'broken', effect: 'NoExecute' }] }
const EVICTED = {
  phase: 'Failed',
  message: 'The node was low on resource: memory. The pod was using 16Mi, request is 0.',
}
const WEB = { labels: { app: 'web' } }
const spec = (more = {}) => ({ containers: [{ name: 'main', resources: { requests: { cpu: '1' } } }], ...more })
const ownedBy = ({ kind, metadata: { name, uid } }: Stored<ApiObject>) => ({
  ownerReferences: [{ apiVersion: 'v1', kind: String(kind), name, uid, controller: true }],
})

class Script extends ScriptedCluster {
  node(cpu = '4', spec = {}) {
    const status = { allocatable: { cpu, pods: '110' }, conditions: READY.conditions }
    return this.create('Node', 'node-1', { metadata: { labels: { host: '1' } }, spec, status })
  }
  runningPod(name: string, metadata = {}, writer?: Writer) {
    return this.create('Pod', name, { metadata, spec: spec({ nodeName: 'node-1' }), status: READY }, writer)
  }
  bind(more = {}) {
    this.update(
      this.create('Pod', 'new', { spec: spec(more) }),
      { spec: spec({ ...more, nodeName: 'node-1' }) },
      SCHEDULER,
    )
  }
  service() {
    const ports = [{ port: 80, targetPort: 80, protocol: 'TCP' }]
    return this.create('Service', 'web', { spec: { selector: WEB.labels, clusterIP: '10.96.0.9', ports } })
  }
  /** The ReplicaSet of a Deployment with two replicas and no room in either direction. */
  rollout(maxUnavailable: number) {
    const strategy = { rollingUpdate: { maxSurge: 1 - maxUnavailable, maxUnavailable } }
    const metadata = ownedBy(this.create('Deployment', 'web', { spec: { replicas: 2, strategy } }))
    return this.create('ReplicaSet', 'web-1', { metadata, spec: { replicas: 2 }, status: { availableReplicas: 2 } })
  }
}

const overbook = (cluster: Script) => [cluster.node('1'), cluster.runningPod('old'), cluster.bind()]
/** The container has ended at the second 0, and starts again. */
const restartAt = (second: number, restartCount: number) => (cluster: Script) => {
  const timeOf = (seconds: number) => new Date(seconds * 1000).toISOString()
  const state = { running: { startedAt: timeOf(second) } }
  const lastState = { terminated: { exitCode: 1, finishedAt: timeOf(0) } }
  const containerStatuses = [{ name: 'main', restartCount, state, lastState }]
  cluster.update(cluster.runningPod('web'), { status: { phase: 'Running', containerStatuses } }, KUBELET)
}
const withOwner =
  (kind: string, spec: object, then: (cluster: Script, metadata: object) => unknown) => (cluster: Script) =>
    then(cluster, ownedBy(cluster.create(kind, 'web', { spec })))
const serviceWithPod = (cluster: Script) => [cluster.service(), cluster.runningPod('web', WEB)]

const MISTAKES: Record<string, (cluster: Script) => unknown> = {
  'node-capacity': overbook,
  'node-matches': (cluster) => [cluster.node('4', NO_EXECUTE), cluster.bind()],
  'pod-affinity'(cluster) {
    const term = { labelSelector: { matchLabels: WEB.labels }, topologyKey: 'host' }
    cluster.node()
    cluster.runningPod('web', WEB)
    cluster.bind({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } })
  },
  preferences(cluster) {
    const preference = { matchExpressions: [{ key: 'host', operator: 'In', values: ['2'] }] }
    cluster.create('Node', 'node-2', { metadata: { labels: { host: '2' } }, status: cluster.node().status })
    cluster.bind({ affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ preference }] } } })
  },
  preemption: (cluster) => cluster.delete(cluster.runningPod('web'), SCHEDULER),
  'owners-share-namespace'(cluster) {
    const owner = cluster.create('ConfigMap', 'owner', { metadata: { namespace: 'team' } })
    cluster.create('Secret', 'key', { metadata: ownedBy(owner) })
  },
  'deletes-only-own': (cluster) => cluster.delete(cluster.runningPod('web'), manager('replicaset')),
  adoption(cluster) {
    const owner = cluster.create('ReplicaSet', 'web')
    const pod = cluster.runningPod('web')
    cluster.delete(owner)
    cluster.update(pod, { metadata: { ...pod.metadata, ...ownedBy(owner) } }, manager('replicaset'))
  },
  'collects-only-garbage': withOwner('ReplicaSet', {}, (cluster, metadata) =>
    cluster.delete(cluster.runningPod('web', metadata), {
      ...manager('garbagecollector'),
      request: { method: 'DELETE', path: '/pods/web' },
    }),
  ),
  'dependents-first'(cluster) {
    const owner = cluster.create('ReplicaSet', 'web', { metadata: { finalizers: ['orphan'] } })
    cluster.runningPod('web', ownedBy(owner))
    cluster.delete(owner, manager('garbagecollector'))
  },
  'namespace-goes-last'(cluster) {
    cluster.runningPod('web', { namespace: 'team' })
    cluster.delete(cluster.create('Namespace', 'team'), manager('namespace'))
  },
  'rollout-status'(cluster) {
    const conditions = [{ type: 'Progressing', reason: 'NewReplicaSetAvailable' }]
    const status = { replicas: 3, updatedReplicas: 2, conditions }
    cluster.update(cluster.create('Deployment', 'web'), { status }, manager('deployment'))
  },
  'restart-back-off': restartAt(0, 2),
  'replica-count': withOwner('ReplicaSet', { replicas: 0 }, (cluster, metadata) =>
    cluster.runningPod('web', metadata, manager('replicaset')),
  ),
  'max-surge': (cluster) => cluster.update(cluster.rollout(1), { spec: { replicas: 3 } }, manager('deployment')),
  'max-unavailable': (cluster) => cluster.update(cluster.rollout(0), { spec: { replicas: 1 } }, manager('deployment')),
  'ordinal-runs-once': withOwner('StatefulSet', {}, (cluster, metadata) => {
    const first = cluster.runningPod('web-0', metadata)
    cluster.containers.push({ state: 'CONTAINER_RUNNING', labels: { [criLabels.podUid]: first.metadata.uid } })
    cluster.delete(first, KUBELET)
    cluster.runningPod('web-0', metadata)
  }),
  'ordered-pods': withOwner('StatefulSet', { replicas: 2 }, (cluster, metadata) =>
    cluster.runningPod('web-1', metadata, manager('statefulset')),
  ),
  'own-claims': withOwner(
    'StatefulSet',
    { volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
    (cluster, metadata) => cluster.runningPod('web-0', metadata, manager('statefulset')),
  ),
  'update-strategy': withOwner('StatefulSet', { updateStrategy: { type: 'OnDelete' } }, (cluster, metadata) =>
    cluster.delete(cluster.runningPod('web-0', metadata), manager('statefulset')),
  ),
  'daemons-stay-available': withOwner('DaemonSet', { template: {} }, (cluster, metadata) => {
    cluster.node()
    cluster.delete(cluster.runningPod('web', metadata), manager('daemonset'))
  }),
  'one-daemon-per-node': withOwner('DaemonSet', {}, (cluster, metadata) =>
    ['a', 'b'].map((name) => cluster.runningPod(name, metadata, manager('daemonset'))),
  ),
  'pods-count-once': (cluster) =>
    cluster.create('Job', 'batch', { spec: {}, status: { succeeded: 1 } }, manager('job')),
  'counted-before-released': withOwner('Job', {}, (cluster, owner) => {
    const metadata = { ...owner, finalizers: ['batch.kubernetes.io/job-tracking'] }
    const pod = cluster.create('Pod', 'web', { metadata, status: { phase: 'Succeeded' } })
    cluster.update(pod, { metadata: { ...pod.metadata, finalizers: [] } }, manager('job'))
  }),
  'one-job-per-time': (cluster) => cluster.create('Job', 'web-1', {}, manager('cronjob')),
  parallelism: withOwner('Job', { parallelism: 0 }, (cluster, metadata) =>
    cluster.runningPod('web', metadata, manager('job')),
  ),
  'concurrency-policy': withOwner('CronJob', { suspend: true }, (cluster, metadata) =>
    cluster.create('Job', 'web-1', { metadata }, manager('cronjob')),
  ),
  'disruption-budget'(cluster) {
    cluster.create('PodDisruptionBudget', 'web', { spec: { minAvailable: 1, selector: {} } })
    cluster.delete(cluster.runningPod('web'), { by: 'user', request: { method: 'POST', path: '/pods/web/eviction' } })
  },
  'silent-nodes': (cluster) =>
    cluster.update(
      cluster.node(),
      { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } },
      manager('nodelifecycle'),
    ),
  'taint-eviction': (cluster) => [cluster.node(), cluster.delete(cluster.runningPod('web'), manager('tainteviction'))],
  'pod-lifecycle': (cluster) => cluster.update(cluster.runningPod('web'), { status: { phase: 'Succeeded' } }, KUBELET),
  'taints-of-users': (cluster) => cluster.update(cluster.node('4', NO_EXECUTE), { spec: {} }, manager('nodelifecycle')),
  'evicting-taints': (cluster) => cluster.update(cluster.node(), { spec: NO_EXECUTE }, manager('nodelifecycle')),
  'eviction-order'(cluster) {
    const containerStatuses = [{ name: 'main', state: { running: { startedAt: new Date(0).toISOString() } } }]
    const greedy = cluster.update(cluster.runningPod('greedy'), { status: { ...READY, containerStatuses } })
    cluster.containers.push({ labels: { [criLabels.podUid]: greedy.metadata.uid }, workingSetBytes: 2 ** 30 })
    cluster.update(cluster.runningPod('modest'), { status: EVICTED }, KUBELET)
  },
  'pressure-lasts'(cluster) {
    cluster.create('Node', 'node-1', { status: { conditions: [{ type: 'MemoryPressure', status: 'False' }] } })
    cluster.update(cluster.runningPod('web'), { status: EVICTED }, KUBELET)
    cluster.elapsedMs += 20_000
  },
  'pull-policy'(cluster) {
    const containers = [{ name: 'main', image: 'web:1', imagePullPolicy: 'Always' }]
    const { uid } = cluster.create('Pod', 'web', { spec: { containers } }).metadata
    const involvedObject = { uid, fieldPath: 'spec.containers{main}' }
    const message = 'Container image "web:1" already present on machine'
    cluster.create('Event', 'web.1', { reason: 'Pulled', message, involvedObject }, KUBELET)
  },
  'containers-stop-first'(cluster) {
    const pod = cluster.runningPod('web')
    cluster.sandboxes.push({ state: 'SANDBOX_READY', metadata: pod.metadata })
    cluster.delete(pod, KUBELET)
  },
  'graceful-termination'(cluster) {
    const pod = cluster.runningPod('web')
    const deletion = { deletionTimestamp: '2026-01-01T00:00:30Z', deletionGracePeriodSeconds: 30 }
    const deleted = cluster.update(pod, { metadata: { ...pod.metadata, ...deletion } })
    const state = { terminated: { exitCode: 137, finishedAt: '2026-01-01T00:00:01Z' } }
    cluster.update(deleted, { status: { phase: 'Failed', containerStatuses: [{ name: 'main', state }] } }, KUBELET)
  },
  'one-leader'(cluster) {
    const spec = { holderIdentity: 'a', renewTime: new Date(0).toISOString(), leaseDurationSeconds: 15 }
    cluster.update(cluster.create('Lease', 'leader', { spec }), { spec: { holderIdentity: 'b' } })
  },
  'data-stays': (cluster) => cluster.delete(cluster.create('PersistentVolume', 'disk'), manager('binder')),
  'unique-addresses'(cluster) {
    for (const name of ['a', 'b'])
      cluster.sandboxes.push({ state: 'SANDBOX_READY', ip: READY.podIP, metadata: { name } })
    cluster.runningPod('b')
  },
  'unique-service-addresses': (cluster) => [cluster.service(), cluster.service()],
  quota: (cluster) => [
    cluster.create('ResourceQuota', 'pods', { status: { hard: { pods: '0' } } }),
    cluster.runningPod('web'),
  ],
  'one-claim-per-volume': (cluster) =>
    ['a', 'b'].map((name) =>
      cluster.create('PersistentVolumeClaim', name, { spec: { volumeName: 'disk' }, status: { phase: 'Bound' } }),
    ),

  'writes-stay': (cluster) => cluster.create('ConfigMap', 'lost'),
  'nodes-recover': (cluster) => [cluster.node('4', NO_EXECUTE), cluster.runningPod('web')],
  'nothing-is-left': (cluster) => cluster.runningPod('web', { deletionTimestamp: '2026-01-01T00:00:00Z' }),
  'pods-are-scheduled': (cluster) => [
    cluster.node(),
    cluster.create('Pod', 'web', { spec: spec({ schedulerName: 'default-scheduler' }) }),
  ],
  'pods-run': (cluster) => cluster.runningPod('web'),
  'replicasets-are-complete': (cluster) => cluster.rollout(0),
  'rollouts-end': (cluster) => cluster.rollout(0),
  'statefulsets-are-complete': (cluster) => cluster.create('StatefulSet', 'db', { spec: { replicas: 1 } }),
  'daemonsets-are-complete': (cluster) => [
    cluster.node(),
    cluster.create('DaemonSet', 'agent', { spec: { template: {} } }),
  ],
  'jobs-end': (cluster) => cluster.create('Job', 'batch'),
  'replicas-follow-load': (cluster) => [
    cluster.rollout(0),
    cluster.create('HorizontalPodAutoscaler', 'web', {
      spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 1 },
    }),
  ],
  'endpoints-are-ready-pods': serviceWithPod,
  'services-lead-to-pods': serviceWithPod,
  'only-service-rules': (cluster) => [
    cluster.node(),
    cluster.nodes[0]!.iptables.restore('*nat\n:KUBE-SVC-GONE - [0:0]\nCOMMIT\n'),
  ],
  'udp-flows'(cluster) {
    cluster.node()
    const client = { protocol: 'UDP', source: '10.244.1.250', sourcePort: 40_000, openedMs: 0 } as const
    cluster.nodes[0]!.flows.add({ ...client, destination: '10.96.0.9', port: 53, replySource: READY.podIP })
  },
  'load-balancers': (cluster) => [cluster.node(), cluster.create('Service', 'web', { spec: { type: 'LoadBalancer' } })],
  names: serviceWithPod,
  'network-policies'(cluster) {
    cluster.create('NetworkPolicy', 'closed', { spec: { podSelector: {}, policyTypes: ['Ingress'] } })
    for (const name of ['a', 'b']) cluster.runningPod(name)
  },
  'schedule-is-kept'(cluster) {
    const metadata = { creationTimestamp: new Date(0).toISOString() }
    cluster.create('CronJob', 'report', { metadata, spec: { schedule: '* * * * *' } })
    cluster.elapsedMs += 70_000
  },
  'claims-are-bound'(cluster) {
    const spec = { accessModes: [], storageClassName: '' }
    cluster.create('PersistentVolume', 'disk', { spec })
    cluster.create('PersistentVolumeClaim', 'data', { spec, status: { phase: 'Pending' } })
  },
  'volumes-are-reclaimed': (cluster) =>
    cluster.create('PersistentVolume', 'disk', { spec: { claimRef: { uid: 'gone' } } }),
  'writes-stop': (cluster) => cluster.create('ConfigMap', 'busy'),
}

async function rulesBrokenBy(script: (cluster: Script) => unknown, endRules = END_RULES): Promise<string[]> {
  const cluster = new Script()
  const rules = watchRules(cluster.asCluster(), { endRules })
  script(cluster)
  const atEnd = await rules.checkEnd()
  await new Promise((resolve) => setTimeout(resolve))
  return [...rules.violations(), ...atEnd].map(({ rule }) => rule.name)
}

describe.each([...WRITE_RULES, ...END_RULES])('the rule $name', ({ name, keptBy }) => {
  it('finds its mistake', async () => {
    const endRules = END_RULES.filter((rule) => rule.name === name)
    expect(await rulesBrokenBy(MISTAKES[name]!, endRules)).toContain(name)
    expect(await rulesBrokenBy(() => {}, endRules)).toEqual([])
    for (const [file = '', symbol] of keptBy.map((place) => place.split('#'))) {
      expect(readFileSync(join(repositoryRoot, 'solutions', file), 'utf8')).toMatch(
        new RegExp(`export (function|class) ${symbol}\\b`),
      )
    }
  })
})

it('a fault excuses only the component that it hit, and only for a while', async () => {
  const after = (component: string, waitMs: number) => (cluster: Script) => {
    cluster.moves.push({ type: 'network', component, faults: { lostAnswers: 1 }, ms: 1_000 })
    cluster.create('ConfigMap', 'any')
    cluster.elapsedMs += waitMs
    overbook(cluster)
  }
  expect(await rulesBrokenBy(after('kube-scheduler', 0), [])).toEqual([])
  expect(await rulesBrokenBy(after('kube-scheduler', 60_000), [])).toEqual(['node-capacity'])
  expect(await rulesBrokenBy(after('kubelet-node-1', 0), [])).toEqual(['node-capacity'])
})

describe('a write is right if it is right for some state that its writer can have seen', () => {
  /** A ReplicaSet of four pods is scaled, and its controller acts `afterMs` later. */
  function afterScaling(replicas: number, change: number, afterMs = 10, fault?: Move): Promise<string[]> {
    const script = (cluster: Script) => {
      const set = cluster.create('ReplicaSet', 'web', { spec: { replicas: 4 } })
      const pods = ['a', 'b', 'c', 'd'].map((name) => cluster.runningPod(name, ownedBy(set)))
      cluster.create('ConfigMap', 'before-the-fault')
      if (fault) cluster.moves.push(fault)
      cluster.update(set, { spec: { replicas } })
      cluster.betweenWritesMs = afterMs
      for (let added = 0; added < change; added++) {
        cluster.runningPod(`new-${added}`, ownedBy(set), manager('replicaset'))
      }
      for (const pod of pods.slice(0, Math.max(0, -change))) cluster.delete(pod, manager('replicaset'))
    }
    return rulesBrokenBy(script, [])
  }
  const network = (faults: NetworkFaults): Move => ({ type: 'network', component: 'kube-controller-manager', faults })

  it('the writes directly after a change are judged', async () => {
    expect(await afterScaling(5, +1)).toEqual([])
    expect(await afterScaling(5, +2)).toEqual(['replica-count'])
    expect(await afterScaling(3, -1)).toEqual([])
    expect(await afterScaling(3, -2)).toEqual(['replica-count'])
  })

  it('late, lagging and lost requests do not excuse a pod too many, but a lost answer does', async () => {
    expect(await afterScaling(5, +2, 10, network({ delayMs: 2_000 }))).toEqual(['replica-count'])
    expect(await afterScaling(5, +2, 10, network({ watchLagMs: 5_000 }))).toEqual(['replica-count'])
    expect(await afterScaling(5, +2, 10, network({ lostRequests: 0.3 }))).toEqual(['replica-count'])
    expect(await afterScaling(5, +2, 10, network({ lostAnswers: 0.3 }))).toEqual([])
  })

  /** A node gets a taint, and the scheduler binds a pod to it `afterMs` later. */
  function afterTaint(afterMs: number, fault?: Move): Promise<string[]> {
    const script = (cluster: Script) => {
      const node = cluster.node()
      const pod = cluster.create('Pod', 'new', { spec: spec() })
      if (fault) cluster.moves.push(fault)
      cluster.update(node, { spec: NO_EXECUTE })
      cluster.betweenWritesMs = afterMs
      cluster.update(pod, { spec: spec({ nodeName: 'node-1' }) }, SCHEDULER)
    }
    return rulesBrokenBy(script, [])
  }

  it('an old state counts for a second, and during a fault', async () => {
    expect(await afterTaint(10)).toEqual([])
    expect(await afterTaint(5_000)).toEqual(['node-matches'])
    expect(await afterTaint(5_000, { type: 'pause', component: 'kube-scheduler' })).toEqual([])
  })

  it('a crash that has not happened yet is no fault', async () => {
    expect(await afterTaint(5_000, { type: 'crash', component: 'kube-scheduler', afterWrites: 5 })).toEqual([
      'node-matches',
    ])
  })
})

it('a ReplicaSet may adopt an orphan and delete it in one decision, if it had a pod too many', async () => {
  const withReplicas = (replicas: number) => (cluster: Script) => {
    const set = cluster.create('ReplicaSet', 'web', { spec: { replicas, selector: { matchLabels: WEB.labels } } })
    const own = cluster.runningPod('own', { ...WEB, ...ownedBy(set) })
    const orphan = cluster.runningPod('orphan', WEB)
    cluster.create('ConfigMap', 'later')
    cluster.betweenWritesMs = 5
    // The controller has decided already, so it does not know of this deletion.
    cluster.delete(own)
    const metadata = { ...orphan.metadata, ...ownedBy(set) }
    cluster.delete(cluster.update(orphan, { metadata }, manager('replicaset')), manager('replicaset'))
  }
  expect(await rulesBrokenBy(withReplicas(1), [])).toEqual([])
  expect(await rulesBrokenBy(withReplicas(2), [])).toEqual(['replica-count'])
})

it.each([
  ['DaemonSet', 'daemonset', { template: {} }, 'daemons-stay-available'],
  ['StatefulSet', 'statefulset', { replicas: 1 }, 'ordered-pods'],
])(
  'a %s may adopt an orphan and delete it in one decision, if it had a pod of its own',
  async (kind, by, spec, rule) => {
    const withOwnPod = (hasOwnPod: boolean) => (cluster: Script) => {
      cluster.node()
      const set = cluster.create(kind, 'web', { spec })
      const own = cluster.runningPod('web-0', hasOwnPod ? ownedBy(set) : {})
      const orphan = cluster.runningPod('web-1')
      cluster.create('ConfigMap', 'later')
      cluster.betweenWritesMs = 5
      cluster.delete(own)
      const metadata = { ...orphan.metadata, ...ownedBy(set) }
      cluster.delete(cluster.update(orphan, { metadata }, manager(by)), manager(by))
    }
    expect(await rulesBrokenBy(withOwnPod(true), [])).toEqual([])
    expect(await rulesBrokenBy(withOwnPod(false), [])).toEqual([rule])
  },
)

it('a DaemonSet may delete no ready pod while a broken old one uses up maxUnavailable', async () => {
  const script = (cluster: Script) => {
    const updateStrategy = { rollingUpdate: { maxUnavailable: 1 } }
    const template = { spec: { containers: [{ name: 'main', image: 'web:3' }] } }
    cluster.create('Node', 'node-2', { status: cluster.node().status })
    const metadata = ownedBy(cluster.create('DaemonSet', 'web', { spec: { updateStrategy, template } }))
    cluster.create('Pod', 'broken', { metadata, spec: spec({ nodeName: 'node-2' }) })
    cluster.delete(cluster.runningPod('ready', metadata), manager('daemonset'))
  }
  expect(await rulesBrokenBy(script, [])).toEqual(['daemons-stay-available'])
})

it.each([
  { story: 'Bound, pod, deletion, binding', broken: [] },
  { story: 'Bound, pod, deletion, binding, Pending', broken: [] },
  { story: 'Bound, pod, deletion, binding, Bound', broken: ['pods-run'] },
  { story: 'Bound, pod, binding, deletion', broken: ['pods-run'] },
  { story: 'Bound, deletion, Pending, pod, binding', broken: ['pods-run'] },
  { story: 'Pending, pod, binding', broken: ['pods-run'] },
])(
  'a pod that does not run breaks the rules $broken if it and its claim have the story: $story',
  async ({ story, broken }) => {
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
    const script = (cluster: Script) => {
      for (const event of story.split(', ')) {
        if (event === 'pod') cluster.create('Pod', 'db', { spec: spec({ volumes }) })
        else if (event === 'binding')
          cluster.update(cluster.get(resources.pods, 'db')!, { spec: spec({ nodeName: 'node-1', volumes }) })
        else if (event === 'deletion') cluster.delete(cluster.get(resources.persistentVolumeClaims, 'data')!)
        else cluster.create('PersistentVolumeClaim', 'data', { status: { phase: event } })
      }
    }
    expect(await rulesBrokenBy(script, [podsRun])).toEqual(broken)
  },
)

it('a scheduler that ignores maxSkew is found, also if it binds many pods at once', async () => {
  const constraint = { maxSkew: 1, topologyKey: 'host', whenUnsatisfiable: 'DoNotSchedule', labelSelector: {} }
  const spread = { topologySpreadConstraints: [constraint] }
  const bindingTo = (nodeNames: readonly string[]) => (cluster: Script) => {
    cluster.create('Node', 'node-2', { metadata: { labels: { host: '2' } }, status: cluster.node().status })
    cluster.create('ConfigMap', 'later')
    cluster.betweenWritesMs = 2
    const pods = nodeNames.map((_, index) => cluster.create('Pod', `web-${index}`, { spec: spec(spread) }))
    for (const [index, pod] of pods.entries()) {
      cluster.update(pod, { spec: spec({ ...spread, nodeName: nodeNames[index] }) }, SCHEDULER)
    }
  }
  // The bindings can arrive in another order than the decisions.
  expect(await rulesBrokenBy(bindingTo(['node-1', 'node-1', 'node-2']), [])).toEqual([])
  expect(await rulesBrokenBy(bindingTo(['node-1', 'node-1', 'node-1']), [])).toEqual(['pod-affinity'])
})

it('a container waits twice as long before each restart, and not before its first', async () => {
  const brokenBy = async (second: number, count: number) =>
    (await rulesBrokenBy(restartAt(second, count), [])).includes('restart-back-off')
  expect([await brokenBy(0, 1), await brokenBy(10, 2), await brokenBy(40, 4)]).toEqual([false, false, false])
  expect([await brokenBy(10, 1), await brokenBy(20, 2), await brokenBy(10, 4)]).toEqual([true, true, true])
})

it('an eviction may cut the grace period of a deleted pod short, but may not extend it', async () => {
  async function isBlamed(reason: string | undefined, finishedAt: string): Promise<boolean> {
    const script = (cluster: Script) => {
      const pod = cluster.runningPod('web')
      const deletion = { deletionTimestamp: '2026-01-01T00:00:30Z', deletionGracePeriodSeconds: 30 }
      const deleted = cluster.update(pod, { metadata: { ...pod.metadata, ...deletion } })
      const containerStatuses = [{ name: 'main', state: { terminated: { exitCode: 137, finishedAt } } }]
      cluster.update(deleted, { status: { phase: 'Failed', reason, containerStatuses } }, KUBELET)
    }
    return (await rulesBrokenBy(script, [])).includes('graceful-termination')
  }
  expect(await isBlamed('Evicted', '2026-01-01T00:00:01Z')).toBe(false)
  expect(await isBlamed('Evicted', '2026-01-01T00:01:00Z')).toBe(true)
  expect(await isBlamed(undefined, '2026-01-01T00:00:01Z')).toBe(true)
})

it('the scheduler preempts the less important of two pods that would do', async () => {
  const preempting = (victim: number) => (cluster: Script) => {
    cluster.node('2')
    const pods = [1, 2].map((priority) =>
      cluster.create('Pod', `web-${priority}`, { spec: spec({ priority, nodeName: 'node-1' }) }),
    )
    cluster.create('Pod', 'urgent', { spec: spec({ priority: 9 }) })
    cluster.delete(pods[victim]!, SCHEDULER)
  }
  expect(await rulesBrokenBy(preempting(0), [])).toEqual([])
  expect(await rulesBrokenBy(preempting(1), [])).toEqual(['preemption'])
})

it('the victim of an earlier preemption keeps its room from a pod that is no more important', async () => {
  const preemptingTwice = (cluster: Script) => {
    cluster.betweenWritesMs = 5
    cluster.node('2')
    const victim = cluster.create('Pod', 'web-1', { spec: spec({ priority: 5, nodeName: 'node-1' }) })
    const urgent = [1, 2].map((number) => cluster.create('Pod', `urgent-${number}`, { spec: spec({ priority: 9 }) }))
    cluster.update(victim, { metadata: { ...victim.metadata, deletionTimestamp: '2026-01-01T00:00:30Z' } }, SCHEDULER)
    for (const pod of urgent) cluster.delete(pod)
    const spare = cluster.create('Pod', 'spare', { spec: spec({ priority: 1, nodeName: 'node-1' }) })
    cluster.create('Pod', 'web-2', { spec: spec({ priority: 5 }) })
    cluster.delete(spare, SCHEDULER)
  }
  expect(await rulesBrokenBy(preemptingTwice, [])).toEqual([])
})

it('a short fault of the node controller is no excuse for marking a node that is alive', async () => {
  const markedAfter = (waitMs: number) => (cluster: Script) => {
    const node = cluster.node()
    cluster.moves.push({ type: 'pause', component: 'kube-controller-manager' })
    cluster.create('ConfigMap', 'any')
    cluster.elapsedMs += waitMs
    cluster.update(node, { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }, manager('nodelifecycle'))
  }
  expect(await rulesBrokenBy(markedAfter(0), [])).toEqual(['silent-nodes'])
  expect(await rulesBrokenBy(markedAfter(60_000), [])).toEqual([])
})

it('only an indexed Job may count a pod twice, and only one that it has listed as failed', async () => {
  const countingTwice = (completionMode: string, isListed: boolean) => (cluster: Script) => {
    const job = cluster.create('Job', 'batch', { spec: { completionMode, template: {} } })
    const pod = cluster.create('Pod', 'batch-0', { metadata: ownedBy(job), status: { phase: 'Succeeded' } })
    const uncountedTerminatedPods = { failed: isListed ? [pod.metadata.uid] : [] }
    const listing = cluster.update(job, { status: { uncountedTerminatedPods } }, manager('job'))
    cluster.update(listing, { status: { succeeded: 1, failed: 1 } }, manager('job'))
  }
  expect(await rulesBrokenBy(countingTwice('Indexed', true), [])).toEqual([])
  expect(await rulesBrokenBy(countingTwice('Indexed', false), [])).toEqual(['pods-count-once'])
  expect(await rulesBrokenBy(countingTwice('NonIndexed', true), [])).toEqual(['pods-count-once'])
})

it('a StatefulSet that shrinks must wait for each pod to go', async () => {
  const shrink = withOwner('StatefulSet', { replicas: 0 }, (cluster, metadata) => {
    cluster.runningPod('web-1', { ...metadata, deletionTimestamp: '2026-01-01T00:00:00Z' })
    cluster.delete(cluster.runningPod('web-0', metadata), manager('statefulset'))
  })
  expect(await rulesBrokenBy(shrink, [])).toEqual(['ordered-pods'])
})

it('a part of the cluster is checked before the end, once it has settled and unless a fault has hit it', async () => {
  async function brokenAfter(waitMs: number, ...faults: Move[]): Promise<string[]> {
    const cluster = new Script()
    const rules = watchRules(cluster.asCluster(), { endRules: [servicesLeadToPods] })
    cluster.moves.push(...faults)
    cluster.service()
    cluster.elapsedMs += waitMs
    await rules.checkSettledParts()
    return rules.violations().map(({ rule }) => rule.name)
  }
  expect(await brokenAfter(0)).toEqual([])
  expect(await brokenAfter(5_000)).toEqual(['services-lead-to-pods'])
  expect(await brokenAfter(5_000, { type: 'crash', component: 'kube-proxy-node-1' })).toEqual([])
})

it('an autoscaler may calculate with a whole percent, or with the exact usage', async () => {
  // Each pod uses 12.5% of its request.
  const aimingAt = (averageUtilization: number) => (cluster: Script) => {
    const replicas = 2
    const template = { spec: { containers: [{ name: 'main', resources: { requests: { cpu: '200m' } } }] } }
    const metrics = [{ resource: { name: 'cpu', target: { averageUtilization } } }]
    cluster.create('Deployment', 'web', { spec: { replicas, template }, status: { replicas, readyReplicas: replicas } })
    cluster.create('HorizontalPodAutoscaler', 'web', {
      spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 9, metrics },
    })
  }
  expect(await rulesBrokenBy(aimingAt(11), [replicasFollowLoad])).toEqual([])
  expect(await rulesBrokenBy(aimingAt(24), [replicasFollowLoad])).toEqual([])
  expect(await rulesBrokenBy(aimingAt(10), [replicasFollowLoad])).toEqual(['replicas-follow-load'])
})

it('a TypeError in a component breaks a rule', async () => {
  const error = { atMs: 1, component: 'kube-scheduler', stack: 'TypeError: x is not a function' }
  expect(await rulesBrokenBy((cluster) => cluster.errors.push(error))).toEqual(['no-exceptions'])
})
