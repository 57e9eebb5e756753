/** The two moments of a lab's first task that get a report of their own: before it is begun, and when it is done. */

import { padEnd } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'
import type { FirstTask, Lab, Step } from '../../catalog.ts'
import { firstTaskSentence } from '../../first-task.ts'
import type { Part, StepOutcome } from '../outcomes/outcome.ts'
import { nextPart } from '../parts/written-parts.ts'
import type { Row } from './difference.ts'
import type { Block } from './failure-report.ts'
import { printedLines } from './printed-output.ts'
import { testFilesRow } from './test-rows.ts'
import type { Clusters } from './what-next.ts'

const COMMAND_WIDTH = 31
const BOOK_ROW: Row = ['See it run', 'only in the cluster "book", as point 1 of the guide says']

/** What a newcomer sees: one thing to do, in the place of all that there is to write. */
export function firstTaskBlocks(
  outcome: StepOutcome,
  task: FirstTask,
  clusters: Clusters,
  paint: Paint,
  watching: boolean,
): Block[] {
  const { lab, step, parts } = outcome
  const part = parts.find(({ symbol }) => symbol === task.part) ?? parts[0]!
  const watch = commandRow('Test it', `npm run lab ${step.id} -- --watch`, 'at each save', paint)
  const rows: Row[] = [
    ['Write', [paint.strong(part.symbol), placeOf(part, paint)]],
    commandRow('Guide', `npm run guide ${step.id}`, 'read this first', paint),
    ...(task.draftDeletesPods ? [BOOK_ROW] : clusterRows(lab, clusters, paint)),
    watching ? ['Test it', 'Save the file, and the tests run.'] : watch,
    testFilesRow(outcome, paint),
    ['If stuck', watching ? 'Press h for a hint.' : [paint.link(`npm run hint ${step.id}`)]],
  ]
  return [{ heading: paint.strong(firstTaskSentence(task)) }, { rows }]
}

/** @param onward rows that only a terminal or only a page can offer */
export function milestoneBlocks(outcome: StepOutcome, paint: Paint, width: number, onward: readonly Row[]): Block[] {
  const { step, parts } = outcome
  const next = nextPart(parts)!
  const position = `part ${parts.indexOf(next) + 1} of ${parts.length} in step ${step.id}`
  const printed = printedLines(outcome, paint, width)
  const rows: Row[] = [
    ['Write next', [`${paint.strong(next.symbol)}, ${position}`, placeOf(next, paint)]],
    ['Points', `The step earns its ${step.points} points when all its parts pass.`],
    ...onward,
  ]
  return [
    { heading: paint.good(`✔ ${milestoneSentence(outcome.lab)}`) },
    ...(printed.length > 0 ? [{ lines: printed }] : []),
    { rows },
  ]
}

export function milestoneSentence({ core }: Lab): string {
  return `Your first task is done: ${core.firstTask?.part} passes its tests.`
}

/** Where to see what the first task has repaired. Without an experiment in the cluster, the step's demo shows it. */
export function cureOf({ core }: Lab, { id }: Step, paint: Paint): string {
  if (!core.firstTask?.clusterNeeds) return paint.link(`npm run lab ${id} -- --demo`)
  return `${paint.link(`npm run guide ${id}`)}, point 5 of "Your first task"`
}

/** For `milestoneBlocks` in a terminal. */
export function onwardRows(
  { lab, step }: StepOutcome,
  nextLab: Lab | undefined,
  clusters: Clusters,
  paint: Paint,
): Row[] {
  const otherTask = nextLab?.core.firstTask ? [nextLab] : []
  return [
    ['The cure', [cureOf(lab, step, paint)]],
    commandRow('Guide', `npm run guide ${step.id}`, 'explains the whole step', paint),
    ...(lab.core.firstTask?.draftDeletesPods ? [] : clusterRows(lab, clusters, paint)),
    ...otherTask.map(({ number }) => commandRow('Or', `npm run lab ${number}`, "the next lab's first task", paint)),
  ]
}

function clusterRows(lab: Lab, { cluster, start }: Clusters, paint: Paint): Row[] {
  const needs = lab.core.firstTask?.clusterNeeds
  if (!needs || cluster) return []
  return [commandRow('See it run', start.watching([lab.number]), `optional; needs ${needs}`, paint)]
}

function commandRow(label: string, command: string, remark: string, paint: Paint): Row {
  return [label, [`${padEnd(paint.link(command), COMMAND_WIDTH - 1)} ${remark}`]]
}

function placeOf({ file, line }: Part, paint: Paint): string {
  return paint.link(`${file}:${line}`)
}
