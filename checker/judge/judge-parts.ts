/**
 * Finds the right parts of a step that does not pass, for partial credit, by the rule of `right-parts.ts`.
 *
 * These sandboxes hold our code of the step's other parts. So nothing leaves them but whether the tests pass: a message
 * could carry our code to the student.
 */
import { quickTests, type Step } from '#course/catalog.ts'
import type { StepRun } from '#course/runner/outcomes/outcome.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { findRightParts } from '#course/runner/parts/right-parts.ts'
import { type LabPart, partsOfStep } from '#course/runner/parts/written-parts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { JudgedPart } from '../shared/results.ts'
import { completeLab, type LabTexts, replaceParts } from './complete-lab.ts'
import { visibleIdOf } from './hidden-tests.ts'
import { NoSandbox } from './sandbox/sandbox.ts'
import { type Bench, withSandboxes } from './test-bench.ts'

/** @param labParts as the submission has them */
export async function judgeParts(
  bench: Bench,
  own: LabTexts,
  labParts: readonly LabPart[],
  step: Step,
): Promise<JudgedPart[]> {
  const id = visibleIdOf(step.id)
  const tasks = tasksOf(repositoryRoot, bench.lab).filter((task) => task.step === id)
  const isChore = (symbol: string) => tasks.some((task) => task.symbol === symbol && task.isChore)
  const parts = partsOfStep(labParts, bench.lab, { ...step, id }).filter(({ symbol }) => !isChore(symbol))
  const completed = completeLab(own, bench.lab, labParts, [step])
  // An only part is not right while its step fails.
  const candidates = parts.length > 1 ? parts.filter(({ written }) => written) : []
  const right = await findRightParts(candidates, async (kept) => {
    const replaced = tasks.filter((task) => kept.every(({ symbol }) => symbol !== task.symbol))
    const texts = replaceParts(completed, replaced, kept)
    return texts !== undefined && passes(bench, texts, { ...step, tests: quickTests(step) })
  })
  return parts.map((part) => ({ name: part.symbol, passed: right.includes(part) }))
}

function passes(bench: Bench, texts: LabTexts, step: Step): Promise<boolean> {
  return withSandboxes(bench, texts, [step], async ({ run, endingOf }) => {
    const runs: StepRun[] = []
    await run([step], { stepEnded: (each) => runs.push(each), errorEscaped: (each) => runs.push(each) })
    const ending = endingOf(step)
    if (ending?.status === 'error') throw new NoSandbox(ending.detail)
    const { tests = [], problem } = runs.at(-1) ?? {}
    const states = tests.map(({ state }) => state)
    return !problem && !ending?.unanswered && states.includes('passed') && !states.includes('failed')
  })
}
