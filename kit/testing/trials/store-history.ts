/**
 * Checks all answers of a store against its whole history, as a watch from the first revision returns it.
 *
 * Every change has its own revision, so the order of all operations is known: a write took effect at its revision, and a read saw the store
 * of the revision in its answer. The answers are linearizable if each of them follows from the store at its revision, and if no revision is
 * older than one that had been shown before the operation began.
 *
 * Source: Herlihy & Wing, "Linearizability" (1990); etcd, "KV API guarantees".
 */
import {
  describeOperations,
  describeRequest,
  hasChanged,
  isSame,
  keysOf,
  type StoreAnswer,
  type StoreOperation,
  type StoreRequest,
  type Version,
} from './store-operations.ts'
import { describeEvent, type History, type WatchedEvent } from './watch-guarantees.ts'

/** Everything that is wrong in the events themselves, and the events with their previous values, computed by replaying them. */
export function replayHistory(events: readonly WatchedEvent[]): { history: History; problems: string[] } {
  const versions = new Map<string, Version>()
  const problems: string[] = []
  let revision = 1
  const history = events.map((event) => {
    const previous = versions.get(event.key) ?? null
    const { modRevision, key, version } = event
    if (modRevision !== revision && modRevision !== revision + 1) {
      problems.push(`after revision ${revision}, the history continues with ${describeEvent(event)}`)
    }
    revision = modRevision
    if (event.type === 'DELETE') {
      if (!previous) problems.push(`${describeEvent(event)} deletes a key that did not exist`)
      versions.delete(key)
    } else {
      const createRevision = previous?.createRevision ?? modRevision
      const expected = { value: version!.value, modRevision, createRevision, version: (previous?.version ?? 0) + 1 }
      if (!isSame(version, expected))
        problems.push(`${describeEvent(event)} does not follow from the version before it`)
      versions.set(key, version!)
    }
    return { ...event, previous }
  })
  return { history, problems }
}

/** Acknowledged writes that are not in the history as they were acknowledged, and changes in the history that no request explains. */
export function unexplained(operations: readonly StoreOperation[], history: History): string[] {
  const changes = new Map<number, WatchedEvent[]>()
  for (const event of history) changes.set(event.modRevision, [...(changes.get(event.modRevision) ?? []), event])
  const describe = (revision: number) => (changes.get(revision) ?? []).map(describeEvent).join(' and ')

  const acknowledged = operations.filter(({ request, answer }) => answer && hasChanged(request, answer))
  const lost = acknowledged.flatMap((operation) => {
    const { request, answer, client, member } = operation
    const { revision } = answer!
    if (explains(request, changes.get(revision) ?? [])) return []
    const sentence = `"${describeRequest(request)}" was acknowledged to ${client} by member ${member} as revision ${revision}, and is lost: the history has ${describe(revision) || 'nothing'} there`
    return withOperations(sentence, [operation, ...writesOf(revision, operations)])
  })

  // A write without an answer may have taken effect once, at any time after its call.
  const open = new Set(operations.filter(({ answer }) => !answer))
  const newest = newestAnswers(operations)
  const known = new Set(acknowledged.map(({ answer }) => answer!.revision))
  const invented = [...changes].flatMap(([revision, events]) => {
    if (known.has(revision)) return []
    const writer = [...open].find(
      (one) => explains(one.request, events) && (newest.get(one)?.answer?.revision ?? 0) < revision,
    )
    return writer && open.delete(writer) ? [] : `${describe(revision)}: nobody asked for it`
  })
  return [...lost, ...invented]
}

/** True if the request has exactly this effect. */
function explains(request: StoreRequest, events: readonly WatchedEvent[]): boolean {
  const keys = keysOf(request)
  const value = 'value' in request ? request.value : undefined
  const first = events.find(({ key }) => key === keys[0])
  if (request.kind === 'swap' && (first?.previous?.modRevision ?? 0) !== request.ifRevision) return false
  return (
    events.length === keys.length && events.every(({ key, version }) => keys.includes(key) && version?.value === value)
  )
}

/** Answers that do not follow from the store at their revision, or that come from the past. */
export function wrongAnswers(operations: readonly StoreOperation[], history: History): string[] {
  const stores = storesOf(history)
  const newest = newestAnswers(operations)
  return operations.flatMap((operation) => {
    const { client, member, request, answer, fromMs } = operation
    if (!answer) return []
    const told = `"${describeRequest(request)}" by ${client} through member ${member} was answered at revision ${answer.revision}`
    const first = hasChanged(request, answer) ? answer.revision : answer.revision + 1
    if (!follows(request, answer, stores[first - 1])) {
      const pairs = Object.entries(answer.found).map(
        ([key, found]) => [found, stores[first - 1]?.get(key) ?? null] as const,
      )
      const differing = pairs.find(([found, stored]) => !isSame(found, stored)) ?? []
      const writes = differing.flatMap((version) => (version ? writesOf(version.modRevision, operations) : []))
      return withOperations(`${told}. The store was different at this revision`, [operation, ...writes])
    }
    const shown = newest.get(operation)
    if (!shown || shown.answer!.revision < first) return []
    const gapMs = (fromMs - shown.toMs).toFixed(1)
    const sentence = `${told}. This is an answer from the past: revision ${shown.answer!.revision} had been shown to ${shown.client} ${gapMs} ms before the call`
    return withOperations(sentence, [shown, operation])
  })
}

/** The writes that were acknowledged with this revision. A right store has at most one. */
function writesOf(revision: number, operations: readonly StoreOperation[]): StoreOperation[] {
  return operations.filter(({ request, answer }) => answer?.revision === revision && hasChanged(request, answer))
}

/** Below the sentence, the operations that contradict each other. */
function withOperations(sentence: string, operations: readonly StoreOperation[]): string {
  return [sentence, ...describeOperations([...new Set(operations)])].join('\n')
}

type Store = ReadonlyMap<string, Version>

/** By revision. */
function storesOf(history: History): readonly (Store | undefined)[] {
  const stores: (Store | undefined)[] = [undefined, new Map()]
  for (const { key, modRevision, version } of history) {
    const store = new Map(stores[modRevision] ?? stores[modRevision - 1])
    if (version) store.set(key, version)
    else store.delete(key)
    stores[modRevision] = store
  }
  return stores
}

/** @param store as the operation found it */
function follows(request: StoreRequest, { found, succeeded }: StoreAnswer, store: Store | undefined): boolean {
  if (!store || (request.kind === 'list' && Object.keys(found).length !== store.size)) return false
  if (request.kind === 'swap') {
    const isUnchanged = (store.get(request.keys[0]!)?.modRevision ?? 0) === request.ifRevision
    if (succeeded !== isUnchanged) return false
  }
  return Object.entries(found).every(([key, version]) => isSame(version, store.get(key) ?? null))
}

/** For each operation, the newest answer that somebody had got before its call. */
function newestAnswers(operations: readonly StoreOperation[]): ReadonlyMap<StoreOperation, StoreOperation> {
  const later = operations.filter(({ answer }) => answer).sort((a, b) => b.returnedAt - a.returnedAt)
  const newest = new Map<StoreOperation, StoreOperation>()
  let last: StoreOperation | undefined
  for (const operation of [...operations].sort((a, b) => a.calledAt - b.calledAt)) {
    while ((later.at(-1)?.returnedAt ?? Infinity) < operation.calledAt) {
      const next = later.pop()!
      if (next.answer!.revision > (last?.answer?.revision ?? 0)) last = next
    }
    if (last) newest.set(operation, last)
  }
  return newest
}
