/** The store of the small cluster in memory: one copy, and no faults. */
import type { Change, KeyValue, Listing, Outcome, Store } from '#kit/contracts/small-store.ts'

export class MemoryStore implements Store {
  readonly keys = new Map<string, KeyValue>()
  readonly history: Change[] = []
  readonly watchers = new Set<(change: Change) => void>()
  revision: number

  /** @param revision as if so many changes had been made */
  constructor(revision = 0) {
    this.revision = revision
  }

  async compareAndPut(key: string, modRevision: number, value: string | undefined): Promise<Outcome> {
    const old = this.keys.get(key)
    if ((old?.modRevision ?? 0) !== modRevision) return { succeeded: false }
    const revision = ++this.revision
    if (value === undefined) this.keys.delete(key)
    else this.keys.set(key, { key, value, modRevision: revision })
    const change = { revision, key, value, previous: old?.value }
    this.history.push(change)
    for (const watcher of this.watchers) watcher(change)
    return { succeeded: true, revision }
  }

  async list(prefix: string): Promise<Listing> {
    return { revision: this.revision, items: [...this.keys.values()].filter(({ key }) => key.startsWith(prefix)) }
  }

  watch(prefix: string, revision: number, onChange: (change: Change) => void): () => void {
    const watcher = (change: Change) => {
      if (change.revision > revision && change.key.startsWith(prefix)) onChange(change)
    }
    for (const change of this.history) watcher(change)
    this.watchers.add(watcher)
    return () => void this.watchers.delete(watcher)
  }
}
