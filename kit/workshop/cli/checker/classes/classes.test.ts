/**
 * Generated classes, from the download to `gradebook.csv`: each grade is the true one, or is held back with a question.
 *
 * A failure prints its seed and the smallest story. SEED=… tries other classes, and CLASSES=2000 more of them.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, posix } from 'node:path'
import fc from 'fast-check'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readTable } from '../../../../../checker/intake/spreadsheet.ts'
import { gradeLab } from '../../../../../checker/judge/judge.ts'
import type { judgeSubmission } from '../../../../../checker/judge/judge-submission.ts'
import { main } from '../../checker.ts'
import {
  daysLate,
  needsNoQuestion,
  PEOPLE,
  PERCENT_PER_DAY,
  passes,
  type Story,
  stepsOf,
  story,
  truePercent,
  type Week,
} from './story.fixture.ts'
import { downloadOf, type Files, gradebookOf, pack, timeOf, uploadsOf } from './uploads.fixture.ts'

// These take most of a run's time, and decide nothing about these grades.
vi.mock('../../../../../checker/intake/deep-files.ts', () => ({
  setAsideDeepFiles: (deliveries: unknown) => deliveries,
}))
vi.mock('../../../../../checker/report/copies/find-copies.ts', () => ({ findCopies: () => [], authorsOf: () => [] }))
vi.mock('#course/lessons/read-chapters.ts', () => ({ readChapters: () => [] }))

const SEED = Number(process.env.SEED ?? 1)
const CLASSES = Number(process.env.CLASSES ?? 12)
const TIMEOUT_MS = CLASSES * 20_000

/** A step passes if none of its files is a stub or says "wrong", and each finds what it imports from a helper. */
const judge: typeof judgeSubmission = async (submission, labs, _options, judged) => {
  for (const lab of labs) {
    const code = submission.labs.get(lab.name)!
    const steps = lab.steps.map(({ id, files }) => {
      const written = files.filter((path) => code.has(path) && !code.get(path)!.includes('new NotImplemented('))
      let isRight = written.length === files.length
      let detail = ''
      for (const path of written) {
        const [, name, from] = /^import \{ (of\w+) \} from '(.+)'$/.exec(code.get(path)!) ?? []
        const helper = from && code.get(posix.join(posix.dirname(path), from))
        if (from && helper === undefined) detail = `Could not resolve "${from}"`
        if (code.get(path)!.startsWith('// wrong') || (name && !helper?.includes(name))) isRight = false
      }
      const status = isRight ? 'passed' : written.length > 0 ? 'wrong' : 'not begun'
      return { step: id, status, passed: Number(isRight), total: 1, detail, report: '' } as const
    })
    judged(gradeLab(lab, { steps }))
  }
}
const STAND_INS = { judgeSubmission: judge, kit: '', parts: { root: '', stubs: new Map(), exports: new Map() } }

let place: string
let printed = ''
beforeEach(() => {
  for (const stream of ['log', 'error'] as const) {
    vi.spyOn(console, stream).mockImplementation((text: string) => {
      printed += `${text}\n`
    })
  }
})
afterEach(() => vi.restoreAllMocks())

async function forAll<Input>(inputs: fc.Arbitrary<Input>, numRuns: number, check: (input: Input) => Promise<void>) {
  const inFreshFolder = async (input: Input) => {
    place = mkdtempSync(join(tmpdir(), 'classes-'))
    await check(input).finally(() => rmSync(place, { recursive: true, force: true }))
  }
  await fc.assert(fc.asyncProperty(inputs, inFreshFolder), { seed: SEED, numRuns })
}

function put(path: string, content: string | Buffer): string {
  mkdirSync(dirname(join(place, path)), { recursive: true })
  writeFileSync(join(place, path), content)
  return join(place, path)
}

async function run(...args: string[]): Promise<void> {
  printed = ''
  await main([...args, '--out', join(place, 'results'), '--trust'], STAND_INS)
}

function decisionsOf({ partner, decision }: Week, dueDay: number): string[] {
  return [
    `due: 2026-01-${dueDay}T23:59+00:00`,
    `late: { percent_per_day: ${PERCENT_PER_DAY} }`,
    partner === 'no pair' ? '' : 'groups: [["101", "102"]]',
    decision === 'double weight' ? 'weights: { "3.4": 2 }' : '',
    decision === 'bonus' ? 'bonus: ["3.4"]' : '',
    decision === 'Ida is excused' ? 'students: { "103": { excused: ["3.4"] } }' : '',
  ]
}

/** The teacher knows the story, and pastes the printed answer that is true. */
function answersAbout(student: number, { platform, weeks }: Story, number: number): string[] {
  const { id } = PEOPLE[student]!
  const week = weeks[number]!
  const offered = [...printed.matchAll(/(To give full points|To let the failure stand):\n\s*(.+)/g)]
  const pasted = offered.flatMap(([, label, line]) => {
    const position = stepsOf(number).findIndex((step) => line!.includes(`"${id}": { points: { "${step}`))
    return position >= 0 && passes(week, student, position) === label!.includes('full') ? line! : []
  })
  const unknown = `${PEOPLE[student]!.first} fixed`
  if (printed.includes(`owners: { "${unknown}"`)) return [`owners: { "${unknown}": "${id}" }`]
  return [...pasted, `students: { "${id}": { late_days: ${daysLate(platform, week, student)} } }`]
}

async function gradeWeek(told: Story, number: number): Promise<void> {
  const { platform, weeks, keepsOldDecisions } = told
  const week = weeks[number]!
  const dueDay = 10 + 7 * number
  const uploads = uploadsOf(week, stepsOf(number), dueDay)
  const onPlatform = uploads.filter(({ savedAs }) => !savedAs)
  const entries = Object.entries(downloadOf(platform, onPlatform, dueDay))
  const mails = uploads.flatMap(({ savedAs, content }) => (savedAs ? put(`week-${number}/${savedAs}`, content) : []))
  const gradebook = put('export.csv', gradebookOf(platform, onPlatform))
  const options = ['--step', stepsOf(number).join(), '--gradebook', gradebook]
  if (platform !== 'Moodle') options.push('--column', 'Grade')
  if (week.hasHiddenTests) options.push('--hidden', join(put('hidden/3.4/more.test.ts', ''), '../..'))

  /** Returns each student's cell, which is undefined if it is empty. */
  const grade = async (file: string, decisions: readonly string[], order = <Item>(items: Item[]) => items) => {
    const files: Files = Object.fromEntries(order(entries))
    const download = put(`week-${number}/submissions.zip`, pack(files, '', timeOf(dueDay + 5, 12)))
    await run(...order([download, ...mails]), ...options, '--overrides', put(file, decisions.join('\n')))
    const { columns, rows } = readTable(join(place, 'results/gradebook.csv'))
    const column = columns.findIndex((title) => title.startsWith('Grade'))
    return rows.slice(-PEOPLE.length).map((cells) => (cells[column] ? Number(cells[column]) : undefined))
  }
  const expectTrue = (cell: number | undefined, student: number) =>
    expect(cell, `week ${number}, ${PEOPLE[student]!.first}\n${printed}`).toBeCloseTo(
      truePercent(told, number, student),
      1,
    )

  const decisions = decisionsOf(week, dueDay)
  const file = `week-${keepsOldDecisions ? 0 : number}.yaml`
  const written = keepsOldDecisions ? decisionsOf(week, 10) : decisions
  let cells = await grade(file, written)
  for (const [student, cell] of cells.entries()) {
    if (cell !== undefined || needsNoQuestion(told, number, student)) expectTrue(cell, student)
  }
  expect(await grade(file, written, (items) => items.toReversed()), 'again, in another order').toEqual(cells)

  // An answer can lead to a further question: first whose a file is, and then about its code.
  for (let round = 0; round < 3 && cells.includes(undefined); round++) {
    decisions.push(...cells.flatMap((cell, student) => (cell === undefined ? answersAbout(student, told, number) : [])))
    cells = await grade(`week-${number}.yaml`, decisions)
  }
  cells.forEach(expectTrue)
}

it('gives each student the true grade, at once or after a truthful answer', { timeout: TIMEOUT_MS }, async () => {
  await forAll(story, CLASSES, async (told) => {
    for (const number of told.weeks.keys()) await gradeWeek(told, number)
  })
})

it('never stores two people under one id without a roster', { timeout: TIMEOUT_MS }, async () => {
  const archive = fc.constantFrom('final.zip', 'labs.zip', 'abgabe.zip', 'k8s/labs.zip', 'downloads/v2.zip')
  const folders = fc.record({
    archives: fc.tuple(archive, archive, archive),
    named: fc.constantFrom('folders', 'archives'),
    isOneRun: fc.boolean(),
  })
  await forAll(folders, Math.min(CLASSES, 100), async ({ archives, named, isOneRun }) => {
    const code = pack({ 'queue.ts': '// right' }, 'labs/03-scheduler/src/', timeOf(1, 10))
    const files = archives.map((name, student) => put(`${PEOPLE[student]!.first}/${name}`, code))
    const paths = named === 'archives' ? files : files.map((_, student) => join(place, PEOPLE[student]!.first))
    const runs = isOneRun ? [paths] : paths.map((path) => [path])
    for (const each of [...runs, ...runs.toReversed()]) await run(...each, '--step', '3.1')
    const { submissions } = JSON.parse(readFileSync(join(place, 'results/results.json'), 'utf8'))
    expect(submissions).toHaveLength(archives.length)
  })
})
