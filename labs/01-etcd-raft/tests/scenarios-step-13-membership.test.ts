import { beforeEach, describe } from 'vitest'
import { scenarioTest } from '#pages/raft-trace/scenario-test.ts'
import { membershipScenarios } from '#simulators/raft/scenarios/membership.ts'
import { needMembershipParts } from './fixtures.ts'

describe('a cluster whose members change', () => {
  beforeEach(needMembershipParts)
  for (const story of membershipScenarios) scenarioTest(story)
})
