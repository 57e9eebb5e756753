/**
 * Admission for the small kubelet, which step 5.15 does not ask for. A pod is judged when the kubelet wants its first
 * sandbox. If the pod is not admitted, that call fails, as any call of the runtime may.
 */
import type { Pod, PodStatus, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason } from '#kit/api/status-error.ts'
import { createEventRecorder } from '#kit/client/event-recorder.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { onlyNamed } from '#kit/counting/amounts.ts'
import { PodAdmission } from '../admission/pod-admission.ts'
import { eventSubject } from '../sync/pod-containers.ts'
import type { PodEnd } from '../sync/pod-end.ts'
import type { Machine, Runtime } from './machine.ts'

const MAX_WRITES = 3

export function admittingRuntime(context: Context, { name: nodeName, allocatable, runtime }: Machine): Runtime {
  const admission = new PodAdmission({ ...context, nodeName, allocatable, simplify })
  const events = createEventRecorder({ ...context, component: 'kubelet', host: nodeName })

  async function fail(pod: Stored<Pod>, { reason, message, event }: PodEnd): Promise<void> {
    await writeStatus(pod, { phase: 'Failed', reason, message })
    events.record(eventSubject(pod), event.type, reason, event.message)
  }

  /**
   * Step 5.15 lets your kubelet report a pod while it starts that pod, so its copy may be outdated.
   */
  async function writeStatus(pod: Stored<Pod>, changes: PodStatus, triesLeft = MAX_WRITES): Promise<void> {
    try {
      await context.client.update(resources.pods, { ...pod, status: { ...pod.status, ...changes } }, 'status')
    } catch (error) {
      if (!hasReason(error, 'Conflict') || triesLeft === 1) throw error
      const current = await context.client.get<Pod>(resources.pods, pod.metadata)
      if (current.metadata.uid !== pod.metadata.uid) throw error
      await writeStatus(current, changes, triesLeft - 1)
    }
  }

  return {
    ...runtime,
    async runSandbox(pod) {
      const sandboxes = await runtime.listSandboxes(pod.metadata.uid)
      const verdict = await admission.judge(pod, sandboxes.length > 0)
      if (verdict.kind === 'admitted') return runtime.runSandbox(pod)
      if (verdict.kind === 'undecided') throw new Error(`the node has not admitted the pod ${pod.metadata.name}`)
      await fail(pod, verdict.end)
      throw new Error(`the pod ${pod.metadata.name} has failed. ${verdict.end.message}`)
    },
  }
}

/** Only what the small scheduler looks at, too: the requests of the containers, and the node selector. */
function simplify(pod: Stored<Pod>): Stored<Pod> {
  const { containers = [], nodeSelector, priority } = pod.spec ?? {}
  const simplified = containers.map(({ name, resources }) => {
    return { name, resources: { requests: onlyNamed(resources?.requests ?? {}, ['cpu', 'memory']) } }
  })
  return { ...pod, spec: { containers: simplified, nodeSelector, priority } }
}
