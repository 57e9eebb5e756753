/** Checks the form and the terms of the messages that a member sends, and that it saves its term and its vote. */
import type { Message } from '#etcd/given/whole-raft/messages.ts'
import type { Settings } from '#etcd/given/whole-raft/recorded-raft.ts'
import { broken } from './rules.ts'
import { type Check, isFromLeader } from './turn.ts'

/** All other fields of a message are numbers. */
const OTHER_TYPES: Readonly<Record<string, string>> = {
  type: 'string',
  from: 'string',
  to: 'string',
  data: 'string',
  granted: 'boolean',
  accepted: 'boolean',
  entries: 'object',
  conflict: 'object',
  snapshot: 'object',
}

export function checkForm({ id, members }: Settings): Check {
  return ({ sent }) => {
    for (const message of sent) {
      const { type, from, to } = message
      if (from !== id || to === id || !members.includes(to)) {
        broken('validMessage', `${id} sends ${type} from ${from} to ${to}.`)
      }
      const field = wrongField(message)
      if (field) broken('validMessage', `${id} sends ${type} with ${field}.`)
    }
  }
}

export function checkTerms({ id }: Settings): Check {
  return ({ input, received, before, after, sent }) => {
    if (!(after.term >= before.term)) {
      const from = input.kind === 'start' ? 'starts with a saved term of' : 'was in term'
      broken('termGrows', `${id} ${from} ${before.term}, and is now in term ${after.term}.`)
    }
    // A design may send what is waiting in the same tick in which it begins an election.
    const other = sent.find(({ term }) => term !== after.term && (received || term !== before.term))
    if (other) broken('termGrows', `${id} is in term ${after.term}, and sends ${other.type} in term ${other.term}.`)
    if (!received) return
    const { type, from, term } = received
    const answer = sent.find((message) => message.to === from && message.type.endsWith('Response'))
    // A member that has a leader may ignore a candidate completely. Raft §6, last paragraph.
    const isIgnored = type === 'VoteRequest' && !answer && after.term === before.term
    if (term > before.term && !isIgnored && (after.term < term || after.role !== 'follower')) {
      broken('newerTerm', `${id} has received ${type} of term ${term}, and is a ${after.role} in term ${after.term}.`)
    }
    if (term < before.term && answer && isYes(answer)) {
      broken('olderTerm', `${id} is in term ${before.term}, and agrees to ${from}'s ${type} of term ${term}.`)
    }
    if (term < before.term && after.role !== before.role) {
      const was = `${id} was a ${before.role} in term ${before.term}`
      broken('olderTerm', `${was}, and ${from}'s ${type} of term ${term} has made it a ${after.role}.`)
    }
    if (isFromLeader(received) && term === after.term && (after.role !== 'follower' || after.leader !== from)) {
      const state = `${after.role} whose status names ${after.leader ?? 'no member'} as the leader`
      broken('followLeader', `${id} has heard from ${from}, the leader of term ${term}, and is a ${state}.`)
    }
  }
}

export function checkSavedVote({ id, stored }: Settings): Check {
  let saved = { term: stored.term, votedFor: stored.votedFor }
  return ({ calls, sent }) => {
    for (const call of calls) if (call.kind === 'saveTerm') saved = call
    for (const message of sent) {
      const { type, term, to } = message
      const onDisk = () =>
        `its disk has term ${saved.term} and ${saved.votedFor ? `a vote for ${saved.votedFor}` : 'no vote'}`
      if (term > saved.term) broken('saveFirst', `${id} sends ${type} in term ${term}, but ${onDisk()}.`)
      const vote = type === 'VoteRequest' ? id : type === 'VoteResponse' && message.granted ? to : undefined
      if (vote && term === saved.term && vote !== saved.votedFor) {
        broken('saveFirst', `${id} votes for ${vote} in term ${term}, but ${onDisk()}.`)
      }
    }
  }
}

/** Checks that a saved vote stays on the disk until the term ends. */
export function checkKeptVote({ id, stored }: Settings): Check {
  let saved = { term: stored.term, votedFor: stored.votedFor }
  return ({ calls }) => {
    const last = calls.findLast((call) => call.kind === 'saveTerm')
    if (!last) return
    if (last.term < saved.term)
      broken('termGrows', `${id} has saved term ${saved.term}, and now saves term ${last.term}.`)
    if (last.term === saved.term && saved.votedFor !== null && last.votedFor !== saved.votedFor) {
      broken('oneVote', `${id} has saved its vote for ${saved.votedFor} in term ${saved.term}, and now overwrites it.`)
    }
    saved = last
  }
}

function isYes(message: Message): boolean {
  return message.type === 'VoteResponse' ? message.granted : message.type === 'AppendResponse' && message.accepted
}

/** The first field whose value a real network could not carry. */
function wrongField(fields: object): string | undefined {
  for (const name in fields) {
    const value = (fields as Record<string, unknown>)[name]
    const type = OTHER_TYPES[name]
    const isRight = type ? typeof value === type : Number.isSafeInteger(value) && (value as number) >= 0
    if (!isRight) return `${name}: ${typeof value === 'string' ? JSON.stringify(value) : value}`
    if (type !== 'object') continue
    const inner = Array.isArray(value) ? value.map(wrongField).find(Boolean) : wrongField(value as object)
    if (inner) return inner
  }
  return undefined
}
