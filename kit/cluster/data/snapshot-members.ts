/**
 * Turns a file of `etcdctl snapshot save` into the data folders of a cluster's members, as `etcdctl snapshot restore` does
 * for the real etcd.
 *
 * The members form a new etcd cluster with an id of its own, so no member with the earlier data can join them.
 */
import { randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInitialCluster } from '#etcd/given/server/cluster.ts'
import { beginWithSnapshot } from '#etcd/given/server/initial-snapshot.ts'
import { systemDisk } from '#etcd/given/wal/disk.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { readSnapshotFile } from '#kit/etcd-api/snapshot-file.ts'
import { writeJsonFile } from './cluster-directory.ts'

interface Member {
  readonly name: string
  readonly peerPort: number
}

const OBJECT_PREFIX = '/registry/'
/** Kubernetes' own API server begins a stored object with these bytes. Ours stores JSON. */
const PROTOBUF_PREFIX = 'k8s\0'

/** Throws, with the reason, unless the file is a whole snapshot with objects that our API server has stored. */
export function checkSnapshotFile(file: string): void {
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
export async function writeMembers(file: string, members: readonly Member[], folder: string): Promise<void> {
  const initialCluster = members.map(({ name, peerPort }) => `${name}=https://127.0.0.1:${peerPort}`).join(',')
  const initialClusterToken = randomUUID()
  for (const { name } of members) {
    const dataDirectory = join(folder, name)
    const cluster = createInitialCluster({ name, initialCluster, initialClusterToken })
    mkdirSync(dataDirectory, { mode: 0o700 })
    writeJsonFile(join(dataDirectory, 'cluster.json'), cluster)
    await beginWithSnapshot({ file, cluster, disk: systemDisk, dataDirectory, log: silentLog })
  }
}
