/** What a lesson's picture needs to know of the members: their logs, their keys, and the messages that carry news. */
import type { Entry, Message } from '#etcd/given/raft/messages.ts'
import type { DiskRecord, Member, SmallRaft } from '#etcd/given/small/member.ts'
import type { Change, Store } from '#kit/contracts/small-store.ts'
import type { Judge } from '#simulation/judge/judge.ts'
import type { Members } from '#simulation/small/members.ts'

/** One member, from its start to its crash. */
export interface Life {
  readonly raft: SmallRaft
  readonly log: Entry[]
  /** The last change of each key that exists, as a watch has reported it. */
  readonly keys: Map<string, Change>
  ticks: number
}

export class Recording {
  /** These messages are left out, unless a scene is about them. */
  hasVotes = false
  hasHeartbeats = false
  readonly lives = new Map<string, Life>()
  readonly #judge: Judge
  readonly #members: Members
  /** Each heartbeat and its answer repeat how far the log is. Only the first one is news. */
  readonly #told = new Set<string>()

  constructor(judge: Judge, members: Members) {
    this.#judge = judge
    this.#members = members
    members.onSend = (message) => {
      const text = this.#newsIn(message) ?? (this.hasVotes ? voteIn(message) : undefined)
      return text === undefined ? undefined : judge.messages.send(message.from, message.to, text)
    }
  }

  /** Starts a member with `startMember`, and follows it. */
  start(name: string, member: Member, startMember: (member: Member) => Store): Store {
    const { raft } = member
    const life: Life = { raft, log: logOn(this.#members.disks.get(name)!), keys: new Map(), ticks: 0 }
    this.lives.set(name, life)
    const tick = () => {
      life.ticks++
      raft.tick()
    }
    const ready = () => {
      const work = raft.ready()
      append(life.log, work.entries)
      for (const { index, data } of work.committedEntries) {
        if (data !== '') this.#judge.record(`${name} learns that entry ${index} is committed`)
      }
      return work
    }
    const store = startMember({ ...member, raft: { ...raft, tick, ready } })
    try {
      store.watch('', 0, (change) => {
        if (change?.value === undefined) life.keys.delete(change?.key)
        else life.keys.set(change.key, change)
      })
    } catch {
      // The picture then has no keys. Whether the watch works is for the scenes to judge.
    }
    return store
  }

  #newsIn(message: Message): string | undefined {
    const { from, to } = message
    const once = (index: number, text: string) => {
      const told = `${from} ${to} ${message.term} ${text}`
      if (!this.lives.get(from)?.log[index - 1]?.data || this.#told.has(told)) return undefined
      this.#told.add(told)
      return text
    }
    switch (message.type) {
      case 'ProposeRequest':
        return `propose ${message.commands.map(describeCommand).join(', ')}`
      case 'AppendRequest': {
        const indexes = message.entries.filter(({ data }) => data !== '').map(({ index }) => index)
        if (indexes.length > 0) return `entry ${indexes.join(', ')}`
        if (this.hasHeartbeats) return 'heartbeat'
        return once(message.commitIndex, `${message.commitIndex} is committed`)
      }
      case 'AppendResponse':
        return message.accepted ? once(message.matchIndex, `I have ${message.matchIndex}`) : undefined
      case 'ReadIndexRequest':
        return 'how far is the log?'
      case 'ReadIndexResponse':
        return `up to ${message.index}`
      default:
        return undefined
    }
  }
}

/** The log that these records of a disk add up to. */
export function logOn(records: readonly DiskRecord[]): Entry[] {
  const log: Entry[] = []
  for (const { entries } of records) append(log, entries)
  return log
}

/** "/a=red". The member chooses the format of its commands, so this may be just the beginning of the text. */
export function describeCommand(data: string): string {
  const field = (name: string) => new RegExp(`"${name}":"([^"]*)"`).exec(data)?.[1]
  const key = field('key')
  return key === undefined ? String(data).slice(0, 8) : `${key}=${field('value') ?? '∅'}`
}

/** An entry replaces the one with its index, and all that follow. */
function append(log: Entry[], entries: readonly Entry[]): void {
  if (entries[0]) log.splice(entries[0].index - 1, log.length, ...entries)
}

function voteIn(message: Message): string | undefined {
  switch (message.type) {
    case 'PreVoteRequest':
      return 'would you vote for me?'
    case 'VoteRequest':
      return 'vote for me'
    case 'PreVoteResponse':
    case 'VoteResponse':
      return message.granted ? 'yes' : 'no'
    default:
      return undefined
  }
}
