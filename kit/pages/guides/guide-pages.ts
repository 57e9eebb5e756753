/**
 * The pages of the site, in reading order: each step of a lab is a page, and each file of `docs`.
 *
 * An edition for the classroom has fewer files, and so fewer pages.
 */
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type MarkdownIt from 'markdown-it'
import { anchorOf, type Lab, readCatalog } from '#course/catalog.ts'
import { filesAsNames } from '#course/guides/file-links.ts'
import { readLabPages } from '#course/guides/guide-files.ts'
import { withoutPathLinks } from '#course/guides/path-links.ts'
import { replacePictures } from '#course/guides/pictures.ts'
import { titleOf } from '#course/guides/reading-path.ts'
import { escapeHtml } from '../escape-html.ts'
import { readWithFigures } from '../figure/drawn-figures.ts'
import { withSwitches } from '../switches/switches-html.ts'

export interface GuidePage {
  /** `lab-3.2.html`. All pages are in one folder. */
  readonly file: string
  /** Of a page of a lab or of the book, such as `3.2`. */
  readonly id?: string
  readonly title: string
  /** If set, the page shows this in the place of its first heading. The heading's anchor stays. */
  readonly question?: string | undefined
  /** Under which the table of contents lists the page. */
  readonly chapter: string
  /** The Markdown file, relative to the repository's root. */
  readonly source: string
  readonly markdown: string
}

/** A piece of a page's parsed Markdown. */
export type Token = ReturnType<InstanceType<typeof MarkdownIt>['parse']>[number]

/** In their place, the site has a card with the reader's progress, and a page for the core's ending. */
const ABOUT_CORE = /<!-- (core|end of core) -->[\s\S]*?<!-- \/\1 -->/g

const docs = (...names: string[]) => names.map((name) => `docs/${name}.md`)

const BEFORE_LABS = {
  Learn: [
    ...docs('first-hour', 'labs', 'empty-files', 'browser', 'small-components', 'glossary'),
    'kit/upstream-names.md',
    ...docs('upgrading'),
    'CHANGELOG.md',
  ],
}
/** By reader, as in `docs/README.md`. The pages of the incidents join the first group. */
const AFTER_LABS = {
  Incidents: docs('incidents'),
  Teach: docs(
    'workshop',
    'workshop-labs',
    'teaching',
    'likely-mistakes',
    'editions',
    'grading',
    'grading-reference',
    'grading-on-a-cluster',
    'publishing',
  ),
  'Run a cluster': docs(
    'cluster',
    'own-code',
    'own-app',
    'small-cluster',
    'other-clusters',
    'dashboard',
    'compatibility',
    'security',
  ),
  'Test an operator': [...docs('operators', 'simulation', 'install'), 'kit/examples/operator/README.md'],
  Contribute: [
    ...docs('authoring', 'maintaining', 'architecture', 'checks', 'benchmarks'),
    'kit/README.md',
    'checker/README.md',
  ],
}

export function readGuidePages(root: string): GuidePage[] {
  const documents = (groups: Record<string, readonly string[]>) =>
    Object.entries(groups).flatMap(([chapter, sources]) =>
      sources.filter((source) => existsSync(join(root, source))).map((source) => documentPage(root, source, chapter)),
    )
  return [
    ...documents(BEFORE_LABS),
    ...readCatalog(root).flatMap((lab) => labPages(root, lab)),
    ...documents(AFTER_LABS),
  ]
}

/** The text of a guide, with its figures, its pictures and its names of files as the site needs them. */
export function readMarkdown(root: string, source: string): string {
  const markdown = filesAsNames(withSwitches(withoutPathLinks(readWithFigures(root, source)), root, source))
  return replacePictures(markdown, source, (path, description) => pictureHtml(root, path, description))
}

/** The picture is part of the page, and tells its size. So no text moves after the reader's place has been restored. */
function pictureHtml(root: string, path: string, description: string): string {
  const svg = readFileSync(join(root, path), 'utf8')
  const [, width, height] = /viewBox="\S+ \S+ (\d+) (\d+)"/.exec(svg) ?? []
  if (!width) throw new Error(`${path} has no size. Give its svg element an attribute such as viewBox="0 0 400 300".`)
  const address = `data:image/svg+xml,${encodeURIComponent(svg)}`
  return `<figure class="drawing"><img src="${address}" width="${width}" height="${height}" alt="${escapeHtml(description)}"></figure>`
}

function documentPage(root: string, source: string, chapter: string): GuidePage {
  const markdown = withLinkedSolutions(root, readFileSync(join(root, source), 'utf8'))
  const name = basename(source.replace('/README', '')).toLowerCase()
  return { file: name.replace(/\.md$/, '.html'), title: titleOf(markdown), chapter, source, markdown }
}

/** The files of our solution that a document links to follow at its end, folded. */
function withLinkedSolutions(root: string, markdown: string): string {
  const sections = new Set<string>()
  const page = markdown.replace(/\]\(\.\.\/(solutions\/[\w/-]+\.ts)\)/g, (_, path: string) => {
    const code = `\`\`\`ts solution\n${readFileSync(join(root, path), 'utf8')}\`\`\``
    sections.add(`## ${basename(path)}\n\n<details><summary>Show the solution</summary>\n\n${code}\n\n</details>\n`)
    return `](#${anchorOf(basename(path))})`
  })
  return [page, ...sections].join('\n')
}

function labPages(root: string, lab: Lab): GuidePage[] {
  const pages = readLabPages(root, lab, (source) => readMarkdown(root, source).replace(ABOUT_CORE, ''))
  const chapter = pages[0]?.id === `${lab.number}.0` ? titleOf(pages[0].markdown) : `Lab ${lab.number}: ${lab.title}`
  return pages.map(({ id, source, markdown }) => ({
    id,
    file: labPage(id),
    title: titleOf(markdown),
    chapter,
    source,
    markdown,
  }))
}

/** @param id of a page of a lab's guide */
export function labPage(id: string): string {
  return `lab-${id.replace(/\.0$/, '')}.html`
}

export function isOfLab({ source }: Pick<GuidePage, 'source'>, { name }: Lab): boolean {
  return source.startsWith(`labs/${name}/`)
}
