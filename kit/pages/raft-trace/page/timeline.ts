/** The time spans of a trace: roles of members, partitions, and messages from sender to receiver. */
import type { MemberId, Message, Role } from '#etcd/given/raft/messages.ts'
import type { RaftTrace } from '#simulators/raft-trace.ts'
import { heartbeatsOf } from './heartbeats.ts'

export interface RoleSpan {
  readonly member: MemberId
  readonly role: Role | 'down'
  readonly term: number
  readonly fromMs: number
  readonly toMs: number
}

export interface SentMessage {
  readonly id: number
  readonly message: Message
  readonly sentMs: number
  /** The index of the event `send`. */
  readonly sent: number
  /** The time when it arrived or was lost. Undefined if it was still on its way at the end of the trace. */
  readonly endMs: number | undefined
  readonly lost: boolean
}

export interface Partition {
  readonly groups: readonly (readonly MemberId[])[]
  readonly fromMs: number
  readonly toMs: number
}

export interface Timeline {
  readonly endMs: number
  readonly roleSpans: readonly RoleSpan[]
  readonly sentMessages: readonly SentMessage[]
  /** The ids of the messages that are hidden at first. */
  readonly heartbeats: ReadonlySet<number>
  readonly partitions: readonly Partition[]
}

export function timelineOf(trace: RaftTrace): Timeline {
  const endMs = trace.events.at(-1)?.atMs ?? 0
  return {
    endMs,
    roleSpans: trace.members.flatMap((member) => roleSpansOf(trace, member, endMs)),
    sentMessages: sentMessagesOf(trace),
    heartbeats: heartbeatsOf(trace),
    partitions: partitionsOf(trace, endMs),
  }
}

function roleSpansOf({ events }: RaftTrace, member: MemberId, endMs: number): RoleSpan[] {
  const roleSpans: RoleSpan[] = []
  let current: Omit<RoleSpan, 'toMs'> | undefined
  const begin = (role: RoleSpan['role'], term: number, fromMs: number) => {
    if (current?.role === role && current.term === term) return
    if (current) roleSpans.push({ ...current, toMs: fromMs })
    current = { member, role, term, fromMs }
  }
  for (const event of events) {
    if (!('member' in event) || event.member !== member) continue
    if (event.kind === 'crash') begin('down', current?.term ?? 0, event.atMs)
    if (event.kind === 'state') begin(event.status.role, event.status.term, event.atMs)
  }
  if (current) roleSpans.push({ ...current, toMs: endMs })
  return roleSpans
}

function sentMessagesOf({ events }: RaftTrace): SentMessage[] {
  const ends = new Map<number, { atMs: number; lost: boolean }[]>()
  for (const event of events) {
    if (event.kind !== 'arrive' && event.kind !== 'lost') continue
    ends.set(event.id, [...(ends.get(event.id) ?? []), { atMs: event.atMs, lost: event.kind === 'lost' }])
  }
  return events.flatMap((event, sent) => {
    if (event.kind !== 'send') return []
    const { message, atMs: sentMs, id } = event
    const known = ends.get(id) ?? [{ atMs: undefined, lost: false }]
    return known.map((end) => ({ id, message, sentMs, sent, endMs: end.atMs, lost: end.lost }))
  })
}

function partitionsOf({ events, members }: RaftTrace, endMs: number): Partition[] {
  const changes = events.filter((event) => event.kind === 'partition' || event.kind === 'heal')
  return changes.flatMap((event, place) =>
    event.kind === 'partition'
      ? [
          {
            groups: groupsOf(event.groups, members),
            fromMs: event.atMs,
            toMs: changes[place + 1]?.atMs ?? endMs,
          },
        ]
      : [],
  )
}

/** Adds a group for each member without one. */
export function groupsOf(named: Partition['groups'], members: readonly MemberId[]): Partition['groups'] {
  return [...named, ...members.filter((id) => !named.some((group) => group.includes(id))).map((id) => [id])]
}
