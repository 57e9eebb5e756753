/**
 * The state and the disk of each member at one event of a trace, computed from its beginning.
 */
import type { Entry, MemberId, RaftStatus, SnapshotMetadata } from '#etcd/given/raft/messages.ts'
import type { RaftTrace, TraceEvent } from '../raft-trace.ts'

export interface MemberView {
  readonly id: MemberId
  isUp: boolean
  /** Its last known state; undefined before its first start. */
  status: RaftStatus | undefined
  /** Its latest vote that the trace shows. The vote may not be on its disk. */
  vote: { readonly term: number; readonly votedFor: MemberId } | undefined
  disk: DiskView
  appliedIndex: number
}

export interface DiskView {
  term: number
  votedFor: MemberId | null
  snapshot: SnapshotMetadata | undefined
  /** In the order of their indexes, without gaps. Entries that a snapshot covers are removed. */
  entries: readonly Entry[]
}

/** The cluster right after `events[place]`. */
export function clusterAt({ members, events }: RaftTrace, place: number): MemberView[] {
  const views = new Map(members.map((id) => [id, unstarted(id)]))
  for (const event of events.slice(0, place + 1)) {
    const member = event.kind === 'send' ? event.message.from : 'member' in event && event.member
    const view = member && views.get(member)
    if (view) follow(view, event)
  }
  return [...views.values()]
}

function unstarted(id: MemberId): MemberView {
  const disk = { term: 0, votedFor: null, snapshot: undefined, entries: [] }
  return { id, isUp: false, status: undefined, vote: undefined, disk, appliedIndex: 0 }
}

function follow(view: MemberView, event: TraceEvent): void {
  if (event.kind === 'start') view.isUp = true
  if (event.kind === 'crash') {
    view.isUp = false
    view.status = undefined
    view.vote = undefined
    noteVote(view, view.disk.term, view.disk.votedFor)
    view.appliedIndex = view.disk.snapshot?.index ?? 0
  }
  if (event.kind === 'state') {
    view.isUp = true
    view.status = event.status
    const { role, term } = event.status
    if (role === 'candidate' && view.vote?.term !== term) noteVote(view, term, view.id)
    noteVote(view, term, event.votedFor)
  }
  if (event.kind === 'send' && event.message.type === 'VoteResponse' && event.message.granted)
    noteVote(view, event.message.term, event.message.to)
  if (event.kind === 'apply') view.appliedIndex = event.entry.index
  if (event.kind === 'persist') {
    view.disk = written(view.disk, event)
    noteVote(view, event.term, event.votedFor)
    // A member either takes a snapshot of all that it has applied, or installs its leader's.
    if (event.snapshot) view.appliedIndex = event.snapshot.index
  }
}

/** With a slow disk, a write or a message may show a vote after the member has voted in a later term. */
function noteVote(view: MemberView, term: number, votedFor: MemberId | null | undefined): void {
  if (votedFor && term >= (view.vote?.term ?? 0)) view.vote = { term, votedFor }
}

function written(disk: DiskView, event: Extract<TraceEvent, { kind: 'persist' }>): DiskView {
  const snapshot = event.snapshot ?? disk.snapshot
  const from = event.from ?? Number.POSITIVE_INFINITY
  const kept = disk.entries.filter(({ index }) => index < from && index > (event.snapshot?.index ?? 0))
  return { term: event.term, votedFor: event.votedFor, snapshot, entries: [...kept, ...event.entries] }
}
