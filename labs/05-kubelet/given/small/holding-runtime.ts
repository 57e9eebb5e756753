/**
 * Holds back each pod that needs what the small kubelet lacks, such as a volume or another user than root. The calls
 * that would start the pod fail, as any call of the runtime may, and an Event says why. So the pod waits until the big
 * kubelet is back.
 *
 * The small API server warns of the other fields that this kubelet ignores, such as a hook. The big one does not, so in
 * the big cluster a pod waits for those, too. Limits are the exception: most manifests have them, so they get an Event.
 */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { ignoredByKubelet, needOfBigKubelet } from '#kit/api/small-pod-fields.ts'
import { createEventRecorder } from '#kit/client/event-recorder.ts'
import type { Context } from '#kit/contracts/component-context.ts'
import { eventSubject } from '../sync/pod-containers.ts'
import type { Machine, Runtime } from './machine.ts'

export function holdingRuntime(context: Context, { name: nodeName, runtime }: Machine, isAmongBig: boolean): Runtime {
  const events = createEventRecorder({ ...context, component: 'kubelet', host: nodeName })
  /** The ids of the sandboxes whose pods need nothing more. */
  const cleared = new Set<string>()

  function holdBack(pod: Stored<Pod>): void {
    const field = needOfBigKubelet(pod) ?? (isAmongBig ? ignoredByKubelet(pod)[0] : undefined)
    if (!field) return
    const message = `The pod needs ${field}, which the small kubelet does not support. Start the cluster without lab 5 in --small.`
    events.record(eventSubject(pod), 'Warning', 'NotSupported', message)
    throw new Error(`the pod ${pod.metadata.name} must wait. ${message}`)
  }

  function warnOfLimits(pod: Stored<Pod>, container: Container): void {
    if (Object.keys(container.resources?.limits ?? {}).length === 0) return
    const message = `The small kubelet does not enforce the limits of the container ${container.name}.`
    events.record(eventSubject(pod), 'Warning', 'LimitsNotEnforced', message)
  }

  /** Throws if the pod must wait. */
  function check(pod: Stored<Pod>): void {
    holdBack(pod)
    if (isAmongBig) for (const container of pod.spec?.containers ?? []) warnOfLimits(pod, container)
  }

  /** A sandbox may be older than this kubelet: the big one may have started it. */
  async function podOf(sandboxId: string): Promise<Stored<Pod> | undefined> {
    const sandbox = (await runtime.listSandboxes()).find(({ id }) => id === sandboxId)
    const { items } = await context.client.list<Pod>(resources.pods, { fieldSelector: `spec.nodeName=${nodeName}` })
    return items.find(({ metadata }) => metadata.uid === sandbox?.podUid)
  }

  return {
    ...runtime,
    async runSandbox(pod) {
      check(pod)
      const id = await runtime.runSandbox(pod)
      cleared.add(id)
      return id
    },
    async removeSandbox(id) {
      await runtime.removeSandbox(id)
      cleared.delete(id)
    },
    async createContainer(sandboxId, spec) {
      const pod = cleared.has(sandboxId) ? undefined : await podOf(sandboxId)
      if (pod) check(pod)
      cleared.add(sandboxId)
      return runtime.createContainer(sandboxId, spec)
    },
  }
}
