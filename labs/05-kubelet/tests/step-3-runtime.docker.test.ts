/** Step 5.3 with a real engine: the Docker runtime passes the same suite as the fake one, and more. */
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect } from 'vitest'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { claimNetwork, networkName, podCidrOf } from '#cluster/network/network.ts'
import { removeCluster } from '#cluster/network/remove-cluster.ts'
import { criLabels, type PodSandboxConfig } from '#kit/contracts/cri.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { nextPodIp } from '#kubelet/pod-ips.ts'
import { labTest } from '#testing/lab-test.ts'
import { runtimeSuite } from '#testing/suites/runtime-suite.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { describeWith } from '#testing/tools.ts'

const clusterName = `kubelet-step-3-${process.pid}`
const nodeContainer = `bm-${clusterName}-node-1`
const timeoutMs = 30_000

describeWith(['docker'], 'the Docker runtime', () => {
  const dockerode = new Dockerode()
  const place = {
    clusterName,
    nodeName: 'node-1',
    network: networkName(clusterName),
    nodeIp: '',
    nodeContainer: undefined,
    sandboxImage: 'brain-and-muscle/pause:1',
  }
  const runtime = createDockerRuntime(connectDocker(dockerode), place)
  const ips: string[] = []

  beforeAll(async () => {
    await ensureImages(dockerode)
    const cidr = podCidrOf(await claimNetwork(dockerode, clusterName), 1)
    for (let number = 0; number < 20; number++) ips.push(nextPodIp(cidr, ips.at(-1), new Set(ips))!)
  }, 60_000 * timeoutFactor)
  afterAll(() => removeCluster(dockerode, clusterName), 30_000 * timeoutFactor)

  runtimeSuite(() => runtime, ips)

  labTest(
    'gives a real container its environment, limits, volume and network',
    {
      scenario:
        'A container has an environment variable, a limit of 32 MiB of memory and a mounted directory. Its pod has an address.',
      rule: 'The process in the container finds what the pod asks for.',
      source: 'kubernetes core/v1 Container',
      timeoutMs,
    },
    async () => {
      const metadata = { name: 'real', namespace: 'default', uid: `${clusterName}-real`, attempt: 0 }
      const labels = { [criLabels.podUid]: metadata.uid }
      const sandbox: PodSandboxConfig = { metadata, hostname: 'real', ip: ips.at(-1), labels, annotations: {} }
      const sandboxId = await runtime.runPodSandbox(sandbox)
      const id = await runtime.createContainer(
        sandboxId,
        {
          metadata: { name: 'main', attempt: 0 },
          image: 'brain-and-muscle/demo:1',
          command: ['sh', '-c'],
          args: ['sleep 1000'],
          envs: [{ key: 'GREETING', value: 'hello there' }],
          mounts: [{ hostPath: '/etc', containerPath: '/host-etc', readonly: true }],
          labels,
          annotations: {},
          resources: { memoryLimitBytes: 32 * 1024 * 1024, cpuShares: 102 },
          stdin: false,
          stdinOnce: false,
          tty: false,
        },
        sandbox,
      )
      await runtime.startContainer(id)
      const script =
        'echo $GREETING; hostname; test -d /host-etc && echo mounted; touch /host-etc/x 2>/dev/null || echo read-only; ip -4 addr show eth0'
      const { stdout } = await runtime.execSync(id, ['sh', '-c', script], 10 * timeoutFactor)
      expect(stdout.split('\n').slice(0, 4)).toEqual(['hello there', 'real', 'mounted', 'read-only'])
      expect(stdout).toContain(`inet ${ips.at(-1)}/`)
      const { HostConfig } = await dockerode.getContainer(id).inspect()
      expect(HostConfig).toMatchObject({ Memory: 33_554_432, MemorySwap: 33_554_432, CpuShares: 102 })
      await runtime.removePodSandbox(sandboxId)
    },
  )

  labTest(
    'knows whether its node is running',
    {
      scenario: 'The container that is the node runs, is paused, continues, and is removed.',
      rule: 'The kubelet of a node that does not run must do nothing, as if its machine were switched off.',
      source: 'docs/architecture.md: a node is a container',
      timeoutMs,
    },
    async () => {
      const onNode = createDockerRuntime(connectDocker(dockerode), { ...place, nodeContainer })
      const isOn = async () => (await onNode.status()).find(({ type }) => type === 'MachineRunning')?.status
      expect(await isOn()).toBe(false)
      const Labels = { 'brain-and-muscle.cluster': clusterName }
      const node = await dockerode.createContainer({ name: nodeContainer, Image: place.sandboxImage, Labels })
      await node.start()
      expect(await isOn()).toBe(true)
      await node.pause()
      expect(await isOn()).toBe(false)
      await node.unpause()
      expect(await isOn()).toBe(true)
      await node.remove({ force: true })
      expect(await isOn()).toBe(false)
    },
  )
})
