import { afterAll, expect, it } from 'vitest'
import { createSmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { readCatalog } from '../../catalog.ts'
import type { TestOutcome } from '../outcomes/outcome.ts'
import { summary } from '../reports/lab-report.ts'
import type { LabRunner } from '../testing/run-labs.ts'
import { judgeSteps } from './judge-steps.ts'

const QUICK = 'tests/a.test.ts'
const SLOW = 'tests/a.wire.test.ts'

const small = createSmallRepository(false)
afterAll(() => small.remove())
writeFiles(small.root, { 'labs/03-scheduler/src/add.ts': small.add })
const lab = readCatalog(small.root)[0]!

/** Each file has one test. */
async function judge(tests: string[], { failing = '', stopsAt = '', runsAllTests = false }) {
  const ran: string[] = []
  const run: LabRunner['run'] = async (events, [step] = []) => {
    if (step!.tests.includes(stopsAt)) return 'stopped'
    ran.push(...step!.tests)
    const outcomeOf = (title: string): TestOutcome => ({
      title,
      state: title === failing ? 'failed' : 'passed',
      output: [],
    })
    events.stepEnded({ lab, step: step!, tests: step!.tests.map(outcomeOf) })
    return 'ended'
  }
  const outcomes = await judgeSteps(small.root, { run }, [{ ...lab.steps[0]!, tests }], { runsAllTests })
  return { ran, verdicts: outcomes.map((outcome) => `${outcome.status}: ${summary(outcome)}`) }
}

it('leaves out the slow tests while a quick one fails, and says what it has counted', async () => {
  expect(await judge([QUICK, SLOW], { failing: QUICK })).toEqual({
    ran: [QUICK],
    verdicts: ['wrong: 0 of 1 quick tests pass'],
  })
})

it('passes a step only if the slow tests pass, too', async () => {
  expect((await judge([QUICK, SLOW], { failing: SLOW })).verdicts).toEqual(['wrong: 1 of 2 tests pass'])
  expect(await judge([QUICK, SLOW], {})).toEqual({ ran: [QUICK, SLOW], verdicts: ['passed: 2 tests   10 points'] })
})

it('has no verdict if the slow tests are stopped', async () => {
  expect(await judge([QUICK, SLOW], { stopsAt: SLOW })).toEqual({ ran: [QUICK], verdicts: [] })
})

it('runs slow tests at once if there are no others, or if a script asks', async () => {
  expect((await judge([SLOW], { failing: SLOW })).verdicts).toEqual(['wrong: 0 of 1 tests pass'])
  expect((await judge([QUICK, SLOW], { failing: QUICK, runsAllTests: true })).ran).toEqual([QUICK, SLOW])
})
