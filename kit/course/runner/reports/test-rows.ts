/** The rows of a terminal's report about the tests themselves: where they are, how to run one, and which did not run. */
import type { Paint } from '#terminal/paint.ts'
import { reportedTitle, type StepOutcome, titleWithoutSource } from '../outcomes/outcome.ts'
import { wordsFor } from '../testing/test-titles.ts'
import type { Row } from './difference.ts'

export function testRows(outcome: StepOutcome, paint: Paint, watching: boolean): Row[] {
  const { step, status, tests, leftOutBy } = outcome
  const { RUN_SEED } = process.env
  const flags = `${watching ? ' --watch' : ''}${RUN_SEED && step.whole ? ` --seed ${RUN_SEED}` : ''}`
  if (leftOutBy === 'words') {
    const all = paint.link(`npm run lab ${step.id}${flags && ` --${flags}`}`)
    return [['Left out', `A run with -t gives no points. To run all tests:\n${all}`]]
  }
  if (leftOutBy === 'marks') {
    const files = new Set(tests.flatMap(({ isLeftOut, place }) => (isLeftOut && place ? place.file : [])))
    return [
      ['Left out', 'A .only or .skip keeps some tests from running, so the step gives no points. Remove it from:'],
      ['', [...files].map(paint.link)],
    ]
  }
  const rows: Row[] = status === 'not begun' ? [testFilesRow(outcome, paint)] : []
  const title = reportedTitle(outcome)
  if (title === undefined) return rows
  const words = wordsFor(title, [...new Set([title, ...tests.map(titleWithoutSource)])])
  return [...rows, ['This test', [paint.link(`npm run lab ${step.id} --${flags} -t "${words}"`)]]]
}

export function testFilesRow({ lab, step }: StepOutcome, paint: Paint): Row {
  return ['Tests', step.tests.map((test) => paint.link(`labs/${lab.name}/${test}`))]
}
