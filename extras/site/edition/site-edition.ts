/** The site of an edition. Its puzzles contain our code, but they are in `authoring`, which no edition has. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { EditionFiles } from '#cli/edition/add-on-edition.ts'

const PUBLISHING = 'docs/publishing.md'

/** The kit's steps for GitHub Pages need a workflow and a command that an edition lacks, so the page begins differently. */
export function prepareFiles(files: EditionFiles, root: string): void {
  const beginning = readFileSync(join(import.meta.dirname, 'publishing.md'), 'utf8')
  const page = readFileSync(join(root, PUBLISHING), 'utf8')
  files.set(PUBLISHING, `${beginning}\n${page.slice(page.indexOf('## On a web server'))}`)
}
