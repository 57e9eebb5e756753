/**
 * How a cluster begins and ends on a machine with people at it. Real processes; pods only pretend, so no engine is needed.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { volumeDir } from '#kubelet/given/volumes/volumes.ts'
import { until } from '#testing/eventually.ts'
import { hasTool } from '#testing/tools.ts'
import { createKitFolder, type KitFolder } from '#tests/testing/kit-folder.ts'
import { isRunning } from '#tests/testing/test-cluster.ts'
import { clusterDirectory, readJsonFile } from '../data/cluster-directory.ts'
import type { ClusterState } from '../data/cluster-state.ts'

const SMALL = ['--runtime', 'fake', '--nodes', '1', '--etcd-members', '1']
const STRICT_UMASK = 0o077

let folder: KitFolder
let otherDisk: string
// All starts use the programs that the first one compiles.
beforeAll(() => {
  folder = createKitFolder()
  otherDisk = mkdtempSync(join(tmpdir(), 'other-disk-'))
  symlinkSync(otherDisk, join(folder.path, '.cluster'))
  // No test here looks for the machine's engine.
  vi.stubEnv('DOCKER_HOST', `unix://${join(folder.path, 'docker.sock')}`)
})
afterAll(async () => {
  await stopCluster()
  vi.unstubAllEnvs()
  folder.remove()
  rmSync(otherDisk, { recursive: true, force: true })
})

const stateFile = () => clusterDirectory('default', folder.path).stateFile
const state = () => readJsonFile<ClusterState>(stateFile())!

/** Returns the output of `npm run cluster`. */
async function type(exitCode: number, ...args: string[]): Promise<string> {
  const command = folder.run(['cluster', ...args])
  expect(await command.exitCode, command.output()).toBe(exitCode)
  return command.output()
}

async function stopCluster(): Promise<void> {
  if (!existsSync(stateFile())) return
  await type(0, 'down')
  expect(readdirSync(join(otherDisk, 'default')).filter((name) => name.startsWith('.running'))).toEqual([])
}

/** A start takes seconds, so a test uses the cluster that the one before it has left running. */
async function connectToCluster(): Promise<ApiClient> {
  if (!existsSync(stateFile())) {
    const umask = process.umask(STRICT_UMASK)
    const start = folder.run(['up', '--detach', ...SMALL])
    process.umask(umask)
    expect(await start.exitCode, start.output()).toBe(0)
  }
  const client = createApiClient(loadKubeconfig(clusterDirectory('default', folder.path).kubeconfig))
  onTestFinished(() => client.close())
  return client
}

/** Command lines that name the folder: its components, and nothing else. */
function components(): string[] {
  const lines = execFileSync('ps', ['-eo', 'args'], { encoding: 'utf8' }).split('\n')
  return lines.filter((line) => line.includes(join(folder.path, '.cluster')))
}

/** An environment in which Node ends this program before its first line. */
function refusing(program: string): NodeJS.ProcessEnv {
  const file = join(folder.path, 'refuse.cjs')
  const refuse = "console.error('Node refuses an option.'); process.exit(9)"
  writeFileSync(file, `if (process.argv[1]?.endsWith('/${program}.mjs')) { ${refuse} }`)
  return { NODE_OPTIONS: `--require ${file}` }
}

// The running cluster needs Linux.
describe.runIf(process.platform === 'linux')('a cluster', () => {
  it('keeps a stopped component down until it is started, and says how to reach etcd', async () => {
    await connectToCluster()
    expect(await type(1, 'stop')).toContain('To stop the whole cluster, use "down".')
    expect(await type(1, 'stop', 'apiserver')).toContain('It has etcd-1, kube-apiserver,')

    await type(0, 'stop', 'kube-apiserver')
    const status = await type(0, 'status')
    expect(status).toMatch(/^kube-apiserver +stopped +0/m)
    expect(components().join()).not.toContain('kube-apiserver.mjs')
    const remedy = 'npm run cluster -- start kube-apiserver'
    expect(await type(1, 'up', ...SMALL)).toContain(remedy)
    expect(await type(1, 'open', 'shop')).toContain(remedy)
    expect(await type(1, 'explain', 'pod/shop')).toContain(remedy)
    const doctor = folder.run(['doctor', '--json'])
    await doctor.exitCode
    expect(doctor.output()).toContain(remedy)
    if (hasTool('etcdctl')) {
      const commands = status.split('To reach etcd with etcdctl:')[1]!
      const keys = execFileSync('sh', ['-c', commands], { cwd: folder.path, encoding: 'utf8' })
      expect(keys).toContain('/registry/minions/node-1')
    }

    await type(0, 'start', 'kube-apiserver')
    await expect.poll(() => type(0, 'status')).toMatch(/^kube-apiserver +\d+ +0.*^node-1 +Ready/ms)
  })

  it('switches a node off and on, and its simulated pods follow their restart policies', async () => {
    const client = await connectToCluster()
    const namespace = 'default'
    for (const restartPolicy of ['Always', 'Never']) {
      const metadata = { namespace, name: restartPolicy.toLowerCase(), labels: { test: 'power' } }
      const spec = { nodeName: 'node-1', restartPolicy, containers: [{ name: 'main', image: 'web' }] }
      await client.create<Pod>(resources.pods, { metadata, spec })
    }
    const pods = async () => {
      const { items } = await client.list<Pod>(resources.pods, { namespace, labelSelector: 'test=power' })
      return items.map(({ status }) => `${status?.phase} ${status?.containerStatuses?.[0]?.restartCount}`)
    }
    await expect.poll(pods).toEqual(['Running 0', 'Running 0'])

    expect(await type(1, 'stop', 'node-2')).toContain('It has node-1.')
    await type(0, 'stop', 'node-1')
    expect(components().join()).not.toMatch(/kubelet\.mjs|kube-proxy\.mjs/)
    expect(await type(0, 'status')).toMatch(/^node-1 +Ready, switched off/m)
    expect(await type(1, 'start', 'kubelet-node-1')).toContain('npm run cluster -- start node-1')

    await type(0, 'start', 'node-1')
    await expect.poll(pods).toEqual(['Running 1', 'Failed 0'])
  })

  it("lets pods of any user read their volumes, whatever the user's umask is", async () => {
    const client = await connectToCluster()
    const items = [{ path: 'deep/name', fieldRef: { fieldPath: 'metadata.name' } }]
    const { metadata } = await client.create<Pod>(resources.pods, {
      metadata: { name: 'reader', namespace: 'default' },
      spec: {
        containers: [{ name: 'main', image: 'demo:1', volumeMounts: [{ name: 'facts', mountPath: '/facts' }] }],
        volumes: [{ name: 'facts', downwardAPI: { items } }],
      },
    })
    const volume = volumeDir(clusterDirectory('default', folder.path).kubeletFolder('node-1'), metadata.uid, 'facts')
    await expect.poll(() => existsSync(join(volume, 'deep'))).toBe(true)
    expect(statSync(join(volume, 'deep')).mode & 0o777).toBe(0o755)
  })

  it.each([false, true])(
    'gives a node its true podCIDR, with its labels and taints (only kubelets create Nodes: %s)',
    async (onlyKubelets) => {
      const client = await connectToCluster()
      await folder.run(['cluster', 'stop', 'kubelet-node-1']).exitCode
      const metadata = { name: 'node-1', labels: { disk: 'ssd' } }
      const taint = { key: 'team', effect: 'PreferNoSchedule' }
      await client.delete(resources.nodes, { name: 'node-1' })
      await client.create<Node>(resources.nodes, { metadata, spec: { podCIDR: '172.31.1.0/24', taints: [taint] } })
      if (onlyKubelets) await letOnlyKubeletsCreateNodes(client)
      await stopCluster()

      const node = await (await connectToCluster()).get<Node>(resources.nodes, { name: 'node-1' })
      expect(node).toMatchObject({ metadata, spec: { podCIDR: '10.244.1.0/24', podCIDRs: ['10.244.1.0/24'] } })
      expect(node.spec?.taints).toContainEqual(taint)
    },
  )

  it('works on another disk, survives its supervisor, and ends with the terminal window', async () => {
    await connectToCluster()
    const healthy = folder.run(['cluster', 'status'])
    expect(await healthy.exitCode).toBe(0)
    expect(healthy.output()).toMatch(/^node-1 +Ready +127\.0\.0\.1/m)

    const { supervisorPid } = state()
    process.kill(supervisorPid, 'SIGKILL')
    await expect.poll(() => isRunning(supervisorPid)).toBe(false)
    const status = folder.run(['cluster', 'status'])
    expect(await status.exitCode).toBe(1)
    const before = components()
    expect(before.length).toBeGreaterThan(0)
    expect(status.output()).toContain(`${before.length} components are still running`)

    const second = folder.runInTerminal(['up', ...SMALL])
    await second.says(/Ready/)
    await expect.poll(components).toHaveLength(before.length)
    second.process.kill('SIGKILL')
    await expect.poll(components).toEqual([])
    await expect.poll(() => existsSync(stateFile())).toBe(false)
  })
})

describe.runIf(process.platform === 'linux')('a start', () => {
  beforeEach(stopCluster)

  it('says Ready only when the controllers have begun', async () => {
    const directory = clusterDirectory('late', folder.path)
    const controllersPid = () =>
      readJsonFile<ClusterState>(directory.stateFile)?.components['kube-controller-manager']?.pid
    const starting = folder.run(['up', '--name', 'late', ...SMALL])
    await until(() => controllersPid() !== undefined, 'the controllers have a process')
    const pid = controllersPid()!
    process.kill(pid, 'SIGSTOP')
    const client = createApiClient(loadKubeconfig(directory.kubeconfig))
    try {
      await starting.says(/waiting for the controllers|Ready/)
      expect(starting.output()).not.toContain('Ready')
      process.kill(pid, 'SIGCONT')
      await starting.says(/Ready/)
      const status = folder.run(['cluster', 'status'])
      expect(await status.exitCode).toBe(1)
      expect(status.output()).toContain('npm run cluster -- status --name late')
      await client.get(resources.serviceAccounts, { namespace: 'default', name: 'default' })
      const { spec } = await client.get<Node>(resources.nodes, { name: 'node-1' })
      expect(spec?.taints ?? []).toEqual([])
    } finally {
      client.close()
      if (await isRunning(pid)) process.kill(pid, 'SIGCONT')
      await folder.run(['cluster', 'down', '--name', 'late', '--delete-data']).exitCode
      await starting.exitCode
    }
  })

  it('blames etcd, and not the API server, if etcd keeps exiting', async () => {
    const start = folder.run(['up', ...SMALL], refusing('etcd'))
    expect(await start.exitCode).toBe(1)
    expect(start.output()).toMatch(/^etcd-1 keeps exiting.* code 9.*\n +Node refuses an option\.$/m)
    expect(start.output()).toMatch(/^✖ etcd, API server/m)
    expect(start.output()).not.toMatch(/^✔ etcd/m)
  })

  it('leaves the cluster up, but does not call it Ready, if the scheduler keeps exiting', async () => {
    const start = folder.run(['up', '--detach', ...SMALL], refusing('kube-scheduler'))
    expect(await start.exitCode, start.output()).toBe(1)
    expect(start.output()).toMatch(/kube-scheduler keeps exiting.*\n +Node refuses an option\./)
    expect(start.output()).not.toContain('Ready')
  })

  it('in the background leaves nothing after Ctrl-C', async () => {
    // Without a kubelet, no node becomes ready. So the start cannot end before the signal comes.
    const starting = folder.run(['up', '--detach', ...SMALL, '--without', 'kubelet'])
    await expect.poll(() => existsSync(stateFile())).toBe(true)
    // A terminal sends it to every process in front.
    const [child] = execFileSync('pgrep', ['-P', String(starting.process.pid)], { encoding: 'utf8' }).split('\n')
    for (const pid of [Number(child), starting.process.pid!]) process.kill(pid, 'SIGINT')
    expect(await starting.exitCode).toBe(130)
    expect(components()).toEqual([])
  })
})

async function letOnlyKubeletsCreateNodes(client: ApiClient): Promise<void> {
  const metadata = { name: 'only-kubelets' }
  const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['nodes'] }]
  const validations = [{ expression: "request.userInfo.username.startsWith('system:node:')" }]
  await client.create(resources.validatingAdmissionPolicies, {
    metadata,
    spec: { matchConstraints: { resourceRules }, validations },
  })
  const spec = { policyName: metadata.name, validationActions: ['Deny'] }
  await client.create(resources.validatingAdmissionPolicyBindings, { metadata, spec })
}

it('an etcd that does not answer is named', async () => {
  await stopCluster()
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1')
  await once(client, 'connect')
  // The client has this port, so nobody else can listen there.
  const endpoint = `http://127.0.0.1:${client.localPort}`
  const start = folder.run(['up', ...SMALL, '--etcd-endpoints', endpoint])
  expect(await start.exitCode).toBe(1)
  expect(start.output()).toContain(`No etcd answers at ${endpoint}.`)
  client.destroy()
  server.close()
})

it('without a Docker engine, "npm start" and "down" only say what to do', async () => {
  const start = folder.run(['up'])
  expect(await start.exitCode).toBe(1)
  expect(start.output()).toContain('No Docker engine answers')
  expect(start.output()).toContain('--runtime fake')
  const down = folder.run(['cluster', 'down'])
  expect(await down.exitCode).toBe(0)
  expect(start.output() + down.output()).not.toMatch(/^\s+at |^connect /m)
})
