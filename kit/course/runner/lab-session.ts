/**
 * One run of a lab as learners see it: a line for each step, in order, and what there is to say about the first that
 * does not pass.
 */
import { pageWidth, wrap } from '../terminal/layout.ts'
import { createPaint, wantsColours } from '../terminal/paint.ts'
import { createProgressLine } from '../terminal/progress-line.ts'
import type { Lab, Step } from './catalog.ts'
import {
  earned,
  isSettled,
  labHeading,
  outcomeLine,
  points,
  STAR,
  silenceReport,
  stepLine,
  stepReport,
  summary,
} from './lab-report.ts'
import { judgeStep, type StepOutcome, type StepRun } from './outcome.ts'
import { findNotBegun, readParts } from './parts.ts'
import type { LabRunner, RunEvents } from './run-labs.ts'
import { namesOf, unwrittenSteps } from './stand-in-report.ts'

export interface SessionOptions {
  readonly root: string
  readonly lab: Lab
  /** The steps to run, in order. */
  readonly steps: readonly Step[]
  /** False for `--json`. */
  readonly print: boolean
  /** The learner is watching: the run comes again by itself, and keys stand for commands. */
  readonly watching?: boolean
}

/**
 * Runs and prints. Returns the outcomes of the steps that were judged, in order.
 *
 * @param prepare is called only if there is something to run
 */
export async function runLabOnce(prepare: () => Promise<LabRunner>, options: SessionOptions): Promise<StepOutcome[]> {
  const { root, lab, steps, watching = false } = options
  const out = process.stdout
  const paint = createPaint(wantsColours(out))
  const width = pageWidth(out)
  const line = createProgressLine(out)
  const say = (lines: readonly string[]) => {
    if (options.print && lines.length > 0) out.write(`${lines.join('\n')}\n`)
  }
  const known = new Map(findNotBegun(root, lab).map((outcome) => [outcome.step, outcome]))
  const begun = steps.filter((step) => !known.has(step))
  const judge = (run: StepRun) => judgeStep(run, (step) => readParts(root, lab, step))
  let next = 0
  const showLines = () => {
    for (let outcome = known.get(steps[next]!); outcome; outcome = known.get(steps[next]!)) {
      next++
      if (steps.length > 1) say([outcomeLine(outcome, summary(outcome), paint, width)])
    }
  }
  const running = (what: string) => {
    const step = steps[next]
    if (options.print && step) line.show(stepLine(step, what, undefined, paint, width))
  }

  say(['', labHeading(lab, paint), ''])
  showLines()
  if (begun.length > 0) {
    running('running')
    const runner = await prepare()
    const events: RunEvents = {
      progress: (_, __, testsDone) => running(`running, ${testsDone} tests done`),
      silent(_, test, silentMs) {
        line.clear()
        say(silenceReport(test, silentMs, watching, paint, width))
      },
      stepEnded(run) {
        line.clear()
        known.set(run.step, judge(run))
        showLines()
      },
      errorEscaped(run) {
        if (known.get(run.step)?.status !== 'passed') return
        line.clear()
        known.set(run.step, judge(run))
      },
    }
    const ended = await runner.run(events, begun)
    line.clear()
    if (ended === 'stopped') return outcomesOf(steps)
  }
  const outcomes = outcomesOf(steps)
  say(steps.length > 1 ? [''] : [])
  const open = outcomes.filter((outcome) => !isSettled(outcome))
  const shown = steps.length === 1 ? outcomes[0] : (open.find(({ status }) => status !== 'not begun') ?? open[0])
  if (shown) say([...stepReport(shown, paint, width, { showOutput: steps.length === 1, watching }), ''])
  say(closing().map((text) => `  ${text}`))
  if (begun.some((step) => !step.whole)) say(standIns())
  if (steps.some(({ star }) => star) && steps.length > 1) say([`  ${paint.quiet(STAR)}`])
  say([''])
  return outcomes

  function outcomesOf(asked: readonly Step[]): StepOutcome[] {
    return asked.flatMap((step) => known.get(step) ?? [])
  }

  function standIns(): string[] {
    const others = unwrittenSteps(root, lab).filter((step) => steps.length > 1 || step !== steps[0])
    if (others.length === 0) return []
    const text = `The solution stands in for what you have not written in ${namesOf(lab, others)}.`
    return wrap(text, width - 4).map((each) => `  ${paint.quiet(each)}`)
  }

  function closing(): string[] {
    const score = `${earned(outcomes)} of ${points(steps.reduce((sum, step) => sum + step.points, 0))}`
    if (outcomes.some(({ status }) => status !== 'passed')) return steps.length > 1 ? [paint.quiet(score)] : []
    if (steps.length > 1) {
      return [
        `${paint.good(`All ${steps.length} steps pass:`)} ${score}.`,
        `${paint.link(`npm start -- --mine ${lab.number}`)} starts a cluster that runs your code of this lab.`,
      ]
    }
    if (steps[0]!.encore) {
      return [
        `${paint.good(`Step ${steps[0]!.id} passes.`)}   ${paint.link('npm run finale')} runs it with real containers.`,
      ]
    }
    if (steps[0]!.whole) {
      const start = `${paint.link(`npm start -- --small --mine ${lab.number}`)} starts a cluster that runs it.`
      return [
        `${paint.good(`Step ${steps[0]!.id} passes.`)}   ${paint.link('npm run lab small')} shows what is next.`,
        ...(steps[0]!.star ? [] : [start]),
      ]
    }
    const following = lab.steps[lab.steps.indexOf(steps[0]!) + 1]
    const [key, command, what] = following
      ? ['n', `npm run lab ${following.id}`, following.title]
      : ['a', `npm run lab ${lab.number}`, 'the whole lab']
    return [
      `${paint.good(`Step ${steps[0]!.id} passes.`)}   Next: ${paint.link(watching ? key : command)}  ${what}`,
      paint.quiet('Tests do not check types. Your editor does, and so does npm run typecheck.'),
    ]
  }
}
