/**
 * Randomness from a run's seed. Each user has a sequence of its own, so a move that is left out of a run changes as
 * little as possible in the others.
 */
import type { Entropy } from '#kit/contracts/entropy.ts'
import { createRandom, type Random } from '#simulators/random.ts'

/** @param purpose names the sequence: "kube-scheduler" */
export function seededRandom(seed: number, purpose: string): Random {
  // FNV-1a, so that similar names and seeds give sequences that are not.
  let hash = 0x811c9dc5
  for (const character of `${seed} ${purpose}`) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193)
  return createRandom(hash, 0)
}

export function seededEntropy(seed: number, purpose: string): Entropy {
  const random = seededRandom(seed, purpose)
  const bytes = (count: number) => {
    const buffer = Buffer.alloc(count)
    for (let at = 0; at < count; at++) buffer[at] = random.below(256)
    return buffer
  }
  return {
    random: random.next,
    bytes,
    uuid: () =>
      bytes(15)
        .toString('hex')
        .replace(/^(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-'),
  }
}
