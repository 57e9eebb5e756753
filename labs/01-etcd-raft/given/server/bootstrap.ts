/**
 * How a member finds its cluster when it starts: it is an initial member, it joins a running cluster, or it has been a
 * member before.
 *
 * The initial cluster is stored in the data directory, in `cluster.json`, so the flags count only for the first start.
 * A member that was removed is marked there, and never starts again: its id is not valid any more, and its data is from
 * a time when it could vote. Its replacement starts with an empty directory, and joins when the others list it as
 * unstarted. Upstream needs `--initial-cluster-state existing` for that. Here it is enough that another member answers.
 * Source: etcd `server/etcdserver/bootstrap.go` (`bootstrapNewClusterNoWAL`, `bootstrapExistingClusterNoWAL`, `bootstrapClusterWithWAL`).
 */
import { readFile } from 'node:fs/promises'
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
import { hasLog } from './foreign-data.ts'

export interface JoiningFlags extends InitialClusterFlags {
  /** `existing`: the cluster is there, and has added this member. */
  readonly initialClusterState: 'new' | 'existing'
  /** See `MemberOptions`. */
  readonly currentCluster?: string | undefined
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
  const isEmpty = !hasLog(dataDirectory)
  if (stored) {
    if (isEmpty) await refuseLostData(stored, dataDirectory, peerTls)
    return stored
  }
  const joins = flags.initialClusterState === 'existing' || (isEmpty && (await isPastFounding(flags, peerTls)))
  const cluster = joins ? await joinCluster(flags, dataDirectory, peerTls) : createInitialCluster(flags)
  await writeStored(disk, dataDirectory, cluster)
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
  const { answers } = await askMembers(urls, peerTls)
  if (hasStarted(self.id, answers)) throw lostData(self.id, dataDirectory)
}

function lostData(id: string, dataDirectory: string): Error {
  const hexId = BigInt(id).toString(16)
  return new Error(
    `member ${hexId} has been part of this cluster before, and its data directory is empty: ${dataDirectory}. Without its votes ` +
      `and its log, the cluster could lose committed entries. Restore the directory. Or remove the member (etcdctl member remove ${hexId}), ` +
      'delete the directory, add the member again (etcdctl member add), and start it',
  )
}

/** Whether the cluster of these flags runs, and no longer waits for the first start of this initial member. */
async function isPastFounding(flags: JoiningFlags, peerTls: PeerTls | undefined): Promise<boolean> {
  const { clusterId, self } = createInitialCluster(flags)
  const { answers } = await askMembers(urlsOfOthers(flags), peerTls)
  const waitsForUs = ({ members }: ClusterDescription) => members.some(({ id, name }) => id === self.id && name === '')
  return answers.some((answer) => answer.clusterId === clusterId && !waitsForUs(answer))
}

const ATTEMPTS = 10
const RETRY_MS = 300

/** A member may not know yet that we were added. So all members are asked, several times. */
async function joinCluster(
  flags: JoiningFlags,
  dataDirectory: string,
  peerTls: PeerTls | undefined,
): Promise<ClusterConfiguration> {
  // The others list a member that has moved with its old URLs, until it has told them the new ones.
  const allUrls = [flags.currentCluster ?? [], flags.initialCluster].flat().join(',')
  const named = parseInitialCluster({ name: flags.name, initialCluster: allUrls })
  const others = urlsOfOthers(flags)
  if (others.length === 0)
    throw new Error('--initial-cluster-state existing needs the other members in --initial-cluster')
  let failure: unknown
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const { answers, errors } = await askMembers(others, peerTls)
    failure = errors[0]
    for (const answer of answers) {
      try {
        const cluster = configurationOf(answer, named, flags.name)
        if (hasLog(dataDirectory) || !hasStarted(cluster.self.id, answers)) return cluster
        failure = lostData(cluster.self.id, dataDirectory)
      } catch (error) {
        failure = error
      }
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS))
  }
  throw new Error(`cannot join the cluster: ${failure instanceof Error ? failure.message : failure}`)
}

function urlsOfOthers({ name, initialCluster, currentCluster }: JoiningFlags): string[] {
  const named = parseInitialCluster({ name, initialCluster: currentCluster ?? initialCluster })
  return named.filter((member) => member.name !== name).flatMap((member) => member.peerURLs)
}

async function askMembers(urls: readonly string[], peerTls: PeerTls | undefined) {
  const results = await Promise.allSettled(urls.map((url) => requestMembers(url, peerTls)))
  return {
    answers: results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])),
    errors: results.flatMap((result): unknown[] => (result.status === 'rejected' ? [result.reason] : [])),
  }
}

/** A member gets its name in the list at its first start. */
function hasStarted(memberId: string, answers: readonly ClusterDescription[]): boolean {
  return answers.some(({ members }) => members.some(({ id, name }) => id === memberId && name !== ''))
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
    const advice = members.length < named.length ? '. Add a member before it starts (etcdctl member add)' : ''
    throw new Error(
      `member count is unequal: --initial-cluster names ${named.length}, the cluster has ${there}${advice}`,
    )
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
