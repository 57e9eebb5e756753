/**
 * Turns a file of `etcdctl snapshot save` into the data folders of a cluster's members, as `etcdutl snapshot restore` does
 * for the real etcd.
 *
 * The members form a new etcd cluster with an id of its own, so no member with the earlier data can join them.
 *
 * Guarantee: unless the machine's clock is set back, the members begin above every revision that a client has seen, and
 * all earlier revisions count as compacted. So a client that resumes its watch gets an error, and lists again.
 */
import { randomUUID } from 'node:crypto'
import { closeSync, mkdirSync, openSync, readFileSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { createInitialCluster } from '#etcd/given/server/cluster.ts'
import { beginWithSnapshot } from '#etcd/given/server/initial-snapshot.ts'
import { systemDisk } from '#etcd/given/wal/disk.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { BOLT_HEAD_BYTES, checkBoltHead } from '#kit/etcd-api/bolt-file.ts'
import { readSnapshotFile } from '#kit/etcd-api/snapshot-file.ts'
import { writeJsonFile } from './cluster-directory.ts'

interface Member {
  readonly name: string
  readonly peerPort: number
}

const OBJECT_PREFIX = '/registry/'
/** Kubernetes' own API server begins a stored object with these bytes. Ours stores JSON. */
const PROTOBUF_PREFIX = 'k8s\0'
/**
 * A restore begins at the number of microseconds since 1970. No cluster writes once per microsecond, so its revisions
 * never catch up with the clock, and the next restore is higher again. That number is a safe integer until the year 2255.
 */
const REVISIONS_PER_MS = 1000

/** Backups are often packed. A file of each format has this signature at this offset. */
const PACKED_FORMATS = [
  { name: 'gzip', offset: 0, signature: '\x1f\x8b' },
  { name: 'zip', offset: 0, signature: 'PK\x03\x04' },
  { name: 'zstd', offset: 0, signature: '\x28\xb5\x2f\xfd' },
  { name: 'xz', offset: 0, signature: '\xfd7zXZ\0' },
  { name: 'bzip2', offset: 0, signature: 'BZh' },
  { name: 'lz4', offset: 0, signature: '\x04\x22\x4d\x18' },
  { name: '7-Zip', offset: 0, signature: '7z\xbc\xaf\x27\x1c' },
  { name: 'RAR', offset: 0, signature: 'Rar!\x1a\x07' },
  { name: 'tar', offset: 257, signature: 'ustar' },
]

/** Throws, with the reason, unless the file is a whole snapshot with objects that our API server has stored. */
export function checkSnapshotFile(file: string): void {
  // A foreign file may be huge, so it is refused before it is read.
  const head = readHead(file)
  const packed = PACKED_FORMATS.find(({ offset, signature }) => head.toString('latin1').startsWith(signature, offset))
  if (packed) throw new Error(`it is packed with ${packed.name}. Unpack it, and restore the snapshot that it contains`)
  checkBoltHead(head)

  const { versions } = readSnapshotFile(readFileSync(file))
  const objects = versions.filter(({ key }) => key.startsWith(OBJECT_PREFIX))
  if (objects.length === 0) throw new Error(`it has no objects of Kubernetes, whose keys begin with ${OBJECT_PREFIX}`)
  if (objects.some(({ kv }) => kv?.value.startsWith(PROTOBUF_PREFIX))) {
    throw new Error(
      "it is from a real Kubernetes, whose objects are stored as protobuf. The kit's API server stores JSON",
    )
  }
}

/** @param folder gets a folder for each member */
export async function writeMembers(
  file: string,
  members: readonly Member[],
  folder: string,
  nowMs = Date.now(),
): Promise<void> {
  const bumpTo = nowMs * REVISIONS_PER_MS
  const initialCluster = members.map(({ name, peerPort }) => `${name}=https://127.0.0.1:${peerPort}`).join(',')
  const initialClusterToken = randomUUID()
  for (const { name } of members) {
    const dataDirectory = join(folder, name)
    const cluster = createInitialCluster({ name, initialCluster, initialClusterToken })
    mkdirSync(dataDirectory, { mode: 0o700 })
    writeJsonFile(join(dataDirectory, 'cluster.json'), cluster)
    await beginWithSnapshot({ file, bumpTo, cluster, disk: systemDisk, dataDirectory, log: silentLog })
  }
}

function readHead(file: string): Buffer {
  const head = Buffer.alloc(BOLT_HEAD_BYTES)
  const descriptor = openSync(file, 'r')
  try {
    return head.subarray(0, readSync(descriptor, head))
  } finally {
    closeSync(descriptor)
  }
}
