/** All targets of `npm run soak`. */

import { createRaftState } from '#etcd/given/raft/create-state.ts'
import { Raft } from '#etcd/given/raft/raft.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { playOrThrow } from '#pages/raft-trace/play-or-throw.ts'
import type { WriteCounts } from '#simulation/rules/write-counts.ts'
import { InvariantViolation } from '#simulators/raft/rules.ts'
import { soakScenario } from '#simulators/raft/scenarios/soak.ts'
import { createRandom } from '#simulators/random.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { runTrial, SNAPSHOTS_OFTEN, type TrialOptions } from '#testing/trials/etcd-trial.ts'
import { faults } from '#testing/trials/faults.ts'
import { judgeTrial } from '#testing/trials/judge-trial.ts'
import { ALL_LABS } from '../own-code.ts'

/** A test that runs with one seed after another, until one of them breaks a rule. */
export interface SoakTarget {
  readonly name: string
  readonly about: string
  /** The labs whose code it runs. */
  readonly labs: readonly number[]
  /** The default number of seeds. */
  readonly seeds: number
  /** Resolves with undefined if the seed passed. */
  tryOut(seed: number, options?: SeedOptions): Promise<Finding | undefined>
}

/** Only the target `simulation` uses these. */
export interface SeedOptions {
  /** The run plays only these steps. */
  readonly steps?: readonly number[] | undefined
  onCounts?(counts: WriteCounts): void
}

export interface Finding {
  readonly seed: number
  /** The violation and the rule. */
  readonly sentence: string
  /** A page or a folder that shows it, from the repository's root. */
  readonly page?: string
  /** The command that repeats the run. */
  readonly replay: string
}

const targets: readonly SoakTarget[] = [
  {
    name: 'etcd',
    labs: [1],
    about: 'Clusters of lab 1 on virtual time, with all kinds of faults',
    seeds: 1000,
    tryOut: async (seed) => simulate(seed),
  },
  {
    name: 'simulation',
    labs: ALL_LABS,
    about: 'Whole clusters on virtual time, with random workloads and faults: does every invariant hold?',
    seeds: 100,
    // Only this target needs the code of all components.
    tryOut: async (seed, options) => (await import('./simulation.ts')).trySimulation(seed, options),
  },
  {
    name: 'etcd-processes',
    labs: [1],
    about:
      'Processes of lab 1 under kill -9, pauses and partitions: are answers linearizable, watches complete, members equal?',
    seeds: 20,
    tryOut: (seed) => tryProcesses('etcd-processes', seed, { flags: seed % 4 < 2 ? [] : SNAPSHOTS_OFTEN }),
  },
  {
    name: 'etcd-processes-real',
    labs: [],
    about: 'The same with the real etcd, which must pass the same checks',
    seeds: 20,
    // The versions in Linux distributions send wrong progress notifications.
    tryOut: (seed) => tryProcesses('etcd-processes-real', seed, { program: 'real', askProgress: false }),
  },
]

/** Those without seeds. */
const OTHERS = {
  cluster: 'A whole cluster under load and faults, for --minutes: are writes lost, is anything left behind?',
  tests: 'The tests that are too slow for npm test',
} as const

/** For an unknown name, the error lists all targets. */
export function selectTarget(name = ''): SoakTarget | keyof typeof OTHERS {
  if (name === 'cluster' || name === 'tests') return name
  const found = targets.find((target) => target.name === name)
  if (found) return found
  const all = [...targets.map((target) => [target.name, target.about]), ...Object.entries(OTHERS)]
  const list = all.map(([name = '', about]) => `    ${name.padEnd(21)}${about}`).join('\n')
  const complaint = name ? `There is no target "${name}".` : 'The target is missing.'
  throw new UsageError(`${complaint} The targets are:\n${list}`)
}

function simulate(seed: number): Finding | undefined {
  let shown: Pick<Finding, 'page' | 'replay'> | undefined
  try {
    playOrThrow(
      soakScenario,
      seed,
      (start) => new Raft(createRaftState(start)),
      repositoryRoot,
      ({ path, replay }) => {
        shown = { page: path, replay }
      },
    )
    return undefined
  } catch (error) {
    if (isNotImplemented(error) || !shown) throw error
    return { seed, sentence: sentenceOf(error as Error), ...shown }
  }
}

function sentenceOf(error: Error): string {
  if (error instanceof InvariantViolation) return `${error.violation}\nBroken: ${error.rule}`
  return error.stack ?? error.message
}

const FAULTS_PER_TRIAL = 8

/** Three members or five, which are killed, paused and disconnected from each other, in a different order for each seed. */
async function tryProcesses(
  target: string,
  seed: number,
  options: Partial<TrialOptions>,
): Promise<Finding | undefined> {
  const random = createRandom(seed)
  const sequence = Array.from({ length: FAULTS_PER_TRIAL }, () => random.pick(Object.values(faults)))
  try {
    judgeTrial(await runTrial({ seed, members: seed % 2 === 0 ? 5 : 3, faults: sequence, ...options }))
    return undefined
  } catch (error) {
    return { seed, sentence: (error as Error).message, replay: `npm run soak -- ${target} --from ${seed} --seeds 1` }
  }
}
