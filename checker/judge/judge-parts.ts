/**
 * Finds the right parts of a step that does not pass, for partial credit and the class page, by the
 * rule of `right-parts.ts`.
 *
 * These sandboxes hold our code of the step's other parts. So nothing leaves them but whether the tests pass: a message
 * could carry our code to the student.
 */
import { quickTests, type Step } from '#course/catalog.ts'
import { hasPassed, type Part, ranOutOfTime } from '#course/runner/outcomes/outcome.ts'
import { codeOfParts, codeOfStepAlone, isPresent, type LabCode } from '#course/runner/parts/judged-code.ts'
import { usesOwnState } from '#course/runner/parts/own-state.ts'
import { findRightParts } from '#course/runner/parts/right-parts.ts'
import { type LabPart, partsOfStep } from '#course/runner/parts/written-parts.ts'
import type { Verdict } from '#course/runner/verdict/verdict.ts'
import type { JudgedPart, PartDoubt } from '../shared/results.ts'
import { visibleIdOf } from './hidden-tests.ts'
import { type Bench, runTrial } from './test-bench.ts'

/**
 * @param labParts as the submission has them
 * @param verdict of this step, if this process has reached it
 */
export async function judgeParts(
  bench: Bench,
  labParts: readonly LabPart[],
  step: Step,
  verdict?: Verdict,
): Promise<JudgedPart[]> {
  const { lab, code } = bench
  const id = visibleIdOf(step.id)
  const isChore = (symbol: string) =>
    code.tasks.some((task) => task.step === id && task.symbol === symbol && task.isChore)
  const parts = partsOfStep(labParts, lab, { ...step, id }).filter(({ symbol }) => !isChore(symbol))
  // An only part is not right while its step fails.
  const candidates = parts.length > 1 ? parts.filter((part) => part.written && isPresent(code, part)) : []
  const doubts = new Map<Part, PartDoubt>()
  const right = await findRightParts(candidates, async (own) => {
    if (verdict && hasFailedAlready(code, verdict, own)) return false
    const result = await tryParts(bench, step, own)
    if (own.length === 1 && result !== 'passed' && result !== 'failed') doubts.set(own[0]!, result)
    return result === 'passed'
  })

  // Such a part may have failed only because our version of its neighbour does not know the student's fields.
  const open = parts.filter((part) => !right.includes(part))
  for (const part of open.filter((each) => candidates.includes(each) && usesOwnState(code, each))) {
    if (open.some((other) => other !== part && other.file === part.file)) doubts.set(part, 'own state')
  }
  return parts.map((part) => {
    const doubt = open.includes(part) && doubts.get(part)
    return {
      name: part.symbol,
      passed: right.includes(part),
      ...(!part.written && { isUnwritten: true }),
      ...(doubt && { doubt }),
    }
  })
}

/** The trial of all parts together often has the same code as the step's last run, in which a quick test has failed. */
function hasFailedAlready(code: LabCode, { first, second, mayBeOtherFault }: Verdict, own: readonly Part[]): boolean {
  const { step, tests, ending, slowTestsWait } = second ?? first
  const hasRunOnlyQuickTests = slowTestsWait || quickTests(step).length === step.tests.length
  if (!mayBeOtherFault || !hasRunOnlyQuickTests || ending || own.length === 1) return false
  const id = visibleIdOf(step.id)
  const ofTrial = codeOfParts(code, id, own)
  const ofRun = codeOfStepAlone(code, id)
  const isSame = ofTrial && [...ofTrial].every(([path, text]) => text === (ofRun?.get(path) ?? code.read(path)))
  return isSame === true && tests.some(({ state }) => state === 'failed')
}

async function tryParts(bench: Bench, step: Step, own: readonly Part[]): Promise<'passed' | 'failed' | PartDoubt> {
  const texts = codeOfParts(bench.code, visibleIdOf(step.id), own)
  if (!texts) return 'not mixed'
  const run = await runTrial(bench, { ...step, tests: quickTests(step) }, { texts })
  if (hasPassed(run)) return 'passed'
  if (run.ending?.status === 'timeout' || ranOutOfTime({ ...run, status: 'wrong' })) return 'timeout'
  return run.problem && !run.ending && run.tests.every(({ state }) => state !== 'failed') ? 'not loaded' : 'failed'
}
