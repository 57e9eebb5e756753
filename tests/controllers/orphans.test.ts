/** Objects that are deleted with `--cascade=orphan` and created again, or with `--cascade=foreground`. */
import { describe, expect, it } from 'vitest'
import { controllerOf, type EndpointSlice, type Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createCluster } from '#simulation/cluster.ts'
import { createPartialCluster, MERGE } from '../partial-cluster.ts'

const metadata = { name: 'web', namespace: 'default' }
const spec = { containers: [{ name: 'main', image: 'demo:1' }] }
const workload = { selector: { matchLabels: { app: 'web' } }, template: { metadata: { labels: { app: 'web' } }, spec } }

it('a DaemonSet that is created again after --cascade=orphan updates the pods that it adopts', async () => {
  const cluster = await createCluster({ nodes: 1 })
  const { client } = cluster
  const change = { spec: { template: { metadata: { annotations: { version: '2' } } } } }
  const steps = [
    () => client.create(resources.daemonSets, { metadata, spec: workload }),
    () => client.patch(resources.daemonSets, metadata, 'application/merge-patch+json', change),
    () => client.delete(resources.daemonSets, metadata, { propagationPolicy: 'Orphan' }),
    () => client.create(resources.daemonSets, { metadata, spec: workload }),
  ]
  for (const step of steps) await step().then(() => cluster.run(3_000))
  const pods = cluster.list<Pod>(resources.pods).map((pod) => [pod.metadata.annotations?.version, pod.status?.phase])
  expect(pods).toEqual([[undefined, 'Running']])
})

const jobSpec = {
  template: {
    spec: { ...spec, restartPolicy: 'Never', containers: [{ ...spec.containers[0], command: ['sleep', '9999'] }] },
  },
}

describe.each([
  ['Job', resources.jobs, jobSpec, resources.pods],
  ['DaemonSet', resources.daemonSets, workload, resources.pods],
  ['StatefulSet', resources.statefulSets, { ...workload, serviceName: 'web' }, resources.pods],
  ['ReplicaSet', resources.replicaSets, workload, resources.pods],
  ['Deployment', resources.deployments, workload, resources.replicaSets],
])('a %s', (kind, resource, spec, ownedResource) => {
  /** Changes the metadata of the owned object, when nothing else wakes its controller any more. */
  async function afterChange(change: object) {
    const cluster = await createCluster({ nodes: 1, leaderElection: false })
    await cluster.client.create(resource, { metadata, spec })
    await cluster.run(20_000)
    const owned = () => cluster.list<Pod>(ownedResource, 'default')
    const [before] = owned()
    await cluster.client.patch(ownedResource, before!.metadata, MERGE, { metadata: change })
    await cluster.run(5_000)
    return { before: before!, after: owned(), events: cluster.list(resources.events) }
  }

  it('adopts its orphan again', async () => {
    const { before, after } = await afterChange({ ownerReferences: null })
    expect(after.map((object) => controllerOf(object)?.kind)).toEqual([kind])
    expect(after[0]?.metadata.finalizers).toEqual(before.metadata.finalizers)
  })

  it('notices what it has lost for good', async () => {
    const { after, events } = await afterChange({ ownerReferences: null, labels: null })
    // The name of the lost object is taken, so a StatefulSet cannot simply create it again.
    if (kind === 'StatefulSet') expect(events).toContainEqual(expect.objectContaining({ reason: 'FailedCreate' }))
    else expect(after.filter((object) => controllerOf(object)?.kind === kind)).toHaveLength(1)
  })
})

it('a Service that is created again deletes the EndpointSlices of its predecessor', async () => {
  const cluster = await createCluster({ nodes: 1 })
  const { client } = cluster
  const service = { metadata, spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } }
  const steps = [
    () => client.create(resources.services, service),
    () => client.delete(resources.services, metadata, { propagationPolicy: 'Orphan' }),
    () => client.create(resources.services, service),
  ]
  for (const step of steps) await step().then(() => cluster.run(1_000))
  const slices = cluster
    .list<EndpointSlice>(resources.endpointSlices)
    .filter((slice) => slice.metadata.name.startsWith('web-'))
  expect(slices.map((slice) => slice.metadata.ownerReferences?.length)).toEqual([1])
})

it('of two controllers that adopt the same orphan, the second one is refused', async () => {
  const { client } = await createPartialCluster({})
  await client.create(resources.configMaps, { metadata })
  const adopt = (name: string) =>
    client.patch(resources.configMaps, metadata, 'application/strategic-merge-patch+json', {
      metadata: { ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true }] },
    })
  await adopt('a')
  await expect(adopt('b')).rejects.toThrow('Only one reference can have Controller set to true')
})

it('a pod that owns its claim can be deleted in the foreground', async () => {
  const cluster = await createCluster({ nodes: 1, leaderElection: false })
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claim } } }]
  await cluster.client.create(resources.pods, { metadata, spec: { ...spec, volumes } })
  await cluster.run(15_000)
  expect(cluster.get<Pod>(resources.pods, 'web')?.status?.phase).toBe('Running')
  await cluster.client.delete(resources.pods, metadata, { propagationPolicy: 'Foreground' })
  await cluster.run(5_000)
  expect([...cluster.list(resources.pods), ...cluster.list(resources.persistentVolumeClaims)]).toEqual([])
})
