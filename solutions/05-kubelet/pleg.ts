/**
 * PLEG, the pod lifecycle event generator: lists all containers once a second and compares with the list before, to
 * find out what has changed. An event of the runtime can get lost. A list cannot, because the next one corrects it. So
 * the kubelet relies on lists, and the runtime's events only make it faster.
 *
 * Source: kubernetes `pkg/kubelet/pleg/generic.go`.
 */
import type { Container, ContainerState, PodSandbox } from '#kit/contracts/cri.ts'

/** An `unknown` container has not ended, as far as PLEG knows. A `non-existent` one is not in the list. */
export type PlegState = 'running' | 'exited' | 'unknown' | 'non-existent'

/** One container or one sandbox in a list. PLEG treats both alike. */
export interface PlegRecord {
  readonly podUid: string
  readonly id: string
  readonly state: Exclude<PlegState, 'non-existent'>
}

export interface PodLifecycleEvent {
  readonly podUid: string
  /**
   * - `ContainerStarted`: the container is `running` now.
   * - `ContainerDied`: it has ended, and counts as `exited`.
   * - `ContainerChanged`: its state is `unknown` now.
   * - `ContainerRemoved`: the runtime no longer has it.
   */
  readonly type: 'ContainerStarted' | 'ContainerDied' | 'ContainerRemoved' | 'ContainerChanged'
  readonly id: string
}

/** A container that was created but not started is `unknown` to PLEG. */
const plegStates: Record<ContainerState, PlegRecord['state']> = {
  CONTAINER_CREATED: 'unknown',
  CONTAINER_RUNNING: 'running',
  CONTAINER_EXITED: 'exited',
  CONTAINER_UNKNOWN: 'unknown',
}

export function plegRecords(
  containers: readonly (Container & { podUid: string })[],
  sandboxes: readonly PodSandbox[],
): PlegRecord[] {
  return [
    ...containers.map(({ podUid, id, state }) => ({ podUid, id, state: plegStates[state] })),
    ...sandboxes.map(({ metadata, id, state }) => ({
      podUid: metadata.uid,
      id,
      state: state === 'SANDBOX_READY' ? ('running' as const) : ('exited' as const),
    })),
  ]
}

/**
 * The events of one container between two lists. Anything can happen in that second, and the rest of the kubelet learns
 * of it only from your events. Return as few as possible, in the order in which they happened, so that:
 *
 * - a listener that knew the state `before` now knows the state `after`;
 * - a container that has ended is restarted. That takes a sync of its pod, and `podsToSync` below decides about those;
 * - no end is reported twice.
 *
 * Example: from `non-existent` to `exited`, the container must have started, too. But one event is enough.
 *
 * @lab 5.5 Turn one state change into events
 */
export function lifecycleEvents(podUid: string, id: string, before: PlegState, after: PlegState): PodLifecycleEvent[] {
  if (before === after) return []
  switch (after) {
    case 'running':
      return [{ podUid, type: 'ContainerStarted', id }]
    case 'exited':
      return [{ podUid, type: 'ContainerDied', id }]
    case 'unknown':
      return [{ podUid, type: 'ContainerChanged', id }]
    case 'non-existent': {
      // A container that vanishes has ended, even if no list has shown it. A removal alone would cause no sync.
      const removed = { podUid, type: 'ContainerRemoved' as const, id }
      return before === 'exited' ? [removed] : [{ podUid, type: 'ContainerDied', id }, removed]
    }
  }
}

/**
 * All events between two lists. A listener that knows the old list and hears these events knows the new list. The
 * runtime lists in any order.
 *
 * The events are in the order of the old list. Those of containers that are not in it follow, in the order of the new
 * list.
 *
 * @lab 5.5 Compare two lists
 */
export function diffRelist(before: readonly PlegRecord[], after: readonly PlegRecord[]): PodLifecycleEvent[] {
  const stateBefore = new Map(before.map((record) => [record.id, record.state]))
  const stateAfter = new Map(after.map((record) => [record.id, record.state]))
  // Use the ids of both lists, because a container that has vanished is only in the old one.
  const podOf = new Map([...before, ...after].map((record) => [record.id, record.podUid]))
  return [...podOf].flatMap(([id, podUid]) =>
    lifecycleEvents(podUid, id, stateBefore.get(id) ?? 'non-existent', stateAfter.get(id) ?? 'non-existent'),
  )
}

/**
 * The uids of the pods to sync after these events: each one once, in the order of the events. `ContainerRemoved` alone
 * is no reason to sync: the kubelet itself removed that container, and the pod's status does not depend on it.
 *
 * @written 5.5 Find the pods to sync
 */
export function podsToSync(events: readonly PodLifecycleEvent[]): string[] {
  return [...new Set(events.filter(({ type }) => type !== 'ContainerRemoved').map(({ podUid }) => podUid))]
}
