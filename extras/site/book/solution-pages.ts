/** Each file of our solution as a page to read. An edition for the classroom has none. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { solutionFile } from '#loading/whose-file.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { type Book, readingPage } from '#pages/guides/book.ts'
import { solutionPage } from '#pages/guides/guide-links.ts'
import type { LabContent } from '../course-data/lab-data.ts'
import { lineOfSymbol, type SourcePlace } from '../course-data/source-address.ts'
import type { PlannedPage } from '../frame/page-frame.ts'
import { codeBlock } from '../markdown/code-block.ts'
import { sidebar } from './book-pages.ts'

/** The line of a comment with a tag for the generator of stubs, and the empty line before it. */
const STUB_TAG = /^( *\*\r?\n)? *(\* @(lab|written|whole|solution-only)\b.*|\/\*\* @solution-only \*\/)\r?\n/gm

/** Takes a place in a learner's file, and returns the address of the same place in our solution. */
export function solutionAddress(root: string, { path, at }: SourcePlace): string {
  const file = solutionFile(path)
  const line = typeof at === 'string' ? `#L${lineOfSymbol(readCode(root, file), at)}` : ''
  return solutionPage(file) + line
}

export function solutionPages(root: string, { lab, stubs, hasSolutions }: LabContent, book: Book): PlannedPage[] {
  const folder = `solutions/${lab.name}/`
  const paths = hasSolutions ? Object.keys(stubs).map(solutionFile) : []
  return paths.map((path) => {
    const name = path.slice(folder.length)
    const steps = lab.steps.filter(({ files }) => files.includes(name))
    const stepLinks = steps.map(({ id, title }) => `<a href="${readingPage(id)}">${id} ${escapeHtml(title)}</a>`)
    const others = [...new Set(steps.flatMap(({ files }) => files))].filter((other) => other !== name)
    const otherLinks = others.map((other) => `<a href="${solutionPage(folder + other)}">${other}</a>`)
    const html = () => `<article>
<p class="above-title">${['Our solution', ...stepLinks].join(' · ')}</p>
<h1>${name}</h1>
${others.length > 0 ? `<p class="byline">Other files: ${otherLinks.join(' ')}</p>` : ''}
${codeBlock(readCode(root, path), 'ts', true)}</article>`
    const bookContents = sidebar(book, readingPage(steps[0]?.id ?? String(lab.number)))
    return {
      file: solutionPage(path)!,
      title: `Our solution: ${name}`,
      chapter: `Lab ${lab.number}`,
      html,
      bookContents,
    }
  })
}

function readCode(root: string, path: string): string {
  return readFileSync(join(root, path), 'utf8').replace(STUB_TAG, '')
}
