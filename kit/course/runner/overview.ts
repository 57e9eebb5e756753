/**
 * `npm run lab`: all labs and steps with their progress, which always comes from the tests.
 *
 * A step all of whose parts still are as the stubs have them has not been begun; the gate proves that its tests fail
 * then, so running them would say nothing new.
 */
import { countSolved } from '#incidents/progress.ts'
import { readChapters } from '../lessons/read-chapters.ts'
import { padEnd, pageWidth, spread } from '../terminal/layout.ts'
import { createPaint, type Paint, wantsColours } from '../terminal/paint.ts'
import { createProgressLine } from '../terminal/progress-line.ts'
import { type Lab, shortPath } from './catalog.ts'
import { earned, labHeading, outcomeLine, points, STAR, summary } from './lab-report.ts'
import { judgeStep, type StepOutcome, type StepRun } from './outcome.ts'
import { findNotBegun, readParts } from './parts.ts'
import { createResultCache } from './result-cache.ts'
import { createLabRunner, type LabSteps } from './run-labs.ts'

/** Judges every step of every lab. */
export async function judgeAll(root: string, labs: readonly Lab[]): Promise<StepOutcome[]> {
  const cache = createResultCache(root)
  const known = new Map<Lab, StepOutcome[]>()
  const open: LabSteps[] = []
  for (const lab of labs) {
    const untouched = findNotBegun(root, lab)
    const begun = lab.steps.filter((step) => untouched.every((outcome) => outcome.step !== step))
    known.set(lab, begun.length === 0 ? untouched : (cache.read(lab) ?? untouched))
    if (known.get(lab)!.length < lab.steps.length) open.push({ lab, steps: begun })
  }
  if (open.length > 0) {
    const line = createProgressLine(process.stdout)
    line.show('  running the tests of what you have begun')
    const runner = await createLabRunner(open)
    const judge = (run: StepRun) => judgeStep(run, (step) => readParts(root, run.lab, step))
    await runner.run({
      progress: (lab, step, done) => line.show(`  running lab ${lab.number}, step ${step.id}: ${done} tests done`),
      silent: (step, test) =>
        line.show(`  step ${step.id}: is there an endless loop? (${test ?? 'while loading its tests'})`),
      stepEnded(run) {
        known.set(run.lab, [...(known.get(run.lab) ?? []), judge(run)])
      },
      errorEscaped(run) {
        const others = (known.get(run.lab) ?? []).map((outcome) => (outcome.step === run.step ? judge(run) : outcome))
        known.set(run.lab, others)
      },
    })
    await runner.close()
    line.clear()
    for (const { lab } of open) cache.write(lab, inOrder(lab, known.get(lab) ?? []))
  }
  return labs.flatMap((lab) => inOrder(lab, known.get(lab) ?? []))
}

function inOrder(lab: Lab, outcomes: readonly StepOutcome[]): StepOutcome[] {
  return outcomes.toSorted((a, b) => lab.steps.indexOf(a.step) - lab.steps.indexOf(b.step))
}

/** By the id of a step: "lesson 4 of 11", for each chapter that is under way. */
type LessonPlaces = ReadonlyMap<string, string>

export function printOverview(labs: readonly Lab[], outcomes: readonly StepOutcome[], places: LessonPlaces): void {
  const paint = createPaint(wantsColours(process.stdout))
  const course = outcomes.filter(({ step }) => !step.whole)
  const whole = onShortPath(labs, outcomes)
  const sectionOf = (lab: Lab) => course.filter((outcome) => outcome.lab === lab)
  // Whoever has begun only one path is led along that one.
  const [isOnCourse, isOnShortPath] = [course, whole].map((path) => path.some(({ status }) => status !== 'not begun'))
  const offer = `  Or     ${padEnd(paint.link('npm run lab small'), 20)} the small components, each from an empty file`
  print([
    ...labs.flatMap((lab) => section(labHeading(lab, paint), sectionOf(lab), paint)),
    ...(isOnShortPath ? section(shortPathHeading(paint), whole, paint, places) : []),
    ...(isOnShortPath || isOnCourse || readChapters().length === 0
      ? []
      : [lessonLine('New?', 'start here: lessons of a few minutes', paint)]),
    ...(isOnShortPath && !isOnCourse ? nextOnShortPath(whole, places, paint) : nextLines(course, '--mine all', paint)),
    ...(whole.length > 0 && !isOnShortPath ? [offer] : []),
    `  Also   ${padEnd(paint.link('npm run incident'), 20)} find out why a cluster is broken: ${countSolved('.')} solved`,
    `  ${paint.quiet(STAR)}`,
  ])
}

export function printShortPath(labs: readonly Lab[], outcomes: readonly StepOutcome[], places: LessonPlaces): void {
  const paint = createPaint(wantsColours(process.stdout))
  const whole = onShortPath(labs, outcomes)
  print([
    ...section(shortPathHeading(paint), whole, paint, places),
    ...nextOnShortPath(whole, places, paint),
    `  ${paint.quiet(STAR)}`,
  ])
}

function onShortPath(labs: readonly Lab[], outcomes: readonly StepOutcome[]): StepOutcome[] {
  return shortPath(labs).flatMap((step) => outcomes.filter((outcome) => outcome.step === step))
}

function shortPathHeading(paint: Paint): string {
  return `  ${paint.strong('Small components')}`
}

function section(heading: string, outcomes: readonly StepOutcome[], paint: Paint, places?: LessonPlaces): string[] {
  const width = pageWidth(process.stdout)
  const maximum = outcomes.reduce((sum, { step }) => sum + step.points, 0)
  const lines = outcomes.map((outcome) => {
    const place = outcome.status !== 'passed' && places?.get(outcome.step.id)
    if (place) return outcomeLine({ ...outcome, status: 'begun' }, place, paint, width)
    const right = outcome.status === 'passed' ? points(outcome.step.points) : summary(outcome)
    return outcomeLine(outcome, outcome.status === 'not begun' ? '' : right, paint, width)
  })
  return [spread(heading, paint.quiet(`${earned(outcomes)} of ${points(maximum)}`), width - 2), ...lines, '']
}

function print(lines: readonly string[]): void {
  process.stdout.write(`\n${lines.join('\n')}\n\n`)
}

function nextOnShortPath(outcomes: readonly StepOutcome[], places: LessonPlaces, paint: Paint): string[] {
  const inLesson = outcomes.find(({ step, status }) => status !== 'passed' && places.has(step.id))?.step
  if (!inLesson) return nextLines(outcomes, '--small --mine all', paint)
  return [lessonLine('Next', `${inLesson.title}, ${places.get(inLesson.id)}`, paint)]
}

function lessonLine(label: string, text: string, paint: Paint): string {
  return `  ${label.padEnd(6)} ${padEnd(paint.link('npm run lesson'), 20)} ${text}`
}

/** @param flags of `npm start`, for the cluster of this path */
function nextLines(outcomes: readonly StepOutcome[], flags: string, paint: Paint): string[] {
  const next = nextStep(outcomes)
  if (!next) {
    return [
      `  ${paint.good('Every step passes.')} ${paint.link(`npm start -- ${flags}`)} starts the cluster that you built.`,
    ]
  }
  const commands = [`npm run lab ${next.step.id}`, `npm run guide ${next.step.id}`]
  const [lab, guide] = commands.map((command) => padEnd(paint.link(command), 20))
  return [`  Next   ${lab} ${next.step.title}`, `         ${guide} to read about it`]
}

/** The next step: the first open one of a lab that is begun, or else of the first lab. Optional steps do not count. */
export function nextStep(outcomes: readonly StepOutcome[]): StepOutcome | undefined {
  const open = outcomes.filter(({ status, step }) => status !== 'passed' && !step.star)
  const begun = new Set(outcomes.filter(({ status }) => status !== 'not begun').map(({ lab }) => lab))
  return open.find(({ lab }) => begun.has(lab)) ?? open[0]
}
