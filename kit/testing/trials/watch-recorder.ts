/**
 * Watchers that record all responses. They move from member to member, and resume from their last revision.
 */
import { createEtcdClient, type EtcdClient, type WatchHandle } from '#kit/etcd-api/client.ts'
import type { KeyEvent } from '#kit/etcd-api/messages.ts'
import { until } from '../eventually.ts'
import type { WatchedEvent, WatchRecording, WatchResponse, WatchSession } from './watch-guarantees.ts'
import { PREFIX, versionOf } from './workload.ts'

export interface WatcherOptions {
  readonly name: string
  /** `127.0.0.1:port` of the members, in the order in which they are tried. */
  readonly endpoints: readonly string[]
  readonly key?: string
  readonly filters?: WatchRecording['filters']
  readonly prevKv?: boolean
  /** Requests a progress notification after so many responses. 0: never. */
  readonly askProgressEvery: number
}

export interface RecordingWatcher {
  readonly recording: WatchRecording
  /** The watcher has all events up to this revision. */
  readonly reached: number
  askProgress(): void
  /** Connects to the next member. */
  move(): void
  stop(): void
}

export function startRecordingWatcher(options: WatcherOptions): RecordingWatcher {
  const sessions: (WatchSession & { responses: WatchResponse[] })[] = []
  const { name, endpoints, key, filters = [], prevKv = true, askProgressEvery } = options
  let client: EtcdClient
  let watch: WatchHandle
  let moves = 0
  let next = 1
  let responses = 0

  const note = (response: WatchResponse, reached: number) => {
    sessions.at(-1)!.responses.push(response)
    next = Math.max(next, reached + 1)
    if (askProgressEvery > 0 && ++responses % askProgressEvery === 0) watch.requestProgress()
  }

  const connect = () => {
    const turn = moves % endpoints.length
    client = createEtcdClient({ endpoints: [...endpoints.slice(turn), ...endpoints.slice(0, turn)] })
    const range = key === undefined ? { key: PREFIX, rangeEnd: 'k0' } : { key }
    watch = client.watch(
      { ...range, startRevision: next, prevKv, filters },
      {
        // Also called after a lost connection, when the client resumes from the next revision.
        onCreated: () => sessions.push({ startRevision: next, responses: [] }),
        onEvents: (events, revision) =>
          note({ kind: 'events', revision, events: events.map(watchedEvent) }, events.at(-1)!.kv.modRevision),
        onProgress: (revision) => note({ kind: 'progress', revision, events: [] }, revision),
      },
    )
  }

  const disconnect = () => {
    watch.cancel()
    client.close()
  }

  connect()
  return {
    recording: { name, ...(key !== undefined && { key }), filters, prevKv, sessions },
    get reached() {
      return next - 1
    },
    askProgress: () => watch.requestProgress(),
    move() {
      disconnect()
      moves++
      connect()
    },
    stop: disconnect,
  }
}

/** All events from the first revision to `revision`, from one member. */
export async function readWholeHistory(endpoint: string, revision: number): Promise<WatchedEvent[]> {
  const watcher = startRecordingWatcher({ name: 'history', endpoints: [endpoint], prevKv: false, askProgressEvery: 0 })
  try {
    await until(() => watcher.reached >= revision, `a new watch has all events up to revision ${revision}`)
    return watcher.recording.sessions.flatMap(({ responses }) => responses.flatMap(({ events }) => events))
  } finally {
    watcher.stop()
  }
}

function watchedEvent({ type, kv, prevKv }: KeyEvent): WatchedEvent {
  const key = kv.key.toString()
  const version = type === 'PUT' ? versionOf(kv) : null
  return { type, key, modRevision: kv.modRevision, version, ...(prevKv && { previous: versionOf(prevKv) }) }
}
