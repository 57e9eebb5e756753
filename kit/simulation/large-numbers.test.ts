/** A user can write two billion into any field. No controller may need memory in proportion to such a number. */
import { expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { applyManifest } from './apply-manifest.ts'
import { createCluster } from './cluster.ts'

const MANY = 2_000_000_000
const labels = { app: 'web' }
const containers = [{ name: 'web', image: 'web' }]
const replicated = {
  replicas: MANY,
  selector: { matchLabels: labels },
  template: { metadata: { labels }, spec: { containers } },
}
const job = { completions: MANY, template: { spec: { containers, restartPolicy: 'Never' } } }
const allIndexes = { rules: [{ succeededIndexes: `0-${MANY - 1}` }] }

it.each([
  ['apps/v1', 'Deployment', replicated],
  ['apps/v1', 'StatefulSet', replicated],
  ['apps/v1', 'StatefulSet', { ...replicated, podManagementPolicy: 'Parallel' }],
  ['batch/v1', 'Job', { ...job, parallelism: MANY }],
  ['batch/v1', 'Job', { ...job, completionMode: 'Indexed', successPolicy: allIndexes }],
])('begins to create the pods of a huge %s %s (%#)', async (apiVersion, kind, spec) => {
  const cluster = await createCluster({ nodes: 0, leaderElection: false })
  await applyManifest(cluster, JSON.stringify({ apiVersion, kind, metadata: { name: 'web' }, spec }))
  expect(await cluster.runUntil(() => cluster.list(resources.pods).length > 0, 5_000)).toBe(true)
})

it('refuses to list two billion indexes that a user has written into the status of a Job', async () => {
  const cluster = await createCluster({ nodes: 0, leaderElection: false })
  const spec = { ...job, completionMode: 'Indexed' }
  await applyManifest(cluster, JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'web' }, spec }))
  await cluster.run(2_000)
  await cluster.play({
    type: 'request',
    method: 'PATCH',
    path: '/apis/batch/v1/namespaces/default/jobs/web/status',
    contentType: 'application/merge-patch+json',
    body: { status: { completedIndexes: `0-${MANY - 2}` } },
  })
  await cluster.run(2_000)
  expect(cluster.logOf('kube-controller-manager').join('\n')).toContain('at most 100000 indexes')
})
