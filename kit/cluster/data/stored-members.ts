/**
 * The members of a cluster's etcd, as their own data names them. Each member writes `cluster.json` at its first start.
 * No flag may overrule these files: members that start with other founders form a second etcd cluster, and the API
 * server would send some writes to one cluster and some to the other.
 */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterConfiguration, InitialMember } from '#etcd/given/server/cluster.ts'
import { readJsonFile } from './cluster-directory.ts'

export interface StoredMembers {
  /** By the name of the member's folder. A member whose file is damaged is left out: it reports that itself. */
  readonly members: ReadonlyMap<string, ClusterConfiguration>
  /** The command with which the user renames one of these folders. */
  renameCommand(from: string, to: string): string
}

export function membersInFolder(data: string): StoredMembers {
  const members = new Map<string, ClusterConfiguration>()
  const names = existsSync(data) ? readdirSync(data).filter((name) => /^etcd-\d$/.test(name)) : []
  for (const name of names.sort()) {
    const configuration = readJsonFile<ClusterConfiguration>(join(data, name, 'cluster.json'))
    if (configuration?.founders) members.set(name, configuration)
  }
  return { members, renameCommand: (from, to) => `mv "${join(data, from)}" "${join(data, to)}"` }
}

/** Undefined before the first start. Throws, with the way out, if the members belong to different etcd clusters. */
export function foundersOf({ members, renameCommand }: StoredMembers): readonly InitialMember[] | undefined {
  const clusters = new Map<string, string[]>()
  for (const [name, { clusterId }] of members) clusters.set(clusterId, [...(clusters.get(clusterId) ?? []), name])
  if (clusters.size <= 1) return [...members.values()][0]?.founders

  const choices = [...clusters.values()].flatMap((kept) => {
    const hasMajority = kept.length > members.get(kept[0]!)!.founders.length / 2
    if (!hasMajority)
      return [`You cannot continue with only ${kept.join(' and ')}, because etcd needs a majority of its members.`]
    const others = [...members.keys()].filter((name) => !kept.includes(name))
    const commands = others.map((name) => `    ${renameCommand(name, `${name}.set-aside`)}`)
    return [`To continue with the data of ${kept.join(' and ')}:`, ...commands]
  })
  const explanation =
    `The members of its etcd belong to ${clusters.size} different etcd clusters, so writes would get lost. ` +
    'This happens if data is started with more members than it was created with. In that case, etcd-1 has your ' +
    'original objects, and the new members have only what was written to them since.\n' +
    'Nothing has been deleted. Choose one of the clusters, set the other members aside, and start again.'
  throw new Error([explanation, ...choices].join('\n'))
}
