/**
 * Runs the Raft of step 1.15, and records what it asks of its host. Each input returns these requests as plain data, so
 * the tests can examine them, and the checker needs only one call to its sandbox.
 *
 * The tests and a cluster both reach the Raft through this class. So both hand it the same inputs: frozen copies, which
 * have only the fields that `host.ts` and `messages.ts` declare.
 */
import { createRaft } from '#etcd/whole-raft.ts'
import { randomNumbers } from '#kit/random-numbers.ts'
import type { Host, Status, Stored, WholeRaft } from './host.ts'
import type { Entry, MemberId, Message, Snapshot } from './messages.ts'

export type Settings = Pick<Host, 'id' | 'members' | 'heartbeatTicks' | 'electionTicks' | 'maxEntries' | 'stored'> & {
  readonly seed: number
}

export type Input =
  | { readonly kind: 'start' | 'tick' }
  | { readonly kind: 'receive'; readonly message: Message }
  | { readonly kind: 'propose'; readonly command: string }
  | { readonly kind: 'read'; readonly id: string }
  | { readonly kind: 'compact'; readonly snapshot: Snapshot }

/** A call of one of the host's functions. */
export type Call =
  | { readonly kind: 'saveTerm'; readonly term: number; readonly votedFor: MemberId | null }
  | { readonly kind: 'saveEntries'; readonly entries: readonly Entry[] }
  | { readonly kind: 'installSnapshot'; readonly snapshot: Snapshot }
  | { readonly kind: 'send'; readonly message: Message }
  | { readonly kind: 'apply'; readonly entry: Entry }
  | { readonly kind: 'confirmRead'; readonly id: string; readonly index: number }

export interface Output {
  readonly calls: readonly Call[]
  readonly status: Status
}

/** A member's Raft. Its first input is `start`. */
export type Member = Pick<RecordedRaft, 'handle'>

const BETWEEN_INPUTS =
  "A member's host is called while that member handles no input. Do all the work before your method returns, without " +
  'promises, and keep no state outside `createRaft`, because all members of a test share such variables.'

export class RecordedRaft {
  readonly #raft: WholeRaft
  /** If an input throws, its calls stay here, and leave with the next output. */
  readonly #calls: Call[] = []
  /** The start counts as an input. */
  #hasInput = true

  constructor({ seed, members, stored, ...settings }: Settings) {
    // The copies protect a call from later changes of its arguments.
    this.#raft = createRaft({
      ...settings,
      members: Object.freeze([...members]),
      stored: frozenStored(stored),
      random: randomNumbers(seed),
      saveTerm: (term, votedFor) => this.#note({ kind: 'saveTerm', term, votedFor }),
      saveEntries: (entries) => this.#note({ kind: 'saveEntries', entries: entries.map(copyEntry) }),
      installSnapshot: (snapshot) => this.#note({ kind: 'installSnapshot', snapshot: { ...snapshot } }),
      send: (message) => this.#note({ kind: 'send', message: copyMessage(message) }),
      apply: (entry) => this.#note({ kind: 'apply', entry: copyEntry(entry) }),
      confirmRead: (id, index) => this.#note({ kind: 'confirmRead', id, index }),
    })
    this.#hasInput = false
  }

  handle(input: Input): Output {
    this.#hasInput = true
    try {
      this.#give(input)
      const { role, term, leader, commitIndex } = this.#raft.status()
      return { calls: this.#calls.splice(0), status: { role, term, leader, commitIndex } }
    } finally {
      this.#hasInput = false
    }
  }

  #give(input: Input): void {
    const raft = this.#raft
    if (input.kind === 'tick') raft.tick()
    else if (input.kind === 'receive') raft.receive(frozenMessage(input.message))
    else if (input.kind === 'propose') raft.propose(input.command)
    else if (input.kind === 'read') raft.read(input.id)
    else if (input.kind === 'compact') raft.compact(frozenSnapshot(input.snapshot))
  }

  #note(call: Call): void {
    if (!this.#hasInput) throw new Error(BETWEEN_INPUTS)
    this.#calls.push(call)
  }
}

function frozenStored({ term, votedFor, snapshot, entries }: Stored): Stored {
  const copies = entries.map((entry) => Object.freeze(copyEntry(entry)))
  return Object.freeze({ term, votedFor, snapshot: frozenSnapshot(snapshot), entries: Object.freeze(copies) })
}

function frozenSnapshot({ index, term }: Snapshot): Snapshot {
  return Object.freeze({ index, term })
}

/** A message that a cluster has decoded has the fields of all other types, too. */
function frozenMessage(message: Message): Message {
  const copy = copyMessage(message)
  if (copy.type === 'AppendRequest') Object.freeze(copy.entries).forEach(Object.freeze)
  else if (copy.type === 'AppendResponse') Object.freeze(copy.conflict)
  else if (copy.type === 'InstallSnapshot') Object.freeze(copy.snapshot)
  return Object.freeze(copy)
}

function copyEntry(entry: Entry | undefined): Entry {
  if (!entry) throw new TypeError('The host was given undefined in the place of an entry.')
  return { term: entry.term, index: entry.index, data: entry.data }
}

/** The copy has only the fields that a real network carries. */
function copyMessage(message: Message): Message {
  const { from, to, term } = message
  switch (message.type) {
    case 'VoteRequest':
      return {
        type: message.type,
        from,
        to,
        term,
        lastLogIndex: message.lastLogIndex,
        lastLogTerm: message.lastLogTerm,
      }
    case 'VoteResponse':
      return { type: message.type, from, to, term, granted: message.granted }
    case 'AppendRequest': {
      const { type, prevLogIndex, prevLogTerm, commitIndex, readRound } = message
      const entries = message.entries.map(copyEntry)
      return { type, from, to, term, prevLogIndex, prevLogTerm, entries, commitIndex, readRound }
    }
    case 'AppendResponse': {
      const { type, accepted, matchIndex, rejectedIndex, readRound } = message
      const conflict = { index: message.conflict?.index, term: message.conflict?.term }
      return { type, from, to, term, accepted, matchIndex, rejectedIndex, conflict, readRound }
    }
    case 'InstallSnapshot':
      return {
        type: message.type,
        from,
        to,
        term,
        snapshot: { index: message.snapshot.index, term: message.snapshot.term },
      }
    default:
      throw new TypeError(`There is no message of the type ${(message as { type: unknown }).type}.`)
  }
}
