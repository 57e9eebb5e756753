/** For traces (`npm start -- --trace`): each transaction that changes an object, with the revision that etcd gives it. */
import type { EndpointSlice, Pod, Stored } from '#kit/api/objects.ts'
import type { KeyValueStore, TxnRequest } from '#kit/contracts/key-value-store.ts'
import { inSpan, isTracing } from '#kit/tracing/trace.ts'
import type { Attributes, Span } from '#kit/tracing/tracer.ts'

/** They change every few seconds, and a trace of them is useless. */
const HEARTBEATS = /^\/registry\/(leases|events|minions|masterleases)\//

/** @param store an object of plain functions */
export function traceStore(store: KeyValueStore): KeyValueStore {
  if (!isTracing) return store
  return {
    ...store,
    txn: (request) =>
      inSpan('etcd transaction', async (span) => {
        const answer = await store.txn(request)
        if (answer.succeeded && !HEARTBEATS.test(request.compare.key)) describe(span, request, answer.revision)
        return answer
      }),
  }
}

function describe(span: Span, { compare, success }: TxnRequest, revision: number): void {
  span.link(String(revision))
  span.set({ 'etcd.key': compare.key, 'etcd.revision': revision })
  if (!('put' in success)) return
  const object = JSON.parse(success.put.value) as Stored<Pod & EndpointSlice>
  const { uid, generation, deletionTimestamp, ownerReferences = [] } = object.metadata
  span.about(uid, compare.modRevision === 0 ? 'creates it' : undefined)
  span.set({ 'object.generation': generation, 'object.deleted': deletionTimestamp ? true : undefined })
  span.set({ 'owner.uid': ownerReferences.find(({ controller }) => controller)?.uid, ...factsOf(object) })
}

function factsOf({ kind, spec, status, endpoints = [] }: Stored<Pod & EndpointSlice>): Attributes {
  if (kind === 'EndpointSlice') {
    const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false)
    return { 'endpoints.ready': ready.flatMap(({ targetRef }) => targetRef?.uid ?? []) }
  }
  if (kind !== 'Pod') return {}
  const isReady = status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
  return {
    'pod.node': spec?.nodeName,
    'pod.phase': status?.phase,
    'pod.reason': status?.reason,
    'pod.message': status?.message,
    'pod.ready': isReady,
    'pod.ip': status?.podIP,
  }
}
