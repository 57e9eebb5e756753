/**
 * The program that judges: `judge-lab.ts steps 3 20000 docker 3.2 3.4` judges these steps of lab 3, and writes one line of JSON for each to
 * file descriptor 3 as soon as it is known. The second number is how many milliseconds the code may take for an answer. With `parts` in
 * the place of `steps`, it finds the right parts of steps that it has judged before.
 *
 * Of a lab that is judged apart, it never loads a submitted file: the tests get modules that ask a sandbox.
 */

import { readFileSync, writeFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { quickTests, readCatalog, type Step, withoutContainerTests } from '#course/catalog.ts'
import type { Chapter } from '#course/lessons/lesson.ts'
import { readChapters } from '#course/lessons/read-chapters.ts'
import { judgeStep, type StepOutcome, type StepRun } from '#course/runner/outcomes/outcome.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { partsOfStep, writtenParts } from '#course/runner/parts/written-parts.ts'
import { wasNotRun } from '#course/runner/testing/collect-outcomes.ts'
import { readFiles } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { GradeStatus, LessonProgress } from '../shared/results.ts'
import { isJudgedApart } from './apart/labs.ts'
import { carrySubmission } from './carry-submission.ts'
import { completeLab, type LabTexts, replaceParts } from './complete-lab.ts'
import { describeStep, notBegun } from './describe-step.ts'
import { hiddenTestsOf, visibleIdOf, withHiddenTests } from './hidden-tests.ts'
import { highestLesson, type SceneResults, sceneResults, writeSceneTests } from './highest-lesson.ts'
import { judgeParts } from './judge-parts.ts'
import { findMinified } from './minified.ts'
import { findReaches } from './reaches.ts'
import { isolationNamed } from './sandbox/isolate.ts'
import { NoSandbox } from './sandbox/sandbox.ts'
import { type Bench, type Sandboxed, withSandboxes } from './test-bench.ts'

const REPORT = 3
const TELL_TIME_EVERY_MS = 1_000
/**
 * Each call of the code costs more here than at home, so random tests try fewer seeds: others in each run. They still find each mutant, as
 * `SEED_SHARE=0.1 npm run mutants -- 1` and `SEED_SHARE=0.2 npm run mutants` show.
 */
const SEED_SHARE = 0.2
const SEED_SHARE_OF_SIMULATIONS = 0.1

const [job, number, answerWithin, isolation, ...stepIds] = process.argv.slice(2)
const known = readCatalog().find((each) => each.number === Number(number))
if (!known) throw new Error(`there is no lab ${number}`)
const folder = join(repositoryRoot, 'labs', known.name)
const lab = withHiddenTests(known, hiddenTestsOf(folder))
// Tests with real containers hand the code the machine's engine, and whoever has that has the machine. Without a sandbox they are left
// out, too, so that the same code gets the same points everywhere.
const steps = lab.steps.filter((step) => stepIds.includes(step.id)).map(withoutContainerTests)
const bench: Bench = { lab, isolation: isolationNamed(isolation), answerWithinMs: Number(answerWithin) }
process.env.SEED_SHARE = String(lab.number === 1 ? SEED_SHARE_OF_SIMULATIONS : SEED_SHARE)

const tell = (line: unknown) => writeSync(REPORT, `${JSON.stringify(line)}\n`)
const tellTime = () => {
  const { user, system } = process.cpuUsage()
  tell({ processorMs: Math.round((user + system) / 1000) })
}

/** The submission's code. `src` cannot keep it, because rounds put our code there. */
const carriedFile = join(folder, 'carried.json')
const begun = job === 'steps' ? carry() : steps
const own: LabTexts = new Map(JSON.parse(readFileSync(carriedFile, 'utf8')) as [string, string][])
const tasks = tasksOf(repositoryRoot, lab)
const parts = writtenParts(tasks, (file) => own.get(file))
/** What is known about each small component that has been judged. */
const wholeSteps = new Map<Step, { readonly status: GradeStatus; readonly scenes: SceneResults }>()
/** Steps whose code has not come back, perhaps from a function of another step. */
const hanging: Step[] = []

setInterval(tellTime, TELL_TIME_EVERY_MS).unref()
await (job === 'steps' ? judgeSteps() : tellParts()).catch(tellNoSandbox)
tellTime()
// Whoever started this process group ends what a submission may have left running in it.
process.exit(0)

/** Returns the steps that are begun. */
function carry(): Step[] {
  const { submitted, untouched } = carrySubmission(repositoryRoot, lab.name)
  const texts = [...readFiles(join(folder, 'src'), true)].map(([path, text]) => [`labs/${lab.name}/src/${path}`, text])
  writeFileSync(carriedFile, JSON.stringify(texts))
  tell({ reaches: [...findMinified(submitted), ...findReaches(submitted)] })
  // Nobody passes a step with its stubs as they are: to run its tests would only take time.
  const isBegun = ({ files }: Step) => files.length === 0 || files.some((path) => !untouched.has(path))
  for (const step of steps) if (!isBegun(step)) tell(notBegun(step.id))
  return steps.filter(isBegun)
}

async function judgeSteps(): Promise<void> {
  const isFinished = (step: Step) => partsOfStep(parts, lab, step).every(({ written }) => written)
  await judgeRound(begun.filter((step) => !step.whole && isFinished(step)))
  // Their unfinished files are no help to others.
  await judgeRound(begun.filter((step) => !step.whole && !isFinished(step)))
  for (const step of begun) if (step.whole) await judgeRound([step])
  for (const step of [...hanging]) await judgeRound([step], withoutOtherSteps(step))
  tellTime()
  // Lessons come last, so that they take no time from a step with points. A failure here costs only the lessons.
  await judgeLessons().catch(console.error)
}

async function tellParts(): Promise<void> {
  for (const step of begun) tell({ parts: await judgeParts(bench, own, parts, step) })
}

function tellNoSandbox(error: Error): never {
  if (!(error instanceof NoSandbox)) throw error
  tell({ noSandbox: error.message })
  process.exit(1)
}

/** Our code in the place of all that the submission has written for other steps. Undefined if that is nothing. */
function withoutOtherSteps(step: Step): LabTexts | undefined {
  const isOther = (part: { readonly step: string }) => part.step !== visibleIdOf(step.id)
  const begunIds = parts.filter((part) => part.written && isOther(part)).map((part) => part.step)
  const replaced = tasks.filter((task) => begunIds.includes(task.step))
  const kept = parts.filter((part) => !isOther(part))
  return replaced.length > 0 ? replaceParts(completeLab(own, lab, parts, [step]), replaced, kept) : undefined
}

async function judgeRound(round: readonly Step[], texts = completeLab(own, lab, parts, round)): Promise<void> {
  if (round.length === 0) return
  await withSandboxes(bench, texts, round, async (sandboxed) => {
    // As in `npm run lab`, slow tests wait until the quick ones pass. Wrong code would keep them busy for long.
    const quickRuns = new Map<string, StepRun>()
    const stepOf = (run: StepRun) => round.find(({ id }) => id === run.step.id)!
    const slowTests = (step: Step) => step.tests.filter((test) => !firstTests(step).includes(test))
    await runSteps(
      sandboxed,
      round.map((step) => ({ ...step, tests: firstTests(step) })),
      (ended) => {
        const run = { ...ended, step: stepOf(ended), slowTestsWait: slowTests(stepOf(ended)).length > 0 }
        quickRuns.delete(run.step.id)
        if (run.slowTestsWait && outcomeOf(run).status === 'passed') quickRuns.set(run.step.id, run)
        else tellStep(run, sandboxed)
      },
    )
    const later = [...quickRuns.values()].map(({ step }) => ({ ...step, tests: slowTests(step) }))
    await runSteps(sandboxed, later, (ended) => {
      const tests = [...quickRuns.get(ended.step.id)!.tests, ...ended.tests]
      tellStep({ ...ended, step: stepOf(ended), tests }, sandboxed)
    })
  })
}

function firstTests(step: Step): readonly string[] {
  return quickTests(step).length > 0 ? quickTests(step) : step.tests
}

function outcomeOf(run: StepRun): StepOutcome {
  return judgeStep(run, (step) => partsOfStep(parts, lab, step))
}

/**
 * Vitest's start costs more than most steps, so they share one. Code that blocks its process or leaves something running must cost no
 * other step. So a step gets a run of its own if its turn never came, or if an error came that no test waited for.
 */
async function runSteps(sandboxed: Sandboxed, together: readonly Step[], take: (run: StepRun) => void): Promise<void> {
  if (together.length === 0) return
  const again: Step[] = []
  await sandboxed.run(together, {
    stepEnded(run) {
      if (together.length > 1 && wasNotRun(run.problem)) again.push(run.step)
      else take(run)
    },
    errorEscaped(run) {
      // Test files share threads, so the error may be what is left of another step.
      if (isJudgedApart() && together.length > 1) again.push(run.step)
      else take(run)
    },
  })
  for (const step of again) await runSteps(sandboxed, [step], take)
}

function tellStep(run: StepRun, { endingOf }: Sandboxed): void {
  const { step, tests } = run
  const ending = endingOf(step)
  const judged = describeStep(outcomeOf(run), ending)
  if (judged instanceof NoSandbox) tellNoSandbox(judged)
  const hangs = judged.status === 'timeout' || (judged.status === 'broken' && ending !== undefined)
  if (hangs && !step.whole && !hanging.includes(step) && withoutOtherSteps(step)) hanging.push(step)
  else tell(judged)
  if (!step.whole) return
  // After its sandbox has ended, a scene fails whatever the code would do.
  const played = ending ? tests.filter(({ state }) => state === 'passed') : tests
  wholeSteps.set(step, { status: judged.status, scenes: sceneResults(played) })
}

/** Tells the highest lesson of each chapter whose file is begun. */
async function judgeLessons(): Promise<void> {
  const lessons: Record<string, LessonProgress> = {}
  for (const [step, { status, scenes }] of wholeSteps) {
    const chapter = readChapters(repositoryRoot).find((each) => each.step === step.id)
    if (!chapter || status === 'not begun') continue
    const count = chapter.lessons.length
    const play = (titles: readonly string[]) => playScenes(step, chapter, titles)
    const highest = status === 'passed' ? count : await highestLesson(chapter, scenes, play)
    lessons[step.id] = { highest, name: chapter.lessons[highest - 1]?.name, count }
    tell({ lessons })
  }
}

function playScenes(step: Step, chapter: Chapter, titles: readonly string[]): Promise<SceneResults> {
  const scenes = { ...step, tests: [writeSceneTests(repositoryRoot, chapter, titles)] }
  return withSandboxes(bench, completeLab(own, lab, parts, [step]), [step], async ({ run, endingOf }) => {
    let results: SceneResults = new Map()
    await run([scenes], {
      stepEnded({ tests }) {
        results = sceneResults(tests)
      },
    })
    const ending = endingOf(scenes)
    if (ending?.status === 'error') throw new NoSandbox(ending.detail)
    return results
  })
}
