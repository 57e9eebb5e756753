/**
 * The gate for the marks of parts. It writes a step part by part, as a learner does, with the solution's code and with
 * mutants. Right code gets its ✔ at once and keeps it. Wrong code gets none, and no other part is blamed for it.
 * In a draft with several wrong parts, each report names one of them.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { courseSteps, type Lab, quickTests, readCatalog, type Step } from '#course/catalog.ts'
import { firstTaskIn } from '#course/first-task.ts'
import { type Mutant, readMutants } from '#course/mutants.ts'
import { awaitedPart, judgeStep, passedParts, type StepOutcome, type StepRun } from '#course/runner/outcomes/outcome.ts'
import { runPartTrials } from '#course/runner/parts/part-trials.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { createLabRunner, type LabRunner } from '#course/runner/testing/run-labs.ts'
import { parseFile, sourceText } from '#course/stubs/declarations.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { labsToCheck } from '#testing/chosen-step.ts'
import { sample } from '#testing/sampling.ts'
import { timeoutFactor } from '#testing/timeout-factor.ts'
import { createPristineTree, type PristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'

const LIMIT_MS = 10_000 * timeoutFactor
const MAX_WRONG_PARTS = 3

interface WrongPart {
  readonly symbol: string
  readonly mutant: Mutant
}

const labs = labsToCheck(readCatalog())
const { mutants } = readMutants(repositoryRoot, labs)
const steps = labs.flatMap((lab) => courseSteps(lab).map((step) => ({ id: step.id, lab, step })))

let tree: PristineTree

beforeAll(() => {
  // `npm test` tries all seeds with the solution.
  process.env.SEED_SHARE = '0.1'
  tree = createPristineTree(readKitParts(repositoryRoot), { labs: new Map() })
})
afterAll(() => tree.remove())

const sampledSteps = sample(steps, { of: 'steps', only: ['2.1', '3.3'] }, ({ id }) => id)

describe.each(sampledSteps)('step $id', { timeout: 0 }, ({ lab, step }) => {
  const symbols = readParts(repositoryRoot, lab, step).map(({ symbol }) => symbol)
  const quick = { ...step, tests: quickTests(step) }
  let runner: LabRunner

  beforeAll(async () => {
    const limits = { testTimeoutMs: LIMIT_MS, stuckAfterMs: LIMIT_MS }
    runner = await createLabRunner([{ lab, steps: [quick] }], { root: tree.root, ...limits })
  })
  afterAll(async () => {
    await runner.close()
    writeParts(lab, step, [])
  })

  async function judge(written: readonly string[], wrong: readonly WrongPart[] = []): Promise<StepOutcome> {
    runner.filesChanged(writeParts(lab, step, written, wrong))
    const runs: StepRun[] = []
    await runner.run({ stepEnded: (run) => runs.push(run) })
    const outcome = judgeStep(runs[0]!, () => readParts(tree.root, lab, step))
    return { ...outcome, ...(await runPartTrials(tree.root, runner, outcome)) }
  }
  const marked = (outcome: StepOutcome) => passedParts(outcome).map(({ symbol }) => symbol)

  it('gives each right part its ✔ at once, and takes none back', async () => {
    const passing: number[] = []
    for (const [index, symbol] of symbols.entries()) {
      const written = symbols.slice(0, index + 1)
      const outcome = await judge(written)
      if (written.length < symbols.length) expect(marked(outcome), `after ${symbol}`).toEqual(written)
      else expect(outcome.status).toBe('passed')
      passing.push(outcome.tests.filter(({ called }) => called?.includes(symbol)).filter(isPassed).length)
    }
    const task = firstTaskIn(lab, step)
    if (!task) return
    expect(symbols[0]).toBe(task.part)
    expect(passing[0], 'the tests that the first task turns green').toBeGreaterThan(0)
  })

  it.each(firstMutantOfEachPart(step, symbols))('names $symbol, with the mistake $mutant.name', async (wrong) => {
    const written = symbols.slice(0, symbols.indexOf(wrong.symbol) + 1)
    const outcome = await judge(written, [wrong])
    expect(outcome.status).not.toBe('passed')
    expect(marked(outcome)).not.toContain(wrong.symbol)
    // If only tests with `waitsFor` find the mistake, the part is named once the awaited part is written.
    const awaited = outcome.tests.flatMap((test) => awaitedPart(test, outcome.parts)?.symbol ?? [])
    const last = Math.max(...awaited.map((symbol) => symbols.indexOf(symbol)))
    const later = blamedForCertain(outcome) || last < 0 ? outcome : await judge(symbols.slice(0, last + 1), [wrong])
    expect(blamedForCertain(later)).toBe(wrong.symbol)
  })

  it.runIf(lab.core.steps.includes(step.id))('leads through a draft in which several parts are wrong', async () => {
    let wrong = firstMutantOfEachPart(step, symbols).slice(0, MAX_WRONG_PARTS)
    while (wrong.length > 1) {
      const named = blamedForCertain(await judge(symbols, wrong))
      expect(wrong.map(({ symbol }) => symbol)).toContain(named)
      wrong = wrong.filter(({ symbol }) => symbol !== named)
    }
  })
})

function blamedForCertain({ blame }: StepOutcome): string | undefined {
  return blame?.kind === 'certain' ? blame.part.symbol : undefined
}

function isPassed({ state }: { readonly state: string }): boolean {
  return state === 'passed'
}

/** Writes the step's files with these parts, and stubs for the others. Returns their paths. */
function writeParts(lab: Lab, step: Step, written: readonly string[], wrong: readonly WrongPart[] = []): string[] {
  return step.files.map((path) => {
    const solution = `solutions/${lab.name}/${path}`
    const own = `labs/${lab.name}/src/${path}`
    const [first, ...more] = wrong.filter(({ mutant }) => mutant.file === solution)
    const source = more.reduce(withWrongPart, first?.mutant.source ?? readFileSync(join(tree.root, solution), 'utf8'))
    const { text = '' } = generateStub(
      source,
      solution,
      own,
      (id, symbol) => id === step.id && written.includes(symbol),
    )
    writeFileSync(join(tree.root, own), text)
    return join(tree.root, own)
  })
}

function withWrongPart(source: string, { symbol, mutant }: WrongPart): string {
  const [right, wrong] = [source, mutant.source].map((text) => {
    const { start, end } = parseFile(mutant.file, text).declarations.findLast((each) => each.symbol === symbol)!
    return text.slice(start, end)
  })
  return source.replace(right!, () => wrong!)
}

/** Only mutants that change nothing but the body of one part, and come back. */
function firstMutantOfEachPart(step: Step, symbols: readonly string[]): WrongPart[] {
  const changedIn = ({ file, source }: Mutant) => {
    const [original, changed] = [readFileSync(join(repositoryRoot, file), 'utf8'), source].map((text) => {
      const parsed = parseFile(file, text)
      return new Map(parsed.declarations.map((each) => [each.symbol, sourceText(parsed, each)]))
    })
    return symbols.filter((symbol) => original!.get(symbol) !== changed!.get(symbol))
  }
  const candidates = mutants
    .filter((mutant) => mutant.step === step && !mutant.hangs && mutant.file.startsWith('solutions/'))
    .map((mutant) => ({ mutant, changed: changedIn(mutant) }))
  return symbols.flatMap((symbol) => {
    const found = candidates.find(({ changed }) => changed.length === 1 && changed[0] === symbol)
    return found ? [{ symbol, mutant: found.mutant }] : []
  })
}
