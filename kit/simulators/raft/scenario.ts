/**
 * A scenario for a simulated cluster. Tests run it with many seeds, and `npm run trace` shows it with one.
 *
 * Both use `playScenario`, so the page shows the same run as the test.
 */
import type { RaftTrace } from '../raft-trace.ts'
import type { SimulatorOptions } from './options.ts'
import { RaftStage, type StageOptions } from './stage.ts'
import { causeOf } from './trace-cause.ts'

export interface RaftScenario {
  /** The step of lab 1 that it is about: "1.3". */
  readonly step: string
  /** For file names and the command line: "figure-8". */
  readonly name: string
  /** The property, as a sentence. */
  readonly title: string
  /** The situation, as a story in one to three sentences. */
  readonly scenario: string
  readonly rule: string
  readonly source: string
  /** The number of seeds that a test tries: 1, 2, 3, … Default: 5 */
  readonly seeds?: number
  /** The options of the cluster, which can depend on the seed. Default: three members without faults */
  readonly stage?: StageOptions | ((seed: number) => StageOptions)
  /** The command that repeats the run, if it is not `npm run trace`. */
  readonly replay?: (seed: number) => string
  /** Throws if an expectation is not met. */
  play(stage: RaftStage): void
}

export interface Played {
  readonly trace: RaftTrace
  /** The error of a failed run. */
  readonly error: unknown
}

export type CreateCore = SimulatorOptions['create']

/**
 * Runs a scenario once. The same seed and the same code give the same events.
 *
 * @param keepEvents the number of last events in the trace. Default: all
 */
export function playScenario(scenario: RaftScenario, seed: number, create: CreateCore, keepEvents?: number): Played {
  const { stage: chosen = { members: 3 } } = scenario
  const options = typeof chosen === 'function' ? chosen(seed) : chosen
  const stage = new RaftStage({ ...options, seed, create, keepEvents })
  let error: unknown
  try {
    scenario.play(stage)
  } catch (caught) {
    error = caught
    if (caught instanceof Error) stage.cluster.recorder.fail(scenario.rule, firstLine(caught.message))
  }
  const trace = stage.cluster.trace(scenario.title, replayCommand(scenario, seed))
  // The cause can only be found with all events.
  return { trace: keepEvents === undefined ? withCause(trace) : trace, error }
}

function withCause(trace: RaftTrace): RaftTrace {
  return trace.failure ? { ...trace, failure: { ...trace.failure, cause: causeOf(trace) } } : trace
}

function replayCommand({ step, name, replay }: RaftScenario, seed: number): string {
  const command = replay?.(seed) ?? `npm run trace -- ${step} --scenario ${name} --seed ${seed}`
  return process.env.RUN_SEED ? `RUN_SEED=${process.env.RUN_SEED} ${command}` : command
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0]!
}
