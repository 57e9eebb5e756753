/**
 * The one planner of faults, for the random stages of the small components and for the finale's examination. A world
 * lists the faults and changes that it offers, and the planner chooses their kinds, times and lengths.
 *
 * A seed turns on only a few kinds of fault, and makes those severe. A plan is a row of episodes. An episode is a
 * fault, often with a second one inside it, and with changes close to its beginning and its end. It may be repeated
 * with the same targets, and a change may go on without a pause throughout.
 *
 * Guarantees: two faults of one kind never overlap. Each step has its own seed, so a step that is left out does not
 * change the choices of the others.
 *
 * Source: FoundationDB's simulator; TigerBeetle's VOPR.
 */
import type { Random } from '#simulators/random.ts'
import { some } from './swarm.ts'

export interface FaultKind {
  /** Without it, the fault is over at once, as a crash is. */
  readonly longestMs?: number
  /** Default: 0. */
  readonly shortestMs?: number
}

export interface ChangeKind {
  /** It may be repeated at each beat, for longer than the deadlines. */
  readonly canBeSteady?: boolean
  /** Each seed turns it on, because the others need what it creates. */
  readonly isAlwaysOn?: boolean
}

/** What a world offers, by name. */
export interface Offers<Fault extends FaultKind = FaultKind, Change extends ChangeKind = ChangeKind> {
  readonly faults: Readonly<Record<string, Fault>>
  readonly changes: Readonly<Record<string, Change>>
  /** A short time in this world, such as a second for a controller. */
  readonly beatMs: number
  /** After so long without faults, all deadlines have passed. */
  readonly restMs: number
}

export interface PlannedStep {
  readonly number: number
  readonly type: 'fault' | 'change' | 'steady change'
  /** Its name among the world's offers. */
  readonly kind: string
  readonly atMs: number
  readonly lengthMs: number
  /** For the choice of its target. A repeated step has the same seed, so it can hit the same target again. */
  readonly seed: number
}

type Draft = Omit<PlannedStep, 'number'>

const EPISODES = 3
/** A seed turns on about so many kinds of fault, beside the one that leads. */
const OTHER_KINDS = 1
const SHARE_OF_CHANGES = 0.5
const FIRST_CHANGES = 4
const TOGETHER_CHANCE = 0.5
const AGAIN_CHANCE = 0.35
const STEADY_CHANCE = 0.15
/** The rest of the episodes follow each other before the component has recovered. */
const FULL_REST_CHANCE = 0.6
/** As shares of the longest length. Long faults take most of a run's time, so most are shorter. */
const LENGTHS = [1, 0.3, 0.3, 0.1, 0.1, 0.1, 0.03, 0.03]

/**
 * Returns the steps in the order of their beginnings.
 *
 * @param round counts the seeds of a test. The kinds of fault take turns to lead, so that few seeds cover them all
 */
export function planFaults(random: Random, offers: Offers, round: number): PlannedStep[] {
  const allFaults = Object.keys(offers.faults)
  const leading = allFaults[round % allFaults.length]!
  const faults = [...new Set([leading, ...some(random, allFaults, OTHER_KINDS / allFaults.length)])]
  const allChanges = Object.keys(offers.changes)
  const needed = allChanges.filter((name) => offers.changes[name]!.isAlwaysOn)
  const planner = new Planner(random, offers, [...needed, ...some(random, allChanges, SHARE_OF_CHANGES)])

  const drafts = Array.from({ length: FIRST_CHANGES }, (_, at) => planner.change(at * offers.beatMs))
  let nowMs = (FIRST_CHANGES + 1 + random.below(10)) * offers.beatMs
  for (let count = 0; count < EPISODES; count++) {
    const kind = count === 0 ? leading : random.pick(faults)
    const others = faults.filter((other) => other !== kind)
    const { steps, lengthMs } = planner.episode(kind, others)
    for (let times = random.chance(AGAIN_CHANCE) ? 2 : 1; times > 0; times--) {
      drafts.push(...steps.map((step) => ({ ...step, atMs: nowMs + step.atMs })))
      nowMs += lengthMs
    }
  }
  return drafts.toSorted((a, b) => a.atMs - b.atMs).map((draft, number) => ({ ...draft, number }))
}

class Planner {
  readonly #random: Random
  readonly #offers: Offers
  /** The kinds of change that this seed has turned on. */
  readonly #changes: readonly string[]

  constructor(random: Random, offers: Offers, changes: readonly string[]) {
    this.#random = random
    this.#offers = offers
    this.#changes = changes
  }

  change(atMs: number): Draft {
    return this.#draft('change', this.#random.pick(this.#changes), atMs, 0)
  }

  /** Its times count from its own beginning. Its length includes the rest after its faults. */
  episode(kind: string, otherKinds: readonly string[]): { steps: Draft[]; lengthMs: number } {
    const random = this.#random
    const { beatMs, restMs, changes } = this.#offers
    const first = this.#fault(kind, 3 * beatMs)
    const faults = [first]
    if (otherKinds.length > 0 && random.chance(TOGETHER_CHANCE)) {
      faults.push(this.#fault(random.pick(otherKinds), first.atMs + this.#momentIn(first.lengthMs)))
    }
    const endMs = Math.max(...faults.map(({ atMs, lengthMs }) => atMs + lengthMs))
    const steps = [...faults, ...faults.flatMap((fault) => this.#changesAround(fault))]

    const steady = Object.keys(changes).filter((name) => changes[name]!.canBeSteady)
    const isSteady = steady.length > 0 && random.chance(STEADY_CHANCE)
    if (isSteady) steps.push(this.#draft('steady change', random.pick(steady), endMs, restMs + 3 * beatMs))
    if (isSteady) steps.push(this.change(endMs + 2 * beatMs))
    const isFullRest = isSteady || random.chance(FULL_REST_CHANCE)
    return { steps, lengthMs: endMs + 4 * beatMs + (isFullRest ? restMs : random.below(10 * beatMs)) }
  }

  #fault(kind: string, atMs: number): Draft {
    const { longestMs, shortestMs = 0 } = this.#offers.faults[kind]!
    if (longestMs === undefined) return this.#draft('fault', kind, atMs, 0)
    const share = this.#random.pick(LENGTHS) * (0.6 + 0.4 * this.#random.next())
    const { beatMs } = this.#offers
    const lengthMs = shortestMs + (longestMs - shortestMs) * share
    return this.#draft('fault', kind, atMs, Math.ceil(lengthMs / beatMs) * beatMs)
  }

  /** Just before the fault, in quick succession at its beginning, inside it, and just after its end. */
  #changesAround({ atMs, lengthMs }: Draft): Draft[] {
    const random = this.#random
    const { beatMs } = this.#offers
    const moments = [
      -random.below(2 * beatMs),
      1 + random.below(beatMs),
      beatMs + random.below(2 * beatMs),
      this.#momentIn(lengthMs),
      this.#momentIn(lengthMs),
      lengthMs + random.below(2 * beatMs),
    ]
    return moments.map((ms) => this.change(atMs + ms))
  }

  /** Early moments are likelier, because what begins then has the rest of the fault to go wrong. */
  #momentIn(lengthMs: number): number {
    return Math.floor(lengthMs * this.#random.next() ** 2)
  }

  #draft(type: Draft['type'], kind: string, atMs: number, lengthMs: number): Draft {
    return { type, kind, atMs, lengthMs, seed: this.#random.below(2 ** 31) }
  }
}

export interface Moment {
  readonly atMs: number
  readonly step: PlannedStep
  readonly isEnd: boolean
  /** How often a steady change has happened before. Otherwise, it is 0. */
  readonly repetition: number
}

/** All that a player of the plan must do, in order: each beginning, each end of a fault, and each beat of a steady change. */
export function momentsOf(plan: readonly PlannedStep[], beatMs: number): Moment[] {
  const moments = plan.flatMap((step): Moment[] => {
    const { type, atMs, lengthMs } = step
    const beginning = { atMs, step, isEnd: false, repetition: 0 }
    if (type === 'steady change') {
      return Array.from({ length: Math.ceil(lengthMs / beatMs) }, (_, repetition) => ({
        ...beginning,
        atMs: atMs + repetition * beatMs,
        repetition,
      }))
    }
    return lengthMs > 0 ? [beginning, { ...beginning, atMs: atMs + lengthMs, isEnd: true }] : [beginning]
  })
  return moments.toSorted((a, b) => a.atMs - b.atMs)
}
