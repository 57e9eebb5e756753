/** The simulated cluster, in this process: its start, its time, and many pods. All figures are processor time. */
import type { Deployment } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { ClusterOptions } from '#simulation/parts.ts'
import type { Benchmark } from './benchmark.ts'

const PODS_PER_NODE = 30
const KINDS: Readonly<Record<string, ClusterOptions>> = {
  'quick store': {},
  'quick store, no leader election': { leaderElection: false },
  'three Raft members': { etcd: 'raft' },
}

export const simulation: Benchmark = {
  name: 'simulation',
  about: 'The simulated cluster: processor time for its start, for a simulated minute, and for many pods',

  async run({ quick, mine, signal, row, measured, note }) {
    // Only this benchmark needs all components in its own process.
    const { createCluster } = await import('#simulation/cluster.ts')
    if (mine) note('This benchmark measures the solutions: --mine has no effect on it.')
    async function timed<T>(what: string, work: () => Promise<T>): Promise<T> {
      signal.throwIfAborted()
      const before = process.cpuUsage()
      const result = await work()
      const { user, system } = process.cpuUsage(before)
      measured({ what, unit: 'ms', value: (user + system) / 1000 })
      return result
    }

    for (const [kind, options] of Object.entries(KINDS)) {
      await row(kind, async () => {
        for (let seed = 1; seed <= (quick ? 3 : 9); seed++) {
          const cluster = await timed(`start with 3 nodes, ${kind}`, () => createCluster({ ...options, seed }))
          await runPods(cluster, 10)
          await timed(`a quiet minute with 10 pods, ${kind}`, () => cluster.run(60_000))
        }
      })
    }
    for (const nodes of quick ? [10] : [10, 100]) {
      const what = `start ${nodes} nodes, and run ${nodes * PODS_PER_NODE} pods`
      await row(what, () =>
        timed(what, async () => runPods(await createCluster({ nodes, journalLimit: 1_000 }), nodes * PODS_PER_NODE)),
      )
    }
  },
}

async function runPods(cluster: SimulatedCluster, replicas: number): Promise<void> {
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web' }] } }
  await cluster.client.create(resources.deployments, {
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  })
  const isDone = () => cluster.get<Deployment>(resources.deployments, 'web')?.status?.readyReplicas === replicas
  if (!(await cluster.runUntil(isDone))) throw new Error(`${replicas} pods were not ready after ten simulated minutes.`)
}
