/** Pod affinity that selects namespaces by their labels, in the complete scheduler. */
import { beforeEach, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startScheduler } from '#scheduler/given/scheduler.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import { addNode, createPartialCluster, MERGE } from '../partial-cluster.ts'

const TERM = { topologyKey: 'host', labelSelector: {}, namespaceSelector: { matchLabels: { team: 'a' } } }
const required = (kind: string) => ({
  affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: [TERM] } },
})
/** A pod that did not fit is tried again within this time. */
const BACKOFF_MS = 11_000

let cluster: SimulatedCluster
beforeEach(async () => {
  cluster = await createPartialCluster({
    'kube-scheduler': (context) => startScheduler({ ...context, random: () => 0 }),
  })
  await cluster.client.create(resources.namespaces, { metadata: { name: 'other' } })
  await addNode(cluster, { metadata: { name: 'n1', labels: { host: 'n1' } }, status: { allocatable: { pods: '10' } } })
  await cluster.run(500)
})

const createPod = (namespace: string, name: string, spec: object = {}) =>
  cluster.client.create<Pod>(resources.pods, {
    metadata: { namespace, name },
    spec: { containers: [{ name: 'c', image: 'img' }], ...spec },
  })
const setTeam = (team: string) =>
  cluster.client.patch(resources.namespaces, { name: 'other' }, MERGE, { metadata: { labels: { team } } })

async function nodeOf(namespace: string, name: string): Promise<string | undefined> {
  await cluster.run(BACKOFF_MS)
  return cluster.get<Pod>(resources.pods, name, namespace)!.spec?.nodeName
}

it('affinity waits until the namespace of the wanted pod has the label', async () => {
  await createPod('other', 'db', { nodeName: 'n1' })
  await createPod('default', 'web', required('podAffinity'))
  expect(await nodeOf('default', 'web')).toBeUndefined()
  await setTeam('a')
  expect(await nodeOf('default', 'web')).toBe('n1')
})

it('the anti-affinity of a running pod keeps pods of that namespace away, also after a restart', async () => {
  await setTeam('a')
  await createPod('default', 'loner', { nodeName: 'n1', ...required('podAntiAffinity') })
  await createPod('other', 'db')
  await createPod('default', 'web')
  expect([await nodeOf('other', 'db'), await nodeOf('default', 'web')]).toEqual([undefined, 'n1'])
  await cluster.play({ type: 'crash', component: 'kube-scheduler', downMs: 0 })
  expect(await nodeOf('other', 'db')).toBeUndefined()
  await setTeam('b')
  expect(await nodeOf('other', 'db')).toBe('n1')
})
