/**
 * Every example ends in the same state in the simulated cluster as in the processes of `npm start -- --runtime fake`.
 *
 * @module-tag slow
 * @module-tag not-sampled
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { ApiObject, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { applyManifest } from '#simulation/apply-manifest.ts'
import { createCluster } from '#simulation/cluster.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '../testing/test-cluster.ts'

const FOLDER = join(repositoryRoot, 'kit/examples')
/** In the order of their names, so the webhook, which refuses new objects, comes last. */
const examples = listFolder(FOLDER)
  .filter((name) => name.endsWith('.yaml'))
  .sort()
  .map((name) => join(FOLDER, name))

const COMPARED = [
  ...(['nodes', 'pods', 'deployments', 'replicaSets', 'statefulSets', 'daemonSets', 'jobs', 'cronJobs'] as const),
  ...([
    'services',
    'endpointSlices',
    'persistentVolumeClaims',
    'configMaps',
    'serviceAccounts',
    'storageClasses',
  ] as const),
  ...([
    'networkPolicies',
    'horizontalPodAutoscalers',
    'customResourceDefinitions',
    'validatingWebhookConfigurations',
  ] as const),
]

/** A line for each object. How many Jobs a CronJob has started depends on the time of day, so they are left out. */
async function endOf(client: ApiClient): Promise<string[]> {
  const lines: string[] = []
  for (const name of COMPARED) {
    const resource = resources[name]
    const { items } = await client.list(resource, { namespace: resource.namespaced ? 'default' : undefined })
    lines.push(...items.filter(({ metadata }) => !metadata.name.startsWith('hello-cron-')).map(describe))
  }
  return lines.sort()
}

function describe(object: Stored<ApiObject>): string {
  const { name, generateName } = object.metadata
  const { phase, readyReplicas, numberReady, succeeded } = (object.status ?? {}) as Record<string, unknown>
  const volumes = object.kind === 'Pod' ? (object as Pod).spec?.volumes?.length : undefined
  const endpoints = (object.endpoints as unknown[] | undefined)?.length
  return (
    `${object.kind} ${generateName ?? name} ` +
    `${JSON.stringify({ phase, readyReplicas, numberReady, succeeded, volumes, endpoints })}`
  )
}

describeWith(['kubectl'], 'the examples', () => {
  const real = createTestCluster('beside-simulation', () => ['--runtime', 'fake', '--nodes', '2'])
  afterAll(async () => {
    await real.down()
    real.forget()
  })

  it('end in the same state in both clusters', async () => {
    const simulated = await createCluster({ nodes: 2, etcd: 'raft' })
    await real.up()
    const client = createApiClient(loadKubeconfig(real.directory.kubeconfig))
    await expect.poll(() => real.kubectl('get', 'serviceaccounts')).toContain('default')
    // The pods of all examples exist before the webhook does.
    const settle = async (files: readonly string[]) => {
      for (const file of files) {
        await real.kubectl('apply', '--server-side', '-f', file)
        await applyManifest(simulated, readFileSync(file, 'utf8'))
      }
      await simulated.run(25_000)
      const expected = await endOf(simulated.client)
      await expect.poll(() => endOf(client), { interval: 1_000 }).toEqual(expected)
      return expected
    }
    try {
      expect(await settle(examples.slice(0, -1))).toContain('StatefulSet counter {"readyReplicas":2}')
      await settle(examples.slice(-1))
    } finally {
      client.close()
    }
    expect(simulated.components.map(({ name }) => name).sort()).toEqual(
      expect.arrayContaining(Object.keys(real.state().components)),
    )
    expect(simulated.errors).toEqual([])
  })
})
