/**
 * `npm run reset` keeps the work that it is not about. The real command runs in a fresh copy of the kit.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { hashKit } from '#course/runner/session/result-cache.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { unwrittenParts } from '#loading/stand-ins.ts'
import { createPristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'

const LAB = '01-etcd-raft'
const SRC = `labs/${LAB}/src`
const kit = readKitParts(repositoryRoot)
const { root, remove } = createPristineTree(kit, { labs: new Map() })
afterAll(remove)

const read = (path: string) => readFileSync(join(root, path), 'utf8')

describe('a folder with work', { timeout: 0 }, () => {
  it('resets one step and its hints, and keeps another step in the same file', async () => {
    const file = `${SRC}/mvcc/versions.ts`
    const solved = read(`solutions/${LAB}/mvcc/versions.ts`)
    writeFiles(root, [
      [file, solved],
      ['.lab/hints.json', '{ "1.6 versionAt": "plan", "1.7 compactVersions": "plan" }'],
    ])
    const { stdout } = await runCommand(['reset', '1.7'], root)
    expect(unwrittenParts(read(file))).toEqual([{ step: '1.7', symbol: 'compactVersions' }])
    expect(read(file)).toContain('import { NotImplemented }')
    expect(JSON.parse(read('.lab/hints.json'))).toEqual({ '1.6 versionAt': 'plan' })
    expect(read(`${/\.lab\/backups\/\S+/.exec(stdout)![0]}mvcc/versions.ts`)).toBe(solved)
  })

  it('keeps the bytes that are not UTF-8 in the code of another step', async () => {
    const file = `${SRC}/mvcc/versions.ts`
    const comment = Buffer.from('// Größe\n', 'latin1')
    writeFiles(root, [[file, Buffer.concat([comment, Buffer.from(read(`solutions/${LAB}/mvcc/versions.ts`))])]])
    await runCommand(['reset', '1.7'], root)
    expect(unwrittenParts(read(file))).toHaveLength(1)
    expect(readFileSync(join(root, file)).includes(comment)).toBe(true)
  })

  it('resets nothing if more than one thing is named', async () => {
    for (const words of [
      ['3', '3'],
      ['3.3', 'fitsResources'],
    ]) {
      const { exitCode, stderr } = await runCommand(['reset', ...words], root)
      expect([exitCode, stderr]).toEqual([2, expect.stringContaining('Nothing was reset')])
    }
  })

  it('keeps an exported helper when its step is reset, because other steps may use it', async () => {
    const file = 'labs/03-scheduler/src/cache.ts'
    const parts = unwrittenParts(read(file))
    writeFiles(root, [[file, `${read('solutions/03-scheduler/cache.ts')}export function myHelper() {}\n`]])
    await runCommand(['reset', '3.2'], root)
    expect(unwrittenParts(read(file))).toEqual(parts)
    expect(read(file)).toContain('export function myHelper')
  })

  it.each([`labs/${LAB}/lab.yaml`, `labs/${LAB}/tests/small/world.ts`, 'checker/judge/judge.ts'])(
    'is graded again after a change of %s',
    (path) => {
      const before = hashKit(root)
      appendFileSync(join(root, path), '\n')
      expect(hashKit(root)).not.toBe(before)
    },
  )
})
