/**
 * Up to version 1.3, a lab's README had all its steps. Now each of our steps has a page of its own, and the kit shows
 * only that page. A teacher's README may still have the old sections, with changes that must not get lost.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { headingOf, type Lab } from '#course/catalog.ts'
import { experimentOf, frontPageOf, questionsOf, readPage, splitFrontPage } from '#course/guides/guide-files.ts'
import { withoutPathLinks } from '#course/guides/path-links.ts'
import { withoutSolutions } from './guide-files.ts'

const PAGE_OF_GUIDE = /^(labs\/0?(\d+)-[^/]+)\/guide\/0?(\d*)/

/**
 * The new pages whose text the teacher has deleted from the README, alone or with the whole file.
 *
 * @param handedOut the paths of the previous edition
 * @param paths those of the new one
 */
export function pagesOfDeletedText(folder: string, handedOut: readonly string[], paths: readonly string[]): string[] {
  const read = (path: string) => (existsSync(join(folder, path)) ? readPage(folder, path) : undefined)
  const deleted = paths.flatMap((path) => {
    const [, lab, number, step] = PAGE_OF_GUIDE.exec(path) ?? []
    if (!handedOut.includes(`${lab}/README.md`) || handedOut.some((old) => old.startsWith(`${lab}/guide/`))) return []
    const readme = read(`${lab}/README.md`)
    if (readme === undefined) return [`${lab}/guide`]
    const id = `${number}.${step}`
    const wasStep = read(`${lab}/lab.yaml`)?.includes(`id: "${id}"`)
    return wasStep && !splitFrontPage(readme).steps.has(id) ? [path] : []
  })
  return [...new Set(deleted)]
}

/**
 * Says where the old sections of a README belong. It is empty if the README has none.
 *
 * @param readme its path from the root
 */
export function adviceAboutSteps(root: string, lab: Lab, readme = frontPageOf(lab)): string[] {
  if (!existsSync(join(root, readme))) return []
  const { steps: sections, rest } = splitFrontPage(readPage(root, readme))
  const old = lab.steps.filter(({ id, guide }) => guide && sections.has(id))
  if (old.length === 0) return []
  const differs = (text: string, page: string) =>
    existsSync(join(root, page)) && wordsOf(text) !== wordsOf(readPage(root, page))
  const oldSections = old.map(({ id }) => sections.get(id)).join('')
  const experiment = /^### Experiment: (?:(?!^### Experiment: )[\s\S])*?(?=^<!-- end of core)/m.exec(oldSections)?.[0]
  const parts = [
    ...old.map((step) => ({ name: headingOf(step), text: sections.get(step.id)!, page: step.guide! })),
    { name: 'the closing experiment', text: experiment ?? '', page: experimentOf(lab) },
    { name: 'the review questions', text: rest, page: questionsOf(lab) },
  ]
  const changed = parts.filter(({ text, page }) => text !== '' && differs(text, page))
  return [
    `${readme} still has sections for our steps. Each step now has a page of its own, and`,
    '"npm run guide" and the site show only that page. Your file is unchanged. Move your changes from these sections,',
    'which differ from their pages, and then delete the sections of all our steps. Those of your own steps may stay.',
    ...changed.map(({ name, page }) => `  ${name}: ${page}`),
  ]
}

/** The move has changed the levels of headings and the targets of links, and an edition has taken some links out. */
function wordsOf(markdown: string): string {
  const text = withoutPathLinks(withoutSolutions(markdown)).replace(/\]\((?!https?:)[^()]*\)|^#+ |[[\]]/gm, '')
  return text.replace(/\s+/g, ' ').trim()
}
