/** What the checker is asked to grade, and by which decisions. Every mistake in it shows before anything is graded. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { courseSteps, type Lab, readCatalog } from '#course/catalog.ts'
import { stepFilter } from '#course/runner/session/selection.ts'
import { UsageError, wholeNumber } from '#course/terminal/usage-error.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { onlySteps } from '../../../../checker/grade/merge.ts'
import { readDecisions } from '../../../../checker/grade/read-decisions.ts'
import { findReused, type Reuse } from '../../../../checker/grade/reused-decisions.ts'
import { withStarBonus } from '../../../../checker/grade/star-steps.ts'
import type { Grader } from '../../../../checker/incidents/grade-hand-in.ts'
import { type Roster, readRoster } from '../../../../checker/intake/roster.ts'
import { withHiddenTests } from '../../../../checker/judge/hidden-tests.ts'
import type { Answering } from '../../../../checker/report/answers.ts'
import { columnToFill } from '../../../../checker/report/gradebook.ts'
import { plainLine } from '../../../../checker/report/plain-text.ts'
import type { Decisions } from '../../../../checker/shared/decisions.ts'
import { ALL_INCIDENTS, isIncident } from '../../../../checker/shared/incident-steps.ts'
import { answeringFor } from './answering.ts'
import { decisionsFile, type Flags } from './flags.ts'

const LAB_SECONDS = 120
const REPLAY_SECONDS = 300
const ONLY_FOR_LABS = ['lab', 'step', 'hidden', 'oral', 'on-cluster', 'star-bonus', 'seed'] as const

export interface Task {
  /** Undefined if labs are graded. */
  readonly incidents: Awaited<ReturnType<typeof assignIncidents>> | undefined
  /** All labs that a submission can contain. */
  readonly catalog: readonly Lab[]
  /** The labs with only the steps that are graded. */
  readonly labs: readonly Lab[]
  /** The labs and steps as the command line names them. */
  readonly asked: readonly string[]
  /** The folder of hidden tests. */
  readonly hidden: string | undefined
  /** The time limit for one lab of one submission. */
  readonly seconds: number
  readonly workers: number
  /** Of the run that is repeated. */
  readonly seed: number | undefined
  readonly answering: Answering
  readonly roster: Roster | undefined
  readonly decisions: Decisions
  /** Undefined without a folder of results. */
  readonly reuse: Reuse | undefined
}

export async function readTask(values: Flags, paths: readonly string[], grader: Grader | undefined): Promise<Task> {
  const incidents = values.incident.length > 0 ? await assignIncidents(values, paths, grader) : undefined
  if (values['own-seeds'] && !incidents) throw new UsageError('--own-seeds needs --incident')
  const seconds = Number(values.timeout ?? (incidents ? REPLAY_SECONDS : LAB_SECONDS))
  if (!(seconds > 0))
    throw new UsageError('--timeout must be a number of seconds greater than 0, for each lab of a submission')
  const workers = wholeNumber('--workers', values.workers, 1)
  const seed = values.seed === undefined ? undefined : wholeNumber('--seed', values.seed, 0)
  const asked = [...values.lab, ...values.step].flatMap((word) => word.split(',')).map((word) => word.trim())
  const hidden = values.hidden && resolve(values.hidden)
  if (hidden && !existsSync(hidden)) throw new UsageError(`--hidden: there is no folder ${hidden}`)
  const catalog = incidents ? [incidents.lab] : readCatalog()
  const labs = incidents
    ? catalog
    : onlySteps(catalog, stepFilter(catalog, asked, courseSteps)).map((lab) => withHiddenTests(lab, hidden))

  const { roster, decided, reuse } = readOrExplain(() => {
    const column = values.gradebook ? columnToFill(resolve(values.gradebook), values.column) : undefined
    const people = values.roster ?? values.gradebook
    const roster = people ? readRoster(resolve(people), values['id-column']) : undefined
    const decisions = findDecisions(values, roster)
    if (!values.out) return { roster, decided: decisions }
    const steps = labs.flatMap((lab) => lab.steps.map(({ id }) => id))
    const reuse = findReused(resolve(values.out), { steps, file: resolve(decisionsFile(values)!), decisions, column })
    return { roster, decided: { ...decisions, reused: reuse.reused }, reuse }
  })
  const decisions = values['star-bonus'] ? withStarBonus(decided, labs) : decided
  if (values['star-bonus'] && labs.every((lab) => lab.steps.every(({ star }) => star))) {
    throw new UsageError(
      'With --star-bonus, these steps have no maximum, because all have a ★. Leave out --star-bonus.',
    )
  }
  const answering = answeringFor(values, paths)
  return { incidents, catalog, labs, asked, hidden, seconds, workers, seed, answering, roster, decisions, reuse }
}

async function assignIncidents(values: Flags, paths: readonly string[], grader: Grader | undefined) {
  const other = ONLY_FOR_LABS.find((option) => [values[option]].flat().some(Boolean))
  if (other) throw new UsageError(`--${other} is only for labs, so it cannot be used with --incident.`)
  const missing = paths.find((path) => !existsSync(path))
  if (missing !== undefined) throw new UsageError(`There is no file or folder ${plainLine(missing)}.`)
  const assignment = await import('../../../../checker/incidents/assignment.ts')
  return assignment.assignIncidents(root, values.incident, values['own-seeds'], grader)
}

function readOrExplain<Result>(read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}

function findDecisions(values: Flags, roster: Roster | undefined): Decisions {
  const path = decisionsFile(values)
  if (!path || (!values.overrides && !existsSync(path))) return {}
  const steps = new Set(readCatalog().flatMap((lab) => [String(lab.number), ...lab.steps.map(({ id }) => id)]))
  const known = { has: (name: string) => steps.has(name) || name === ALL_INCIDENTS || isIncident(name) }
  return readDecisions(resolve(path), known, roster && new Set(roster.map(({ id }) => id)))
}
