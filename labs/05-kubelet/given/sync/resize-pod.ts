/**
 * The resize within one sync of a pod: it waits for room, starts, and completes or fails. Each of these gets one Event.
 *
 * Source: kubernetes `pkg/kubelet/events/resize.go`; KEP-1287.
 */
import type { Container, Pod, Stored } from '#kit/api/objects.ts'
import type { RuntimePodStatus } from '../runtime/runtime-pod-status.ts'
import { eventSubject } from './pod-containers.ts'
import { applyResizes, isGroupOutdated, pendingResizes, type Resize } from './resize-containers.ts'
import { withAllocatedResources } from './resize-verdict.ts'
import type { PodMemory, SyncParts } from './sync-parts.ts'

/** A resize that is refused now, for lack of room or by the runtime, may be possible later. */
const RETRY_MS = 10_000

export interface ResizePlan {
  /** Why the resize must wait. */
  readonly shortage: string | undefined
  /** All of a pod's resizes, or none. */
  readonly due: readonly Resize[]
}

export function planResize({ judgeResize }: SyncParts, pod: Pod, status: RuntimePodStatus): ResizePlan {
  const shortage = judgeResize(pod)
  return { shortage, due: shortage ? [] : pendingResizes(pod, status) }
}

/** Returns when to try again, if that is needed. */
export async function resizePod(
  parts: SyncParts,
  pod: Stored<Pod>,
  memory: PodMemory,
  sandboxId: string | undefined,
  { shortage, due }: ResizePlan,
): Promise<number | undefined> {
  const { generation } = pod.metadata
  const tell = (type: 'Normal' | 'Warning', reason: string, words: string, error?: string) => {
    if (memory.resizeEvents?.[reason] === (generation ?? 0)) return
    memory.resizeEvents = { ...memory.resizeEvents, [reason]: generation ?? 0 }
    const sizes = (list?: readonly Container[]) => list?.map(({ name, resources = {} }) => ({ name, resources }))
    const { initContainers, containers } = pod.spec ?? {}
    const summary = { initContainers: sizes(initContainers), containers: sizes(containers), generation, error }
    parts.recorder.record(eventSubject(pod), type, reason, `Pod resize ${words}: ${JSON.stringify(summary)}`)
  }
  if (shortage) {
    tell('Warning', 'ResizeDeferred', 'Deferred', shortage)
    return RETRY_MS
  }
  const isResized = due.length > 0 || isGroupOutdated(pod, memory) || withAllocatedResources(pod) !== pod
  if (isResized) tell('Normal', 'ResizeStarted', 'started')
  const errors = await applyResizes(parts, pod, memory, sandboxId, due)
  memory.resizeError = errors.join('; ') || undefined
  if (memory.resizeError) tell('Warning', 'ResizeError', 'error', memory.resizeError)
  else if (isResized) tell('Normal', 'ResizeCompleted', 'completed')
  return memory.resizeError ? RETRY_MS : undefined
}
