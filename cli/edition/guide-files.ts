/** The guides of an edition keep their explanations and figures, and have no code of the solution. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { AROUND_LABS, figuresFile } from '#course/guides/figure-blocks.ts'
import { markdownFilesOf } from '#course/guides/guide-files.ts'
import { withPathLinks } from '#course/guides/path-links.ts'
import { picturesOf } from '#course/guides/pictures.ts'
import { readRoutes } from '#course/guides/routes.ts'
import { SOLUTION_BLOCK } from '#course/stubs/guide-includes.ts'
import { recordingFile } from '#course/switches/blocks.ts'

const LINKS_TO_SOLUTION = /^Our solution: (?:.+\n)+\n?/gm
/** A Markdown link to a file: its text, and its path without the anchor. */
const LINK = /\[([^[\]]*)\]\(((?!\w+:)[^)#\s]+)[^)]*\)/g

/** The Markdown files of the book, with their figures and pictures. @param labs the names of their folders */
export function bookFiles(root: string, labs: readonly string[]): string[] {
  const exists = (path: string) => existsSync(join(root, path))
  const texts = [...AROUND_LABS, ...labs.flatMap((name) => markdownFilesOf(root, name))].filter(exists)
  const runs = [...new Set(texts.map(figuresFile)), ...texts.map(recordingFile)].filter(exists)
  return [...texts, ...runs, ...texts.flatMap((text) => picturesOf(root, text))]
}

/** Returns the texts by path from the root. */
export function guideFiles(root: string, offered: readonly Lab[]): Map<string, string> {
  const labs = offered.map(({ name }) => name)
  const paths = bookFiles(root, labs)
  const read = (path: string) => withoutSolutions(readFileSync(join(root, path), 'utf8'))
  // The routes of an edition lead only through its own labs.
  const routes = readRoutes(root, offered)
  return new Map(paths.map((path) => [path, withPathLinks(read(path), path, routes)]))
}

export function withoutSolutions(guide: string): string {
  return guide
    .replaceAll('\r\n', '\n')
    .replace(SOLUTION_BLOCK, '*This edition leaves out these lines, because you write them yourself.*')
    .replace(LINKS_TO_SOLUTION, '')
}

/** A link to a file that the edition does not have, such as the guide of another lab, becomes plain text. */
export function withoutBrokenLinks(path: string, page: string, exists: (path: string) => boolean): string {
  return page.replace(LINK, (link, text: string, target: string) =>
    exists(posix.join(posix.dirname(path), target)) ? link : text,
  )
}

/** An entry of the index has lost its link if the edition lacks the lab with its answer. A topic can lose all. */
export function withoutUnansweredQuestions(index: string): string {
  const hasEntries = (section: string) => /^- /m.test(section)
  const [opening = '', ...topics] = index.replace(/^- (?!\[).*\n/gm, '').split(/^(?=## )/m)
  const kept = topics.filter(hasEntries).map((topic) => {
    const [head, ...groups] = topic.split(/^(?=### )/m)
    return head + groups.filter(hasEntries).join('')
  })
  const isKept = (title: string) => kept.some((topic) => topic.startsWith(`## ${title}\n`))
  const withKeptLinks = opening.replace(/^\[(.*)\]\(#.*\n/gm, (link, title: string) => (isKept(title) ? link : ''))
  return withKeptLinks.replace(' ·\n\n', '\n\n') + kept.join('')
}
