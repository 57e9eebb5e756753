/**
 * `npm start -- --small`: real kubectl, real containers behind a Service, and SIGKILL for every process.
 *
 * @module-tag slow
 */
import { execFile } from 'node:child_process'
import { readFileSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { createApiClient } from '#kit/client/api-client.ts'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { readJsonFile, writeJsonFile } from '../data/cluster-directory.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { nodeContainerName } from '../network/node-container.ts'
import { connectToMember } from './store-protocol.ts'

const EXAMPLE = 'kit/examples/small/web.yaml'
const WITHIN_MS = 120_000
// Nothing is written in these labs, so the solution stands in.
const cluster = createTestCluster(`small-${process.pid}`, () => ['--small', '--mine', '1,5'])
const { kubectl, directory } = cluster
const layout = () => readJsonFile<ClusterLayout>(directory.layoutFile)!

async function docker(...args: string[]): Promise<string> {
  return (await promisify(execFile)('docker', args)).stdout.trim()
}

/** Resolves with the pods' names when there are so many, and all of them answer at the Service's address. */
function untilAllAnswer(count: number): Promise<string[]> {
  return eventually(async () => {
    const pods = (await kubectl('get', 'pods', '-o', 'jsonpath={.items[*].metadata.name}')).split(' ')
    expect(pods).toHaveLength(count)
    const address = await kubectl('get', 'service', 'web', '-o', 'jsonpath={.spec.clusterIP}')
    const ask = `for n in $(seq 20); do timeout 2 wget -qO- http://${address} || exit 1; done`
    const answers = await docker('exec', nodeContainerName(layout().dockerName!, 'node-1'), 'sh', '-c', ask)
    for (const pod of pods) expect(answers).toContain(pod)
    return pods
  }, WITHIN_MS)
}

describeWith(['docker', 'kubectl'], 'the small cluster', () => {
  beforeAll(cluster.up)
  afterAll(async () => {
    await cluster.down()
    cluster.forget()
  })

  it('runs containers on two nodes behind a Service', async () => {
    expect(await kubectl('apply', '-f', EXAMPLE)).toBe('service/web created\nreplicaset.apps/web created')
    await untilAllAnswer(3)
    expect(await kubectl('apply', '-f', EXAMPLE)).toBe('service/web unchanged\nreplicaset.apps/web unchanged')
    expect(await kubectl('get', 'pods', '-o', 'wide')).toMatch(/^(?=.*node-1)(?=.*node-2)/s)
    await expect(kubectl('get', 'pod', 'nope', '-n', 'shop')).rejects.toThrow('pods "nope" not found')
  })

  it('shows the versions of the kubelet, the system and the runtime', async () => {
    await eventually(async () => {
      const nodes = await kubectl('get', 'nodes', '-o', 'wide')
      expect(nodes).toMatch(/node-1 .* v1\.37\.0 .* docker:\/\/\d/)
      expect(nodes).not.toContain('<unknown>')
    }, WITHIN_MS)
  })

  it('waits for a probe, says why a release cannot start, and undoes it', async () => {
    const image = 'brain-and-muscle/demo:1'
    const slow = { name: 'slow', image, command: ['sh', '-c', 'sleep 2; exec node /demo/server.mjs'] }
    const change = (container: object) =>
      kubectl(
        'patch',
        'deployment',
        'slow',
        '--type=merge',
        '-p',
        JSON.stringify({ spec: { replicas: 1, template: { spec: { containers: [container] } } } }),
      )
    const pods = (verb: string) => kubectl(verb, 'pods', '-l', 'app=slow')
    await kubectl('create', 'deployment', 'slow', `--image=${image}`, '--replicas=0')
    await change({ ...slow, readinessProbe: { httpGet: { path: '/', port: 8080 } } })
    await kubectl('rollout', 'status', 'deployment/slow')
    expect(await kubectl('logs', 'deployment/slow')).toContain('listens on port 8080')

    await change({ ...slow, command: ['nosuchprogram'], readinessProbe: { tcpSocket: { port: 8080 } } })
    await eventually(async () => expect(await pods('describe')).toMatch(/Failed .*nosuchprogram/), WITHIN_MS)
    await expect(kubectl('rollout', 'status', 'deployment/slow', '--timeout=1s')).rejects.toThrow('timed out')
    await kubectl('rollout', 'undo', 'deployment/slow')
    expect(await kubectl('rollout', 'status', 'deployment/slow')).toContain('successfully rolled out')
    await kubectl('delete', 'deployment', 'slow')
    await eventually(async () => expect(await pods('get')).not.toContain('slow-'), WITHIN_MS)
  })

  it('keeps its pods and containers when all its processes are killed, and goes on', async () => {
    const pods = await untilAllAnswer(3)
    const containers = () => docker('ps', '--quiet', '--filter', `name=${pods[0]}`)
    const before = await containers()
    expect(before).not.toBe('')
    for (const { pid } of Object.values(cluster.state().components)) process.kill(pid!, 'SIGKILL')
    await eventually(() => kubectl('scale', 'replicaset', 'web', '--replicas', '4'), WITHIN_MS)
    expect(await untilAllAnswer(4)).toEqual(expect.arrayContaining(pods))
    expect(await containers()).toBe(before)
  })

  it('answers nobody without the right certificate', async () => {
    const { server, certificateAuthority } = loadKubeconfig(directory.kubeconfig)
    const stranger = createApiClient({ server, certificateAuthority })
    await expect(stranger.raw('GET', '/api/v1/pods')).rejects.toThrow('Unauthorized')
    stranger.close()
    // This one opens the API server, but not etcd.
    const [certFile, keyFile, caFile] = [
      'apiserver-kubelet-client.crt',
      'apiserver-kubelet-client.key',
      'etcd-ca.crt',
    ].map((file) => join(directory.pki, file))
    expect(readFileSync(certFile!, 'utf8')).toContain('CERTIFICATE')
    const member = connectToMember(`https://127.0.0.1:${layout().etcdMembers[0]!.clientPort}`, {
      certFile: certFile!,
      keyFile: keyFile!,
      caFile: caFile!,
    })
    await expect(member.list('/')).rejects.toThrow()
  })

  it('leaves its state alone when somebody starts a big cluster in its directory', async () => {
    const before = cluster.state()
    // As after a crash of the supervisor: the components run, and nothing but this file knows them.
    writeJsonFile(directory.stateFile, { ...before, supervisorPid: 1, controlSocket: undefined })
    const lock = join(directory.root, `.running-${before.supervisorPid}`)
    const hiddenLock = join(directory.root, 'hidden-lock')
    // A supervisor that notices the loss of its lock would stop the components.
    process.kill(before.supervisorPid, 'SIGSTOP')
    renameSync(lock, hiddenLock)
    onTestFinished(() => {
      renameSync(hiddenLock, lock)
      writeJsonFile(directory.stateFile, before)
      process.kill(before.supervisorPid, 'SIGCONT')
    })
    await expect(cluster.npmScript('up', '--name', directory.name, '--small', '3')).rejects.toThrow('is a small one')
    expect(cluster.state().components).toEqual(before.components)
  })

  it('removes the containers of what is deleted', async () => {
    const [pod] = await untilAllAnswer(4)
    await kubectl('delete', '-f', EXAMPLE)
    await eventually(async () => expect(await kubectl('get', 'pods,endpointslices', '-o', 'name')).toBe(''), WITHIN_MS)
    expect(await docker('ps', '--all', '--quiet', '--filter', `name=${pod}`)).toBe('')
  })
})
