/**
 * The teacher's side of a term: an assignment's file, later runs, and mistakes in the teacher's own files.
 *
 * @module-tag slow
 */

import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { commandLine } from '#kit/system/processes.ts'
import { inTime } from '#testing/eventually.ts'
import { readTable } from '../../../checker/intake/spreadsheet.ts'
import { main } from '../../checker.ts'
import { IGNORED_FOR_GRADING } from '../../edition/texts.ts'
import { STAND_INS } from './judge.fixture.ts'
import { PEOPLE, type Platform, STEPS } from './story.fixture.ts'
import { downloadOf, type Files, gradebookOf, pack, timeOf } from './uploads.fixture.ts'

// These take most of a run's time, and decide nothing about these grades.
vi.mock('../../../checker/intake/deep-files.ts', () => ({
  setAsideDeepFiles: (deliveries: unknown) => deliveries,
}))
vi.mock('../../../checker/report/copies/find-copies.ts', () => ({ findCopies: () => [], authorsOf: () => [] }))
vi.mock('../../launch/add-ons.ts', () => ({ loadAddOns: async () => [] }))

const home = process.cwd()
let place: string
let printed = ''
let standIns: typeof STAND_INS
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'second-run-'))
  process.chdir(place)
  standIns = STAND_INS
  put('export.csv', gradebookOf('Canvas', [], '100'))
  for (const stream of ['log', 'error'] as const) {
    vi.spyOn(console, stream).mockImplementation((text: string) => {
      printed += `${text}\n`
    })
  }
})
afterEach(() => {
  vi.restoreAllMocks()
  process.chdir(home)
  rmSync(place, { recursive: true, force: true })
})

const SRC = 'labs/03-scheduler/src/'
const codeOf = (step: keyof typeof STEPS) => Object.fromEntries(STEPS[step].files.map((path) => [path, '// right']))
const RIGHT = { ...codeOf('3.3'), ...codeOf('3.4') }
const WRONG = { ...RIGHT, 'filters/ports.ts': '// wrong' }
const LATE = 'late: { percent_per_day: 10 }'
const FILE = 'submissions:\n  - all.zip\nsteps: 3.3, 3.4\ngradebook: export.csv\ncolumn: Grade 0\n'
const FLAGS = '--step 3.3,3.4 --out results --roster export.csv'

const labs = (files: Files, day = 1, folder = SRC) => pack(files, folder, timeOf(day, 10))
const read = (path: string) => readFileSync(path, 'utf8')
const add = (line: string, file = 'week.yaml') => put(file, `${existsSync(file) ? read(file) : ''}\n${line}\n`)
const download = (entries: Files) => put('all.zip', pack(entries, '', timeOf(20, 10)))
const annAndBob = (files: Files, day: number) =>
  download({ [`leeann_101_${day}_labs.zip`]: labs(files, day), [`raybob_102_${day}_labs.zip`]: labs(files, day) })

function put(path: string, content: string | Buffer): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
}

/** Returns the points by id, with `?` for a grade that is held back. */
async function run(command = 'week.yaml', results = 'results'): Promise<Record<string, string>> {
  printed = ''
  await main([...command.split(' '), '--trust'], standIns)
  const { rows } = readTable(join(results, 'grades.csv'))
  return Object.fromEntries(rows.map(([id, , , points]) => [id, points || '?']))
}

function answer(label: string): string {
  const lines = printed.split('\n')
  const at = lines.findIndex((line) => line.includes(label))
  expect(at, printed).toBeGreaterThan(0)
  return lines[at + 1]!.trim()
}

function restoreResults(release: string): void {
  const folder = JSON.parse(readFileSync(new URL(`./results-${release}.fixture.json`, import.meta.url), 'utf8'))
  for (const [name, content] of Object.entries(folder)) {
    put(`results/${name}`, JSON.stringify(content).replaceAll('/course', process.cwd()))
  }
  standIns = { ...STAND_INS, kit: 'new' }
}

const exportCells = (cells: Record<string, string>) =>
  put(
    'export.csv',
    gradebookOf('Canvas', [], '100', (id) => cells[id] ?? ''),
  )
const writtenCells = () =>
  readTable('results/gradebook.csv')
    .rows.slice(1, 3)
    .map((cells) => cells[5])
const questions = () => printed.match(/^ +\? .*/gm) ?? []

describe("an assignment's file", () => {
  it('is printed by a first run, and works from any folder', async () => {
    annAndBob(WRONG, 1)
    put('results/overrides.yaml', 'weights: { "3.4": 2 }')
    const first = await run(`all.zip ${FLAGS} --feedback`)
    put('week.yaml', printed.split('is the whole command:')[1]!)
    process.chdir('results')
    expect([first, await run('../week.yaml', '.')]).toEqual(Array(2).fill({ 101: '10', 102: '10' }))
    expect(printed).toMatch(/Submissions: \.\.\/all\.zip\n.*Steps: 3\.3, 3\.4\n.*Decisions: \.\.\/week\.yaml/)
    expect(printed).toContain('Reports to upload (2)')
    expect(read('101.txt')).toContain('Upload: leeann_101_1_labs.zip')
  })

  it.each([
    ['week.yaml', `${FILE}rooster: export.csv`, 'has no field "rooster"'],
    ['week.yaml', FILE.replace('all.zip', 'al.zip'), 'submissions names al.zip, but there is no such file'],
    ['week.yaml --column Other', FILE, '--column contradicts week.yaml, which says "column: Grade 0"'],
    ['week.yaml --step 3.1', FILE, '3.1 is not among the steps of week.yaml'],
    ['week.yaml export.csv', FILE, 'Add export.csv under "submissions" there'],
    ['week.yaml', LATE, 'week.yaml names no submissions'],
    ['weak.yaml', FILE, 'There is no file weak.yaml'],
    ['week.yaml ./week.yaml', FILE, 'are two assignments'],
    ['week.yaml', `${FILE}due: 2026-02-30`, 'is not in the calendar'],
    ['week.yaml', `${FILE}due: Monday, 1 March 2026, 23:59`, 'is not in the calendar'],
    ['week.yaml', `${FILE}due: Sunday, 1 March 2026, 23:59 AoE`, 'belongs under time_zone'],
    ['week.yaml', `${FILE}late: { percent_per_day: -10 }`, 'must be 0 or more'],
    ['week.yaml', 'submissions: "C:\\Users\\all.zip"', 'line 1: a backslash'],
    ['week.yaml', 'submissions: [all.zip]\n  - 102.zip', 'Replace the line with "submissions: [102.zip]"'],
  ])('refuses "%s" with the cause, before anything is written', async (command, file, cause) => {
    annAndBob(RIGHT, 1)
    put('week.yaml', file)
    await expect(run(command)).rejects.toThrow(cause)
    expect(existsSync('results')).toBe(false)
  })

  it('judges again what the options choose, keeps all grades, and writes nothing with a seed', async () => {
    download({ 'leeann_101_1_labs.zip': labs(RIGHT), 'raybob_102_2_labs.zip': labs(WRONG) })
    put('week.yaml', FILE)
    await run()
    const judge = vi.fn(STAND_INS.judgeSubmission)
    standIns = { ...STAND_INS, judgeSubmission: judge }
    expect(await run('week.yaml --only 102 --step 3.4')).toEqual({ 101: '15', 102: '5' })
    expect(judge.mock.calls.map(([, [lab]]) => lab!.steps.map(({ id }) => id))).toEqual([['3.4']])

    const folder = () => readdirSync('results').map((name) => read(join('results', name)))
    const before = folder()
    await run('week.yaml --only 102 --step 3.3 --seed 7')
    expect([folder(), printed]).toEqual([before, expect.stringContaining('0 of 10')])
  })
})

describe('a grade that was written', () => {
  it('is held back without a mailed correction, each time that it is missing', async () => {
    annAndBob(WRONG, 1)
    put('102.zip', labs({ 'filters/ports.ts': '// right' }, 2))
    expect(await run(`all.zip 102.zip ${FLAGS}`)).toEqual({ 101: '5', 102: '15' })
    for (const _ of [1, 2]) expect(await run(`all.zip ${FLAGS}`)).toEqual({ 101: '5', 102: '?' })
    expect(printed).toContain('Step 3.3 had 10 points, and now has 0: 102.zip was graded before, and is missing now')
    add(answer('To accept the change'), 'results/overrides.yaml')
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 101: '5', 102: '5' })
    await run(`all.zip 102.zip ${FLAGS}`)
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 101: '5', 102: '?' })
  })

  it('offers the line of a missing correction, and still counts the upload that it corrects', async () => {
    download({ 'Ann Lee.zip': labs(WRONG), 'Bob Ray.zip': labs(WRONG) })
    put('mail/102.zip', labs(RIGHT, 2))
    put('week.yaml', FILE.replace('all.zip', 'all.zip\n  - mail/102.zip'))
    expect(await run()).toEqual({ 101: '5', 102: '15' })
    expect(printed + read('results/102.txt')).not.toContain('does not count')
    put('week.yaml', FILE)
    await run()
    await run()
    const line = answer('To grade it again')
    for (const paths of ['\n  - all.zip', ' [all.zip]', ' all.zip']) {
      put('week.yaml', `${FILE.replace(/\s+- all\.zip/, paths)}${line}\n`)
      expect(await run()).toEqual({ 101: '5', 102: '15' })
    }
  })

  it.each([
    ['with a roster', FILE, FILE],
    ['without a roster', FILE.split('gradebook')[0]!, FILE.split('gradebook')[0]!],
    ['with an added step', FILE.replace('3.3, 3.4', '3.3'), FILE],
  ])('is asked about until an answer if the whole upload is missing, %s', async (_, first, second) => {
    annAndBob(RIGHT, 1)
    put('week.yaml', first)
    await run()
    download({ 'leeann_101_1_labs.zip': labs(RIGHT) })
    put('week.yaml', second)
    for (const _ of [1, 2]) expect(await run()).toEqual({ 101: '15' })
    expect(read('results/class.html')).toMatch(/Questions to you.*upload is missing now.*\(102\)/s)
    add(answer('To accept the change'))
    await run()
    expect(printed).not.toContain('is missing')
  })

  it('is not missed if an edited line takes the upload away', async () => {
    annAndBob(RIGHT, 1)
    put('week.yaml', `${FILE}groups: [["101", "103"]]`)
    await run()
    put('week.yaml', `${FILE}owners: { "102": [] }`)
    for (const _ of [1, 2]) expect([await run(), printed.includes('is missing')]).toEqual([{ 101: '15' }, false])
  })

  it('is held back if a second correction is saved over the first', async () => {
    annAndBob(WRONG, 1)
    put('102.zip', labs({ 'filters/ports.ts': '// right' }, 2))
    await run(`all.zip 102.zip ${FLAGS}`)
    put('102.zip', labs({ 'tolerations.ts': '// right again' }, 3))
    expect(await run(`all.zip 102.zip ${FLAGS}`)).toEqual({ 101: '5', 102: '?' })
  })

  it.each([
    ['Ann Lee.zip', { 'Ann Lee': '?' }],
    ['leeann_101_1_labs.zip', { 101: '15' }],
  ])('needs the roster again only if the id depends on it: %s', async (name, points) => {
    put(`all/${name}`, labs(RIGHT))
    put('all/raybob_102_1_labs.zip', labs(RIGHT))
    await run(`all ${FLAGS}`)
    expect(await run('all --step 3.3,3.4 --out results')).toMatchObject(points)
  })

  it('counts also if a run with only one step has written it', async () => {
    annAndBob(WRONG, 1)
    put('102.zip', labs({ 'filters/ports.ts': '// right' }, 2))
    await run(`all.zip ${FLAGS}`)
    await run(`all.zip 102.zip ${FLAGS.replace('3.3,3.4', '3.3')} --only 102`)
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 101: '5', 102: '?' })
  })

  it('is not compared with the next week, which shares a step that was graded again', async () => {
    annAndBob(RIGHT, 1)
    await run(`all.zip ${FLAGS}`)
    await run(`all.zip ${FLAGS.replace('3.3,3.4', '3.4')}`)
    annAndBob(codeOf('3.1'), 8)
    expect(await run(`all.zip ${FLAGS.replace('3.3,3.4', '3.1,3.4')}`)).toEqual({ 101: '10', 102: '10' })
  })

  it('falls with newer code, but not because a newer upload lacks a step', async () => {
    put('week.yaml', FILE)
    annAndBob(RIGHT, 1)
    await run()
    download({ 'leeann_101_2_labs.zip': labs(codeOf('3.3'), 2), 'raybob_102_2_labs.zip': labs(WRONG, 2) })
    expect(await run()).toEqual({ 101: '?', 102: '5' })
    add(answer('To keep the earlier grade'))
    expect(await run()).toEqual({ 101: '15', 102: '5' })
  })

  it.each([
    { cause: 'The upload is older', change: () => annAndBob(WRONG, 1) },
    {
      cause: 'this version of the kit',
      change: () => {
        const judgeSubmission: typeof STAND_INS.judgeSubmission = (submission, ...rest) => {
          const code = new Map(Object.entries(WRONG))
          return STAND_INS.judgeSubmission(
            { labs: new Map([...submission.labs.keys()].map((lab) => [lab, code])) },
            ...rest,
          )
        }
        standIns = { ...STAND_INS, kit: 'new', judgeSubmission }
      },
    },
  ])('needs one answer for the class: $cause', async ({ cause, change }) => {
    put('week.yaml', FILE)
    annAndBob(RIGHT, 2)
    await run()
    change()
    expect(await run()).toEqual({ 101: '?', 102: '?' })
    expect([printed.split(cause).length, read('results/class.html').split(cause).length]).toEqual([2, 2])
    add(answer('To accept the change'))
    expect(await run()).toEqual({ 101: '5', 102: '5' })
  })

  it('follows an edited file, but asks about a lost file even if grades would rise', async () => {
    annAndBob(RIGHT, 1)
    put('week.yaml', 'students: { "101": { extra: -1 } }\nweights: { "3.4": 2 }')
    await run(`all.zip ${FLAGS} --overrides week.yaml`)
    put('week.yaml', 'students: { "101": { extra: -1 } }')
    expect(await run(`all.zip ${FLAGS} --overrides week.yaml`)).toEqual({ 101: '14', 102: '15' })
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 101: '?', 102: '?' })
    expect(printed).toContain('decisions in week.yaml, and this run lacks some of them (students: 101: extra: -1)')
    renameSync('week.yaml', 'moved.yaml')
    expect(await run(`all.zip ${FLAGS} --overrides moved.yaml`)).toEqual({ 101: '14', 102: '15' })
  })

  it("asks about a lost file that had last week's deadline, which Canvas does not need", async () => {
    annAndBob(RIGHT, 1)
    put('week.yaml', 'due: 2026-01-01\nweights: { "3.4": 2 }')
    const week = (step: string) => `all.zip ${FLAGS.replace('3.3,3.4', step)}`
    await run(`${week('3.3')} --overrides week.yaml`)
    expect(await run(`${week('3.4')} --overrides week.yaml`)).toEqual({ 101: '10', 102: '10' })
    expect(await run(week('3.4'))).toEqual({ 101: '?', 102: '?' })
  })

  it('follows a line that gives a student another upload', async () => {
    download({ 'leeann_101_2_labs.zip': labs(RIGHT, 2), 'raybob_102_1_labs.zip': labs(WRONG) })
    put('week.yaml', FILE)
    await run()
    add('owners: { "101": "102", "102": "101" }')
    expect(await run()).toEqual({ 101: '5', 102: '15' })
  })

  it('asks about a lost --star-bonus, but not about a line that was deleted', async () => {
    annAndBob(RIGHT, 1)
    const file = FILE.replace('3.3, 3.4', '3')
    put('week.yaml', `${file}star_bonus: true`)
    await run()
    put('week.yaml', file)
    expect(await run()).toEqual({ 101: '15', 102: '15' })
    await run('week.yaml --star-bonus')
    expect(await run()).toEqual({ 101: '?', 102: '?' })
  })

  it('stays when steps are added, and leaves no report in the next assignment', async () => {
    annAndBob(RIGHT, 1)
    put('week.yaml', `${FILE.replace('3.3, 3.4', '3.3')}feedback: true`)
    await run()
    put('week.yaml', `${FILE}feedback: true`)
    expect(await run()).toEqual({ 101: '15', 102: '15' })

    download({ 'leeann_101_8_labs.zip': labs(codeOf('3.1'), 8) })
    put('next.yaml', `${FILE.replace('3.3, 3.4', '3.1')}feedback: true`)
    expect(await run('next.yaml')).toEqual({ 101: '?' })
    expect(printed).toContain('The column "Grade 0" was written for 3.3, 3.4')
    expect(readdirSync('results').filter((name) => /^102|zip$/.test(name))).toEqual(['102.json'])
  })
})

describe("a copy of last week's file", () => {
  const withMail = FILE.replace('all.zip', 'all.zip\n  - 102.zip')
  const copy = withMail.replace('Grade 0', 'Grade 1')
  beforeEach(async () => {
    annAndBob(WRONG, 1)
    put('102.zip', labs({ 'filters/ports.ts': '// right' }, 2))
    put('week.yaml', withMail)
    await run()
  })

  it.each([
    ['steps', '3.3, 3.4', 'last graded for the column "Grade 0"', '15'],
    ['download', '3.1, 3.4', 'The same uploads were graded for 3.3, 3.4', '5'],
  ])('raises one question if it keeps the %s', async (_, steps, question, ofBob) => {
    put('copy.yaml', copy.replace('3.3, 3.4', steps))
    for (const _ of [1, 2]) expect(await run('copy.yaml')).toEqual({ 101: '?', 102: '?' })
    expect(printed).toContain(question)
    add(answer('To accept the change'), 'copy.yaml')
    for (const _ of [1, 2]) expect(await run('copy.yaml')).toEqual({ 101: '5', 102: ofBob })
  })

  it('raises a question if it keeps a correction that hides newer code', async () => {
    annAndBob({ ...WRONG, ...codeOf('3.1') }, 8)
    put('copy.yaml', copy.replace('3.3, 3.4', '3.1, 3.3'))
    expect(await run('copy.yaml')).toEqual({ 101: '10', 102: '?' })
    expect(printed).toContain('filters/ports.ts was taken from 102.zip')
  })
})

describe('an answer', () => {
  it('is asked again for the next upload, and can be given again', async () => {
    download({ 'leeann_LATE_101_2_labs.zip': labs(WRONG, 2) })
    put('week.yaml', `${FILE}${LATE}\nstudents: { "101": { late_days: 1, points: { "3.3": 5 } } }`)
    expect(await run()).toEqual({ 101: '9' })
    download({ 'leeann_LATE_101_3_labs.zip': labs({ ...WRONG, 'notes.ts': '// no step imports this' }, 3) })
    expect(await run()).toEqual({ 101: '9' })

    download({ 'leeann_LATE_101_6_labs.zip': labs(RIGHT, 6) })
    expect(await run()).toEqual({ 101: '?' })
    add(`${answer('with your number of days')}\n${answer('To give what it earns')}`)
    expect(await run()).toEqual({ 101: '13.5' })
    put('week.yaml', read('week.yaml').replace('late_days: 1, points', 'late_days: 4, points'))
    await expect(run()).rejects.toThrow('different late_days for one upload')
  })

  it('confirms no doubt that a later upload raises', async () => {
    download({ 'leeann_101_1_labs.zip': labs(codeOf('3.1')) })
    put('week.yaml', `${FILE}students: { "101": { confirmed: true } }`)
    expect(await run()).toEqual({ 101: '0' })
    download({ 'leeann_101_2_labs.zip': labs({ ...WRONG, 'filters/ports-LAPTOP.ts': '// right' }, 2) })
    expect(await run()).toEqual({ 101: '?' })
  })

  it('does not follow a copy of its file into another assignment', async () => {
    annAndBob(RIGHT, 1)
    const decisions = `${LATE}\nstudents: { "101": { late_days: 2 }, "102": { extra: 1 } }`
    put('week.yaml', FILE.replace('3.3, 3.4', '3.3') + decisions)
    expect(await run()).toEqual({ 101: '8', 102: '11' })
    renameSync('results', 'renamed')
    put('copy.yaml', `${FILE.replace('3.3, 3.4', '3.4').replace('Grade 0', 'Grade 1')}results: renamed\n${decisions}`)
    expect(await run('copy.yaml', 'renamed')).toEqual({ 101: '?', 102: '?' })
  })
})

describe('a folder of version 1.0.0', () => {
  const command = `${FLAGS} --overrides week.yaml`
  beforeEach(() => {
    download({ 'leeann_LATE_101_1_labs.zip': labs(RIGHT), 'raybob_102_2_labs.zip': labs(WRONG) })
    put('102.zip', labs({ 'filters/ports.ts': '// right' }, 2))
    put('week.yaml', `due: 2026-01-01\n${LATE}\nstudents: { "101": { late_days: 2, extra: 1 } }`)
    restoreResults('9e4acb12')
  })

  it('continues with the same grades', async () => {
    expect(await run(`all.zip 102.zip ${command}`)).toEqual({ 101: '13', 102: '15' })
  })

  it('asks about a missing upload', async () => {
    download({ 'leeann_LATE_101_1_labs.zip': labs(RIGHT) })
    for (const _ of [1, 2]) await run(`all.zip ${command}`)
    expect(printed).toMatch(/upload is missing now.*\n.*\(102\)/)
  })

  it('protects its grades and decisions from the first run on', async () => {
    expect(await run(`all.zip 102.zip ${FLAGS}`)).toEqual({ 101: '?', 102: '?' })
    expect(await run(`all.zip ${command}`)).toEqual({ 101: '13', 102: '?' })
    put('week.yaml', read('week.yaml').replace(', extra: 1', ''))
    download({ 'leeann_101_8_labs.zip': labs(codeOf('3.1'), 8) })
    expect(await run(`all.zip ${command.replace('3.3,3.4', '3.1')}`)).toEqual({ 101: '?' })
  })
})

describe('a folder of version 1.1.0', () => {
  const file = `${FILE}hidden_tests: hidden\nstudents: { "101": { extra: 1 } }`
  beforeEach(() => {
    annAndBob(WRONG, 1)
    put('hidden/3.4/more.test.ts', '')
    put('week.yaml', file)
    restoreResults('ab5af62c')
  })

  it('continues with the same grades, and is refused once a newer kit has written it', async () => {
    exportCells({ 101: '55.00', 102: '50.00' })
    expect(await run()).toEqual({ 101: '11', 102: '10' })
    put('results/.history', read('results/.history').replace('"format":2', '"format":3'))
    await expect(run()).rejects.toThrow('A newer version of the kit')
  })

  it('asks once about fewer steps, and once about unexplained cells', async () => {
    put('week.yaml', file.replace('3.3, 3.4', '3.4'))
    await run()
    expect(questions()).toEqual([expect.stringContaining('this run lacks 3.3')])
    put('week.yaml', file)
    exportCells({ 101: '20', 102: '30' })
    await run()
    expect(questions()).toHaveLength(1)
    add(answer('To replace them'))
    await run()
    expect(writtenCells()).toEqual(['55', '50'])
  })
})

describe.each([
  ['version 1.2.0', '827ad346'],
  ['the first version that notes missing work', '5e5c0f48'],
])('a folder of %s', (_, release) => {
  // Bob had handed in nothing, and Ida's grade was held back because she was late.
  const uploads = { 'leeann_101_1_labs.zip': labs(WRONG), 'foxida_LATE_103_1_labs.zip': labs(RIGHT) }
  beforeEach(() => {
    download(uploads)
    put('week.yaml', `${FILE}due: 2026-01-01\n${LATE}\nstudents: { "101": { extra: 1 } }`)
    add('students: { "103": { late_days: 2 } }')
    restoreResults(release)
  })

  it('continues with the same grades, and still protects them', async () => {
    exportCells({ 101: '40.00' })
    expect(await run()).toEqual({ 101: '6', 103: '12' })
    expect(questions()).toEqual([])
    restoreResults(release)
    put('week.yaml', read('week.yaml').replace('3.3, 3.4', '3.4'))
    expect(await run()).toEqual({ 101: '?', 103: '?' })
  })

  it('replaces a 0 for missing work, but asks about a 0 for work that was handed in', async () => {
    download({ ...uploads, 'raybob_102_2_labs.zip': labs(RIGHT) })
    exportCells({ 101: '0', 102: '0', 103: '0' })
    expect(await run()).toEqual({ 101: '?', 102: '15', 103: '?' })
  })
})

describe("the manual's example", () => {
  const page = read(join(home, 'docs/grading.md'))
  const blocks = [...page.matchAll(/^(.*):\n\n```yaml\n([^`]*)```/gm)]
  const code = { ...RIGHT, 'queue.ts': '// right', 'pod-requests.ts': '// right', 'cache.ts': '// right' }
  const uploads = [{ person: PEOPLE[0], name: 'labs.zip', content: labs(code), time: timeOf(1, 10) }]

  it.each<[Platform, string, string | undefined]>([
    ['Moodle', 'Moodle', 'Submitted,100,'],
    ['Canvas', 'Canvas', 'A,100,'],
    ['Blackboard', 'Blackboard', 's101,100,'],
    ['Gradescope', 'Gradescope', undefined],
    ['none', 'the file begins like this', undefined],
  ])('works as pasted, with the platform %s', async (platform, words, filledCell) => {
    const entries = downloadOf(platform, uploads, 1)
    if (platform === 'none') for (const [path, content] of Object.entries(entries)) put(`week-1/${path}`, content)
    else put('week-1.zip', pack(entries, '', timeOf(20, 10)))
    put('week-1.csv', gradebookOf(platform, uploads, '100').replace('Grade 0', 'Week 1'))
    const [, , example] = blocks.find(([, introduction]) => introduction!.includes(words))!
    put('week-1.yaml', ['Canvas', 'Blackboard'].includes(platform) ? example!.replace('# column', 'column') : example!)
    expect(await run('week-1.yaml')).toEqual({ 101: '30' })
    if (filledCell) expect(read('results/gradebook.csv')).toContain(filledCell)
  })
})

describe('an ordinary week', () => {
  it('warns that an empty list of steps chooses none', async () => {
    annAndBob(RIGHT, 1)
    put('week.yaml', FILE.replace('steps: 3.3, 3.4', 'steps:'))
    await run('week.yaml --step 3.3')
    expect(printed).toContain('"steps" is empty')
  })

  it('has one question about all idle repositories, whose first answer gives no points', async () => {
    const clone = (id: string, files: Files) => {
      for (const [path, text] of Object.entries(files)) put(`clones/${id}/${SRC}${path}`, text as string)
    }
    clone('101', RIGHT)
    for (const id of ['102', '103']) clone(id, { 'queue.ts': '// right' })
    put('week.yaml', FILE.replace('all.zip', 'clones'))
    expect(await run()).toEqual({ 101: '15', 102: '?', 103: '?' })
    expect(questions()).toHaveLength(1)
    expect(printed).toMatch(/To give no points.*To give full points/s)
    add(answer('To give no points'))
    expect(await run()).toEqual({ 101: '15', 102: '0', 103: '0' })
  })

  it('has one question about idle repositories that arrive as archives', async () => {
    const idle = labs({ 'queue.ts': '// right' })
    download({ 'ann.zip': labs(RIGHT), 'bob.zip': idle, 'ida.zip': idle })
    put('class.csv', 'id,name,github\n101,Ann Lee,ann\n102,Bob Ray,bob\n103,Ida Krug,ida')
    put('week.yaml', 'submissions: [all.zip]\nsteps: 3.3, 3.4\nroster: class.csv')
    await run()
    expect(questions()).toEqual([expect.stringContaining('In these repositories')])
    add(answer('To give no points'))
    expect(await run()).toEqual({ 101: '15', 102: '0', 103: '0' })
  })

  it('replaces a 0 for missing work without a question, but not a later 0', async () => {
    put('week.yaml', FILE)
    download({ 'leeann_101_1_labs.zip': labs(RIGHT) })
    await run()
    annAndBob(RIGHT, 1)
    exportCells({ 101: '100', 102: '0' })
    for (const _ of ['first run', 'same export again']) {
      await run()
      expect(writtenCells()).toEqual(['100', '100'])
    }
    exportCells({ 101: '100', 102: '100' })
    await run()
    exportCells({ 101: '100', 102: '0' })
    expect(await run()).toMatchObject({ 101: '15', 102: '?' })
  })

  it.each([
    ['7', '?'],
    ['6', '?'],
    ['6.5', '9.75'],
  ])('gives a cell with %s, for 6.5 of 10 points, the grade %s', async (cell, points) => {
    put('week.yaml', `${FILE}students: { "101": { points: { "3.3": 9.75, "3.4": 0 } } }`)
    annAndBob(RIGHT, 1)
    put(
      'export.csv',
      gradebookOf('Canvas', [], '10', (id) => (id === '101' ? cell : '')),
    )
    expect(await run()).toMatchObject({ 101: points })
  })

  it('says that the results need a folder', async () => {
    annAndBob(RIGHT, 1)
    put('results', 'a file')
    await expect(run(`all.zip ${FLAGS}`)).rejects.toThrow('is a file, but the results need a folder')
  })
})

describe('inputs that disagree', () => {
  const DUE = `${LATE}\ndue: 2026-01-01`
  const ON_MOODLE = FILE.replace('column: Grade 0', '')
  const worksheet = (...times: string[]) =>
    [
      'Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission)',
      ...times.map(
        (time, at) => `Participant ${101 + at},${['Ann Lee', 'Bob Ray', 'Ida Krug'][at]},Submitted,,100,${time}`,
      ),
    ].join('\n')
  const TIMES = ['2026-01-01T10:00', '2026-01-02T10:00']
  const fromMoodle = (sheet = worksheet(...TIMES)) => {
    download({
      'Ann Lee_101_assignsubmission_file/a.zip': labs(RIGHT),
      'Bob Ray_102_assignsubmission_file/a.zip': labs(RIGHT),
    })
    put('export.csv', sheet)
  }

  it.each([
    ['students: { “102”: { extra: 1 } }', 'Bob Ray has the id "102"'],
    ['students: { "120": { extra: 1 } }', 'nobody in the class has the id 120'],
    ['students: { "102": { points: { "3.3": 80 } } }', 'more than its maximum'],
    ['students: { "102": { points: { "3.5": 1 } } }', '3.5 is not in this assignment'],
    ['students: { "102": { points: { "3.3": 1 }, excused: ["3.3"] } }', 'but is excused'],
    ['students: { "102": { late_days: 2 } }', 'Late days cost nothing'],
    ['weights: { "3.5": 2 }', '3.5 is not in this assignment'],
    ['partial: ["3"]', 'is a whole lab'],
    ['owners: { "bob fixed": "102" }', 'no graded upload has the name'],
    ['hidden_tests: hidden', '3-3/a.test.ts'],
    [LATE, 'No deadline is known'],
    [DUE.replace('2026', '2025'), 'makes 2 of 2 students late'],
    [DUE.replace('2026', '2027'), 'over half a year'],
    [`${DUE}\nroster: own.csv\ncollected_at_deadline: true`, 'only the times of the roster count'],
  ])('raise one question, which its answer settles: %j', async (line, cause) => {
    fromMoodle()
    put('hidden/3-3/a.test.ts', '')
    put('own.csv', 'id,name\n101,Ann Lee\n102,Bob Ray')
    put('week.yaml', ON_MOODLE + line)
    expect([(await run())[102], questions().length, printed]).toEqual(['?', 1, expect.stringContaining(cause)])
    add(/accept: .*/.exec(printed)![0])
    expect(Object.values(await run())).not.toContain('?')
  })

  it.each([
    ['shows no submission', worksheet(TIMES[0]!, '-')],
    ['lacks the times', worksheet('-', '-')],
    ['has other ids', worksheet(...TIMES).replaceAll('Participant 1', 'Participant 2')],
    ['shows uploads that the download lacks', worksheet(...TIMES, TIMES[0]!)],
  ])('raise one question if the worksheet %s', async (cause, sheet) => {
    fromMoodle(sheet)
    put('week.yaml', ON_MOODLE + DUE)
    await run()
    expect(questions()).toEqual([expect.stringContaining(cause)])
    fromMoodle()
    expect(await run()).toEqual({ 101: '15', 102: '13.5' })
  })

  it('include fewer steps than before, but not the same --step as always', async () => {
    fromMoodle()
    put('week.yaml', ON_MOODLE.replace('steps: 3.3, 3.4', ''))
    for (const _ of [1, 2]) expect(await run('week.yaml --step 3.3,3.4')).toEqual({ 101: '15', 102: '15' })
    for (const _ of [1, 2]) expect(await run('week.yaml --step 3.4 --only 102')).toEqual({ 101: '?', 102: '?' })
    add(answer('To accept the change'))
    for (const _ of [1, 2]) expect(await run('week.yaml --step 3.4')).toEqual({ 101: '5', 102: '5' })
  })

  it('include a cell that was changed by hand, but not a rounded earlier grade', async () => {
    annAndBob(WRONG, 1)
    put('week.yaml', FILE)
    await run()
    annAndBob(RIGHT, 2)
    exportCells({ 101: '33.3', 102: '90' })
    expect(await run()).toEqual({ 101: '15', 102: '?' })
    add(answer("To keep the gradebook's points"))
    for (const cell of ['90', '33.33', '']) {
      exportCells({ 102: cell })
      await run()
      expect([writtenCells(), questions()]).toEqual([['100', '90'], []])
    }
  })

  it.each(['33', '33.00'])(
    'include a grade of 33.33 that has become %s, as the teacher may have done that',
    async (cell) => {
      annAndBob(WRONG, 1)
      put('week.yaml', FILE)
      await run()
      exportCells({ 101: cell })
      expect((await run())[101]).toBe('?')
    },
  )

  it('include points in the cell of an excused student', async () => {
    annAndBob(RIGHT, 1)
    exportCells({ 102: '0' })
    put('week.yaml', `${FILE}students: { "102": { excused: ["3.3", "3.4"] } }`)
    await run()
    expect(questions()).toEqual([expect.stringContaining('whom you have excused')])
  })

  it('include late days for an upload that is no longer late', async () => {
    download({ 'leeann_LATE_101_1_labs.zip': labs(RIGHT) })
    put('week.yaml', FILE + LATE)
    await run()
    add(answer('with your number of days'))
    download({ 'leeann_101_1_labs.zip': labs(RIGHT) })
    for (const _ of [1, 2]) expect(await run()).toEqual({ 101: '?' })
    add(answer('To keep it'))
    expect(await run()).toEqual({ 101: '13.5' })
  })

  it('include code without a time that changes after the next assignment', async () => {
    download({ '101.zip': labs(RIGHT), '102.zip': labs(WRONG) })
    put('week.yaml', FILE)
    put('next.yaml', FILE.replace('3.3, 3.4', '3.1').replace('Grade 0', 'Grade 1'))
    await run()
    download({ '101.zip': labs({ ...WRONG, ...codeOf('3.1') }, 8), '102.zip': labs(RIGHT, 8) })
    await run('next.yaml')
    expect([await run(), questions().length]).toEqual([{ 101: '?', 102: '?' }, 1])
    add(answer('To keep the earlier grade'))
    expect(await run()).toEqual({ 101: '15', 102: '5' })
  })
})

it('confirms the same oral marks again, and still guards the column', async () => {
  const marks = 'oral: 10\nstudents: { "101": { oral: 8 }, "102": { oral: 8 } }'
  annAndBob(RIGHT, 1)
  put('first.yaml', FILE.replace('3.3, 3.4', '3.3') + marks)
  put('week.yaml', FILE.replace('3.3, 3.4', '3.4') + marks)
  await run('first.yaml')
  await run()
  add(answer('the same value again'))
  await run()
  expect(questions()).toEqual([expect.stringContaining('The column "Grade 0"')])
  put('week.yaml', read('week.yaml').replace('Grade 0', 'Grade 1'))
  expect(await run()).toEqual({ 101: '13', 102: '13' })
})

it('offers a second folder of results for a resit', async () => {
  annAndBob(WRONG, 1)
  put('week.yaml', FILE)
  await run()
  put('resit/raybob_102_9_labs.zip', labs(RIGHT, 9))
  put('resit.yaml', FILE.replace('all.zip', 'resit'))
  await run('resit.yaml')
  add(`    ${answer('a second folder of results')}`, 'resit.yaml')
  expect([await run('resit.yaml', 'results-resit'), await run()]).toEqual([{ 102: '15' }, { 101: '5', 102: '5' }])
})

it("judges hidden tests again if a file of their step changes, but not for another step's", async () => {
  annAndBob(RIGHT, 1)
  put('week.yaml', `${FILE}hidden_tests: hidden`)
  for (const step of ['3.3', '3.4']) put(`hidden/${step}/a.test.ts`, '')
  await run()
  const judge = vi.fn(STAND_INS.judgeSubmission)
  standIns = { ...STAND_INS, judgeSubmission: judge }
  put('hidden/3.4/cases.json', '[]')
  put('hidden/3.5/a.test.ts', '')
  await run()
  expect(judge.mock.calls.flatMap(([, [lab]]) => lab!.steps.map(({ id }) => id))).toEqual(['3.4h', '3.4h', '3.4h'])
})

it('refuses a second run in the same folder, until the first is killed', async () => {
  annAndBob(RIGHT, 1)
  put('week.yaml', FILE)
  const other = spawn(process.execPath, ['-e', 'console.log(); process.stdin.resume()'])
  onTestFinished(() => void other.kill())
  await once(other.stdout, 'data')
  put(`results/.running-${other.pid}`, commandLine(other.pid!))
  await expect(run()).rejects.toThrow('Another run')
  other.kill('SIGKILL')
  await inTime(once(other, 'exit'), 'the end of the process')
  expect(await run()).toEqual({ 101: '15', 102: '15' })
})

it('says what Git would take, until the files are in the private folder', async () => {
  execFileSync('git', ['init', '-q'])
  annAndBob(RIGHT, 1)
  put('week.yaml', FILE)
  await run()
  expect(printed).toContain('not for students: week.yaml; export.csv; all.zip. Move')
  expect(read(join(home, '.gitignore'))).toContain(IGNORED_FOR_GRADING)
  put('.gitignore', IGNORED_FOR_GRADING)
  mkdirSync('private')
  for (const name of ['week.yaml', 'export.csv', 'all.zip', 'results']) renameSync(name, `private/${name}`)
  expect(await run('private/week.yaml', 'private/results')).toEqual({ 101: '15', 102: '15' })
  expect(printed).not.toContain('Git would')
})

it('names a PDF that is all that a student has uploaded to Canvas', async () => {
  download({ 'leeann_101_1_labs.zip': labs(RIGHT), 'raybob_102_2_report.pdf': '%PDF' })
  await run(`all.zip ${FLAGS}`)
  expect(printed).toMatch(/Ray, Bob +rejected: .*report\.pdf/)
})

describe('late days', () => {
  const attempt = (id: number, time: string) => `Lab_${id}_attempt_2026-01-${time}_labs.zip`
  it('leave out the last minute, and an attempt that changes no judged code', async () => {
    download({
      [attempt(101, '01-23-59-30')]: labs(RIGHT),
      [attempt(102, '01-10-00-00')]: labs(RIGHT),
      [attempt(102, '04-10-00-00')]: labs({ ...RIGHT, ...codeOf('3.1') }, 4),
      [attempt(103, '01-10-00-00')]: labs(WRONG),
      [attempt(103, '02-10-00-00')]: labs(RIGHT, 2),
      [attempt(103, '04-10-00-00')]: labs(RIGHT, 4),
    })
    put('week.yaml', `${FILE}${LATE}\ndue: 2026-01-01T23:59\ntime_zone: Europe/Berlin`)
    expect(await run()).toEqual({ 101: '15', 102: '15', 103: '13.5' })
  })

  it('leave out a repeated attempt on Canvas, also after a mailed correction', async () => {
    annAndBob(WRONG, 1)
    put('week.yaml', FILE + LATE)
    await run()
    download({
      'leeann_LATE_101_4_labs.zip': labs({ ...WRONG, 'queue.ts': '// for next week' }, 4),
      'raybob_LATE_102_4_labs.zip': labs(RIGHT, 4),
    })
    expect(await run()).toEqual({ 101: '5', 102: '?' })
    put('101.zip', labs({ 'filters/ports.ts': '// right' }, 5))
    put('week.yaml', FILE.replace('all.zip', 'all.zip\n  - 101.zip') + LATE)
    expect(await run()).toEqual({ 101: '15', 102: '?' })
  })

  it.each([
    { attempt: 'has newer files with the same code', upload: labs(RIGHT, 4), firstRunDay: 9, points: '15' },
    { attempt: 'is the same zip, after the first run', upload: labs(RIGHT), firstRunDay: 2, points: '15' },
    { attempt: 'may be the one that was graded', upload: labs(RIGHT), firstRunDay: 9, points: '?' },
    { attempt: 'has other code', upload: labs(WRONG, 4), firstRunDay: 2, points: '3.5' },
    { attempt: 'meets results without a history', upload: labs(RIGHT, 4), firstRunDay: 2, points: '?' },
  ])('give $points if a late attempt on Moodle $attempt', async ({ attempt, upload, firstRunDay, points }) => {
    const grade = (zip: Buffer, time: string, today: number) => {
      vi.spyOn(Date, 'now').mockReturnValue(timeOf(today, 12).getTime())
      download({ 'Ann Lee_101_assignsubmission_file/labs.zip': zip })
      const header = 'Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission)'
      put('export.csv', `${header}\nParticipant 101,Ann Lee,Submitted,,100,${time}`)
      return run(`all.zip ${FLAGS}`)
    }
    put('results/overrides.yaml', `${LATE}\ndue: 2026-01-01`)
    await grade(labs(RIGHT), '2026-01-01T16:00', firstRunDay)
    if (attempt.endsWith('without a history')) rmSync('results/.history')
    for (const today of [10, 11]) expect(await grade(upload, '2026-01-04T16:00', today)).toEqual({ 101: points })
  })

  it.each([
    ["count from Moodle's due date", '2026-01-04T16:00', '', '10.5'],
    ['are asked about if the files are newer than the worksheet', '2026-01-01T10:00', 'due: 2026-01-01', '?'],
    ['take no zone from "anywhere on earth"', '2026-01-05T00:30', 'due: 2026-01-04T23:59-12:00', '?'],
  ])('%s', async (_, time, due, points) => {
    download({ 'Ann Lee_101_assignsubmission_file/labs.zip': labs(RIGHT, 4) })
    const header = 'Identifier,Full name,Status,Due date,Grade,Maximum grade,Last modified (submission)'
    put('export.csv', `${header}\nParticipant 101,Ann Lee,Submitted,2026-01-01T23:59,,100,${time}`)
    put('results/overrides.yaml', `${LATE}\n${due}`)
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 101: points })
  })
})

describe('nobody gets the grade of another', () => {
  it("from a tutor's folder", async () => {
    put('export.csv', 'id,name,group\n1,Ann Lee,Monday\n2,Bob Ray,Monday\n3,Cy Vo,Red\n4,Ida Krug,Red')
    download({ 'Monday/Ann Lee.zip': labs(RIGHT), 'Monday/Bob Ray.zip': labs(WRONG), 'Red/Cy Vo.zip': labs(RIGHT) })
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 'Monday/Ann Lee': '?', 'Monday/Bob Ray': '?', 3: '15', 4: '15' })
  })

  it('with the same name, and a student who has left can be left out', async () => {
    put('export.csv', 'id,name\n1,Wei Zhang\n2,Wei Zhang')
    download({ 'Di Doe.zip': labs(RIGHT), 'Wei Zhang.zip': labs(WRONG), 'Wei Zhang (2).zip': labs(RIGHT, 2) })
    await run(`all.zip ${FLAGS}`)
    add(`${answer('To leave it out')}\nowners: { "Wei Zhang": "1", "Wei Zhang (2)": "2" }`, 'results/overrides.yaml')
    expect(await run(`all.zip ${FLAGS}`)).toEqual({ 1: '5', 2: '15' })
  })

  it('with the same id', async () => {
    put('export.csv', 'id,name\n2.02601E+11,Ann Lee\n2.02601E+11,Bob Ray')
    await expect(run(`all.zip ${FLAGS}`)).rejects.toThrow('Ann Lee and Bob Ray have the same id')
  })
})

it('asks about a "backup" that is newer, and finds lab 3 in lab1.zip', async () => {
  download({
    'bakmina_101_1_labs.zip': labs(WRONG),
    'bakmina_101_2_Mina_Bak.zip': labs(RIGHT, 2),
    'raybob_102_3_lab1.zip': labs(RIGHT, 1, 'lab1/src/'),
  })
  expect(await run('all.zip --step 3.3,3.4 --out results')).toEqual({ 101: '?', 102: '15' })
})

it.each([
  ['1,000.00', '333.33'],
  ['1.000,00', '"333,33"'],
  ['1 000,00', '"333,33"'],
  ['1,000', 'can mean 1000 or 1.'],
  ['n/a', '"n/a" is not a number'],
])('scales to the maximum %s, or refuses it', async (maximum, expected) => {
  annAndBob(WRONG, 1)
  put('export.csv', gradebookOf('Canvas', [], maximum))
  put('week.yaml', FILE)
  const result = await run().then(() => read('results/gradebook.csv'), String)
  expect(result).toContain(expected)
})
