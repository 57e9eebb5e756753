/** What `npm run edition` and `new` keep and refuse. No test here packs a whole edition. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { unzipSync, zipSync } from 'fflate'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { EDITION_CHOICES, HANDED_OUT } from '#course/stubs/stub-tree.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { main } from '../edition.ts'
import { main as createWorkshop } from '../new.ts'
import { readGraded } from './autograder.ts'
import { describeChanges, readChoices, recordOf } from './choices.ts'
import { writeTeachersFolder } from './write-teachers-folder.ts'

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

const CHOICES = { labs: labs(3), withCheckpoints: true, withRecipes: false }

/** An edition with only these files besides the lab's list of steps. */
function writeLab3(files: Readonly<Record<string, string>> = { [EDITION_CHOICES]: recordOf(CHOICES) }): void {
  writeTeachersFolder(folder, new Map(Object.entries({ 'labs/03-scheduler/lab.yaml': '', ...files })), new Map())
}

it('reads the choices from the record, whatever files the teacher has added', () => {
  writeLab3()
  writeFiles(folder, [['labs/04-controllers/lab.yaml', '']])
  expect(readChoices(folder, catalog)).toEqual(CHOICES)
})

it('reads a record of the first format', () => {
  writeLab3({ [EDITION_CHOICES]: readFileSync(join(import.meta.dirname, 'choices-8bf6f2d6.fixture.json'), 'utf8') })
  expect(readChoices(folder, catalog)).toEqual({ labs: labs(1, 3), withCheckpoints: true, withRecipes: false })
})

it.each([true, false])('reads the choices of an edition of version 2.0 from its files: %s', (isChosen) => {
  const chapter = 'labs/03-scheduler/lessons/scheduler'
  const ofChoices: Record<string, string> = isChosen
    ? { [`${chapter}/01-bind.diff`]: '', 'labs/.without-recipes': '' }
    : {}
  writeLab3({ [`${chapter}/00-start.diff`]: '', ...ofChoices })
  writeFiles(folder, [[`${chapter}/mine.diff`, '']])
  expect(readChoices(folder, catalog)).toEqual({ labs: labs(3), withCheckpoints: isChosen, withRecipes: !isChosen })
})

it.each([
  [undefined, 'Name them all again'],
  ['', 'Name them all again'],
  ['null', 'Name them all again'],
  ['{"version":1,"labs":[],"checkpoints":true,"recipes":true}', 'Name them all again'],
  ['{"version":1,"labs":[3]}', 'Name them all again'],
  ['{"version":2}', 'A newer version'],
])('guesses nothing if the record is %j', async (record, message) => {
  writeLab3()
  if (record === undefined) rmSync(join(folder, EDITION_CHOICES))
  else writeFileSync(join(folder, EDITION_CHOICES), record)
  const before = readFiles(folder)
  await expect(main(['--out', folder, '--labs', '3'])).rejects.toThrow(message)
  expect(readFiles(folder)).toEqual(before)
})

it.each(['missing', 'damaged'])(
  "refuses an edition whose hashes are %s, to keep the teacher's changes",
  async (state) => {
    writeLab3({ 'kit/workshop/update/take-edition.ts': '', 'labs/03-scheduler/.stubs/queue.ts': '' })
    if (state === 'missing') rmSync(join(folder, HANDED_OUT))
    else writeFileSync(join(folder, HANDED_OUT), '<<<<<<< HEAD')
    const before = readFiles(folder)
    await expect(main(['--out', folder])).rejects.toThrow(`${HANDED_OUT} in ${folder} is missing or damaged`)
    expect(readFiles(folder)).toEqual(before)
  },
)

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
  writeLab3()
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
