/**
 * The network between simulated members: messages are lost, delayed, duplicated and reordered, and partitions separate groups of members.
 *
 * Loss and delay of a message are drawn when it is sent. A partition is checked when it arrives, so messages that were on their way are
 * lost, too.
 */
import type { MemberId, Message } from '#etcd/given/raft/messages.ts'
import type { Random } from '../random.ts'
import type { Faults } from './options.ts'

const STRAGGLER_MS = 2000

export class SimulatedNetwork {
  #groups: readonly (readonly MemberId[])[] = []
  /** "a b": messages from a to b are lost. */
  readonly #cuts = new Set<string>()

  /** Only members of the same group can send messages to each other. A member without a group is alone. */
  partition(groups: readonly (readonly MemberId[])[]): void {
    this.#groups = groups
  }

  /** Messages from one member to another are lost. The other direction still works. */
  cut(from: MemberId, to: MemberId): void {
    this.#cuts.add(`${from} ${to}`)
  }

  heal(): void {
    this.#groups = []
    this.#cuts.clear()
  }

  connects(from: MemberId, to: MemberId): boolean {
    if (this.#cuts.has(`${from} ${to}`)) return false
    return this.#groups.length === 0 || this.#groups.some((group) => group.includes(from) && group.includes(to))
  }
}

/** The milliseconds until a message arrives, or 'lost'. */
type Fate = number | 'lost'

/** The fate of each copy of a message. */
export function drawFates(random: Random, faults: Faults): readonly Fate[] {
  const isDuplicated = random.chance(faults.duplication)
  const fate = drawFate(random, faults)
  return isDuplicated ? [fate, drawFate(random, faults)] : [fate]
}

function drawFate(random: Random, { loss, straggling, maxDelayMs }: Faults): Fate {
  if (random.chance(loss)) return 'lost'
  const straggles = straggling > 0 && random.chance(straggling)
  return 1 + random.below(straggles ? STRAGGLER_MS : maxDelayMs)
}

/** Members share no memory, so each receiver gets a copy. Most messages have only plain values, and `structuredClone` is slow. */
export function copyMessage(message: Message): Message {
  if (message.type === 'AppendRequest') return { ...message, entries: message.entries.map((entry) => ({ ...entry })) }
  if (message.type === 'InstallSnapshot' || message.type === 'ProposeRequest') return structuredClone(message)
  return { ...message }
}
