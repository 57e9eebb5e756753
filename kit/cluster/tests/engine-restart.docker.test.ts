/**
 * The Docker engine is restarted, by an update or with the machine, under a running cluster.
 *
 * The engine is one of the test's own, with its socket, data and containerd in a folder, and its hands off the machine's firewall: that
 * of the machine is not to be stopped.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag not-sampled
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import Dockerode from 'dockerode'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { eventually } from '#testing/eventually.ts'
import { skipWithout } from '#testing/tools.ts'
import { createKitFolder, type KitFolder } from '#tests/testing/kit-folder.ts'
import { clusterDirectory } from '../data/cluster-directory.ts'

const LIMIT_MS = 400_000
const mayStartEngine = process.getuid?.() === 0 && spawnSync('dockerd', ['--version']).status === 0

let folder: KitFolder
let home: string
let engine: ChildProcess | undefined

beforeEach(() => {
  folder = createKitFolder()
  // Sockets have short names.
  home = mkdtempSync(join(tmpdir(), 'engine-'))
  // Without a bridge of its own, it would remove `docker0`, which belongs to the machine's engine.
  ip('link', 'add', bridge(), 'type', 'bridge')
  ip('address', 'add', '198.18.77.1/24', 'dev', bridge())
})
afterEach(async () => {
  await folder.run(['cluster', 'down'], environment()).exitCode
  await stopEngine()
  ip('link', 'delete', bridge())
  folder.remove()
  rmSync(home, { recursive: true })
}, LIMIT_MS)

const bridge = () => basename(home)
const ip = (...args: string[]) => execFileSync('ip', args)
const socket = () => join(home, 'docker.sock')
const environment = () => ({ DOCKER_HOST: `unix://${socket()}` })

async function startEngine(): Promise<void> {
  const place = ['--host', `unix://${socket()}`, '--data-root', join(home, 'data'), '--exec-root', join(home, 'exec')]
  const names = [
    '--containerd-namespace',
    basename(home),
    '--containerd-plugins-namespace',
    `${basename(home)}-plugins`,
  ]
  const hostsNetwork = [
    `--bridge=${bridge()}`,
    '--iptables=false',
    '--ip6tables=false',
    '--ip-forward=false',
    '--ip-masq=false',
  ]
  engine = spawn('dockerd', [...place, '--pidfile', join(home, 'pid'), ...names, ...hostsNetwork], { stdio: 'ignore' })
  await eventually(() => new Dockerode({ socketPath: socket() }).ping())
}

async function stopEngine(): Promise<void> {
  if (!engine || engine.exitCode !== null) return
  const ended = once(engine, 'exit')
  engine.kill('SIGTERM')
  await ended
}

describe('a restart of the Docker engine', skipWithout(mayStartEngine ? [] : ['root on a Linux with dockerd']), () => {
  it('stops nodes and pods, and the cluster starts them again', { timeout: LIMIT_MS }, async () => {
    await startEngine()
    const up = folder.run(['up', '--detach', '--nodes', '1', '--etcd-members', '1'], environment())
    expect(await up.exitCode, up.output()).toBe(0)
    const client = createApiClient(loadKubeconfig(clusterDirectory('default', folder.path).kubeconfig))
    const web = { namespace: 'default', name: 'web' }
    const docker = new Dockerode({ socketPath: socket() })
    /** Returns the restart count, once the pod is ready and the engine runs the container that its status names. */
    const untilStarted = () =>
      eventually(async () => {
        const { status } = await client.get<Pod>(resources.pods, web)
        const { ready, containerID, restartCount } = status!.containerStatuses![0]!
        const { State } = await docker.getContainer(containerID!.replace('docker://', '')).inspect()
        expect({ ready, isRunning: State.Running }).toEqual({ ready: true, isRunning: true })
        return restartCount
      })
    const containers = [{ name: 'web', image: 'brain-and-muscle/demo:1' }]
    await eventually(() => client.create(resources.pods, { metadata: web, spec: { containers } }))
    expect(await untilStarted()).toBe(0)

    await stopEngine()
    await startEngine()
    // An engine that shuts down stops all containers at once, and still answers on open connections. If the pod's
    // container ends before the node's does, the kubelet rightly restarts it, and that attempt ends with the engine.
    expect(await untilStarted()).toBeOneOf([1, 2])
    client.close()
  })
})
