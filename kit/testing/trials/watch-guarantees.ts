/**
 * The guarantees of watches: a recording of all responses that a client got is compared with the whole history of the store.
 *
 * Each connection must get exactly the history from the requested revision on: in order, nothing twice, nothing left out, and all events of a
 * revision together. After a progress notification, no event up to its revision may follow. So watches are ordered, unique, atomic, reliable,
 * resumable and bookmarkable.
 *
 * Source: etcd, "Watch API guarantees" (https://etcd.io/docs/v3.5/learning/api_guarantees/); etcd `tests/robustness/validate/watch.go`.
 */
import type { Version } from './store-operations.ts'

export interface WatchedEvent {
  readonly type: 'PUT' | 'DELETE'
  readonly key: string
  readonly modRevision: number
  /** Null for a deletion. */
  readonly version: Version | null
  /** Absent: not in the response. Null: the key did not exist before. */
  readonly previous?: Version | null
}

export interface WatchResponse {
  readonly kind: 'events' | 'progress'
  /** In the header: the store's revision at that time. For a progress notification: the watcher has all events up to it. */
  readonly revision: number
  readonly events: readonly WatchedEvent[]
}

/** One connection to a member. */
export interface WatchSession {
  /** The first revision asked for. */
  readonly startRevision: number
  readonly responses: readonly WatchResponse[]
}

export interface WatchRecording {
  readonly name: string
  /** Undefined: all keys. */
  readonly key?: string
  readonly filters: readonly ('NOPUT' | 'NODELETE')[]
  readonly prevKv: boolean
  readonly sessions: readonly WatchSession[]
}

/** All changes, in order, each with the previous version. */
export type History = readonly WatchedEvent[]

/** The first violation in each connection. */
export function brokenGuarantees(recording: WatchRecording, history: History): string[] {
  const wanted = history.filter((event) => isWanted(recording, event))
  return recording.sessions.flatMap(({ startRevision, responses }) => {
    const due = wanted.filter(({ modRevision }) => modRevision >= startRevision)
    for (const response of responses) {
      const problem = problemOf(response, due, recording.prevKv)
      if (problem) return `The watch "${recording.name}" from revision ${startRevision} on: ${problem}`
    }
    return []
  })
}

/** @param due the events that the watch has not got yet; those of the response are removed */
function problemOf(
  { kind, revision, events }: WatchResponse,
  due: WatchedEvent[],
  prevKv: boolean,
): string | undefined {
  for (const event of events) {
    const expected = due.shift()
    const text = expected && describeWhole(prevKv ? expected : { ...expected, previous: null })
    if (describeWhole(event) !== text) return `${describeWhole(event)} was sent, but due was ${text ?? 'nothing'}`
    if (event.modRevision > revision) return `${describeEvent(event)} came in a response of revision ${revision}`
  }
  const reached = kind === 'progress' ? revision : events.at(-1)!.modRevision
  const [next] = due
  if (!next || next.modRevision > reached) return undefined
  const what = kind === 'progress' ? 'a progress notification' : 'the last response'
  return `${describeEvent(next)} was left out of ${what} of revision ${reached}`
}

/** True if an event matches the key and the filters of a watch. */
export function isWanted({ key, filters }: WatchRecording, event: WatchedEvent): boolean {
  return (key === undefined || key === event.key) && !filters.includes(event.type === 'PUT' ? 'NOPUT' : 'NODELETE')
}

export function describeEvent({ type, key, modRevision }: WatchedEvent): string {
  return `${type} ${key} at revision ${modRevision}`
}

function describeWhole(event: WatchedEvent): string {
  return `${describeEvent(event)} (${describeVersion(event.version)}; before: ${describeVersion(event.previous ?? null)})`
}

function describeVersion(version: Version | null): string {
  if (!version) return 'nothing'
  return `${version.value}, version ${version.version}, of revision ${version.modRevision}, created at ${version.createRevision}`
}
