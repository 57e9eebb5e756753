/** Steps 5.1 to 5.7 with real containers: a whole kubelet, the simulated API server, and Docker. */
import { text } from 'node:stream/consumers'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect } from 'vitest'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { claimNetwork, networkName, podCidrOf } from '#cluster/network/network.ts'
import { removeCluster } from '#cluster/network/remove-cluster.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { labTest } from '#testing/lab-test.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { describeWith } from '#testing/tools.ts'
import { isRunning, mainState } from './fixtures.ts'
import { type Rig, startRig } from './kubelet-rig.ts'

const clusterName = `kubelet-step-7-${process.pid}`
const timeoutMs = 60_000
const image = 'brain-and-muscle/demo:1'

describeWith(['docker'], 'a kubelet with Docker', () => {
  const docker = new Dockerode()
  let rig: Rig

  beforeAll(async () => {
    await ensureImages(docker)
    const addresses = await claimNetwork(docker, clusterName)
    const runtime = createDockerRuntime(connectDocker(docker), {
      clusterName,
      nodeName: 'node-1',
      network: networkName(clusterName),
      nodeIp: '',
      nodeContainer: undefined,
      sandboxImage: 'brain-and-muscle/pause:1',
    })
    rig = await startRig({ runtime, podCidr: podCidrOf(addresses, 1) })
  }, 60_000 * timeoutFactor)
  afterAll(async () => {
    await rig?.stop()
    await removeCluster(docker, clusterName)
  }, 60_000 * timeoutFactor)

  const containerIds = async () => {
    const filters = { label: [`brain-and-muscle.cluster=${clusterName}`] }
    return (await docker.listContainers({ all: true, filters })).map(({ Id }) => Id).sort()
  }

  const runsOutOfMemory = async (container: Dockerode.Container) => {
    await container.kill({ signal: 'SIGUSR1' })
    const filters = { container: [container.id], event: ['oom'] }
    const events = await docker.getEvents({ since: 0, until: Math.ceil(Date.now() / 1000), filters })
    return (await text(events)) !== ''
  }

  labTest(
    'runs a pod, finds it again after a restart, and removes it',
    {
      scenario: 'A pod runs. The kubelet is stopped and started. Then the pod is deleted.',
      rule: 'The same containers keep running. After the deletion, none is left.',
      source: 'kubernetes pkg/kubelet/kubelet.go',
      timeoutMs,
    },
    async () => {
      await rig.create('web', 'trap "exit 0" TERM; while true; do sleep 0.1; done')
      await rig.until('web', isRunning)
      const before = await containerIds()
      expect(before).toHaveLength(2)
      await rig.stopKubelet()
      await rig.startKubelet()
      // Another pod that gets as far as this proves that the kubelet has looked around.
      await rig.create('other', 'trap "exit 0" TERM; while true; do sleep 0.1; done')
      await rig.until('other', isRunning)
      expect(await containerIds()).toEqual(expect.arrayContaining(before))
      expect(await containerIds()).toHaveLength(4)
      await Promise.all([rig.delete('web'), rig.delete('other')])
      await Promise.all([rig.untilGone('web'), rig.untilGone('other')])
      await expect.poll(containerIds, { timeout: 20_000 * timeoutFactor }).toEqual([])
    },
  )

  labTest(
    'restarts a container that crashed, and reports how it ended',
    {
      scenario: 'One container exits with 3. A process of another one uses more memory than its limit.',
      rule: 'The status shows CrashLoopBackOff with the exit code, and OOMKilled.',
      source: 'kubernetes kubelet_pods.go',
      timeoutMs,
    },
    async () => {
      await rig.create('crash', 'exit 3')
      const script = 'trap "tail /dev/zero" USR1; trap "exit 137" USR2; while true; do sleep 0.1; done'
      const greedy = { name: 'main', image, command: ['sh', '-c', script], resources: { limits: { memory: '16Mi' } } }
      await rig.create('greedy', '', { restartPolicy: 'Never', containers: [greedy] })
      const crash = await rig.until('crash', (pod) => mainState(pod)?.waiting?.reason === 'CrashLoopBackOff')
      expect(crash.status?.containerStatuses?.[0]).toMatchObject({
        restartCount: 1,
        lastState: { terminated: { exitCode: 3 } },
      })
      // Docker misses a lack of memory at the start or the very end of a container. So it happens in between.
      const running = await rig.until('greedy', isRunning)
      const { containerID = '' } = running.status!.containerStatuses![0]!
      const container = docker.getContainer(containerID.replace('docker://', ''))
      await expect.poll(() => runsOutOfMemory(container)).toBe(true)
      await container.kill({ signal: 'SIGUSR2' })
      const killed = await rig.until('greedy', ({ status }) => status?.phase === 'Failed')
      expect(mainState(killed)?.terminated).toMatchObject({ exitCode: 137, reason: 'OOMKilled' })
    },
  )
})
