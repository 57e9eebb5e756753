/**
 * A snapshot file as etcd saves it: its database (`bolt-file.ts`), then the SHA-256 of that.
 *
 * One bucket holds the versions of all keys (`key-bucket.ts`); others hold leases, alarms, members, and how far the log was applied. Because the file is
 * etcd's own, `etcdutl snapshot restore` makes a real etcd of our data, and we can begin with a real one's.
 * Source: etcd `server/storage/schema`, `server/etcdserver/api/v3rpc/maintenance.go` (Snapshot).
 */
import { createHash } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import { type BoltItem, readBoltFile, writeBoltFile } from './bolt-file.ts'
import type { ByteString } from './byte-string.ts'
import { type MessageCodec, messageCodec } from './codec.ts'
import { decodeVersion, encodeVersions, long, longOf, revisionKey, type StoredVersion } from './key-bucket.ts'
import type { AlarmMember, ClusterMember } from './messages.ts'
import { etcdProto } from './services.ts'

/** The data of a member, without its log. */
export interface SnapshotContents {
  readonly revision: number
  /** -1 when nothing was ever compacted. */
  readonly compactRevision: number
  /** By rising revision, in the order of writing. */
  readonly versions: readonly StoredVersion[]
  /** `ttl` in seconds, as granted. */
  readonly leases: readonly { readonly id: string; readonly ttl: number }[]
  readonly alarms: readonly AlarmMember[]
  readonly members: readonly ClusterMember[]
  /** Ids that never come back. */
  readonly removedMembers: readonly string[]
  /** The last log entry whose effect is in here, and its term. */
  readonly appliedIndex: number
  readonly term: number
}

/** Versions may come from anywhere, one after the other. */
export type SnapshotSource = Omit<SnapshotContents, 'versions'> & { readonly versions: Iterable<StoredVersion> }

const DIGEST_BYTES = 32

/** The file in pieces, in order. Yields to the event loop. */
export async function writeSnapshotFile(contents: SnapshotSource): Promise<Buffer[]> {
  const { alarm, lease } = codecs()
  const pieces = await writeBoltFile(
    new Map([
      ['alarm', inOrder(contents.alarms.map((raised) => item(alarm.encode(raised), EMPTY)))],
      ['key', await encodeVersions(contents.versions)],
      ['lease', inOrder(contents.leases.map(({ id, ttl }) => item(long(id), lease.encode({ ID: id, TTL: ttl }))))],
      ['members', inOrder(contents.members.map((member) => item(memberKey(member.ID), memberJson(member))))],
      ['members_removed', inOrder(contents.removedMembers.map((id) => item(memberKey(id), 'removed')))],
      ['meta', inOrder(metaBucket(contents))],
    ]),
  )
  return [...pieces, await digestOf(pieces)]
}

const PIECES_PER_TURN = 500

async function digestOf(pieces: readonly Buffer[]): Promise<Buffer> {
  const hash = createHash('sha256')
  for (const [place, piece] of pieces.entries()) {
    hash.update(piece)
    if (place % PIECES_PER_TURN === PIECES_PER_TURN - 1) await setImmediate()
  }
  return hash.digest()
}

/**
 * Reads a snapshot of our members or of the real etcd. Throws an error for users if the file is damaged or is not a
 * snapshot.
 */
export function readSnapshotFile(bytes: Buffer): SnapshotContents {
  const buckets = readBoltFile(checkedFile(bytes))
  if (!buckets.has('key')) throw new Error('this bbolt file is not from etcd: it has no bucket "key"')
  const items = (name: string) => buckets.get(name) ?? []
  const meta = new Map(items('meta').map(({ key, value }) => [key.toString(), value]))
  // A compaction that was begun holds, though etcd may not have swept yet.
  const compactRevision = Math.max(
    -1,
    ...['scheduledCompactRev', 'finishedCompactRev'].map((name) => longOf(meta.get(name))),
  )
  // `etcdutl snapshot restore --bump-revision` adds an entry without a value. Its revision is also the compacted one.
  const written = items('key').filter(({ value }) => value.length > 0)
  const versions = keptVersions(written.map(decodeVersion), compactRevision)
  const revision = Math.max(1, compactRevision, versions.at(-1)?.revision ?? 0)
  if (!Number.isSafeInteger(revision))
    throw new Error('its revision is 2^53 or more, and our etcd cannot count that far')
  return {
    revision,
    compactRevision,
    versions,
    leases: items('lease').map(({ value }) => leaseOf(value)),
    alarms: items('alarm').map(({ key }) => codecs().alarm.decode(key)),
    members: items('members').map(memberOf),
    removedMembers: items('members_removed').map(({ key }) => memberIdOf(key)),
    appliedIndex: Math.max(0, longOf(meta.get('consistent_index'))),
    term: Math.max(0, longOf(meta.get('term'))),
  }
}

/**
 * Moves the data to a later revision, and compacts all earlier ones. The keys keep their values and their `modRevision`.
 * Source: `etcdutl snapshot restore --bump-revision N --mark-compacted`.
 */
export function bumpRevision(contents: SnapshotContents, atLeast: number): SnapshotContents {
  const revision = Math.max(atLeast, contents.revision + 1)
  return { ...contents, revision, compactRevision: revision, versions: keptVersions(contents.versions, revision) }
}

/** The database, if its digest is right. A copy of a running etcd's file has none: its length is a multiple of 512. */
function checkedFile(bytes: Buffer): Buffer {
  if (bytes.length % 512 === 0) return bytes
  if (bytes.length % 512 !== DIGEST_BYTES) {
    // If this is not a database at all, that is the better message.
    readBoltFile(bytes)
    throw new Error('the snapshot file is damaged: it does not end with a whole SHA-256')
  }
  const file = bytes.subarray(0, -DIGEST_BYTES)
  if (!sha256(file).equals(bytes.subarray(-DIGEST_BYTES))) {
    throw new Error('the snapshot file is damaged: its content does not match the SHA-256 at its end')
  }
  return file
}

function sha256(bytes: Buffer): Buffer {
  return createHash('sha256').update(bytes).digest()
}

const EMPTY = Buffer.alloc(0)

interface Codecs {
  readonly lease: MessageCodec<{ readonly ID: string; readonly TTL: number }>
  readonly alarm: MessageCodec<AlarmMember>
}

let made: Codecs | undefined

/** Made when first needed, as the services are. */
function codecs(): Codecs {
  made ??= {
    lease: messageCodec(etcdProto(), 'leasepb.Lease', 'byte-string'),
    alarm: messageCodec(etcdProto(), 'etcdserverpb.AlarmMember', 'byte-string'),
  }
  return made
}

/** Of what is compacted, each key keeps only its newest version, and not that if it is a deletion. */
function keptVersions(versions: readonly StoredVersion[], compactRevision: number): readonly StoredVersion[] {
  const newest = new Map<ByteString, number>()
  for (const { key, revision } of versions) if (revision <= compactRevision) newest.set(key, revision)
  return versions.filter(({ key, revision, kv }) => {
    if (revision > compactRevision) return true
    return newest.get(key) === revision && (kv !== undefined || revision === compactRevision)
  })
}

function metaBucket({ appliedIndex, term, compactRevision, members }: SnapshotSource): BoltItem[] {
  const compacted = compactRevision >= 0 ? ['finishedCompactRev', 'scheduledCompactRev'] : []
  const ids = (isLearner: boolean) => members.filter((member) => member.isLearner === isLearner).map(({ ID }) => ID)
  return [
    item('confState', `{"voters":[${ids(false)}],"learners":[${ids(true)}],"auto_leave":false}`),
    item('consistent_index', long(appliedIndex)),
    ...compacted.map((name) => item(name, revisionKey(compactRevision, 0))),
    item('term', long(term)),
  ]
}

/** Ids as numbers, which JavaScript's own JSON cannot write: they take 64 bits. */
function memberJson({ ID, name, peerURLs, clientURLs, isLearner }: ClusterMember): Buffer {
  const rest = { peerURLs, ...(isLearner && { isLearner }), name, clientURLs }
  return Buffer.from(JSON.stringify(rest).replace('{', `{"id":${ID},`))
}

function memberKey(id: string): string {
  return BigInt(id).toString(16)
}

function memberIdOf(key: Buffer): string {
  return BigInt(`0x${key}`).toString()
}

function memberOf({ key, value }: BoltItem): ClusterMember {
  const { name = '', peerURLs = [], clientURLs = [], isLearner = false } = JSON.parse(value.toString())
  return { ID: memberIdOf(key), name, peerURLs, clientURLs, isLearner }
}

function leaseOf(value: Buffer): SnapshotContents['leases'][number] {
  const { ID, TTL } = codecs().lease.decode(value)
  return { id: ID, ttl: TTL }
}

function item(key: Buffer | string, value: Buffer | string): BoltItem {
  return { key: Buffer.from(key as string), value: Buffer.from(value as string) }
}

function inOrder(items: readonly BoltItem[]): BoltItem[] {
  return [...items].sort((a, b) => a.key.compare(b.key))
}
