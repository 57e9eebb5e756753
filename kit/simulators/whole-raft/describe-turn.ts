/** One input of a member and its answer, in the words of `host.ts` and `messages.ts`, with every field. */
import type { Status } from '#etcd/given/whole-raft/host.ts'
import type { Entry, MemberId, Message, Snapshot } from '#etcd/given/whole-raft/messages.ts'
import type { Call, Input, Output, Settings } from '#etcd/given/whole-raft/recorded-raft.ts'

export interface SeenTurn {
  readonly atMs: number
  readonly member: MemberId
  readonly stored: Settings['stored']
  readonly input: Input
  readonly before: Status | undefined
  /** It is missing if the code has thrown, or has not returned. */
  output?: Output
}

const MAX_LISTED_ENTRIES = 4

/** It follows the member's name. */
export function describeInput({ input, stored }: SeenTurn): string {
  switch (input.kind) {
    case 'start': {
      const { term, votedFor, snapshot, entries } = stored
      return `starts with term ${term}, votedFor ${votedFor}, snapshot ${place(snapshot)}, entries ${list(entries)}`
    }
    case 'tick':
      return 'gets a tick'
    case 'receive':
      return `gets ${input.message.type} from ${input.message.from}: ${fieldsOf(input.message)}`
    case 'propose':
      return `gets propose(${JSON.stringify(input.command)})`
    case 'read':
      return `gets read(${JSON.stringify(input.id)})`
    case 'compact':
      return `gets compact(${place(input.snapshot)})`
  }
}

/** A line for each call of the host, and one for a new status. Equal messages share a line, as do applied entries. */
export function describeAnswer({ output, before }: SeenTurn): string[] {
  if (!output) return []
  const lines = output.calls.flatMap((call) => describeCall(call, output.calls))
  const status = describeStatus(output.status)
  return [...new Set(lines), ...(before && describeStatus(before) === status ? [] : [status])]
}

function describeCall(call: Call, all: readonly Call[]): string {
  switch (call.kind) {
    case 'saveTerm':
      return `saveTerm(${call.term}, ${call.votedFor})`
    case 'saveEntries':
      return `saveEntries(${list(call.entries)})`
    case 'installSnapshot':
      return `installSnapshot(${place(call.snapshot)})`
    case 'confirmRead':
      return `confirmRead(${JSON.stringify(call.id)}, ${call.index})`
    case 'apply':
      return `apply ${list(all.flatMap((each) => (each.kind === 'apply' ? each.entry : [])))}`
    case 'send': {
      const { type } = call.message
      const fields = fieldsOf(call.message)
      const sent = all.flatMap((each) => (each.kind === 'send' ? each.message : []))
      const alike = sent.filter((message) => message.type === type && fieldsOf(message) === fields)
      return `send ${type} to ${alike.map(({ to }) => to).join(', ')}: ${fields}`
    }
  }
}

function describeStatus({ role, term, leader, commitIndex }: Status): string {
  return `status: ${role}, term ${term}, leader ${leader}, commitIndex ${commitIndex}`
}

function fieldsOf(message: Message): string {
  return [`term ${message.term}`, ...ownFieldsOf(message)].join(', ')
}

function ownFieldsOf(message: Message): string[] {
  switch (message.type) {
    case 'VoteRequest':
      return [`lastLog ${place({ index: message.lastLogIndex, term: message.lastLogTerm })}`]
    case 'VoteResponse':
      return [`granted ${message.granted}`]
    case 'AppendRequest': {
      const { prevLogIndex: index, prevLogTerm: term, entries, commitIndex, readRound } = message
      return [
        `prevLog ${place({ index, term })}`,
        `entries ${list(entries)}`,
        `commitIndex ${commitIndex}`,
        `readRound ${readRound}`,
      ]
    }
    case 'AppendResponse': {
      const { accepted, matchIndex, rejectedIndex, conflict, readRound } = message
      const refusal = [`rejectedIndex ${rejectedIndex}`, `conflict ${place(conflict)}`]
      const isUnused = accepted && [rejectedIndex, conflict.index, conflict.term].every((value) => value === 0)
      return [
        `accepted ${accepted}`,
        `matchIndex ${matchIndex}`,
        ...(isUnused ? [] : refusal),
        `readRound ${readRound}`,
      ]
    }
    case 'InstallSnapshot':
      return [`snapshot ${place(message.snapshot)}`]
  }
}

function place({ index, term }: Snapshot): string {
  return `${index}@${term}`
}

function list(entries: readonly Entry[]): string {
  const places = entries.map(place)
  return `[${(places.length > MAX_LISTED_ENTRIES ? [places[0], places[1], '…', places.at(-1)] : places).join(' ')}]`
}
