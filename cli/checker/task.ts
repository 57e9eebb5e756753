/** What the checker is asked to grade, and by which decisions. Every mistake in it shows before anything is graded. */
import { existsSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { courseSteps, type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { stepFilter } from '#course/runner/session/selection.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { UsageError, wholeNumber } from '#terminal/usage-error.ts'
import type { HandInAssignment } from '../../checker/add-ons/hand-ins.ts'
import type { Tutorial, TutorialModule } from '../../checker/add-ons/tutorial.ts'
import type { Setup } from '../../checker/grade/history.ts'
import { onlySteps } from '../../checker/grade/merge.ts'
import { readDecisions } from '../../checker/grade/read-decisions.ts'
import { findReused, type Reuse } from '../../checker/grade/reused-decisions.ts'
import { withStarBonus } from '../../checker/grade/star-steps.ts'
import { type Roster, readRoster } from '../../checker/intake/roster.ts'
import { isHidden, visibleIdOf, withHiddenTests } from '../../checker/judge/hidden-tests.ts'
import type { Answering } from '../../checker/report/answers.ts'
import { columnToFill } from '../../checker/report/gradebook.ts'
import type { Decisions, Subject } from '../../checker/shared/decisions.ts'
import { loadAddOns } from '../launch/add-ons.ts'
import { answeringFor, describeBasis } from './answering.ts'
import { OPTION_OF } from './assignment-file.ts'
import { decisionsFile, type Flags } from './flags.ts'
import { assignHandIns, namesHandIns } from './hand-in-option.ts'

const LAB_SECONDS = 120
const WORKERS = '10'

export interface Task {
  /** Undefined if labs are graded. */
  readonly handIns: HandInAssignment | undefined
  /** Undefined if no add-on brings one. */
  readonly tutorial: Tutorial | undefined
  /** All labs that a submission can contain. */
  readonly catalog: readonly Lab[]
  /** The labs with only the steps that are graded. */
  readonly labs: readonly Lab[]
  /** The ids of these steps, without the rows of hidden tests. */
  readonly steps: readonly string[]
  /** The labs and steps as the instructor names them. */
  readonly asked: readonly string[]
  /** With an assignment's file: the steps that `--step` chooses to be judged again. */
  readonly narrowed: readonly string[] | undefined
  /** The folder of hidden tests. */
  readonly hidden: string | undefined
  /** The time limit for one lab of one submission. */
  readonly seconds: number
  readonly workers: number
  /** Of the run that is repeated. */
  readonly seed: number | undefined
  readonly answering: Answering
  readonly roster: Roster | undefined
  readonly decisions: Decisions & Subject
  /** Undefined without a folder of results. */
  readonly reuse: Reuse | undefined
  readonly setup: Setup
  /** That of an earlier run with another file, for a folder whose history does not have these steps. */
  readonly otherSetup: () => Setup | undefined
}

export async function readTask(values: Flags): Promise<Task> {
  const handIns = await assignHandIns(values)
  const seconds = Number(values.timeout ?? handIns?.seconds ?? LAB_SECONDS)
  if (!(seconds > 0))
    throw new UsageError('--timeout must be a number of seconds greater than 0, for each lab of a submission')
  const workers = wholeNumber('--workers', values.workers ?? WORKERS, 1)
  const seed = values.seed === undefined ? undefined : wholeNumber('--seed', values.seed, 0)
  const asked = splitWords([...values.lab, ...values.step])
  const hidden = values.hidden && resolve(values.hidden)
  if (hidden && !existsSync(hidden)) throw new UsageError(`--hidden: there is no folder ${hidden}`)
  const catalog = handIns ? [handIns.lab] : readCatalog()
  const labs = handIns
    ? catalog
    : onlySteps(catalog, stepFilter(catalog, asked, courseSteps)).map((lab) => withHiddenTests(lab, hidden))
  const rows = labs.flatMap((lab) => lab.steps.map(({ id }) => id))
  const steps = rows.filter((row) => !isHidden(row))
  const narrowed = narrow(values, catalog, steps)

  const { roster, decided, reuse, setup } = readOrExplain(() => {
    const column = values.gradebook ? columnToFill(resolve(values.gradebook), values.column) : undefined
    const people = values.roster ?? values.gradebook
    const roster = people ? readRoster(resolve(people), values['id-column']) : undefined
    const decisions = findDecisions(values, roster)
    const setup = setupOf(values, labs, decisions, column?.name)
    if (!values.out) return { roster, decided: decisions, setup }
    const reuse = findReused(resolve(values.out), { steps, file: resolve(decisionsFile(values)!), decisions, column })
    return { roster, decided: { ...decisions, reused: reuse.reused }, reuse, setup }
  })
  const decisions = values['star-bonus'] ? withStarBonus(decided, labs) : decided
  if (values['star-bonus'] && labs.every((lab) => lab.steps.every(({ star }) => star))) {
    throw new UsageError(
      'With --star-bonus, these steps have no maximum, because all have a ★. Leave out --star-bonus.',
    )
  }
  const otherSetup = () => {
    const overrides = reuse?.otherFile
    if (overrides === undefined || !existsSync(overrides)) return undefined
    const decisions = readOrExplain(() => readDecisions(overrides))
    return { ...setupOf({ ...values, overrides }, labs, decisions, undefined), options: [] }
  }
  const answering = { ...answeringFor(values), basis: describeBasis(values, handIns ? steps : asked, decisions) }
  const [addOn] = await loadAddOns<TutorialModule>('tutorial')
  const tutorial = addOn?.createTutorial(root)
  return {
    handIns,
    tutorial,
    catalog,
    labs,
    steps,
    asked,
    narrowed,
    hidden,
    seconds,
    workers,
    seed,
    answering,
    roster,
    decisions: { ...decisions, tutorial },
    reuse,
    setup,
    otherSetup,
  }
}

function splitWords(words: readonly string[]): string[] {
  return words.flatMap((word) => word.split(',')).map((word) => word.trim())
}

function narrow({ narrowed = [], overrides }: Flags, catalog: readonly Lab[], steps: readonly string[]) {
  if (narrowed.length === 0) return undefined
  const words = splitWords(narrowed)
  return words.flatMap((word) => {
    const ids = catalog.flatMap((lab) => lab.steps.filter(stepFilter(catalog, [word], courseSteps))).map(({ id }) => id)
    // A lab stands for those of its steps that the assignment has.
    const shared = ids.filter((id) => steps.includes(id))
    if (word.includes('.') ? shared.length === ids.length : shared.length > 0) return shared
    throw new UsageError(`${word} is not among the steps of ${overrides}. To add it, change "steps" in that file.`)
  })
}

function setupOf(values: Flags, labs: readonly Lab[], decisions: Decisions, column: string | undefined): Setup {
  const path = decisionsFile(values)
  const rows = labs.flatMap((lab) => lab.steps)
  const option = (name: 'star-bonus' | 'hidden' | 'roster' | 'gradebook', affected: readonly Step[]) => ({
    flag: `--${name}`,
    steps: values[name] ? affected.map(({ id }) => visibleIdOf(id)) : [],
    isInFile: values.inFile.includes(name),
  })
  const linesOf = (value: unknown, where: string): string[] =>
    typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([name, each]) =>
          linesOf(each, Array.isArray(value) ? where : `${where}${name}: `),
        )
      : [`${where}${value}`]
  const decided = Object.entries(decisions).filter(([name]) => name !== 'accept' && !Object.hasOwn(OPTION_OF, name))
  return {
    file: path && existsSync(path) ? relative(values.out ?? '.', path) : undefined,
    lines: linesOf(Object.fromEntries(decided), ''),
    options: [
      option(
        'star-bonus',
        rows.filter(({ star }) => star),
      ),
      option(
        'hidden',
        rows.filter(({ id }) => isHidden(id)),
      ),
      { ...option(values.roster ? 'roster' : 'gradebook', rows), flag: '--roster' },
    ],
    column,
  }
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
  const known = { has: (name: string) => steps.has(name) || namesHandIns(name) }
  const decisions = readDecisions(resolve(path), known, roster && new Set(roster.map(({ id }) => id)))
  for (const [step, names] of Object.entries(decisions.functions ?? {})) refuseUnknownFunctions(path, step, names)
  return decisions
}

function refuseUnknownFunctions(file: string, id: string, names: readonly string[]): void {
  const lab = readCatalog().find(({ steps }) => steps.some((step) => step.id === id && !step.whole))
  if (!lab) throw new Error(`${file}: functions: ${id} is not a step with functions to write`)
  const parts = tasksOf(root, lab).filter(({ step, isChore }) => step === id && !isChore)
  const known = parts.map(({ symbol }) => symbol)
  if (names.length > 0 && names.every((name) => known.includes(name))) return
  throw new Error(`${file}: functions: for step ${id}, name some of ${known.join(', ')}, not "${names.join(', ')}"`)
}
