import { describe, expect, it } from 'vitest'
import { createRandom, seeds } from '#simulators/random.ts'
import { momentsOf, type Offers, type PlannedStep, planFaults } from './plan.ts'

const LONG = { longestMs: 600_000 }
const OFFERS: Offers = {
  faults: { lag: LONG, outage: LONG, errors: LONG, losses: LONG, jump: {}, crash: {}, down: LONG, cut: LONG },
  changes: { add: {}, remove: {}, label: { canBeSteady: true } },
  beatMs: 1_000,
  restMs: 30_000,
}
const planOf = (seed: number) => planFaults(createRandom(seed, 0), OFFERS, seed)
const faultsOf = (plan: readonly PlannedStep[]) => plan.filter(({ type }) => type === 'fault')
const pairsOf = <T>(items: readonly T[]) => items.flatMap((a, at) => items.slice(at + 1).map((b) => [a, b] as const))
const overlap = (a: PlannedStep, b: PlannedStep) => b.atMs <= a.atMs + a.lengthMs

describe('a plan', () => {
  it('is the same for the same seed', () => {
    expect(planOf(7)).toEqual(planOf(7))
    expect(planOf(7)).not.toEqual(planOf(8))
  })

  it('never has two faults of one kind at a time', () => {
    for (const seed of seeds(300)) {
      const clashes = pairsOf(faultsOf(planOf(seed))).filter(([a, b]) => a.kind === b.kind && overlap(a, b))
      expect(clashes, `seed ${seed}`).toEqual([])
    }
  })

  it('has few kinds of fault, and as many seeds as there are kinds cover them all', () => {
    const kinds = seeds(8).map((seed) => new Set(faultsOf(planOf(seed)).map(({ kind }) => kind)))
    expect(Math.max(...kinds.map(({ size }) => size))).toBeLessThan(6)
    expect(kinds.reduce((all, each) => all.union(each))).toEqual(new Set(Object.keys(OFFERS.faults)))
  })

  it('has, among twenty seeds, faults that are long, repeated and together, and a steady change', () => {
    const plans = seeds(20).map(planOf)
    const pairs = plans.flatMap((plan) => pairsOf(faultsOf(plan)))
    expect(plans.flatMap(faultsOf).some(({ lengthMs }) => lengthMs > 300_000)).toBe(true)
    expect(pairs.some(([a, b]) => a.seed === b.seed)).toBe(true)
    expect(pairs.some(([a, b]) => overlap(a, b))).toBe(true)
    expect(new Set(plans.flat().flatMap(({ type, kind }) => (type === 'steady change' ? kind : [])))).toEqual(
      new Set(['label']),
    )
  })
})

it('has a moment for each end of a fault, and for each beat of a steady change', () => {
  const plan: PlannedStep[] = [
    { number: 0, type: 'fault', kind: 'lag', atMs: 0, lengthMs: 1_500, seed: 1 },
    { number: 1, type: 'steady change', kind: 'label', atMs: 100, lengthMs: 3_000, seed: 2 },
  ]
  const told = momentsOf(plan, 1_000).map(({ atMs, step, isEnd }) => `${atMs} ${step.kind}${isEnd ? ' ends' : ''}`)
  expect(told).toEqual(['0 lag', '100 label', '1100 label', '1500 lag ends', '2100 label'])
})
