/**
 * A cluster with `--cloud`. The tests build on each other.
 *
 * @module-tag slow
 */
import Dockerode from 'dockerode'
import { afterAll, expect, it } from 'vitest'
import { FINALIZER, URL_ANNOTATION } from '#controllers/given/cloud/finalizer.ts'
import { eventually } from '#testing/eventually.ts'
import { describeWith } from '#testing/tools.ts'
import { createTestCluster } from '#tests/testing/test-cluster.ts'
import { listBalancers } from '../cloud/balancer-containers.ts'

const WITHIN_MS = 180_000
const name = `cloud-${process.pid}`

describeWith(['docker', 'kubectl'], 'a cluster with --cloud', () => {
  let flags = ['--cloud']
  const cluster = createTestCluster(name, () => ['--etcd-members', '1', ...flags])
  const docker = new Dockerode()
  const balancers = () => listBalancers(docker, name)
  const field = (path: string) => cluster.kubectl('get', 'service', 'hello', '-o', `jsonpath={${path}}`)
  const url = () => field(`.metadata.annotations.${URL_ANNOTATION}`)
  const patch = (spec: object) => cluster.kubectl('patch', 'service', 'hello', '-p', JSON.stringify({ spec }))
  const soon = (check: () => Promise<unknown>) => eventually(check, WITHIN_MS)
  afterAll(() => cluster.npmScript('cluster', 'down', '--delete-data', '--name', name))

  /** The names of the pods that answer twelve requests in a row. Throws if one of them fails. */
  async function answeringPods(): Promise<Set<string>> {
    const address = await url()
    const pods = new Set<string>()
    for (let count = 0; count < 12; count++) pods.add((await (await fetch(address)).text()).trim())
    return pods
  }

  it('opens a Service at localhost, through a container that has no rights', async () => {
    await cluster.up()
    await cluster.kubectl('apply', '-f', 'kit/examples/hello.yaml')
    await patch({ type: 'LoadBalancer', externalTrafficPolicy: 'Local' })
    await soon(async () => expect((await answeringPods()).size).toBe(3))
    const [balancer, ...others] = await balancers()
    expect(others).toEqual([])
    expect(JSON.parse(await field('.status.loadBalancer.ingress'))).toEqual([
      { ip: balancer!.address, ipMode: 'Proxy' },
    ])
    const { Config, HostConfig, Mounts } = await docker.getContainer(balancer!.id).inspect()
    expect([Config.User, HostConfig.CapDrop, Mounts]).toEqual(['nobody', ['ALL'], []])
    expect(HostConfig.PortBindings ?? {}).toEqual({})
  })

  it('leaves out a node without power by itself, with the traffic policy Local', async () => {
    // So neither the node controller nor a changed list of nodes can help.
    for (const stopped of ['kube-controller-manager', 'cloud-controller-manager', 'node-2'])
      await cluster.npmScript('cluster', 'stop', stopped, '--name', name)
    const onFirst = await cluster.kubectl('get', 'pods', '--field-selector=spec.nodeName=node-1', '-o', 'name')
    await soon(async () => {
      for (const pod of await answeringPods()) expect(onFirst).toContain(pod)
    })
  })

  it('has the same address and URL after a new start', { tags: 'not-sampled' }, async () => {
    const before = [await url(), await field('.status.loadBalancer')]
    await cluster.down()
    expect(await balancers()).toEqual([])
    await cluster.up()
    await soon(answeringPods)
    expect([await url(), await field('.status.loadBalancer')]).toEqual(before)
  })

  it('lets the Service go after a crash and a start without --cloud', { tags: 'not-sampled' }, async () => {
    expect(await field('.metadata.finalizers')).toContain(FINALIZER)
    process.kill(cluster.state().supervisorPid, 'SIGKILL')
    flags = []
    await soon(cluster.up)
    expect(await balancers()).toEqual([])
    await soon(async () => expect(await field('.status.loadBalancer.ingress[*].ipMode')).toBe('VIP VIP'))
    expect(await url()).toBe('')
    await cluster.kubectl('delete', 'service', 'hello')
  })
})
