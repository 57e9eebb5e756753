import { describe } from 'vitest'
import { scenarioTest } from '#pages/raft-trace/scenario-test.ts'
import { electionScenarios } from '#simulators/raft/scenarios/elections.ts'

describe('elections in a whole cluster', () => {
  for (const story of electionScenarios) scenarioTest(story)
})
