/**
 * The requests that made a controller create a pod.
 *
 * A controller compares states, so no trace says why it acted. But it acts as soon as it learns of a change. So the
 * cause is the last thing that happened to the pod's owner before: its `spec` changed, or it lost another pod. If the
 * controller had known that for long, it answered something else, such as a new node or the clock, and no request is named.
 * But some controllers replace a deleted pod only when it has ended. For them, the time counts from that news.
 */
import type { Recording, TraceSpan } from './read-spans.ts'
import { createsIt, findWrite, type Write, writesIn } from './writes.ts'

export interface Cause {
  readonly write: Write
  /** These are all spans about the object that was written. */
  readonly spans: readonly TraceSpan[]
  /** The watch event that brought the write to the controller. */
  readonly learned: TraceSpan | undefined
  /** The watch event that brought the end of a deleted pod, if the controller has waited for it. */
  readonly ended?: TraceSpan | undefined
}

const CONTROLLERS = 'kube-controller-manager'
const LONGEST_REACTION_NS = 5_000_000_000n

/** Returns the writes that led to this one, the earliest first. */
export function causesOf(effect: Write, recording: Recording): Cause[] {
  const { 'owner.uid': owner, 'etcd.key': key } = effect.transaction.attributes
  if (typeof owner !== 'string') return []
  const atNs = effect.request.startNs
  const isPod = String(key).startsWith('/registry/pods/')
  const candidates = [lastChange(owner, atNs, recording), isPod ? lastLoss(owner, atNs, recording) : undefined]
  const cause = candidates
    .filter((candidate) => candidate !== undefined)
    .sort((a, b) => Number(a.write.request.startNs - b.write.request.startNs))
    .at(-1)
  if (!cause) return []
  const isLoss = cause === candidates[1]
  // A rolling update changes its ReplicaSets step by step, and a StatefulSet creates one pod after the other.
  const mayTakeLong =
    String(key).startsWith('/registry/replicasets/') ||
    String(cause.write.transaction.attributes['etcd.key']).startsWith('/registry/statefulsets/')
  const isOld = (news: TraceSpan) => atNs - news.startNs > LONGEST_REACTION_NS
  if (cause.learned && isOld(cause.learned) && !mayTakeLong) {
    const ended = isLoss ? cause.spans.findLast((span) => reachesControllers(span) && span.startNs < atNs) : undefined
    return ended && !isOld(ended) ? [{ ...cause, ended }] : []
  }
  const isControllersOwn = String(cause.write.request.attributes['user_agent.original']).startsWith(CONTROLLERS)
  return [...(isControllersOwn && !isLoss ? causesOf(cause.write, recording) : []), cause]
}

/** Returns the write that created the object, or changed its `spec` last. Each such write raises its generation. */
function lastChange(uid: string, beforeNs: bigint, recording: Recording): Cause | undefined {
  const spans = recording.spansOf(uid)
  const generationOf = (write: Write | undefined) => write?.transaction.attributes['object.generation']
  const writes = writesIn(spans).filter(({ request }) => request.startNs < beforeNs)
  const write = writes.findLast((each, place) =>
    place === 0 ? createsIt(each) : generationOf(each) !== generationOf(writes[place - 1]),
  )
  return write && causeOf(write, spans)
}

/** Returns the write with which one of the owner's pods was last deleted, or has failed. */
function lastLoss(owner: string, beforeNs: bigint, recording: Recording): Cause | undefined {
  const isLoss = ({ attributes }: TraceSpan) =>
    attributes['object.deleted'] === true || attributes['pod.phase'] === 'Failed'
  const losses = recording.spansNaming(owner).filter((span) => isLoss(span) && span.startNs < beforeNs)
  // A pod is still written while it terminates. Only the first of these writes is the loss.
  const last = losses.findLast((loss) => losses.find(({ traceId }) => traceId === loss.traceId) === loss)
  if (!last) return undefined
  const spans = recording.spansOf(last.traceId)
  const write = findWrite(spans, ({ transaction }) => transaction.spanId === last.spanId)
  return write && causeOf(write, spans)
}

function causeOf(write: Write, spans: readonly TraceSpan[]): Cause {
  const revision = write.transaction.attributes['etcd.revision']
  const learned = spans.find((span) => reachesControllers(span) && span.attributes.revision === revision)
  return { write, spans, learned }
}

function reachesControllers({ name, component }: TraceSpan): boolean {
  return name === 'watch event' && component === CONTROLLERS
}
