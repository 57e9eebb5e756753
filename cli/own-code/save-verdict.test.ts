import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { NOT_RUN, type StepOutcome, type TestOutcome } from '#course/runner/outcomes/outcome.ts'
import { describeFailure, type TestVerdict, verdictOf } from './save-verdict.ts'

const lab = readCatalog()[0]!
const failing = (message: string): TestOutcome => ({
  title: 'adds',
  state: 'failed',
  output: [],
  failure: { name: 'Error', message },
})
const MISTAKE = failing('expected 1 to be 2')
const LATE = failing('Test timed out in 5000ms')
const CRASH = { name: 'Error', message: `step-1.test.ts ${NOT_RUN}` }

it.each<[string, Partial<StepOutcome>, TestVerdict]>([
  ['a wrong answer', { status: 'wrong', tests: [MISTAKE] }, 'wrong'],
  ['a wrong answer beside a timeout', { status: 'wrong', tests: [LATE, MISTAKE] }, 'wrong'],
  ['a wrong answer of another step', { otherFault: 'step 1.2', firstFailure: { shown: MISTAKE } }, 'wrong'],
  ['a timeout', { status: 'wrong', tests: [LATE] }, 'untestable'],
  ['a timeout in only the first run', { otherFault: 'another step', firstFailure: { shown: LATE } }, 'untestable'],
  ['a crash of the tests', { status: 'broken', problem: CRASH }, 'untestable'],
  ['skipped tests', { status: 'skipped' }, 'untestable'],
])('says that a step fails only if it is wrong: %s', (_, fields, verdict) => {
  const passed: StepOutcome = { lab, step: lab.steps[0]!, status: 'passed', tests: [], parts: [] }
  const outcome = { ...passed, ...fields }
  expect(verdictOf([passed])).toBe('right')
  expect(verdictOf([passed, outcome])).toBe(verdict)
  expect(describeFailure(outcome).includes('fails')).toBe(verdict === 'wrong')
})
