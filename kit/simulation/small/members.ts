/**
 * The disks of three members of the small etcd, and the network between them. They outlive the members' crashes.
 *
 * A record reaches its disk some time after it was appended. A crash before that loses it.
 */
import type { Message, RaftStatus } from '#etcd/given/raft/messages.ts'
import type { DiskRecord, Member, SmallRaft } from '#etcd/given/small/member.ts'
import { memberOf } from '#etcd/given/small/member-of.ts'
import { restoreRaft } from '#etcd/given/small/restore-raft.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { Random } from '#simulators/random.ts'
import type { EventLoop } from '../event-loop.ts'
import type { Process } from '../process.ts'
import { seededEntropy, seededRandom } from '../seeded-entropy.ts'

export const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'] as const

interface Life {
  readonly process: Process
  readonly raft: SmallRaft
  readonly listeners: ((message: Message) => void)[]
}

export class Members {
  /** What would survive a power failure. */
  readonly disks = new Map<string, DiskRecord[]>(MEMBERS.map((name) => [name, []]))
  /** How long a message takes. Undefined: it is lost. */
  delayOf: (message: Message) => number | undefined = () => 1 + this.#random.below(3)
  /** How long a member's disk needs for a record. */
  diskMsOf: (name: string) => number = () => 1 + this.#random.below(3)
  /** For a lesson, which shows the messages on their way. */
  onSend: ((message: Message) => { deliver(): void; lose(): void } | undefined) | undefined
  /** Makes the Raft of a member that starts. */
  restoreRaft = restoreRaft
  readonly voters: readonly string[]
  readonly #loop: EventLoop
  readonly #random: Random
  readonly #lives = new Map<string, Life>()
  readonly #ids: Entropy

  constructor(loop: EventLoop, seed: number, voters: readonly string[] = MEMBERS) {
    this.voters = voters
    this.#loop = loop
    this.#random = seededRandom(seed, 'small etcd')
    this.#ids = seededEntropy(seed, 'ids of the small etcd')
  }

  /** What a member is handed for one life. */
  handTo(name: string, process: Process): Member {
    const records = this.disks.get(name)!
    const raft = this.restoreRaft(name, this.voters, records, this.#random.below(2 ** 31))
    const life: Life = { process, raft, listeners: [] }
    this.#lives.set(name, life)
    process.onEnd(() => this.#lives.delete(name))
    let diskFreeMs = 0
    const append = (record: DiskRecord) => {
      diskFreeMs = Math.max(diskFreeMs, this.#loop.now()) + this.diskMsOf(name)
      return process.sleep(diskFreeMs - this.#loop.now()).then(() => void records.push(record))
    }
    return memberOf({
      raft,
      disk: { append },
      network: {
        send: (message) => void (process.state !== 'down' && this.#send(message)),
        onMessage: (listener) => void life.listeners.push(listener),
      },
      clock: process.clock,
      uniqueId: () => this.#ids.uuid(),
    })
  }

  /** Of the members that run. */
  raftStatus(): ReadonlyMap<string, RaftStatus> {
    return new Map([...this.#lives].map(([name, { raft }]) => [name, raft.status()]))
  }

  #send(message: Message): void {
    const delayMs = this.delayOf(message)
    const receiver = this.#lives.get(message.to)
    const sent = this.onSend?.(message)
    if (delayMs === undefined || !receiver) return void sent?.lose()
    const withdraw = sent && receiver.process.onEnd(sent.lose)
    receiver.process.plan(delayMs, undefined, () => {
      withdraw?.()
      sent?.deliver()
      for (const listener of receiver.listeners) listener(message)
    })
  }
}
