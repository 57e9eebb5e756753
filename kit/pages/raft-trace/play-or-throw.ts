/** Plays a scenario of lab 1 for a test. A run that fails leaves a page that shows it. */
import { join } from 'node:path'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { LAST_FEW } from '#simulators/raft/recorder.ts'
import { type CreateCore, playScenario, type RaftScenario } from '#simulators/raft/scenario.ts'
import { writeTracePage } from './trace-page.ts'

/** The path of a run's page, from the repository's root. */
export function tracePath({ step, name }: Pick<RaftScenario, 'step' | 'name'>, seed: number): string {
  return `.lab/traces/lab-1-${step}-${name}-seed-${seed}.html`
}

/** The page that shows a failure, and the command that repeats it. */
export interface FailurePage {
  readonly path: string
  readonly replay: string
}

/**
 * Runs a scenario. If it throws, the message also contains the trace page and the command to run it again.
 *
 * @param root the repository's, for the page
 * @param onPage is called with the page before the error is thrown
 */
export function playOrThrow(
  scenario: RaftScenario,
  seed: number,
  create: CreateCore,
  root: string,
  onPage: (page: FailurePage) => void = () => {},
): void {
  // Most runs pass, so only a failed one is repeated with all events.
  const { error } = playScenario(scenario, seed, create, LAST_FEW)
  if (error === undefined) return
  if (isNotImplemented(error) || !(error instanceof Error)) throw error
  const { trace } = playScenario(scenario, seed, create)
  const page = { path: tracePath(scenario, seed), replay: trace.replay }
  writeTracePage(trace, join(root, page.path))
  onPage(page)
  if (trace.failure?.cause) error.message += `\n  Why: ${trace.failure.cause.sentence}`
  error.message += `\n  Seed ${seed}. To look at it: ${page.path}\n  To replay it: ${page.replay}\n`
  throw error
}
