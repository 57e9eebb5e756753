import { describe } from 'vitest'
import { scenarioTest } from '#pages/raft-trace/scenario-test.ts'
import { leadershipScenarios } from '#simulators/raft/scenarios/leadership.ts'

describe('leadership scenarios', () => {
  for (const story of leadershipScenarios) scenarioTest(story)
})
