/**
 * How a member finds its cluster when it starts: it is an initial member, it joins a running cluster, or it has been a
 * member before.
 *
 * The initial cluster is stored in the data directory, in `cluster.json`, so the flags count only for the first start.
 * A member that was removed is marked there, and never starts again: its id is not valid any more, and its data is from
 * a time when it could vote.
 * Source: etcd `server/etcdserver/bootstrap.go` (`bootstrapNewClusterNoWAL`, `bootstrapExistingClusterNoWAL`, `bootstrapClusterWithWAL`).
 */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type ClusterDescription, requestMembers } from '../transport/member-list.ts'
import type { PeerTls } from '../transport/peer-link.ts'
import { type Disk, replaceFile } from '../wal/disk.ts'
import {
  type ClusterConfiguration,
  createInitialCluster,
  type InitialClusterFlags,
  type NamedUrls,
  parseInitialCluster,
} from './cluster.ts'

export interface JoiningFlags extends InitialClusterFlags {
  /** `existing`: the cluster is there, and has added this member. */
  readonly initialClusterState: 'new' | 'existing'
}

export const REMOVED = 'the member has been permanently removed from the cluster'

interface StoredConfiguration extends ClusterConfiguration {
  readonly removed?: boolean
}

const FILE = 'cluster.json'

/** Returns the cluster to which this member belongs. Throws an error for users if it may not start. */
export async function bootstrapCluster(
  disk: Disk,
  dataDirectory: string,
  flags: JoiningFlags,
  peerTls: PeerTls | undefined,
): Promise<ClusterConfiguration> {
  const stored = await readStored(dataDirectory)
  if (stored?.removed) throw new Error(`${REMOVED}: to join again, remove ${dataDirectory} and add a new member`)
  const joins = !stored && flags.initialClusterState === 'existing'
  const cluster = stored ?? (joins ? await joinCluster(flags, peerTls) : createInitialCluster(flags))
  if (!joins && (await hasNoLog(dataDirectory))) await refuseLostData(cluster, dataDirectory, peerTls)
  if (!stored) await writeStored(disk, dataDirectory, cluster)
  return cluster
}

export async function markRemoved(disk: Disk, dataDirectory: string): Promise<void> {
  const stored = await readStored(dataDirectory)
  if (stored) await writeStored(disk, dataDirectory, { ...stored, removed: true })
}

/**
 * Refuses to start an initial member that was running before and now has an empty data directory. It has lost its votes
 * and entries. If it voted twice in a term, or if an entry is missing that a majority had, committed entries could be
 * lost. If no other member can be asked, it counts as new, as upstream does it.
 */
async function refuseLostData(
  { self, contacts }: ClusterConfiguration,
  dataDirectory: string,
  peerTls: PeerTls | undefined,
): Promise<void> {
  const urls = contacts.filter(({ id }) => id !== self.id).flatMap(({ peerURLs }) => peerURLs)
  const answers = await Promise.allSettled(urls.map((url) => requestMembers(url, peerTls)))
  const known = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value.members : []))
  if (!known.some(({ id, name }) => id === self.id && name !== '')) return
  const hexId = BigInt(self.id).toString(16)
  throw new Error(
    `member ${hexId} has been part of this cluster before, and its data directory is empty: ${dataDirectory}. Without its votes ` +
      `and its log, the cluster could lose committed entries. Restore the directory. Or remove the member (etcdctl member remove ${hexId}), add it ` +
      'again (etcdctl member add), and start it with --initial-cluster-state existing',
  )
}

/** A member without this file was never started, or has lost its data. */
async function hasNoLog(dataDirectory: string): Promise<boolean> {
  const files = await readdir(join(dataDirectory, 'wal')).catch(() => [])
  return !files.some((name) => name.endsWith('.wal'))
}

const ATTEMPTS = 10
const RETRY_MS = 300

/** A member may not know yet that we were added. So all members are asked, several times. */
async function joinCluster(flags: JoiningFlags, peerTls: PeerTls | undefined): Promise<ClusterConfiguration> {
  const named = parseInitialCluster(flags)
  const others = named.filter((member) => member.name !== flags.name).flatMap((member) => member.peerURLs)
  if (others.length === 0)
    throw new Error('--initial-cluster-state existing needs the other members in --initial-cluster')
  let failure: unknown
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    for (const url of others) {
      try {
        return configurationOf(await requestMembers(url, peerTls), named, flags.name)
      } catch (error) {
        failure = error
      }
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS))
  }
  throw new Error(`cannot join the cluster: ${failure instanceof Error ? failure.message : failure}`)
}

/**
 * Finds this member in the list. As in upstream, the flag must name all members, so that no member joins the wrong
 * cluster by mistake.
 */
function configurationOf(
  { clusterId, founders, members }: ClusterDescription,
  named: readonly NamedUrls[],
  name: string,
): ClusterConfiguration {
  if (members.length !== named.length) {
    const there = members.map((member) => member.peerURLs.join(', ')).join('; ')
    throw new Error(`member count is unequal: --initial-cluster names ${named.length}, the cluster has ${there}`)
  }
  const contacts = members.map((member) => {
    const match = named.find(({ peerURLs }) => peerURLs.some((url) => member.peerURLs.includes(url)))
    if (match) return { ...member, name: match.name }
    throw new Error(`PeerURLs: no match found for existing member (${member.peerURLs.join(', ')}) in --initial-cluster`)
  })
  const self = contacts.find((member) => member.name === name)
  if (!self) throw new Error(`"${name}" has not been added to the cluster (etcdctl member add)`)
  return { clusterId, self: { id: self.id, name }, founders, contacts }
}

async function readStored(dataDirectory: string): Promise<StoredConfiguration | undefined> {
  try {
    return JSON.parse(await readFile(join(dataDirectory, FILE), 'utf8'))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw new Error(`${join(dataDirectory, FILE)} cannot be read: ${(error as Error).message}`)
  }
}

async function writeStored(disk: Disk, dataDirectory: string, cluster: StoredConfiguration): Promise<void> {
  const bytes = Buffer.from(`${JSON.stringify(cluster, undefined, 2)}\n`)
  await replaceFile(disk, join(dataDirectory, FILE), async (file) => file.write(bytes, 0))
}
