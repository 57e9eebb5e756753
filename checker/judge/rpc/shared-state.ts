/**
 * A test may read and change the state that it gave to a Raft member. So the state becomes a view of the object in the
 * sandbox: it is fetched on the first access, and changes are sent back before the member's next input. Most states are never read.
 */
import type { RaftState } from '#etcd/given/raft/state.ts'

interface Seen {
  readonly parts: Record<string, unknown>
  /** The received values. */
  readonly texts: Readonly<Record<string, string>>
}

/** Returns a function that ends the access to the state, and returns the changes of the test. */
export function shareState(state: RaftState, fetch: () => RaftState): () => Partial<RaftState> | undefined {
  let seen: Seen | undefined
  const fetchOnce = () => {
    if (!seen) {
      const parts = { ...fetch() } as Record<string, unknown>
      seen = { parts, texts: Object.fromEntries(Object.entries(parts).map(([name, value]) => [name, toJson(value)])) }
    }
    return seen.parts
  }
  for (const name of Object.keys(state)) {
    Object.defineProperty(state, name, {
      enumerable: true,
      configurable: true,
      get: () => fetchOnce()[name],
      set(value) {
        fetchOnce()[name] = value
      },
    })
  }
  return () => {
    if (!seen) return undefined
    const { parts, texts } = seen
    seen = undefined
    const changed = Object.entries(parts).filter(([name, value]) => toJson(value) !== texts[name])
    return changed.length > 0 ? (Object.fromEntries(changed) as Partial<RaftState>) : undefined
  }
}

function toJson(value: unknown): string {
  return JSON.stringify(value) ?? ''
}
