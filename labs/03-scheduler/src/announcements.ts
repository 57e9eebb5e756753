/**
 * What the scheduler writes to the API server about its decisions: the binding, an Event for people to read, and a condition
 * for programs.
 *
 * Source: kube-scheduler `plugins/defaultbinder`, `schedule_one.go` (handleSchedulingFailure), client-go `tools/events`.
 */
import { type Binding, type Event, objectKey, type Pod, type PodCondition } from '#kit/api/objects.ts'

/** Pods that have this name in `spec.schedulerName` are ours. It is also the name under which Events are reported. */
export const SCHEDULER_NAME = 'default-scheduler'

/**
 * The body of the request POST `pods/<name>/binding`: a `Binding` of apiVersion `v1`, whose `target` has the kind `Node` and
 * the node's name. Its `metadata` has the pod's namespace, name and uid, so it cannot bind a newer pod of the same name.
 *
 * @written 3.7 Create the Binding
 */
export function bindingOf(pod: Pod, nodeName: string): Binding {
  const { namespace, name, uid } = pod.metadata ?? {}
  return {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { namespace, name, uid },
    target: { kind: 'Node', name: nodeName },
  }
}

/**
 * The condition of a pod that could not be scheduled: type `PodScheduled`, status `False`. The reason is `Unschedulable` if
 * no node was feasible, and `SchedulerError` if something went wrong.
 *
 * @written 3.7 Create the PodScheduled condition
 */
export function notScheduled(reason: 'Unschedulable' | 'SchedulerError', message: string): PodCondition {
  return { type: 'PodScheduled', status: 'False', reason, message }
}

/** The content of an Event of the scheduler. */
export interface Announcement {
  readonly type: 'Normal' | 'Warning'
  readonly reason: 'Scheduled' | 'FailedScheduling' | 'Preempted'
  /** What the scheduler was doing. */
  readonly action: 'Binding' | 'Scheduling' | 'Preempting'
  readonly note: string
}

/**
 * The Event after a pod was bound: type `Normal`, reason `Scheduled`, action `Binding`, and the note "Successfully assigned
 * <namespace>/<name> to <node>".
 *
 * @written 3.7 Create the Event for a success
 */
export function scheduledAnnouncement(pod: Pod, nodeName: string): Announcement {
  const note = `Successfully assigned ${objectKey(pod)} to ${nodeName}`
  return { type: 'Normal', reason: 'Scheduled', action: 'Binding', note }
}

/**
 * The Event after a pod could not be scheduled: type `Warning`, reason `FailedScheduling`, action `Scheduling`, and the
 * message as note.
 *
 * @written 3.7 Create the Event for a failure
 */
export function failedAnnouncement(message: string): Announcement {
  return { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note: message }
}

/** The Event object about the pod with this content. */
export function eventOf(pod: Pod, said: Announcement, nowMs: number): Event {
  const { namespace = 'default', name = '', uid, resourceVersion } = pod.metadata ?? {}
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { namespace, name: `${name}.${(nowMs * 1_000_000).toString(16)}` },
    eventTime: microTime(nowMs),
    reportingController: SCHEDULER_NAME,
    reportingInstance: SCHEDULER_NAME,
    regarding: { apiVersion: 'v1', kind: 'Pod', namespace, name, uid, resourceVersion },
    ...said,
  }
}

/** "2026-01-01T00:00:00.000000Z": Events carry microseconds. */
export function microTime(nowMs: number): string {
  return new Date(nowMs).toISOString().replace('Z', '000Z')
}
