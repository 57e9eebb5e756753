/**
 * The two runbooks for a lost etcd: replace a member, and restore a snapshot. Real processes; pods only pretend.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { snapshotCommand, startRealEtcd } from '#kit/etcd-api/real-etcd.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createKitFolder } from '#tests/testing/kit-folder.ts'
import { despiteElections } from '#tests/testing/test-cluster.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { createRestoreDraft } from '../data/restore-draft.ts'
import { readLayout } from '../network/layout.ts'

const START = ['up', '--detach', '--runtime', 'fake', '--nodes', '1']
const WITHIN_MS = 120_000
const TIMEOUT_MS = 600_000

const folder = createKitFolder()
const directory = clusterDirectory('default', folder.path)
const backup = join(folder.path, 'backup.db')
vi.stubEnv('DOCKER_HOST', `unix://${join(folder.path, 'docker.sock')}`)
afterAll(async () => {
  await folder.run(['cluster', 'down']).exitCode
  vi.unstubAllEnvs()
  folder.remove()
})

async function type(exitCode: number, ...args: string[]): Promise<string> {
  const command = folder.run(args)
  expect(await command.exitCode, command.output()).toBe(exitCode)
  return command.output()
}

const memberOf = (name: string) => readLayout(directory.layoutFile)!.etcdMembers.find((each) => each.name === name)!

async function etcdctl(member: string, ...args: string[]): Promise<string> {
  const env = {
    ...process.env,
    ETCDCTL_API: '3',
    ETCDCTL_ENDPOINTS: `https://127.0.0.1:${memberOf(member).clientPort}`,
    ETCDCTL_CACERT: join(directory.pki, 'etcd-ca.crt'),
    ETCDCTL_CERT: join(directory.pki, 'apiserver-etcd-client.crt'),
    ETCDCTL_KEY: join(directory.pki, 'apiserver-etcd-client.key'),
  }
  return (await promisify(execFile)('etcdctl', args, { env })).stdout
}

function connect() {
  const client = createApiClient(loadKubeconfig(directory.kubeconfig))
  onTestFinished(() => client.close())
  return client
}

function createOrder(name: string) {
  return despiteElections(() => connect().create(resources.configMaps, { metadata: { name, namespace: 'default' } }))
}

async function orders(): Promise<string[]> {
  const { items } = await eventually(() => connect().list(resources.configMaps), WITHIN_MS)
  return items.map(({ metadata }) => metadata.name).filter((name) => name.startsWith('order-'))
}

/** An election can lose the answer to a change, so the list decides whether the change is still needed. */
async function changeUntil(isDone: (list: string) => boolean, ...change: string[]): Promise<void> {
  await eventually(async () => {
    if (!isDone(await etcdctl('etcd-2', 'member', 'list'))) await etcdctl('etcd-2', 'member', ...change)
  }, WITHIN_MS)
}

async function throughRealEtcd(snapshot: string): Promise<Buffer> {
  const real = await startRealEtcd({ snapshot })
  const client = createEtcdClient({ endpoints: [real.endpoint] })
  try {
    return await client.snapshot()
  } finally {
    client.close()
    await real.stop()
  }
}

describeWith(['etcd', 'etcdctl'], 'a cluster that loses the data of etcd', () => {
  beforeAll(() => type(0, ...START).then(() => {}), TIMEOUT_MS)

  it('gets a new member for a lost one, and serves meanwhile', { timeout: TIMEOUT_MS }, async () => {
    const id = await eventually(
      async () => /^(\w+), started, etcd-1,/m.exec(await etcdctl('etcd-2', 'member', 'list'))![1]!,
      WITHIN_MS,
    )
    await type(0, 'cluster', 'stop', 'etcd-1')
    await changeUntil((list) => !list.includes(id), 'remove', id)
    rmSync(join(directory.data, 'etcd-1'), { recursive: true })
    await eventually(async () => {
      if ((await orders()).length === 0) await createOrder('order-1')
    }, WITHIN_MS)
    const peerUrl = `https://127.0.0.1:${memberOf('etcd-1').peerPort}`
    await changeUntil((list) => list.includes(peerUrl), 'add', 'etcd-1', `--peer-urls=${peerUrl}`)
    await type(0, 'cluster', 'start', 'etcd-1')

    const read = () => etcdctl('etcd-1', 'get', '/registry/configmaps/default/order-1', '--keys-only')
    expect(await eventually(read, WITHIN_MS)).toContain('order-1')
  })

  it('comes back from a snapshot that has been through the real etcd', { timeout: TIMEOUT_MS }, async () => {
    await eventually(() => etcdctl('etcd-1', 'snapshot', 'save', backup), WITHIN_MS)
    await createOrder('order-2')
    const { resourceVersion } = await eventually(() => connect().list(resources.configMaps), WITHIN_MS)
    await type(0, 'cluster', 'down')

    const before = readFiles(directory.data)
    writeFileSync(join(folder.path, 'cut.db'), readFileSync(backup).subarray(0, -1))
    expect(await type(1, 'cluster', 'restore', 'cut.db')).toMatch(/nothing has changed.*damaged/s)
    expect(readFiles(directory.data)).toEqual(before)

    writeFileSync(backup, await throughRealEtcd(backup))
    expect(await type(0, 'cluster', 'restore', 'backup.db')).toMatch(/To undo this: .* restore \S+-set-aside/)
    const draft = createRestoreDraft(directory)
    await type(0, ...START)
    expect(existsSync(draft)).toBe(false)
    expect(await orders()).toEqual(['order-1'])

    // A client that has seen the lost order must list again.
    const resumed = connect().watch(resources.configMaps, { resourceVersion }, AbortSignal.timeout(WITHIN_MS))
    await expect(resumed[Symbol.asyncIterator]().next()).rejects.toMatchObject({ reason: 'Expired' })
  })

  it('names a member without data at the start', { timeout: TIMEOUT_MS }, async () => {
    await type(0, 'cluster', 'down')
    rmSync(join(directory.data, 'etcd-2'), { recursive: true })
    expect(await type(1, ...START)).toMatch(/etcd-2 has lost its data.*Replacing a member of etcd/s)
    expect(await orders()).toEqual(['order-1'])
  })

  it('refuses a folder that etcdctl has restored, with a command that works', { timeout: TIMEOUT_MS }, async () => {
    await type(0, 'cluster', 'down')
    const member = join(directory.data, 'etcd-1')
    rmSync(member, { recursive: true })
    snapshotCommand('restore', backup, '--data-dir', member)

    const [, file] = /npm run cluster -- restore "(.+)" --name default/.exec(await type(1, ...START))!
    await type(0, 'cluster', 'restore', file!, '--name', 'default')
    await type(0, ...START)
    expect(await orders()).toEqual(['order-1'])
  })
})
