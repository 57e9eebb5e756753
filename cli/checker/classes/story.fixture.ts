/**
 * What has happened in a class: who wrote what, how it was handed in, and what the teacher decided. The true grade
 * follows from this story and from docs/grading-reference.md, so this file imports nothing from the checker.
 */
import * as fc from 'fast-check'

export const STEPS = {
  '3.1': { points: 10, files: ['queue.ts'] },
  '3.3': { points: 10, files: ['filters/ports.ts', 'filters/resources.ts', 'filters/node-name.ts'] },
  '3.4': { points: 5, files: ['tolerations.ts', 'filters/taints.ts', 'filters/unschedulable.ts'] },
} as const
export type StepId = keyof typeof STEPS

export const PEOPLE = [
  { id: '101', first: 'Ann', last: 'Lee' },
  { id: '102', first: 'Bob', last: 'Ray' },
  { id: '103', first: 'Ida', last: 'Krug' },
  { id: '104', first: 'Max', last: 'Roth' },
] as const
export type Person = (typeof PEOPLE)[number]

export const PERCENT_PER_DAY = 10

/** The manual allows these, so they must not lead to a question. */
const PLAIN_EVENTS = [
  'one upload',
  'second attempt',
  'second attempt after a damaged one',
  'correction by mail',
  'forgotten helper by mail',
  'one archive for each step',
] as const
const MISHAPS = [
  'damaged second attempt',
  'one of two archives is damaged',
  'correction beside the archive',
  'correction in an odd place of the archive',
  'correction by mail, under an unknown name',
  'a classmate sends code in this name',
] as const

/** What the teacher does after a week's grades are complete. These must not lead to a question. */
export const HARMLESS_RUNS = [
  'moves all files',
  'grades one step again',
  'grades the first week again',
  'gets the same code from Ida, late',
  'exports our grades, rounded',
] as const
/** After one of these, a grade may be held back. */
const SLIPS = [
  'forgets the decisions',
  'forgets the mail',
  'forgets the hidden tests',
  'takes an earlier download',
  "loses Ida's uploads",
  "names last week's column",
  'names fewer steps',
  "changes Ida's grade by hand",
  'has a worksheet without Ida',
  "has another week's worksheet",
  "mistypes Ida's id",
  'mistypes the step of a decision',
  'gives too many points',
  "types last year's deadline",
  'deletes the deadline',
  "pulls Max's later work into the first week",
] as const
export type LaterRun = (typeof HARMLESS_RUNS)[number] | (typeof SLIPS)[number]

const archiveName = fc.constantFrom('labs', 'lab3', 'lab3-fixed', 'final', 'Abgabe 2')
const code = fc.constantFrom('right', 'right with a helper', 'wrong', 'stub')

/** The code is what the student means to be graded. Earlier versions have a mistake in the week's first step. */
const work = fc.record({
  code: fc.tuple(fc.constantFrom('right', 'right with a helper', 'wrong'), code),
  event: fc.constantFrom(...PLAIN_EVENTS, ...MISHAPS),
  folder: fc.constantFrom('labs/03-scheduler/src/', 'k8s-main/labs/03-scheduler/src/', 'src/', 'lab3/'),
  clutter: fc.constantFrom('none', 'own test', 'backup', 'identical copy', 'our solutions'),
  names: fc.tuple(archiveName, archiveName),
  oddPlace: fc.constantFrom('ports-fixed.ts', 'final/', 'fixed.zip'),
  damage: fc.constantFrom('7z', 'truncated'),
  daysLate: fc.constantFrom<number>(0, 0, 0, 2),
})

const week = fc.record({
  works: fc.tuple(work, work, work, work),
  /** What Bob does, if he is Ann's partner. */
  partner: fc.constantFrom('no pair', 'uploads nothing', 'uploads the same, late', 'uploads the second step'),
  /** The teacher's decision about step 3.4. */
  decision: fc.constantFrom('none', 'double weight', 'bonus', 'Ida is excused'),
  hasHiddenTests: fc.boolean(),
  laterRuns: fc.array(fc.constantFrom<LaterRun>(...HARMLESS_RUNS, ...SLIPS), { maxLength: 3 }),
  /** The code with which Max replaces all his work in the end, three days later. */
  newUpload: fc.option(fc.tuple(fc.constantFrom('right', 'wrong'), code), { nil: undefined, freq: 2 }),
})

export const story = fc.record({
  platform: fc.constantFrom('Moodle', 'Canvas', 'Blackboard', 'Gradescope', 'none'),
  weeks: fc.oneof({ arbitrary: fc.tuple(week), weight: 2 }, { arbitrary: fc.tuple(week, week), weight: 1 }),
  secondDecisions: fc.constantFrom('a new file', 'the old file', 'a copy', 'a copy with the new deadline'),
  command: fc.constantFrom('options', "the assignment's file"),
  /** Of the gradebook's columns, as the platform writes it. */
  maximum: fc.constantFrom('100', '100', '50.00', '1,000.00'),
})

type ValueOf<Generator> = Generator extends fc.Arbitrary<infer Value> ? Value : never
export type Story = ValueOf<typeof story>
export type Week = ValueOf<typeof week>
export type Work = ValueOf<typeof work>
export type Platform = Story['platform']

/** The two assignments share a step. */
export function stepsOf(week: number): readonly [StepId, StepId] {
  return week === 0 ? ['3.3', '3.4'] : ['3.1', '3.4']
}

/** The story after Max has handed in again. */
export function withNewUpload(told: Story, number: number): Story {
  const week = told.weeks[number]!
  const [ann, bob, ida, max] = week.works
  const again: Work = {
    ...max,
    code: week.newUpload!,
    event: 'one upload',
    clutter: 'none',
    daysLate: max.daysLate + 3,
  }
  const changed: Week = { ...week, works: [ann, bob, ida, again] }
  return { ...told, weeks: told.weeks.map((each) => (each === week ? changed : each)) as Story['weeks'] }
}

export function isInPair({ partner }: Week, student: number): boolean {
  return partner !== 'no pair' && student < 2
}

/** A pair is graded on Ann's story. If the two share the steps, each uploads once. */
export function workOf(week: Week, student: number): Work {
  if (!isInPair(week, student)) return week.works[student]!
  const [ann] = week.works
  return week.partner === 'uploads nothing' ? ann : { ...ann, event: 'one upload' }
}

export function passes(week: Week, student: number, position: number): boolean {
  return workOf(week, student).code[position]!.startsWith('right')
}

export function daysLate(platform: Platform, week: Week, student: number): number {
  return platform === 'none' ? 0 : workOf(week, student).daysLate
}

export function truePercent({ platform, weeks }: Story, number: number, student: number): number {
  const week = weeks[number]!
  let points = 0
  let maximum = 0
  for (const [position, step] of stepsOf(number).entries()) {
    const decision = step === '3.4' ? week.decision : 'none'
    if (decision === 'Ida is excused' && PEOPLE[student]!.first === 'Ida') continue
    const rows = step === '3.4' && week.hasHiddenTests ? 2 : 1
    const worth = STEPS[step].points * rows * (decision === 'double weight' ? 2 : 1)
    if (passes(week, student, position)) points += worth
    if (decision !== 'bonus') maximum += worth
  }
  const percent = (points / maximum) * (100 - PERCENT_PER_DAY * daysLate(platform, week, student))
  return platform === 'Moodle' ? Math.min(100, percent) : percent
}

/** True if the manual names no reason to ask about this student. */
export function needsNoQuestion({ platform, weeks, secondDecisions }: Story, number: number, student: number) {
  const week = weeks[number]!
  const { event } = workOf(week, student)
  if (number > 0 && secondDecisions !== 'a new file') return false
  // The deadline may be wrong if all are late.
  if (PEOPLE.every((_, each) => daysLate(platform, week, each) > 0)) return false
  // Canvas does not say how late a submission is.
  if (platform === 'Canvas' && daysLate(platform, week, student) > 0) return false
  // Partners may each write a helper of the same name.
  if (isInPair(week, student) && week.partner === 'uploads the second step') return false
  // Only Blackboard tells when a file that cannot be read was uploaded.
  if (event === 'second attempt after a damaged one') {
    return platform === 'Blackboard' && workOf(week, student).code[1] !== 'stub'
  }
  return PLAIN_EVENTS.some((plain) => plain === event)
}
