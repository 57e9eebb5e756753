/** What Raft does in the cluster of a step: the role, the term and the end of the log of each etcd member. */
import type { RaftStatus } from '#etcd/given/raft/messages.ts'
import { html } from '#pages/elements.ts'
import type { EtcdMember } from '../step-scenario.ts'

const SHOWN_ENTRIES = 5
const HEADS = ['member', 'role', 'term', 'log (filled: committed)']

export function memberTable(members: readonly EtcdMember[]): HTMLElement {
  const rows = members.map(({ name, raft }) =>
    html(
      'tr',
      { class: raft?.role ?? 'bad' },
      html('th', { scope: 'row' }, name),
      html('td', {}, raft?.role ?? 'not running'),
      html('td', {}, String(raft?.term ?? '')),
      html('td', {}, ...(raft ? lastEntries(raft) : [])),
    ),
  )
  return html('table', {}, html('tr', {}, ...HEADS.map((head) => html('th', { scope: 'col' }, head))), ...rows)
}

function lastEntries({ lastIndex, commitIndex }: RaftStatus): HTMLElement[] {
  const indexes = Array.from({ length: Math.min(SHOWN_ENTRIES, lastIndex) }, (_, back) => lastIndex - back).reverse()
  return indexes.map((index) => html('span', index <= commitIndex ? { class: 'committed' } : {}, String(index)))
}
