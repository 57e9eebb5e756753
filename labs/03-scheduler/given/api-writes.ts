/**
 * The scheduler's writes to pods (binding and status), and what to do when the result of a binding is unknown.
 *
 * Source: kube-scheduler `plugins/defaultbinder`, `pkg/scheduler/util/utils.go` (PatchPodStatus).
 */
import type { Pod, PodCondition, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { type ApiClient, ConnectionError } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { bindingOf } from '#scheduler/announcements.ts'

const ASK_AGAIN_MS = 500

/**
 * Resolves when the pod is bound to the node, and throws when it is not. If the connection broke before the answer came, the
 * binding may have happened. Then the pod is read again until the API server answers: if the scheduler forgot a pod that is
 * bound, it would give the same resources to another pod.
 */
export async function bindPod(
  client: ApiClient,
  clock: Clock,
  pod: Pod,
  nodeName: string,
  stopping: AbortSignal,
): Promise<void> {
  const { namespace, name = '', uid } = pod.metadata ?? {}
  try {
    await client.create(resources.pods, bindingOf(pod, nodeName), { namespace, name, subresource: 'binding' })
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error
    const now = await readUntilAnswered(client, clock, { namespace, name }, stopping)
    if (now.metadata.uid !== uid || now.spec?.nodeName !== nodeName) throw error
  }
}

async function readUntilAnswered(
  client: ApiClient,
  clock: Clock,
  ref: { namespace: string | undefined; name: string },
  stopping: AbortSignal,
): Promise<Stored<Pod>> {
  for (;;) {
    try {
      return await client.get<Pod>(resources.pods, ref)
    } catch (error) {
      if (!(error instanceof ConnectionError) || stopping.aborted) throw error
      await new Promise<void>((resolve) => clock.setTimer(ASK_AGAIN_MS, resolve))
    }
  }
}

export interface StatusChange {
  readonly condition?: PodCondition
  /** Empty: the nomination ends. */
  readonly nominatedNodeName?: string
}

/** Writes the changes of the pod's status, if there are any. */
export async function patchStatus(
  client: ApiClient,
  clock: Clock,
  pod: Pod,
  { condition, nominatedNodeName }: StatusChange,
): Promise<void> {
  const status: Record<string, unknown> = {}
  const present = pod.status?.conditions?.find(({ type }) => type === condition?.type)
  const observedGeneration = pod.metadata?.generation
  const isKnown = condition && present && saysTheSame(present, { ...condition, observedGeneration })
  if (condition && !isKnown) {
    const since = present?.status === condition.status ? present.lastTransitionTime : undefined
    const lastTransitionTime = since ?? new Date(clock.now()).toISOString().replace(/\.\d+Z$/, 'Z')
    status.conditions = [{ ...condition, observedGeneration, lastTransitionTime }]
  }
  if (nominatedNodeName !== undefined && nominatedNodeName !== (pod.status?.nominatedNodeName ?? '')) {
    status.nominatedNodeName = nominatedNodeName || null
  }
  if (Object.keys(status).length === 0) return
  const { namespace, name = '' } = pod.metadata ?? {}
  const ref = { namespace, name, subresource: 'status' }
  await client.patch(resources.pods, ref, 'application/strategic-merge-patch+json', { status })
}

function saysTheSame(a: PodCondition, b: PodCondition): boolean {
  return (['status', 'reason', 'message', 'observedGeneration'] as const).every((field) => a[field] === b[field])
}
