/** Without any option, a run loses no file, leaks no note and counts no late work as on time. The judge is a stand-in. */
import { existsSync, mkdtempSync, readFileSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { WRITTEN_FILES } from '#course/written-files.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { readTable } from '../../checker/intake/spreadsheet.ts'
import { processIsolation } from '../../checker/judge/sandbox/isolate.ts'
import { main } from '../checker.ts'
import { STAND_INS } from './classes/judge.fixture.ts'
import { SAMPLE_FOLDER, writeSampleClass } from './sample-class.ts'

// This machine has no sandbox, like every Mac.
vi.mock('../../checker/judge/sandbox/choose-isolation.ts', () => ({
  strongestIsolation: async () => processIsolation,
  whyNoSandbox: () => '',
}))

const FILE = 'labs/03-scheduler/src/queue.ts'
const RIGHT = '// right'
const ROSTER = 'id,name\n4711,Ann Lee\n4712,Bob Ray\n'
const WEEK = 'submissions: [week]\nsteps: 3.1\n'

let place: string
let printed: string
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'defaults-'))
  put({ [`week/4711/${FILE}`]: RIGHT, [`week/4712/${FILE}`]: RIGHT, 'class.csv': ROSTER })
  for (const stream of ['log', 'error'] as const) {
    vi.spyOn(console, stream).mockImplementation((text: string) => {
      printed += `${text}\n`
    })
  }
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(place, { recursive: true, force: true })
})

const at = (path: string) => join(place, path)
const read = (path: string) => readFileSync(at(path), 'utf8')
const put = (files: Record<string, string | Buffer>) => writeFiles(place, Object.entries(files))
const zip = (time: string, text = RIGHT) =>
  Buffer.from(zipSync({ [FILE]: Buffer.from(text) }, { mtime: new Date(time) }))
const points = () => Object.fromEntries(readTable(at('results/grades.csv')).rows.map(([id, , , each]) => [id, each]))

function run(...args: string[]): Promise<number> {
  printed = ''
  return main(args, STAND_INS)
}

function grade(assignment: string): Promise<number> {
  put({ 'week.yaml': assignment })
  return run(at('week.yaml'), '--trust')
}

describe('the folder of results', () => {
  it.each(['grades.csv', 'class.html', '4711.txt', '4711.json'])("never loses the teacher's own %s", async (name) => {
    put({ [`results/${name}`]: 'Mine' })
    await expect(grade(WEEK)).rejects.toThrow(name)
    expect([...readFiles(at('results'))]).toEqual([[name, 'Mine']])
  })

  it('never loses what the teacher has added to a table', async () => {
    await grade(WEEK)
    put({ 'results/grades.csv': `${read('results/grades.csv')}Mine` })
    await expect(grade(WEEK)).rejects.toThrow('grades.csv')
  })

  it.each([true, false])('keeps no outdated gradebook or report, with a list of files: %s', async (hasList) => {
    await grade(`${WEEK}gradebook: class.csv`)
    if (!hasList) rmSync(at(`results/${WRITTEN_FILES}`))
    put({ 'results/notes.txt': 'Mine' })
    await grade(`${WEEK}owners: { "4712": [] }`)
    const names = ['gradebook.csv', '4712.html', '4711.html', 'notes.txt']
    expect(names.filter((name) => existsSync(at(`results/${name}`)))).toEqual(['4711.html', 'notes.txt'])
  })

  it("keeps the teacher's own tables in a folder of 1.6", async () => {
    await grade(WEEK)
    rmSync(at(`results/${WRITTEN_FILES}`))
    put({ 'results/gradebook.csv': 'Mine' })
    utimesSync(at('results/results.json'), 1, 1)
    await expect(grade(WEEK)).rejects.toThrow(': grades.csv.')
    rmSync(at('results/grades.csv'))
    await grade(WEEK)
    expect(read('results/gradebook.csv')).toBe('Mine')
  })

  it('keeps a gradebook that the run reads as its roster', async () => {
    await grade(`${WEEK}gradebook: class.csv`)
    await grade(`${WEEK}roster: results/gradebook.csv`)
    expect(read('results/gradebook.csv')).toContain('Ann Lee')
  })

  it('has no escape code in a table', async () => {
    put({ [`week/eve\u001b[32m/${FILE}`]: RIGHT })
    await grade(WEEK)
    expect(Object.keys(points())).toContain('eve')
  })
})

describe('the command line', () => {
  it.each([
    [['--out', 'a', '--out', 'b'], '--out is given twice'],
    [['--out', ''], '--out is empty'],
    [['--workers', '3'], '--workers needs --on-cluster'],
    [['--format', 'gradescope'], 'prints one submission, but there are several'],
  ])('is refused with %j', async (args, message) => {
    await expect(run(at('week'), ...args)).rejects.toThrow(message)
  })

  it("needs --trust for one mailed submission, but not for the kit's own labs, the sample or an autograder", async () => {
    const one = [at('week/4711'), '--step', '3.1']
    await expect(run(...one)).rejects.toThrow('add --trust')
    expect(await run(...one, '--format', 'gradescope')).toBe(0)
    expect(await run(repositoryRoot, '--step', '3.1')).toBe(0)
    writeSampleClass(repositoryRoot, place)
    expect(await run(at(`${SAMPLE_FOLDER}/week-1.yaml`))).toBe(0)
    put({ [`${SAMPLE_FOLDER}/week-1/Hugo Sand/${FILE}`]: RIGHT })
    await expect(run(at(`${SAMPLE_FOLDER}/week-1.yaml`))).rejects.toThrow('add --trust')
  })
})

describe('decisions', () => {
  it('show a note only to the teacher', async () => {
    await grade(`${WEEK}students: { "4711": { note: May have copied, to_student: Well done } }`)
    for (const name of ['4711.html', '4711.txt']) {
      expect(read(`results/${name}`)).toContain('Well done')
      expect(read(`results/${name}`)).not.toContain('copied')
    }
    expect(read('results/class.html')).toContain('May have copied')
    await run(at('week.yaml'), '--only', '4711', '--format', 'gradescope')
    expect(printed).toContain('Well done')
    expect(printed).not.toContain('copied')
  })

  it('are refused with a decimal comma, or in an unknown encoding', async () => {
    await expect(grade(`${WEEK}weights: { "3.1": 1,5 }`)).rejects.toThrow('decimal comma')
    put({ 'week.yaml': Buffer.from(`${WEEK}owners: { Jürg: "4711" }`, 'latin1') })
    await expect(run(at('week.yaml'))).rejects.toThrow(/week\.yaml has an unknown encoding: line 3 .* Save it as UTF-8/)
  })
})

it('holds back uploads without a time of submission, and asks once for the class', async () => {
  const file =
    'submissions: [zips]\nsteps: 3.1\nroster: class.csv\ndue: 2026-03-01T23:59\nlate: { percent_per_day: 10 }\n'
  put({ 'zips/4711.zip': zip('2026-02-27T10:00'), [`zips/4712/${FILE}`]: RIGHT })
  await grade(file)
  expect(points()).toEqual({ 4711: '', 4712: '' })
  expect(printed.match(/collected_at_deadline: true/g)).toHaveLength(1)
  await grade(`${file}collected_at_deadline: true\nstudents: { "4712": { late_days: 1 } }`)
  expect(points()).toEqual({ 4711: '10', 4712: '9' })
})

it('refuses a gradebook of Brightspace by name', async () => {
  put({ 'grades.csv': 'OrgDefinedId,Username,Week 1 Points Grade,End-of-Line Indicator\n#4711,#ann.lee,,#\n' })
  await expect(grade(`${WEEK}gradebook: grades.csv`)).rejects.toThrow(/Brightspace.*roster/s)
})

it("takes the folders of two labs for one upload in an autograder's format", async () => {
  put({ 'upload/lab1-src/raft/commit.ts': RIGHT, 'upload/lab3-src/queue.ts': RIGHT })
  expect(await run(at('upload'), '--step', '3.1', '--format', 'gradescope')).toBe(0)
  expect(printed).toMatch(/"score": ?10\b/)
})

describe("a roster of the teacher's own", () => {
  it.each([
    ['a seat', 'id,name,seat\n4711,Ann Lee,Seat 12\n4712,Bob Ray,Seat 3'],
    ['a section', 'Student ID,name,section\n4711,Ann Lee,Section 1\n4712,Bob Ray,Section 2\n4713,Gita Rao,Section 1'],
    ['the seat in front', 'seat,Student ID,name\nSeat 12,4711,Ann Lee\nSeat 3,4712,Bob Ray'],
    ['a title of two cells', `Course,Kubernetes\n${ROSTER}`],
    ['the column Student Name', ROSTER.replace('name', 'Student Name')],
  ])('gives the ids and names, with %s', async (_, roster) => {
    put({ 'class.csv': roster })
    await grade(`${WEEK}roster: class.csv`)
    expect(read('results/grades.csv')).toMatch(/^4711,Ann Lee,graded,10,[\s\S]*^4712,Bob Ray,graded,10,/m)
  })

  it('does not fill the terminal with thousands of names', async () => {
    put({ 'class.csv': ROSTER + Array.from({ length: 500 }, (_, id) => `${id},Student No${id}\n`).join('') })
    await grade(`${WEEK}roster: class.csv`)
    expect(printed).toContain('Student No19; and 480 more, which class.html lists')
    expect(read('results/class.html')).toContain('Student No499')
  })
})

it('asks before a stored grade falls because the tests of its step have become stricter', async () => {
  await grade(`${WEEK}gradebook: class.csv`)
  const failingCode = new Map([['03-scheduler', new Map([['queue.ts', '// wrong']])]])
  const stricter: typeof STAND_INS = {
    ...STAND_INS,
    kit: 'with a stricter test',
    judgeSubmission: (_, ...rest) => STAND_INS.judgeSubmission({ labs: failingCode }, ...rest),
  }
  await main([at('week.yaml'), '--trust'], stricter)
  expect(points()).toEqual({ 4711: '', 4712: '' })
  expect(read('results/gradebook.csv')).not.toMatch(/,0$/m)
  expect(printed).toContain('The same code gets fewer points with this version of the kit')

  put({ 'week.yaml': `${read('week.yaml')}\n${/accept: .*/.exec(printed)![0]}` })
  await main([at('week.yaml'), '--trust'], stricter)
  expect(points()).toEqual({ 4711: '0', 4712: '0' })
})

it('takes no garbled name from student.txt', async () => {
  put({ [`my-labs/${FILE}`]: RIGHT, 'my-labs/student.txt': Buffer.from('Jürg Maier', 'latin1') })
  await grade('submissions: [my-labs]\nsteps: 3.1')
  expect(read('results/grades.csv')).not.toContain('Maier')
})

it("names a class's only student after their own folder", async () => {
  rmSync(at('week/4712'), { recursive: true })
  await grade(WEEK)
  expect(points()).toEqual({ 4711: '10' })
})

it.skipIf(process.platform === 'win32')('says that the folders of a zip are nested too deeply', async () => {
  put({ 'week/4713.zip': Buffer.from(zipSync({ [`${'a/'.repeat(3000)}queue.ts`]: Buffer.from(RIGHT) })) })
  await grade(WEEK)
  expect(printed).toContain('is nested too deeply')
  expect(printed).not.toContain('ENAMETOOLONG')
})
