/** The state of the three machines in the random stage, where several faults can hit one member at the same time. */
import { MEMBERS } from '#simulation/small/members.ts'
import type { EtcdWorld } from './world.ts'

/** In this time, a member that was behind has caught up with its leader. */
export const CATCH_UP_MS = 3_000

export class Machines {
  /** Is called after each start of a member. */
  onStart: (member: string) => void = () => {}
  readonly #world: EtcdWorld
  /** By member: how many faults keep it down. */
  readonly #downCounts = new Map<string, number>()
  /** By paused member: what its clients have sent meanwhile. */
  readonly #waiting = new Map<string, (() => void)[]>()
  readonly #resumedMs = new Map<string, number>()
  #openFaults = 0
  /** Since when there has been no fault, and all members have followed the leader of this term. */
  #calm: { readonly term: number; readonly sinceMs: number } | undefined

  constructor(world: EtcdWorld) {
    this.#world = world
  }

  /** The member with the highest term that believes that it leads. */
  get leader(): string | undefined {
    const leaders = [...this.#world.members.raftStatus().values()].filter(({ role }) => role === 'leader')
    return leaders.toSorted((a, b) => b.term - a.term)[0]?.id
  }

  /** A fault begins. Call the returned function at its end. */
  disturb(): () => void {
    this.#openFaults++
    this.#calm = undefined
    return () => void this.#openFaults--
  }

  /** Returns the same number for as long as all is well, and undefined otherwise. Call it at each beat. */
  calmPeriod(): number | undefined {
    const { elapsedMs, members } = this.#world
    const statuses = [...members.raftStatus().values()]
    const { term = 0, leader } = statuses[0] ?? {}
    const isAgreed = statuses.length === MEMBERS.length && statuses.every((each) => each.term === term && each.leader)
    if (this.#openFaults > 0 || !isAgreed || !leader) this.#calm = undefined
    else if (this.#calm?.term !== term) this.#calm = { term, sinceMs: elapsedMs }
    return this.#calm && elapsedMs >= this.#calm.sinceMs + CATCH_UP_MS ? this.#calm.sinceMs : undefined
  }

  /** The member starts again when the returned function is called, unless another fault keeps it down. */
  takeDown(member: string): () => void {
    const count = (difference: number) => this.#downCounts.set(member, (this.#downCounts.get(member) ?? 0) + difference)
    count(1)
    if (this.#world.running.includes(member)) this.#world.judge.note(`${member} crashes`)
    this.#world.crash(member)
    this.#wake(member)
    return () => {
      count(-1)
      if (this.#downCounts.get(member)! > 0) return
      this.#world.judge.record(`${member} starts again`)
      this.#world.start(member)
      this.onStart(member)
    }
  }

  /** As `kill -STOP`, until the returned function is called. */
  pause(member: string): () => void {
    const process = this.#world.processOf(member)
    if (!process) return () => {}
    process.pause()
    this.#waiting.set(member, [])
    return () => {
      process.resume()
      this.#wake(member)
    }
  }

  /** For a paused member, this is the present. */
  awakeSinceMs(member: string): number {
    return this.#waiting.has(member) ? this.#world.elapsedMs : (this.#resumedMs.get(member) ?? 0)
  }

  /** Calls the member at once, or at the end of its pause. Resolves with undefined if it is down. */
  whenAwake<Result>(member: string, call: () => Result): Promise<Result | undefined> {
    return new Promise((resolve) => {
      const run = () => resolve(this.#world.running.includes(member) ? call() : undefined)
      const waiting = this.#waiting.get(member)
      if (waiting) waiting.push(run)
      else run()
    })
  }

  #wake(member: string): void {
    const waiting = this.#waiting.get(member)
    if (!waiting) return
    this.#waiting.delete(member)
    this.#resumedMs.set(member, this.#world.elapsedMs)
    for (const run of waiting) run()
  }
}
