/**
 * The check of pods on an engine of its own, which each test breaks in another way.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { missingTools, skipWithout } from '#testing/tools.ts'
import { type Habits, startDesktopProxy } from '#tests/testing/desktop-proxy.ts'
import { filtersBridges, mayStartEngine, startOtherEngine } from '#tests/testing/other-engine.ts'
import type { PodCheck } from '../data/last-start.ts'
import { ensureImages } from '../images/ensure-images.ts'
import { PAUSE_IMAGE } from '../images/recipes.ts'
import { execInContainer } from '../network/container-exec.ts'
import { CLUSTER_LABEL, claimNetwork, nodeIpOf, podCidrOf } from '../network/network.ts'
import { ensureNodeContainer } from '../network/node-container.ts'
import { removeOldPods } from '../network/remove-cluster.ts'
import { checkPods } from './pod-check.ts'
import type { TestPodPlace } from './test-pod.ts'

const NAME = 'check'
const WITHIN_MS = 180_000
const missing = [...missingTools(['busybox']), ...(mayStartEngine ? [] : ['root on a Linux with dockerd'])]

const failedWith = (message: RegExp) => ({ result: 'failed', message: expect.stringMatching(message) })

describe('on an engine with one node', skipWithout(process.env.CI ? [] : missing), () => {
  let engine: Awaited<ReturnType<typeof startOtherEngine>>
  let place: TestPodPlace

  beforeAll(async () => {
    engine = await startOtherEngine()
    await ensureImages(engine.docker)
    const network = await claimNetwork(engine.docker, NAME)
    const { subnet, gateway } = network
    const node = { nodeIp: nodeIpOf(network, 1), podCidr: podCidrOf(network, 1) }
    const options = { ...node, clusterName: NAME, nodeName: 'node-1', clusterCidr: subnet, gateway }
    const nodeContainer = await ensureNodeContainer(engine.docker, { ...options, kubeletPort: 10_250, peers: [] })
    place = { ...node, dockerName: NAME, subnet, nodeContainer, kubeletFolder: mkdtempSync(join(tmpdir(), 'kubelet-')) }
  })
  afterEach(async () => {
    const names = async () => (await engine.docker.listContainers({ all: true })).map(({ Names }) => Names[0])
    await expect.poll(names).toEqual([`/${place.nodeContainer}`])
    await expect.poll(() => readdirSync(place.kubeletFolder)).toEqual([])
    await expect.poll(() => onNode('iptables-save -t mangle')).not.toContain('-A PREROUTING')
  })
  afterAll(async () => {
    await engine.stop()
    rmSync(place.kubeletFolder, { recursive: true })
  })

  async function onNode(command: string): Promise<string> {
    const { exitCode, stdout, stderr } = await execInContainer(engine.docker, place.nodeContainer, [
      'sh',
      '-c',
      command,
    ])
    expect(exitCode, stderr).toBe(0)
    return stdout
  }

  async function check(habits: Habits = {}, timeoutMs = WITHIN_MS): Promise<PodCheck> {
    const proxy = await startDesktopProxy(engine.socket, habits)
    // After `afterEach`, which waits for the clean-up.
    onTestFinished(() => proxy.stop())
    return checkPods(new Dockerode({ socketPath: proxy.socket }), place, { timeoutMs })
  }

  function addRule(rule: string): void {
    engine.iptables(`-I ${rule}`)
    onTestFinished(() => engine.iptables(`-D ${rule}`))
  }

  describe('the check of pods', () => {
    it("passes, whatever a learner's kube-proxy has written", async () => {
      const rules = 'iptables -I INPUT -j DROP && iptables -I FORWARD -j DROP'
      await onNode(`${rules} && iptables -t nat -I PREROUTING -j DNAT --to-destination 127.0.0.1`)
      expect(await check()).toEqual({ result: 'passed' })
    })

    it('finds an engine that hides sandboxes by their names', async () => {
      const hides = ({ Names }: Dockerode.ContainerInfo) => Names[0]!.startsWith('/k8s_POD_')
      expect(await check({ hides })).toEqual(failedWith(/missing from the engine's list/))
    })

    it('finds an engine that rewrites the paths of mounts', async () => {
      expect(await check({ rewritesBinds: true })).toEqual(failedWith(/does not see the files.*CLUSTER_ENGINE_SOCKET/s))
    })

    it('finds a firewall between containers, and its advice helps', async ({ skip }) => {
      if (!filtersBridges()) skip('needs the kernel module br_netfilter')
      addRule('FORWARD -j DROP')
      const result = await check()
      expect(result).toEqual(failedWith(/do not reach other containers/))
      for (const [, rule] of JSON.stringify(result).matchAll(/sudo iptables -I (.+?ACCEPT)/g)) addRule(rule!)
      expect(await check()).toEqual({ result: 'passed' })
    })

    it('finds a rule that takes the address of the API server, and names only that address', async ({ skip }) => {
      if (!filtersBridges()) skip('needs the kernel module br_netfilter')
      // The packets still arrive at the node, but with another destination.
      addRule(`PREROUTING -t nat -d 10.96.0.1 -p tcp --dport 443 -j DNAT --to-destination ${place.nodeIp}`)
      expect(await check()).toEqual(failedWith(/packets for 10\.96\.0\.1:443 do not arrive/))
    })

    it('gives no verdict if the engine is too slow', async () => {
      let answerAgain = () => {}
      const delay = new Promise<void>((resolve) => (answerAgain = resolve))
      const result = await check({ delay }, 100)
      answerAgain()
      expect(result).toEqual({ result: 'not checked', message: expect.stringContaining('The machine may be busy') })
    })
  })

  describe('a sandbox of version 1.0', () => {
    const name = 'k8s_POD_web_default_uid-1_0'
    const body = { Image: PAUSE_IMAGE, Labels: { [CLUSTER_LABEL]: NAME, 'io.kubernetes.docker.type': 'podsandbox' } }

    it('is removed by a start, which keeps the sandboxes of today', async () => {
      const kubelet = connectDocker(engine.docker)
      await engine.docker.createContainer({ ...body, name })
      const id = await kubelet.createContainer('today', body)
      await removeOldPods(engine.docker, NAME)
      expect(await kubelet.inspectContainer(name)).toBeUndefined()
      expect(await kubelet.listContainers(body.Labels)).toMatchObject([{ Id: id, Labels: body.Labels }])
      await kubelet.removeContainer(id)
    })

    it('makes way for a new sandbox with its name, which a sandbox of today does not', async () => {
      const kubelet = connectDocker(engine.docker)
      const old = await engine.docker.createContainer({ ...body, name })
      const id = await kubelet.createContainer(name, body)
      expect(id).not.toBe(old.id)
      await expect(kubelet.createContainer(name, body)).rejects.toMatchObject({ statusCode: 409 })
      await kubelet.removeContainer(id)
    })
  })
})
