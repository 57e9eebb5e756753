/**
 * One watch cache per kind of stored object. Those of built-in kinds are started together; those of custom kinds come
 * and go with the kinds. Two rows of one storage share one.
 */
import type { KindRow, StoredKind } from '#kit/contracts/kinds.ts'
import { unknownResource } from '../errors.ts'
import { kindPrefix } from './keys.ts'
import { KindCache, type KindCacheOptions } from './kind-cache.ts'

export class KindCaches {
  readonly #options: Omit<KindCacheOptions, 'prefix'>
  /** By `storagePrefix`. */
  readonly #byPrefix = new Map<string, KindCache>()
  readonly #custom = new Set<string>()

  constructor(rows: readonly KindRow[], options: Omit<KindCacheOptions, 'prefix'>) {
    this.#options = options
    for (const row of rows) if (!row.virtual) this.#start(row.storagePrefix)
  }

  /** Replaces the custom kinds. The watches of kinds that are gone end. */
  setCustom(rows: readonly KindRow[]): void {
    const wanted = new Set(rows.map(({ storagePrefix }) => storagePrefix))
    for (const prefix of this.#custom) {
      if (wanted.has(prefix)) continue
      this.#byPrefix.get(prefix)?.stop()
      this.#byPrefix.delete(prefix)
      this.#custom.delete(prefix)
    }
    for (const prefix of wanted) if (this.#start(prefix)) this.#custom.add(prefix)
  }

  /** False if there is one already. */
  #start(storagePrefix: string): boolean {
    if (this.#byPrefix.has(storagePrefix)) return false
    this.#byPrefix.set(storagePrefix, new KindCache({ ...this.#options, prefix: kindPrefix({ storagePrefix }) }))
    return true
  }

  of(row: Pick<StoredKind, 'storagePrefix'>): KindCache {
    const cache = this.#byPrefix.get(row.storagePrefix)
    // A custom kind may go while a request for it runs.
    if (!cache) throw unknownResource()
    return cache
  }

  async synced(): Promise<void> {
    await Promise.all([...this.#byPrefix.values()].map((cache) => cache.synced()))
  }

  stop(): void {
    for (const cache of this.#byPrefix.values()) cache.stop()
  }
}
