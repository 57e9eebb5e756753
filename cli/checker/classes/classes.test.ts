/**
 * Generated classes, from the download to `gradebook.csv`: each grade is the true one, or is held back with a question.
 *
 * A failure prints its seed and the smallest story. SEED=… tries other classes, and CLASSES=2000 more of them.
 *
 * @module-tag slow
 */
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, relative } from 'node:path'
import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { readTable } from '../../../checker/intake/spreadsheet.ts'
import { main } from '../../checker.ts'
import { STAND_INS } from './judge.fixture.ts'
import {
  daysLate,
  HARMLESS_RUNS,
  type LaterRun,
  needsNoQuestion,
  PEOPLE,
  PERCENT_PER_DAY,
  passes,
  type Story,
  stepsOf,
  story,
  truePercent,
  type Week,
  withNewUpload,
} from './story.fixture.ts'
import { downloadOf, type Files, gradebookOf, pack, timeOf, type Upload, uploadsOf } from './uploads.fixture.ts'

// These take most of a run's time, and decide nothing about these grades.
vi.mock('../../../checker/intake/deep-files.ts', () => ({
  setAsideDeepFiles: (deliveries: unknown) => deliveries,
}))
vi.mock('../../../checker/report/copies/find-copies.ts', () => ({ findCopies: () => [], authorsOf: () => [] }))
vi.mock('../../launch/add-ons.ts', () => ({ loadAddOns: async () => [] }))
// On a busy machine, each of a zip's many small reads would wait for another thread.
vi.mock('yauzl', async (importOriginal) => {
  const yauzl = await importOriginal<typeof import('yauzl')>()
  const openPromise: typeof yauzl.openPromise = (path, options) => yauzl.fromBufferPromise(readFileSync(path), options)
  return { ...yauzl, openPromise }
})

const SEED = Number(process.env.SEED ?? 1)
const CLASSES = Number(process.env.CLASSES ?? 12)
const TIMEOUT_MS = CLASSES * 20_000 * timeoutFactor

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
    const outer = mkdtempSync(join(tmpdir(), 'classes-'))
    place = join(outer, 'course')
    await check(input).finally(() => rmSync(outer, { recursive: true, force: true }))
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

function decisionsOf({ partner, decision }: Week, dueDay: number, { platform }: Story): string[] {
  return [
    `due: 2026-01-${dueDay}T23:59+00:00`,
    `late: { percent_per_day: ${PERCENT_PER_DAY} }`,
    platform === 'none' ? 'collected_at_deadline: true' : '',
    partner === 'no pair' ? '' : 'groups: [["101", "102"]]',
    decision === 'double weight' ? 'weights: { "3.4": 2 }' : '',
    decision === 'bonus' ? 'bonus: ["3.4"]' : '',
    decision === 'Ida is excused' ? 'students: { "103": { excused: ["3.4"] } }' : '',
  ]
}

/** One week, as the teacher has it on disk. */
interface Assignment {
  readonly told: Story
  readonly number: number
  readonly file: string
  readonly decisions: readonly string[]
}

type Variation = LaterRun | 'names the files in another order'

/** No story earns this value. */
const BY_HAND = '1.23'
const TYPING_ERRORS: Partial<Record<Variation, (line: string) => string>> = {
  "mistypes Ida's id": (line) => line.replace('{ "103": { excused', '{ “103”: { excused'),
  'mistypes the step of a decision': (line) => line.replace('["3.4"]', '["3"]'),
  'gives too many points': (line) => line.replace(/^late:/, 'students: { "104": { points: { "3.4": 50 } } }\n$&'),
  "types last year's deadline": (line) => line.replace('due: 2026', 'due: 2025'),
  'deletes the deadline': (line) => line.replace(/^due: .*/, ''),
}

function exportOf({ told, number, decisions }: Assignment, uploads: readonly Upload[], variation?: Variation): string {
  const cellOf = (id: string, week = number) => {
    if (week !== number) return ''
    if (variation === "changes Ida's grade by hand") return id === '103' ? BY_HAND : ''
    const percent = truePercent(
      told,
      number,
      PEOPLE.findIndex((person) => person.id === id),
    )
    const points = (percent * Number(told.maximum.replace(',', ''))) / 100
    return variation === 'exports our grades, rounded' ? points.toFixed(1) : ''
  }
  const listed = uploads.filter(({ person }) => variation !== 'has a worksheet without Ida' || person.first !== 'Ida')
  const text = gradebookOf(told.platform, listed, told.maximum, cellOf)
  // A roster that lacks the ids under `groups` or `owners` is refused.
  const isOther =
    variation === "has another week's worksheet" && !decisions.some((line) => /^(groups|owners)/.test(line))
  return isOther ? text.replaceAll('Participant 1', 'Participant 9') : text
}

/** The teacher knows the story, and pastes the printed answer that is true. */
function answersAbout(student: number, { told, number }: Assignment): string[] {
  const { id, first } = PEOPLE[student]!
  const week = told.weeks[number]!
  if (printed.includes(`owners: { "${first} fixed"`)) return [`owners: { "${first} fixed": "${id}" }`]
  if (printed.includes('collected_at_deadline: true')) {
    const days = daysLate(told.platform, week, student)
    return ['collected_at_deadline: true', ...(days > 0 ? [`students: { "${id}": { late_days: ${days} } }`] : [])]
  }
  const offered = [...printed.matchAll(/(To .+):\n\s*(.+)/g)].filter(([, , line]) => line!.includes(`{ "${id}": {`))
  return offered.flatMap(([, label, line]) => {
    if (line!.includes('late_days')) {
      return line!.replace(/late_days: \d+/, `late_days: ${daysLate(told.platform, week, student)}`)
    }
    const position = stepsOf(number).findIndex((step) => line!.includes(`points: { "${step}`))
    const truth = position >= 0 && passes(week, student, position) ? /full points/ : /failure stand/
    return truth.test(label!) || label!.includes('what it earns') ? line! : []
  })
}

function download(assignment: Assignment, variation?: Variation) {
  const { told, number } = assignment
  const order = <Item>(items: Item[]) => (variation === 'names the files in another order' ? items.toReversed() : items)
  const dueDay = 10 + 7 * number
  const week = told.weeks[number]!
  const isRepeated = variation === 'gets the same code from Ida, late' && week.works[2].event === 'one upload'
  const ofIda =
    variation === "loses Ida's uploads" ? [] : uploadsOf(week, stepsOf(number), dueDay + (isRepeated ? 3 : 0))
  const uploads = [
    ...uploadsOf(week, stepsOf(number), dueDay).filter(({ person }) => person.first !== 'Ida'),
    ...ofIda.filter(({ person }) => person.first === 'Ida'),
  ]
  const onPlatform = uploads.filter(
    ({ savedAs, time }) => !savedAs && (variation !== 'takes an earlier download' || time.getHours() <= 10),
  )
  const files: Files = Object.fromEntries(order(Object.entries(downloadOf(told.platform, onPlatform, dueDay))))
  const mails = uploads.flatMap(({ savedAs, content }) => (savedAs ? put(`week-${number}/${savedAs}`, content) : []))
  const all = put(`week-${number}/submissions.zip`, pack(files, '', timeOf(dueDay + 9, 12)))
  return {
    paths: order([all, ...(variation === 'forgets the mail' ? [] : mails)]),
    gradebook: put('export.csv', exportOf(assignment, onPlatform, variation)),
  }
}

/** Returns each student's percentage in the gradebook, which is undefined if the cell is empty. */
async function grade(assignment: Assignment, variation?: Variation): Promise<(number | undefined)[]> {
  const { told, number, file } = assignment
  const decisions = assignment.decisions.map((line) => (variation && TYPING_ERRORS[variation]?.(line)) ?? line)
  const steps = stepsOf(number).slice(0, variation === 'names fewer steps' ? 1 : 2)
  const { paths, gradebook } = download(assignment, variation)
  const column = told.platform === 'Moodle' ? '' : `Grade ${variation === "names last week's column" ? 0 : number}`
  const hasHiddenTests = told.weeks[number]!.hasHiddenTests && variation !== 'forgets the hidden tests'
  if (hasHiddenTests) put('hidden/3.4/more.test.ts', '')
  const oneStep = variation === 'grades one step again' ? ['--step', '3.4', '--again'] : []

  if (told.command === "the assignment's file" && !/forgets the (decisions|hidden)/.test(variation ?? '')) {
    const subject = [
      `submissions: ${JSON.stringify(paths.map((path) => relative(place, path)))}`,
      `steps: ${steps.join(', ')}`,
      `gradebook: export.csv\ncolumn: ${column}\nhidden_tests: ${hasHiddenTests ? 'hidden' : ''}`,
    ]
    await run(put(file, [...subject, ...decisions].join('\n')), ...oneStep)
  } else {
    const plainFile = told.command === 'options' ? file : 'only-decisions.yaml'
    const options = [
      ...(column ? ['--column', column] : []),
      ...(hasHiddenTests ? ['--hidden', join(place, 'hidden')] : []),
      ...(variation === 'forgets the decisions' ? [] : ['--overrides', put(plainFile, decisions.join('\n'))]),
    ]
    if (oneStep.length > 0) {
      await run(...paths, ...options.slice(column ? 2 : 0), '--roster', gradebook, ...oneStep)
      expect(printed).not.toContain('accept: [')
    }
    await run(...paths, ...options, '--gradebook', gradebook, '--step', steps.join())
  }
  const { columns, rows } = readTable(join(place, 'results/gradebook.csv'))
  const at = columns.findIndex((title) => title.startsWith(column || 'Grade'))
  const maximum = Number(told.maximum.replace(',', ''))
  return rows
    .slice(-PEOPLE.length)
    .map((cells) => (cells[at] && cells[at] !== BY_HAND ? (100 * Number(cells[at])) / maximum : undefined))
}

/** @param mayAsk whether a student's grade may be held back */
function expectTrue(
  { told, number }: Assignment,
  cells: readonly (number | undefined)[],
  mayAsk = (_: number) => false,
) {
  if (!cells.includes(undefined)) expect(printed).not.toContain('accept: [')
  for (const [student, cell] of cells.entries()) {
    if (cell === undefined && mayAsk(student)) continue
    const where = `week ${number}, ${PEOPLE[student]!.first}\n${printed}`
    expect(cell, where).toBeCloseTo(truePercent(told, number, student), 1)
  }
}

/** An answer can lead to a further question: first whose a file is, and then about its code. */
async function answerAll(first: Assignment, firstCells: readonly (number | undefined)[]): Promise<Assignment> {
  let assignment = first
  let cells = firstCells
  for (let round = 0; round < 4 && cells.includes(undefined); round++) {
    const answers = cells.flatMap((cell, student) => (cell === undefined ? answersAbout(student, assignment) : []))
    const accepted = answers.length > 0 ? [] : (printed.match(/accept: \[.*/g) ?? [])
    assignment = { ...assignment, decisions: [...assignment.decisions, ...answers, ...accepted] }
    cells = await grade(assignment)
  }
  expectTrue(assignment, cells)
  return assignment
}

/** Max has broken the first step since, or has repaired it. His grade for that week must not follow. */
async function pullLaterWork(firstWeek: Assignment): Promise<void> {
  const [week] = firstWeek.told.weeks
  const newUpload: Week['newUpload'] = [passes(week, 3, 0) ? 'wrong' : 'right', 'right']
  const told = withNewUpload({ ...firstWeek.told, weeks: [{ ...week, newUpload }] }, 0)
  expectTrue(firstWeek, await grade({ ...firstWeek, told }), (student) => student === 3)
}

async function gradeWeek(told: Story, number: number, lastWeek: Assignment | undefined): Promise<Assignment> {
  const week = told.weeks[number]!
  const own = { told, number, file: `week-${number}.yaml`, decisions: decisionsOf(week, 10 + 7 * number, told) }
  const oldLateDays = lastWeek?.decisions.filter((line) => line.includes('late_days')) ?? []
  const written = {
    'a new file': own,
    'the old file': { ...own, file: 'week-0.yaml', decisions: decisionsOf(week, 10, told) },
    'a copy': { ...own, decisions: decisionsOf(week, 10, told) },
    'a copy with the new deadline': { ...own, decisions: [...own.decisions, ...oldLateDays] },
  }[lastWeek ? told.secondDecisions : 'a new file']
  const cells = await grade(written)
  expectTrue(written, cells, (student) => !needsNoQuestion(told, number, student))
  expect(await grade(written, 'names the files in another order'), 'again, in another order').toEqual(cells)
  let settled = await answerAll(written.decisions[0] === own.decisions[0] ? written : own, cells)

  for (const later of week.laterRuns) {
    if (later === 'moves all files') {
      renameSync(place, `${place}-2026`)
      place = `${place}-2026`
    }
    // Two answers with different points are refused.
    if (later === 'gives too many points' && settled.decisions.some((line) => line.includes('"104": { points')))
      continue
    if (later === "pulls Max's later work into the first week") {
      if (lastWeek && told.platform === 'none') await pullLaterWork(lastWeek)
      continue
    }
    const again = later === 'grades the first week again' ? (lastWeek ?? settled) : settled
    const laterCells = await grade(again, later)
    expectTrue(again, laterCells, () => !HARMLESS_RUNS.some((harmless) => harmless === later))
    if (later === "changes Ida's grade by hand") expect(laterCells[2], printed).toBeUndefined()
    if (later === 'exports our grades, rounded') expect(printed).not.toContain('In doubt')
    if (later === "loses Ida's uploads") expect(printed).toContain('accept: [missing-')
    if (later === "names last week's column" && number > 0 && told.platform !== 'Moodle') {
      expect(laterCells, printed).toEqual(PEOPLE.map(() => undefined))
    }
  }
  if (week.laterRuns.length > 0) expectTrue(settled, await grade(settled))

  if (week.newUpload) {
    const isPlain = week.works[3].event === 'one upload' && week.newUpload[1] !== 'stub' && told.platform !== 'Canvas'
    const hasAnswers = settled.decisions.some((line) => line.includes('"104"'))
    settled = { ...settled, told: withNewUpload(told, number) }
    const newCells = await grade(settled)
    const areAllLate = PEOPLE.every((_, student) => daysLate(told.platform, settled.told.weeks[number]!, student) > 0)
    expectTrue(settled, newCells, (student) => areAllLate || (student === 3 && (!isPlain || hasAnswers)))
    settled = await answerAll(settled, newCells)
  }
  return settled
}

it('gives each student the true grade, at once or after a truthful answer', { timeout: TIMEOUT_MS }, async () => {
  await forAll(story, CLASSES, async (told) => {
    const settled: Assignment[] = []
    for (const number of told.weeks.keys()) settled.push(await gradeWeek(told, number, settled[0]))

    if (settled.length === 1) return
    const { paths, gradebook } = download(settled.at(-1)!)
    await run(...paths, '--roster', gradebook, '--step', '3.1,3.3,3.4', '--overrides', put('term.yaml', ''))
    expect(printed).not.toContain('accept: [')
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
