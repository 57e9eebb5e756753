/**
 * One run of the page's cluster, from its seed to now.
 *
 * Looking back changes nothing: the session shows a recorded state, and the cluster waits. To act at an earlier time, a
 * new session plays the same moves up to that time. The moves after it are its future: they are played as time passes,
 * until somebody makes another move.
 */
import { resources } from '#kit/api/resources.ts'
import type { Problem } from '#pages/picture/explanation.ts'
import type { Mark, Outage } from '#pages/picture/overview.ts'
import { MarkLog } from '#pages/simulated-run/mark-log.ts'
import type { ClusterState } from '#pages/simulated-run/past.ts'
import { followProblems } from '#pages/simulated-run/problems.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Move } from '#simulation/moves.ts'
import { changesIn } from '../saved-work/cluster-work.ts'
import type { Moment } from './messages.ts'
import type { PageScenario } from './scenario.ts'

/** Far more than three nodes can run. One number in a manifest could otherwise fill the memory of the tab. */
const MAX_PODS = 2_000
/** A replay says so often how far it is. */
const REPLAY_STEP_MS = 10_000
/** A saved session keeps so much of the time after its last mark. */
const SAVED_IDLE_MS = 30_000

export class Session {
  readonly cluster: SimulatedCluster
  readonly markLog: MarkLog
  readonly problems: () => Problem[]
  /** The earlier time that the reader looks at. It is undefined in the present. */
  pastMs: number | undefined
  readonly #scenario: PageScenario
  /** How many moves the scenario has made, when they ended, and the last of them. */
  #setup: { readonly count: number; readonly endMs: number; readonly last?: Move | undefined } = { count: 0, endMs: 0 }
  #future: Move[]
  /** How many moves other than waits the reader had made when the future was last played. */
  #knownMoves = 0
  #podCount = 0

  /** @param hasOwnCode whether invariants are checked. The solutions keep them. */
  static async start(scenario: PageScenario, { seed, moves }: Moment, hasOwnCode: boolean): Promise<Session> {
    const cluster = await scenario.create(seed)
    const session = new Session(scenario, cluster, moves, hasOwnCode)
    await scenario.setUp?.(cluster)
    session.markLog.endSetup()
    session.#setup = { count: cluster.moves.length, endMs: cluster.elapsedMs, last: cluster.moves.at(-1) }
    return session
  }

  private constructor(scenario: PageScenario, cluster: SimulatedCluster, future: readonly Move[], hasOwnCode: boolean) {
    this.#scenario = scenario
    this.cluster = cluster
    this.#podCount = cluster.list(resources.pods).length
    this.markLog = new MarkLog(cluster)
    this.problems = followProblems(cluster, hasOwnCode)
    this.#future = [...future]
    cluster.journal.onWrite(({ resource, verb }) => {
      if (resource === resources.pods.plural && verb !== 'update') this.#podCount += verb === 'create' ? 1 : -1
    })
  }

  get isSecret(): boolean {
    return this.#scenario.isSecret?.() ?? false
  }

  get hasRegistry(): boolean {
    return this.#scenario.hasRegistry ?? false
  }

  /** The cluster at the time that the reader looks at. */
  get state(): ClusterState {
    return (this.pastMs !== undefined && this.markLog.past.stateAt(this.pastMs)) || this.cluster
  }

  /** The marks that the reader may see. */
  get marks(): readonly Mark[] {
    const { pastMs } = this
    const marks = this.isSecret ? this.markLog.ownMarks() : this.markLog.marks
    return pastMs === undefined ? marks : marks.filter(({ atMs }) => atMs <= pastMs)
  }

  get outages(): readonly Outage[] {
    const nowMs = this.pastMs ?? Number.POSITIVE_INFINITY
    const begun = this.isSecret ? [] : this.markLog.outages.filter(({ fromMs }) => fromMs <= nowMs)
    return begun.map((outage) => ((outage.untilMs ?? 0) > nowMs ? { ...outage, untilMs: undefined } : outage))
  }

  /** How many marks that are not minor were made up to the time that the reader looks at. */
  get majorCount(): number {
    return this.markLog.majorCount - this.#laterMajorMarks().length
  }

  /** The time of the write or fault before the last one. */
  get previousMs(): number {
    const times = this.marks.filter(({ kind }) => kind !== 'minor').map(({ atMs }) => atMs)
    return times.findLast((atMs) => atMs < times.at(-1)!) ?? 0
  }

  /** Returns false if that time is not recorded any more. */
  lookBack(toMs: number): boolean {
    const pastMs = Math.min(Math.max(toMs, this.#setup.endMs), this.cluster.elapsedMs)
    if (!this.markLog.past.stateAt(pastMs)) return false
    this.pastMs = pastMs
    return true
  }

  get moment(): Moment {
    const { seed, isSmall, journal } = this.cluster
    return {
      seed,
      ...(isSmall && { small: true }),
      ...(this.hasRegistry && { hasRegistry: true }),
      moves: this.#ownMoves(),
      digest: journal.digest,
    }
  }

  /** The moves so far, without a long wait at their end: nobody wants to see an idle hour played again. */
  get momentToSave(): Moment {
    const { digest: _, moves, ...rest } = this.moment
    const last = moves.at(-1)
    const idleMs = this.cluster.elapsedMs - (this.markLog.marks.at(-1)?.atMs ?? 0)
    if (last?.type !== 'wait' || idleMs <= SAVED_IDLE_MS) return { ...rest, moves }
    return { ...rest, moves: moves.with(-1, { type: 'wait', ms: Math.max(0, last.ms - idleMs + SAVED_IDLE_MS) }) }
  }

  /** Whether moves wait to be played again. */
  get hasFuture(): boolean {
    return this.#future.length > 0 && this.#ownMoves().filter(({ type }) => type !== 'wait').length <= this.#knownMoves
  }

  get laterChanges(): number {
    return this.hasFuture ? changesIn(this.#future).length : 0
  }

  /** All moves, with those of the future. */
  get withFuture(): Moment {
    this.#dropOutdatedFuture()
    return { seed: this.cluster.seed, moves: [...this.#ownMoves(), ...this.#future] }
  }

  async play(moves: readonly Move[]): Promise<void> {
    await Promise.all(moves.map((move) => this.cluster.play(move)))
    this.markLog.update()
  }

  /**
   * Plays the future up to this time, or to its end.
   *
   * @param moveCount a request that begins just at this time is played only if it is among so many first moves
   */
  async replay(untilMs: number, onProgress: (atMs: number) => void, moveCount = 0): Promise<void> {
    const { cluster } = this
    for (let next = this.#future[0]; next && cluster.elapsedMs <= untilMs; next = this.#future[0]) {
      const isLater = next.type === 'wait' || (next.type === 'request' && cluster.moves.length >= moveCount)
      if (cluster.elapsedMs === untilMs && isLater) return
      await this.advance(Math.min(REPLAY_STEP_MS, untilMs - cluster.elapsedMs), () => false)
      onProgress(cluster.elapsedMs)
    }
  }

  /** Plays the next move of the future, or lets up to `ms` pass. */
  async advance(ms: number, isDone: () => boolean): Promise<void> {
    if (this.pastMs !== undefined) return this.#lookAhead(this.pastMs + ms)
    const { cluster, markLog } = this
    this.#dropOutdatedFuture()
    markLog.update()
    const next = this.#future[0]
    if (next && next.type !== 'wait') {
      this.#future.shift()
      this.#knownMoves++
      await cluster.replay(next)
    } else {
      const beganMs = cluster.elapsedMs
      const mustStop = () => {
        markLog.noteElection()
        return this.#podCount > MAX_PODS || isDone()
      }
      await cluster.runUntil(mustStop, Math.min(ms, next?.ms ?? ms))
      const leftMs = (next?.ms ?? 0) - (cluster.elapsedMs - beganMs)
      if (next) this.#future.splice(0, 1, ...(leftMs > 0 ? [{ type: 'wait', ms: leftMs } as const] : []))
    }
    markLog.update()
    if (this.#podCount > MAX_PODS) throw new Error(`A page has room for ${MAX_PODS} pods. Go back, or start again.`)
  }

  /** It stops at the next mark that is not minor, and at the present. */
  #lookAhead(untilMs: number): void {
    const pastMs = Math.min(untilMs, this.#laterMajorMarks()[0]?.atMs ?? untilMs)
    this.pastMs = pastMs < this.cluster.elapsedMs ? pastMs : undefined
  }

  #laterMajorMarks(): Mark[] {
    const { pastMs } = this
    return pastMs === undefined ? [] : this.markLog.marks.filter(({ kind, atMs }) => kind !== 'minor' && atMs > pastMs)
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
