/** New CPU and memory limits for running containers: `kubectl patch --subresource resize`. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Container, Pod } from '#kit/api/objects.ts'
import { resources as resourceOf } from '#kit/api/resources.ts'
import { describeWith } from '#testing/tools.ts'
import { type KubeletCluster, NODE, startKubeletCluster } from './testing/kubelet-cluster.ts'

let cluster: KubeletCluster

const main = (resources: Container['resources'], changes: Partial<Container> = {}): Container => ({
  name: 'main',
  image: 'demo:1',
  command: ['sh', '-c', 'trap "exit 0" TERM; sleep 1000'],
  resources: resources ?? {},
  ...changes,
})

async function resize(pod: string, resources: Container['resources']) {
  const patch = JSON.stringify({ spec: { containers: [{ name: 'main', resources }] } })
  return cluster.kubectl(`patch pod ${pod} --subresource resize --patch '${patch}'`)
}

const statusOf = (pod: Pod) => pod.status?.containerStatuses?.[0]
const resizing = ({ status }: Pod) => status?.conditions?.find(({ type }) => type.startsWith('PodResize'))
/** Resources of the pod's newest container, as the runtime reports them. */
async function runtimeResources(pod: Pod) {
  const containers = await cluster.runtime.listContainers({ podUid: pod.metadata?.uid ?? '' })
  const newest = containers.toSorted((a, b) => b.metadata.attempt - a.metadata.attempt)[0]!
  return (await cluster.runtime.containerStatus(newest.id))?.resources
}

describeWith(['kubectl'], 'resize', () => {
  beforeAll(async () => {
    cluster = await startKubeletCluster()
  })
  afterAll(() => cluster?.stop())

  it('changes the resources of a running container, without a restart', async () => {
    const resources = { requests: { cpu: '100m', memory: '32Mi' }, limits: { cpu: '200m', memory: '64Mi' } }
    const before = await cluster.runPod('web', { containers: [main(resources)] })
    expect(statusOf(before)?.resources).toEqual(resources)
    const wanted = { requests: { cpu: '250m', memory: '32Mi' }, limits: { cpu: '500m', memory: '128Mi' } }
    expect((await resize('web', wanted)).stderr).toBe('')
    const after = await cluster.untilPod('web', (pod) => statusOf(pod)?.resources?.limits?.cpu === '500m')
    expect(statusOf(after)).toMatchObject({ restartCount: 0, containerID: statusOf(before)?.containerID })
    expect(statusOf(after)?.resources).toEqual(wanted)
    expect(statusOf(after)?.allocatedResources).toEqual(wanted.requests)
    expect(after.status).toMatchObject({ allocatedResources: wanted.requests, resources: wanted })
    expect(resizing(after)).toBeUndefined()
    expect([before.metadata.generation, after.metadata.generation, after.status?.observedGeneration]).toEqual([1, 2, 2])
    expect(after.status?.conditions?.map(({ observedGeneration }) => observedGeneration)).toEqual([2, 2, 2, 2, 2])
    await expect.poll(() => cluster.kubectl.output('get events')).toMatch(/ResizeCompleted.*"generation":2/)
    expect(await runtimeResources(after)).toEqual({
      cpuShares: 256,
      cpuQuotaUs: 50_000,
      cpuPeriodUs: 100_000,
      memoryLimitBytes: 128 * 1024 * 1024,
    })
  })

  it('restarts the container only if its resizePolicy says so', async () => {
    const resources = { requests: { cpu: '100m', memory: '32Mi' } }
    const resizePolicy = [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }]
    await cluster.runPod('anew', { containers: [main(resources, { resizePolicy })] })
    await resize('anew', { requests: { cpu: '300m' } })
    const after = await cluster.untilPod(
      'anew',
      (pod) => statusOf(pod)?.restartCount === 1 && statusOf(pod)?.ready === true,
    )
    expect(await runtimeResources(after)).toMatchObject({ cpuShares: 307 })
  })

  it('changes sidecars and other init containers like app containers', async () => {
    const initContainers = [
      main({ requests: { cpu: '10m' } }, { name: 'setup', command: ['true'] }),
      main({ requests: { cpu: '10m' } }, { name: 'side', restartPolicy: 'Always' }),
    ]
    await cluster.runPod('grow', { initContainers })
    const request = (name: string, cpu: string) => {
      const patch = JSON.stringify({ spec: { initContainers: [{ name, resources: { requests: { cpu } } }] } })
      return cluster.kubectl(`patch pod grow --subresource resize --patch '${patch}'`)
    }
    const sidecarOf = ({ status }: Pod) => status?.initContainerStatuses?.[1]
    expect((await request('side', '250m')).stdout).toBe('pod/grow patched\n')
    const after = await cluster.untilPod('grow', (pod) => sidecarOf(pod)?.resources?.requests?.cpu === '250m')
    const id = sidecarOf(after)?.containerID?.replace(/^.*:\/\//, '') ?? ''
    expect((await cluster.runtime.containerStatus(id))?.resources).toMatchObject({ cpuShares: 256 })
    expect(sidecarOf(after)?.restartCount).toBe(0)
    await request('setup', '20m')
    await cluster.untilPod(
      'grow',
      ({ status }) => status?.initContainerStatuses?.[0]?.allocatedResources?.cpu === '20m',
    )
  })

  it('does not lower a limit below the memory in use, which would kill the container', async () => {
    const memory = (amount: string) => ({ requests: { memory: '4Mi' }, limits: { memory: amount } })
    await cluster.runPod('full', { containers: [main(memory('64Mi'))] })
    // A simulated container uses 16Mi.
    await resize('full', memory('8Mi'))
    await expect
      .poll(() => cluster.kubectl.output('get events'))
      .toContain('uses more memory than its new limit of 8Mi')
    const waiting = await cluster.untilPod('full', (pod) => resizing(pod)?.reason === 'Error')
    expect(resizing(waiting)).toMatchObject({ type: 'PodResizeInProgress', status: 'True', observedGeneration: 2 })
    expect(statusOf(waiting)?.resources?.limits).toEqual({ memory: '64Mi' })
    expect(await runtimeResources(waiting)).toMatchObject({ memoryLimitBytes: 64 * 1024 * 1024 })
    await resize('full', memory('32Mi'))
    await cluster.untilPod('full', (pod) => statusOf(pod)?.resources?.limits?.memory === '32Mi')
  })

  it('is refused if the node is too small', async () => {
    await cluster.runPod('huge', { containers: [main({ requests: { cpu: '100m' } })] })
    const { stderr } = await resize('huge', { requests: { cpu: '9000' } })
    expect(stderr).toContain("node didn't have enough allocatable resources: cpu, requested: 9000000, allocatable:")
  })

  it('removes the field status.resize of an earlier release', async () => {
    const { metadata } = await cluster.runPod('old')
    await cluster.kubectl.output(`patch pod old --subresource status --patch '{"status":{"resize":"Proposed"}}'`)
    await cluster.kubectl.output('annotate pod old look=again')
    const after = await cluster.untilPod('old', ({ status }) => !status?.resize)
    expect(after.metadata.generation).toBe(metadata.generation)
  })

  it("counts a pod's own resources for its class and for the room on the node", async () => {
    const limits = { cpu: '100m', memory: '64Mi' }
    const pod = await cluster.runPod('whole', { resources: { requests: limits, limits } })
    expect(pod.status).toMatchObject({ qosClass: 'Guaranteed', allocatedResources: limits, resources: { limits } })
    const spec = { nodeName: NODE, containers: [main({})], resources: { requests: { cpu: '500' } } }
    await cluster.client.create<Pod>(resourceOf.pods, { metadata: { name: 'vast', namespace: 'default' }, spec })
    await cluster.untilPod('vast', ({ status }) => status?.reason === 'OutOfcpu')
  })

  it('is Deferred until the node has room', async () => {
    await cluster.kubectl.output('delete pods --all')
    const [, allCpu = 0] =
      /^(\d+)$/.exec(await cluster.kubectl.output(`get node ${NODE} -o jsonpath={.status.allocatable.cpu}`)) ?? []
    await cluster.runPod('greedy', { containers: [main({ requests: { cpu: `${Number(allCpu) * 1000 - 500}m` } })] })
    await cluster.runPod('patient', { containers: [main({ requests: { cpu: '100m' } })] })
    await resize('patient', { requests: { cpu: '750m' } })
    const waiting = await cluster.untilPod('patient', (pod) => resizing(pod)?.reason === 'Deferred')
    expect(resizing(waiting)?.type).toBe('PodResizePending')
    expect(resizing(waiting)?.message).toContain("Node didn't have enough resource: cpu, requested: 750")
    expect(statusOf(waiting)?.allocatedResources).toEqual({ cpu: '100m' })

    // A container that restarts in the meantime gets its old size again.
    await cluster.runtime.stopContainer(statusOf(waiting)!.containerID!.replace(/^.*:\/\//, ''), 0)
    const restarted = await cluster.untilPod('patient', (pod) => statusOf(pod)?.restartCount === 1)
    expect(await runtimeResources(restarted)).toMatchObject({ cpuShares: 102 })

    await cluster.kubectl.output('delete pod greedy')
    // The next look, ten seconds later at most; a patch makes it come at once.
    await cluster.kubectl.output('annotate pod patient look=again')
    const after = await cluster.untilPod('patient', (pod) => !resizing(pod))
    expect(await runtimeResources(after)).toMatchObject({ cpuShares: 768 })
  })

  it.each([
    [
      'gives the pod another quality of service',
      { requests: { cpu: '200m', memory: '64Mi' } },
      'Pod QOS Class may not change as a result of resizing',
    ],
    ['takes a limit away', { limits: { memory: null } }, 'resource limits cannot be removed'],
    [
      'changes anything else',
      { limits: { 'ephemeral-storage': '1Gi' } },
      'spec: Forbidden: only cpu and memory resources are mutable',
    ],
    ['asks for more than the limit', { requests: { cpu: '2' } }, 'must be less than or equal to cpu limit of 200m'],
  ])('refuses what %s', async (_, resources, message) => {
    const limits = { cpu: '200m', memory: '64Mi' }
    await cluster.client
      .get(resourceOf.pods, { namespace: 'default', name: 'fixed' })
      .catch(() =>
        cluster.runPod('fixed', { containers: [main({ limits, requests: { cpu: '100m', memory: '64Mi' } })] }),
      )
    const { stderr } = await resize('fixed', resources as unknown as Container['resources'])
    expect(stderr).toContain(message)
  })

  it('changes nothing else of the pod, and is refused without the subresource resize', async () => {
    const { stdout } = await cluster.kubectl(
      `patch pod fixed --subresource resize -o json --patch '{"metadata":{"labels":{"a":"b"}},"spec":{"activeDeadlineSeconds":5}}'`,
    )
    const pod = JSON.parse(stdout) as Pod
    expect([pod.metadata?.labels, pod.spec?.activeDeadlineSeconds]).toEqual([undefined, undefined])
    const patch = '{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"50m"}}}]}}'
    const { stderr } = await cluster.kubectl(`patch pod fixed --patch '${patch}'`)
    expect(stderr).toContain('pod updates may not change fields other than')
  })
})
