/**
 * One run with several workloads and every kind of fault, to be played in several engines. It is also the program of a
 * Worker.
 */
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster } from '#simulation/cluster.ts'
import type { Move } from '#simulation/moves.ts'

const FAULTS = { delayMs: 100, watchLagMs: 50, lostRequests: 0.05, lostAnswers: 0.05, repeatedRequests: 0.05 }
const MOVES: readonly Move[] = [
  { type: 'network', component: '*', faults: FAULTS, ms: 20_000 },
  { type: 'crash', component: 'kubelet-node-2', afterWrites: 2 },
  { type: 'crash', component: 'etcd-1' },
  { type: 'pause', component: 'kube-scheduler', ms: 4_000 },
  { type: 'break-watches', component: '*', expired: true },
  { type: 'cut-off', node: 'node-2', ms: 3_000 },
  { type: 'power-off', node: 'node-1', ms: 3_000 },
  { type: 'crash', component: 'kube-apiserver' },
  { type: 'wait', ms: 10_000 },
]

/** For each kind of etcd: the number of writes, and their hash. */
export async function run(manifests: string): Promise<string[]> {
  const ends: string[] = []
  for (const etcd of ['quick', 'raft'] as const) {
    const cluster = await createCluster({ seed: 5, nodes: 2, etcd })
    await applyManifest(cluster, manifests)
    for (const move of MOVES) {
      await cluster.play(move)
      await cluster.run(1_500)
    }
    ends.push(`${etcd}: ${cluster.journal.count} writes, ${cluster.journal.digest}`)
  }
  return ends
}
