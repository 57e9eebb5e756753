/**
 * Snapshots of the etcd of `--etcd-endpoints`, in `etcd-snapshots/<time>.db` of the cluster's folder. The kit cannot
 * restore that etcd, because it does not run it. The files are those of `etcdctl snapshot save`.
 */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { renameSync } from '#kit/system/files.mjs'
import type { ClusterDirectory } from './cluster-directory.ts'
import { nameOfTime, outdatedCopies } from './etcd-copies.ts'

/** Returns the path of the new file. */
export async function copyOutsideEtcd({ root }: ClusterDirectory, endpoints: readonly string[]): Promise<string> {
  const { createEtcdClient } = await import('#kit/etcd-api/client.ts')
  const etcd = createEtcdClient({ endpoints })
  const snapshot = await etcd.snapshot().finally(() => etcd.close())
  const folder = join(root, 'etcd-snapshots')
  const path = join(folder, `${nameOfTime(Date.now())}.db`)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  writeFileSync(join(folder, 'draft'), snapshot, { mode: 0o600 })
  renameSync(join(folder, 'draft'), path)
  const copies = readdirSync(folder).filter((name) => /^[\d-]+\.db$/.test(name))
  for (const name of outdatedCopies(copies.sort())) rmSync(join(folder, name))
  return path
}
