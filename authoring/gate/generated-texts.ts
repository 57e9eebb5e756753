/** The files that people write, and into which `npm run stubs` fills code, figures, estimates and lists. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readAddresses } from '#course/addresses.ts'
import { parseLab, stepPagesOf } from '#course/catalog.ts'
import { AROUND_LABS } from '#course/guides/figure-blocks.ts'
import { markdownFilesOf, readLabPages } from '#course/guides/guide-files.ts'
import { withKnownFolded } from '#course/guides/known-passages.ts'
import { withoutPathLinks, withPathLinks } from '#course/guides/path-links.ts'
import { readRoutes } from '#course/guides/routes.ts'
import { fillIncludes } from '#course/stubs/guide-includes.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { replaceSwitches } from '#course/switches/blocks.ts'
import { switchesText } from '#course/switches/switches-text.ts'
import { fillChangelog } from './changelog.ts'
import { fillCore, fillCoreOrder } from './core-in-guide.ts'
import { fillEmptyFilesPage } from './empty-files-page.ts'
import { fillFigures } from './guide-figures.ts'
import type { Course } from './read-course.ts'
import { fillReadme } from './readme.ts'
import { fillHours, fillSizes } from './step-hours.ts'
import { fillTeachingPage } from './teaching-page.ts'

/** A page into which an add-on fills something. */
export interface AddedText {
  readonly path: string
  fill(page: string, course: Course): string
}

interface TextsRequest {
  /** The numbers of the labs whose guides get their code and figures. Empty means all guides. */
  readonly labs: readonly number[]
  /** Playing the figures takes most of the time. */
  readonly withFigures: boolean
  readonly added?: readonly AddedText[]
}

/** Returns the new text of each outdated file, by path. It writes nothing. */
export async function outdatedTexts(course: Course, request: TextsRequest): Promise<Map<string, string>> {
  const { root } = course
  const drafts = new Drafts(root)
  const trees = new Map(course.labs.map(({ name }) => [name, generateStubTree(root, name)]))
  const stubsOf = (name: string) => trees.get(name) ?? generateStubTree(root, name)

  const guides = guidesOf(course, request.labs)
  for (const guide of guides) {
    drafts.fill(guide, withKnownFolded)
    drafts.fill(guide, (text) => fillIncludes(text, root, stubsOf))
    drafts.fill(guide, (text) => replaceSwitches(text, root, guide, switchesText))
  }
  if (request.withFigures) {
    for (const [path, text] of await fillFigures(course, guides, (guide) => drafts.read(guide))) drafts.set(path, text)
  }
  // The hours depend on the length of the guides, and the lists of steps show the hours.
  const labs = course.labs.map((lab) => {
    const path = `labs/${lab.name}/lab.yaml`
    const pages = readLabPages(root, lab, (source) => withoutPathLinks(drafts.read(source)))
    drafts.fill(path, (yaml) => fillHours(yaml, root, lab, pages, stubsOf(lab.name).tasks))
    drafts.fill(path, (yaml) => fillSizes(yaml, root, lab, stubsOf(lab.name).tasks))
    return parseLab(lab.name, drafts.read(path), stepPagesOf(root, lab.name))
  })
  for (const lab of labs) {
    for (const page of markdownFilesOf(root, lab.name))
      drafts.fill(page, (text) => fillCore(text, lab, labs, (source) => drafts.read(source)))
  }
  const routes = readRoutes(root, labs)
  for (const page of guidesOf(course, [])) drafts.fill(page, (text) => withPathLinks(text, page, routes))
  for (const path of ['docs/teaching.md', 'docs/likely-mistakes.md']) {
    drafts.fill(path, (page) => fillTeachingPage(page, { ...course, labs }))
  }
  for (const { path, fill } of request.added ?? []) drafts.fill(path, (page) => fill(page, { ...course, labs }))
  drafts.fill('docs/labs.md', (page) => fillCoreOrder(page, labs))
  drafts.fill('docs/empty-files.md', (page) => fillEmptyFilesPage(page, labs))
  drafts.fill('CHANGELOG.md', (changelog) => fillChangelog(changelog, labs))
  drafts.fill('README.md', (readme) => fillReadme(readme, readAddresses(root).site))
  return drafts.changed
}

function guidesOf({ root, labs }: Course, numbers: readonly number[]): string[] {
  const chosen = labs.filter(({ number }) => numbers.length === 0 || numbers.includes(number))
  const guides = chosen.flatMap(({ name }) => markdownFilesOf(root, name))
  return numbers.length === 0 ? [...guides, ...AROUND_LABS] : guides
}

/** Keeps changes to files in memory. A missing file reads as empty, and is not filled. */
class Drafts {
  readonly changed = new Map<string, string>()
  readonly #root: string

  constructor(root: string) {
    this.#root = root
  }

  read(path: string): string {
    const file = join(this.#root, path)
    return this.changed.get(path) ?? (existsSync(file) ? readFileSync(file, 'utf8').replaceAll('\r\n', '\n') : '')
  }

  set(path: string, text: string): void {
    if (text !== this.read(path)) this.changed.set(path, text)
  }

  fill(path: string, filled: (text: string) => string): void {
    const text = this.read(path)
    try {
      if (text !== '') this.set(path, filled(text))
    } catch (error) {
      throw new Error(`${path}: ${(error as Error).message}`, { cause: error })
    }
  }
}
