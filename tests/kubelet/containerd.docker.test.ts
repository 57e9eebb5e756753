/**
 * containerd, through the Container Runtime Interface: it passes the suite of all runtimes, and a kubelet runs pods with it.
 *
 * @module-tag slow
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { DEMO_IMAGE } from '#cluster/images/recipes.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { ImageService, RuntimeService } from '#kit/contracts/cri.ts'
import { type CriClient, connectCri } from '#kubelet/given/cri/cri-client.ts'
import { rotateLogFile } from '#kubelet/given/cri/cri-logs.ts'
import { createCriRuntime } from '#kubelet/given/cri/cri-runtime.ts'
import { podDir } from '#kubelet/given/volumes/volumes.ts'
import { runtimeSuite } from '#testing/suites/runtime-suite.ts'
import { describeWith } from '#testing/tools.ts'
import { type Containerd, POD_IP, startContainerd } from './testing/containerd.ts'
import { type KubeletCluster, startKubeletClusterWith } from './testing/kubelet-cluster.ts'

describeWith(['docker', 'containerd', 'kubectl'], 'containerd', () => {
  let containerd: Containerd
  let client: CriClient
  let runtime: RuntimeService & ImageService

  beforeAll(async () => {
    containerd = await startContainerd()
    client = connectCri(containerd.endpoint)
    const logDirectory = join(containerd.directory, 'logs')
    runtime = createCriRuntime(client, { clusterName: 'test', nodeName: 'node-1', logDirectory })
  })
  afterAll(async () => {
    for (const { id } of (await runtime?.listPodSandbox()) ?? []) await runtime.removePodSandbox(id)
    client?.close()
    await containerd?.stop()
  })

  runtimeSuite(() => runtime, [], { reportsEvents: false })

  describe('with a kubelet', () => {
    let cluster: KubeletCluster<RuntimeService>
    beforeAll(async () => {
      cluster = await startKubeletClusterWith(runtime)
    })
    afterAll(() => cluster?.stop())

    const idOf = ({ status }: Pod) => status?.containerStatuses?.[0]?.containerID?.replace('containerd://', '')

    it('runs a pod with an address, a volume in memory and two attempts, until it is deleted', async () => {
      const script = `echo "at $POD_IP"; test -e /memory/seen || { touch /memory/seen; exit 3; }
        nc -l -p 8080 -e echo hello & trap "exit 0" TERM; while :; do sleep 0.1; done`
      const main = {
        name: 'main',
        image: DEMO_IMAGE,
        command: ['sh', '-c', script],
        env: [{ name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }],
        volumeMounts: [{ name: 'memory', mountPath: '/memory' }],
      }
      const volumes = [{ name: 'memory', emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } }]
      await cluster.runPod('web', { containers: [main], volumes })
      const pod = await cluster.untilPod('web', ({ status }) => status?.containerStatuses?.[0]?.restartCount === 1)
      expect(pod.status).toMatchObject({
        podIP: POD_IP,
        containerStatuses: [
          { containerID: expect.stringMatching(/^containerd:/), lastState: { terminated: { exitCode: 3 } } },
        ],
      })
      await expect.poll(() => cluster.kubectl.output('logs web')).toBe(`at ${POD_IP}\n`)
      const { status } = await client.call<{ status: { logPath: string } }>('ContainerStatus', {
        containerId: idOf(pod),
      })
      await rotateLogFile(status.logPath, () => client.call('ReopenContainerLog', { containerId: idOf(pod) }), 1)
      await cluster.kubectl.output('exec web -- sh -c "echo again > /proc/1/fd/1"')
      await expect.poll(() => cluster.kubectl.output('logs web')).toBe('again\n')
      expect(await cluster.kubectl.output('exec web -- grep /memory /proc/mounts')).toContain('size=1024k')
      const [sandbox] = await runtime.listPodSandbox({ podUid: pod.metadata.uid })
      await expect.poll(async () => text(await runtime.portForward(sandbox!.id, 8080))).toBe('hello\n')

      const folder = podDir(cluster.rootDir, pod.metadata.uid)
      expect(existsSync(folder)).toBe(true)
      await cluster.kubectl.output('delete pod web')
      // The kubelet's last act, after the sandbox is removed and the volume is unmounted.
      await expect.poll(() => existsSync(folder)).toBe(false)
      expect(await runtime.listPodSandbox({ podUid: pod.metadata.uid })).toEqual([])
    })
  })
})
