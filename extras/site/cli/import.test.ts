/**
 * `npm run import` keeps the work that it is not about. The real command runs in a fresh copy of the kit.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { zipSync } from 'fflate'
import { afterAll, describe, expect, it } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { partsToWrite, readReleasedStubs } from '#course/migrate/released-stubs.ts'
import { hashOfCode, printNotes } from '#course/passes/pass-note.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { lessonRecordOf, RECORD_FILE, recordText } from '#lessons/engine/record.ts'
import { createPristineTree, readKitParts } from '../../../checker/judge/pristine-tree.ts'
import { readChapterFiles } from '../lessons/chapter-files.ts'

const LAB = '01-etcd-raft'
const SRC = `labs/${LAB}/src`
const kit = readKitParts(repositoryRoot)
const { root, remove } = createPristineTree(kit, { labs: new Map() })
afterAll(remove)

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

  it("keeps a component that has passed its step when an early lesson's file is imported", async () => {
    const { file, lessonIds, step } = readChapterFiles(repositoryRoot).find(({ step }) => step === '3.13')!
    const note = printNotes([{ step, files: { [basename(file)]: hashOfCode('// finished') } }])
    writeFiles(root, [
      [file, '// finished'],
      [join(dirname(file), 'passed-mine.txt'), note],
    ])
    const record = recordText({ [lessonIds[0]!]: lessonRecordOf({ passed: true }) }, '')
    writeFiles(join(root, 'early'), [
      [file, '// lesson 1'],
      [RECORD_FILE, record],
    ])
    const { stdout } = await runCommand(['import', join(root, 'early')], root)
    expect(stdout).toContain('because it is further on in its chapter')
    expect(readFileSync(join(root, file), 'utf8')).toBe('// finished')
  })

  it('only counts the many files of a zip that lie outside src', async () => {
    const given = Array.from({ length: 30 }, (_, at) => [`labs/${LAB}/given/${at}.ts`, Buffer.from('// given')])
    const own = { [`${SRC}/helper.ts`]: Buffer.from('// mine'), [`${SRC}/binary.ts`]: Buffer.from('\0') }
    writeFileSync(join(root, 'labs.zip'), zipSync({ ...Object.fromEntries(given), ...own }))
    const { stdout } = await runCommand(['import', join(root, 'labs.zip')], root)
    expect(stdout.match(/Not taken: \S+/g)).toEqual([`Not taken: ${SRC}/binary.ts`, 'Not taken: 30'])
  })

  it('imports a file with bytes that are not UTF-8 as it is', async () => {
    const helper = Buffer.from('// Größe\nexport const size = 1\n', 'latin1')
    writeFiles(join(root, 'older', SRC), [['size.ts', helper]])
    await runCommand(['import', join(root, 'older')], root)
    expect(readFileSync(join(root, SRC, 'size.ts'))).toEqual(helper)
  })
})
