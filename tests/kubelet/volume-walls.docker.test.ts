/**
 * Real pods that attack the host through their volumes, or read files of others.
 *
 * @module-tag slow
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { ensureImages } from '#cluster/images/ensure-images.ts'
import { DEMO_IMAGE, PAUSE_IMAGE } from '#cluster/images/recipes.ts'
import { claimNetwork, networkName, podCidrOf } from '#cluster/network/network.ts'
import { removeCluster } from '#cluster/network/remove-cluster.ts'
import type { ContainerStatus, Pod, PodSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { RuntimeService } from '#kit/contracts/cri.ts'
import { createDockerRuntime } from '#kubelet/docker-runtime.ts'
import { connectDocker } from '#kubelet/given/docker/docker-engine.ts'
import { describeWith } from '#testing/tools.ts'
import { type KubeletCluster, startKubeletClusterWith } from './testing/kubelet-cluster.ts'

const clusterName = `walls-${process.pid}`

describeWith(['docker', 'kubectl'], 'the wall between a pod and the host', () => {
  const docker = new Dockerode()
  let cluster: KubeletCluster<RuntimeService>
  let host: string

  beforeAll(async () => {
    host = mkdtempSync(join(tmpdir(), 'walls-'))
    mkdirSync(join(host, 'private'))
    writeFileSync(join(host, 'private', 'file'), 'of the host')
    await ensureImages(docker)
    const addresses = await claimNetwork(docker, clusterName)
    const place = { clusterName, nodeName: 'node-2', network: networkName(clusterName), nodeIp: '' }
    const runtime = createDockerRuntime(connectDocker(docker), {
      ...place,
      nodeContainer: undefined,
      sandboxImage: PAUSE_IMAGE,
    })
    cluster = await startKubeletClusterWith(runtime, { podCidr: podCidrOf(addresses, 1) })
    const { client } = cluster
    const inDefault = { metadata: { name: 'notes', namespace: 'default' } }
    await client.create(resources.configMaps, { ...inDefault, data: { page: 'one' } })
    await client.create(resources.secrets, { ...inDefault, data: { id: 'YWJj' } })
  })
  afterAll(async () => {
    await cluster?.stop()
    await removeCluster(docker, clusterName)
    rmSync(host, { recursive: true, force: true })
  })

  type Mounts = NonNullable<PodSpec['containers'][number]['volumeMounts']>

  /** Runs the script once, and returns what it has printed. */
  async function output(name: string, script: string, volumeMounts: Mounts, spec: Partial<PodSpec>): Promise<string> {
    const containers = [{ name: 'main', image: DEMO_IMAGE, command: ['sh', '-c', script], volumeMounts }]
    await cluster.client.create<Pod>(resources.pods, {
      metadata: { name, namespace: 'default' },
      spec: { nodeName: 'node-2', restartPolicy: 'Never', containers, ...spec },
    })
    await cluster.untilPod(name, ({ status }) => /Succeeded|Failed/.test(status?.phase ?? ''))
    return cluster.kubectl.output(`logs ${name}`)
  }

  it('holds if an init container puts a link where the next container has its subPath', async () => {
    const links = [`'${host}/private', '/data/part'`, `'${host}/private/file', '/data/file'`]
    const script = links.map((link) => `fs.symlinkSync(${link})`).join('; ')
    const volumeMounts = [{ name: 'data', mountPath: '/data' }]
    const initContainers = [{ name: 'first', image: DEMO_IMAGE, command: ['node', '-e', script], volumeMounts }]
    const containers = ['part', 'file', 'part/new'].map((subPath, position) => {
      const mounts = [{ name: 'data', mountPath: '/host', subPath }]
      return { name: `c${position}`, image: DEMO_IMAGE, command: ['sleep', '1000'], volumeMounts: mounts }
    })
    await cluster.client.create<Pod>(resources.pods, {
      metadata: { name: 'climber', namespace: 'default' },
      spec: { nodeName: 'node-2', initContainers, containers, volumes: [{ name: 'data', emptyDir: {} }] },
    })
    const isRefused = ({ state }: ContainerStatus) => state?.waiting?.reason === 'CreateContainerConfigError'
    const { status } = await cluster.untilPod(
      'climber',
      (pod) => pod.status?.containerStatuses?.every(isRefused) ?? false,
    )
    expect(status?.containerStatuses?.map(({ state }) => state?.waiting?.message)).toEqual([
      'subPath "part" leads outside its volume',
      'subPath "file" leads outside its volume',
      'subPath "part/new" leads outside its volume',
    ])
    await cluster.kubectl.output('delete pod climber --grace-period=1')
    expect(readFileSync(join(host, 'private', 'file'), 'utf8'), 'after the volume was cleared away').toBe('of the host')
  })

  it('holds if the termination message is to be written where an init container has put a link', async () => {
    const volumeMounts = [{ name: 'data', mountPath: '/data' }]
    const script = `fs.symlinkSync('${host}/private/file', '/data/message')`
    const initContainers = [{ name: 'first', image: DEMO_IMAGE, command: ['node', '-e', script], volumeMounts }]
    const main = { name: 'main', image: DEMO_IMAGE, volumeMounts, terminationMessagePath: '/data/message' }
    const containers = [{ ...main, command: ['sh', '-c', 'echo last words > /data/message'] }]
    await output('speaker', '', [], { initContainers, containers, volumes: [{ name: 'data', emptyDir: {} }] })
    const { status } = await cluster.untilPod('speaker', () => true)
    expect(status?.containerStatuses?.[0]?.state?.terminated?.message).toBe('last words\n')
    expect(readFileSync(join(host, 'private', 'file'), 'utf8')).toBe('of the host')
  })

  it('lets containers share parts of a volume, also a single file and one in memory', async () => {
    const fill = 'mkdir /data/part; for file in /data/part/file /data/single /memory/file; do echo shared > $file; done'
    const all = [
      { name: 'data', mountPath: '/data' },
      { name: 'memory', mountPath: '/memory' },
    ]
    const initContainers = [{ name: 'first', image: DEMO_IMAGE, command: ['sh', '-c', fill], volumeMounts: all }]
    const parts = [
      { name: 'data', mountPath: '/part', subPath: 'part' },
      { name: 'data', mountPath: '/single', subPath: 'single' },
      { name: 'memory', mountPath: '/word', subPath: 'file' },
    ]
    const volumes = [
      { name: 'data', emptyDir: {} },
      { name: 'memory', emptyDir: { medium: 'Memory' } },
    ]
    expect(await output('sharer', 'cat /part/file /single /word', parts, { initContainers, volumes })).toBe(
      'shared\nshared\nshared\n',
    )
  })

  it('keeps ConfigMaps, Secrets, downward and projected volumes, and read-only claims as they are', async () => {
    const volumes = [
      { name: 'a', configMap: { name: 'notes' } },
      { name: 'b', secret: { secretName: 'notes' } },
      { name: 'c', downwardAPI: { items: [{ path: 'page', fieldRef: { fieldPath: 'metadata.name' } }] } },
      { name: 'd', projected: { sources: [{ configMap: { name: 'notes' } }] } },
    ]
    const mounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }))
    const part = { name: 'a', mountPath: '/part', subPath: 'page' }
    const script = 'for file in /a/page /b/id /c/page /d/page /a/new /part; do (echo two > $file) 2>&1; done'
    const said = await output('pen', script, [...mounts, part], { volumes })
    expect(said.match(/Read-only file system/g)).toHaveLength(6)
  })

  it('lets volumes be mounted inside a ConfigMap, which stays read-only', async () => {
    const volumes = [
      { name: 'outer', configMap: { name: 'notes' } },
      { name: 'secret', secret: { secretName: 'notes' } },
      { name: 'scratch', emptyDir: {} },
    ]
    const mounts = [
      { name: 'secret', mountPath: '/etc/app/private' },
      { name: 'outer', mountPath: '/etc/app/' },
      { name: 'scratch', mountPath: '/etc/app/var/cache' },
    ]
    const script = 'cd /etc/app; echo two > var/cache/file; cat page private/id var/cache/file; touch var/file 2>&1'
    expect(await output('nest', script, mounts, { volumes })).toMatch(/^oneabctwo\n.*Read-only file system\n$/)
  })

  it('gives the files of Secrets to root, and to a group only if the pod names one', async () => {
    const volumes = [{ name: 'k', secret: { secretName: 'notes', defaultMode: 0o400 } }]
    const mounts = [{ name: 'k', mountPath: '/keys' }]
    const script = 'cat /keys/id 2>&1; echo; stat -L -c "%u:%g %a" /keys/id'
    const securityContext = { runAsUser: 1000 }
    expect(await output('porter', script, mounts, { volumes, securityContext })).toMatch(
      /Permission denied\n\n0:0 400\n$/,
    )
    const withGroup = { ...securityContext, fsGroup: 2000 }
    expect(await output('friend', script, mounts, { volumes, securityContext: withGroup })).toBe('abc\n0:2000 440\n')
  })
})
