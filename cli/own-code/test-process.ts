/**
 * Process entry: runs the tests of each begun step that uses a saved file, and sends a line for each result to
 * `watch-saves.ts`. Its arguments are the lab's number and the files. In the process that manages the cluster, a
 * learner's mistake could end that process.
 *
 * These runs give no points, and write no pass note, because the tests with Docker are left out.
 */
import { type Lab, namesOf, readCatalog, type Step, withoutContainerTests } from '#course/catalog.ts'
import { isNotBegun, mistakesOf, ranOutOfTime, type StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { type LabTexts, withOurParts } from '#course/runner/parts/judged-code.ts'
import { readLabCode } from '#course/runner/parts/part-trials.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { createLabRunner } from '#course/runner/testing/run-labs.ts'
import { filesLoadedBy } from '#course/runner/verdict/loaded-files.ts'
import { reachVerdicts } from '#course/runner/verdict/verdict.ts'
import { counted } from '#kit/counted.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { solutionFile } from '#loading/whose-file.ts'

export type TestMessage = { readonly line: string; readonly hasFailed: boolean } | 'done'

const [labNumber, ...saved] = process.argv.slice(2)
const lab: Lab = readCatalog().find(({ number }) => number === Number(labNumber))!
const code = readLabCode(root, lab)
const steps = lab.steps.map(withoutContainerTests).filter((step) => isBegun(step) && usesSavedFile(step))
if (steps.length > 0) await testSteps()
await send('done')
process.exit()

async function testSteps(): Promise<void> {
  const runner = await createLabRunner([{ lab, steps }], { watchesLoops: true })
  // A newer save has made this run useless, or the cluster has stopped.
  process.once('disconnect', () => runner.stop())

  /** @param texts have our code for the parts that are not written */
  async function judge(step: Step, texts?: LabTexts): Promise<StepOutcome | undefined> {
    if (!process.connected) return undefined
    const [verdict] = await reachVerdicts([step], {
      run: (chosen, _, ended) =>
        runner.run({ stepEnded: ended, errorEscaped: ended }, chosen, { texts: texts ?? new Map() }),
      partsOf: () => (texts ? [] : readParts(root, lab, step)),
      // The cluster runs the learner's code of all steps together, so a step gets no second run on its own.
      codeOf: () => undefined,
    })
    return verdict?.outcome
  }

  /** A test ends at the first unwritten part. In the cluster, ours stands in, so that mixture is tested, too. */
  async function judgeAsItRuns(step: Step): Promise<StepOutcome | undefined> {
    const outcome = await judge(step)
    if (outcome?.status !== 'begun' && outcome?.status !== 'not begun') return outcome
    const ownerOf = ({ symbol }: { symbol: string }) => symbol.split('.')[0]
    const unwritten = new Set(outcome.parts.filter(({ written }) => !written).map(ownerOf))
    const texts = withOurParts(
      code,
      code.tasks.filter((task) => unwritten.has(ownerOf(task))),
    )
    const mixed = texts ? await judge(step, texts) : { ...outcome, status: 'broken' as const }
    return mixed && (hasFailed(mixed) ? mixed : outcome)
  }

  // The learner waits for the steps that the saved files belong to.
  for (const group of [steps.filter(hasSavedFile), steps.filter((step) => !hasSavedFile(step))]) {
    const passed: Step[] = []
    for (const step of group) {
      const outcome = await judgeAsItRuns(step)
      if (outcome?.status === 'passed') passed.push(lab.steps.find(({ id }) => id === step.id)!)
      else if (outcome) await send({ line: describe(outcome), hasFailed: hasFailed(outcome) })
    }
    const names = namesOf(lab, passed)
    const line = passed.length === 1 ? `Step ${names} passes its tests.` : `Steps ${names} pass their tests.`
    if (passed.length > 0) await send({ line, hasFailed: false })
  }
  await runner.close()
}

function filesOf({ files }: Step): string[] {
  return files.map((file) => `labs/${lab.name}/src/${file}`)
}

function hasSavedFile(step: Step): boolean {
  return filesOf(step).some((file) => saved.includes(file))
}

/** A change to a function that we have written counts, too, because the cluster runs it. */
function isBegun(step: Step): boolean {
  const isEdited = filesOf(step).some((file) => saved.includes(file) && code.edited.includes(file))
  return (isEdited && !step.whole) || !isNotBegun(readParts(root, lab, step))
}

/** The tests of a small component run with our code for all other steps, and those of other steps without it. */
function usesSavedFile(step: Step): boolean {
  const isUsable = (file: string) =>
    lab.steps.every((other) => !(step.whole || other.whole) || !filesOf(other).includes(file))
  const tests = step.tests.map((test) => `labs/${lab.name}/${test}`)
  if (hasSavedFile(step)) return tests.length > 0
  const loaded = filesLoadedBy(tests, code.read)
  return saved.some((file) => isUsable(file) && loaded.has(solutionFile(file)))
}

function hasFailed({ status }: StepOutcome): boolean {
  return status === 'wrong' || status === 'broken'
}

function describe(outcome: StepOutcome): string {
  const { step, status, tests, problem } = outcome
  const failure = (what: string) => `Step ${step.id} ${what}. To see why: npm run lab ${step.id}`
  if (problem?.loop) return failure(`has a loop that does not end, at ${problem.loop.file}:${problem.loop.line}`)
  if (ranOutOfTime(outcome)) return failure('has run out of time in its tests')
  if (status === 'wrong') return failure(`fails ${mistakesOf(tests).length} of ${counted(tests.length, 'test')}`)
  if (status === 'broken') return failure('cannot run its tests')
  if (status === 'skipped' || status === 'partly tested') return failure('has skipped tests')
  return `Step ${step.id} is not finished. So far, its tests find no mistake.`
}

function send(message: TestMessage): Promise<unknown> {
  return new Promise((resolve) => process.send!(message, undefined, undefined, resolve))
}
