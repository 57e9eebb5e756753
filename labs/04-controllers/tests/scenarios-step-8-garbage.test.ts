/** Step 4.8: deletions, and what happens to dependents. */
import { expect } from 'vitest'
import type { Deployment, EndpointSlice, Namespace, Pod, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { labTest } from '#testing/lab-test.ts'
import { onStage } from './support/stage.ts'

const web = { namespace: 'shop', name: 'web' }
const create = (client: ApiClient) =>
  client.create(resources.deployments, {
    metadata: web,
    spec: {
      replicas: 2,
      selector: { matchLabels: { app: 'web' } },
      template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'main', image: 'i' }] } },
    },
  })
const running = (count: number) => (pods: readonly Pod[]) => pods.filter(({ status }) => status?.podIP).length === count

labTest(
  'if a Deployment is deleted, its ReplicaSet and pods are deleted, too',
  {
    scenario: 'A Deployment with 2 running pods is deleted in the background.',
    rule: 'None of its dependents is left.',
    source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
  },
  () =>
    onStage(async ({ server, client, manage, runPods }) => {
      await manage()
      runPods('node-1')
      await create(client)
      await server.untilList<Pod>(resources.pods, running(2))
      await client.delete(resources.deployments, web, { propagationPolicy: 'Background' })
      await server.untilList(resources.replicaSets, (all) => all.length === 0)
      await server.untilList(resources.pods, (all) => all.length === 0)
    }),
)

labTest(
  'in the foreground, the Deployment is deleted last',
  {
    scenario: 'A Deployment with 2 running pods is deleted with propagationPolicy Foreground.',
    rule: 'When the Deployment is gone, none of its dependents is left.',
    source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
  },
  () =>
    onStage(async ({ server, client, manage, runPods }) => {
      await manage()
      runPods('node-1')
      await create(client)
      await server.untilList<Pod>(resources.pods, running(2))
      await client.delete(resources.deployments, web, { propagationPolicy: 'Foreground' })
      await server.untilList(resources.deployments, (all) => all.length === 0)
      expect((await client.list(resources.replicaSets)).items).toEqual([])
      expect((await client.list(resources.pods)).items).toEqual([])
    }),
)

labTest(
  'with Orphan, the ReplicaSet and its pods stay',
  {
    scenario: 'A Deployment with 2 running pods is deleted with propagationPolicy Orphan.',
    rule: 'The ReplicaSet loses its reference to the Deployment, and stays.',
    source: 'kubernetes pkg/controller/garbagecollector/garbagecollector.go',
  },
  () =>
    onStage(async ({ server, client, manage, runPods }) => {
      await manage()
      runPods('node-1')
      await create(client)
      await server.untilList<Pod>(resources.pods, running(2))
      await client.delete(resources.deployments, web, { propagationPolicy: 'Orphan' })
      await server.untilList(resources.deployments, (all) => all.length === 0)
      await server.quiet()
      const sets = (await client.list<ReplicaSet>(resources.replicaSets)).items
      expect(sets.map(({ metadata }) => metadata.ownerReferences ?? [])).toEqual([[]])
      expect((await client.list(resources.pods)).items).toHaveLength(2)
    }),
)

labTest(
  'a deleted namespace is emptied first',
  {
    scenario:
      'A namespace with a Deployment, a Service and a ConfigMap is deleted. It also has a ServiceAccount, which every namespace gets.',
    rule: 'Everything in the namespace is deleted, and then the namespace. Other namespaces stay as they are.',
    source: 'kubernetes pkg/controller/namespace/deletion/namespaced_resources_deleter.go',
  },
  () =>
    onStage(async ({ server, client, manage, runPods }) => {
      await manage()
      runPods('node-1')
      for (const name of ['shop', 'neighbour'])
        await client.create<Namespace>(resources.namespaces, { metadata: { name } })
      await server.untilList(resources.serviceAccounts, (all) => all.length === 2)
      await client.create(resources.configMaps, { metadata: { namespace: 'shop', name: 'settings' } })
      await client.create(resources.configMaps, { metadata: { namespace: 'neighbour', name: 'settings' } })
      await client.create(resources.services, {
        metadata: web,
        spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
      })
      await create(client)
      await server.untilList<Pod>(resources.pods, running(2))
      await client.delete(resources.namespaces, { name: 'shop' })
      await server.untilList<Namespace>(resources.namespaces, (all) =>
        all.every(({ metadata }) => metadata?.name !== 'shop'),
      )
      for (const resource of [
        resources.pods,
        resources.deployments,
        resources.replicaSets,
        resources.services,
        resources.endpoints,
      ]) {
        expect((await client.list(resource, { namespace: 'shop' })).items, resource.plural).toEqual([])
      }
      expect((await client.list(resources.configMaps)).items).toHaveLength(1)
      expect((await client.list(resources.serviceAccounts)).items).toHaveLength(1)
    }),
)

labTest(
  'in a stable cluster, controllers write nothing, not even after a restart',
  {
    scenario: 'A Deployment, a Service and their pods are stable. The controllers are stopped and started again.',
    rule: 'If nothing has to change, every decision is empty.',
    source: 'kube-controller-manager 1.32: no writes after a restart if nothing changed',
  },
  () =>
    onStage(async ({ server, client, manage, runPods }) => {
      const manager = await manage()
      runPods('node-1')
      await client.create(resources.namespaces, { metadata: { name: 'shop' } })
      const ports = [{ port: 80, targetPort: 8080, protocol: 'TCP' }]
      await client.create(resources.services, { metadata: web, spec: { selector: { app: 'web' }, ports } })
      await create(client)
      await server.untilList<Pod>(resources.pods, running(2))
      const isComplete = ({ status }: Deployment) => status?.conditions?.[1]?.reason === 'NewReplicaSetAvailable'
      await server.until<Deployment>(resources.deployments, 'shop/web', isComplete)
      const allReady = ({ endpoints }: EndpointSlice) =>
        endpoints.filter(({ conditions }) => conditions?.ready).length === 2
      await server.untilList<EndpointSlice>(
        resources.endpointSlices,
        ([slice]) => slice !== undefined && allReady(slice),
      )
      await server.quiet()
      await manager.stop()
      const before = server.writes.length
      await manage()
      await server.quiet()
      expect(server.writes.slice(before).map(({ method, path }) => `${method} ${path}`)).toEqual([])
    }),
)
