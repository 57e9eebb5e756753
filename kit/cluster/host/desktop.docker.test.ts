/**
 * The README's commands, through a proxy with the habits of Docker Desktop and Rancher Desktop.
 *
 * The engine behind it has no network, so a local image stands in for the base image. If TEST_ENGINE_SOCKET names an
 * engine, the test uses that one with the real base image, and leaves its firewall alone.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { eventually } from '#testing/eventually.ts'
import { missingTools, skipWithout } from '#testing/tools.ts'
import { startDesktopProxy } from '#tests/testing/desktop-proxy.ts'
import { filtersBridges, makeBaseImage, mayStartEngine, startOtherEngine } from '#tests/testing/other-engine.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { CLUSTER_LABEL, networkName } from '../network/network.ts'

const WITHIN_MS = 180_000
const givenSocket = process.env.TEST_ENGINE_SOCKET
const name = `desktop-${process.pid}`
const cluster = createTestCluster(name)
const FLAGS = ['--name', name, '--detach', '--etcd-members', '1']

/** Rejects unless the exit code is 0. */
async function npmRun(...args: string[]): Promise<string> {
  const env = { ...process.env, NO_COLOR: '1' }
  const { stdout } = await promisify(execFile)(process.execPath, ['cli/start.mjs', ...args], { env })
  return stdout
}

const needsOfOwnEngine = [...missingTools(['busybox']), ...(mayStartEngine ? [] : ['root on a Linux with dockerd'])]
const missing = [...missingTools(['kubectl']), ...(givenSocket ? [] : needsOfOwnEngine)]

describe('an engine with the habits of a desktop product', skipWithout(process.env.CI ? [] : missing), () => {
  let ownEngine: Awaited<ReturnType<typeof startOtherEngine>> | undefined
  let proxy: Awaited<ReturnType<typeof startDesktopProxy>>
  /** It sees what the proxy hides. */
  let engine: Dockerode

  beforeAll(async () => {
    if (!givenSocket) {
      ownEngine = await startOtherEngine()
      await makeBaseImage(ownEngine.docker, 'test-base:1')
      vi.stubEnv('CLUSTER_BASE_IMAGE', 'test-base:1')
    }
    const socketPath = givenSocket ?? ownEngine!.socket
    engine = new Dockerode({ socketPath })
    proxy = await startDesktopProxy(socketPath)
    vi.stubEnv('DOCKER_HOST', `unix://${proxy.socket}`)
  })
  afterAll(async () => {
    try {
      await npmRun('cluster', 'down', '--delete-data', '--name', name)
    } finally {
      proxy.stop()
      await ownEngine?.stop()
      vi.unstubAllEnvs()
    }
  })

  const containers = () => engine.listContainers({ all: true, filters: { label: [`${CLUSTER_LABEL}=${name}`] } })

  it("runs the README's commands with real containers, and leaves nothing", async () => {
    const output = await npmRun('up', '--mine', '4', ...FLAGS)
    expect(output).toMatch(/Ready in .*components run in the container/s)
    expect(output).toMatch(/Starting in the background.*Only the first start does this/s)
    expect(output).not.toMatch(/✖|Not checked/)

    await cluster.kubectl('apply', '-f', 'kit/examples/shop/shop.yaml')
    await cluster.kubectl('run', 'client', '-n', 'kube-system', '--image', 'brain-and-muscle/demo:1')
    await cluster.kubectl('rollout', 'status', 'deployment/shop', '--timeout', `${WITHIN_MS}ms`)
    expect(await cluster.kubectl('get', 'replicasets')).toMatch(/^shop-\w+ +3 +3 +3 /m)
    const visit = () =>
      cluster.kubectl('exec', 'client', '-n', 'kube-system', '--', 'wget', '-qO-', 'http://shop.default')
    expect(await eventually(visit, WITHIN_MS)).toContain('Socks & Co.')
    const restarts = await cluster.kubectl('get', 'pods', '-A', '-o', 'jsonpath={..restartCount}')
    expect(restarts).toBe('0 0 0 0')

    // A running sandbox of version 1.0, which the proxy hides.
    const Labels = { [CLUSTER_LABEL]: name, 'io.kubernetes.docker.type': 'podsandbox' }
    const old = await engine.createContainer({
      Image: PAUSE_IMAGE,
      Labels,
      HostConfig: { NetworkMode: networkName(name) },
    })
    await old.start()
    await npmRun('cluster', 'down', '--delete-data', '--name', name)
    expect(await containers()).toEqual([])
  })

  it('names a neighbouring kube-proxy at the start, in the status and in doctor, and stays up', async ({ skip }) => {
    if (!ownEngine || !filtersBridges()) return skip('needs an engine of its own, and the kernel module br_netfilter')
    // As from WSL. The check comes to the packets only if the pod has seen its file.
    Object.assign(proxy.habits, { rewritesBinds: true, hasRawSocket: true })
    const rule = 'PREROUTING -t nat -d 10.96.0.10 -p udp --dport 53 -j REDIRECT --to-ports 5353'
    ownEngine.iptables(`-I ${rule}`)
    onTestFinished(() => ownEngine?.iptables(`-D ${rule}`))
    const finding = /packets for 10\.96\.0\.10:53 do not arrive.*another Kubernetes.*Turn off Kubernetes/s

    const start = npmRun('up', '--small', '--nodes', '1', '--name', name, '--detach')
    await expect(start).rejects.toMatchObject({ code: 1, stdout: expect.stringMatching(finding) })
    await expect(start).rejects.toMatchObject({ stdout: expect.not.stringContaining('Ready') })
    expect(await npmRun('cluster', 'status', '--name', name)).toMatch(finding)
    const findings = JSON.parse(await npmRun('doctor', '--json'))
    expect(findings).toContainEqual(
      expect.objectContaining({ verdict: 'failed', remedy: expect.stringMatching(finding) }),
    )
    expect(findings).toContainEqual(
      expect.objectContaining({ found: expect.stringContaining('Docker Desktop, version') }),
    )
    expect((await containers()).map(({ Names }) => Names[0]).sort()).toEqual([`/bm-${name}-host`, `/bm-${name}-node-1`])
    expect(await cluster.kubectl('get', 'pods', '-A', '-o', 'name')).toBe('')
  })
})
