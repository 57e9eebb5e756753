/**
 * A quota for the quick etcd, with etcd's way of counting. Each version of a key takes space until a compaction removes
 * it. The file never shrinks by itself: only defragmentation gives free space back. When the file is full, the alarm
 * NOSPACE refuses all puts until somebody disarms it.
 *
 * Source: etcd `Documentation/op-guide/maintenance.md`.
 */
import type { KeyValueStore } from '#kit/contracts/key-value-store.ts'
import { etcdErrors } from '#kit/etcd-api/errors.ts'

/** Far less than etcd's 2 GiB, so that the simulation can fill it. */
export const QUOTA_BYTES = 3_000_000

export class EtcdSpace {
  fileBytes = 0
  /** Of the file: the present values, and the history. */
  usedBytes = 0
  /** Of all puts so far. */
  writtenBytes = 0
  revision = 0
  hasAlarm = false
  readonly #present = new Map<string, number>()
  /** Versions that a write has replaced, with the revision of that write. */
  #history: { readonly revision: number; readonly bytes: number }[] = []
  #store: KeyValueStore | undefined

  get presentBytes(): number {
    return [...this.#present.values()].reduce((sum, bytes) => sum + bytes, 0)
  }

  wrap(store: KeyValueStore): KeyValueStore {
    this.#store = store
    return {
      ...store,
      compact: (revision) => this.compact(revision),
      txn: async (request) => {
        const bytes = 'put' in request.success ? request.success.put.value.length : 0
        if (bytes > 0 && Math.max(this.fileBytes, this.usedBytes + bytes) > QUOTA_BYTES) {
          this.hasAlarm = true
          this.fileBytes = Math.max(this.fileBytes, this.usedBytes + bytes)
        }
        if (bytes > 0 && this.hasAlarm) throw etcdErrors.noSpace()
        const response = await store.txn(request)
        if (response.succeeded) this.#count(request.compare.key, bytes, response.revision)
        return response
      },
    }
  }

  async compact(revision: number): Promise<void> {
    await this.#store?.compact(revision)
    for (const version of this.#history) if (version.revision <= revision) this.usedBytes -= version.bytes
    this.#history = this.#history.filter((version) => version.revision > revision)
  }

  defragment(): void {
    this.fileBytes = this.usedBytes
  }

  #count(key: string, bytes: number, revision: number): void {
    this.#history.push({ revision, bytes: this.#present.get(key) ?? 0 })
    if (bytes > 0) this.#present.set(key, bytes)
    else this.#present.delete(key)
    this.revision = revision
    this.usedBytes += bytes
    this.writtenBytes += bytes
    this.fileBytes = Math.max(this.fileBytes, this.usedBytes)
  }
}
