/**
 * A watch on the simulated API server: the history from the requested revision on, then new events, filtered by the selectors. An
 * object that starts or stops matching is reported as added or deleted, as upstream does it.
 */
import { StatusError } from '#kit/api/status-error.ts'
import { isSelected, type Target } from './answer.ts'
import type { HistoryEntry, SimObject, SimStore } from './store.ts'

/** Returns a function that ends the watch, or undefined if it has ended with an error. */
export function follow(
  store: SimStore,
  target: Target,
  query: URLSearchParams,
  write: (type: string, object: unknown) => void,
): (() => void) | undefined {
  const asked = Number(query.get('resourceVersion') ?? 0)
  if (asked > 0 && asked < store.compactedRevision) {
    const gone = new StatusError(410, 'Expired', `too old resource version: ${asked} (${store.compactedRevision})`)
    write('ERROR', gone.toStatus())
    return undefined
  }
  const typed = (object: SimObject) => ({ apiVersion: target.apiVersion, kind: target.kind, ...object })
  const isMine = (object: SimObject) =>
    (!target.namespace || object.metadata.namespace === target.namespace) && isSelected(object, query)
  const tell = ({ resource, type, object, previous }: HistoryEntry) => {
    if (resource !== target.resource) return
    const before = previous !== undefined && isMine(previous)
    const after = type !== 'DELETED' && isMine(object)
    if (after) write(before ? 'MODIFIED' : 'ADDED', typed(object))
    else if (before) write('DELETED', typed(object))
  }
  if (asked === 0) {
    for (const object of store.list(target.resource, target.namespace))
      if (isSelected(object, query)) write('ADDED', typed(object))
  } else {
    for (const entry of store.history) if (entry.revision > asked) tell(entry)
  }
  return store.subscribe(tell)
}
