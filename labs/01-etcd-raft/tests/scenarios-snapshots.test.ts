import { describe } from 'vitest'
import { scenarioTest } from '#pages/raft-trace/scenario-test.ts'
import { snapshotScenarios } from '#simulators/raft/scenarios/snapshots.ts'

describe('a cluster that cuts its logs', () => {
  for (const story of snapshotScenarios) scenarioTest(story)
})
