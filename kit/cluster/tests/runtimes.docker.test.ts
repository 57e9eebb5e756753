/**
 * The same checks with each container runtime, and then what only a node's own runtime must do. The tests of one
 * runtime build on each other.
 *
 * @module-tag slow
 * @module-tag early
 */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import Dockerode from 'dockerode'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { URL_ANNOTATION } from '#controllers/given/cloud/finalizer.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith, skipWithout } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { isCriRuntime, type RuntimeName } from '../data/runtime-names.ts'
import { findProgram } from '../images/host-program.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { RUN_FOLDERS } from '../runtimes/runtime-recipe.ts'

const WITHIN_MS = 240_000
const MANIFESTS = ['kit/examples/hello.yaml', 'kit/examples/shop/shop.yaml', 'kit/cluster/tests/runtimes.yaml']
const lacksRoot = process.getuid?.() === 0 ? [] : ['root']
// No Debian release has CRI-O, so CI skips it, too.
const lacksCriO = (await findProgram('crio')) ? [] : ['CRI-O']

describeWith(['docker', 'kubectl', 'containerd', 'ptp'], 'a cluster', () => {
  describe('with containerd', skipWithout(lacksRoot), () => checksOf('containerd'))
  describe('with CRI-O', skipWithout([...lacksRoot, ...lacksCriO]), () => checksOf('cri-o'))
  describe('with Docker', { tags: 'not-sampled' }, () => checksOf('docker'))
})

function checksOf(firstRuntime: RuntimeName): void {
  let runtime = firstRuntime
  const name = `${runtime}-${process.pid}`
  const cluster = createTestCluster(name, () => ['--etcd-members', '1', '--cloud', '--runtime', runtime])
  const { kubectl, directory } = cluster
  const command = (...args: string[]) => cluster.npmScript('cluster', ...args, '--name', name)
  const soon = (check: () => Promise<unknown>) => eventually(check, WITHIN_MS)
  const field = (object: string, path: string) => kubectl('get', object, '-o', `jsonpath={${path}}`)
  const inPod = (pod: string, script: string) => kubectl('exec', pod, '--', 'sh', '-c', script)
  const ask = (pod: string, address: string) => inPod(pod, `wget -T 5 -qO- http://${address}`)
  const askFromHere = async (url: string) => (await fetch(url, { signal: AbortSignal.timeout(5000) })).text()
  const nodeIp = (node: string) => field(`node/${node}`, '.status.addresses[0].address')
  const untilReady = (node: string, status: string) =>
    kubectl('wait', `node/${node}`, `--for=condition=Ready=${status}`, `--timeout=${WITHIN_MS}ms`)
  const restartsOf = (pod: string) => field(`pod/${pod}`, '.status.containerStatuses[0].restartCount')

  beforeAll(async () => {
    await cluster.up()
    await kubectl('apply', ...MANIFESTS.flatMap((file) => ['-f', file]))
    for (const workload of ['deployment/hello', 'deployment/shop', 'daemonset/guarded'])
      await kubectl('rollout', 'status', workload, '--timeout=400s')
    await kubectl('wait', '--for=condition=Ready', 'pod', '--all', '--timeout=400s')
  })
  afterAll(() => command('down', '--delete-data'))

  it('runs pods with that runtime, after its test pod has passed', async () => {
    expect(await field('pod/client', '.status.containerStatuses[0].containerID')).toContain(`${runtime}://`)
    const { podCheck } = JSON.parse(readFileSync(`${directory.root}/last-start.json`, 'utf8'))
    expect(podCheck).toMatchObject({ result: 'passed' })
  })

  it('reaches the pods of both nodes by the name of their Service', async () => {
    const answers = new Set<string>()
    await soon(async () => expect(answers.add(await ask('client', 'hello')).size).toBe(3))
    await soon(async () => expect(await ask('client', 'shop')).toMatch(/shop/i))
    await inPod('client', 'nc -w 5 kubernetes.default 443')
    expect(await kubectl('logs', 'deployment/hello')).toContain('listens on port 8080')
    // Later tests start all pods several times, and ask none of these.
    await kubectl('delete', 'deployment/shop', '--wait=false')
  })

  it('serves node ports, load balancers, host ports and the network of the node', async () => {
    await kubectl(
      'expose',
      'deployment',
      'hello',
      '--name',
      'front',
      '--type',
      'LoadBalancer',
      '--port=8000',
      '--target-port=8080',
    )
    const nodePort = await field('service/front', '.spec.ports[0].nodePort')
    const url = () => field('service/front', `.metadata.annotations.${URL_ANNOTATION}`)
    await soon(async () => expect(await askFromHere(await url())).toContain('hello-'))
    expect(await askFromHere(`http://${await nodeIp('node-2')}:${nodePort}`)).toContain('hello-')
    expect(await askFromHere(`http://${await nodeIp('node-1')}:8081`)).toContain('volumes')
    expect(await ask('on-node', `${await nodeIp('node-1')}:8081`)).toBe('volumes')
    expect(await ask('client', `${await nodeIp('node-2')}:8080`)).toBe('node-2')
  })

  it('holds a NetworkPolicy on one node and between nodes, by every way to the pod', async () => {
    const podIps = await kubectl('get', 'pods', '-l', 'app=guarded', '-o', 'jsonpath={.items[*].status.podIP}')
    const nodePorts = [`${await nodeIp('node-1')}:30081`, `${await nodeIp('node-2')}:30081`]
    const addresses = [...[...podIps.split(' '), 'guarded'].map((host) => `${host}:8080`), ...nodePorts]
    const ways = [
      ...addresses.map((address) => () => ask('client', address)),
      () => askFromHere(`http://${nodePorts[0]}`),
    ]
    for (const way of ways) await expect(way()).rejects.toThrow()
    await kubectl('label', 'pod', 'client', 'friend=yes')
    for (const way of ways.slice(0, -nodePorts.length - 1))
      await soon(async () => expect(await way()).toContain('guarded-'))
    // A node port hides the client's address. It answers only without the policy, which shows that it was not dead.
    await kubectl('delete', 'networkpolicies', '--all')
    for (const way of ways) await soon(async () => expect(await way()).toContain('guarded-'))
    await kubectl('delete', 'daemonset/guarded', '--wait=false')
  })

  it('gives a pod its volumes', async () => {
    const files = '/memory/note /scratch/part/note /disk/starts /settings/color /login/password'
    expect(await inPod('volumes', `cat ${files}`)).toBe('kept\npart\nstarted\nbluenot-a-real-one')
    expect(await inPod('volumes', 'grep " /memory " /proc/mounts')).toContain('tmpfs')
  })

  it('lets a pod without root listen on port 80', async () => {
    const listen = 'process.setuid(1000); net.createServer().listen(80, () => process.exit())'
    await kubectl('exec', 'client', '--', 'node', '-e', listen)
  })

  it('measures pods for kubectl top', async () => {
    await soon(async () => expect(await kubectl('top', 'pod', 'volumes')).toMatch(/volumes\s+\d+m\s+[1-9]\d*Mi/))
  })

  if (!isCriRuntime(firstRuntime)) return

  it('keeps its containers running while the runtime is killed', async () => {
    await command('kill', `${runtime}-node-1`)
    await soon(async () => expect(cluster.state().components[`${runtime}-node-1`]?.restarts).toBe(1))
    await soon(() => inPod('volumes', 'true'))
    expect(await restartsOf('volumes')).toBe('0')
  })

  it('brings a node and its pods back after docker stop and docker start', async () => {
    const container = new Dockerode().getContainer(nodeContainerName(name, 'node-2'))
    await container.stop()
    await untilReady('node-2', 'Unknown')
    await soon(async () => {
      const nodes = await field('endpoints/hello', '.subsets[*].addresses[*].nodeName')
      expect(new Set(nodes.split(' '))).toEqual(new Set(['node-1']))
    })
    await container.start()
    await untilReady('node-2', 'True')
    await soon(async () => expect(await ask('on-node', await field('service/hello', '.spec.clusterIP'))).toBeTruthy())
  })

  it('ends the pods of a node that is switched off, and starts them again', async () => {
    const url = `http://${await nodeIp('node-1')}:8081`
    await inPod('volumes', 'touch /memory/before')
    await command('stop', 'node-1')
    expect(cluster.state().components[`${runtime}-node-1`]?.stopped).toBe(true)
    await expect(askFromHere(url)).rejects.toThrow()
    await command('start', 'node-1')
    await soon(async () => expect(await askFromHere(url)).toContain('volumes'))
    await soon(async () => expect(await restartsOf('volumes')).toBe('1'))
    expect(await inPod('volumes', 'ls /memory')).toBe('note')
  })

  it('leaves nothing behind after its supervisor was killed', async () => {
    const remains = () => ({
      processes: execFileSync('ps', ['-eww', '-o', 'args'], { encoding: 'utf8' })
        .split('\n')
        .filter((line) => line.includes(directory.root) || line.includes(`${RUN_FOLDERS}/bm-${name}-`)),
      mounts: readFileSync('/proc/self/mountinfo', 'utf8')
        .split('\n')
        .filter((line) => line.includes(name)),
      groups: execFileSync('find', ['/sys/fs/cgroup', '-maxdepth', '2', '-name', `bm-${name}-*`], { encoding: 'utf8' }),
      hasRunFolder: existsSync(`${RUN_FOLDERS}/${nodeContainerName(name, 'node-1')}`),
    })
    const nothing = { processes: [], mounts: [], groups: '', hasRunFolder: false }
    for (const [kind, found] of Object.entries(remains())) expect(found).not.toEqual(Reflect.get(nothing, kind))
    process.kill(cluster.state().supervisorPid, 'SIGKILL')
    await cluster.down()
    expect(remains()).toEqual(nothing)
  })

  it('keeps objects and volumes when it changes to Docker, also after a crash, and back', async () => {
    const starts = async () => (await inPod('volumes', 'cat /disk/starts')).split('\n').length
    let before = 2
    for (runtime of ['docker', firstRuntime] as const) {
      await soon(cluster.up)
      await soon(async () => expect(await starts()).toBeGreaterThan(before))
      await soon(async () => expect(await ask('client', 'hello')).toContain('hello-'))
      expect(await field('node/node-1', '.status.nodeInfo.containerRuntimeVersion')).toContain(`${runtime}://`)
      before = await starts()
      process.kill(cluster.state().supervisorPid, 'SIGKILL')
    }
    const label = [`brain-and-muscle.cluster=${name}`, 'io.kubernetes.pod.name']
    expect(await new Dockerode().listContainers({ all: true, filters: { label } })).toEqual([])
  })
}
