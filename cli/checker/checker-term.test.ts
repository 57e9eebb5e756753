/**
 * A term of three weeks on each platform, with one folder of results: every cell of the gradebook is right, or the
 * instructor is asked.
 *
 * The command runs as it does for an instructor. Only the judge is a stand-in, which knows right code by its text.
 *
 * @module-tag early
 */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { courseSteps, readCatalog } from '#course/catalog.ts'
import { WRITTEN_FILES } from '#course/written-files.ts'
import { ownerOf } from '../../checker/intake/owners.ts'
import { readTable } from '../../checker/intake/spreadsheet.ts'
import { zipOf } from '../../checker/intake/zip-of.ts'
import { gradeLab } from '../../checker/judge/judge.ts'
import type { judgeSubmission } from '../../checker/judge/judge-submission.ts'
import { main } from '../checker.ts'

const RIGHT = 'right'
const WRONG = 'wrong'
/** Code in which one of two parts is right. */
const HALF = 'half'
const LACKS_HELPER = "import './helpers.ts'"
const labs = readCatalog()
let judgedCount = 0
let lastSeed = 0

const judge: typeof judgeSubmission = async (submission, asked, { bounds }, judged) => {
  judgedCount++
  for (const lab of asked) {
    const steps = lab.steps.map(({ id, files }) => {
      const texts = files.map((path) => submission.labs.get(lab.name)?.get(path))
      const begun = texts.every((text) => text === RIGHT) ? 'passed' : 'wrong'
      const status = texts.some(Boolean) ? begun : 'not begun'
      const parts = [true, false].map((passed) => ({ name: `${passed}`, passed }))
      const detail = texts.includes(LACKS_HELPER) ? 'Could not resolve "./helpers.ts"' : ''
      const judgedStep = { step: id, status, passed: 1, total: 1, detail, report: '' } as const
      return texts.includes(HALF) ? { ...judgedStep, parts } : judgedStep
    })
    judged({ ...gradeLab(lab, { steps }), seed: bounds.seed ?? ++lastSeed })
  }
}
const STAND_INS = { judgeSubmission: judge, kit: '', parts: { root: '', stubs: new Map(), exports: new Map() } }

let place: string
let printed: string
beforeEach(() => {
  place = mkdtempSync(join(tmpdir(), 'term-'))
  for (const stream of ['log', 'error'] as const) {
    vi.spyOn(console, stream).mockImplementation((text: string) => {
      printed += `${text}\n`
    })
  }
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  rmSync(place, { recursive: true, force: true })
})

function put(path: string, content: string | Buffer): string {
  mkdirSync(dirname(join(place, path)), { recursive: true })
  writeFileSync(join(place, path), content)
  return join(place, path)
}

/** A student's zip with these steps. */
function work(text: string, ...ids: string[]): Buffer {
  const steps = labs.flatMap((lab) => lab.steps.filter(({ id }) => ids.includes(id)).map((step) => ({ lab, step })))
  return zipOf(
    steps.flatMap(({ lab, step }) =>
      step.files.map((path) => ({ path: `labs/${lab.name}/src/${path}`, content: text })),
    ),
  )
}

function download(name: string, files: Readonly<Record<string, string | Buffer>>): string {
  return put(name, zipOf(Object.entries(files).map(([path, content]) => ({ path, content }))))
}

/** Runs the checker, and returns the students' cells in this column of the filled gradebook. */
async function grade(title: string, ...args: string[]): Promise<string[]> {
  printed = ''
  judgedCount = 0
  await main([...args, '--out', join(place, 'results'), '--trust'], STAND_INS)
  const { columns, rows } = readTable(join(place, 'results/gradebook.csv'))
  const column = columns.findIndex((each) => each.startsWith(title))
  return rows.filter(([first]) => !first!.includes('Points Possible')).map((cells) => cells[column]!)
}

const result = (name: string) => readFileSync(join(place, 'results', name), 'utf8')
const LATE = 'late: { percent_per_day: 10 }\n'
const CANVAS = `Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (51),Week 2 (52),Week 3 (53)
    Points Possible,,,,,100.00,100.00,100.00
"Lee, Ann",1,2,ann@uni.example,CS 101,,,
"Ray, Bob",2,1,bob@uni.example,CS 101,,,
"Krug, Ida",3,s3,ida@uni.example,CS 101,,EX,
"Lee, Ann",4,s4,ann2@uni.example,CS 101,,,
`

it('Canvas', async () => {
  const gradebook = put('canvas.csv', CANVAS)
  const week = (number: number, file: string, steps: string, ...more: string[]) =>
    grade(`Week ${number}`, file, '--gradebook', gradebook, '--column', `Week ${number}`, '--step', steps, ...more)
  const first = download('1.zip', {
    'leeann_1_10_labs.zip': work(RIGHT, '3.1', '3.2', '3.3'),
    'raybob_LATE_2_11_labs.zip': work(RIGHT, '3.1', '3.2', '3.3'),
    'krugida_3_12_labs.zip': work(WRONG, '3.1'),
    'leeann_4_13_labs.zip': work(RIGHT, '3.1'),
    'leeann_4_14_labs (1).zip': work(RIGHT, '3.2', '3.3'),
  })
  put('results/overrides.yaml', LATE)
  expect(await week(1, first, '3.1–3.3')).toEqual(['100', '', '0', '100'])
  expect(printed).toContain('Canvas says that it is late. By how many days?')
  expect(result('class.html')).toContain('0 points, although files were handed in')
  put('results/overrides.yaml', `${LATE}students: { 2: { late_days: 2 } }`)
  expect(await week(1, first, '3.1-3.3')).toEqual(['100', '80', '0', '100'])
  expect([judgedCount, printed]).toEqual([0, expect.stringContaining('2 days late: 20 % less')])

  // The first Ann hands in nothing, Ida is excused, and Bob's late days are last week's.
  const second = download('2.zip', {
    'raybob_2_21_labs.zip': work(RIGHT, '6.1'),
    'krugida_3_22_labs.zip': work(WRONG, '6.1'),
    'leeann_4_23_labs.zip': work(WRONG, '6.1'),
  })
  expect(await week(2, second, '6.1')).toEqual(['', '', 'EX', '0'])
  expect(printed).toContain('You gave late_days: 2 for another upload. This upload counts as on time')
  expect(printed).toContain('nothing was handed in: Lee, Ann (1)')
  expect(await week(2, second, '6.1', '--overrides', put('2.yaml', LATE))).toEqual(['', '100', 'EX', '0'])
  expect(result('grades.csv')).not.toContain('3.1')

  const groups = put(
    'groups.csv',
    'name,canvas_user_id,user_id,login_id,sections,group_name\n' +
      '"Lee, Ann",1,2,a,A 1,Team 1\n"Ray, Bob",2,1,b,A 2,Team 2\n' +
      '"Krug, Ida",3,s3,i,A 3,Team 1\n"Lee, Ann",4,s4,l,A 4,Team 2\n',
  )
  const third = download('3.zip', { 'team1_3_31_a.zip': work(RIGHT, '3.4'), 'team2_2_32_a.zip': work(WRONG, '3.4') })
  const decisions = ['--overrides', put('3.yaml', '')]
  expect(await week(3, third, '3.4', ...decisions)).toEqual(['', '0', '100', ''])
  expect(result('class.html')).toContain('If this is a group, name its members')
  expect(await week(3, third, '3.4', ...decisions, '--roster', groups)).toEqual(['100', '0', '100', '0'])

  // Week 1 is still there, and needs no judge.
  expect([await week(1, first, '3.1-3.3'), judgedCount]).toEqual([['100', '80', '0', '100'], 0])
  await expect(week(4, first, '3.1')).rejects.toThrow('no single assignment is named "Week 4". There are: Week 1 (51)')
})

it('Moodle', async () => {
  vi.stubEnv('TZ', 'America/Los_Angeles')
  const people = ['Ann Lee', 'Bob Ray', 'Ida Krug', 'Sam Kim']
  /** Participants have other numbers in each assignment. */
  const worksheet = (week: number, times: readonly string[] = []) => {
    const rows = people.map(
      (name, at) =>
        `Teilnehmer/in${week}${at},${name},Abgegeben,${at % 2 ? 'Blau' : 'Rot'},,"100,00",Ja,"${times[at] ?? '-'}"`,
    )
    const header = 'ID,Vollständiger Name,Status,Gruppe,Bewertung,Bestwertung,Änderbar,Zuletzt geändert (Abgabe)'
    return put(`${week}.csv`, [header, ...rows, ''].join('\n'))
  }
  const week = (file: string, sheet: string, step: string, ...more: string[]) =>
    grade('Bewertung', file, '--gradebook', sheet, '--step', step, ...more)
  const folder = (name: string, id: number) => `${name}_${id}_assignsubmission_file/labs.zip`

  const first = download(
    '1.zip',
    Object.fromEntries(people.map((name, at) => [folder(name, 10 + at), work(RIGHT, '3.4')])),
  )
  const times = ['Dienstag, 1. Dezember 2026, 23:30', 'Mittwoch, 2. Dezember 2026, 00:30', '01/12/2026 10:00']
  const excused = 'students: { 13: { excused: ["3.4"] } }\n'
  put('results/overrides.yaml', `${LATE}${excused}due: 2026-12-01T22:59Z`)
  expect(await week(first, worksheet(1, times), '3.4')).toEqual(['', '', '', ''])
  expect(printed).toMatch(/cannot be read as a time[\s\S]*depends on the time zone. This holds back 2 grades/)
  for (const due of ['2026-12-01T22:59Z\ntime_zone: Europe/Berlin', '2026-12-01T23:59+01:00', '2026-12-01']) {
    put('results/overrides.yaml', `${LATE}${excused}due: ${due}`)
    expect(await week(first, worksheet(1, times), '3.4'), due).toEqual(['100', '90', '', ''])
  }
  put('results/overrides.yaml', `${LATE}due: 2026-12-01T23:59+01:00`)

  // The ids of the groups are also those of participants in the other group.
  const second = download('2.zip', {
    [folder('Rot', 21)]: work(RIGHT, '6.1'),
    [folder('Blau', 22)]: work(WRONG, '6.1'),
  })
  const sheet = worksheet(2, Array(4).fill('Dienstag, 8. Dezember 2026, 20:00'))
  expect([await week(second, sheet, '6.1'), judgedCount]).toEqual([['', '', '', ''], 2])
  expect(printed).toContain('due in overrides.yaml was written for 3.4')
  const decisions = put('2.yaml', `${LATE}due: 2026-12-08T23:59+01:00\nstudents: { 20: { note: Ill } }`)
  expect(await week(second, sheet, '6.1', '--overrides', decisions, '--feedback')).toEqual(['100', '0', '100', '0'])
  const reports = unzipSync(readFileSync(join(place, 'results/feedback-moodle.zip')))
  expect(Object.keys(reports)).toHaveLength(2)
  expect(strFromU8(reports['Rot_21_assignsubmission_file_report.html']!)).not.toMatch(/Ill|Ann|Ida/)

  // A group that the worksheet does not know, and last week's worksheet.
  const third = download('3.zip', {
    [folder('Grün', 30)]: work(RIGHT, '3.5'),
    [folder('Sam Kim', 33)]: work(RIGHT, '3.5'),
  })
  const own = ['--overrides', put('3.yaml', '')]
  expect(await week(third, sheet, '3.5', ...own)).toEqual(['', '', '', ''])
  expect(printed).toContain('may be that of another assignment')
  expect(await week(third, worksheet(3), '3.5', ...own)).toEqual(['', '', '', '100'])
  expect(printed).toContain('owners: { "Grün_30": ID }')
  put('3.yaml', 'owners: { "Grün_30": [31, 32] }')
  expect(await week(third, worksheet(3), '3.5', ...own)).toEqual(['', '100', '100', '100'])
  put('3.yaml', 'owners: { "Grün_30": 99 }')
  await expect(week(third, worksheet(3), '3.5', ...own)).rejects.toThrow('"99", which is no id on the roster')
})

it.each([
  {
    platform: 'Classroom 50',
    folder: (name: string) => `${name}_submissions_2026_12_01_T_10_00_00`,
    roster:
      'username,first_name,last_name,email,section,github_id,role\nann,Ann,Lee,ann@uni.example,Section ' +
      '1,2,student\nbob,Bob,Ray,bob@uni.example,Section 2,1,student\nida,Ida,Krug,ida@uni.example,Section ' +
      '3,7,student\nlee,Ann,Lee,ann2@uni.example,Section 4,8,student\n',
    decisions: 'groups: [[ann, ida]]\nowners: { k8s-3-who: lee }\nstudents: { lee: { late_days: 1 } }',
    team: 'ann',
  },
  {
    platform: 'GitHub Classroom',
    folder: (name: string) => `${name}-submissions`,
    roster:
      'identifier,github_username,github_id,name,group_name\n2,ann,5,Ann Lee,Team Rocket\n1,Bob,6,Bob ' +
      'Ray,\ns3,ida,7,Ida Krug,Team Rocket\ns4,lee,8,Ann Lee,\n',
    decisions: 'owners: { k8s-3-who: s4 }\nstudents: { s4: { late_days: 1 } }',
    team: 'team-rocket',
  },
])('$platform, with a gradebook of Canvas', async ({ folder, roster, decisions, team }) => {
  const sheets = ['--roster', put('roster.csv', roster), '--gradebook', put('canvas.csv', CANVAS)]
  const week = (number: number, step: string, clones: Readonly<Record<string, string>>, ...more: string[]) => {
    const name = `k8s-${number}`
    for (const [user, text] of Object.entries(clones)) {
      for (const [path, bytes] of Object.entries(unzipSync(work(text, step)))) {
        put(`${folder(name)}/${name}-${user}/${path}`, Buffer.from(bytes))
      }
    }
    const column = `Week ${number}`
    return grade(column, join(place, folder(name)), ...sheets, '--column', column, '--step', step, ...more)
  }
  expect(await week(1, '3.4', { ann: RIGHT, 'bob-1': WRONG, ida: RIGHT })).toEqual(['100', '0', '100', ''])
  expect(result('class.html')).toContain('is taken for a second repository')
  expect(await week(2, '6.1', { bob: RIGHT })).toEqual(['', '100', 'EX', ''])
  expect(await week(3, '3.5', { [team]: RIGHT, who: RIGHT })).toEqual(['100', '', team === 'ann' ? '' : '100', ''])
  expect(printed).toContain('owners: { "k8s-3-who": ID }')
  const onTime = 'collected_at_deadline: true\n'
  expect(await week(3, '3.5', {}, '--overrides', put('3.yaml', LATE + onTime + decisions))).toEqual([
    '100',
    '',
    '100',
    '90',
  ])
})

it('Blackboard', async () => {
  const gradebook = put(
    'blackboard.csv',
    `Last Name,First Name,Username,Student ID,` +
      `${[1, 2, 3].map((week) => `Week ${week} [Total Pts: 50 Score] |${week}`)}\n` +
      'Lee,Ann,ann,s1,,,\nRay,Bob,bob,s2,,,\nKrug,Ida,ida,s3,,Exempt,\n',
  )
  const week = (
    number: number,
    step: string,
    attempts: Readonly<Record<string, string | Buffer>>,
    decisions = '',
    ...more: string[]
  ) => {
    const column = `Week ${number}`
    const files = Object.entries(attempts).map(([attempt, content]) => [
      `${column}_${attempt.replace(' ', '_attempt_2026-12-')}-00-00_labs.zip`,
      content,
    ])
    const own = ['--overrides', put(`${number}.yaml`, LATE + decisions), '--step', step, ...more]
    return grade(
      column,
      download('all.zip', Object.fromEntries(files)),
      '--gradebook',
      gradebook,
      '--column',
      column,
      ...own,
    )
  }
  const right = work(RIGHT, '3.4')
  const wrong = work(WRONG, '3.4')
  const first = { 'ann 01-10': wrong, 'ann 01-11': right, 'bob 02-10': right, 'ida 01-10': right }
  expect(await week(1, '3.4', first, 'due: 2026-12-01T23:59+01:00')).toEqual(['50', '45', '50'])

  // The same step once more. Last week's points stand neither for a rar, nor for work that has not been judged.
  const second = { 'ann 08-10': 'Rar!', 'bob 08-10': wrong, 'ida 08-10': wrong }
  expect(await week(2, '3.4', second, '', '--only', 'ann')).toEqual(['', '', 'Exempt'])
  expect(printed).toMatch(/those of an earlier submission[\s\S]*not judged yet: Bob Ray; Ida Krug/)
  // These steps had a deadline in another file.
  const due = 'due: 2026-12-08\n'
  const answers = `${due}${answerUnder('To accept the change')}${answerUnder('To keep these points')}`
  expect(await week(2, '3.4', second, answers)).toEqual(['50', '0', 'Exempt'])
  expect(await week(2, '3.4', second, due, '--only', 'ida')).toEqual(['', '0', 'Exempt'])

  const third = { 'Red 15-10': work(RIGHT, '6.1'), 'ida 15-10': work(RIGHT, '6.2') }
  expect(await week(3, '6.1', third, 'due: 2026-12-15\nowners: { Red: [ann, bob] }')).toEqual(['50', '50', ''])
  expect(printed).toContain('none of these steps is begun')
})

it('Gradescope, with optional steps', async () => {
  const gradebook = put('list.csv', 'First Name,Last Name,SID,Points\nAnn,Lee,s1,\nBob,Ray,s2,\nIda,Krug,s3,\n')
  const week = (steps: readonly string[], time: string, ...more: string[]) => {
    const metadata =
      'submission_7:\n  :submitters: [{ ":name": Ann Lee, ":sid": s1 }, { ":name": Bob Ray, ":sid": ' +
      `s2 }]\n  :created_at: ${time} Z\n`
    const file = download('all.zip', {
      'submission_metadata.yml': metadata,
      'submission_7/a.zip': work(RIGHT, ...steps),
    })
    return grade('Points', file, '--gradebook', gradebook, '--column', 'Points', ...more)
  }
  const required = courseSteps(labs[2]!).filter(({ star }) => !star)
  const total = (steps: typeof required) => steps.reduce((sum, { points }) => sum + points, 0)
  const ids = required.map(({ id }) => id)
  const points = total(required)
  expect(await week(ids, '2026-12-01 10:00:00', '--lab', '3')).toEqual([`${points}`, `${points}`, ''])
  expect(printed).toContain(`all other steps give ${Math.round((100 * points) / total(courseSteps(labs[2]!)))} %`)
  await week(ids, '2026-12-01 10:00:00', '--lab', '3', '--star-bonus')
  expect(printed).toContain(`${points} of ${points}`)
  expect(printed).not.toContain('--star-bonus')

  const [first, second] = labs[5]!.steps.map((step) => step.points)
  const decisions = [
    '--overrides',
    put('2.yaml', `${LATE}due: 2026-12-08\ntime_zone: Asia/Tokyo\nstudents: { s2: { late_days: 0 } }`),
  ]
  expect(await week(['6.1'], '2026-12-08 16:00:00', '--step', '6.1', ...decisions)).toEqual([
    `${first! * 0.9}`,
    `${first}`,
    '',
  ])
  put('results/overrides.yaml', 'students: { s1: { excused: ["6.2"] } }')
  expect(await week(['6.2'], '2026-12-15 10:00:00', '--step', '6.2')).toEqual(['', `${second}`, ''])
})

const DUE_MARCH_1 = `due: 2026-03-01T23:59\ntime_zone: Europe/Berlin\n${LATE}`
const ENGLISH = 'Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)'
const GERMAN = 'Bewertung,Bestwertung,Workflow,Änderbar,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung)'
const [ON_TIME, TOO_LATE] = ['"Samstag, 28. Februar 2026, 20:14"', '"Donnerstag, 5. März 2026, 20:14"']

it.each([
  {
    what: 'a due date for each student',
    cells: ['100', '60'],
    sheet: `Identifier,Full name,Status,Allow submissions from,Due date,Cut-off date,${ENGLISH}
Participant 101,Ann Lee,Submitted,,"Sunday, 8 March 2026, 11:59 PM",,,100.00,Yes,"Thursday, 5 March 2026, 8:14 PM",-
Participant 102,Bo Kim,Submitted,,"Sunday, 1 March 2026, 11:59 PM",,,100.00,Yes,"Thursday, 5 March 2026, 8:14 PM",-`,
  },
  {
    what: 'an extension in the status',
    cells: ['80', '100'],
    sheet: `Identifier,Full name,Status,${ENGLISH}
Participant 101,Ann Lee,"Submitted - Extension granted until: Tuesday, 3 March 2026, 11:59 PM",,100.00,Yes,\
"Thursday, 5 March 2026, 8:14 PM",-
Participant 102,Bo Kim,Submitted - 3 hours 45 mins early,,100.00,Yes,"Sunday, 1 March 2026, 8:14 PM",-`,
  },
  {
    what: 'a marking workflow, in German',
    cells: ['60', '100'],
    sheet: `ID,Vollständiger Name,Status,${GERMAN}
Teilnehmer/in101,Ann Lee,Abgegeben,,"100,00",Unbewertet,Ja,${TOO_LATE},-
Teilnehmer/in102,Bo Kim,Abgegeben,,"100,00",Unbewertet,Ja,${ON_TIME},-`,
  },
  {
    what: 'both, in German',
    cells: ['100', '60'],
    sheet: `ID,Vollständiger Name,Status,Abgabebeginn,Fälligkeitsdatum,Letzte Abgabemöglichkeit,${GERMAN}
Teilnehmer/in101,Ann Lee,Abgegeben,,"Sonntag, 8. März 2026, 23:59",,,"100,00",Unbewertet,Ja,${TOO_LATE},-
Teilnehmer/in102,Bo Kim,Abgegeben,,,"Sonntag, 15. März 2026, 23:59",,"100,00",Unbewertet,Ja,${TOO_LATE},-`,
  },
])("counts late days in Moodle's worksheet with $what", async ({ sheet, cells }) => {
  const files = ['Ann Lee_101', 'Bo Kim_102'].map((who) => [`${who}_assignsubmission_file/a.zip`, work(RIGHT, '3.1')])
  const options = ['--gradebook', put('sheet.csv', sheet), '--overrides', put('due.yaml', DUE_MARCH_1), '--step', '3.1']
  const title = sheet.startsWith('ID') ? 'Bewertung' : 'Grade'
  expect(await grade(title, download('1.zip', Object.fromEntries(files)), ...options)).toEqual(cells)
})

it('finds the id in the name of a Canvas group that ends with a number', async () => {
  const roster = 'name,canvas_user_id,group_name\nAnn,12345,Team 1\nBo,12346,Team 1\nCy,7,Team 2026\nDee,12347,\n'
  const files = {
    'team_1_12345_67890_labs.zip': work(RIGHT, '3.1'),
    'team_2026_7_67891_labs.zip': work(WRONG, '3.1'),
    'dee_12347_67892_20260301_labs.zip': work(RIGHT, '3.1'),
  }
  const options = ['--gradebook', put('groups.csv', roster), '--step', '3.1']
  const [ann, ...others] = await grade('Brain', download('1.zip', files), ...options)
  expect(Number(ann)).toBeGreaterThan(0)
  expect(others).toEqual([ann, '0', ann])
  expect(ownerOf('', 'team_1_12345_67890_labs.zip')?.owners).toMatchObject([{ id: '12345', name: 'team_1' }])
  expect(ownerOf('', 'team_1_2_LATE_3_4_labs.zip')?.owners).toMatchObject([{ id: '3', name: 'team_1_2' }])
})

it('grades the class beside odd submissions and damaged results, and prints no escape code', async () => {
  const path = `labs/03-scheduler/src/${labs[2]!.steps[0]!.files[0]}`
  put('class/ann/a.zip', work(RIGHT, '3.1'))
  put(`class/brackets/${path}`, `export const a = ${'['.repeat(100_000)}${']'.repeat(100_000)}`)
  put(`class/chain/${path}`, `export const a = () => a${'.a'.repeat(5000)}`)
  put('class/file/labs/03-scheduler', '')
  put('class/metadata/submission_metadata.yml', '{')
  put(`class/${'王'.repeat(84)}/a.zip`, work(RIGHT, '3.1'))
  put('class/x\x1b]0;title\x07/a.zip', work(RIGHT, '3.1'))
  put(`results/${WRITTEN_FILES}`, '[]')
  put('results/ann.json', '{"name":"ann","labs":[{"steps":[{}]}]}')
  put('results/.applied-decisions', '{"cut')
  put('results/overrides.yaml', 'due: 2026-03-01')
  printed = ''
  const paths = readdirSync(join(place, 'class')).map((name) => join(place, 'class', name))
  await main([...paths, '--step', '3.1', '--out', join(place, 'results'), '--trust'], STAND_INS)
  const { rows } = readTable(join(place, 'results/grades.csv'))
  expect(rows.filter(([, , , points]) => Number(points) > 0)).toHaveLength(3)
  expect(result('grades.csv')).toMatch(/^brackets,.*nested too deeply.*\r?\nchain,.*nested too deeply/m)
  expect(printed).toMatch(/applied-decisions is damaged.*ann\.json is damaged/s)
  expect(result('ann.json.damaged')).toContain('"steps":[{}]')
  expect(printed).not.toContain('\x1b]')
})

it.each([
  ['partial: all', '5 of 10'],
  ['partial: all\nweights: { 3: 2 }\nstudents: { ann: { extra: 1 } }', '11 of 20'],
  ['oral: 5', '? of 15'],
])('tells the same points in the line of progress as in the table: %j', async (decisions, total) => {
  const paths = [put('class/ann.zip', work(HALF, '3.1')), '--overrides', put('decisions.yaml', decisions)]
  printed = ''
  await main([...paths, '--step', '3.1', '--trust'], STAND_INS)
  const lines = printed.split('\n').map((line) => line.trim().replace(/ +/g, ' '))
  expect(lines).toContain(`ann ${total}`)
  expect(lines).toContain(`1 of 1: ann: ${total} points`)
})

it('tells each result of a group in the line of progress, if its members get different points', async () => {
  const decisions = put('decisions.yaml', 'owners: { team: [ann, bob, cy] }\nstudents: { ann: { extra: 1 } }')
  printed = ''
  await main(
    [put('class/team.zip', work(RIGHT, '3.1')), '--overrides', decisions, '--step', '3.1', '--trust'],
    STAND_INS,
  )
  expect(printed).toMatch(/^1 of 1: \w+: 11 of 10 points, 10 of 10 points$/m)
})

it("takes the answers that it has printed, also into a group's report, and keeps the seed of each step", async () => {
  const file = download('1.zip', { 'red_1_10_labs.zip': work(LACKS_HELPER, '3.1', '3.3') })
  const roster = put('roster.csv', 'id,name,group\n1,Ann Lee,Red\n2,Bob Ray,Red\n')
  const flags = ['--roster', roster, '--gradebook', put('canvas.csv', CANVAS), '--column', 'Week 1', '--feedback']
  const run = (steps: string) => grade('Week 1', file, '--step', steps, ...flags)
  await run('3.1')
  expect(await run('3.1,3.3')).toEqual(['', '', '', ''])
  expect(printed).toContain(`--only 1 --step 3.1 --seed ${lastSeed - 1}\n`)
  expect(result('class.html')).toContain(`--only 1 --step 3.3 --seed ${lastSeed}<`)

  const answers = printed.split('\n').filter((line) => /"3\.1": 10|"3\.3": 0/.test(line))
  put('results/overrides.yaml', answers.join('\n'))
  expect(await run('3.1,3.3')).toEqual(['50', '50', '', ''])
  const [returned] = Object.values(unzipSync(readFileSync(join(place, 'results/feedback-canvas.zip'))))
  expect(strFromU8(unzipSync(returned!)['report.html']!)).toContain('10 of 20 points')

  await main([file, '--step', '3.1', '--seed', '4711', '--trust'], STAND_INS)
  expect(printed).toContain('--seed 4711')
  put('results/overrides.yaml', 'students: { "1": { points: 10 } }')
  await expect(run('3.1')).rejects.toThrow('must name each step, as in { "3.1": 10 }')
})

/** The answer that was printed under this label, with a comment behind it. */
function answerUnder(label: string): string {
  const lines = printed.split('\n')
  const at = lines.findIndex((line) => line.includes(label))
  expect(at, printed).toBeGreaterThan(0)
  return `${lines[at + 1]}  # as agreed\n`
}

const ANN = 'Last Name,First Name,Username,Student ID,Lab [Total Pts: 100 Score] |7\nLee,Ann,ann,s1,\n'
const ANNS_UPLOAD = 'Lab_ann_attempt_2026-03-01-10-00-00_labs.zip'

it('asks when a deadline meets a new step, but not when some of its steps are graded again', async () => {
  const file = download('1.zip', { [ANNS_UPLOAD]: work(RIGHT, '3.1', '3.2', '3.3') })
  const run = (steps: string) => grade('Lab', file, '--step', steps, '--gradebook', put('a.csv', ANN), '--column=Lab')
  put('results/overrides.yaml', DUE_MARCH_1)
  expect(await run('3.1,3.2')).toEqual(['100'])
  const extended = DUE_MARCH_1.replace('03-01', '03-02')
  put('results/overrides.yaml', extended)
  for (const step of ['3.1', '3.2']) {
    // Only the column's lost step is asked about.
    expect([await run(step), printed.match(/^ +\? .*/gm)]).toEqual([[''], [expect.stringContaining('more steps')]])
    expect(await run('3.1,3.2')).toEqual(['100'])
  }
  expect([await run('3.1-3.3'), await run('3.1-3.3')]).toEqual([[''], ['']])
  put('results/overrides.yaml', extended + answerUnder('If this is the same assignment'))
  expect(await run('3.1-3.3')).toEqual(['100'])
})

it("asks before the default column loses another assignment's points", async () => {
  const file = download('1.zip', { 'leeann_1_10_labs.zip': work(RIGHT, '3.1', '3.2') })
  const fresh = 'Student,ID,SIS User ID,SIS Login ID,Section\nPoints Possible,,,,\n"Lee, Ann",1,s1,ann,A\n'
  const imported = fresh
    .replace('Section', '$&,Brain & Muscle (5)')
    .replace(',,,,', '$&,100')
    .replace(',A\n', ',A,10\n')
  const run = (steps: string, text: string) => grade('Brain', file, '--step', steps, '--gradebook', put('a.csv', text))
  expect([await run('3.1', imported), printed]).toEqual([['10'], expect.stringContaining('has points already')])
  expect([await run('3.1', fresh), await run('3.1', imported)]).toEqual([['10'], ['100']])
  expect([await run('3.2', imported), printed]).toEqual([['10'], expect.stringContaining('was written for 3.1')])
  put('results/overrides.yaml', answerUnder('If this is the same assignment'))
  expect(await run('3.2', imported)).toEqual(['100'])
})

it.each([
  { decisions: 'oral: 10', upload: work(RIGHT, '3.1'), label: 'To give a mark', cell: '100' },
  { decisions: 'oral: 10\nstudents: { ann: { oral: 10 } }', upload: 'Rar!', label: 'To give no points', cell: '50' },
  { decisions: 'students: { ann: { extra: 1 } }', upload: 'Rar!', label: 'To give full points', cell: '110' },
  { decisions: '', upload: work(RIGHT, '3.2'), label: 'To give no points', cell: '0' },
  {
    decisions: `${LATE}due: 2026-03-01T09:00Z`,
    upload: work(RIGHT, '3.1'),
    label: "computer's zone",
    cell: new Date('2026-03-01T10:00') > new Date('2026-03-01T09:00Z') ? '90' : '100',
  },
])('holds a grade back until "$label" is pasted: $decisions', async ({ decisions, upload, label, cell }) => {
  const file = download('1.zip', { [ANNS_UPLOAD]: upload })
  const run = () => grade('Lab', file, '--step', '3.1', '--gradebook', put('a.csv', ANN))
  put('results/overrides.yaml', decisions)
  expect(await run()).toEqual([''])
  expect(result('ann.html')).toContain('These points are provisional')
  put('results/overrides.yaml', `${decisions}\n${answerUnder(label)}`)
  expect(await run()).toEqual([cell])
  expect(result('ann.html')).not.toContain('These points are provisional')
})
