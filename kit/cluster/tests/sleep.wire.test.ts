/**
 * A laptop whose lid is closed, with a cluster running on it: all processes stand still, and the world goes on.
 *
 * To processes that are stopped and continued, all timers are late. After a real sleep only the calendar has moved on: the clock that
 * timers use stands still meanwhile. Each test tries one of the two.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { ApiObject, EndpointSlice, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createKitFolder, type KitFolder } from '#tests/testing/kit-folder.ts'
import { despiteElections } from '#tests/testing/test-cluster.ts'
import { type ClusterDirectory, clusterDirectory, readJsonFile } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'

const LIMIT_MS = 400_000
/** A node may be silent for 50 seconds; no lease of the cluster's own lasts longer. */
const LONGER_THAN_EVERY_LEASE_MS = 60_000

const app = { app: 'web' }
const podSpec = { containers: [{ name: 'web', image: 'brain-and-muscle/demo:1' }] }
const template = { metadata: { labels: app }, spec: podSpec }
const deployment = { metadata: { name: 'web' }, spec: { replicas: 2, selector: { matchLabels: app }, template } }
const service = { metadata: { name: 'web' }, spec: { selector: app, ports: [{ port: 80 }] } }

let folder: KitFolder
let directory: ClusterDirectory
let client: ApiClient | undefined
beforeEach(() => {
  folder = createKitFolder()
  directory = clusterDirectory('default', folder.path)
})
afterEach(async () => {
  client?.close()
  await folder.run(['cluster', 'down']).exitCode
  folder.remove()
}, LIMIT_MS)

/** A cluster with two pods behind a Service. */
async function start(environment?: NodeJS.ProcessEnv): Promise<ApiClient> {
  const up = folder.run(['up', '--detach', '--runtime', 'fake'], environment)
  expect(await up.exitCode, up.output()).toBe(0)
  const admin = createApiClient(loadKubeconfig(directory.kubeconfig))
  client = admin
  await despiteElections(() => admin.create(resources.deployments, deployment))
  await despiteElections(() => admin.create(resources.services, service))
  await untilReady(admin, 2)
  return admin
}

async function untilReady(client: ApiClient, count: number): Promise<void> {
  await eventually(async () => {
    const { items } = await client.list<EndpointSlice>(resources.endpointSlices, { namespace: 'default' })
    const ours = items.filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'web')
    const endpoints = ours.flatMap((slice) => slice.endpoints ?? [])
    expect(endpoints.filter(({ conditions }) => conditions?.ready)).toHaveLength(count)
  })
}

async function closeLidFor(close: () => Promise<void> | void): Promise<void> {
  const { supervisorPid, components } = readJsonFile<ClusterState>(directory.stateFile)!
  const pids = [supervisorPid, ...Object.values(components).map(({ pid }) => pid!)]
  for (const pid of pids) process.kill(pid, 'SIGSTOP')
  await close()
  for (const pid of pids) process.kill(pid, 'SIGCONT')
}

const podsOf = async (client: ApiClient) =>
  (await client.list<Pod>(resources.pods)).items.map(({ metadata }) => metadata.uid)

/** All parts work together again, the pods are the same, and no node was given up. */
async function expectNoHarm(client: ApiClient, podsBefore: readonly string[]): Promise<void> {
  const type = 'application/merge-patch+json'
  const web = { namespace: 'default', name: 'web' }
  await eventually(() => client.patch(resources.deployments, web, type, { spec: { replicas: 3 } }))
  await untilReady(client, 3)
  expect(await podsOf(client)).toEqual(expect.arrayContaining([...podsBefore]))
  const events = (await client.list<ApiObject & { reason?: string }>(resources.events)).items
  expect(events.filter(({ reason }) => reason === 'NodeNotReady')).toEqual([])
}

// The running cluster needs Linux.
it.runIf(process.platform === 'linux')(
  'a cluster keeps working after its processes were paused for longer than every lease',
  { timeout: LIMIT_MS },
  async () => {
    const client = await start()
    const pods = await podsOf(client)
    await closeLidFor(() => sleep(LONGER_THAN_EVERY_LEASE_MS))
    await expectNoHarm(client, pods)
  },
)

describeWith(['faketime'], 'a machine that sleeps for a night', () => {
  it('does not damage a cluster', { timeout: LIMIT_MS }, async () => {
    const calendar = join(folder.path, 'calendar')
    writeFileSync(calendar, '+0')
    const client = await start({
      LD_PRELOAD: execFileSync('faketime', ['-f', '+0', 'printenv', 'LD_PRELOAD'], { encoding: 'utf8' }).trim(),
      FAKETIME_TIMESTAMP_FILE: calendar,
      FAKETIME_CACHE_DURATION: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
    })
    const pods = await podsOf(client)
    await closeLidFor(() => writeFileSync(calendar, '+8h'))
    await eventually(async () => {
      const { items } = await client.list<{ spec: { renewTime: string } }>(resources.leases, {
        namespace: 'kube-node-lease',
      })
      for (const { spec } of items) expect(Date.parse(spec.renewTime)).toBeGreaterThan(Date.now() + 7 * 3_600_000)
    })
    await expectNoHarm(client, pods)
  })
})
