/** `npm run cluster -- cut` and `heal`, and the table of etcd's members in `status`. */
import { type ClusterDirectory, clusterDirectory, nameFlag } from '#cluster/data/cluster-directory.ts'
import { readCuts } from '#cluster/data/cuts.ts'
import { cutMember, etcdMembersOf, healMembers } from '#cluster/operations/etcd-members.ts'
import type { Cut, MemberReport } from '#kit/etcd-api/member-report.ts'
import { alignColumns } from '#terminal/layout.ts'
import { paint } from '#terminal/stdout-paint.ts'

/** A member that does not answer has only a name, an address and a cut. */
export type MemberState = Partial<MemberReport> & { readonly name: string; readonly url: string; readonly cut: Cut }

const CUT_IN_WORDS = { none: 'connected', network: 'cut off', 'network-and-clock': 'cut off, clock stopped' }

export async function cut(flags: { name: string; 'stop-clock'?: boolean }, member: string): Promise<void> {
  console.log(await cutMember(clusterDirectory(flags.name), member, flags['stop-clock']))
  console.log(`To end the cut: npm run cluster -- heal${nameFlag(flags.name)}`)
}

export async function heal({ name }: { name: string }, member: string): Promise<void> {
  console.log(await healMembers(clusterDirectory(name), member || undefined))
}

export function membersOf(directory: ClusterDirectory): Promise<MemberState[]> {
  const cuts = readCuts(directory)
  return Promise.all(
    etcdMembersOf(directory).map(async ({ name, url, report }) => ({
      name,
      url,
      cut: cuts[name] ?? 'none',
      ...(await report()),
    })),
  )
}

export function memberTable(members: readonly MemberState[]): string {
  const rows = members.map(({ name, url, role, term, lastIndex, commitIndex, cut }) => [
    name,
    role ?? paint.open('silent'),
    ...[term, lastIndex, commitIndex].map((number) => String(number ?? '-')),
    url,
    cut === 'none' ? CUT_IN_WORDS[cut] : paint.open(CUT_IN_WORDS[cut]),
  ])
  return alignColumns([['MEMBER', 'ROLE', 'TERM', 'LAST INDEX', 'COMMIT INDEX', 'ADDRESS', 'NETWORK'], ...rows])
}

/** It is empty if there is a leader, or if no member answers. */
export function noLeaderLines(members: readonly MemberState[]): string[] {
  const roles = members.flatMap(({ role }) => role ?? [])
  if (roles.length === 0 || roles.includes('leader')) return []
  return [paint.open('etcd has no leader, so the API server can neither read nor write.')]
}

/** For a cluster that does not answer: the same lines with the members' table, or none. */
export async function noLeaderReport(directory: ClusterDirectory): Promise<string[]> {
  const members = await membersOf(directory)
  const lines = noLeaderLines(members)
  return lines.length > 0 ? [...lines, memberTable(members)] : []
}
