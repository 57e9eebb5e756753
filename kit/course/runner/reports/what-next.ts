/** What lies ahead: after a lab's first task, and after a step, a core or a lab that passes. */
import type { Lab, Step } from '../../catalog.ts'
import { coreSteps, isInCore, startCommand, stepAfter, timeOf, wholeComponentOf } from '../../core.ts'
import { PAGE_WIDTH, padEnd, visibleWidth, wrap } from '../../terminal/layout.ts'
import type { Paint } from '../../terminal/paint.ts'
import type { StepOutcome } from '../outcomes/outcome.ts'
import { STAR, scoreOf } from './lab-report.ts'

export function restOfLab(lab: Lab, paint: Paint): string[] {
  const time = timeOf(coreSteps(lab))
  const whole = wholeComponentOf(lab)
  return [
    `The core of this lab is ${lab.core.steps.join(', ')}${time && `. We estimate ${time}`}.`,
    ...(whole ? [`Do you prefer a blank file? ${paint.link(`npm run lab ${whole.id}`)}  ${whole.title}`] : []),
  ]
}

export function endOfCore(lab: Lab, next: Lab | undefined, paint: Paint, width: number): string[] {
  const offer = (label: string, command: string, text: string) =>
    `${paint.quiet(label.padEnd(8))}${padEnd(paint.link(command), 22)} ${text}`
  const length = lab.steps.length - lab.core.steps.length
  return [
    paint.good(`You have finished the core of lab ${lab.number}.`),
    ...(lab.core.built ? wrap(lab.core.built, width) : []),
    '',
    offer('Run it', startCommand(lab), 'a real cluster; needs Docker and kubectl'),
    offer('Try it', `npm run guide ${lab.core.steps.at(-1)}`, 'ends with an experiment for that cluster'),
    ...(next ? [offer('Next', `npm run lab ${next.number}`, next.title)] : []),
    ...(length > 0 ? [offer(next ? 'Or' : 'Next', 'npm run lab', `lists this lab's ${length} other steps`)] : []),
  ]
}

/** No step is open, but one may lack a tool. */
export function endOfLab(lab: Lab, outcomes: readonly StepOutcome[], paint: Paint): string[] {
  const star = outcomes.some(({ step }) => step.star) ? [paint.quiet(STAR)] : []
  if (outcomes.some(({ status }) => status !== 'passed')) return [paint.quiet(scoreOf(outcomes)), ...star]
  return [
    `${paint.good(`All ${outcomes.length} steps pass:`)} ${scoreOf(outcomes)}.`,
    `${paint.link(startCommand(lab))} starts a cluster that runs your code of this lab.`,
    ...star,
  ]
}

/**
 * The line that matters most comes first.
 *
 * @param openInCore the first step of the core that does not pass
 */
export function endOfStep(
  lab: Lab,
  step: Step,
  openInCore: Step | undefined,
  paint: Paint,
  watching: boolean,
): string[] {
  const passes = paint.good(`Step ${step.id} passes.`)
  if (step.encore) return [`${passes}   ${paint.link('npm run finale')} runs it with real containers.`]
  if (step.whole) {
    const start = `${paint.link(`npm start -- --small --mine ${lab.number}`)} starts a cluster that runs it.`
    return [`${passes}   ${paint.link('npm run lab small')} shows what is next.`, ...(step.star ? [] : [start])]
  }
  const after = stepAfter(lab, step)
  const following = (isInCore(lab, step) && openInCore) || after
  const [key, command, what] = following
    ? ['n', `npm run lab ${following.id}`, following.title]
    : ['a', `npm run lab ${lab.number}`, 'the whole lab']
  const onward = `${paint.link(watching && following === after ? key : command)}  ${what}`
  const start = `${paint.link(startCommand(lab))} runs your code in a real cluster.`
  const next = `${passes}   Next: ${onward}`
  return [
    ...(visibleWidth(next) <= PAGE_WIDTH - 2 ? [next] : [passes, `Next: ${onward}`]),
    explanationOffer(step, paint),
    start,
  ]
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
