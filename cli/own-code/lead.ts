/** What the terminal of `npm start -- --watch` says to do next: at the start, and after a save without a mistake. */
import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { allCoresDone, FINALE_OF_LABS, isInCore, sizeOf } from '#course/core.ts'
import { firstTaskIn, firstTaskSentence } from '#course/first-task.ts'
import { isNotBegun, type Part, type StepOutcome } from '#course/runner/outcomes/outcome.ts'
import { isFirstTaskDone } from '#course/runner/parts/first-task.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { nextPart } from '#course/runner/parts/written-parts.ts'
import { cureOf } from '#course/runner/reports/first-task-report.ts'
import { endOfCore, experimentOffer, FINALE_TEXT, nextEmptyFile } from '#course/runner/reports/what-next.ts'
import { hasExperiment } from '#course/runner/session/experiment.ts'
import { isKnownWrong } from '#course/runner/session/known-verdicts.ts'
import {
  chooseNext,
  findNextEmptyFile,
  findNextLab,
  findNextStep,
  labsWithOpenCore,
  readProgress,
  type StepProgress,
} from '#course/runner/session/next-step.ts'
import { runningCluster, startCommands } from '#course/runner/session/running-cluster.ts'
import { PAGE_WIDTH } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'

export interface Leading {
  readonly root: string
  readonly directory: ClusterDirectory
  readonly paint: Paint
  readonly signal?: AbortSignal
}

const STOP_THIS_CLUSTER =
  '    Stop this cluster first: your draft would delete its pods. The guide starts the cluster "book".'

export function leadAtStart(leading: Leading, mine: readonly number[]): string[] {
  const { root, paint } = leading
  if (mine.length === 0) return []
  const labs = readCatalog(root)
  const progress = labs.flatMap((lab) => readProgress(root, lab))
  const next = chooseNext(progress.filter(({ lab }) => mine.includes(lab.number)))
  const [openLab] = labsWithOpenCore(progress)
  const finale = [paint.good(allCoresDone(labs)), `${paint.link(FINALE_OF_LABS)} ${FINALE_TEXT}.`]
  if (!openLab) return [...finale, ...(next ? nextStepLines(leading, next) : [])]
  if (next && (isInCore(next.lab, next.step) || next.state !== 'untouched')) return nextStepLines(leading, next)
  return [
    `Next: the core of lab ${openLab.number}, whose saves this cluster does not load: ${paint.link(`npm run lab ${openLab.number}`)}`,
  ]
}

/**
 * Of the steps that have a saved file, the one that the learner is working on.
 *
 * @param outcomes in the lab's order
 * @param passedBefore the steps that passed before this save
 */
export function stepAtWork(outcomes: readonly StepOutcome[], passedBefore: readonly Step[]): StepOutcome | undefined {
  const passed = outcomes.filter(({ status }) => status === 'passed')
  const newlyPassed = passed.findLast(({ step }) => passedBefore.every(({ id }) => id !== step.id))
  return newlyPassed ?? outcomes.find(({ status }) => status === 'begun') ?? passed.at(-1) ?? outcomes[0]
}

/** @param outcome has no mistake */
export async function leadAfterSave(outcome: StepOutcome, leading: Leading): Promise<string[]> {
  const { root, directory, paint, signal } = leading
  const { lab, step, status, parts } = outcome
  if (status !== 'passed') {
    const part = nextPart(parts)
    const cure = isFirstTaskDone(outcome) ? [`${cureLabel(lab)}: ${cureOf(lab, step, paint)}`] : []
    return part ? [...cure, `Next: ${namePart(part, paint)}`] : []
  }
  if (step.whole) return [experimentOffer(step, paint), nextEmptyFile(findNextEmptyFile(root, step), paint)]

  const next = await findNextStep(root, lab, step, signal)
  const experiment = hasExperiment(root, lab, step) ? [experimentOffer(step, paint)] : []
  if (next) return [...experiment, ...nextStepLines(leading, { lab, step: next, state: 'begun' })]
  if (!isInCore(lab, step)) return [...experiment, `Next: ${paint.link('npm run lab')} shows what is left.`]

  const nextLab = findNextLab(root, lab)
  const cluster = await runningCluster(root, directory)
  const ending = endOfCore(
    lab,
    {
      nextLab,
      labs: readCatalog(root),
      cluster,
      start: startCommands(root),
      experiment: experiment.length > 0 ? step : undefined,
    },
    paint,
    PAGE_WIDTH,
  )
  const isLoaded = nextLab && cluster?.watchedLabs.includes(nextLab.number)
  return ['', ...ending, ...(isLoaded ? ['', ...leadAtStart(leading, [nextLab.number])] : [])]
}

/** Only a first task with an experiment in the cluster has shown harm before. */
function cureLabel({ core }: Lab): string {
  return core.firstTask?.clusterNeeds ? 'See the cure' : 'See it at work'
}

export function namePart({ symbol, file, line }: Part, paint: Paint): string {
  return `${paint.strong(symbol)} (${paint.link(line === undefined ? file : `${file}:${line}`)})`
}

function nextStepLines({ root, directory, paint }: Leading, { lab, step, state }: StepProgress): string[] {
  const parts = readParts(root, lab, step)
  const part = nextPart(parts)
  const named = `${isInCore(lab, step) ? '' : 'optional '}step ${step.id}, ${step.title}`
  if (state === 'untested') return [`Next: ${named}. It is written, but not tested yet: ${paint.link('npm run lab')}`]
  if (!part || isKnownWrong(root, lab, step)) {
    return [`Next: ${named}. It does not pass yet. To see why: ${paint.link(`npm run lab ${step.id}`)}`]
  }

  const task = isNotBegun(parts) ? firstTaskIn(lab, step) : undefined
  const size = isNotBegun(parts) && sizeOf(step)
  const isWrongCluster = task?.draftDeletesPods && directory.name !== 'book'
  return [
    task ? firstTaskSentence(task) : `Next: ${named}${size ? ` (${size})` : ''}`,
    ...(isWrongCluster ? [paint.open(STOP_THIS_CLUSTER)] : []),
    `    Guide: ${paint.link(`npm run guide ${step.id}`)}`,
    `    Write: ${namePart(parts.find(({ symbol }) => symbol === task?.part) ?? part, paint)}`,
  ]
}
