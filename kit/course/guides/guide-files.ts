/**
 * The files of a lab's guide. `README.md` is its front page. The folder `guide` has a page for each step, one for the
 * closing experiment, and one for the review questions. The chapters without a task lie beside the front page.
 *
 * A teacher's own step may instead be a section of the front page, which begins like `## 3.14 Title`.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Lab, type Step, stepPagesOf } from '../catalog.ts'
import { inLearningOrder } from '../core.ts'
import { BOOK_CHAPTERS } from './book-chapters.ts'

export interface LabPage {
  /** `3.0` for the front page, `3.2` for a step, or `3-questions`. */
  readonly id: string
  /** The Markdown file, from the repository's root. */
  readonly source: string
  readonly markdown: string
}

type Named = Pick<Lab, 'name'>

export function frontPageOf({ name }: Named): string {
  return `labs/${name}/README.md`
}

export function experimentOf({ name }: Named): string {
  return `labs/${name}/guide/experiment.md`
}

export function questionsOf({ name }: Named): string {
  return `labs/${name}/guide/review-questions.md`
}

/** The files of a lab's chapters without a task. @param name of the lab's folder */
export function chapterFilesOf(root: string, name: string): string[] {
  const files = (BOOK_CHAPTERS[name] ?? []).map(({ id }) => `labs/${name}/${id}.md`)
  return files.filter((file) => existsSync(join(root, file)))
}

/** All pages of a lab's guide, and its chapters without a task. @param name of the lab's folder */
export function markdownFilesOf(root: string, name: string): string[] {
  const lab = { name }
  const pages = [frontPageOf(lab), ...stepPagesOf(root, name).values(), experimentOf(lab), questionsOf(lab)]
  return [...pages.filter((file) => existsSync(join(root, file))), ...chapterFilesOf(root, name)]
}

/**
 * The front page, the steps in the order in which to do them, and the review questions. A teacher may have deleted any
 * of them.
 *
 * @param read returns the Markdown of a file, by its path from the root
 */
export function readLabPages(root: string, lab: Lab, read = (source: string) => readPage(root, source)): LabPage[] {
  const questionsId = `${lab.number}-questions`
  const pages = new Map<string, LabPage>()
  if (existsSync(join(root, frontPageOf(lab)))) {
    const source = frontPageOf(lab)
    const { opening, steps, rest } = splitFrontPage(read(source))
    const sections: [string, string][] = [[`${lab.number}.0`, opening], ...steps, [questionsId, rest]]
    for (const [id, markdown] of sections) if (markdown !== '') pages.set(id, { id, source, markdown })
  }
  const files = stepPagesOf(root, lab.name).set(questionsId, questionsOf(lab))
  for (const [id, source] of files) {
    if (existsSync(join(root, source))) pages.set(id, { id, source, markdown: read(source) })
  }
  const order = new Set([`${lab.number}.0`, ...inLearningOrder(lab).map(({ id }) => id), ...pages.keys()])
  return [...order].flatMap((id) => pages.get(id) ?? [])
}

/** The Markdown of a step's guide. It is empty if the step has none. */
export function readGuide(root: string, lab: Lab, step: Step): string {
  if (step.guide) return readPage(root, step.guide)
  return readLabPages(root, lab).find(({ id }) => id === step.id)?.markdown ?? ''
}

/** `steps` has the sections of steps by their ids, and `rest` the other sections that follow the first of them. */
export function splitFrontPage(markdown: string): { opening: string; steps: Map<string, string>; rest: string } {
  const parts = { opening: '', steps: new Map<string, string>(), rest: '' }
  for (const section of markdown.split(/^(?=## )/m)) {
    const id = /^## (\d+\.\d+) /.exec(section)?.[1]
    if (id) parts.steps.set(id, section)
    else if (parts.steps.size === 0) parts.opening += section
    else parts.rest += section
  }
  return parts
}

export function readPage(root: string, source: string): string {
  return readFileSync(join(root, source), 'utf8').replaceAll('\r\n', '\n')
}
