/**
 * `npm run lab`: all labs with their progress, which always comes from the tests. Only a lab that is begun lists its
 * core. Its optional steps share one line until they are begun.
 *
 * A step all of whose parts still are as the stubs have them has not been begun; the gate proves that its tests fail
 * then, so running them would say nothing new.
 */
import { counted } from '#kit/counted.ts'
import { TO_LAB, TO_LESSONS } from '#loading/ways-in.mjs'
import { indent, padEnd, pageWidth, spread, wrap } from '#terminal/layout.ts'
import { createPaint, type Paint, wantsColours } from '#terminal/paint.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { emptyFileSteps, type FirstTask, type Lab, namesOf, type Step, shortPath } from '../../catalog.ts'
import {
  allCoresDone,
  coreSteps,
  FINALE_OF_LABS,
  inLearningOrder,
  inSuggestedOrder,
  isInCore,
  timeOf,
} from '../../core.ts'
import { prepareNotes } from '../../passes/note-file.ts'
import { lacksFile, passedParts, type StepOutcome } from '../outcomes/outcome.ts'
import { runConfirmingTrials } from '../parts/part-trials.ts'
import { findNotBegun } from '../parts/parts.ts'
import { earned, isSettled, labHeading, outcomeLine, points, STAR, summary } from '../reports/lab-report.ts'
import { EXAM, EXAM_TEXT, FINALE, FINALE_TEXT, titleInOffer } from '../reports/what-next.ts'
import type { LabSteps } from '../testing/lab-projects.ts'
import { createLabRunner } from '../testing/run-labs.ts'
import { hasPassedExam, hasPlayedFinale } from './finale-record.ts'
import { judgeSteps } from './judge-steps.ts'
import { prepareVerdicts } from './known-verdicts.ts'
import { chooseNext, firstOpen, labsWithOpenCore, progressOf } from './next-step.ts'
import { createResultCache } from './result-cache.ts'
import { SMALL } from './selection.ts'

/** Judges every step of every lab. @param runsAllTests also the slow tests of steps whose quick ones fail */
export async function judgeAll(root: string, labs: readonly Lab[], runsAllTests = false): Promise<StepOutcome[]> {
  const records = labs.map((lab) => ({ lab, keepers: [prepareNotes(root, lab), prepareVerdicts(root, lab)] }))
  const cache = createResultCache(root)
  const known = new Map<Lab, StepOutcome[]>()
  const open: LabSteps[] = []
  for (const lab of labs) {
    const untouched = findNotBegun(root, lab)
    const begun = lab.steps.filter((step) => untouched.every((outcome) => outcome.step !== step))
    const isEnough = ({ step, slowTestsWait }: StepOutcome) => begun.includes(step) && !(runsAllTests && slowTestsWait)
    const kept = begun.length === 0 ? [] : cache.read(lab).filter(isEnough)
    known.set(lab, [...untouched, ...kept])
    const steps = begun.filter((step) => kept.every((outcome) => outcome.step !== step))
    if (steps.length > 0) open.push({ lab, steps })
  }
  if (open.length > 0) {
    const line = createProgressLine(process.stdout)
    line.show('  running the tests of what you have begun')
    const runner = await createLabRunner(open, { watchesLoops: true })
    const begun = open.flatMap(({ steps }) => steps)
    const outcomes = await judgeSteps(root, runner, begun, {
      progress: (lab, step, done) => line.show(`  running lab ${lab.number}, step ${step.id}: ${done} tests done`),
      silent: (step, test) =>
        line.show(`  step ${step.id}: is there an endless loop? (${test ?? 'while loading its tests'})`),
      runsAllTests,
    })
    for (const outcome of outcomes) {
      // The overview names the functions that pass. It keeps the step's status, which scripts read, too.
      const confirmed = await runConfirmingTrials(root, runner, outcome)
      known.get(outcome.lab)!.push({ ...outcome, confirmed })
    }
    await runner.close()
    line.clear()
    for (const { lab, steps } of open) {
      const tested = known.get(lab)!.filter(({ step }) => steps.includes(step))
      cache.write(lab, tested)
    }
  }
  for (const { lab, keepers } of records) for (const keep of keepers) keep(known.get(lab)!)
  return labs.flatMap((lab) => inOrder(lab, known.get(lab) ?? []))
}

function inOrder(lab: Lab, outcomes: readonly StepOutcome[]): StepOutcome[] {
  return outcomes.toSorted((a, b) => lab.steps.indexOf(a.step) - lab.steps.indexOf(b.step))
}

/** By the id of a step: "lesson 4 of 11", for each chapter that is under way. */
type LessonPlaces = ReadonlyMap<string, string>

/** Something else to do, at the end of the overview. */
export interface Offer {
  readonly command: string
  readonly text: string
}

/** What the add-ons contribute to the overview. */
export interface OtherWork {
  readonly places: LessonPlaces
  /** An edition may lack them. */
  readonly hasLessons: boolean
  readonly offers: readonly Offer[]
}

/** Steps whose points are added up: a lab, the small components, or a small component that counts on its own. */
interface Group {
  readonly heading: string
  /** The word after `npm run lab` that stands for these steps. */
  readonly word: string
  readonly outcomes: readonly StepOutcome[]
  /** Only a lab has these. */
  readonly core?: readonly Step[]
  readonly firstTask?: FirstTask | undefined
}

/** The room for a heading, in front of its command. */
const HEADING_WIDTH = 32

export function printOverview(
  root: string,
  labs: readonly Lab[],
  outcomes: readonly StepOutcome[],
  { places, hasLessons, offers }: OtherWork,
): void {
  const paint = createPaint(wantsColours(process.stdout))
  const course = outcomes.filter(({ step }) => !step.whole)
  const whole = emptyFileSteps(labs).flatMap((step) => outcomes.filter((outcome) => outcome.step === step))
  const isBegun = ({ status, step }: StepOutcome) => status !== 'not begun' || places.has(step.id)
  const labGroups = inSuggestedOrder(labs).map((lab) => ({
    heading: labHeading(lab, paint),
    word: String(lab.number),
    outcomes: inLearningOrder(lab).flatMap((step) => course.filter((outcome) => outcome.step === step)),
    core: coreSteps(lab),
    firstTask: lab.core.firstTask,
  }))
  const groups = [...labGroups, ...smallGroups(labs, outcomes, paint)]
  const begun = groups.filter((group) => group.outcomes.some(isBegun))
  const others = groups.filter((group) => !begun.includes(group))
  const isNewcomer = begun.length === 0 && hasLessons && labs.some(({ name }) => name === TO_LAB.folder)
  // Whoever has begun only one path is led along that one.
  const isOnlyInEmptyFiles = outcomes.some(isBegun) && !course.some(isBegun)
  const isOnBothPaths = whole.some(isBegun) && course.some(isBegun)
  print(
    [
      ...(course.some(isBegun) ? [...describeProgress(labs, course, paint), ''] : []),
      ...begun.flatMap((group) => section(group, paint, places)),
      ...others.map((group) => groupLine(group, paint)),
      ...(others.length > 0 ? [''] : []),
      ...(isNewcomer ? newcomerLines(paint) : []),
      ...(isOnlyInEmptyFiles ? nextInEmptyFiles(root, whole, places, paint) : []),
      ...(isNewcomer || isOnlyInEmptyFiles ? [] : nextInLabs(root, course, paint)),
      ...(isOnBothPaths ? nextInEmptyFiles(root, whole, places, paint, 'Or').slice(0, 1) : []),
      ...offers.map(({ command, text }) => commandLine('Also', command, text, paint)),
    ],
    paint,
  )
}

export function printShortPath(
  root: string,
  labs: readonly Lab[],
  outcomes: readonly StepOutcome[],
  places: LessonPlaces,
): void {
  const paint = createPaint(wantsColours(process.stdout))
  print(
    [
      ...smallGroups(labs, outcomes, paint).flatMap((group) => section(group, paint, places)),
      ...nextInEmptyFiles(
        root,
        onShortPath(labs, outcomes).filter(({ step }) => !step.star),
        places,
        paint,
      ),
    ],
    paint,
  )
}

function onShortPath(labs: readonly Lab[], outcomes: readonly StepOutcome[]): StepOutcome[] {
  return shortPath(labs).flatMap((step) => outcomes.filter((outcome) => outcome.step === step))
}

function smallGroups(labs: readonly Lab[], outcomes: readonly StepOutcome[], paint: Paint): Group[] {
  const small = { heading: `  ${paint.strong('Small components')}`, word: SMALL, outcomes: onShortPath(labs, outcomes) }
  const encores = emptyFileSteps(labs)
    .filter((step) => step.encore || !step.small)
    .flatMap((step) => outcomes.filter((outcome) => outcome.step === step))
    .map((outcome) => ({
      heading: `  ${paint.strong(outcome.step.small ? outcome.step.title.replace('A whole', 'Small') : outcome.step.title)}`,
      word: outcome.step.id,
      outcomes: [outcome],
    }))
  return [small, ...encores].filter((group) => group.outcomes.length > 0)
}

/** A group in one line, with the command that lists its steps. */
function groupLine({ heading, word, outcomes, firstTask }: Group, paint: Paint): string {
  const left = `${padEnd(heading, HEADING_WIDTH)} ${paint.link(`npm run lab ${word}`)}`
  if (!firstTask) return withPoints(left, outcomes, paint)
  return spread(left, paint.quiet(`first task: about ${firstTask.minutes} minutes`), pageWidth(process.stdout) - 2)
}

function withPoints(left: string, outcomes: readonly StepOutcome[], paint: Paint): string {
  const maximum = outcomes.reduce((sum, { step }) => sum + step.points, 0)
  return spread(left, paint.quiet(`${earned(outcomes)} of ${points(maximum)}`), pageWidth(process.stdout) - 2)
}

function section({ heading, outcomes, core }: Group, paint: Paint, places: LessonPlaces): string[] {
  const width = pageWidth(process.stdout)
  const lineOf = (outcome: StepOutcome) => {
    const place = outcome.status !== 'passed' && places.get(outcome.step.id)
    if (place) return outcomeLine({ ...outcome, status: 'begun' }, place, paint, width)
    const right = outcome.status === 'passed' ? points(outcome.step.points) : summary(outcome)
    const isUntouched = outcome.status === 'not begun' && !lacksFile(outcome)
    return outcomeLine(outcome, isUntouched ? timeOf([outcome.step]) : right, paint, width)
  }
  const first = outcomes.filter(({ step }) => core?.includes(step) ?? true)
  const optional = outcomes.filter((outcome) => !first.includes(outcome))
  const untouched = optional.filter(({ status }) => status === 'not begun')
  const names =
    untouched[0] &&
    namesOf(
      untouched[0].lab,
      untouched.map(({ step }) => step),
    )
  return [
    withPoints(heading, outcomes, paint),
    ...[...first, ...optional.filter((outcome) => !untouched.includes(outcome))].map(lineOf),
    ...(names ? [`    ${paint.quiet(`Optional: ${names}`)}`] : []),
    '',
  ]
}

function print(lines: readonly string[], paint: Paint): void {
  const legend = [...(lines.some((line) => line.includes('★')) ? [STAR] : []), 'All times are estimates.']
  process.stdout.write(`\n${lines.join('\n')}\n  ${paint.quiet(legend.join(' '))}\n\n`)
}

/** @param outcomes of whole steps, in the order in which to write them */
function nextInEmptyFiles(
  root: string,
  outcomes: readonly StepOutcome[],
  places: LessonPlaces,
  paint: Paint,
  label = 'Next',
): string[] {
  const inLesson = outcomes.find(({ step, status }) => status !== 'passed' && places.has(step.id))?.step
  if (inLesson) return [commandLine(label, 'npm run lesson', `${inLesson.title}, ${places.get(inLesson.id)}`, paint)]
  const steps = outcomes.map(({ step }) => step)
  const next = firstOpen(steps, outcomes.map(progressOf))?.step
  if (next) return stepLines(next, next.title, paint, label)
  return [
    hasPassedExam(root) ? commandLine(label, FINALE, FINALE_TEXT, paint) : commandLine(label, EXAM, EXAM_TEXT, paint),
  ]
}

function newcomerLines(paint: Paint): string[] {
  return [...[TO_LESSONS, TO_LAB].map(({ words, command }) => `  ${words}: ${paint.link(command)}`), '']
}

function commandLine(label: string, command: string, text: string, paint: Paint): string {
  return `  ${label.padEnd(6)} ${padEnd(paint.link(command), FINALE_OF_LABS.length)} ${text}`
}

/** In a workshop, people paste this into the chat. */
function describeProgress(labs: readonly Lab[], outcomes: readonly StepOutcome[], paint: Paint): string[] {
  const inOrder = inSuggestedOrder(labs).flatMap((lab) => outcomes.filter((outcome) => outcome.lab === lab))
  const unfinished = inOrder.filter((outcome) => !isSettled(outcome) && outcome.confirmed)
  const names = unfinished.flatMap(passedParts).map(({ symbol }) => symbol)
  const cores = describeCores(labs, outcomes, paint)
  if (names.length === 0) return [`  ${cores}`]
  const more = outcomes.some(isSettled) ? 'more function' : 'function'
  const functions = `${counted(names.length, more)} ${names.length === 1 ? 'passes' : 'pass'}: ${names.join(', ')}`
  return indent(wrap(`${cores} · ${functions}`, pageWidth(process.stdout) - 2), 2)
}

function describeCores(labs: readonly Lab[], outcomes: readonly StepOutcome[], paint: Paint): string {
  const core = outcomes.filter(({ lab, step }) => isInCore(lab, step))
  const finished = core.filter(isSettled)
  const count = `${finished.length} of ${core.length} core steps`
  return finished.length === core.length ? `${paint.good(allCoresDone(labs))} That is ${count}.` : paint.strong(count)
}

function nextInLabs(root: string, outcomes: readonly StepOutcome[], paint: Paint): string[] {
  const progress = outcomes.map(progressOf)
  const next = chooseNext(progress)
  const [openLab] = labsWithOpenCore(progress)
  if (next && next.state !== 'untouched' && !isInCore(next.lab, next.step)) {
    const other = openLab
      ? commandLine('Or', `npm run lab ${openLab.number}`, `the next core: ${openLab.title}`, paint)
      : commandLine('Or', FINALE_OF_LABS, FINALE_TEXT, paint)
    return [...stepLines(next.step, titleInOffer(next.lab, next.step), paint), other]
  }
  if (next && openLab) return stepLines(next.step, next.step.title, paint)
  if (hasPlayedFinale(root)) {
    const left = next
      ? stepLines(next.step, titleInOffer(next.lab, next.step), paint)
      : [commandLine('Next', 'npm run guide epilogue', "the book's last chapter", paint)]
    return [...left, commandLine('Again', FINALE_OF_LABS, FINALE_TEXT, paint)]
  }
  const optional = next
    ? [commandLine('Or', `npm run lab ${next.step.id}`, titleInOffer(next.lab, next.step), paint)]
    : []
  return [commandLine('Next', FINALE_OF_LABS, FINALE_TEXT, paint), ...optional]
}

function stepLines({ id }: Step, title: string, paint: Paint, label = 'Next'): string[] {
  return [
    commandLine(label, `npm run lab ${id}`, title, paint),
    commandLine('', `npm run guide ${id}`, 'to read about it', paint),
  ]
}
