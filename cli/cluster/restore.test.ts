/** @module-tag own-process */
import { chownSync, existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { isAccepted, recordAccepted } from '#cluster/data/accepted-code.ts'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { copyEtcdData } from '#cluster/data/etcd-copies.ts'
import { describeWayBack, readWayBack, recordWayBack } from '#cluster/data/way-back.ts'
import { claimDirectory } from '#cluster/small/small-cluster.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { restore } from './restore.ts'

/** A stopped cluster "default", on whose data the learner's lab 2 has run. */
function damagedCluster() {
  const base = mkdtempSync(join(tmpdir(), 'restore-'))
  vi.spyOn(process, 'cwd').mockReturnValue(base)
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  onTestFinished(() => {
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
    rmSync(base, { recursive: true })
  })
  const directory = clusterDirectory('default')
  createDirectories(directory)
  writeFiles(directory.data, [['etcd-1/wal', 'clean']])
  recordWayBack(directory, { labs: [2], copy: copyEtcdData(directory.data), inVolume: false, isLatestRun: true })
  writeFiles(directory.data, [['etcd-1/wal', 'damaged']])
  return {
    directory,
    data: () => readFileSync(join(directory.data, 'etcd-1/wal'), 'utf8'),
    output: () => log.mock.calls.join('\n'),
  }
}

it('needs a name if there is a small cluster, and then names even the default one in its advice', async () => {
  const { directory, data, output } = damagedCluster()
  claimDirectory(clusterDirectory('small'), true)
  await expect(restore({ name: 'default', isNamed: false }, '')).rejects.toThrow(/--name default\n.*--name small$/)
  expect(data()).toBe('damaged')
  expect(describeWayBack(readWayBack(directory)!, 'default', 'If so')).toMatch(/restore \S+ --name default$/)

  await restore({ name: 'default', isNamed: true }, '')
  expect(data()).toBe('clean')
  expect(output()).toContain('-set-aside --name default')
})

it.runIf(process.getuid?.() === 0)('gives the restored files to the user behind sudo', async () => {
  const { directory } = damagedCluster()
  const nobody = 65_534
  chownSync(dirname(dirname(directory.root)), nobody, nobody)
  for (const name of ['SUDO_UID', 'SUDO_GID']) vi.stubEnv(name, String(nobody))
  await restore({ name: 'default', isNamed: false }, '')
  expect(statSync(join(directory.data, 'etcd-1/wal')).uid).toBe(nobody)
})

it('says to restart the programs that watch the cluster, because a copy has the revisions of its time', async () => {
  const { output } = damagedCluster()
  await restore({ name: 'default', isNamed: false }, '')
  expect(output()).toContain('Restart all programs that watch this cluster')
})

it('looks for a file in the folder in which the command was typed', async () => {
  const { directory } = damagedCluster()
  const restoreFile = () => restore({ name: 'default', isNamed: false }, 'backup.db')
  writeFiles(directory.logs, [['backup.db', '']])
  await expect(restoreFile()).rejects.toThrow('There is no file or copy "backup.db"')
  vi.stubEnv('INIT_CWD', directory.logs)
  await expect(restoreFile()).rejects.toThrow('has not been started yet')
})

it('removes the drafts of restores that were killed', async () => {
  const { directory } = damagedCluster()
  const drafts = ['restore-draft', 'restore-a1B2c3']
  for (const draft of drafts) writeFiles(directory.root, [[`${draft}/etcd-1/snap`, 'Secrets']])
  await restore({ name: 'default', isNamed: false }, '')
  expect(drafts.filter((draft) => existsSync(join(directory.root, draft)))).toEqual([])
})

it('does not call data clean that it had set aside', async () => {
  const { directory, data, output } = damagedCluster()
  await restore({ name: 'default', isNamed: false }, '')
  expect(readWayBack(directory)?.isLatestRun).toBe(false)

  await restore({ name: 'default', isNamed: false }, /\S+-set-aside/.exec(output())![0])
  expect(data()).toBe('damaged')
  expect(output()).toContain('so it may be damaged')
  // So the next start makes no copy of it.
  expect(readWayBack(directory)?.isLatestRun).toBe(true)
})

it('makes the next start test the code that the cluster had accepted', async () => {
  const { directory } = damagedCluster()
  const file = 'labs/02-apiserver/src/deletion.ts'
  const texts = new Map([[file, 'a draft']])
  recordAccepted(directory, 2, texts)
  expect(isAccepted(directory, 2, new Map([...texts, ['labs/03-scheduler/src/queue.ts', '']]))).toBe(true)
  expect(isAccepted(directory, 2, new Map([[file, 'another draft']]))).toBe(false)
  await restore({ name: 'default', isNamed: false }, '')
  expect(isAccepted(directory, 2, texts)).toBe(false)
})

it('is advised with a name also while there is no other cluster, because one may come', () => {
  const { directory } = damagedCluster()
  expect(describeWayBack(readWayBack(directory)!, 'default', 'If so')).toMatch(/restore \S+ --name default$/)
})
