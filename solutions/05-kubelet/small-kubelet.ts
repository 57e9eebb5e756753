/**
 * A whole kubelet. It registers its node, makes the containers of its machine match
 * the pods that are bound to the node, and reports what runs.
 *
 * It remembers nothing that matters. It asks the API server what should run, and the
 * runtime what does run. So a restart of the kubelet is only one more pass, and
 * containers do not notice it.
 *
 * Guarantee: a container never runs twice, and a pod's object is deleted only after its
 * containers have ended.
 * Left out: volumes, probes, init containers, limits, eviction, logs and exec.
 *
 * @whole
 */
import { hasFields } from '#kit/api/has-fields.ts'
import type {
  ContainerState,
  Lease,
  Node,
  Pod,
  PodStatus,
  Stored,
} from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import { createControlLoop } from '#kit/client/control-loop.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import type {
  Machine,
  RuntimeContainer,
  Sandbox,
} from '#kubelet/given/small/machine.ts'

const HEARTBEAT_MS = 10_000
const RETRY_MS = 1_000
/** If a pod's object is gone, its grace period is unknown, so we use this one. */
const ORPHAN_GRACE_SECONDS = 2

/**
 * Runs the pods of the node `machine.name`, and reports on them and on the node, until
 * `context.signal` aborts. The guide has the rules and the stages.
 *
 * @lab 5.15 Register the node, run its pods, report their status
 */
export async function runKubelet(context: Context, machine: Machine): Promise<void> {
  const { client, clock, signal } = context
  const { runtime } = machine
  const loop = createControlLoop(context)
  /** The uids of the pods that have a worker now. */
  const busy = new Set<string>()

  /**
   * Runs after each change in the cache, and once a second. A container that exits
   * causes no event of the API server, so the pass of each second finds it.
   */
  async function pass(): Promise<void> {
    for (const pod of pods()) work(pod.metadata.uid, () => syncPod(pod))
    // Orphans: no event tells us about a pod that was deleted while we were away.
    for (const { podUid } of await runtime.listSandboxes()) {
      const isWanted = pods().some(({ metadata }) => metadata.uid === podUid)
      if (isWanted) continue
      // It needs a worker of its own: the pod's may still wait for a long grace period.
      work(`${podUid}, an orphan`, () => killPod(podUid, ORPHAN_GRACE_SECONDS))
    }
  }

  /** Pods sync in parallel. Each has one worker, so that no container starts twice. */
  function work(uid: string, task: () => Promise<void>): void {
    if (busy.has(uid)) return
    busy.add(uid)
    void loop.attempt(`pod ${uid}`, task).then(() => busy.delete(uid))
  }

  async function syncPod(pod: Stored<Pod>): Promise<void> {
    if (pod.metadata.deletionTimestamp) return terminatePod(pod)
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return
    const sandboxes = await startContainers(pod)
    await removeLeftovers(machine, sandboxes)
    await writeStatus(pod, statusOf(pod, sandboxes))
  }

  /** Starts the containers that are due. Returns the pod's sandboxes afterwards. */
  async function startContainers(pod: Stored<Pod>): Promise<Sandbox[]> {
    const sandboxes = await runtime.listSandboxes(pod.metadata.uid)
    const due = pod.spec!.containers.filter(({ name }) =>
      isDue(pod, newest(sandboxes, name), clock.now()),
    )
    if (due.length === 0) return sandboxes
    const sandbox = sandboxes.find(({ isRunning }) => isRunning)
    const sandboxId = sandbox?.id ?? (await runtime.runSandbox(pod))
    for (const spec of due) {
      await loop.attempt(`starting ${spec.name} of ${pod.metadata.name}`, async () => {
        // If a container is only created, we crashed before we could start it.
        const last = newest(sandboxes, spec.name)
        if (last?.state === 'created') return runtime.startContainer(last.id)
        const id = await runtime.createContainer(sandboxId, spec)
        await runtime.startContainer(id)
      })
    }
    return runtime.listSandboxes(pod.metadata.uid)
  }

  async function terminatePod(pod: Stored<Pod>): Promise<void> {
    const { uid, deletionGracePeriodSeconds = 30 } = pod.metadata
    await killPod(uid, deletionGracePeriodSeconds)
    // The object goes last: while it exists, everybody knows that its containers may
    // still run.
    await deleteForGood(context, pod)
  }

  async function killPod(uid: string, graceSeconds: number): Promise<void> {
    const stop = ({ id }: RuntimeContainer) => runtime.stopContainer(id, graceSeconds)
    for (const sandbox of await runtime.listSandboxes(uid)) {
      await Promise.all(sandbox.containers.map(stop))
      await runtime.removeSandbox(sandbox.id)
    }
  }

  /** Writes what we have observed into the pod, unless its status says so already. */
  async function writeStatus(pod: Stored<Pod>, observed: PodStatus): Promise<void> {
    // The other conditions belong to other components.
    const others = pod.status?.conditions?.filter(({ type }) => type !== 'Ready') ?? []
    const status = {
      ...pod.status,
      ...observed,
      conditions: [...others, ...(observed.conditions ?? [])],
      podIPs: observed.podIP ? [{ ip: observed.podIP }] : [],
      hostIP: machine.ip,
    }
    if (hasFields(pod.status, status)) return
    await client.update(resources.pods, { ...pod, status }, 'status')
  }

  async function sendHeartbeats(): Promise<void> {
    while (!signal.aborted) {
      const isSent = await loop.attempt('heartbeat', async () => {
        await reportNode(context, machine)
        await renewLease(context, machine.name)
      })
      await pause(clock, isSent ? HEARTBEAT_MS : RETRY_MS, signal)
    }
  }

  void sendHeartbeats()
  const fieldSelector = `spec.nodeName=${machine.name}`
  // Nothing is killed before the first list has come: until then, every sandbox would
  // look like an orphan.
  const pods = await loop.cache<Pod>(resources.pods, { fieldSelector })
  await loop.run(pass)
}

/** The Node says what the machine has, and changes rarely. */
async function reportNode(context: Context, machine: Machine): Promise<void> {
  const node = await getOrCreateNode(context, machine.name)
  const status = nodeStatusOf(machine)
  if (hasFields(node.status, status)) return
  await context.client.update(resources.nodes, { ...node, status }, 'status')
}

/** A Node that exists is never replaced, because its labels and spec are the users'. */
async function getOrCreateNode({ client }: Context, name: string): Promise<Node> {
  const node = await unlessMissing(client.get<Node>(resources.nodes, { name }))
  return node ?? client.create<Node>(resources.nodes, { metadata: { name } })
}

/** `capacity` is all that a machine has, and `allocatable` what is left for pods. */
function nodeStatusOf({ ip, allocatable }: Machine) {
  return {
    capacity: allocatable,
    allocatable,
    addresses: [{ type: 'InternalIP', address: ip }],
    conditions: [{ type: 'Ready', status: 'True' }],
  }
}

/** Sends one heartbeat. The Lease is small, and only says "still alive". */
async function renewLease({ client, clock }: Context, name: string): Promise<void> {
  const metadata = { namespace: 'kube-node-lease', name }
  // A Lease has its times in microseconds.
  const renewTime = new Date(clock.now()).toISOString().replace('Z', '000Z')
  const spec = { holderIdentity: name, renewTime }
  const lease = await unlessMissing(client.get<Lease>(resources.leases, metadata))
  if (lease) await client.update(resources.leases, { ...lease, spec })
  else await client.create(resources.leases, { metadata, spec })
}

/** Removes the pod's object at once. The uid protects a new pod with the same name. */
async function deleteForGood({ client }: Context, pod: Stored<Pod>): Promise<void> {
  const { namespace, name, uid } = pod.metadata
  const options = { gracePeriodSeconds: 0, preconditions: { uid } }
  await unlessMissing(client.delete(resources.pods, { namespace, name }, options))
}

/** The latest container with this name in the sandboxes of a pod. */
function newest(sandboxes: Sandbox[], name: string): RuntimeContainer | undefined {
  const all = sandboxes.flatMap(({ containers }) => containers)
  return all.findLast((container) => container.name === name)
}

/**
 * Removes the containers that have been replaced. The newest run of each stays, even
 * if it has exited. It is our only memory of the exit code and the restart count.
 */
async function removeLeftovers(
  { runtime }: Machine,
  sandboxes: Sandbox[],
): Promise<void> {
  const isReplaced = (run: RuntimeContainer) => run !== newest(sandboxes, run.name)
  for (const sandbox of sandboxes) {
    const replaced = sandbox.containers.filter(isReplaced)
    for (const { id } of replaced) await runtime.removeContainer(id)
    const isEmpty = replaced.length === sandbox.containers.length
    if (isEmpty && !sandbox.isRunning) await runtime.removeSandbox(sandbox.id)
  }
}

function isDue(pod: Pod, last: RuntimeContainer | undefined, nowMs: number): boolean {
  if (!last || last.state === 'created') return true
  if (last.state === 'running' || isFinished(pod, last)) return false
  return nowMs >= last.finishedAtMs + backOffMs(last.restartCount)
}

/**
 * The first restart comes at once. Then the pause doubles, from 10 seconds to 5
 * minutes.
 */
function backOffMs(restartCount: number): number {
  if (restartCount === 0) return 0
  return Math.min(10_000 * 2 ** (restartCount - 1), 300_000)
}

/** Whether the container has exited, and the restart policy does not restart it. */
function isFinished({ spec }: Pod, { state, exitCode }: RuntimeContainer): boolean {
  if (state !== 'exited') return false
  const policy = spec?.restartPolicy
  return policy === 'Never' || (policy === 'OnFailure' && exitCode === 0)
}

/** The status says what the runtime shows, not what we have tried. */
function statusOf(pod: Pod, sandboxes: Sandbox[]): PodStatus {
  const runs = pod.spec!.containers.map(({ name }) => newest(sandboxes, name))
  const isReady = runs.every((run) => run?.state === 'running')
  return {
    phase: phaseOf(pod, runs),
    podIP: sandboxes.findLast(({ isRunning }) => isRunning)?.ip,
    conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
    containerStatuses: pod.spec!.containers.map(({ name }) =>
      containerStatusOf(pod, name, newest(sandboxes, name)),
    ),
  }
}

/** An entry of `containerStatuses`. `last` is undefined if nothing was created yet. */
function containerStatusOf(pod: Pod, name: string, last: RuntimeContainer | undefined) {
  return {
    name,
    image: pod.spec!.containers.find((spec) => spec.name === name)?.image ?? '',
    imageID: '',
    ready: last?.state === 'running',
    restartCount: last?.restartCount ?? 0,
    state: stateOf(pod, last),
  }
}

function stateOf(pod: Pod, last: RuntimeContainer | undefined): ContainerState {
  if (last?.state === 'running') return { running: {} }
  if (last?.state !== 'exited') return { waiting: { reason: 'ContainerCreating' } }
  if (!isFinished(pod, last)) return { waiting: { reason: 'CrashLoopBackOff' } }
  const reason = last.exitCode === 0 ? 'Completed' : 'Error'
  return { terminated: { exitCode: last.exitCode, reason } }
}

/**
 * A pod whose containers crash and restart is still Running. Succeeded and Failed are
 * final.
 */
function phaseOf(pod: Pod, runs: (RuntimeContainer | undefined)[]): string {
  if (!runs.every((run) => run !== undefined)) return 'Pending'
  if (!runs.every((run) => isFinished(pod, run))) return 'Running'
  return runs.every(({ exitCode }) => exitCode === 0) ? 'Succeeded' : 'Failed'
}
