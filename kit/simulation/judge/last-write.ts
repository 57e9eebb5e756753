/** Finds the write that a report shows. A write to an unrelated object would send the learner the wrong way. */
import type { FullFinding } from './finding.ts'

export interface SentWrite {
  /** "POST /api/v1/namespaces/default/pods" */
  readonly request: string
  readonly body: unknown
  readonly atMs: number
  /** Missing if the write is to no API object, or if that object has no name yet. */
  target?: WriteTarget | undefined
  /** Why the API server has refused the write, if it has. */
  refusal?: string
  /** For a needless write: the part of the stored object that it is about. */
  readonly stored?: unknown
}

export interface WriteTarget {
  readonly kind: string
  readonly namespace: string | undefined
  readonly name: string
  readonly uid?: string | undefined
  readonly ownerUid?: string | undefined
}

/** The last write to the object that the finding is about. If the finding does not say, its message must name the object. */
export function lastWriteAbout({ about, message }: FullFinding, writes: readonly SentWrite[]): SentWrite | undefined {
  return writes.findLast(({ target }) => target && (about ? hasId(target, about.id) : isNamedIn(message, target)))
}

/** @param id a uid, which "/status" may follow. A kubelet has only one Node and one Lease, so their kind is their id */
function hasId({ kind, uid, ownerUid }: WriteTarget, id: string): boolean {
  // A finding about the endpoints of a Service has the uid of that Service, but a controller writes only its slices.
  if (kind === 'EndpointSlice' && id === ownerUid) return true
  return id === kind || id === uid || id === `${uid}/status`
}

/** A name alone is not enough, because a Service and a Deployment often have the same one. */
function isNamedIn(message: string, { kind, namespace, name }: WriteTarget): boolean {
  const words = message.split(/[.,:]?(?:\s+|$)/)
  const names = [name, `${namespace}/${name}`]
  return words.some((word, at) => word.toLowerCase() === kind.toLowerCase() && names.includes(words[at + 1] ?? ''))
}
