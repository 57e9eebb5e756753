/**
 * Randomness as a dependency, as a `Clock` is time. A simulated cluster gives each component numbers that follow from
 * its seed.
 */
import { randomBytes, randomUUID } from 'node:crypto'

export interface Entropy {
  /** In [0, 1). Not for secrets. */
  random(): number
  bytes(count: number): Buffer
  uuid(): string
}

export const systemEntropy: Entropy = {
  random: () => Math.random(),
  bytes: (count) => randomBytes(count),
  uuid: () => randomUUID(),
}
