/** Runs the tests of a step on mended code. The checker and `npm run incident -- check` both demand that they pass. */
import { join } from 'node:path'
import { readCatalog } from '#course/catalog.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { onlySteps } from '../../../checker/grade/merge.ts'
import { type JudgingOptions, judgeSubmission } from '../../../checker/judge/judge-submission.ts'
import type { StepGrade } from '../../../checker/shared/results.ts'
import { failsOnlyNewerTests } from '../components/newer-tests.ts'

export interface Repair {
  /** The files that differ from the solutions, by paths such as `03-scheduler/cache.ts`. */
  readonly code: Readonly<Record<string, string>>
  /** The version of the rules under which the game was played. */
  readonly rules: number
}

export async function testStep(
  root: string,
  id: string,
  { code, rules }: Repair,
  options: JudgingOptions,
): Promise<StepGrade> {
  const labs = onlySteps(readCatalog(root), (step: { id: string }) => step.id === id)
  const { name } = labs[0]!
  const solution = [...readFiles(join(root, 'solutions', name))]
  const files = new Map(solution.map(([path, text]) => [path, code[`${name}/${path}`] ?? text]))
  const grades: StepGrade[] = []
  await judgeSubmission({ labs: new Map([[name, files]]) }, labs, options, (lab) => grades.push(...lab.steps))
  const grade = grades[0]!
  const isExcused = grade.status === 'wrong' && failsOnlyNewerTests(id, grade.failed ?? [], rules)
  if (isExcused && grade.passed + grade.failed!.length === grade.total) return { ...grade, status: 'passed' }
  // A repair is judged as a whole, so it is not enough that the step passes with our code for the other steps.
  const detail = 'They fail because of a change in the code of another step.'
  return grade.otherFault ? { ...grade, status: 'wrong', points: 0, detail } : grade
}
