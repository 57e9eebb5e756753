import { describe } from 'vitest'
import { scenarioTest } from '#pages/raft-trace/scenario-test.ts'
import { agreementScenarios } from '#simulators/raft/scenarios/agreement.ts'

describe('agreement in a whole cluster', () => {
  for (const story of agreementScenarios) scenarioTest(story)
})
