/**
 * Steps with a ★ are advanced. They count in the maximum like all others, unless the instructor makes them
 * a bonus.
 */
import type { Lab } from '#course/catalog.ts'
import type { Decisions } from '../shared/decisions.ts'
import { isListed, weightOf } from './weights.ts'

export function withStarBonus(decisions: Decisions, labs: readonly Lab[]): Decisions {
  const stars = labs.flatMap((lab) => lab.steps.filter(({ star }) => star).map(({ id }) => id))
  return { ...decisions, bonus: [...(decisions.bonus ?? []), ...stars] }
}

/** A sentence for the instructor, if a student who does all steps without a star would not get full points. */
export function warnAboutStars(labs: readonly Lab[], decisions: Decisions): string[] {
  const steps = labs
    .flatMap((lab) => lab.steps.map((step) => ({ ...step, weight: weightOf(step.id, decisions) })))
    .filter(({ id, weight }) => weight > 0 && !isListed(id, decisions.bonus))
  const stars = steps.filter(({ star }) => star)
  const required = steps.filter(({ star }) => !star)
  if (stars.length === 0 || required.length === 0) return []
  const total = (some: typeof steps) => some.reduce((sum, { points, weight }) => sum + points * weight, 0)
  const percent = Math.round((100 * total(required)) / total(steps))
  return [
    `Advanced steps (★) count in the maximum, so all other steps give ${percent} %. With --star-bonus, they ` +
      'count on top.',
  ]
}
