/**
 * A learner's first day, with the real commands as processes, in a copy of the kit.
 *
 * It runs on Linux, macOS and Windows. So it needs no shell, no kubectl and no signal, and on Windows no link.
 *
 * CI runs the tests that are not sampled under Wine, and `.ci/portable` runs them on each system.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { expect, it, onTestFinished } from 'vitest'
import { beginFirstDay } from '#authoring/gate/first-day.ts'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import type { ClusterState } from '#cluster/data/cluster-state.ts'
import type { Deployment, Pod } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { isAlive } from '#kit/system/processes.ts'
import { leaveJunkFiles } from '#tests/testing/learners-copy.ts'
import { watchedCluster } from '#tests/testing/watched-cluster.ts'
import type { SubmissionGrade } from '../../checker/shared/results.ts'

const SCHEDULER = 'labs/03-scheduler/src/small-scheduler.ts'
const QUEUE = 'labs/03-scheduler/src/queue.ts'
const RIGHT_QUEUE = readFileSync(join(repositoryRoot, 'solutions/03-scheduler/queue.ts'), 'utf8')
/** The checker may give a submission that hangs two attempts of two minutes. */
const GRADING_TIMEOUT_MS = 600_000

const { root, read, environment, start } = beginFirstDay()

it('passes a step, and resets it', async () => {
  const stub = read(QUEUE)
  await start('lab', '3.1').endsWith(1)
  await start('hint', '3.1').endsWith(0)
  await start('guide', '3.1').endsWith(0)
  // With the line ends of an editor on Windows.
  writeFileSync(join(root, QUEUE), RIGHT_QUEUE.replaceAll('\n', '\r\n'))
  await start('lab', '3.1').endsWith(0)
  await start('reset', '3').endsWith(0)
  expect(read(QUEUE)).toBe(stub)
})

/** Starts a cluster with simulated containers, and stops it when the test has ended. */
async function startCluster(name: string, ...flags: string[]) {
  const cluster = (...args: string[]) => start('cluster', ...args, '--name', name)
  onTestFinished(async () => void (await cluster('down', '--delete-data').endsWith(0)))
  await start('up', '--name', name, '--runtime', 'fake', '--detach', ...flags).endsWith(0)
  const client = createApiClient(loadKubeconfig(clusterDirectory(name, root).kubeconfig), 'learner')
  onTestFinished(() => client.close())
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web:1' }] } }
  return {
    cluster,
    client,
    state: async (): Promise<ClusterState> => JSON.parse(await cluster('status', '--json').endsWith(0)),
    /** @param resource Deployments or ReplicaSets */
    createWeb: (resource: Resource) =>
      client.create(resource, {
        apiVersion: 'apps/v1',
        kind: resource.kind,
        metadata: { name: 'web', namespace: 'default' },
        spec: { replicas: 2, selector: { matchLabels: labels }, template },
      }),
    async pods(): Promise<string[]> {
      const { items } = await client.list<Pod>(resources.pods, { namespace: 'default' })
      return items.map(({ spec, status }) => `${spec?.containers[0]?.image} ${status?.phase}`)
    },
  }
}

it('starts a cluster, rolls out a Deployment, kills a component, and stops the cluster', {
  tags: 'not-sampled',
}, async () => {
  const { cluster, client, state, createWeb, pods } = await startCluster('default', '--etcd-members', '1')
  await createWeb(resources.deployments)
  await expect.poll(pods).toEqual(['web:1 Running', 'web:1 Running'])

  await cluster('kill', 'kube-scheduler').endsWith(0)
  const newImage = [{ op: 'replace', path: '/spec/template/spec/containers/0/image', value: 'web:2' }]
  const web = { namespace: 'default', name: 'web' }
  await client.patch<Deployment>(resources.deployments, web, 'application/json-patch+json', newImage)
  await expect.poll(pods).toEqual(['web:2 Running', 'web:2 Running'])

  const { supervisorPid, components } = await state()
  expect(components['kube-scheduler']?.restarts).toBe(1)
  await cluster('down').endsWith(0)
  const pids = [supervisorPid, ...Object.values(components).map(({ pid }) => pid!)]
  expect(pids.filter(isAlive)).toEqual([])
  await cluster('status').endsWith(1)
})

it('starts the small cluster, and cleans up after its supervisor was killed', async () => {
  const { cluster, state, createWeb, pods } = await startCluster('small', '--small')
  await createWeb(resources.replicaSets)
  await expect.poll(pods).toEqual(['web:1 Running', 'web:1 Running'])

  const { supervisorPid, components, controlSocket } = await state()
  process.kill(supervisorPid, 'SIGKILL')
  await expect.poll(() => isAlive(supervisorPid)).toBe(false)
  await cluster('down').endsWith(0)
  await expect.poll(() => Object.values(components).filter(({ pid }) => isAlive(pid!))).toEqual([])
  // On Windows, it is a named pipe, which ends with its process.
  if (process.platform !== 'win32') expect(existsSync(controlSocket!)).toBe(false)
})

it('loads a saved file into the small cluster, and tests it', { tags: 'not-sampled', timeout: 600_000 }, async () => {
  const cluster = watchedCluster(root, 'watched', environment())
  onTestFinished(async () => void (await cluster.command('down', '--delete-data')))
  await cluster.start('--small', '--mine', '3', '--runtime', 'fake', '--nodes', '1')
  cluster.saveWithLine(SCHEDULER, 'runScheduler', "console.log('my scheduler')")
  await cluster.says(/kube-scheduler \| my scheduler/)
  expect(await cluster.says(/Step 3\.13 /)).toMatch(/kube-scheduler runs your new code.*Step 3\.13 passes/s)
})

it('grades two submissions, of which one hangs', { timeout: GRADING_TIMEOUT_MS }, async () => {
  const hanging = RIGHT_QUEUE.replace(/^export function backoffMs.*/m, '$&\n  for (;;);')
  writeFiles(join(root, 'class/bob'), [[QUEUE, hanging]])
  writeFileSync(join(root, 'class/ann.zip'), zipSync({ [QUEUE]: Buffer.from(RIGHT_QUEUE) }))
  leaveJunkFiles(join(root, 'class'))
  // On a busy machine, the checker does not blame the code that hangs. It asks to grade it again, and exits with 1.
  const report = await start('checker', 'class', '--step', '3.1', '--trust', '--format', 'json').endsWith(0, 1)
  const [ann, bob]: SubmissionGrade[] = JSON.parse(report).submissions
  expect(ann).toMatchObject({ id: 'ann', status: 'graded', points: 10 })
  expect(bob).toMatchObject({ id: 'bob', points: 0 })
  expect(bob!.reason ?? bob!.labs[0]!.steps[0]!.detail).toMatch(/endless loop|time limit|too busy/)
})
