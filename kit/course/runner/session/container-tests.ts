/** The tests with real containers follow the verdict. They take many seconds, and hardly ever find a further mistake. */
import { containerTests } from '../../catalog.ts'
import { judgeStep, type StepOutcome, type StepRun } from '../outcomes/outcome.ts'
import { readParts } from '../parts/parts.ts'
import type { LabRunner } from '../testing/run-labs.ts'

export function hasContainerTests({ status, step, otherFault }: StepOutcome): boolean {
  return status === 'passed' && !otherFault && containerTests(step).length > 0
}

/** Returns the outcome of these tests alone. Undefined if the run was stopped. */
export async function runContainerTests(
  root: string,
  runner: LabRunner,
  { lab, step }: StepOutcome,
): Promise<StepOutcome | undefined> {
  const runs: StepRun[] = []
  const keep = (run: StepRun) => runs.push({ ...run, step })
  await runner.run({ stepEnded: keep, errorEscaped: keep }, [{ ...step, tests: containerTests(step) }])
  const run = runs.at(-1)
  return run && judgeStep(run, () => readParts(root, lab, step))
}
