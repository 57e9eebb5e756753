/**
 * A kubelet of another shape, which the scenes of step 5.15 must accept. It has no pass over all pods: each pod has a
 * loop of its own, which takes one step at a time. It patches, keeps old containers, and its pause doubles from 100 ms.
 * It writes only the fields that the guide names, and its function returns when its loops have started.
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Machine, RuntimeContainer } from '#kubelet/given/small/machine.ts'

const MERGE = 'application/merge-patch+json'

export async function runKubelet(
  { client, clock, signal }: Context,
  { name, ip, allocatable, runtime }: Machine,
): Promise<void> {
  const ignore = () => {}
  const repeat = async (ms: number, step: () => Promise<unknown>) => {
    while (!signal.aborted && (await step().catch(ignore)) !== 'done') await pause(clock, ms, signal)
  }

  void repeat(5_000, async () => {
    const lease = { namespace: 'kube-node-lease', name }
    const spec = { renewTime: new Date(clock.now()).toISOString().replace('Z', '000Z') }
    await client
      .patch(resources.leases, lease, MERGE, { spec })
      .catch(() => client.create(resources.leases, { metadata: lease, spec }))
    const status = {
      allocatable,
      addresses: [{ type: 'InternalIP', address: ip }],
      conditions: [{ type: 'Ready', status: 'True' }],
    }
    await client
      .patch(resources.nodes, { name, subresource: 'status' }, MERGE, { status })
      .catch(() => client.create(resources.nodes, { metadata: { name }, status }))
  })

  const followed = new Set<string>()
  const follow = (uid: string) => {
    if (!followed.has(uid)) void repeat(700, () => step(uid))
    followed.add(uid)
  }
  const pods = startListWatch<Pod>({ client, clock, resource: resources.pods })
  await pods.synced
  void repeat(2_000, async () => {
    for (const { metadata, spec } of pods.list()) if (spec?.nodeName === name) follow(metadata.uid)
    for (const { id, podUid } of await runtime.listSandboxes()) {
      const isWanted = pods.list().some(({ metadata }) => metadata.uid === podUid)
      if (!isWanted) await runtime.removeSandbox(id)
    }
  })

  async function step(uid: string): Promise<unknown> {
    const pod = pods.list().find(({ metadata }) => metadata.uid === uid)
    if (!pod) return 'done'
    const sandboxes = await runtime.listSandboxes(uid)
    const containers = sandboxes.flatMap((each) => each.containers)
    if (pod.metadata.deletionTimestamp) {
      const graceSeconds = pod.metadata.deletionGracePeriodSeconds
      if (graceSeconds) await Promise.all(containers.map(({ id }) => runtime.stopContainer(id, graceSeconds)))
      for (const { id } of sandboxes) await runtime.removeSandbox(id)
      return client.delete(resources.pods, pod.metadata, { gracePeriodSeconds: 0, preconditions: { uid } })
    }
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return undefined
    const sandbox = sandboxes.find(({ isRunning }) => isRunning)
    const runs = pod.spec!.containers.map((spec) => ({
      spec,
      last: containers.findLast((each) => each.name === spec.name),
    }))
    const isOver = runs.every(({ last }) => isFinished(pod, last))
    const isGood = runs.every(({ last }) => last?.exitCode === 0)
    const status = {
      phase: isOver ? (isGood ? 'Succeeded' : 'Failed') : runs.every(({ last }) => last) ? 'Running' : 'Pending',
      podIP: sandbox?.ip ?? pod.status?.podIP,
      conditions: [{ type: 'Ready', status: runs.every(({ last }) => last?.state === 'running') ? 'True' : 'False' }],
      containerStatuses: runs.map(({ spec, last }) => ({
        name: spec.name,
        ready: last?.state === 'running',
        restartCount: last?.restartCount ?? 0,
      })),
    }
    const ref = { ...pod.metadata, subresource: 'status' }
    // With the version, a patch that arrives late cannot replace a newer status.
    const metadata = { uid, resourceVersion: pod.metadata.resourceVersion }
    if (!hasFields(pod.status, status))
      await client.patch(resources.pods, ref, MERGE, { metadata, status }).catch(ignore)
    if (!sandbox) return isOver || runtime.runSandbox(pod)
    for (const { spec, last } of runs) {
      if (last?.state === 'created') return runtime.startContainer(last.id)
      const hasWaited = last?.state === 'exited' && clock.now() > last.finishedAtMs + backOffMs(last)
      if (!last || (hasWaited && !isFinished(pod, last))) return runtime.createContainer(sandbox.id, spec)
    }
    return undefined
  }
}

function backOffMs({ restartCount }: RuntimeContainer): number {
  return Math.min(100 * 2 ** restartCount, 300_000)
}

function isFinished({ spec }: Stored<Pod>, last: RuntimeContainer | undefined): boolean {
  return (
    last?.state === 'exited' &&
    spec?.restartPolicy !== 'Always' &&
    (spec?.restartPolicy === 'Never' || last.exitCode === 0)
  )
}
