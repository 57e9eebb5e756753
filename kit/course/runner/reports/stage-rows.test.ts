import { expect, it } from 'vitest'
import { createPaint } from '#terminal/paint.ts'
import type { EndedTest, StepOutcome } from '../outcomes/outcome.ts'
import { stageRows } from './stage-rows.ts'

const test = (stage: number, state: EndedTest['state']) => ({
  title: `Stage ${stage} of 3, part ${stage}: a test`,
  state,
})
const linesOf = (outcome: object) =>
  stageRows(
    { step: { whole: true, small: false }, tests: [], ...outcome } as unknown as StepOutcome,
    createPaint(false),
  )[0]![1]

it('does not call a stage wrong whose tests have not run', () => {
  const tests = [test(1, 'skipped'), test(2, 'failed'), test(2, 'skipped'), test(3, 'passed'), test(3, 'skipped')]
  expect(linesOf({ status: 'wrong', tests })).toEqual([
    '· 1 part 1: not run',
    '✖ 2 part 2: 0 of 1 tests pass, 1 not run',
    '· 3 part 3: 1 of 1 tests pass, 1 not run',
  ])
})

it('has the verdicts of the stages before an endless loop', () => {
  const problem = { earlier: [test(1, 'passed'), test(2, 'passed')], during: test(2, 'failed').title }
  expect(linesOf({ status: 'broken', problem })).toEqual(['✔ 1 part 1', '✖ 2 part 2: a test does not end'])
})
