/**
 * A whole kubelet. It registers its node, makes the containers of its machine match the pods that are bound to the node, and reports
 * what runs.
 *
 * It remembers nothing that matters. It asks the API server what should run, and the runtime what does run. So a restart of the kubelet
 * is only one more pass, and containers do not notice it.
 *
 * Guarantee: a container never runs twice, and a pod's object is deleted only after its containers have ended.
 * Left out: volumes, probes, init containers, limits, eviction, logs and exec.
 *
 * @whole
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type { ContainerState, Lease, Node, Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type { Machine, RuntimeContainer, Sandbox } from '#kubelet/given/small/machine.ts'

const HEARTBEAT_MS = 10_000
const RETRY_MS = 1_000
/** For a pod whose object is gone, and with it its own grace period. */
const ORPHAN_GRACE_SECONDS = 2

/**
 * Runs the pods of the node `machine.name`, and reports on them and on the node, until `context.signal` aborts. The guide has the rules
 * and the stages.
 *
 * @lab 5.15 Register the node, run its pods, report their status
 */
export async function runKubelet(context: Context, machine: Machine): Promise<void> {
  const { client, clock, signal } = context
  const { runtime } = machine
  const loop = createControlLoop(context)

  async function syncPod(pod: Stored<Pod>): Promise<void> {
    const { namespace, name, uid, deletionTimestamp, deletionGracePeriodSeconds = 30 } = pod.metadata
    if (deletionTimestamp) {
      await killPod(uid, deletionGracePeriodSeconds)
      // The object goes last: while it exists, everybody knows that its containers may still run.
      const options = { gracePeriodSeconds: 0, preconditions: { uid } }
      return unlessMissing(client.delete(resources.pods, { namespace, name }, options))
    }
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return
    let sandboxes = await runtime.listSandboxes(uid)
    if (await startContainers(pod, sandboxes)) sandboxes = await runtime.listSandboxes(uid)
    await removeLeftovers(sandboxes)
    const status = { ...pod.status, ...statusOf(pod, sandboxes), hostIP: machine.ip }
    if (!hasFields(pod.status, status)) await client.update(resources.pods, { ...pod, status }, 'status')
  }

  /** Starts those that should run now, and do not. Returns whether there were any. */
  async function startContainers(pod: Stored<Pod>, sandboxes: Sandbox[]): Promise<boolean> {
    const due = pod.spec!.containers.filter(({ name }) => isDue(pod, newest(sandboxes, name), clock.now()))
    if (due.length === 0) return false
    const sandboxId = sandboxes.find(({ isRunning }) => isRunning)?.id ?? (await runtime.runSandbox(pod))
    for (const spec of due) {
      await loop.attempt(`starting ${spec.name} of ${pod.metadata.name}`, async () => {
        // A container that is only created shows that we have crashed between these two calls.
        const last = newest(sandboxes, spec.name)
        const id = last?.state === 'created' ? last.id : await runtime.createContainer(sandboxId, spec)
        await runtime.startContainer(id)
      })
    }
    return true
  }

  /**
   * The newest run of a container stays, even if it has exited. It is our only memory of the exit code and the restart
   * count.
   */
  async function removeLeftovers(sandboxes: Sandbox[]): Promise<void> {
    for (const { id, isRunning, containers } of sandboxes) {
      const replaced = containers.filter((container) => container !== newest(sandboxes, container.name))
      for (const container of replaced) await runtime.removeContainer(container.id)
      if (!isRunning && replaced.length === containers.length) await runtime.removeSandbox(id)
    }
  }

  async function killPod(uid: string, graceSeconds: number): Promise<void> {
    for (const { id, containers } of await runtime.listSandboxes(uid)) {
      await Promise.all(containers.map((container) => runtime.stopContainer(container.id, graceSeconds)))
      await runtime.removeSandbox(id)
    }
  }

  /**
   * The uids of the pods that have a worker now. Pods do not wait for each other, but two workers would start a
   * container twice.
   */
  const busy = new Set<string>()
  function work(uid: string, task: () => Promise<void>): void {
    if (busy.has(uid)) return
    busy.add(uid)
    void loop.attempt(`pod ${uid}`, task).then(() => busy.delete(uid))
  }

  async function sendHeartbeats(): Promise<void> {
    while (!signal.aborted) {
      const isSent = await loop.attempt('heartbeat', () => heartbeat(context, machine))
      await pause(clock, isSent ? HEARTBEAT_MS : RETRY_MS, signal)
    }
  }

  void sendHeartbeats()
  // Nothing is killed before the first list has come: until then, every sandbox would look like an orphan.
  const pods = await loop.cache<Pod>(resources.pods, { fieldSelector: `spec.nodeName=${machine.name}` })
  // A container that exits causes no event of the API server. The pass of each second finds it.
  await loop.run(async () => {
    for (const pod of pods()) work(pod.metadata.uid, () => syncPod(pod))
    // Orphans: no event tells us about a pod that was deleted while we were away.
    for (const { podUid } of await runtime.listSandboxes()) {
      const isWanted = pods().some(({ metadata }) => metadata.uid === podUid)
      if (!isWanted) work(podUid, () => killPod(podUid, ORPHAN_GRACE_SECONDS))
    }
  })
}

/** The Node says what the machine has, and changes rarely. The Lease is small, and only says "still alive". */
async function heartbeat({ client, clock }: Context, { name, ip, allocatable, runtime }: Machine): Promise<void> {
  // Throws if the runtime does not answer. Such a machine must not count as alive.
  await runtime.listSandboxes()
  const node =
    (await unlessMissing(client.get<Node>(resources.nodes, { name }))) ??
    (await client.create<Node>(resources.nodes, { metadata: { name, labels: { 'kubernetes.io/hostname': name } } }))
  const conditions = [{ type: 'Ready', status: 'True' }]
  const status = { capacity: allocatable, allocatable, conditions, addresses: [{ type: 'InternalIP', address: ip }] }
  if (!hasFields(node.status, status)) await client.update(resources.nodes, { ...node, status }, 'status')

  const metadata = { namespace: 'kube-node-lease', name }
  // A Lease has its times in microseconds.
  const spec = { holderIdentity: name, renewTime: new Date(clock.now()).toISOString().replace('Z', '000Z') }
  const lease = await unlessMissing(client.get<Lease>(resources.leases, metadata))
  if (lease) await client.update(resources.leases, { ...lease, spec })
  else await client.create(resources.leases, { metadata, spec })
}

function newest(sandboxes: Sandbox[], name: string): RuntimeContainer | undefined {
  return sandboxes.flatMap(({ containers }) => containers).findLast((container) => container.name === name)
}

/** The first restart comes at once. Then the pause doubles, from 10 seconds to 5 minutes. */
function isDue(pod: Pod, last: RuntimeContainer | undefined, nowMs: number): boolean {
  if (!last || last.state === 'created') return true
  if (last.state === 'running' || isFinished(pod, last)) return false
  const backOffMs = last.restartCount === 0 ? 0 : Math.min(10_000 * 2 ** (last.restartCount - 1), 300_000)
  return nowMs >= last.finishedAtMs + backOffMs
}

/** Whether the container has exited, and the pod's restart policy leaves it so. */
function isFinished({ spec }: Pod, { state, exitCode }: RuntimeContainer): boolean {
  if (state !== 'exited') return false
  return spec?.restartPolicy === 'Never' || (spec?.restartPolicy === 'OnFailure' && exitCode === 0)
}

/** The status says what the runtime shows, not what we have tried. */
function statusOf(pod: Pod, sandboxes: Sandbox[]): PodStatus {
  const runs = pod.spec!.containers.map(({ name }) => newest(sandboxes, name))
  const containerStatuses = pod.spec!.containers.map(({ name, image = '' }, at) => {
    const { state, restartCount = 0 } = runs[at] ?? {}
    return { name, image, imageID: '', ready: state === 'running', restartCount, state: stateOf(pod, runs[at]) }
  })
  const ready = { type: 'Ready', status: containerStatuses.every(({ ready }) => ready) ? 'True' : 'False' }
  const conditions = [...(pod.status?.conditions ?? []).filter(({ type }) => type !== 'Ready'), ready]
  const podIP = sandboxes.findLast(({ isRunning }) => isRunning)?.ip
  return { phase: phaseOf(pod, runs), podIP, podIPs: podIP ? [{ ip: podIP }] : [], conditions, containerStatuses }
}

function stateOf(pod: Pod, last: RuntimeContainer | undefined): ContainerState {
  if (last?.state === 'running') return { running: {} }
  if (last?.state !== 'exited') return { waiting: { reason: 'ContainerCreating' } }
  if (!isFinished(pod, last)) return { waiting: { reason: 'CrashLoopBackOff' } }
  return { terminated: { exitCode: last.exitCode, reason: last.exitCode === 0 ? 'Completed' : 'Error' } }
}

/** A pod whose containers crash and restart is still Running. Succeeded and Failed are final. */
function phaseOf(pod: Pod, runs: (RuntimeContainer | undefined)[]): string {
  if (!runs.every((run) => run !== undefined)) return 'Pending'
  if (!runs.every((run) => isFinished(pod, run))) return 'Running'
  return runs.every(({ exitCode }) => exitCode === 0) ? 'Succeeded' : 'Failed'
}
