/**
 * The important events of a run: elections, commits, crashes and partitions.
 */
import type { MemberId, RaftStatus } from '#etcd/given/raft/messages.ts'
import type { RaftTrace, TraceEvent } from '#simulators/raft-trace.ts'
import { groupsOf } from './timeline.ts'

export interface Moment {
  /** The index of the event in the trace. */
  readonly event: number
  readonly atMs: number
  readonly text: string
}

/** In order. Successive commits of a leader are one moment. */
export function storyOf({ events, members, failure }: RaftTrace): Moment[] {
  const known = new Map<MemberId, RaftStatus>()
  const moments: (Moment & { readonly commitOf?: MemberId })[] = []
  for (const [place, event] of events.entries()) {
    const told = tell(event, known, members)
    if (event.kind === 'crash') known.delete(event.member)
    if (event.kind === 'state') known.set(event.member, event.status)
    if (!told) continue
    if (told.commitOf !== undefined && moments.at(-1)?.commitOf === told.commitOf) moments.pop()
    moments.push({ event: place, atMs: event.atMs, ...told })
  }
  if (failure) moments.push({ event: failure.event, atMs: events[failure.event]?.atMs ?? 0, text: 'a rule is broken' })
  return moments
}

function tell(
  event: TraceEvent,
  known: ReadonlyMap<MemberId, RaftStatus>,
  members: readonly MemberId[],
): { text: string; commitOf?: MemberId } | undefined {
  switch (event.kind) {
    case 'crash':
      return event.atMs > 0 && known.has(event.member) ? { text: `${event.member} crashes` } : undefined
    case 'start':
      return event.atMs > 0 ? { text: `${event.member} starts again` } : undefined
    case 'partition':
      return {
        text: `a network partition separates the members: ${groupsOf(event.groups, members)
          .map((group) => group.join(', '))
          .join(' | ')}`,
      }
    case 'heal':
      return { text: 'the partition ends' }
    case 'state':
      return tellState(event.status, known.get(event.member))
    default:
      return undefined
  }
}

function tellState({ id, role, term, commitIndex }: RaftStatus, before: RaftStatus | undefined) {
  const isNew = before?.role !== role || before.term !== term
  if (isNew && role === 'leader') return { text: `${id} becomes leader in term ${term}` }
  if (isNew && role === 'candidate') return { text: `${id} asks for votes in term ${term}` }
  if (role !== 'leader' || before?.commitIndex === commitIndex) return undefined
  return { text: `${id} commits entries up to ${commitIndex}`, commitOf: id }
}
