/**
 * A few members without a simulator, where the test itself is time and network: it ticks whom it likes, as often as it likes, and says who is
 * cut off. So a clock that runs slow is simply a member that is ticked less often.
 */

import { createRaftState } from '#etcd/given/raft/create-state.ts'
import type { MemberId, Message, ReadState } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftFeatures } from '#etcd/given/raft/state.ts'

export class MembersByHand {
  readonly #members = new Map<MemberId, Raft>()
  readonly #reads = new Map<MemberId, ReadState[]>()
  readonly #isolated = new Set<MemberId>()
  /** Every message that was sent, whether it arrived or not. */
  readonly sent: Message[] = []

  constructor(ids: readonly MemberId[], features: Partial<RaftFeatures> = {}) {
    for (const [position, id] of ids.entries()) {
      this.#members.set(id, new Raft(createRaftState({ id, voters: ids, seed: position + 1, features })))
      this.#reads.set(id, [])
    }
  }

  get(id: MemberId): Raft {
    return this.#members.get(id)!
  }

  /** Reads that this member was allowed to serve. */
  reads(id: MemberId): readonly ReadState[] {
    return this.#reads.get(id)!
  }

  /** From now on, nothing to or from these members arrives. */
  isolate(...ids: readonly MemberId[]): void {
    for (const id of ids) this.#isolated.add(id)
  }

  /** From now on, all messages arrive again. */
  heal(): void {
    this.#isolated.clear()
  }

  tick(...ids: readonly MemberId[]): void {
    for (const id of ids) {
      this.get(id).tick()
      this.settle()
    }
  }

  /** Ticks all members, as clocks of the same speed would. */
  run(ticks: number): void {
    for (let tick = 0; tick < ticks; tick++) this.tick(...this.#members.keys())
  }

  /** `'a: leader of term 1, b: follower of term 1'` */
  describeRoles(): string {
    const statuses = [...this.#members.values()].map((raft) => raft.status())
    return statuses.map(({ id, role, term }) => `${id}: ${role} of term ${term}`).join(', ')
  }

  /** Persists and delivers until nobody has anything more to say. */
  settle(): void {
    for (let didWork = true, turn = 0; didWork; turn++) {
      if (turn === 1000) throw new Error('the members still have work after 1000 turns without any input')
      didWork = false
      for (const [id, raft] of this.#members) {
        if (!raft.hasReady()) continue
        didWork = true
        const ready = raft.ready()
        this.#reads.get(id)!.push(...ready.reads)
        raft.advance(ready)
        for (const message of ready.messages) this.#deliver(message)
      }
    }
  }

  #deliver(message: Message): void {
    this.sent.push(message)
    if (!this.#isolated.has(message.from) && !this.#isolated.has(message.to)) this.get(message.to).step(message)
  }
}
