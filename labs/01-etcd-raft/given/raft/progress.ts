/**
 * The leader's knowledge about the log of one member, and the limits for unanswered messages.
 *
 * There are three modes. *Probe*: the leader does not know where the logs agree. It sends one append request and waits.
 * *Replicate*: it knows, and sends many requests without waiting, up to a limit. *Snapshot*: the member needs entries
 * that are deleted already. A snapshot is on its way, and other entries must wait until it is answered.
 *
 * ```text
 *            accepted                     refused, or no answer for a long time
 *   probe ────────────▶ replicate          replicate ────────────▶ probe
 *     │ the log no longer has the entry at nextIndex
 *     └────────────▶ snapshot ── accepted ──▶ replicate, or no answer for a long time ──▶ probe
 * ```
 *
 * Heartbeats are sent in every mode and do not count. Like any append request they name the entry before `nextIndex`,
 * so the answer shows whether messages were lost.
 *
 * Guarantee: 0 ≤ matchIndex < nextIndex, and matchIndex never decreases while this leader leads.
 * Source: Ongaro's thesis §10.2.1; etcd 3.5 `raft/tracker/progress.go`, `raft/tracker/inflights.go`.
 */
import type { Entry } from './messages.ts'

/** The leader's knowledge about the log of one member. */
export interface Progress {
  /** Certain: up to this index, the member has the same entries on its disk as the leader. */
  matchIndex: number
  /** A guess: the next entry to send. Always greater than `matchIndex`. */
  nextIndex: number
  /** The newest read round that this member has answered (step 1.9). A leader sends no requests to itself. */
  readRound: number
  /** One append request at a time, many at once, or none while a snapshot is on its way. */
  mode: 'probe' | 'replicate' | 'snapshot'
  /** In probe mode: a request was sent and is not answered yet. */
  isProbing: boolean
  /** In replicate mode: the requests with entries that are not answered yet, oldest first. */
  inFlight: { readonly lastIndex: number; readonly bytes: number }[]
  bytesInFlight: number
  /** The leader's ticks since this member last accepted something, or since `mode` changed. */
  silentTicks: number
}

/** The limits for requests and bytes that are sent to one member without an answer. */
export const MAX_MESSAGES_IN_FLIGHT = 256
export const MAX_BYTES_IN_FLIGHT = 16 << 20

/** The progress of a member with an unknown log. The first request will ask whether the logs agree just before `nextIndex`. */
export function freshProgress(nextIndex: number): Progress {
  return {
    matchIndex: 0,
    nextIndex,
    readRound: 0,
    mode: 'probe',
    isProbing: false,
    inFlight: [],
    bytesInFlight: 0,
    silentTicks: 0,
  }
}

/** Whether the leader must wait for this member's answer before it sends more entries. */
export function mustWait({ mode, isProbing, inFlight, bytesInFlight }: Progress): boolean {
  if (mode === 'probe') return isProbing
  if (mode === 'snapshot') return true
  return inFlight.length >= MAX_MESSAGES_IN_FLIGHT || bytesInFlight >= MAX_BYTES_IN_FLIGHT
}

/** A request with these entries was sent. In replicate mode, `nextIndex` moves to the entry after them without waiting for the answer. */
export function noteSent(progress: Progress, entries: readonly Entry[]): void {
  const last = entries.at(-1)
  if (!last) return
  if (progress.mode === 'probe') {
    progress.isProbing = true
    return
  }
  const bytes = entries.reduce((sum, { data }) => sum + data.length, 0)
  progress.inFlight.push({ lastIndex: last.index, bytes })
  progress.bytesInFlight += bytes
  progress.nextIndex = last.index + 1
}

/** The member has accepted a request. Call it when `matchIndex` is up to date. */
export function noteAccepted(progress: Progress): void {
  progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1)
  if (progress.mode === 'replicate') {
    progress.silentTicks = 0
    freeWindow(progress)
  } else if (progress.matchIndex === progress.nextIndex - 1) {
    // The member has answered the current question. An older answer would not reach this index.
    enter(progress, 'replicate')
  }
}

function freeWindow(progress: Progress): void {
  const { inFlight, matchIndex } = progress
  while (inFlight.length > 0 && inFlight[0]!.lastIndex <= matchIndex) {
    progress.bytesInFlight -= inFlight.shift()!.bytes
  }
}

/**
 * Whether a refusal is outdated and must be ignored: the member has accepted `rejectedIndex` since then, or the leader
 * has already moved on to another question. If one of many requests is lost, all requests after it are refused. Only
 * the first of these refusals counts.
 */
export function isOldRefusal({ mode, matchIndex, nextIndex }: Progress, rejectedIndex: number): boolean {
  if (rejectedIndex <= matchIndex || mode === 'snapshot') return true
  return mode === 'probe' && rejectedIndex !== nextIndex - 1
}

/** Switches to probe mode and continues at `nextIndex`. */
export function probeFrom(progress: Progress, nextIndex: number): void {
  enter(progress, 'probe')
  progress.nextIndex = nextIndex
}

/** A snapshot up to `index` is on its way. The entry after it is the next one to send. */
export function awaitSnapshot(progress: Progress, index: number): void {
  enter(progress, 'snapshot')
  progress.nextIndex = index + 1
}

/**
 * One tick has passed. After `timeoutTicks` ticks without an accepted request, everything that was sent counts as lost.
 */
export function tickProgress(progress: Progress, timeoutTicks: number): void {
  progress.silentTicks += 1
  if (progress.mode === 'probe' || progress.silentTicks < timeoutTicks) return
  probeFrom(progress, progress.matchIndex + 1)
}

function enter(progress: Progress, mode: Progress['mode']): void {
  progress.mode = mode
  progress.isProbing = false
  progress.inFlight = []
  progress.bytesInFlight = 0
  progress.silentTicks = 0
}
