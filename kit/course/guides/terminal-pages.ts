/** The Markdown that `npm run guide` shows: a page of the book, the guide of a step, or a whole lab. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab, Step } from '../catalog.ts'
import { placeInLab } from '../core.ts'
import { filesAsPaths } from './file-links.ts'
import { experimentOf, readLabPages, readPage } from './guide-files.ts'
import { withKnownAsAnswers } from './known-passages.ts'
import { withoutPathLinks } from './path-links.ts'
import { replacePictures } from './pictures.ts'

/** On a lab's front page, this reaches from the paragraph about the commands to the end of the text for builders. */
const FOR_ALL_STEPS = /^.* questions under \*Predict\*[\s\S]*?(?=^<!-- \/builder -->|^## \d|(?![\s\S]))/m

/** A terminal can neither follow a link nor show a picture. */
export function readForTerminal(root: string, source: string): string {
  const markdown = withKnownAsAnswers(withoutPathLinks(readPage(root, source)))
  const describe = (file: string, description: string) => `*Picture* (\`${file}\`): ${description}`
  return filesAsPaths(replacePictures(markdown, source, describe), source)
}

/** The closing experiment follows the core. */
export function wholeGuide(root: string, lab: Lab): string {
  const read = (source: string) => readForTerminal(root, source)
  const experiment = existsSync(join(root, experimentOf(lab))) ? [read(experimentOf(lab))] : []
  const pages = readLabPages(root, lab, read).flatMap(({ id, markdown }) => {
    if (id === `${lab.number}.0`) return [markdown]
    return [markdown, ...(id === lab.core.steps.at(-1) ? experiment : [])].map(asSection)
  })
  return pages.join('\n')
}

/**
 * One may begin at any step, so each one ends with what holds for all of them. After the first step, that is folded.
 * A step without a page gets the whole guide.
 */
export function guideOfStep(root: string, lab: Lab, step: Step): string {
  const pages = readLabPages(root, lab, (source) => readForTerminal(root, source))
  const page = pages.find(({ id }) => id === step.id)
  if (!page) return wholeGuide(root, lab)
  const front = pages.find(({ id }) => id === `${lab.number}.0`)
  const toLab = front ? `\\\nLab ${lab.number}, ${lab.title}: \`npm run guide ${front.id}\`` : ''
  const text = asSection(page.markdown).replace('\n', () => `\n\n*${placeInLab(lab, step)}*${toLab}\n`)
  const shared = FOR_ALL_STEPS.exec(front?.markdown ?? '')?.[0].replace(/^## /gm, '### ')
  if (shared === undefined) return text
  const title = 'For all steps of this lab'
  if (step.id === lab.core.steps[0]) return `${text}\n## ${title}\n\n${shared}`
  return `${text}\n<details><summary>${title}</summary>\n\n${shared}</details>\n`
}

/** The section "See it" of a step's guide, up to the next heading of its level. */
export function experimentIn(guide: string): string | undefined {
  return /^(#+) See it\n[\s\S]*?(?=^\1 |(?![\s\S]))/m.exec(guide)?.[0]
}

/** Moves the headings of a page one level down, so that it can stand below a title. */
function asSection(page: string): string {
  return page.startsWith('# ') ? page.replace(/^```[\s\S]*?^```$|^(?=#+ )/gm, (code) => code || '#') : page
}
