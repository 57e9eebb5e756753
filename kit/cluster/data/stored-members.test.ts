import { execSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createInitialCluster } from '#etcd/given/server/cluster.ts'
import { describeError } from '#kit/contracts/log.ts'
import { writeJsonFile } from './cluster-directory.ts'
import { foundersOf, membersInFolder } from './stored-members.ts'

let data: string
beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'stored members-'))
})
afterEach(() => rmSync(data, { recursive: true }))

/** Writes what these members store at their first start in a cluster of this size. */
function found(size: number, ...names: string[]): void {
  const initialCluster = Array.from({ length: size }, (_, at) => `etcd-${at + 1}=https://127.0.0.1:${at + 1}`).join()
  for (const name of names) {
    mkdirSync(join(data, name))
    writeJsonFile(
      join(data, name, 'cluster.json'),
      createInitialCluster({ name, initialCluster, initialClusterToken: 'x' }),
    )
  }
}

const founders = async () => foundersOf(membersInFolder(data))

it('the data of any member says how many members there are', async () => {
  expect(await founders()).toBeUndefined()
  found(5, 'etcd-2')
  expect(await founders()).toHaveLength(5)
})

it.runIf(process.platform !== 'win32').each([
  ['etcd-1', 1],
  ['etcd-2 and etcd-3', 3],
])('the data of two etcd clusters is refused, with commands that continue with %s', async (kept, size) => {
  found(1, 'etcd-1')
  found(3, 'etcd-2', 'etcd-3')
  const message = String(await founders().catch(describeError))
  expect(message).toContain('2 different etcd clusters')
  execSync(new RegExp(`the data of ${kept}:((\n +mv .*)+)`).exec(message)![1]!)
  expect(await founders()).toHaveLength(size)
  expect(readdirSync(data)).toHaveLength(3)
})

it('members without a majority are not offered as a way out', async () => {
  found(3, 'etcd-1', 'etcd-2', 'etcd-3')
  found(5, 'etcd-4', 'etcd-5')
  await expect(founders()).rejects.toThrow('cannot continue with only etcd-4 and etcd-5')
})
