/**
 * Which runs a step gets, in which order, and which of them counts. The terminal, the page and the checker all call
 * `reachVerdicts`, and only give it a way to run tests.
 *
 * 1. The quick tests run first. The slow ones run only if those pass, so a failure is known at once.
 * 2. A finished step that fails gets a second run with our code for the other steps, if its tests load any of them.
 * 3. The second run counts if it passes, or if either run was out of time. Otherwise, the first one counts, because its
 *    failure is about the code that the learner sees.
 */
import { solutionFile } from '#loading/whose-file.ts'
import { type Lab, quickTests, type Step, withoutContainerTests } from '../../catalog.ts'
import { earlyEndOf, judgeStep, type Part, ranOutOfTime, type StepOutcome, type StepRun } from '../outcomes/outcome.ts'
import { codeOfStepAlone, type LabCode, type LabTexts } from '../parts/judged-code.ts'
import { filesLoadedBy } from './loaded-files.ts'

/**
 * Runs the test files that the steps name, with `texts` in the place of some of the learner's files.
 *
 * @param ended is called for each step, and once more if an error escapes after its tests have ended
 */
export type RunTests = (
  steps: readonly Step[],
  texts: LabTexts,
  ended: (run: StepRun) => void,
) => Promise<'ended' | 'stopped'>

export interface Judging {
  readonly run: RunTests
  partsOf(lab: Lab, step: Step): readonly Part[]
  /** Undefined if our code must not take the place of the learner's, so that there is no second run. */
  codeOf(lab: Lab): LabCode | undefined
  /** The id of the step whose code is judged, if that is another one: `3.2` for the hidden tests `3.2h`. */
  readonly judgedIdOf?: (id: string) => string
  /** Scripts get the counts of all tests, so no test waits for another. */
  readonly runsAllTests?: boolean | undefined
  /** Gets each verdict as soon as it is known. A later one about the same step replaces it. */
  onVerdict?(verdict: Verdict): void
}

export interface Verdict {
  /** The run that counts. */
  readonly outcome: StepOutcome
  readonly first: StepOutcome
  readonly second?: StepOutcome
  /** The step has failed in a way that the code of another step can cause. */
  readonly mayBeOtherFault: boolean
  /** The code for the second run, while that run is still due. */
  readonly due?: LabTexts | undefined
}

/** In the order of the steps. If a run is stopped, the steps without a final verdict are missing. */
export async function reachVerdicts(steps: readonly Step[], judging: Judging): Promise<Verdict[]> {
  const verdicts = new Map<Step, Verdict>()
  const keep = (verdict: Verdict) => {
    verdicts.set(verdict.first.step, verdict)
    judging.onVerdict?.(verdict)
  }
  let ended = await quickThenSlow(steps, new Map(), judging, (first) => keep(firstVerdict(first, judging)))
  for (const [step, { due, first, mayBeOtherFault }] of [...verdicts]) {
    if (!due || ended === 'stopped') continue
    ended = await quickThenSlow([step], due, judging, (second) => {
      const secondCounts = statusOf(second) === 'passed' || [first, second].map(statusOf).includes('timeout')
      keep({ outcome: secondCounts ? second : first, first, second, mayBeOtherFault })
    })
  }
  return steps.flatMap((step) => verdicts.get(step) ?? []).filter(({ due }) => !due)
}

function firstVerdict(first: StepOutcome, { codeOf, partsOf, judgedIdOf = (id) => id }: Judging): Verdict {
  if (foundNoMistake(first)) return { outcome: first, first, mayBeOtherFault: false }
  const { lab } = first
  const step = { ...first.step, id: judgedIdOf(first.step.id) }
  // An unfinished step cannot pass, so it needs no second run. A timeout is the exception: its right parts can only be
  // found in a run that ends, and the endless loop may be in another step.
  const mayBeOtherFault = partsOf(lab, step).every(({ written }) => written) || statusOf(first) === 'timeout'
  const code = mayBeOtherFault ? codeOf(lab) : undefined
  return { outcome: first, first, mayBeOtherFault, due: code && codeOfSecondRun(code, lab, step) }
}

/** Undefined if that run would load the same code as the first. */
function codeOfSecondRun(code: LabCode, lab: Lab, step: Step): LabTexts | undefined {
  const texts = codeOfStepAlone(code, step.id)
  if (!texts) return undefined
  const tests = withoutContainerTests(step).tests.map((test) => `labs/${lab.name}/${test}`)
  const loaded = filesLoadedBy(tests, code.read)
  return [...texts.keys()].some((file) => loaded.has(solutionFile(file))) ? texts : undefined
}

async function quickThenSlow(
  steps: readonly Step[],
  texts: LabTexts,
  { run, partsOf, runsAllTests }: Judging,
  judged: (outcome: StepOutcome) => void,
): Promise<'ended' | 'stopped'> {
  const firstTests = (step: Step) => (runsAllTests || quickTests(step).length === 0 ? step.tests : quickTests(step))
  const laterTests = (step: Step) =>
    withoutContainerTests(step).tests.filter((test) => !firstTests(step).includes(test))
  const isWaiting = (outcome: StepOutcome) => outcome.slowTestsWait === true && foundNoMistake(outcome)
  const latest = new Map<Step, StepOutcome>()

  /** @param before the outcomes of the test files that have run already */
  const runFiles = (chosen: readonly Step[], testsOf: typeof firstTests, before?: typeof latest) => {
    const narrowed = chosen.map((step) => ({ ...step, tests: testsOf(step) }))
    return run(narrowed, texts, (ended) => {
      const step = chosen.find(({ id }) => id === ended.step.id)!
      // An error that escapes later says less than the failure of a test.
      if (latest.has(step) && !foundNoMistake(latest.get(step)!)) return
      const tests = [...(before?.get(step)?.tests ?? []), ...ended.tests]
      const slowTestsWait = !before && laterTests(step).length > 0
      const leftOutBy = before?.get(step)?.leftOutBy ?? ended.leftOutBy
      const outcome = judgeStep({ ...ended, step, tests, slowTestsWait, leftOutBy }, () => partsOf(ended.lab, step))
      latest.set(step, outcome)
      if (!isWaiting(outcome)) judged(outcome)
    })
  }

  const ended = await runFiles(steps, firstTests)
  const waiting = new Map([...latest].filter(([, outcome]) => isWaiting(outcome)))
  return ended === 'ended' && waiting.size > 0 ? runFiles([...waiting.keys()], laterTests, waiting) : ended
}

function foundNoMistake(outcome: StepOutcome): boolean {
  return ['passed', 'skipped', 'partly tested'].includes(statusOf(outcome))
}

function statusOf(outcome: StepOutcome): string {
  return earlyEndOf(outcome)?.status ?? (ranOutOfTime(outcome) ? 'timeout' : outcome.status)
}
