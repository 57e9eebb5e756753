/** Which of the learner's labs the finale can run: those that are begun, and fail no test. */
import { type Lab, readCatalog } from '#course/catalog.ts'
import { inSuggestedOrder } from '#course/core.ts'
import { editedFiles, writtenFunctions } from '#course/runner/parts/parts.ts'
import { runTests } from '../own-code/run-tests.ts'
import type { TestVerdict } from '../own-code/save-verdict.ts'
import { createScreen } from '../own-code/screen.ts'

export interface OwnLab {
  readonly lab: Lab
  /** How many functions the learner has written. */
  readonly functions: number
  readonly state: TestVerdict | 'not begun'
}

export async function judgeOwnLabs(root: string): Promise<OwnLab[]> {
  const judged: OwnLab[] = []
  for (const lab of inSuggestedOrder(readCatalog(root))) {
    const functions = writtenFunctions(root, lab).length
    const state = functions === 0 ? 'not begun' : await judge(root, lab)
    judged.push({ lab, functions, state })
  }
  return judged
}

/** As a save under `--watch` does: unwritten parts are no failure. The small components do not run in this cluster. */
async function judge(root: string, lab: Lab): Promise<OwnLab['state']> {
  console.log(`Testing your code of lab ${lab.number} …`)
  const small = lab.steps.filter(({ whole }) => whole).flatMap(({ files }) => files)
  const files = editedFiles(root, lab).filter((file) => !small.includes(file.slice(`labs/${lab.name}/src/`.length)))
  const { verdict } = await runTests({ lab: lab.number, files, screen: createScreen(() => {}) })
  return verdict
}
