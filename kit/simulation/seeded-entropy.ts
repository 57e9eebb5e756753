/**
 * Randomness from a run's seed. Each user has a sequence of its own, so a move that is left out of a run changes as
 * little as possible in the others.
 */
import { createHash } from 'node:crypto'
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
    uuid: () => uuidOf(bytes(15).toString('hex')),
  }
}

/**
 * Randomness for the API server. Each call gets a new sequence, from the seed, the subject, and the number of earlier calls
 * with that subject. So the third pod of a ReplicaSet has the same name and uid, whatever else the cluster has done.
 */
export function seededEntropyBySubject(seed: number): (subject: string) => Entropy {
  const counts = new Map<string, number>()
  return (subject) => {
    const count = (counts.get(subject) ?? 0) + 1
    counts.set(subject, count)
    const purpose = `${subject} ${count}`
    let uuids = 0
    // A sequence has only 32 bits of state, so among many objects, two would get the same uid from it.
    const uuid = () => uuidOf(createHash('sha256').update(`${seed} ${purpose} ${uuids++}`).digest('hex'))
    return { ...seededEntropy(seed, purpose), uuid }
  }
}

/** @param digits at least 30 hexadecimal digits */
function uuidOf(digits: string): string {
  return digits.slice(0, 30).replace(/^(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-')
}
