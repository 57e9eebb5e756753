/**
 * This version opens all data of a released small cluster.
 *
 * `small-cluster-data-df213787.tar.gz` is the folder of a small cluster of that commit, without logs and programs. It
 * has two nodes, and a Service and a ReplicaSet with three pods. The keys in it belong to nothing else.
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { createKitFolder } from '../testing/kit-folder.ts'

const NAME = 'v4small'
const { nodes, pods, replicaSets, services, endpointSlices } = resources

// The running cluster needs Linux.
it.runIf(process.platform === 'linux')('a released small cluster starts with all its objects', async () => {
  const folder = createKitFolder()
  onTestFinished(async () => {
    await folder.run(['cluster', 'down', '--name', NAME]).exitCode
    folder.remove()
  })
  mkdirSync(join(folder.path, '.cluster'))
  const archive = join(import.meta.dirname, 'small-cluster-data-df213787.tar.gz')
  execFileSync('tar', ['-xzf', archive, '-C', join(folder.path, '.cluster')])
  const directory = clusterDirectory(NAME, folder.path)
  const releasedLog = readFileSync(join(directory.data, 'etcd-1', 'log.jsonl'), 'utf8')

  const start = folder.run(['up', '--small', '--name', NAME, '--runtime', 'fake', '--detach'])
  expect(await start.exitCode, start.output()).toBe(0)

  const client = createApiClient(loadKubeconfig(directory.kubeconfig))
  onTestFinished(() => client.close())
  const lists = await Promise.all([nodes, pods, replicaSets, services, endpointSlices].map((kind) => client.list(kind)))
  const names = lists.map(({ items }) => items.map(({ metadata }) => metadata.name).sort())
  expect(names).toEqual([['node-1', 'node-2'], ['web-lnvww', 'web-mjvvh', 'web-pg4h5'], ['web'], ['web'], ['web']])
  // An object that was created again would have a new uid.
  for (const { metadata } of lists.flatMap(({ items }) => items)) expect(releasedLog).toContain(metadata.uid)
})
