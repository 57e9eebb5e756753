/** The downloads of a workshop, collected in one folder. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { receive } from './deliveries.ts'
import { readRoster } from './roster.ts'
import type { Course } from './students.ts'
import type { RecordFile } from './submitted-record.ts'
import { zipOf } from './zip-of.ts'

const labs = readCatalog()
/** That of a tutorial which records only the learner's name. */
const recordFile: RecordFile = { name: 'record.txt', read: (file) => ({ name: readFileSync(file, 'utf8') }) }
let place: string
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'downloads-'))
})
afterEach(() => rmSync(place, { recursive: true, force: true }))

/** @param names the name in each download's record, by the path of the download. Returns the files */
function collect(names: Readonly<Record<string, string>>): string[] {
  return Object.entries(names).map(([path, name]) => {
    const file = join(place, 'in', path)
    const code = { path: 'labs/03-scheduler/src/small-scheduler.ts', content: `// ${path}` }
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, zipOf([code, { path: `labs/${recordFile.name}`, content: name }]))
    return file
  })
}

/** The ids, with a question mark if the instructor is asked whose the submission is. */
async function students(course: Course = {}, paths = [join(place, 'in')]): Promise<string[]> {
  const deliveries = await receive(paths, {
    labs,
    recordFile,
    scratch: mkdtempSync(join(place, 'scratch-')),
    ...course,
  })
  return deliveries.map(({ student }) => `${student.id}${student.question ? '?' : ''}`).sort()
}

it.each([
  ['my-labs', 'my-labs (1)', 'my-labs (2)'],
  ['my-labs', 'my-labs(1)', 'my-labs(2)'],
  ['my-labs', 'my-labs-1', 'my-labs-2'],
  ['my-labs', 'my-labs 2', 'my-labs - Copy'],
  ['labs', 'labs (1)', 'labs (2)'],
  ['brain-and-muscle-main', 'brain-and-muscle-main (1)', 'brain-and-muscle-main (2)'],
])('takes %s, %s and %s for three people, and asks who they are', async (...names) => {
  collect(Object.fromEntries(names.map((name) => [`${name}.zip`, ''])))
  expect(await students()).toEqual(names.map((name) => `${name}?`).sort())
})

it('keeps them apart also if each is named on the command line, or if they lie in two archives', async () => {
  const files = collect({ 'my-labs.zip': '', 'my-labs (1).zip': '' })
  expect(await students({}, files)).toEqual(['my-labs (1)?', 'my-labs?'])
  const days = ['monday', 'tuesday'].map((day) => {
    collect({ [`${day}/my-labs.zip`]: '', [`${day}/my-labs (1).zip`]: '' })
    return join(place, 'in', day)
  })
  expect(new Set(await students({}, days)).size).toBe(4)
})

it('takes the name in the record, or else that of the file', async () => {
  collect({ 'my-labs.zip': 'Ann Lee', 'my-labs-Jürg-Maier.zip': 'Jürg Maier', 'my-labs-eve (1).zip': '' })
  expect(await students()).toEqual(['Ann Lee', 'Jürg Maier', 'eve'])
  writeFileSync(join(place, 'roster.csv'), 'ID,Name\n1,"Lee, Ann"\n2,"Maier, Jürg"\n')
  expect(await students({ roster: readRoster(join(place, 'roster.csv')) })).toEqual(['1', '2', 'my-labs-eve (1)?'])
})

it('asks if two downloads have the same name, and takes each answer for one file only', async () => {
  collect({ 'my-labs-Ann.zip': 'Ann', 'my-labs-ann (1).zip': 'ann', 'my-labs-Bob.zip': 'Bob' })
  expect(await students()).toEqual(['Bob', 'my-labs-Ann?', 'my-labs-ann (1)?'])
  expect(await students({ owners: { 'my-labs-Ann': ['lee'] } })).toEqual(['Bob', 'lee', 'my-labs-ann (1)?'])
  expect(await students({ owners: { 'my-labs-Ann': ['lee'], 'my-labs-ann (1)': ['lee'] } })).toEqual(['Bob', 'lee'])
})

it('puts the uploads of a named student together, unless their records name different people', async () => {
  collect({ 'ann/my-labs.zip': '', 'ann/my-labs (1).zip': '', 'bob.zip': 'Bob', 'bob (1).zip': '' })
  collect({ 'kim.zip': 'Kim Lee', 'kim (1).zip': 'Kim Ray' })
  expect(await students()).toEqual(['ann', 'bob', 'kim (1)?', 'kim?'])
})

it('takes all downloads for those of one student in an autograder', async () => {
  collect({ 'my-labs.zip': '', 'my-labs (1).zip': '' })
  expect(await students({ isOneStudent: true })).toEqual(['my-labs'])
})

it('never lets the name in a download replace the submission of that student', async () => {
  collect({ 'ann.zip': '', 'my-labs.zip': 'ann' })
  const [ann, ...others] = await receive([join(place, 'in')], {
    labs,
    recordFile,
    scratch: mkdtempSync(join(place, 'scratch-')),
  })
  expect(others).toEqual([])
  expect(ann).toMatchObject({
    source: expect.stringMatching(/ann\.zip$/),
    replaced: [expect.stringMatching(/my-labs/)],
  })
})
