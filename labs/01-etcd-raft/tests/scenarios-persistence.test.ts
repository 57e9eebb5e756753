import { describe } from 'vitest'
import { scenarioTest } from '#pages/raft-trace/scenario-test.ts'
import { persistenceScenarios } from '#simulators/raft/scenarios/persistence.ts'

describe('a cluster whose members crash, on a bad network', () => {
  for (const story of persistenceScenarios) scenarioTest(story)
})
