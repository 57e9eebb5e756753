/** Represents a Raft member in the tests of lab 1. The member itself is in the sandbox. */
import type { RaftStatus, Ready } from '#etcd/given/raft/messages.ts'
import type { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import { BETWEEN_ANSWERS } from './beside.ts'
import type { RaftBeside } from './raft-beside.ts'
import { shareState } from './shared-state.ts'

/** The methods with plain JSON as arguments and results. */
const PLAIN = [
  'tick',
  'campaign',
  'step',
  'propose',
  'readIndex',
  'proposeChange',
  'mayChangeMembers',
  'hasCaughtUp',
  'transferLeadership',
  'likelySuccessor',
  'snapshotMetadata',
  'compact',
  'becomeFollower',
  'becomeCandidate',
  'becomeLeader',
] as const satisfies readonly (keyof Raft)[]

export function raftStandIn(Beside: new (state: RaftState) => RaftBeside) {
  class Member {
    readonly #beside: RaftBeside
    /** Known since the last input. */
    #status: RaftStatus | undefined
    #hasReady: boolean | undefined
    /** The results of `ready` since the last `advance`. */
    #readies: Ready[] = []
    #expectedRounds = 0
    /** The answers to the calls that were announced. */
    #answers: string[] = []
    readonly #takeChanges: () => Partial<RaftState> | undefined

    constructor(state: RaftState) {
      const beside = new Beside(state)
      this.#beside = beside
      this.#takeChanges = shareState(state, () => beside.inspect())
    }

    /** The simulation announces its next calls. */
    expectRounds(rounds: number): void {
      this.#expectedRounds = rounds
    }

    status(): RaftStatus {
      this.#passChangesOn()
      return this.#status ?? (this.ask('status') as RaftStatus)
    }

    hasReady(): boolean {
      this.#passChangesOn()
      return this.#hasReady ?? (this.ask('hasReady') as boolean)
    }

    ready(): Ready {
      const ready = this.ask('ready') as Ready
      this.#readies.push(ready)
      return ready
    }

    advance(ready: Ready): void {
      const place = this.#readies.indexOf(ready)
      this.#readies = []
      if (place >= 0) this.#take(() => this.#beside.advance(place))
      else this.ask('advance', ready)
    }

    inspect(): RaftState {
      this.#passChangesOn()
      return this.#beside.inspect()
    }

    ask(method: keyof Raft, ...args: readonly unknown[]): unknown {
      if (this.#answers.length > 0 && method !== 'ready')
        throw new Error(`${method} was called, but ready was announced`)
      const rounds = this.#expectedRounds
      this.#expectedRounds = 0
      return this.#take(() => this.#beside.tell(method, JSON.stringify(args), rounds))
    }

    #take(ask: () => string): unknown {
      this.#passChangesOn()
      if (this.#answers.length === 0) this.#answers = ask().split(BETWEEN_ANSWERS)
      const answer = this.#answers.shift()!
      if (answer === '') return null
      const [result, status, hasReady] = JSON.parse(answer) as [unknown, RaftStatus?, boolean?]
      this.#status = status
      this.#hasReady = hasReady
      return result
    }

    #passChangesOn(): void {
      const changes = this.#takeChanges()
      if (!changes) return
      this.#status = undefined
      this.#hasReady = undefined
      this.#beside.change(changes)
    }
  }
  for (const method of PLAIN) {
    Object.defineProperty(Member.prototype, method, {
      value(this: Member, ...args: readonly unknown[]) {
        return this.ask(method, ...args)
      },
    })
  }
  return Member
}
