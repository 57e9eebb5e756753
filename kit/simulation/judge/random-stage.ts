/**
 * Plays a plan of faults and changes in a world, for the last stage of a small component's tests.
 *
 * The world checks its invariants at each write, as in all other scenes. This file checks the deadlines: whatever the
 * component owes must be done in time, counted from the change or from the end of the last fault that hinders it.
 */
import { createRandom, type Random } from '#simulators/random.ts'
import {
  type ChangeKind,
  type FaultKind,
  momentsOf,
  type Offers,
  type PlannedStep,
  planFaults,
} from '../faults/plan.ts'
import { seededRandom } from '../seeded-entropy.ts'
import { type Finding, inFull } from './finding.ts'
import type { Judge } from './judge.ts'

export interface BegunFault {
  /** A clause in the present tense, for the story: "watch events of pods are 50 s late". */
  readonly text: string
  readonly end?: () => void
}

export interface Fault extends FaultKind {
  /** The component can do its work all the same, so its deadlines go on. */
  readonly hindersNothing?: boolean
  /** Returns undefined if the fault has no target now. */
  begin(random: Random, lengthMs: number): BegunFault | undefined
}

export interface Change extends ChangeKind {
  /**
   * Returns a clause for the story, or undefined if there is nothing to change.
   *
   * @param random gives the same numbers at each repetition of a steady change
   */
  make(random: Random, repetition: number): string | undefined
}

/** Something that the component has yet to do. */
export interface Debt {
  /** The deadline begins again when the key changes, so the key must name the change that is to be followed. */
  readonly key: string
  readonly finding: Finding
  readonly withinMs: number
}

interface DebtGroup {
  readonly despite: readonly string[]
  debts(): Iterable<Debt>
}

export interface Stage extends Offers<Fault, Change> {
  /** Is called at each beat without a fault. */
  debts?(): Iterable<Debt>
  /** Debts whose deadlines go on during these kinds of fault. */
  readonly firmDebts?: DebtGroup
}

/** Returns when the last fault has ended, and all deadlines have passed. */
export async function playFaults(judge: Judge, stage: Stage): Promise<void> {
  const startMs = judge.nowMs
  const wholePlan = planFaults(seededRandom(judge.seed, 'plan'), stage, judge.round)
  const plan = wholePlan.filter(({ number }) => judge.onlySteps?.includes(number) ?? true)
  const groups = [stage.debts && { despite: [], debts: stage.debts }, stage.firmDebts]
  const allDeadlines = groups.flatMap((group) => (group ? new Deadlines(judge, group) : []))
  const endings = new Map<number, () => void>()

  async function runTo(untilMs: number): Promise<void> {
    do {
      const running = allDeadlines.filter(({ isRunning }) => isRunning)
      const leftMs = untilMs - judge.nowMs
      await judge.run(running.length > 0 ? Math.min(leftMs, stage.beatMs) : leftMs)
      for (const deadlines of running) deadlines.check()
    } while (judge.nowMs < untilMs)
  }

  function begin({ kind, number, lengthMs }: PlannedStep, random: Random): string | undefined {
    const fault = stage.faults[kind]!
    const begun = fault.begin(random, lengthMs)
    if (!begun) return undefined
    const hindered = fault.hindersNothing ? [] : allDeadlines.filter((deadlines) => deadlines.isExcusedBy(kind))
    for (const deadlines of hindered) deadlines.suspend()
    const resume = () => {
      for (const deadlines of hindered) deadlines.resume()
    }
    if (lengthMs === 0) {
      resume()
      return begun.text
    }
    judge.note(`for ${lengthMs / 1000} s: ${begun.text}`)
    endings.set(number, () => {
      judge.note(`no longer: ${begun.text}`)
      begun.end?.()
      resume()
    })
    return begun.text
  }

  for (const { atMs, step, isEnd, repetition } of momentsOf(plan, stage.beatMs)) {
    await runTo(startMs + atMs)
    const { number, type, kind, lengthMs, seed } = step
    if (isEnd) {
      endings.get(number)?.()
      continue
    }
    const random = createRandom(seed, 0)
    const text = type === 'fault' ? begin(step, random) : stage.changes[kind]!.make(random, repetition)
    if (text && judge.playedSteps.every((played) => played.number !== number)) {
      judge.playedSteps.push({ number, type, atMs: judge.nowMs, lengthMs, text })
    }
  }
  await runTo(judge.nowMs + stage.restMs + 2 * stage.beatMs)
}

class Deadlines {
  readonly #judge: Judge
  readonly #group: DebtGroup
  /** By the key of each open debt: when its deadline has begun. */
  #sinceMs = new Map<string, number>()
  #hindrances = 0

  constructor(judge: Judge, group: DebtGroup) {
    this.#judge = judge
    this.#group = group
  }

  get isRunning(): boolean {
    return this.#hindrances === 0
  }

  isExcusedBy(kindOfFault: string): boolean {
    return !this.#group.despite.includes(kindOfFault)
  }

  /** All deadlines begin again after `resume`. */
  suspend(): void {
    this.#hindrances++
    this.#sinceMs.clear()
  }

  resume(): void {
    this.#hindrances--
  }

  check(): void {
    const { nowMs } = this.#judge
    const open = new Map<string, number>()
    for (const { key, finding, withinMs } of this.#group.debts()) {
      const sinceMs = this.#sinceMs.get(key) ?? nowMs
      open.set(key, sinceMs)
      if (nowMs - sinceMs <= withinMs) continue
      const full = inFull(finding)
      this.#judge.failAsLate({ ...full, message: `After ${withinMs / 1000} seconds: ${full.message}` }, sinceMs)
    }
    this.#sinceMs = open
  }
}
