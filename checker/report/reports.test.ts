/** Reports say what was graded, and what a submission wrote stays text in each of them. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { fromBufferPromise } from 'yauzl'
import { readCatalog } from '#course/catalog.ts'
import { versionNumber } from '#course/version-number.ts'
import { createPaint } from '#terminal/paint.ts'
import { finalGrade } from '../grade/final-grade.ts'
import { limitTo, sum } from '../grade/merge.ts'
import { readDecisions } from '../grade/read-decisions.ts'
import { readTable } from '../intake/spreadsheet.ts'
import { type Isolation, processIsolation } from '../judge/sandbox/isolate.ts'
import type { Decisions, HiddenTestVisibility } from '../shared/decisions.ts'
import type { GradeStatus, KeptStep, SubmissionGrade } from '../shared/results.ts'
import { classPage } from './class-page.ts'
import { writeFeedback } from './feedback.ts'
import { FORMATS, gradescopeOf, junitOf, prairieLearnOf } from './formats.ts'
import { studentPage, studentText } from './student-page.ts'
import { tableOf } from './table.ts'
import { writeReports } from './write-reports.ts'

const EVIL = '<script>alert(1)</script>"\'&\u001b[31mred\u001b[0m\u202e'

function step(id: string, status: GradeStatus, more: Partial<KeptStep> = {}): KeptStep {
  const points = status === 'passed' ? 10 : 0
  const parts = [true, true, true, false].map((passed, at) => ({ name: `part${at}`, passed }))
  const counts = {
    passed: 3,
    total: 4,
    ...(status === 'wrong' && { parts }),
    detail: '',
    report: status === 'wrong' ? EVIL : '',
  }
  return { step: id, title: `Step ${id}`, star: false, status, points, maxPoints: 10, key: '', ...counts, ...more }
}

function gradeOf(
  id: string,
  name: string,
  steps: readonly KeptStep[],
  more: Partial<SubmissionGrade> = {},
): SubmissionGrade {
  const labs = [{ lab: 3, name: '03-scheduler', title: 'Scheduler', steps, processorMs: 0, judgedApart: true }]
  return { id, name, path: '/submissions/x', status: 'graded', ...sum(labs), labs, ...more }
}

const ann = gradeOf('101', 'Ann Lee', [step('3.1', 'passed'), step('3.2', 'passed')])
const eve = gradeOf('102', `=cmd|'x'!A1 ${EVIL}`, [step('3.1', 'passed'), step('3.2', 'wrong')])
const bob = gradeOf('103', 'Böb', [], { status: 'rejected', reason: EVIL, labs: [], maxPoints: 20 })

/** The cells by the title of their column. */
const recordsIn = (file: string) => {
  const { columns, rows } = readTable(file)
  return rows.map((cells) => Object.fromEntries(columns.map((column, index) => [column, cells[index]])))
}

let place: string
const read = (name: string) => readFileSync(join(place, name), 'utf8')
beforeAll(() => {
  place = mkdtempSync(join(tmpdir(), 'reports-'))
})
afterAll(() => rmSync(place, { recursive: true, force: true }))

describe('reports', () => {
  it('print a row for each student and lab, with a question mark for points in doubt', () => {
    const later = [step('3.2', 'passed'), step('3.3', 'passed')]
    const grades = [
      gradeOf('4711', 'Ann Lee', [step('3.1', 'passed'), ...later]),
      gradeOf('4713', "Finn O'Neil", [step('3.1', 'wrong'), ...later], { passedAtHome: ['3.1'] }),
    ]
    expect(tableOf(grades, createPaint(false))).toMatch(
      /Ann Lee +30 of 30\n +3 +Scheduler +10 +10 +10 +30 of 30\n\n +Finn O'Neil +\? of 30\n +3 +Scheduler +0 +10 +10 +20 of 30/,
    )
  })

  it("show no grade after an error, and keep the assignment's maximum", () => {
    const lab = readCatalog().find(({ number }) => number === 3)!
    const busy = gradeOf('104', 'Ida', [step('3.1', 'passed')], { status: 'error', reason: 'the machine was too busy' })
    const grade = limitTo(busy, [{ ...lab, steps: lab.steps.slice(0, 3) }])
    writeReports(join(place, 'busy'), [grade], processIsolation)
    expect(read('busy/class.html')).toContain('no grade (maximum 30)')
    for (const name of ['104.html', '104.txt'])
      expect(read(`busy/${name}`)).toContain('no grade yet. The maximum is 30 points')
    expect(recordsIn(join(place, 'busy/grades.csv'))).toMatchObject([{ points: '', maximum: '30', 'step 3.1': '' }])
    expect(finalGrade(grade, { weights: { '3.2': 2 }, bonus: ['3.3'] }).maxPoints).toBe(30)
    expect(finalGrade(grade, { students: { '104': { excused: ['3.1'] } } })).toMatchObject({
      isExcused: false,
      maxPoints: 20,
    })
  })

  it('warn of ids that differ only in case', () => {
    const grades = ['Alex', 'alex', 'bob'].map((id) => gradeOf(id, id, [step('3.1', 'passed')]))
    const sentences = writeReports(join(place, 'namesakes'), grades, processIsolation)
    expect(sentences).toEqual([expect.stringMatching(/only in case.*: alex. Alex/)])
  })

  it('keep text as text', () => {
    writeReports(place, [ann, eve, bob], processIsolation)
    for (const name of ['class.html', '102.html', '103.html', 'junit.xml']) {
      for (const raw of ['<script', '\u001b', '\u202e']) expect(read(name)).not.toContain(raw)
      expect(read(name)).toContain('&lt;script&gt;')
    }
    for (const name of ['102.txt', 'grades.csv', 'results.json']) {
      for (const raw of ['\u001b', '\u202e']) expect(read(name), name).not.toContain(raw)
    }
    const cells = recordsIn(join(place, 'grades.csv')).find(({ id }) => id === '102')
    expect(cells).toMatchObject({ id: '102', points: '10', maximum: '20', 'step 3.1': '10' })
    expect(cells?.name).toMatch(/^'=cmd/)
    for (const value of [gradescopeOf, prairieLearnOf].map((of) => of({ grade: eve, final: finalGrade(eve) }))) {
      expect(JSON.stringify(value)).not.toContain('\\u001b')
    }
  })

  it('name the version of the kit that has written them', () => {
    writeReports(place, [ann, eve, bob], processIsolation)
    expect(JSON.parse(read('results.json')).checkerVersion).toBe(versionNumber())
    expect(read('class.html')).toContain(`Muscle ${versionNumber()}`)
  })

  it('tell of hidden tests what the instructor allows', () => {
    const lee = gradeOf('104', 'Lee', [step('3.1', 'passed'), step('3.1h', 'wrong', { report: 'expected 42' })])
    const told = (hidden: HiddenTestVisibility) => studentText(lee, finalGrade(lee, { hidden }))
    expect(told('nothing')).not.toContain('3.1h')
    expect(told('count')).toContain('3.1h Step 3.1h: 3 of 4 tests pass')
    expect(told('count')).not.toContain('42')
    expect(told('all')).toContain('expected 42')
  })

  it('say what was around the code, and that points without a sandbox are provisional', () => {
    const texts = (sandbox: Isolation['name']) => {
      const mia = gradeOf('106', 'Mia', [step('3.1', 'passed')])
      const grade = { ...mia, labs: mia.labs.map((lab) => ({ ...lab, sandbox })) }
      const row = { grade, final: finalGrade(grade) }
      const platforms = [gradescopeOf(row), prairieLearnOf(row)]
      const table = tableOf([grade], createPaint(false))
      return [
        studentPage(grade, row.final),
        classPage([row], { groups: 0 }),
        junitOf([grade]),
        table,
        JSON.stringify(platforms),
      ]
    }
    for (const text of texts('docker')) expect(text).toContain('Sandbox: docker')
    for (const text of texts('process')) expect(text).toContain('Provisional: the code ran without a sandbox')
  })

  it('name lines that reach for what no lab needs, to the instructor only', () => {
    const sly = gradeOf('105', 'Sly', [step('3.1', 'passed')])
    const labs = sly.labs.map((lab) => ({ ...lab, reaches: ['queue.ts:1 uses node:fs'] }))
    writeReports(join(place, 'sly'), [{ ...sly, labs }], processIsolation)
    expect(read('sly/class.html')).toContain('lab 3: queue.ts:1 uses node:fs')
    expect(read('sly/105.html')).not.toContain('node:fs')
  })

  it('put points under the number of their step, also when only some steps were judged', () => {
    const lines = tableOf([gradeOf('107', 'Kim', [step('3.2', 'passed'), step('3.10', 'wrong')])], createPaint(false))
    const [header = '', , scheduler = ''] = lines.split('\n').filter((line) => line.trim() !== '')
    for (const [number, points] of [
      ['.2', '10'],
      ['.10', '0'],
    ] as const) {
      expect(scheduler.slice(0, header.indexOf(number) + number.length).trimEnd()).toMatch(new RegExp(` ${points}$`))
    }
  })

  it('show who needs a look, and the hardest steps', () => {
    const page = read('class.html')
    expect(page).toContain('rejected: ')
    expect(page).toContain('<td>3.2 Step 3.2</td><td>1 of 2 students who started it did not pass</td>')
  })

  it('end the sentences of the class page with one full stop', () => {
    const page = classPage([], { groups: 0 }, ['Nothing was handed in: Hugo Sand', 'That is all.'])
    for (const text of ['0 students have handed in.', 'Nothing was handed in: Hugo Sand.', 'That is all.'])
      expect(page).toContain(`<p>${text}</p>`)
  })

  it('count for build servers what passed and what did not', () => {
    const suites = [...junitOf([ann, eve, bob]).matchAll(/tests="(\d)" failures="(\d)" skipped="(\d)" errors="(\d)"/g)]
    expect(suites.map((match) => match.slice(1).join(' '))).toEqual(['2 0 0 0', '2 1 0 0', '1 0 0 1'])
  })
})

describe('what autograders read', () => {
  const print = (format: string, ...grades: SubmissionGrade[]) =>
    FORMATS[format]!({ grades, decisions: undefined, isolation: processIsolation })
  const read = (format: string, grade: SubmissionGrade) => JSON.parse(print(format, grade)!) as unknown

  it('names each step with its points, in the words of each platform', () => {
    expect(read('check50', eve)).toMatchObject({
      results: [
        { passed: true, cause: null },
        { passed: false, cause: { rationale: expect.any(String) } },
      ],
    })
    const tests = [{ status: 'pass', message: null }, { status: 'fail' }]
    expect(read('exercism', eve)).toMatchObject({ version: 3, status: 'fail', message: null, tests })
    expect(read('exercism', bob)).toMatchObject({ status: 'error', message: expect.stringContaining('rejected') })
    expect(read('classroom50', eve)).toMatchObject({ score: 10, 'max-score': 20, tests: [{ score: 10 }, { score: 0 }] })
    expect(print('autolab', eve)?.split('\n').at(-1)).toBe('{"scores":{"3.1":10,"3.2":0}}')
    expect(print('tap', ann, eve)).toContain('1..4\nok 1 - Ann Lee: 3.1 Step 3.1\n')
    expect(print('tap', ann, eve)).toContain('\nnot ok 4 - ')
    expect(print('nbgrader', ann, eve, bob)?.split('\r\n')[1]).toBe('brain-and-muscle,,,101,Ann Lee,,,20,,20,20')
  })

  it.each<[Decisions, number, number]>([
    [{ partial: 'all' }, 18, 20],
    [{ bonus: ['3.1'], partial: 'all' }, 10, 10],
    [{ students: { 102: { extra: -15 } } }, 0, 20],
  ])('has only whole numbers up to the maximum for Classroom 50: %j', (decisions, score, maximum) => {
    type Scores = { score: number; 'max-score': number }
    const text = FORMATS.classroom50!({ grades: [eve], decisions, isolation: processIsolation })!
    const result = JSON.parse(text) as Scores & { tests: Scores[] }
    expect(result).toMatchObject({ score, 'max-score': maximum })
    expect(result.tests.filter((test) => !Number.isInteger(test.score) || test.score > test['max-score'])).toEqual([])
  })

  it('is nothing when there is no grade, so that the earlier one stays', () => {
    const failed = { ...bob, status: 'error' as const }
    const silent = Object.keys(FORMATS).filter((format) => print(format, failed) === undefined)
    expect(silent).toEqual(['gradescope', 'autolab', 'check50', 'classroom50'])
  })

  it('keeps text as text', () => {
    for (const raw of ['\u001b', '\u202e']) {
      for (const format of Object.keys(FORMATS)) expect(print(format, eve), format).not.toContain(raw)
    }
  })
})

describe('the gradebook of a platform', () => {
  const fill = (export_: string, column?: string) => {
    const file = join(place, 'export.csv')
    writeFileSync(file, export_)
    writeReports(place, [ann, eve, bob], processIsolation, { gradebook: file, column })
    return recordsIn(join(place, 'gradebook.csv'))
  }

  it('is filled for Canvas, and keeps what else is there', () => {
    const header = 'Student,ID,SIS User ID,SIS Login ID,Section,Essay (7),Labs (8)\n'
    const people = '"    Points Possible",,,,,5,30\n"Lee, Ann",101,s1,ann,A,-4,\n"Ray, Bob",103,s3,bob,A,3,17\n'
    const rows = fill(header + people, 'Labs (8)')
    expect(rows.map((row) => [row['Essay (7)'], row['Labs (8)']])).toEqual([
      ['5', '30'],
      ['-4', '30'],
      ['3', '17'],
    ])
  })

  it('is filled for Moodle, up to its own maximum', () => {
    const rows = fill(
      'Identifier;Full name;Status;Grade;Maximum Grade;Last modified (grade)\nParticipant 102;Eve;-;;100;-\n',
    )
    expect(rows[0]?.Grade).toBe('50')
  })
})

describe('an export comes back with the points, and otherwise unchanged, byte for byte', () => {
  const worksheet = (maximum: string, rows: readonly string[]) => [
    `Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Feedback`,
    ...rows.map((row) => row.replace('MAX', maximum)),
  ]
  const moodle = [
    'Participant 101,Ann Lee,Submitted,{10},MAX,Yes,-,"- please\ncome"',
    'Participant 999,"Ray, ""Bob""",-,,MAX,Yes,-,=1+1',
  ]
  const german = [
    'ID,Vollständiger Name,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Abgabe),Feedback',
    'Teilnehmer/in101,Ann Lee,Abgegeben,"{5,5}","5,50",Ja,"Samstag, 28. Februar 2026, 20:14",- bitte',
    'Teilnehmer/in999,Bob Ray,Abgegeben,,"5,50",Ja,-,',
  ]
  const canvas = [
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab 6 (5501),Final Score',
    '    Points Possible,,,,,100.00,(read only)',
    '"Lee, Ann",101,s1,ann,A,{100},',
    '"Student, Test",999,,x,A,,',
  ]
  const blackboard = [
    '"Last Name","First Name","Username","Student ID","Last Access","Availability","Lab 6 [Total Pts: 50 Score] |55123"',
    '"Lee","Ann","101","s4","2026-03-01 10:00:00","Yes",{50}',
    '"Ray","Bob","999","s5","2026-03-01 10:00:00","Yes",""',
  ]

  // In brackets stand the points that are expected.
  it.each<[string, string, string?]>([
    ['Moodle', worksheet('10.00', moodle).join('\n')],
    ['Moodle in German', german.join('\r\n')],
    ['Moodle with mixed line ends', `\ufeff${worksheet('10.00', moodle).join('\r\n').replace('\r\n', '\n')}\n`],
    ['Canvas', canvas.join('\n'), 'Lab 6'],
    ['Blackboard', blackboard.join('\r\n')],
  ])('%s', (title, text, column) => {
    const file = join(place, 'sheet.csv')
    // Blackboard quotes empty cells, too.
    writeFileSync(file, text.replace(/"?\{.*\}"?/, title === 'Blackboard' ? '""' : ''))
    writeReports(join(place, 'sheets'), [ann], processIsolation, { gradebook: file, column })
    expect(read('sheets/gradebook.csv')).toBe(text.replace(/[{}]/g, ''))
  })

  it('says for whom there are no points, and who is missing', () => {
    const file = join(place, 'sheet.csv')
    writeFileSync(file, worksheet('10.00', moodle).join('\n').replace('{10}', ''))
    const missed = writeReports(join(place, 'missed'), [ann, eve], processIsolation, { gradebook: file })
    expect(missed.join('\n')).toMatch(
      /without points from this run: Ray, "Bob"\n.*without a row in the gradebook: =cmd/,
    )
  })

  it('asks when a column is in doubt', () => {
    const file = join(place, 'sheet.csv')
    const two = blackboard.map(
      (line, index) => `${line.replace(/\{\d+\}/, '')},${index === 0 ? '"Lab 3 [Total Pts: 9 Score] |7"' : ''}`,
    )
    writeFileSync(file, two.join('\n'))
    const fill = (column?: string) =>
      writeReports(join(place, 'doubt'), [ann], processIsolation, { gradebook: file, column })
    expect(() => fill()).toThrow('Name one with --column: Lab 6 [Total Pts: 50 Score] |55123, Lab 3')
    expect(fill('Lab 3')).toHaveLength(1)
  })
})

describe('the gradebook, when judging has failed', () => {
  it('keeps what the export says, because earlier points may be those of other files', () => {
    const failed = { status: 'error', reason: 'grade again' } as const
    const half = gradeOf('201', 'Half', [step('3.1', 'passed')], failed)
    const whole = gradeOf('202', 'Whole', [step('3.1', 'passed'), step('3.2', 'wrong')], failed)
    const file = join(place, 'export.csv')
    writeFileSync(
      file,
      'Identifier,Full name,Grade,Maximum Grade\nParticipant 201,Half,7,100\nParticipant 202,Whole,7,100\n',
    )
    writeReports(join(place, 'failed'), [half, whole], processIsolation, { gradebook: file })
    const rows = recordsIn(join(place, 'failed/gradebook.csv'))
    expect(rows.map(({ Grade }) => Grade)).toEqual(['7', '7'])
  })
})

describe('reports go back to the platform', () => {
  /** Text by the name of its file, also of archives in the archive. */
  async function filesIn(archive: Buffer): Promise<[name: string, text: string][]> {
    const zip = await fromBufferPromise(archive)
    const files: [string, string][] = []
    for await (const entry of zip.eachEntry()) {
      const content = await buffer(await zip.openReadStreamPromise(entry))
      if (/\.zip$/.test(entry.fileName)) {
        files.push(
          ...(await filesIn(content)).map(([name, text]): [string, string] => [`${entry.fileName}/${name}`, text]),
        )
      } else files.push([entry.fileName, (/gz$/.test(entry.fileName) ? gunzipSync(content) : content).toString('utf8')])
    }
    return files
  }
  const from = (grade: SubmissionGrade, entry: string) => ({ ...grade, entry })
  const feedback = (grades: readonly SubmissionGrade[]) => {
    writeReports(place, grades, processIsolation)
    return writeFeedback(place, grades)
  }

  it('Moodle: name, number, two words for the plugin, and the file’s name, with one underscore between them', async () => {
    const grades = [
      from(ann, 'Ann_Lee_101_assignsubmission_file_'),
      from(bob, 'Böb_103_assignsubmission_onlinetext'),
      from(eve, 'Eve_102_assignsubmission_file_labs.zip'),
    ]
    const said = await feedback([
      ...grades,
      gradeOf('109', 'Mail', []),
      { ...from(ann, 'Failed_1_assignsubmission_file_'), id: '110', name: 'Failed', status: 'error' },
    ])
    expect(said).toEqual([
      `Reports to upload (3): ${join(place, 'feedback-moodle.zip')}`,
      'Reports that are not in any zip to upload: Mail; Failed',
    ])
    const files = await filesIn(readFileSync(join(place, 'feedback-moodle.zip')))
    expect(files).toEqual([
      ['Ann Lee_101_assignsubmission_file_report.html', read('101.html')],
      ['Böb_103_assignsubmission_onlinetext_report.html', read('103.html')],
      ['Eve_102_assignsubmission_file_report.html', read('102.html')],
    ])
  })

  it("a group's report has only the points that were decided alike for all members", async () => {
    const steps = [step('3.1', 'wrong'), step('3.2', 'wrong')]
    const pair = ['1', '2'].map((id) => ({ ...from(gradeOf(id, id, steps), 'pair_1_900_queue.ts'), group: 'Pair' }))
    const students = { 1: { points: { '3.1': 3, '3.2': 10 } }, 2: { points: { '3.1': 3, '3.2': 4 } } }
    await writeFeedback(place, pair, { students })
    const [report] = await filesIn(readFileSync(join(place, 'feedback-canvas.zip')))
    expect(report![1]).toMatch(/\b3 of 20 points/)
  })

  it('Canvas: the name of the submitted file, and what this name promises', async () => {
    const said = await feedback([
      from(ann, 'leeann_LATE_101_900_labs.zip'),
      from(eve, 'eve_102_901_queue.ts'),
      from(bob, 'bob_103_902_labs.tar.gz'),
      from(gradeOf('109', 'Typed', []), 'typed_109_text.html'),
    ])
    expect(said[1]).toBe('Reports that are not in any zip to upload: Typed')
    const [zip, text, tar] = await filesIn(readFileSync(join(place, 'feedback-canvas.zip')))
    expect(zip).toEqual(['leeann_LATE_101_900_labs.zip/report.html', read('101.html')])
    expect(text).toEqual(['eve_102_901_queue.ts', read('102.txt')])
    expect(tar![0]).toBe('bob_103_902_labs.tar.gz')
    expect(tar![1]).toContain(read('103.html'))
  })
})

describe('the ends of the arithmetic', () => {
  const gradebookOf = (decisions: Decisions) => {
    const file = join(place, 'ends.csv')
    writeFileSync(file, 'Identifier,Full name,Grade,Maximum Grade\nParticipant 101,Ann Lee,,100\n')
    writeReports(join(place, 'ends'), [ann], processIsolation, { gradebook: file, decisions })
    return recordsIn(join(place, 'ends/gradebook.csv'))[0]?.Grade
  }

  it.each<Decisions>([
    { weights: { '3.1': 0, '3.2': 0 } },
    { bonus: ['3.1', '3.2'] },
    { bonus: ['3.1'], students: { 101: { excused: ['3.2'] } } },
  ])('a maximum of 0 is a question, and no grade: %j', (decisions) => {
    expect(gradebookOf(decisions)).toBe('')
    expect(read('ends/class.html')).toContain('The maximum is 0')
    expect(prairieLearnOf({ grade: ann, final: finalGrade(ann, decisions) })).toMatchObject({ gradable: false })
  })

  it('only excused steps are no grade, and no question', () => {
    expect(gradebookOf({ students: { 101: { excused: ['3.1', '3.2'] } } })).toBe('')
    expect(read('ends/class.html')).not.toContain('Questions to you')
    expect(read('ends/101.txt')).toContain('Excused: there is no grade')
  })

  it('a bonus above the maximum is named, and Moodle gets its maximum', () => {
    expect(gradebookOf({ bonus: ['3.2'] })).toBe('100')
    expect(read('ends/101.txt')).toMatch(/20 of 10 points[\s\S]*10 of 10 points[\s\S]*10 bonus points/)
  })

  const lee = gradeOf('104', 'Lee', [step('3.1', 'passed'), step('3.2', 'wrong'), step('3.2h', 'wrong')])

  it('an excused step takes its hidden tests along', () => {
    expect(finalGrade(lee, { students: { 104: { excused: ['3.2'] } } })).toMatchObject({ points: 10, maxPoints: 10 })
  })

  it.each<[Decisions, number]>([
    [{ bonus: ['3.2'] }, 10],
    [{ bonus: ['3.2h'] }, 20],
    [{ weights: { '3.2': 0 } }, 10],
    [{ weights: { 3: 2, '3.2': 3 } }, 80],
    [{ weights: { 3: 2, '3.2h': 0.5 } }, 45],
  ])('a hidden row follows its step, unless it is named: %j', (decisions, maxPoints) => {
    expect(finalGrade(lee, decisions).maxPoints).toBe(maxPoints)
  })

  it('an answer about a step names its hidden row, too', () => {
    const table = tableOf([{ ...lee, passedAtHome: ['3.2'] }], createPaint(false), { weights: { '3.2h': 0.5 } })
    expect(table).toContain('students: { "104": { points: { "3.2": 10, "3.2h": 5 } } }')
    expect(table).toContain('students: { "104": { points: { "3.2": 0, "3.2h": 0 } } }')
  })

  it('a total is the sum of what the report lists', () => {
    const students = { 104: { late_days: 1, extra: 2 } }
    const late = { percent_per_day: 10 }
    const decisions: Decisions = {
      partial: 'all',
      weights: { '3.2': 0.25, '3.2h': 1 },
      hidden: 'nothing',
      late,
      students,
    }
    writeReports(join(place, 'sum'), [lee], processIsolation, { decisions })
    const [total, ...listed] = read('sum/104.txt').match(/[\d.]+ (of [\d.]+ |extra )?points/g) ?? []
    expect(total).toBe('19.4 of 22.5 points')
    expect(listed).toEqual([
      '7.5 of 10 points',
      '2 extra points',
      '1.98 points',
      '10 of 10 points',
      '1.88 of 2.5 points',
    ])
    expect(recordsIn(join(place, 'sum/grades.csv'))[0]).toMatchObject({
      points: '19.4',
      'late, extra and oral': '0.02',
    })
    expect(tableOf([lee], createPaint(false), decisions)).toMatch(/ 10 +1\.88 +7\.5 +19\.38 of 22\.5/)
  })

  it('a stored result without parts opens, and its partial credit is a question', () => {
    const { parts: _, ...stored } = step('3.2', 'wrong')
    const old = gradeOf('104', 'Lee', [stored])
    expect(finalGrade(old)).toMatchObject({ points: 0, questions: [] })
    expect(finalGrade(old, { partial: 'all' }).questions).toEqual([expect.stringContaining('3.2: the share')])
  })
})

describe('what the instructor decided', () => {
  const decide = (decisions: Decisions, grade = eve) =>
    finalGrade({ ...grade, submitted: '2026-01-12T10:00Z' }, decisions)

  it.each<[string, Decisions, number, number]>([
    ['nothing', {}, 10, 20],
    ['a share of a step', { partial: ['3.2'] }, 17.5, 20],
    ['a weight for a lab', { weights: { 3: 2 } }, 20, 40],
    ['a bonus step', { bonus: ['3.1'] }, 10, 10],
    ['extra points', { students: { 102: { extra: 2.5 } } }, 12.5, 20],
    ['an excused step', { students: { 102: { excused: ['3.2'] } } }, 10, 10],
    ['points by hand', { students: { 102: { points: { '3.2': 4 } } } }, 14, 20],
    ['late days', { due: '2026-01-10T12:00Z', late: { free_days: 1, percent_per_day: 10 } }, 9, 20],
    [
      'late days with partial credit',
      { due: '2026-01-10T12:00Z', late: { percent_per_day: 10 }, partial: 'all' },
      14,
      20,
    ],
    ['an oral mark alone', { weights: { 3: 0 }, oral: 10, students: { 102: { oral: 7 } } }, 7, 10],
    [
      'no late days for one',
      { due: '2026-01-10', late: { percent_per_day: 10 }, students: { 102: { late_days: 0 } } },
      10,
      20,
    ],
  ])('counts: %s', (_, decisions, points, maxPoints) => {
    expect(decide(decisions)).toMatchObject({ points, maxPoints })
  })

  it.each([
    'Monday, 12 January 2026, 10:15 PM',
    'Montag, 12. Januar 2026, 22:15',
    'lundi 12 janvier 2026, 22:15',
    '2026年1月12日 星期一 22:15',
  ])('reads the times of Moodle: %s', (submitted) => {
    expect(finalGrade({ ...eve, submitted }, { due: '2026-01-10T23:59' }).lateDays).toBe(2)
  })

  it.each([
    ['a day of 25 hours', '2026-10-24T23:59', 'Sonntag, 25. Oktober 2026, 23:30', 1],
    ['the same in UTC', '2026-10-24T21:59Z', '2026-10-25T22:30Z', 1],
    ['the minute after that day', '2026-10-24T23:59', '2026-10-26T00:00', 2],
    ['a week with that day', '2026-10-20', '2026-10-27T23:30', 7],
    ['a day of 23 hours', '2026-03-28T23:59', '2026-03-29T23:59', 1],
    ['the hour after that day', '2026-03-28T23:59', '2026-03-30T00:30', 2],
    ['late in the hour that repeats', '2026-10-25T02:30+02:00', '2026-10-25T02:15+01:00', 1],
    ['on time in the hour that repeats', '2026-10-25T02:15+01:00', '2026-10-25T02:30+02:00', 0],
    ['a day from noon to noon', '2026-10-24T12:00', '2026-10-25T12:00', 1],
  ])('counts late days by the calendar of the course: %s', (_, due, submitted, days) => {
    expect(finalGrade({ ...eve, submitted }, { due, time_zone: 'Europe/Berlin' }).lateDays).toBe(days)
  })

  it('counts for a submission that was rejected, too', () => {
    const rejected = gradeOf('108', 'Rej', [step('3.1', 'not begun')], { status: 'rejected', reason: 'a rar archive' })
    const decisions = { students: { 108: { points: { '3.1': 8 } } } }
    expect(finalGrade(rejected, decisions)).toMatchObject({ points: 8, maxPoints: 10, counts: true })
    expect(finalGrade(rejected)).toMatchObject({ points: 0, counts: false })
  })

  const read = (text: string) => {
    const file = join(place, 'overrides.yaml')
    writeFileSync(file, text)
    return readDecisions(file, new Set(['3', '3.1', '3.10']))
  }

  it('may have no-break spaces, as text from a web page does', () => {
    expect(read('partial:\u00a0all\nbonus: [3.10]')).toEqual({ partial: 'all', bonus: ['3.10'] })
  })

  it('is read as it is written, with quotes or without', () => {
    const text = 'bonus: [3.10]\nweights: {3: 2}\npartial: All\nstudents: {007: {extra: "5", points: {3.10: 8}}}\n'
    expect(read(text)).toEqual({
      bonus: ['3.10'],
      weights: { 3: 2 },
      partial: 'all',
      students: { '007': { extra: 5, points: { '3.10': 8 } } },
    })
  })

  it.each([
    ['students: {102: {extras: 5}}', 'student 102 has no field "extras"'],
    ['students: {102: {extra: five}}', 'student 102: extra must be a number, not "five"'],
    ['weights: {3.11: 2}', 'weights names an unknown step "3.11"'],
    ['time_zone: Berlin', 'time_zone must be a zone such as Europe/Berlin'],
    ['groups: [[1, 2], [2, 3]]', 'groups names "2" twice'],
    ['bonus: [3.10', 'overrides.yaml is not valid YAML'],
    ['due: tomorrow', 'due must be a time such as 2026-01-12T22:15'],
  ])('is refused where it has a mistake: %s', (text, reason) => {
    expect(() => read(text)).toThrow(reason)
  })
})
