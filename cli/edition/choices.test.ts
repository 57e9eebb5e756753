/** What `npm run edition` and `new` keep and refuse. No test here packs a whole edition. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { main } from '../edition.ts'
import { main as createWorkshop } from '../new.ts'
import { readGraded } from './autograder.ts'
import { describeChanges, readChoices } from './choices.ts'
import { chapterFiles } from './lesson-files.ts'
import { writeEdition } from './write-edition.ts'

const catalog = readCatalog()
const labs = (...numbers: number[]) => catalog.filter(({ number }) => numbers.includes(number))

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'choices-'))
  vi.spyOn(console, 'log').mockImplementation(() => {})
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true, force: true })
})

function writeLab3(withCheckpoints: boolean): void {
  const chapter = readChapters(root).find(({ step }) => step === '3.13')!
  const files = chapterFiles(root, chapter, withCheckpoints).set('labs/03-scheduler/lab.yaml', '')
  writeEdition(folder, files, new Map())
}

it.each([true, false])('reads the labs of an edition, and that it has checkpoints: %s', (withCheckpoints) => {
  writeLab3(withCheckpoints)
  writeFiles(folder, [['labs/03-scheduler/lessons/scheduler/mine.diff', '']])
  expect(readChoices(folder, catalog)).toEqual({ labs: labs(3), withCheckpoints, withRecipes: true })
})

it('names what a change removes, and how to keep it', () => {
  const before = { labs: labs(3), withCheckpoints: true, withRecipes: true }
  expect(describeChanges(before, before)).toEqual([])
  expect(describeChanges(before, { ...before, labs: labs(4), withCheckpoints: false })).toEqual([
    expect.stringContaining('now has lab 4'),
    expect.stringContaining('no longer has lab 3 (Scheduler)'),
    expect.stringContaining('--labs 3,4'),
    expect.stringContaining('no longer has checkpoints'),
  ])
})

it.each([
  [['--out', 'a', '--labs', '3', '--labs', '4'], '--labs is given twice'],
  [['--out', 'a', '--labs', '3', '4'], "Unexpected argument '4'"],
  [['--out', 'a', '--checkpoints', '--no-checkpoints'], 'Choose either'],
  [['--gradescope', 'a.zip', '--no-recipes'], '--no-recipes needs --out'],
  [['--out', 'a', '--gradescope', 'a/grader.zip'], 'must not lie in the edition'],
])('refuses %j', async (args, message) => {
  await expect(main(args)).rejects.toThrow(message)
})

it('makes no workshop of an edition, and no edition of a workshop', async () => {
  writeLab3(false)
  const before = readFiles(folder)
  await expect(createWorkshop([folder])).rejects.toThrow('would add the solutions')
  expect(readFiles(folder)).toEqual(before)
  writeFiles(folder, [['checker/judge/judge.ts', '']])
  await expect(main(['--out', folder])).rejects.toThrow('is a workshop')
})

it("keeps an autograder's labs, and overwrites no other file", { timeout: 0 }, async () => {
  const zip = join(folder, 'autograder.zip')
  const ofRelease16 = { 'labs.txt': Buffer.from('1,3'), run_autograder: Buffer.from('') }
  writeFileSync(zip, zipSync(ofRelease16))
  await main(['--gradescope', zip])
  expect(readGraded(zip)).toEqual(['1', '3'])

  const { 'written.txt': hash } = unzipSync(readFileSync(zip), { filter: ({ name }) => name === 'written.txt' })
  for (const own of [Buffer.from(zipSync({ ...ofRelease16, 'written.txt': hash! })), Buffer.from('My thesis')]) {
    writeFileSync(zip, own)
    await expect(main(['--gradescope', zip])).rejects.toThrow('Nothing was written')
    expect(readFileSync(zip)).toEqual(own)
  }
})
