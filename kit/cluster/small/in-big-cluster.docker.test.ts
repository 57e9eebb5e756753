/**
 * `npm start -- --small 3,4,5,6`: the four small clients run a Deployment of the big cluster, with real containers and
 * rules.
 *
 * @module-tag slow
 */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { readJsonFile } from '../data/cluster-directory.ts'
import type { ClusterLayout } from '../network/layout.ts'
import { nodeContainerName } from '../network/node-container.ts'

const flags = ['--small', '3,4,5,6', '--nodes', '1', '--etcd-members', '1']
const cluster = createTestCluster(`mixed-${process.pid}`, () => flags)
const { kubectl, directory } = cluster

describeWith(['docker', 'kubectl'], 'small components in the big cluster', () => {
  beforeAll(cluster.up)
  afterAll(async () => {
    await cluster.down()
    cluster.forget()
  })

  it('serve a Deployment, whose pods find its Service by name', async () => {
    await eventually(() => kubectl('apply', '-f', 'kit/examples/hello.yaml'))
    await kubectl('rollout', 'status', 'deployment/hello')
    const pods = await kubectl('get', 'pods', '-l', 'app=hello', '-o', 'jsonpath={.items[*].metadata.name}')
    const address = await kubectl('get', 'service', 'hello', '-o', 'jsonpath={.spec.clusterIP}')
    const node = nodeContainerName(readJsonFile<ClusterLayout>(directory.layoutFile)!.dockerName!, 'node-1')
    await eventually(async () => {
      const { stdout } = await promisify(execFile)('docker', [
        'exec',
        node,
        'timeout',
        '2',
        'wget',
        '-qO-',
        `http://${address}`,
      ])
      expect(pods.split(' ').filter((pod) => stdout.includes(pod))).toHaveLength(1)
    }, 60_000)
    const [pod] = pods.split(' ')
    const byName = () => kubectl('exec', pod!, '--', 'timeout', '5', 'wget', '-qO-', 'http://hello')
    await eventually(async () => expect(await byName()).toContain('hello-'), 60_000)
    // The big controller would have generated the slice's name.
    expect(await kubectl('get', 'endpointslices', '-l', 'kubernetes.io/service-name=hello', '-o', 'name')).toMatch(
      /\/hello$/,
    )
    // Only the big kubelet and ReplicaSet controller record these, and only the big scheduler takes a Lease.
    expect(await kubectl('get', 'events')).not.toMatch(/Pulled|Created|SuccessfulCreate/)
    expect(await kubectl('get', 'leases', '-n', 'kube-system')).not.toContain('kube-scheduler')
  })
})
