/**
 * Scenarios as tests of the code behind `#etcd`: the solution or a learner's lab.
 */
import { createRaftState } from '#etcd/given/raft/create-state.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { labTest } from '#testing/lab-test.ts'
import type { SimulatorOptions } from '#testing/simulators/raft/options.ts'
import type { RaftScenario } from '#testing/simulators/raft/scenario.ts'
import { seeds } from '#testing/simulators/random.ts'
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
