/**
 * Writes Events about pods. An Event that repeats (same pod, same note) does not become a new object each time: the first one
 * gets a `series` with a count. The count is written at most every ten seconds.
 *
 * Events are for people. If one is lost, nothing breaks, so a failed write is only logged.
 *
 * Source: client-go `tools/events/event_broadcaster.go`.
 */

import type { Event, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { hasReason, isNamespaceTerminating } from '#kit/api/status-error.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import { describeError, type Log } from '#kit/contracts/log.ts'
import { type Announcement, eventOf, microTime } from '#scheduler/announcements.ts'
import { podIdentity } from './node-info.ts'
import { schedulerNameOf } from './relevance.ts'

const REPEAT_EVERY_MS = 10_000
/** The API server refuses longer notes. */
const NOTE_LIMIT_BYTES = 1024

interface Series {
  readonly event: Event
  count: number
  writtenAtMs: number
}

export type EventRecorder = ReturnType<typeof createEventRecorder>

export function createEventRecorder(client: ApiClient, clock: Clock, log: Log) {
  /** Of pods that keep failing, by `podIdentity`. */
  const failing = new Map<string, Series>()

  async function create(pod: Pod, said: Announcement): Promise<void> {
    const reporter = schedulerNameOf(pod)
    const event = { ...eventOf(pod, said, clock.now()), reportingController: reporter, reportingInstance: reporter }
    if (said.type === 'Warning') failing.set(podIdentity(pod), { event, count: 1, writtenAtMs: clock.now() })
    await client.create(resources.events, event)
  }

  async function repeat(series: Series): Promise<void> {
    series.count++
    const isFirstRepetition = series.count === 2
    if (!isFirstRepetition && clock.now() - series.writtenAtMs < REPEAT_EVERY_MS) return
    series.writtenAtMs = clock.now()
    const { namespace, name = '' } = series.event.metadata ?? {}
    await client.patch(resources.events, { namespace, name }, 'application/merge-patch+json', {
      series: { count: series.count, lastObservedTime: microTime(clock.now()) },
    })
  }

  return {
    record(pod: Pod, announced: Announcement) {
      const said = { ...announced, note: shorten(announced.note) }
      const series = said.type === 'Warning' ? failing.get(podIdentity(pod)) : undefined
      const isRepetition = series?.event.note === said.note
      const sending = series && isRepetition ? repeat(series) : create(pod, said)
      sending.catch((error) => {
        // The API server deletes Events after an hour. The next one is a new object.
        if (hasReason(error, 'NotFound')) failing.delete(podIdentity(pod))
        if (!isNamespaceTerminating(error)) log.warn(`event ${said.reason}: ${describeError(error)}`, error)
      })
    },
    /** The pod was bound or deleted: its next Event is a new one. */
    endSeries: (pod: Pod) => void failing.delete(podIdentity(pod)),
  }
}

/** A long note is cut between two characters, and ends with " ...". */
function shorten(note: string): string {
  const bytes = Buffer.from(note)
  if (bytes.length <= NOTE_LIMIT_BYTES) return note
  let end = NOTE_LIMIT_BYTES - 4
  // In UTF-8, a byte of the form 10xxxxxx continues a character: the cut must not be before one.
  while ((bytes[end]! & 0b1100_0000) === 0b1000_0000) end--
  return `${bytes.subarray(0, end).toString()} ...`
}
