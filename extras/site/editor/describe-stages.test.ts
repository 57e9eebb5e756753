import { expect, it } from 'vitest'
import { describeStages } from './describe-stages.ts'
import type { JudgedTest } from './judge-test.ts'

it.each<[JudgedTest['state'][], string | undefined]>([
  [['failed', 'passed'], 'Stage 1 of 5, part 1, fails'],
  [['passed', 'failed', 'passed'], 'Stage 1 is done. Stage 2 of 5, part 2, fails'],
  [['passed', 'passed', 'passed', 'failed'], 'Stages 1 to 3 are done. Stage 4 of 5, part 4, fails'],
  [['skipped', 'failed'], 'Stage 2 of 5, part 2, fails'],
  [['passed', 'passed'], undefined],
])('says of the stages %j: %s', (states, sentences) => {
  const tests = states.map((state, at) => ({ state, names: [`Stage ${at + 1} of 5, part ${at + 1}`, 'a test'] }))
  expect(describeStages(tests, tests[states.indexOf('failed')])).toBe(sentences)
})
