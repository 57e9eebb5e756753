/**
 * The certificates of the first release expire on 18 December 2027. Its clusters must still start after that day.
 *
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import { createKitFolder, type KitFolder } from '../testing/kit-folder.ts'

const DAY = '2028-02-01 10:00:00'

describeWith(['faketime'], 'a cluster of the first release', () => {
  let folder: KitFolder
  beforeAll(() => {
    folder = createKitFolder()
    mkdirSync(join(folder.path, '.cluster'))
    const archive = join(import.meta.dirname, 'cluster-data-7e68a58.tar.gz')
    execFileSync('tar', ['-xzf', archive, '-C', join(folder.path, '.cluster')])
  })
  afterAll(async () => {
    await folder.run(['cluster', 'down', '--name', 'released']).exitCode
    folder.remove()
  })

  it('starts although its certificates have expired', async () => {
    const flags = ['--name', 'released', '--runtime', 'fake', '--nodes', '1', '--etcd-members', '1', '--detach']
    const start = folder.runOn(DAY, ['up', ...flags])
    expect(await start.exitCode, start.output()).toBe(0)
  })
})
