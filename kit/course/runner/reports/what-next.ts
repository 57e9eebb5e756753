/** What lies ahead: after a lab's first task, and after a step, a core or a lab that passes. */

import { PAGE_WIDTH, padEnd, visibleWidth, wrap } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'
import { type Lab, namesOf, type Step } from '../../catalog.ts'
import { allCoresDone, coreSteps, FINALE_OF_LABS, isInCore, timeOf, wholeComponentOf } from '../../core.ts'
import type { StepOutcome } from '../outcomes/outcome.ts'
import { STAR, scoreOf } from './lab-report.ts'

/** The finale of the whole steps. */
export const FINALE = 'npm run finale'
export const FINALE_TEXT = 'runs the shop on your own Kubernetes'
export const EXAM = 'npm run finale -- --exam'
export const EXAM_TEXT = 'examines all your files together'

/** A cluster that runs in the learner's folder. */
export interface RunningCluster {
  /** The labs whose saves it loads. */
  readonly watchedLabs: readonly number[]
  /** The keys or the command that stop it. */
  readonly stop: string
  /** The command that starts it again, with the learner's code of these labs, too. */
  startWith(labs: readonly number[]): string
}

/** The commands that start the learner's clusters, with the flags that these had before. */
export interface StartCommands {
  /** With the learner's code of these labs. */
  watching(labs: readonly number[]): string
}

export interface Clusters {
  readonly cluster: RunningCluster | undefined
  readonly start: StartCommands
}

/** What the advice after a step depends on. */
export interface Onward extends Clusters {
  /** The step to whose experiment it points. */
  readonly experiment: Step | undefined
}

export interface AfterCore extends Onward {
  /** Undefined if all cores are finished. */
  readonly nextLab: Lab | undefined
  readonly labs: readonly Lab[]
}

export function restOfLab(lab: Lab, paint: Paint): string[] {
  const time = timeOf(coreSteps(lab))
  const blank = lab.steps.filter((step) => step === wholeComponentOf(lab) || (step.whole && !step.small))
  return [
    `The core of this lab is ${lab.core.steps.join(', ')}${time && `. We estimate ${time}`}.`,
    ...blank.map(
      ({ id, title }, place) =>
        `${place === 0 ? 'Do you prefer a blank file?' : 'Or:'} ${paint.link(`npm run lab ${id}`)}  ${title}`,
    ),
  ]
}

export function endOfCore(
  lab: Lab,
  { nextLab, labs, cluster, start, experiment }: AfterCore,
  paint: Paint,
  width: number,
): string[] {
  const row = (label: string, text: string) => `${paint.quiet(label.padEnd(8))}${text}`
  const offer = (label: string, command: string, text: string) =>
    row(label, `${padEnd(paint.link(command), FINALE_OF_LABS.length)} ${text}`)
  const rows: string[] = []
  const finished = nextLab ? [lab.number] : labs.map(({ number }) => number)
  if (!cluster) rows.push(row('Run it', `${paint.link(start.watching(finished))}   needs Docker and kubectl`))
  else if (!isWatching(cluster, lab))
    rows.push(row('Run it', stopFirst(cluster)), row('', paint.link(cluster.startWith([lab.number]))))
  if (experiment) rows.push(offer('See it', experimentCommand(experiment), 'shows the experiment of this step'))
  if (lab.core.edit)
    rows.push(...wrap(lab.core.edit, width - 8).map((line, index) => row(index === 0 ? 'Try it' : '', line)))
  if (nextLab) rows.push(offer('Next', `npm run lab ${nextLab.number}`, nextLab.title))
  else rows.push(offer('Next', FINALE_OF_LABS, FINALE_TEXT))
  if (nextLab && !nextLab.core.firstTask?.draftDeletesPods && !isWatching(cluster, nextLab)) {
    const both = [lab.number, nextLab.number]
    const command = cluster?.startWith(both) ?? start.watching(both)
    const stop = cluster ? ` ${stopFirst(cluster)}` : ''
    const text = `Your code of lab ${lab.number} can keep running beside that of lab ${nextLab.number}.${stop}`
    rows.push(...[...wrap(text, width - 8), paint.link(command)].map((line) => row('', line)))
  }
  const others = lab.steps.length - lab.core.steps.length
  if (others > 0) rows.push(offer('Or', `npm run guide ${lab.number}`, `lists this lab's ${others} optional steps`))
  return [
    paint.good(nextLab ? `You have finished the core of lab ${lab.number}.` : allCoresDone(labs)),
    ...(lab.core.built ? wrap(lab.core.built, width) : []),
    '',
    ...rows,
  ]
}

/** No step is open, but one may lack a tool. */
export function endOfLab(
  lab: Lab,
  outcomes: readonly StepOutcome[],
  { cluster, start }: Clusters,
  paint: Paint,
): string[] {
  const star = outcomes.some(({ step }) => step.star) ? [paint.quiet(STAR)] : []
  const whole = wholeStepsOffer(lab, paint)
  if (outcomes.some(({ status }) => status !== 'passed')) return [paint.quiet(scoreOf(outcomes)), ...whole, ...star]
  return [
    `${paint.good(`All ${outcomes.length} steps pass:`)} ${scoreOf(outcomes)}.`,
    ...(cluster
      ? []
      : [`${paint.link(start.watching([lab.number]))} starts a cluster that runs your code of this lab.`]),
    ...whole,
    ...star,
  ]
}

/** The lab's guide lists these steps, but `npm run lab 3` does not run them. */
function wholeStepsOffer(lab: Lab, paint: Paint): string[] {
  const steps = lab.steps.filter(({ whole }) => whole)
  if (!steps[0]) return []
  const names = namesOf(lab, steps)
  const subject = steps.length === 1 ? `Step ${names} counts` : `Steps ${names} count`
  return [`${subject} separately, and did not run: ${paint.link(`npm run lab ${steps[0].id}`)}`]
}

/** The line that matters most comes first. */
export function endOfStep(
  lab: Lab,
  step: Step,
  { nextStep, cluster, start, experiment }: Onward & { readonly nextStep: Step | undefined },
  paint: Paint,
  watching: boolean,
): string[] {
  const passes = paint.good(`Step ${step.id} passes.`)
  const [key, command, what] = nextStep
    ? ['n', `npm run lab ${nextStep.id}`, titleInOffer(lab, nextStep)]
    : ['a', `npm run lab ${lab.number}`, 'the whole lab']
  const onward = `${paint.link(watching ? key : command)}  ${what}`
  const next = `${passes}   Next: ${onward}`
  return [
    ...(visibleWidth(next) <= PAGE_WIDTH - 2 ? [next] : [passes, `Next: ${onward}`]),
    ...(experiment ? [experimentOffer(experiment, paint)] : []),
    explanationOffer(step, paint),
    ...(cluster ? [] : [`${paint.link(start.watching([lab.number]))} runs your code in a real cluster.`]),
  ]
}

/** @param next the next step from an empty file. Undefined if there is none left */
export function endOfWholeStep(step: Step, next: Step | undefined, paint: Paint): string[] {
  return [`${paint.good(`Step ${step.id} passes.`)}   ${experimentOffer(step, paint)}`, nextEmptyFile(next, paint)]
}

export function nextEmptyFile(next: Step | undefined, paint: Paint): string {
  const [command, text] = next ? [`npm run lab ${next.id}`, next.title] : [EXAM, EXAM_TEXT]
  return `Next: ${paint.link(command)}  ${text}`
}

export function experimentOffer(step: Step, paint: Paint): string {
  return `See it in the cluster: ${paint.link(experimentCommand(step))}`
}

export function titleInOffer(lab: Lab, step: Step): string {
  return isInCore(lab, step) ? step.title : `${step.title} (optional)`
}

function experimentCommand({ id }: Step): string {
  return `npm run guide ${id} see`
}

export function isWatching(cluster: RunningCluster | undefined, { number }: Lab): boolean {
  return cluster?.watchedLabs.includes(number) ?? false
}

function stopFirst({ stop }: RunningCluster): string {
  return `Stop the running cluster (${stop}), and start it again:`
}

export function explanationOffer({ id }: Step, paint: Paint): string {
  return `${paint.link(`npm run guide ${id} all`)} explains our solution.`
}

/** Below the demo of a step that does not pass. */
export function afterEarlyDemo({ step, parts }: StepOutcome, paint: Paint, watching: boolean): string[] {
  const tests = watching ? 'Save a file to see why.' : `${paint.link(`npm run lab ${step.id}`)} says why.`
  const standIns = ['The solution stood in for your unwritten functions and unfinished classes.']
  return [...(parts.every(({ written }) => written) ? [] : standIns), `The step does not pass yet. ${tests}`]
}

/** The last lines below a step that passes only with our code for the other steps. Its first lines may have scrolled away. */
export function afterOtherFault({ lab, step, faultyStep }: StepOutcome, paint: Paint): string[] {
  const passes = paint.good(`Step ${step.id} passes.`)
  if (!faultyStep) {
    return [`${passes} The failure above comes from another step.`, `Next: ${paint.link(`npm run lab ${lab.number}`)}`]
  }
  const { step: id, symbol } = faultyStep
  const hint = `npm run hint ${id}${symbol ? ` ${symbol}` : ''}`
  return [
    `${passes} The failure above comes from ${symbol ? `your ${symbol} in ` : ''}step ${id}.`,
    `Next: ${paint.link(`npm run lab ${id}`)}, or ${paint.link(hint)}`,
  ]
}
