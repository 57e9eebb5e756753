/** The shop on a simulated cluster that runs the solutions, for the figures of the prologue and the epilogue. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isReady } from '#controllers/given/pods.ts'
import { REGISTRY } from '#course/registry.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { OUR_SHOP_MANIFEST, SHOP } from '../../kit/examples/shop/releases.ts'

const MANIFEST = readFileSync(join(repositoryRoot, OUR_SHOP_MANIFEST), 'utf8')
/** In this time, the cluster has finished whatever the figures ask of it. */
export const SETTLE_MS = 90_000
const OPEN_MS = 15_000

export async function openShop(): Promise<SimulatedCluster> {
  const cluster = await createCluster({ leaderElection: false, ...REGISTRY })
  await applyManifest(cluster, MANIFEST)
  await cluster.run(OPEN_MS)
  return cluster
}

export function shopPods(cluster: SimulatedCluster) {
  return cluster.list<Pod>(resources.pods, SHOP.namespace).filter(({ metadata }) => !metadata.deletionTimestamp)
}

export function readyPods(cluster: SimulatedCluster) {
  return shopPods(cluster).filter(isReady)
}

/** One request of a customer, which reaches the shop's Service on node-1. */
export function visit(cluster: SimulatedCluster) {
  return cluster.fetch({ node: 'node-1' }, `http://${SHOP.name}`)
}
