/**
 * `import` and `reset` keep the work that they are not about. The real commands run in a fresh copy of the kit.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { afterAll, describe, expect, it } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { partsToWrite, readReleasedStubs } from '#course/migrate/released-stubs.ts'
import { hashKit } from '#course/runner/session/result-cache.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { unwrittenParts } from '#loading/stand-ins.ts'
import { createPristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'

const LAB = '01-etcd-raft'
const SRC = `labs/${LAB}/src`
const kit = readKitParts(repositoryRoot)
const { root, remove } = createPristineTree(kit, { labs: new Map() })
afterAll(remove)

const read = (path: string) => readFileSync(join(root, path), 'utf8')

describe('a folder with work', { timeout: 0 }, () => {
  it('keeps the written functions and their helpers when an older download is imported', async () => {
    const begun = [...readReleasedStubs(LAB, 'd796a670')].map(([path, text]) => [path, `${text}// mine\n`] as const)
    writeFiles(join(root, 'download', SRC), begun)
    expect((await runCommand(['import', join(root, 'download')], root)).exitCode).toBe(0)
    const files = readFiles(join(root, SRC))
    expect(partsToWrite(files).sort()).toEqual(partsToWrite(kit.stubs.get(LAB)!.files).sort())
    expect([...files.values()].join()).toContain('function relates')
    expect(files.get('mvcc/versions.ts')).toContain('// mine')
  })

  it('only counts the many files of a zip that lie outside src', async () => {
    const given = Array.from({ length: 30 }, (_, at) => [`labs/${LAB}/given/${at}.ts`, Buffer.from('// given')])
    const own = { [`${SRC}/helper.ts`]: Buffer.from('// mine'), [`${SRC}/binary.ts`]: Buffer.from('\0') }
    writeFileSync(join(root, 'labs.zip'), zipSync({ ...Object.fromEntries(given), ...own }))
    const { stdout } = await runCommand(['import', join(root, 'labs.zip')], root)
    expect(stdout.match(/Not taken: \S+/g)).toEqual([`Not taken: ${SRC}/binary.ts`, 'Not taken: 30'])
  })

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

  it('imports a file with bytes that are not UTF-8 as it is', async () => {
    const helper = Buffer.from('// Größe\nexport const size = 1\n', 'latin1')
    writeFiles(join(root, 'older', SRC), [['size.ts', helper]])
    await runCommand(['import', join(root, 'older')], root)
    expect(readFileSync(join(root, SRC, 'size.ts'))).toEqual(helper)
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
