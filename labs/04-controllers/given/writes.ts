/** Writes and events that several controllers need. Given. Source: kubernetes `pkg/controller/controller_utils.go` (RealPodControl). */
import { isDeepStrictEqual } from 'node:util'
import { slowStartBatches } from '#controllers/replicaset/slow-start.ts'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { DeleteOptions } from '#kit/contracts/api-client.ts'
import type {
  Action,
  AnyObject,
  CreateAction,
  DeleteAction,
  EventNote,
  NoteAction,
  ResourceName,
  UpdateAction,
  Write,
} from '#kit/contracts/controllers.ts'
import { toTime } from './times.ts'

/** An Event that goes with a write. The executor fills in `{name}` and `{error}`. */
export function event(about: AnyObject, type: EventNote['type'], reason: string, message: string): EventNote {
  return { about, type, reason, message }
}

/** An Event, and no write besides. */
export function note(...words: Parameters<typeof event>): NoteAction {
  return { do: 'note', note: event(...words) }
}

/** The write that puts a status right; none if it is right already. */
export function writeStatus(
  resource: ResourceName,
  object: AnyObject & { readonly status?: object },
  status: object,
): UpdateAction[] {
  if (isDeepStrictEqual(status, object.status ?? {})) return []
  return [{ do: 'update', resource, subresource: 'status', object: { ...object, status } }]
}

export function deletion(
  resource: ResourceName,
  { metadata: { namespace, name } }: Stored<AnyObject>,
  options?: DeleteOptions,
): DeleteAction {
  return { do: 'delete', resource, namespace, name, ...(options && { options }) }
}

/** Creates these pods in slow-start batches. */
export function createPods(owner: Stored<AnyObject>, pods: readonly Pod[]): Action[] {
  const writes = pods.map(
    (object): CreateAction => ({
      do: 'create',
      resource: 'pods',
      object,
      onSuccess: event(owner, 'Normal', 'SuccessfulCreate', 'Created pod: {name}'),
      onFailure: event(owner, 'Warning', 'FailedCreate', 'Error creating: {error}'),
    }),
  )
  let sent = 0
  return slowStartBatches(pods.length).map((size) => {
    sent += size
    return { do: 'together', writes: writes.slice(sent - size, sent) }
  })
}

/** Deletes these pods, all at the same time. */
export function deletePods(owner: Stored<AnyObject>, pods: readonly Stored<Pod>[]): Action[] {
  return together(
    pods.map((pod) => ({
      ...deletion('pods', pod),
      onSuccess: event(owner, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`),
      onFailure: event(owner, 'Warning', 'FailedDelete', 'Error deleting: {error}'),
    })),
  )
}

/** The writes as one action; none if there are none. */
export function together(writes: readonly Write[]): Action[] {
  return writes.length === 0 ? [] : [{ do: 'together', writes }]
}

/** The same actions, with the writes of each `together` one after the other. */
export function oneByOne(actions: readonly Action[]): Action[] {
  return actions.flatMap((action): readonly Action[] => (action.do === 'together' ? action.writes : [action]))
}

/**
 * Says in a pod's status why it is about to be deleted: the condition DisruptionTarget. KEP-3329.
 *
 * @param status other fields to write
 */
export function markDisrupted(
  { metadata: { namespace, name, uid, generation } }: Stored<Pod>,
  condition: { readonly reason: string; readonly message: string },
  nowMs: number,
  status: object = {},
): Action {
  const disrupted = {
    type: 'DisruptionTarget',
    status: 'True',
    ...condition,
    observedGeneration: generation,
    lastTransitionTime: toTime(nowMs),
  }
  const patch = { metadata: { uid }, status: { ...status, conditions: [disrupted] } }
  const type = 'application/strategic-merge-patch+json'
  return { do: 'patch', resource: 'pods', subresource: 'status', namespace, name, type, patch }
}
