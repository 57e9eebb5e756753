/** Events of a trace as sentences. */
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import type { RaftTrace, TraceEvent } from '../raft-trace.ts'

/** The messages of a trace, by id. */
export type Messages = ReadonlyMap<number, Message>

export function messagesOf({ events }: Pick<RaftTrace, 'events'>): Messages {
  return new Map(events.flatMap((event) => (event.kind === 'send' ? [[event.id, event.message] as const] : [])))
}

/** @param members with them, the sentence about a partition names those that are alone */
export function sentenceOf(event: TraceEvent, messages: Messages, members: readonly MemberId[] = []): string {
  switch (event.kind) {
    case 'start':
      return `${event.member} starts`
    case 'crash':
      return `${event.member} crashes: what was not on its disk is gone`
    case 'state':
      return stateSentence(event)
    case 'persist':
      return persistSentence(event)
    case 'apply':
      return `${event.member} applies entry ${event.entry.index} of term ${event.entry.term}${quoted(event.entry.data)}`
    case 'send':
      return `${event.message.from} sends to ${event.message.to}: ${describe(event.message)}`
    case 'arrive':
      return arrival(messages.get(event.id))
    case 'lost':
      return `${describeSent(messages.get(event.id))} is lost: ${REASONS[event.why]}`
    case 'partition':
      return partitionSentence(event.groups, members)
    case 'heal':
      return 'the partition ends'
    case 'ask':
      return `${event.member} ${event.what}`
  }
}

const REASONS = {
  network: 'the network dropped it',
  partition: 'a partition separates them',
  'receiver is down': 'the receiver is down',
}

function partitionSentence(groups: readonly (readonly MemberId[])[], members: readonly MemberId[]): string {
  const alone = members.filter((id) => !groups.flat().includes(id))
  const names = [...groups.map((group) => group.join(', ')), ...alone]
  if (names.length === 1) return `a network partition cuts off all members except ${names[0]}`
  return `a network partition separates the members: ${names.join(' | ')}`
}

function stateSentence({ member, status }: Extract<TraceEvent, { kind: 'state' }>): string {
  const { role, term, leader, commitIndex } = status
  const follows = role !== 'follower' ? '' : leader === null ? ', and knows no leader yet' : `, and follows ${leader}`
  return `${member} is ${role === 'leader' ? 'the leader of' : `a ${role} in`} term ${term}${follows}. Its commit index is ${commitIndex}`
}

function persistSentence({
  member,
  entries,
  from,
  snapshot,
  term,
  votedFor,
}: Extract<TraceEvent, { kind: 'persist' }>) {
  const parts = [`term ${term}`, votedFor === null ? 'no vote' : `its vote for ${votedFor}`]
  if (snapshot) parts.push(`a snapshot up to ${snapshot.index}`)
  if (entries.length > 0) parts.push(rangeText(from ?? entries[0]!.index, entries.at(-1)!.index))
  return `${member} writes to its disk: ${parts.join(', ')}`
}

function arrival(message: Message | undefined): string {
  return message ? `${message.to} receives from ${message.from}: ${describe(message)}` : 'a message arrives'
}

function describeSent(message: Message | undefined): string {
  return message ? `${describe(message)} from ${message.from} to ${message.to}` : 'a message'
}

function quoted(data: string): string {
  return data === '' ? ' (a no-op)' : `: ${data}`
}

function rangeText(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`
}

/** A message without its sender and receiver. */
export function describe(message: Message): string {
  const inTerm = `in term ${message.term}`
  switch (message.type) {
    case 'VoteRequest':
    case 'PreVoteRequest':
      return `${message.type} ${inTerm}, its log ends at ${message.lastLogIndex} (term ${message.lastLogTerm})`
    case 'VoteResponse':
    case 'PreVoteResponse':
      return `${message.type} ${inTerm}: ${message.granted ? 'granted' : 'refused'}`
    case 'AppendRequest': {
      const { entries, prevLogIndex, prevLogTerm, commitIndex } = message
      const what = entries.length === 0 ? 'no entries' : rangeText(entries[0]!.index, entries.at(-1)!.index)
      return `AppendRequest ${inTerm}: ${what} after ${prevLogIndex} (term ${prevLogTerm}), committed up to ${commitIndex}`
    }
    case 'AppendResponse':
      return message.accepted
        ? `AppendResponse ${inTerm}: matches up to ${message.matchIndex}`
        : `AppendResponse ${inTerm}: refused, ${message.rejectedIndex} does not match`
    case 'InstallSnapshot':
      return `InstallSnapshot ${inTerm}: up to ${message.snapshot.index}`
    case 'ProposeRequest':
      return `ProposeRequest ${inTerm}: ${message.commands.join(', ')}`
    default:
      return `${message.type} ${inTerm}`
  }
}
