/**
 * Controllers and a kubelet that do only what their guides ask for work among the big components. What else a cluster
 * needs comes from given code.
 *
 * @module-tag slow
 */

import { expect, it } from 'vitest'
import { clientForBigCluster } from '#controllers/given/small-client.ts'
import type { Deployment, Node, Pod, ReplicaSet } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { kubeletClient } from '#kubelet/given/small/kubelet-client.ts'
import type { Machine } from '#kubelet/given/small/machine.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster } from '#simulation/cluster.ts'
import { Judge } from '#simulation/judge/judge.ts'
import { amongBigControllers } from '#simulation/small/in-big-cluster.ts'
import { kubeletProgram } from '#simulation/small/programs.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { KubeletWorld } from '../../labs/05-kubelet/tests/small/world.ts'
import { runControllers } from './other-controllers.ts'
import { runKubelet } from './other-kubelet.ts'

const HELLO = { namespace: 'default', name: 'hello' }

it('a Deployment rolls, forgets its old ReplicaSet, and is deleted in the foreground', async () => {
  const components = {
    'kube-controller-manager': amongBigControllers(runControllers),
    kubelet: kubeletProgram(runKubelet),
  }
  const cluster = await createCluster({ nodes: 2, leaderElection: false, components })
  const deployment = () => cluster.get<Deployment>(resources.deployments, 'hello')
  const versionsOf = (resource: Resource) =>
    cluster
      .list<Pod | ReplicaSet>(resource, 'default')
      .filter(({ metadata }) => metadata.name.startsWith('hello'))
      .map(({ metadata }) => metadata.labels?.version)

  await applyManifest(cluster, exampleFiles()['kit/examples/hello.yaml']!)
  await cluster.runUntil(() => deployment()?.status?.availableReplicas === 3, 60_000)
  expect(deployment()?.status?.availableReplicas).toBe(3)
  const node = cluster.get<Node>(resources.nodes, 'node-1')
  expect(node?.metadata.labels?.['kubernetes.io/hostname']).toBe('node-1')

  const spec = { revisionHistoryLimit: 0, template: { metadata: { labels: { version: '2' } } } }
  await cluster.client.patch(resources.deployments, HELLO, 'application/merge-patch+json', { spec })
  await cluster.run(90_000)
  expect(versionsOf(resources.pods)).toEqual(['2', '2', '2'])
  expect(versionsOf(resources.replicaSets)).toEqual(['2'])
  expect(cluster.connect({ node: 'node-2' }, 'hello', 80).outcome).toBe('connected')

  const podsCreated = () =>
    cluster.journal.writes.filter(({ resource, verb }) => resource === 'pods' && verb === 'create').length
  const before = podsCreated()
  const [set] = cluster.list<ReplicaSet>(resources.replicaSets, 'default')
  // The finalizer keeps the ReplicaSet long enough for the controllers to see it without pods.
  const metadata = { finalizers: ['example.com/wait'] }
  await cluster.client.patch(resources.replicaSets, set!.metadata, 'application/merge-patch+json', { metadata })
  await cluster.client.delete(resources.deployments, HELLO, { propagationPolicy: 'Foreground' })
  await cluster.run(30_000)
  expect(versionsOf(resources.pods)).toEqual([])
  expect(podsCreated()).toBe(before)
})

it('a small controller can lower the replicas in a status that the big one has written', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false })
  const firstSet = () => cluster.list<ReplicaSet>(resources.replicaSets, 'default')[0]
  await applyManifest(cluster, exampleFiles()['kit/examples/hello.yaml']!)
  await cluster.runUntil(() => firstSet()?.status?.fullyLabeledReplicas === 3, 60_000)
  const ref = { namespace: 'default', name: firstSet()!.metadata.name, subresource: 'status' }
  const patch = { status: { replicas: 1, readyReplicas: 1 } }
  const client = clientForBigCluster(cluster.client)
  const { status } = await client.patch(resources.replicaSets, ref, 'application/merge-patch+json', patch)
  expect(status).toMatchObject({ replicas: 1, fullyLabeledReplicas: 1 })
})

it('a kubelet sends no heartbeat while its runtime does not answer', async () => {
  const judge = Judge.ofSeed(1)
  const withGivenClient = (context: Context, machine: Machine) =>
    runKubelet({ ...context, client: kubeletClient(context.client, machine) }, machine)
  const world = new KubeletWorld(judge, withGivenClient)
  const leaseVersion = () => world.get(resources.leases, 'kube-node-lease/node-1')?.metadata.resourceVersion
  await judge.oversee(async () => {
    world.start()
    await world.registered()
    // Half of this share of calls fails before its work. So all do.
    world.runtime.isDown = true
    await judge.run(1_000)
    const last = leaseVersion()
    await judge.run(60_000)
    expect(leaseVersion()).toBe(last)
    world.runtime.isDown = false
    world.expectHeartbeats()
    await judge.run(30_000)
  })
})

it('an old Node gets the address and the size of the machine, also if the kubelet only sends heartbeats', async () => {
  const judge = Judge.ofSeed(1)
  const world = new KubeletWorld(judge, async (context, machine) => {
    const metadata = { namespace: 'kube-node-lease', name: machine.name }
    await kubeletClient(context.client, machine).create(resources.leases, { metadata })
  })
  const conditions = [{ type: 'Ready', status: 'True' }]
  const status = { allocatable: { cpu: '64' }, addresses: [{ type: 'InternalIP', address: '192.0.2.1' }], conditions }
  world.create<Node>(resources.nodes, 'node-1', { status })
  await judge.oversee(async () => {
    world.start()
    await world.registered()
  })
  expect(world.get<Node>(resources.nodes, 'node-1')?.status).toMatchObject({
    allocatable: world.machine.allocatable,
    addresses: [{ address: world.machine.ip }],
  })
})
