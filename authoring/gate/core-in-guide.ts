/** Fills in the two places at which a guide tells of its core: at the lab's start, and after the core's last step. */
import { posix } from 'node:path'
import { guideSection, headingOf, type Lab, type Step } from '#course/catalog.ts'
import { coreSteps, inLearningOrder, isInCore, labAfter, startCommand, timeOf, wholeComponentOf } from '#course/core.ts'
import { wrap } from '#course/terminal/layout.ts'

const START = /(<!-- core -->\n)[\s\S]*?(<!-- \/core -->)/
const END = /(<!-- end of core -->\n)[\s\S]*?(<!-- \/end of core -->)/
const LINE_WIDTH = 120

/** @param source the path of the page from the root */
export function fillCore(page: string, source: string, lab: Lab, labs: readonly Lab[]): string {
  const linkTo = (step: Step) =>
    `[${headingOf(step)}](${posix.relative(posix.dirname(source), guideSection(lab, step))})`
  return page
    .replace(START, (_, begin: string, end: string) => `${begin}\n${startOf(lab, linkTo)}\n\n${end}`)
    .replace(END, (_, begin: string, end: string) => `${begin}\n${endOf(lab, labs, linkTo)}\n\n${end}`)
}

type Linker = (step: Step) => string

function startOf(lab: Lab, linkTo: Linker): string {
  const steps = coreSteps(lab)
  const whole = wholeComponentOf(lab)!
  return [
    `Begin with the first task, at the top of step ${steps[0]!.id}. It takes about ${lab.core.firstTask?.minutes} minutes. ` +
      `The whole **core** takes ${timeOf(steps)}.\nAll times are estimates.`,
    listOf(steps, linkTo),
    `Do you prefer a blank file? Then write ${linkTo(whole)}, in ${timeOf([whole])}.`,
  ].join('\n\n')
}

function endOf(lab: Lab, labs: readonly Lab[], linkTo: Linker): string {
  const next = labAfter(labs, lab)
  // No link, because an edition may lack that lab.
  const onward = next ? `Go on with lab ${next.number}, or pick` : 'Pick'
  return [
    '## The end of the core',
    wrap(lab.core.built, LINE_WIDTH).join('\n'),
    `\`${startCommand(lab)}\` runs it in a real cluster, and [loads each file that you save](../../../docs/own-code.md).\n` +
      'It needs kubectl, and either Docker or the flag `--runtime fake`, which simulates the containers. Type all other commands\n' +
      'in a second terminal, after the line with `KUBECONFIG` that the start prints.',
    ...(lab.core.edit ? [wrap(lab.core.edit, LINE_WIDTH).join('\n')] : []),
    `${onward} any of this lab's other steps. A ★ means advanced.`,
    listOf(
      inLearningOrder(lab).filter((step) => !isInCore(lab, step)),
      linkTo,
    ),
  ].join('\n\n')
}

function listOf(steps: readonly Step[], linkTo: Linker): string {
  return steps.map((step) => `- ${linkTo(step)}: ${step.hours} h`).join('\n')
}
