/**
 * Each seed leaves most kinds of events out, so that the others come often and meet each other.
 * Source: Groce et al., "Swarm Testing".
 */
import type { Random } from '#simulators/random.ts'

/** Picks about this share of the items, and at least one. */
export function some<T>(random: Random, items: readonly T[], share: number): T[] {
  const certain = random.pick(items)
  return items.filter((item) => random.chance(share) || item === certain)
}
