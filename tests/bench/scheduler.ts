/**
 * The scheduler end to end: pods are created through the API server, and the clock stops when the last one is bound. Nodes and
 * pods are objects only: nothing runs.
 *
 * If the real kube-scheduler is installed, it does the same after ours, on an API server and an etcd of the same kind. Otherwise, the four
 * constrained workloads are compared with recordings.
 */
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import type { Node, Pod, PodSpec, Taint } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { BenchContext, Benchmark } from './benchmark.ts'
import { runLoad } from './load.ts'
import { createStand, realVersion, startControlPlane } from './stand.ts'

const ZONE = 'topology.kubernetes.io/zone'
const HOST = 'kubernetes.io/hostname'
const ZONES = 3
const WRITERS = 32
const MAX_MS = 180_000

interface Workload {
  readonly what: string
  readonly constraints?: Partial<PodSpec>
  /** On half of the nodes. */
  readonly taint?: Taint
  /** Each of these pods needs a node for itself, so there are half as many. */
  readonly alone?: boolean
}

const labels = { app: 'web' }
const likePods = { labelSelector: { matchLabels: labels } }
/** Half of the nodes have a fast disk. */
const onFastDisk = { matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] }
const spread = { maxSkew: 5, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', ...likePods }

const PLAIN: Workload = { what: 'no constraints' }
const CONSTRAINED: readonly Workload[] = [
  {
    what: 'node affinity',
    constraints: {
      affinity: {
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [onFastDisk] } },
      },
    },
  },
  { what: 'taints', taint: { key: 'dedicated', value: 'batch', effect: 'NoSchedule' } },
  { what: 'zone spread', constraints: { topologySpreadConstraints: [spread] } },
  {
    what: 'host anti-affinity',
    alone: true,
    constraints: {
      affinity: {
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOST, ...likePods }] },
      },
    },
  },
]

export const scheduler: Benchmark = {
  name: 'scheduler',
  labs: [1, 2, 3],
  about: 'Pods created to pods bound: our scheduler on our API server and etcd, nodes as objects only',

  async run(context) {
    const programs = await createStand(context)
    const version = realVersion('kube-scheduler')
    const sizes = context.quick
      ? [{ nodes: 100, pods: 200 }]
      : [
          { nodes: 1_000, pods: 2_000 },
          { nodes: 5_000, pods: 2_000 },
          { nodes: 5_000, pods: 10_000 },
        ]
    for (const { nodes, ...size } of sizes) {
      for (const workload of context.quick ? [PLAIN] : [PLAIN, ...CONSTRAINED]) {
        const pods = workload.alone ? size.pods / 2 : size.pods
        const what = `${workload.what}: ${pods.toLocaleString('en')} pods, ${nodes.toLocaleString('en')} nodes`
        for (const by of version ? [undefined, `kube-scheduler ${version}`] : [undefined])
          await context.row(`${what} (${by ?? 'ours'})`, () =>
            measure(context, programs, workload, { nodes, pods, what, by }),
          )
      }
    }
  },
}

interface Run {
  readonly nodes: number
  readonly pods: number
  readonly what: string
  /** The real program; undefined: ours. */
  readonly by: string | undefined
}

/** With an API server and an etcd that are new. */
async function measure(
  context: BenchContext,
  programs: ClusterDirectory,
  { taint, constraints }: Workload,
  { nodes, pods, what, by }: Run,
): Promise<void> {
  const real = by === undefined ? [] : (['kube-scheduler'] as const)
  const plane = await startControlPlane(context, programs, { real, scheduler: true })
  const { client } = plane
  const createAll = async (count: number, create: (number: number) => Promise<unknown>) => {
    let next = 0
    const load = { clients: WRITERS, operations: count, maxMs: MAX_MS, operate: () => create(next++) }
    await runLoad(load, context.signal)
  }
  await createAll(nodes, (number) => createNode(client, number, number % 2 ? taint : undefined))
  const { resourceVersion } = await client.list(resources.pods, { namespace: 'default' })
  const bound = untilBound(client, resourceVersion, pods, context.signal)

  const startMs = performance.now()
  await createAll(pods, (number) => client.create<Pod>(resources.pods, podNumber(number, constraints)))
  const seconds = ((await bound) - startMs) / 1000
  plane.assertUnharmed()
  context.measured({ what, unit: 'per second', by, value: pods / seconds })
  context.measured({ what: `${what}: memory`, unit: 'MB', by, value: plane.memoryMB('kube-scheduler') })
  await plane.stop()
}

/** Returns the time at which so many pods had a node. */
async function untilBound(client: ApiClient, resourceVersion: string, wanted: number, signal: AbortSignal) {
  const ending = AbortSignal.any([signal, AbortSignal.timeout(MAX_MS)])
  const bound = new Set<string>()
  for await (const { object } of client.watch<Pod>(resources.pods, { namespace: 'default', resourceVersion }, ending)) {
    if (object.spec?.nodeName) bound.add(object.metadata.name)
    if (bound.size === wanted) return performance.now()
  }
  throw new Error(`only ${bound.size} of ${wanted} pods were bound`)
}

async function createNode(client: ApiClient, number: number, taint: Taint | undefined): Promise<void> {
  const name = `fake-${number}`
  const disk = number % 2 ? 'ssd' : 'hdd'
  const room = { cpu: '32', memory: '256Gi', pods: '110' }
  const conditions = [{ type: 'Ready', status: 'True', reason: 'KubeletReady' }]
  const metadata = { name, labels: { [HOST]: name, [ZONE]: `zone-${number % ZONES}`, disk } }
  const status = { capacity: room, allocatable: room, conditions }
  await client.create<Node>(resources.nodes, { metadata, status })
  // The API server taints new nodes as not ready. In a whole cluster, a controller removes this taint.
  const spec = { taints: taint ? [taint] : null }
  await client.patch<Node>(resources.nodes, { name }, 'application/merge-patch+json', { spec })
}

function podNumber(number: number, constraints: Partial<PodSpec> | undefined): Pod {
  const requests = { cpu: '100m', memory: '500Mi' }
  return {
    metadata: { name: `pod-${number}`, namespace: 'default', labels },
    spec: { containers: [{ name: 'main', image: 'pause', resources: { requests } }], ...constraints },
  }
}
