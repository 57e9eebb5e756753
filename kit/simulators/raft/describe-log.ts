/**
 * Texts for entries and members in reports.
 */
import type { Entry, MemberId } from '#etcd/given/raft/messages.ts'

export function describeEntry(entry: Entry | undefined): string {
  return entry ? `"${entry.data}" of term ${entry.term}` : 'nothing'
}

export function listOf(members: readonly MemberId[]): string {
  return members.length === 0 ? '(none)' : [...members].sort().join(', ')
}

/** `1:a 1:b 2:c`: each word is `term:command`. */
export function logText(held: readonly Entry[]): string {
  return held.map(({ term, data }) => `${term}:${data}`).join(' ')
}
