/** The way of a pass note: from a learner's folder, through each form of handing in, to the teacher's question. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { prepareNotes } from '#course/passes/note-file.ts'
import { NOTE_FILE } from '#course/passes/pass-note.ts'
import { handInReminder, remindOfNotes } from '#course/passes/reminder.ts'
import { EDITION_CHOICES } from '#course/stubs/stub-tree.ts'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { finalGrade } from './grade/final-grade.ts'
import { describeDelivery } from './grade/grade.ts'
import { openStore } from './grade/store.ts'
import { type Delivery, receive } from './intake/deliveries.ts'
import { gradeLab } from './judge/judge.ts'
import { processIsolation } from './judge/sandbox/isolate.ts'
import { classPage } from './report/class-page.ts'
import { FORMATS } from './report/formats.ts'
import { studentText } from './report/student-page.ts'
import type { Decisions } from './shared/decisions.ts'
import type { KeptStep } from './shared/results.ts'

type Files = Readonly<Record<string, string>>

const labs = readCatalog()
const lab = labs[2]!
const step = lab.steps[0]!
const SRC = `labs/${lab.name}/src/`
const CODE = { 'queue.ts': "import './util'\n// mine\n", 'util.ts': '// helper\n', 'cache.ts': '// next\n' }

const place = mkdtempSync(join(tmpdir(), 'pass-notes-'))
afterAll(() => rmSync(place, { recursive: true }))
const newFolder = () => mkdtempSync(join(place, 'folder-'))
const readFixture = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8')
const noteFileIn = (files: Files) => Object.keys(files).find((name) => NOTE_FILE.test(name))

/** Returns the files of `src` after runs with these results. */
function runAtHome(statuses = ['passed'], savedMeanwhile: Files = {}): Files {
  const root = newFolder()
  writeFiles(join(root, SRC), Object.entries(CODE))
  for (const status of statuses) {
    const notePasses = prepareNotes(root, lab)
    writeFiles(join(root, SRC), Object.entries(savedMeanwhile))
    notePasses([{ step, status }])
  }
  return Object.fromEntries(readFiles(join(root, 'labs', lab.name, 'src')))
}

async function handIn(files: Files, prefix = SRC, isZipped = false): Promise<Delivery> {
  const named = Object.entries(files).map(([path, text]) => [prefix + path, text] as const)
  const folder = newFolder()
  const zip = zipSync(Object.fromEntries(named.map(([path, text]) => [path, strToU8(text)])))
  writeFiles(folder, isZipped ? [[`${basename(folder)}.zip`, Buffer.from(zip)]] : named)
  const deliveries = await receive([folder], { labs, scratch: newFolder() })
  expect(deliveries).toHaveLength(1)
  return deliveries[0]!
}

describe('a pass note', () => {
  it.each([
    SRC,
    'src/',
    'lab3/',
    '',
    'ann_12345_67890_',
    'Ann Lee_12345_assignsubmission_file_',
    'Lab 3_ann_attempt_2026-03-01-10-00-00_',
  ])('arrives with the prefix "%s"', async (prefix) => {
    for (const isZipped of [false, true]) {
      const files = { ...runAtHome(), 'report.pdf': 'words' }
      expect(await handIn(files, prefix, isZipped)).toMatchObject({ passedAtHome: ['3.1'], replaced: [] })
    }
  })

  it('survives other line endings, work on the next step, and a helper that was left out', async () => {
    const { 'util.ts': _, ...rest } = runAtHome()
    const files = Object.entries(rest).map(([path, text]) => [path, `\ufeff${text.replaceAll('\n', '\r\n')}`])
    expect((await handIn({ ...Object.fromEntries(files), 'cache.ts': '// later' })).passedAtHome).toEqual(['3.1'])
  })

  it.each(['queue.ts', 'util.ts'])('does not count once %s has changed', async (path) => {
    expect((await handIn({ ...runAtHome(), [path]: 'let changed' })).passedAtHome).toBeUndefined()
  })

  it('is not written for a failure, or for a file that was saved during the run', () => {
    expect(noteFileIn(runAtHome(['wrong']))).toBeUndefined()
    expect(noteFileIn(runAtHome(['passed'], { 'queue.ts': '// changed' }))).toBeUndefined()
  })

  it('is withdrawn if the same code fails at home later', async () => {
    expect((await handIn(runAtHome(['passed', 'wrong']))).passedAtHome).toBeUndefined()
  })

  it('is read in the format of 92f8d75e', async () => {
    const files = { ...CODE, 'passed-1a2b3c4d.txt': readFixture('./intake/note-92f8d75e.fixture.txt') }
    expect((await handIn(files)).passedAtHome).toEqual(['3.1'])
  })

  it('comes with a reminder, until Git tracks it and all helper files', () => {
    const root = newFolder()
    writeFiles(join(root, SRC), Object.entries(CODE))
    expect(handInReminder(root)).toBeUndefined()
    prepareNotes(root, lab)([{ step, status: 'passed' }])
    expect(handInReminder(root)).toMatch(/including passed-\*\.txt\.$/)
    const git = (...args: string[]) => execFileSync('git', args, { cwd: root, stdio: 'ignore' })
    git('init')
    git('add', '*.ts')
    expect(handInReminder(root)).toContain('git add labs')
    git('add', 'labs')
    expect(handInReminder(root)).toBeUndefined()
    writeFiles(join(root, SRC), [['new-helper.ts', '']])
    expect(handInReminder(root)).toContain('git add labs')
  })

  it.each([
    { isEdition: false, code: CODE['queue.ts'], reminders: 1 },
    { isEdition: false, code: '// changed', reminders: 0 },
    { isEdition: true, code: CODE['queue.ts'], reminders: 3 },
    { isEdition: true, code: '// changed', reminders: 0 },
  ])('is mentioned only once outside an edition, and only if it is current: %j', ({ isEdition, code, reminders }) => {
    const told = vi.spyOn(console, 'error').mockImplementation(() => {})
    onTestFinished(() => told.mockRestore())
    const root = newFolder()
    writeFiles(join(root, SRC), Object.entries({ ...runAtHome(), 'queue.ts': code }))
    if (isEdition) writeFiles(root, [[EDITION_CHOICES, '']])
    for (let run = 0; run < 3; run++) remindOfNotes(root)
    expect(told).toHaveBeenCalledTimes(reminders)
  })

  it("is not written if a partner's note covers the code, so that testing changes no tracked file", () => {
    const root = newFolder()
    const pass = () => prepareNotes(root, lab)([{ step, status: 'passed' }])
    writeFiles(join(root, SRC), [['queue.ts', '// my earlier version']])
    expect(pass()).toBe(true)
    const pulled = { ...CODE, 'passed-1a2b3c4d.txt': readFixture('./intake/note-92f8d75e.fixture.txt') }
    writeFiles(join(root, SRC), Object.entries(pulled))
    const before = readFiles(root)
    expect(pass()).toBe(false)
    expect(readFiles(root)).toEqual(before)
  })

  it('is found beside a description of an attempt that is made to be slow to read', async () => {
    const attempt = 'Lab 3_ann_attempt_2026-03-01-10-00-00'
    const files = Object.entries(runAtHome()).map(([path, text]) => [`_${path}`, text])
    const description = `:${' '.repeat(100_000)}${'(x'.repeat(100_000)}`
    const { passedAtHome } = await handIn({ ...Object.fromEntries(files), '.txt': description }, attempt)
    expect(passedAtHome).toEqual(['3.1'])
  })

  it('has a file of its own for each member of a group', () => {
    expect(noteFileIn(runAtHome())).not.toBe(noteFileIn(runAtHome()))
  })

  it('is ignored if it is damaged or too large, and the code still arrives', async () => {
    const files = runAtHome()
    const name = noteFileIn(files)!
    for (const text of ['{"step":', '{"step":"3.1","files":null}', files[name] + '\n'.repeat(70_000)]) {
      const { passedAtHome, work } = await handIn({ ...files, [name]: text })
      expect([passedAtHome, work?.get(lab.name)?.size]).toEqual([undefined, 3])
    }
  })
})

describe('a step that fails in the checker', () => {
  const FAILED = { status: 'wrong', passed: 23, total: 26, detail: 'pops the oldest pod' } as const

  async function report(files: Files, result: Partial<KeptStep>, decisions?: Decisions) {
    const blank = gradeLab(lab)
    const graded = [{ ...blank, steps: [{ ...blank.steps[0]!, key: 'key', ...result }] }]
    const about = { ...describeDelivery(await handIn(files)), id: 'ann' }
    const grade = { ...about, status: 'graded', points: 0, maxPoints: 10, labs: graded } as const
    const final = finalGrade(grade, decisions)
    const toTeacher = classPage([{ grade, final }], { groups: 0 })
    return { final, toTeacher, toStudent: studentText(grade, final).replace(/\s+/g, ' ') }
  }
  const grade = async (...args: Parameters<typeof report>) => (await report(...args)).final
  const giving = (points: number): Decisions => ({ students: { ann: { points: { '3.1': points } } } })

  it.each([`// Ann Lee\n${CODE['queue.ts']}`, '/** Mine. */\r\n\timport "./util";\r\n'])(
    'raises a question if only comments or formatting have changed since the pass: %j',
    async (text) => {
      const { questions } = await grade({ ...runAtHome(), 'queue.ts': text }, FAILED)
      expect(questions).toHaveLength(1)
    },
  )

  it('needs a look, and keeps its grade, if its code has changed since the pass', async () => {
    const files = { ...runAtHome(), 'queue.ts': `${CODE['queue.ts']}let later = 1` }
    const { final, toTeacher } = await report(files, FAILED)
    expect(final.questions).toEqual([])
    expect(toTeacher).toMatch(/Who needs a look.*3\.1 fails here\. It passed at home/)
    expect((await report(files, { status: 'passed' })).toTeacher).not.toContain('at home')
    expect((await report(files, FAILED, giving(0))).toTeacher).not.toContain('at home')
  })

  it('needs a look if it passes later, and the answer still gives it no points', async () => {
    const { toTeacher } = await report(CODE, { status: 'passed' }, giving(0))
    expect(toTeacher).toContain('3.1 passes, but your decisions give it 0 points')
  })

  it('names its file if that was not handed in', async () => {
    const { 'queue.ts': _, ...files } = runAtHome()
    const { final, toStudent } = await report(files, { status: 'not begun' })
    expect(final.questions).toEqual([expect.stringContaining('but queue.ts was not handed in')])
    expect(toStudent).toContain('but queue.ts was not handed in')
  })

  it('tells the student of the pass at home, and asks for no change after full points', async () => {
    const failed = { ...FAILED, report: 'once you have changed it' }
    expect((await report(runAtHome(), failed, giving(0))).toStudent).toMatch(/passed on your computer.*changed it/)
    const { toStudent } = await report(runAtHome(), failed, giving(10))
    expect(toStudent).toMatch(/passed on your computer.*full points/)
    expect(toStudent).not.toContain('changed it')
  })

  it('keeps its weight and its partial credit in the two answers', async () => {
    const parts = [true, false].map((passed) => ({ name: String(passed), passed }))
    const { inDoubt } = await grade(runAtHome(), { ...FAILED, parts }, { partial: 'all', weights: { 3: 3 } })
    expect(inDoubt).toMatchObject([{ step: '3.1', fullPoints: 30, points: 15 }])
  })

  it('is a question with both results, and earns no points', async () => {
    const question = expect.stringMatching(/^3\.1 passed .* at home.* 23 of 26 .*oldest pod.*may be our sandbox/)
    expect(await grade(runAtHome(), FAILED)).toMatchObject({ points: 0, questions: [question] })
  })

  it('is no question without a note, for hidden tests, or after the answer', async () => {
    expect((await grade(CODE, FAILED)).questions).toEqual([])
    expect((await grade(runAtHome(), { ...FAILED, step: '3.1h' })).questions).toEqual([])
    expect((await grade(runAtHome(), FAILED, { students: { ann: { points: { '3.1': 10 } } } })).questions).toEqual([])
  })
})

describe('a stored result of code that passes only at home', () => {
  function storedBy(commit: string) {
    const folder = newFolder()
    writeFiles(folder, [['ann.json', readFixture(`./grade/result-${commit}.fixture.json`)]])
    return openStore(folder).read('ann')!
  }

  it('keeps its points, and raises no question, if 0f647503 has stored it', () => {
    expect(finalGrade(storedBy('0f647503'))).toMatchObject({ points: 10, maxPoints: 20, questions: [] })
  })

  it('keeps its question if 92f8d75e has stored it', () => {
    const questions = [expect.stringMatching(/^3\.1 passed .* at home/)]
    expect(finalGrade(storedBy('92f8d75e'))).toMatchObject({ points: 10, maxPoints: 20, questions })
  })

  it('keeps the seed of its step, and needs a look, if 5ddb6d13 has stored it', () => {
    const grade = storedBy('5ddb6d13')
    expect(grade.labs[0]!.steps[0]!.seed).toBe(4058270029)
    const page = classPage([{ grade, final: finalGrade(grade) }], { groups: 0 })
    expect(page).toContain('3.1 fails here. It passed at home')
  })

  it.each(['gradescope', 'autolab', 'check50', 'prairielearn', 'exercism'])('asks for a review in %s', (format) => {
    const print = (decisions: Decisions) =>
      FORMATS[format]!({ grades: [storedBy('92f8d75e')], decisions, isolation: processIsolation })
    expect(print({})).toContain('Step 3.1 passed at home')
    expect(print({})).not.toContain('Step 3.3 passed at home')
    expect(print({ students: { ann: { confirmed: true } } })).not.toContain('at home')
  })
})
