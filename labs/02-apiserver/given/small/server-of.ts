/**
 * What the small API server is handed, made of a store, a clock and randomness. The tests and the clusters all make it
 * here, so in each of them, the store's answers are frozen copies without undefined fields.
 */
import type { Clock } from '#kit/contracts/clock.ts'
import type { Entropy } from '#kit/contracts/entropy.ts'
import type { Store } from '#kit/contracts/small-store.ts'
import { frozenCopy } from '#kit/frozen-copy.ts'
import { randomSuffix } from '../verbs/random-suffix.ts'
import type { Server } from './api.ts'

export function serverOf(store: Store, clock: Clock, entropy: Entropy): Server {
  const between = (low: number, high: number) => low + Math.floor(entropy.random() * (high - low + 1))
  return {
    store: {
      compareAndPut: (key, modRevision, value) => store.compareAndPut(key, modRevision, value).then(frozenCopy),
      list: (prefix) => store.list(prefix).then(frozenCopy),
      watch: (prefix, revision, onChange) => store.watch(prefix, revision, (change) => onChange(frozenCopy(change))),
    },
    timestamp: () => new Date(clock.now()).toISOString().replace(/\.\d+/, ''),
    newUid: () => entropy.uuid(),
    randomSuffix: () => randomSuffix(entropy.random),
    // In 10.96.0.0/16, the range of Services. Its first addresses are kept for Services with a fixed one.
    randomClusterIp: () => `10.96.${between(1, 255)}.${between(1, 254)}`,
  }
}
