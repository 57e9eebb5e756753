/**
 * Image volumes, env files and the limits of a whole pod, with real containers.
 *
 * @module-tag slow
 */
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { PAUSE_IMAGE } from '#cluster/images/recipes.ts'
import { claimNetwork, networkName, podCidrOf } from '#cluster/network/network.ts'
import { removeCluster } from '#cluster/network/remove-cluster.ts'
import { withPodCgroups } from '#cluster/runtimes/pod-cgroups.ts'
import { unpackImage } from '#cluster/runtimes/unpack-image.ts'
import type { Container, Pod, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { describeWith } from '#testing/tools.ts'
import { type KubeletCluster, NODE, startKubeletClusterWith } from './testing/kubelet-cluster.ts'

const clusterName = `features-${process.pid}`

const shell = (name: string, script: string, more: Partial<Container> = {}): Container => {
  return { name, image: PAUSE_IMAGE, command: ['sh', '-c', script], ...more }
}

describeWith(['docker', 'kubectl'], 'a pod with real containers', () => {
  const docker = new Dockerode()
  let cluster: KubeletCluster<RuntimeService>

  beforeAll(async () => {
    await ensureImages(docker)
    const addresses = await claimNetwork(docker, clusterName)
    const place = { clusterName, nodeName: NODE, network: networkName(clusterName), nodeIp: '' }
    const runtime = {
      ...createDockerRuntime(connectDocker(docker), { ...place, nodeContainer: undefined, sandboxImage: PAUSE_IMAGE }),
      unpackImage: (image: string, folder: string) => unpackImage(docker, clusterName, image, folder),
    }
    const options = { podCidr: podCidrOf(addresses, 1) }
    cluster = await startKubeletClusterWith(withPodCgroups(runtime, docker, clusterName), options)
  })
  afterAll(async () => {
    await cluster?.stop()
    await removeCluster(docker, clusterName)
  })

  const create = (name: string, spec: PodSpec) =>
    cluster.client.create<Pod>(resources.pods, {
      metadata: { name, namespace: 'default' },
      spec: { nodeName: NODE, restartPolicy: 'Never', terminationGracePeriodSeconds: 0, ...spec },
    })
  const untilEnded = (name: string) =>
    cluster.untilPod(name, ({ status }) => /Succeeded|Failed/.test(status?.phase ?? ''))
  const untilWaiting = (name: string, text: string) =>
    cluster.untilPod(name, ({ status }) =>
      JSON.stringify(status?.containerStatuses?.[0]?.state?.waiting ?? '').includes(text),
    )

  it.concurrent('mounts an image read-only, as a whole and in part', async () => {
    const volumeMounts = [
      { name: 'image', mountPath: '/whole' },
      { name: 'image', mountPath: '/part', subPath: 'bin' },
    ]
    const script = 'ls /whole/bin/sh /part/sh; (: > /whole/new; true) 2>&1; (: > /part/new; true) 2>&1; true'
    const volumes = [{ name: 'image', image: { reference: PAUSE_IMAGE } }]
    await create('image', { containers: [shell('main', script, { volumeMounts })], volumes })
    await untilEnded('image')
    expect(await cluster.kubectl.output('logs image')).toMatch(
      /^\/part\/sh\n\/whole\/bin\/sh\n(.*Read-only file system\n?){2}$/,
    )
  })

  it.concurrent.each([
    ['no-image', { reference: 'brain-and-muscle/missing:1', pullPolicy: 'Never' }, '', 'ErrImageNeverPull'],
    ['no-part', { reference: PAUSE_IMAGE }, 'missing', 'cannot be opened: ENOENT'],
  ])('waits with an image volume: %s', async (name, image, subPath, text) => {
    const volumeMounts = [{ name: 'image', mountPath: '/image', subPath }]
    await create(name, { containers: [shell('main', 'true', { volumeMounts })], volumes: [{ name: 'image', image }] })
    await untilWaiting(name, text)
  })

  const withEnvFile = (script: string): PodSpec => {
    const env = [{ name: 'COLOR', valueFrom: { fileKeyRef: { volumeName: 'env', path: 'file', key: 'A' } } }]
    return {
      initContainers: [shell('write', script, { volumeMounts: [{ name: 'env', mountPath: '/env' }] })],
      containers: [shell('main', 'echo $COLOR', { env })],
      volumes: [{ name: 'env', emptyDir: { medium: 'Memory' } }],
    }
  }

  it.concurrent('takes a variable from the file of an init container', async () => {
    await create('env', withEnvFile(`echo "A='light blue'" > /env/file`))
    await untilEnded('env')
    expect((await cluster.kubectl.output('logs env -c main')).trim()).toBe('light blue')
  })

  it.concurrent('follows no link out of the volume for that', async () => {
    await create('link', withEnvFile('ln -s /etc/os-release /env/file'))
    await untilWaiting('link', 'leads outside its volume')
  })

  it.concurrent('limits the memory of its containers together', async () => {
    // `dd` holds 40Mi while it waits for a pipe that nobody reads. One container alone would stay below the limit.
    const script = 'mkfifo /pipe; exec dd if=/dev/zero bs=40M count=1 1<>/pipe'
    const containers = [shell('one', script), shell('two', script)]
    await create('shared', { containers, resources: { limits: { memory: '64Mi' } } })
    await cluster.untilPod('shared', ({ status }) =>
      (status?.containerStatuses ?? []).some(({ state }) => state?.terminated?.exitCode === 137),
    )
    await cluster.kubectl.output('delete pod shared')
  })
})
