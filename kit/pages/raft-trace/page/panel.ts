/** The state of each member at the selected event: role, term, vote, indexes and log. */
import type { Entry } from '#etcd/given/raft/messages.ts'
import type { MemberView } from '#simulators/raft/cluster-at.ts'
import { html } from '../../elements.ts'

/** The number of last entries that are shown. */
const SHOWN_ENTRIES = 24
/** Successive terms get very different hues. */
const HUE_STEP = 137

export function memberCards(members: readonly MemberView[]): HTMLElement[] {
  return members.map((member) =>
    html(
      'section',
      { class: `member ${roleOf(member)}`, 'data-member': member.id },
      heading(member),
      facts(member),
      log(member),
    ),
  )
}

function roleOf({ isUp, status }: MemberView): string {
  return isUp ? (status?.role ?? 'follower') : 'down'
}

function heading(member: MemberView): HTMLElement {
  return html('h2', {}, member.id, html('span', { class: 'role' }, roleOf(member)))
}

function facts({ status, vote, disk, appliedIndex }: MemberView): HTMLElement {
  const term = status?.term ?? disk.term
  const rows: [string, string][] = [
    ['term', String(term)],
    ['vote', vote?.term === term ? vote.votedFor : 'none'],
    ['leader', status?.leader ?? 'none'],
    ['commit', String(status?.commitIndex ?? 0)],
    ['applied', String(appliedIndex)],
  ]
  if (disk.snapshot) rows.push(['snapshot', `up to ${disk.snapshot.index}`])
  return html(
    'dl',
    {},
    ...rows.map(([name, value]) => html('div', {}, html('dt', {}, name), ' ', html('dd', {}, value))),
  )
}

function log(member: MemberView): HTMLElement {
  const { entries, snapshot } = member.disk
  const shown = entries.slice(-SHOWN_ENTRIES)
  const hidden = entries.length - shown.length
  const boxes = shown.map((entry) => entryBox(entry, member))
  const unwritten = (member.status?.lastIndex ?? 0) - (entries.at(-1)?.index ?? snapshot?.index ?? 0)
  const before =
    snapshot || hidden > 0
      ? [html('span', { class: 'covered' }, `… ${(shown[0]?.index ?? (snapshot?.index ?? 0) + 1) - 1}`)]
      : []
  const after = unwritten > 0 ? [html('span', { class: 'unwritten' }, `+${unwritten} not on disk yet`)] : []
  return html('div', { class: 'log' }, ...before, ...boxes, ...after)
}

function entryBox({ index, term, data, change }: Entry, { status, appliedIndex }: MemberView): HTMLElement {
  const stage = index <= appliedIndex ? 'applied' : index <= (status?.commitIndex ?? 0) ? 'committed' : 'open'
  const content = change ? `${change.kind} ${change.member}` : data === '' ? 'no-op' : data
  const style = `--hue: ${(term * HUE_STEP) % 360}`
  const title = `entry ${index} of term ${term}, ${stage === 'open' ? 'not known to be committed here' : stage}: ${content}`
  return html('span', { class: `entry ${stage}`, style, title }, html('small', {}, `${index}·${term}`), content)
}
