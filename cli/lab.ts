/**
 * `npm run lab [3 | 3.2 | small | FILE] [-- --watch | -t WORDS | --demo | --json]`: runs the tests of a lab or a step.
 *
 * Without a number, it shows how far you are: all labs, and the steps of those that you have begun. `small` lists the
 * steps in which you write a small component. `--watch` runs the tests again each time you save a file.
 *
 * `-t WORDS` runs only the tests with these words in their titles, also with `--watch`. Such a run gives no points.
 *
 * When a step passes, a demo shows your code at work. `--demo` plays the demo at any time, even if the step still
 * fails. If you name a FILE, such as labs/03-scheduler/src/queue.ts, the command tests the step that the file belongs
 * to. `--json` prints the result for scripts.
 *
 * `--seeds COUNT` runs the tests of a step with an empty file, such as 1.15 or 3.13, so many times, each time with new
 * random numbers. It stops at the first failure, and prints a command with `--seed NUMBER`, which repeats that run.
 * Such a run gives no points.
 *
 * `--history` runs the Raft of step 1.15 in real processes for two minutes, kills them and cuts their network, and checks
 * that all answers to clients are linearizable.
 *
 * Exit code: 0 if all the steps or tests that you asked for pass, 1 if not, 2 for a mistake on the command line.
 * Without an argument, the exit code is always 0.
 */

import { parseArgs } from 'node:util'
import { courseSteps, type Lab, readCatalog } from '#course/catalog.ts'
import { remindOfNotes } from '#course/passes/reminder.ts'
import { hasPassed, type StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { jsonReport } from '#course/runner/reports/json-report.ts'
import { runLastReportedTest, warnOfOtherDebuggers } from '#course/runner/session/chosen-tests.ts'
import { importWarningLines } from '#course/runner/session/import-warnings.ts'
import { runLabOnce } from '#course/runner/session/lab-session.ts'
import { judgeAll, type Offer, type OtherWork, printOverview, printShortPath } from '#course/runner/session/overview.ts'
import { SMALL, select, selectByFile } from '#course/runner/session/selection.ts'
import { watchLab } from '#course/runner/session/watch.ts'
import { createLabRunner, type LabRunner } from '#course/runner/testing/run-labs.ts'
import { IS_DEBUGGED } from '#course/runner/testing/signs-of-life.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { pageWidth } from '#terminal/layout.ts'
import { createPaint, wantsColours } from '#terminal/paint.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { runRandomly } from './lab/random-runs.ts'
import { loadAddOns } from './launch/add-ons.ts'
import { loadChapters } from './launch/chapters.ts'

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      demo: { type: 'boolean', default: false },
      watch: { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      seeds: { type: 'string' },
      seed: { type: 'string' },
      history: { type: 'boolean', default: false },
      testNamePattern: { type: 'string', short: 't' },
    },
  })
  // `npm run lab 3 --watch`: npm keeps what stands before a `--` for itself, and tells.
  const watch = values.watch || process.env.npm_config_watch === 'true'
  const json = values.json || process.env.npm_config_json === 'true'
  const wantsDemo = values.demo || process.env.npm_config_demo === 'true'
  const labs = readCatalog()
  const [word, ...more] = positionals
  // Without quotes, the shell hands over each word on its own.
  const words = values.testNamePattern === undefined ? undefined : [values.testNamePattern, ...more].join(' ')
  if (more.length > 0 && words === undefined) {
    throw new UsageError(
      'One lab or step at a time: npm run lab 3, or npm run lab 3.2\n' +
        `To run only some tests: npm run lab ${word} -- -t "${more.join(' ')}"`,
    )
  }
  if (wantsDemo && (watch || json || words !== undefined || !/\./.test(word ?? ''))) {
    throw new UsageError('--demo needs one step, and no other option. For instance: npm run lab 3.2 -- --demo')
  }
  const selectByWord = (name: string) => (/[/\\]|\.[a-z]+$/.test(name) ? selectByFile(labs, name) : select(labs, name))
  if (values.seeds !== undefined || values.seed !== undefined || values.history) {
    const selection = word && word !== SMALL ? selectByWord(word) : undefined
    return runRandomly(root, selection, { ...values, words, hasOtherFlags: watch || json || wantsDemo })
  }
  if (!word || word === SMALL) {
    if (watch) throw new UsageError('Which lab or step? For instance: npm run lab 3 -- --watch')
    if (words !== undefined) throw new UsageError(`Which step? For instance: npm run lab 3.1 -- -t "${words}"`)
    const outcomes = await judgeAll(root, labs, json)
    const course = outcomes.filter(({ step }) => !step.whole)
    const whole = outcomes.filter(({ step }) => step.small && !step.encore)
    if (json) printJson(word ? jsonReport(whole) : { ...jsonReport(course), small: jsonReport(whole) })
    else if (word) printShortPath(root, labs, outcomes, (await loadChapters()).placesInChapters(root))
    else printOverview(root, labs, outcomes, await readOtherWork())
    if (!json) {
      const begun = outcomes.filter(({ status }) => status !== 'not begun').map(({ lab }) => lab.name)
      warnOfImports(labs.filter(({ name }) => begun.includes(name)))
      remindOfNotes(root)
    }
    return !word || whole.every(({ status }) => status === 'passed') ? 0 : 1
  }

  const { lab, step } = selectByWord(word)
  const steps = step ? [step] : courseSteps(lab)
  if (IS_DEBUGGED) warnOfOtherDebuggers()
  if (IS_DEBUGGED && words === undefined) await runLastReportedTest(root, lab)
  const findChapter = async () => (await loadChapters()).listChapters(root).find((each) => each.lab === lab.name)?.id
  if (watch) return exitCodeOf(await watchLab({ root, lab, steps, words, findChapter }))
  let runner: LabRunner | undefined
  const prepare = async () => {
    runner = await createLabRunner([{ lab, steps }], { watchesLoops: true })
    return runner
  }
  const lessonPlace = step?.small ? (await loadChapters()).placesInChapters(root).get(step.id) : undefined
  const outcomes = await runLabOnce(prepare, {
    root,
    lab,
    steps,
    words,
    print: !json,
    wantsDemo,
    lessonPlace,
    findChapter,
  })
  const hasNoTest = words !== undefined && outcomes.length === 0
  if (json && !hasNoTest) printJson(jsonReport(outcomes))
  await runner?.close()
  if (hasNoTest) return 2
  return words !== undefined || outcomes.length === steps.length ? exitCodeOf(outcomes) : 1
}

async function readOtherWork(): Promise<OtherWork> {
  const chapters = await loadChapters()
  const offering = await loadAddOns<{ offer(): Offer }>('offer')
  return {
    places: chapters.placesInChapters(root),
    hasLessons: chapters.listChapters(root).length > 0,
    offers: offering.map(({ offer }) => offer()),
  }
}

function exitCodeOf(outcomes: readonly StepOutcome[]): number {
  const isGood = (outcome: StepOutcome) =>
    outcome.leftOutBy === 'words' ? hasPassed(outcome) : outcome.status === 'passed'
  return outcomes.length > 0 && outcomes.every(isGood) ? 0 : 1
}

function warnOfImports(labs: readonly Lab[]): void {
  const paint = createPaint(wantsColours(process.stdout))
  const lines = labs.flatMap((lab) => importWarningLines(root, lab, paint, pageWidth(process.stdout)))
  if (lines.length > 0) process.stdout.write(`${lines.join('\n')}\n`)
}

function printJson(report: object): void {
  process.stdout.write(`${JSON.stringify(report, null, 2)}\n`)
}
