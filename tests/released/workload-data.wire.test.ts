/**
 * A cluster of version 2.1.0, which was like Kubernetes 1.32, keeps its pods in this version.
 *
 * `workload-data-53c5c5b6.tar.gz` was made in a copy of that commit: `npm start -- --name released --runtime fake --nodes 1
 * --etcd-members 1`, the objects below made with kubectl, `npm run cluster -- down`. It is `.cluster/released` without logs
 * and programs. `objects.txt` in it lists the pods, ReplicaSets and revisions. The keys in it belong to nothing else.
 *
 * Each template has `creationTimestamp: null`. The StatefulSet "archive" has no pods, but a template for claims and a wrong
 * `dnsPolicy`. The NetworkPolicy "office" has the range 192.168.1.5/24. A new object could have neither of these values.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { type Cluster, createCluster } from '#cluster/boot/boot.ts'
import type { Deployment } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'

const namespace = 'shop'
const CONTROLLERS: readonly (readonly [name: string, resource: Resource])[] = [
  ['web', resources.deployments],
  ['db', resources.statefulSets],
  ['archive', resources.statefulSets],
  ['agent', resources.daemonSets],
]
const OTHERS: typeof CONTROLLERS = [
  ['import', resources.jobs],
  ['report', resources.cronJobs],
  ['office', resources.networkPolicies],
]

let base: string
let cluster: Cluster
let client: ApiClient

beforeAll(async () => {
  base = mkdtempSync(join(tmpdir(), 'released-workloads-'))
  mkdirSync(join(base, '.cluster'))
  const archive = join(import.meta.dirname, 'workload-data-53c5c5b6.tar.gz')
  execFileSync('tar', ['-xzf', archive, '-C', join(base, '.cluster')])
  vi.spyOn(console, 'error').mockImplementation(() => {})
  cluster = createCluster({ name: 'released', base, nodes: 1, etcdMembers: 1, runtime: 'fake', inProcess: true })
  const result = await cluster.start()
  if (!result.ready) throw new Error(result.diagnosis.cause)
  client = createApiClient(loadKubeconfig(cluster.directory.kubeconfig))
})

afterAll(async () => {
  await cluster?.stop()
  vi.restoreAllMocks()
  rmSync(base, { recursive: true, force: true })
})

const patch = (resource: Resource, name: string, change: object) =>
  client.patch(resource, { namespace, name }, 'application/merge-patch+json', change)

it.each([...CONTROLLERS, ...OTHERS])('gives %s a label without changing its spec', async (name, resource) => {
  const before = await client.get(resource, { namespace, name })
  const after = await patch(resource, name, { metadata: { labels: { team: 'a' } } })
  expect(JSON.stringify(before.spec)).not.toContain('creationTimestamp')
  expect(after.spec).toEqual(before.spec)
  expect(after.metadata.generation).toBe(before.metadata.generation)
})

it('replaces no pod and makes no revision when the controllers see a new generation', async () => {
  for (const [name, resource] of CONTROLLERS) {
    const { generation } = (await patch(resource, name, { spec: { minReadySeconds: 1 } })).metadata
    const observed = async () =>
      (await client.get<Deployment>(resource, { namespace, name })).status?.observedGeneration
    await expect.poll(observed, { timeout: 200_000 }).toBe(generation)
  }

  const kinds = [resources.pods, resources.replicaSets, resources.controllerRevisions]
  const lists = await Promise.all(kinds.map((resource) => client.list(resource, { namespace })))
  const kept = lists.flatMap(({ items }) => items).filter(({ metadata }) => !metadata.deletionTimestamp)
  const stored = readFileSync(join(cluster.directory.root, 'objects.txt'), 'utf8').trim().split('\n')
  expect(kept.map(({ metadata }) => `${metadata.name} ${metadata.uid}`)).toEqual(stored)
})
