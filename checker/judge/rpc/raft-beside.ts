/**
 * A Raft member in the sandbox. Each answer includes the state that a simulation needs after every input, which saves requests. If the
 * simulation has announced its next calls, the answer also includes the results of these.
 *
 * Messages are plain JSON, which is enough for ticks, messages and proposals.
 */
import type { Ready } from '#etcd/given/raft/messages.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import type { RaftState } from '#etcd/given/raft/state.ts'
import { BETWEEN_ANSWERS } from './beside.ts'

export class RaftBeside {
  readonly #raft: Raft
  readonly #state: RaftState
  /** The results of `ready` since the last `advance`. */
  #readies: Ready[] = []
  /** The last sent status and `hasReady`. */
  #told: string | undefined
  /** The error of a call that was made in advance. It is thrown when the simulation makes the call. */
  #early: { readonly error: unknown } | undefined

  constructor(state: RaftState) {
    this.#state = state
    this.#raft = new Raft(state)
  }

  /**
   * `[result, status, hasReady]`, without the last two if the learner's code does not implement them yet. An empty text if there is no result
   * and the rest is the same as in the last answer.
   *
   * @param rounds how many times the simulation calls `ready` and `advance` next, as long as there is a `Ready`. Their answers follow.
   */
  tell(method: keyof Raft, args = '[]', rounds = 0): string {
    this.#throwEarly()
    const call = this.#raft[method] as (...values: unknown[]) => unknown
    const result = Reflect.apply(call, this.#raft, JSON.parse(args) as unknown[])
    if (method === 'ready') this.#readies.push(result as Ready)
    const answers = [this.#answer(result)]
    this.#handleInAdvance(rounds, answers)
    return answers.join(BETWEEN_ANSWERS)
  }

  #handleInAdvance(rounds: number, answers: string[]): void {
    try {
      // Without a status, the simulation asks for it first.
      for (let left = rounds; left > 0 && this.#told !== '';) {
        if (this.#readies.length > 0) {
          answers.push(this.advance(0))
          left--
        } else if (this.#raft.hasReady()) {
          const ready = this.#raft.ready()
          this.#readies.push(ready)
          answers.push(this.#answer(ready))
        } else return
      }
    } catch (error) {
      this.#early = { error }
    }
  }

  #throwEarly(): void {
    const early = this.#early
    this.#early = undefined
    if (early) throw early.error
  }

  /** @param place which result of `ready` since the last `advance`, counted from 0 */
  advance(place: number): string {
    this.#throwEarly()
    const ready = this.#readies[place]!
    this.#readies = []
    this.#raft.advance(ready)
    return this.#answer()
  }

  #answer(result: unknown = null): string {
    const told = this.#told
    this.#told = this.#readStatus()
    return result === null && this.#told === told ? '' : `[${JSON.stringify(result)}${this.#told}]`
  }

  #readStatus(): string {
    try {
      return `,${JSON.stringify(this.#raft.status())},${this.#raft.hasReady()}`
    } catch {
      return ''
    }
  }

  inspect(): RaftState {
    return this.#raft.inspect()
  }

  /** Takes over the changes of a test. */
  change(parts: Partial<RaftState>): void {
    this.#told = undefined
    Object.assign(this.#state, parts)
  }
}
