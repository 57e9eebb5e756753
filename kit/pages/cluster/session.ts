/**
 * One run of the page's cluster, from its seed to now.
 *
 * Going back is a new session that plays the same moves up to an earlier time. The moves after that time are its future: they are played
 * as time passes, until somebody makes another move.
 */
import { resources } from '#kit/api/resources.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Move } from '#simulation/moves.ts'
import type { Problem } from '../picture/explanation.ts'
import type { Mark } from '../picture/overview.ts'
import { Chronicle } from './chronicle.ts'
import type { Moment } from './messages.ts'
import { followProblems } from './problems.ts'
import type { Scenario } from './scenario.ts'

/** Far more than three nodes can run. One number in a manifest could otherwise fill the memory of the tab. */
const MAX_PODS = 2_000
/** A replay says so often how far it is. */
const REPLAY_STEP_MS = 10_000

export class Session {
  readonly cluster: SimulatedCluster
  readonly chronicle: Chronicle
  readonly problems: () => Problem[]
  readonly #scenario: Scenario
  /** How many moves the scenario has made, and the last of them. */
  #setup: { readonly count: number; readonly last?: Move | undefined } = { count: 0 }
  #future: Move[]
  /** How many moves other than waits the reader had made when the future was last played. */
  #knownMoves = 0
  #podCount = 0

  /** @param hasOwnCode whether invariants are checked. The solutions keep them. */
  static async start(scenario: Scenario, { seed, moves }: Moment, hasOwnCode: boolean): Promise<Session> {
    const cluster = await scenario.create(seed)
    const session = new Session(scenario, cluster, moves, hasOwnCode)
    await scenario.setUp?.(cluster)
    session.chronicle.endSetup()
    session.#setup = { count: cluster.moves.length, last: cluster.moves.at(-1) }
    return session
  }

  private constructor(scenario: Scenario, cluster: SimulatedCluster, future: readonly Move[], hasOwnCode: boolean) {
    this.#scenario = scenario
    this.cluster = cluster
    this.#podCount = cluster.list(resources.pods).length
    this.chronicle = new Chronicle(cluster)
    this.problems = followProblems(cluster, hasOwnCode)
    this.#future = [...future]
    cluster.journal.onWrite(({ resource, verb }) => {
      if (resource === resources.pods.plural && verb !== 'update') this.#podCount += verb === 'create' ? 1 : -1
    })
  }

  get isSecret(): boolean {
    return this.#scenario.isSecret?.() ?? false
  }

  /** Those that the reader may see. */
  get marks(): readonly Mark[] {
    return this.isSecret ? this.chronicle.ownMarks() : this.chronicle.marks
  }

  get moment(): Moment {
    const { seed, isSmall, journal } = this.cluster
    return { seed, ...(isSmall && { small: true }), moves: this.#ownMoves(), digest: journal.digest }
  }

  /** All moves, with those of the future. */
  get story(): Moment {
    this.#dropOutdatedFuture()
    return { seed: this.cluster.seed, moves: [...this.#ownMoves(), ...this.#future] }
  }

  /** Plays the future up to this time, or to its end. */
  async replay(untilMs: number, onProgress: (atMs: number) => void): Promise<void> {
    const { cluster } = this
    for (let next = this.#future[0]; next && cluster.elapsedMs <= untilMs; next = this.#future[0]) {
      // A request takes time, so one that begins at the end is too late. A fault takes none.
      if (cluster.elapsedMs === untilMs && (next.type === 'wait' || next.type === 'request')) return
      await this.advance(Math.min(REPLAY_STEP_MS, untilMs - cluster.elapsedMs), () => false)
      onProgress(cluster.elapsedMs)
    }
  }

  /** Plays the next move of the future, or lets up to `ms` pass. */
  async advance(ms: number, isDone: () => boolean): Promise<void> {
    const { cluster, chronicle } = this
    this.#dropOutdatedFuture()
    chronicle.update()
    const next = this.#future[0]
    if (next && next.type !== 'wait') {
      this.#future.shift()
      this.#knownMoves++
      await cluster.play(next)
    } else {
      const beganMs = cluster.elapsedMs
      await cluster.runUntil(() => this.#podCount > MAX_PODS || isDone(), Math.min(ms, next?.ms ?? ms))
      const leftMs = (next?.ms ?? 0) - (cluster.elapsedMs - beganMs)
      if (next) this.#future.splice(0, 1, ...(leftMs > 0 ? [{ type: 'wait', ms: leftMs } as const] : []))
    }
    chronicle.update()
    if (this.#podCount > MAX_PODS) throw new Error(`A page has room for ${MAX_PODS} pods. Go back, or reload the page.`)
  }

  #ownMoves(): Move[] {
    const { count, last } = this.#setup
    const { moves } = this.cluster
    // The cluster joins the reader's first wait with the scenario's last one.
    const joined = moves[count - 1]
    const ms = joined?.type === 'wait' && last?.type === 'wait' ? joined.ms - last.ms : 0
    return [...(ms > 0 ? [{ type: 'wait', ms } as const] : []), ...moves.slice(count)]
  }

  #dropOutdatedFuture(): void {
    if (this.#future.length === 0) return
    if (this.#ownMoves().filter(({ type }) => type !== 'wait').length !== this.#knownMoves) this.#future = []
  }
}
