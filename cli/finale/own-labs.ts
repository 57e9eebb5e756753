/** Which of the learner's labs the finale can run: those that are begun, and fail no test. */
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { inSuggestedOrder } from '#course/core.ts'
import type { StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { editedFiles, findNotBegun, writtenFunctions } from '#course/runner/parts/parts.ts'
import { createResultCache } from '#course/runner/session/result-cache.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { runTests } from '../own-code/run-tests.ts'
import { hasFailed, type TestVerdict } from '../own-code/save-verdict.ts'
import { createScreen } from '../own-code/screen.ts'

export interface OwnLab {
  readonly lab: Lab
  /** How many functions the learner has written. */
  readonly functions: number
  readonly state: TestVerdict | 'not begun'
}

export async function judgeOwnLabs(root: string): Promise<OwnLab[]> {
  const judged: OwnLab[] = []
  const cache = createResultCache(root)
  for (const lab of inSuggestedOrder(readCatalog(root))) {
    const functions = writtenFunctions(root, lab).length
    const state = functions === 0 ? 'not begun' : await judge(root, lab, cache.read(lab))
    judged.push({ lab, functions, state })
  }
  return judged
}

/**
 * As a save under `--watch` does: unwritten parts are no failure. The small components do not run in this cluster.
 *
 * @param known what `npm run lab` has found with exactly this code
 */
async function judge(root: string, lab: Lab, known: readonly StepOutcome[]): Promise<TestVerdict> {
  const untouched = findNotBegun(root, lab).map(({ step }) => step)
  const passed = known.filter((each) => each.status === 'passed' && !hasFailed(each)).map(({ step }) => step)
  const begun = lab.steps.filter((step) => !untouched.includes(step))
  const small = lab.steps.filter(({ whole }) => whole).flatMap(({ files }) => files)
  const files = editedFiles(root, lab).filter((file) => {
    const path = file.slice(`labs/${lab.name}/src/`.length)
    return !small.includes(path) && !hasPassed(lab, path, begun, passed)
  })
  if (files.length === 0) return 'right'
  console.log(`Testing your code of lab ${lab.number} …`)
  const screen = createScreen((message) => console.log(paint.quiet(message.replace(/^/gm, '    '))))
  return (await runTests({ lab: lab.number, files, screen })).verdict
}

/** Whether all begun steps of this file have passed. A helper file has no steps, and any of them may use it. */
function hasPassed(lab: Lab, path: string, begun: readonly Step[], passed: readonly Step[]): boolean {
  const isOfFile = ({ files }: Step) => files.includes(path)
  const steps = lab.steps.some(isOfFile) ? begun.filter(isOfFile) : begun
  return steps.length > 0 && steps.every((step) => passed.includes(step))
}
