/**
 * Scenarios as tests of the code behind `#etcd`: the solution or a learner's lab.
 */
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { SimulatorOptions } from '#simulators/raft/options.ts'
import type { RaftScenario } from '#simulators/raft/scenario.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { playOrThrow } from './play-or-throw.ts'

/** The code under test, as a simulation starts it. */
export const createCore: SimulatorOptions['create'] = (start) => new Raft(createRaftState(start))

/** A test that runs a scenario with one seed after the other. */
export function scenarioTest(story: RaftScenario): void {
  const { title, scenario, rule, source } = story
  labTest(title, { scenario, rule, source }, ({ seed, trace }) => {
    for (const number of seeds(story.seeds ?? 5)) {
      seed(number)
      playOrThrow(story, number, createCore, repositoryRoot, ({ path }) => trace(path))
    }
  })
}
