/** Fills in the lists of steps on a lab's front page, and the closing words after the core's last step. */
import { posix } from 'node:path'
import { gitHubAnchorOf, guideSection, headingOf, type Lab, type Step } from '#course/catalog.ts'
import { coreSteps, inLearningOrder, isInCore, timeOf } from '#course/core.ts'
import { experimentOf, frontPageOf, questionsOf } from '#course/guides/guide-files.ts'
import { titleOf } from '#course/guides/reading-path.ts'
import { wrap } from '#course/terminal/layout.ts'

const START = /(<!-- core -->\n)[\s\S]*?(<!-- \/core -->)/
const END = /(<!-- end of core -->\n)[\s\S]*?(<!-- \/end of core -->)/
const LINE_WIDTH = 120

/** Returns the Markdown of a file by its path from the root, or an empty string if the file is missing. */
type Read = (source: string) => string

export function fillCore(page: string, lab: Lab, read: Read): string {
  return page
    .replace(START, (_, begin: string, end: string) => `${begin}\n${listsOf(lab, read)}\n\n${end}`)
    .replace(END, (_, begin: string, end: string) => `${begin}\n${closingWords(lab, read)}\n\n${end}`)
}

function listsOf(lab: Lab, read: Read): string {
  const fromFront = (path: string) => posix.relative(posix.dirname(frontPageOf(lab)), path)
  // Released versions had all pages in the README. Links to their headings land on the line that leads on.
  const anchor = (heading: string) => `<a id="${gitHubAnchorOf(heading)}"></a>`
  const stepItem = (step: Step) =>
    `- ${step.guide ? anchor(headingOf(step)) : ''}[${headingOf(step)}](${fromFront(guideSection(lab, step))}): ${step.hours} h`
  const pageItems = (source: string) => {
    const title = titleOf(read(source))
    return title === '' ? [] : [`- ${anchor(title)}[${title}](${fromFront(source)})`]
  }
  const core = coreSteps(lab)
  const first = guideSection(lab, core[0]!)
  const heading = /^## (Your first task: .*)/m.exec(read(first))?.[1]
  const firstTask = heading
    ? `${anchor(heading)}Begin with [your first task](${fromFront(first)}#${gitHubAnchorOf(heading)})`
    : `Begin with [your first task](${fromFront(first)})`
  const others = inLearningOrder(lab).filter((step) => !isInCore(lab, step))
  return [
    '## The core',
    `${firstTask},\nat the top of step ${core[0]!.id}. It takes about ${lab.core.firstTask?.minutes} minutes. ` +
      `Then do these steps in this order. Together, they take\n${timeOf(core)}. All times are estimates.`,
    core.map(stepItem).join('\n'),
    '## Other steps',
    'After the core, pick any that you like. A ★ means advanced.',
    [...pageItems(experimentOf(lab)), ...others.map(stepItem), ...pageItems(questionsOf(lab))].join('\n'),
  ].join('\n\n')
}

function closingWords(lab: Lab, read: Read): string {
  const experiment = titleOf(read(experimentOf(lab)))
  return [
    '## The end of the core',
    '*This section is for builders.*',
    ...[lab.core.built, lab.core.edit].flatMap((text) => (text ? wrap(text, LINE_WIDTH).join('\n') : [])),
    ...(experiment === ''
      ? []
      : [
          `The book ends this lab with [a longer experiment](experiment.md), which runs your code, too: \`npm run guide ${lab.number}-experiment\`.`,
        ]),
    "The lab's front page lists [its other steps](../README.md#other-steps), of which you can pick any that you like.",
  ].join('\n\n')
}
