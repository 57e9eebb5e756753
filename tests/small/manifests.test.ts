/**
 * Manifests that the scenes of the small components do not try. Each runs with the components that are loaded, which
 * `other-solutions` replaces. Where the design matters, it also runs with `other-controllers.ts`.
 */
import { describe, expect, it } from 'vitest'
import { runControllers } from '#controllers/small-controllers.ts'
import { resources } from '#kit/api/resources.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'
import { amongBigControllers, smallComponents } from '#simulation/small/in-big-cluster.ts'
import { runControllers as runOtherControllers } from './other-controllers.ts'

const NAMED_TEMPLATE = `
apiVersion: apps/v1
kind: ReplicaSet
metadata: { name: shop }
spec:
  replicas: 3
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { name: shop-pod, labels: { app: shop } }
    spec: { containers: [{ name: shop, image: 'shop:1' }] }
`

const recreatedWith = (account: string) => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 2
  strategy: { type: Recreate }
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec: { serviceAccountName: ${account}, containers: [{ name: shop, image: 'shop:1' }] }
`

const SLOW_TO_STOP = `
apiVersion: v1
kind: Pod
metadata: { name: db }
spec: { terminationGracePeriodSeconds: 600, containers: [{ name: db, image: 'stubborn:1' }] }
`

async function expectPods(cluster: SimulatedCluster, count: number): Promise<void> {
  const pods = () => cluster.list(resources.pods, 'default')
  await cluster.runUntil(() => pods().length === count, 60_000)
  expect(pods()).toHaveLength(count)
}

describe.each([
  ['the loaded controllers', runControllers],
  ['controllers of another shape', runOtherControllers],
])('with %s', (_, run) => {
  it('a ReplicaSet whose template has a name gets all its pods in the small cluster', async () => {
    const cluster = await createCluster({ small: true, etcd: 'quick', nodes: 1, smallCode: { runControllers: run } })
    await applyManifest(cluster, NAMED_TEMPLATE)
    await expectPods(cluster, 3)
  })

  const createBigCluster = () =>
    createCluster({
      nodes: 0,
      leaderElection: false,
      components: { 'kube-controller-manager': amongBigControllers(run) },
    })

  it('a ReplicaSet whose template has a name gets all its pods in the big cluster', async () => {
    const cluster = await createBigCluster()
    await applyManifest(cluster, NAMED_TEMPLATE)
    await expectPods(cluster, 3)
  })

  it('a Deployment with Recreate gets its pods once a template that was refused is corrected', async () => {
    const cluster = await createBigCluster()
    await applyManifest(cluster, recreatedWith('misspelt'))
    await cluster.run(10_000)
    await expectPods(cluster, 0)
    await applyManifest(cluster, recreatedWith('default'))
    await expectPods(cluster, 2)
  })
})

it.each([20, 0])('the small kubelet obeys a second DELETE with a grace period of %i seconds', async (seconds) => {
  const stubborn: PretendImage = ({ onSigterm }) => onSigterm(() => {})
  const images = { 'stubborn:1': stubborn }
  const cluster = await createCluster({ nodes: 1, leaderElection: false, images, components: smallComponents([5]) })
  const isRunning = async () => {
    const containers = await cluster.nodes[0]!.runtime.listContainers()
    return containers.some(({ state }) => state === 'CONTAINER_RUNNING')
  }
  const db = { namespace: 'default', name: 'db' }
  await applyManifest(cluster, SLOW_TO_STOP)
  await cluster.run(5_000)
  await cluster.client.delete(resources.pods, db)
  await cluster.run(5_000)
  await cluster.client.delete(resources.pods, db, { gracePeriodSeconds: seconds })
  await cluster.run(1_000)
  expect(await isRunning(), 'a second after the second DELETE').toBe(true)
  await cluster.run(seconds * 1000 + 2_000)
  expect(await isRunning(), 'after the shorter grace period').toBe(false)
})
