/** The complete scheduler spreads the pods of a workload, as kube-scheduler does with its default constraints. */
import { expect, it } from 'vitest'
import type { Pod, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { readPluginArgs } from '#scheduler/given/configuration/plugin-args.ts'
import { createProfile, DEFAULT_PROFILE, type Profile } from '#scheduler/given/configuration/profile.ts'
import { withDefaultSpread } from '#scheduler/given/default-spread.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import { addNode, createPartialCluster } from '../partial-cluster.ts'

const HOST = 'kubernetes.io/hostname'
const ZONE = 'topology.kubernetes.io/zone'
const labels = { app: 'web' }
const metadata = { name: 'web', namespace: 'default' }
const containersWith = (cpu: string, memory: string) => [
  { name: 'c', image: 'img', resources: { requests: { cpu, memory } } },
]
const containers = containersWith('10m', '10Mi')
const service = { metadata, spec: { selector: labels, ports: [{ port: 80 }] } }
const replicaSet: ReplicaSet = {
  metadata,
  spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
}

/** Schedules three pods. Other pods request a fifth of n2 and n3, and nothing of n1. */
async function nodesOfReplicas(groupedBy: 'Service' | 'ReplicaSet' | 'nothing', profile: Profile = DEFAULT_PROFILE) {
  const profiles = [profile]
  const cluster = await createPartialCluster({
    'kube-scheduler': (context) => startScheduler({ ...context, profiles }),
  })
  const { client } = cluster
  for (const name of ['n1', 'n2', 'n3']) {
    const allocatable = { cpu: '5', memory: '5Gi', pods: '10' }
    await addNode(cluster, { metadata: { name, labels: { [HOST]: name } }, status: { allocatable } })
  }
  for (const nodeName of ['n2', 'n3']) {
    const spec = { nodeName, containers: containersWith('1', '1Gi') }
    await client.create<Pod>(resources.pods, { metadata: { ...metadata, name: `load-${nodeName}` }, spec })
  }
  if (groupedBy === 'Service') await client.create(resources.services, service)
  const { uid } = (await client.create(resources.replicaSets, replicaSet)).metadata
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid, controller: true }
  const ownerReferences = groupedBy === 'ReplicaSet' ? [owner] : []
  await cluster.run(500)
  const names = ['a', 'b', 'c']
  for (const name of names) {
    const pod = { metadata: { ...metadata, name, labels, ownerReferences }, spec: { containers } }
    await client.create<Pod>(resources.pods, pod)
  }
  await cluster.run(500)
  return names.map((name) => cluster.get<Pod>(resources.pods, name)?.spec?.nodeName).sort()
}

it.each(['ReplicaSet', 'Service'] as const)('three pods of a %s go to three unevenly loaded nodes', async (kind) => {
  expect(await nodesOfReplicas(kind)).toEqual(['n1', 'n2', 'n3'])
})

it('pods of no workload all go to the emptiest node', async () => {
  expect(await nodesOfReplicas('nothing')).toEqual(['n1', 'n1', 'n1'])
})

it('a profile with an empty list of default constraints does not spread', async () => {
  const args = readPluginArgs([{ name: 'PodTopologySpread', args: { defaultingType: 'List' } }], 'pluginConfig')
  const profile = createProfile('default-scheduler', {}, args)
  expect(await nodesOfReplicas('ReplicaSet', profile)).toEqual(['n1', 'n1', 'n1'])
})

it('zones count if the nodes have them, and constraints of the pod replace the defaults', () => {
  const nodes = [{ metadata: { labels: { [HOST]: 'n1', [ZONE]: 'a' } } }]
  const keysOf = (pod: Pod) => {
    const { spec } = withDefaultSpread(pod, nodes, (resource) => (resource === resources.services ? [service] : []))
    return spec?.topologySpreadConstraints?.map(({ topologyKey, maxSkew }) => `${topologyKey} ${maxSkew}`)
  }
  const pod = { metadata: { ...metadata, labels }, spec: { containers } }
  const own = { topologyKey: 'rack', maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }
  expect(keysOf(pod)).toEqual([`${HOST} 3`, `${ZONE} 5`])
  expect(keysOf({ ...pod, spec: { containers, topologySpreadConstraints: [own] } })).toEqual(['rack 1'])
  expect(keysOf({ ...pod, metadata: { ...pod.metadata, namespace: 'other' } })).toBeUndefined()
})
