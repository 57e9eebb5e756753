/**
 * Shows the small kubelet the runs that must not be repeated, although the runtime has lost them, as after the stop of
 * a cluster. Step 5.15 does not ask for that. They appear as containers that have exited, in a
 * sandbox that has stopped.
 */
import type { Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { startListWatch } from '#kit/client/list-watch.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { finalRuns, LOST_SANDBOX } from '../runtime/lost-runs.ts'
import { LOST } from '../status/lost-containers.ts'
import type { Machine, Runtime, RuntimeContainer, Sandbox } from './machine.ts'

export function rememberingRuntime(context: Context, { name, runtime }: Machine): Runtime {
  /** The ids of the lost sandboxes that the kubelet has removed. That counts only once their pod is being deleted. */
  const removed = new Set<string>()
  const pods = startListWatch<Pod>({
    ...context,
    resource: resources.pods,
    fieldSelector: `spec.nodeName=${name}`,
    handlers: { deleted: (pod) => void removed.delete(sandboxIdOf(pod)) },
  })
  context.signal.addEventListener('abort', () => pods.stop())
  const isRemoved = (pod: Stored<Pod>) => pod.metadata.deletionTimestamp && removed.has(sandboxIdOf(pod))

  return {
    ...runtime,
    async listSandboxes(podUid) {
      await pods.synced
      // The pods are read first. Otherwise, a container that has just started could count as lost.
      const asked = pods.list().filter((pod) => (podUid ?? pod.metadata.uid) === pod.metadata.uid && !isRemoved(pod))
      const actual = await runtime.listSandboxes(podUid)
      return [...asked.flatMap((pod) => lostSandboxOf(pod, actual)), ...actual]
    },
    async removeSandbox(id) {
      if (isLost(id)) removed.add(id)
      else await runtime.removeSandbox(id)
    },
    stopContainer: async (id, graceSeconds) => (isLost(id) ? undefined : runtime.stopContainer(id, graceSeconds)),
    removeContainer: async (id) => (isLost(id) ? undefined : runtime.removeContainer(id)),
  }
}

/** Empty if the pod has lost nothing that matters. */
function lostSandboxOf(pod: Stored<Pod>, actual: readonly Sandbox[]): Sandbox[] {
  const id = sandboxIdOf(pod)
  const podUid = pod.metadata.uid
  const present = actual.filter((sandbox) => sandbox.podUid === podUid).flatMap(({ containers }) => containers)
  const containers = finalRuns(pod)
    .filter(({ name, state }) => (state?.running || state?.terminated) && !present.some((run) => run.name === name))
    .map(({ name, restartCount, state }): RuntimeContainer => {
      const { exitCode } = state?.terminated ?? LOST
      // If the end is unknown, any time will do but 0, which stands for a container that has not exited.
      const finishedAtMs =
        Date.parse(state?.terminated?.finishedAt ?? '') || Date.parse(pod.metadata.creationTimestamp!)
      return { id: `${id}/${name}`, name, restartCount, state: 'exited', exitCode, finishedAtMs }
    })
  return containers.length > 0 ? [{ id, podUid, ip: pod.status?.podIP ?? '', isRunning: false, containers }] : []
}

function sandboxIdOf({ metadata }: Stored<Pod>): string {
  return `${LOST_SANDBOX}/${metadata.uid}`
}

function isLost(id: string): boolean {
  return id.startsWith(`${LOST_SANDBOX}/`)
}
