/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import type { EditionFiles } from '#cli/edition/add-on-edition.ts'
import { editionFiles } from '#cli/edition/edition-files.ts'
import { readCatalog } from '#course/catalog.ts'
import { answersOfIncidents } from '#incidents/tests/answers.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { answersOfLabs, createAnswerSearch } from '#tests/testing/answer-search.ts'
import { codeBlock } from '../markdown/code-block.ts'

let files: EditionFiles
beforeAll(async () => {
  const offered = readCatalog().filter((lab) => lab.number !== 2)
  files = await editionFiles(root, offered)
})

it("an edition has no answers in the site's files", () => {
  const findAnswers = createAnswerSearch(answersOfLabs(root), answersOfIncidents(root))
  const saved = 'extras/site/saved-work/released-7865fecc.fixture.json'
  expect(findAnswers([[saved, readFileSync(join(root, saved))]]), 'the search finds what it is for').toHaveLength(1)
  const highlighted = codeBlock(readFileSync(join(root, 'solutions/03-scheduler/queue.ts'), 'utf8'), 'ts')
  expect(findAnswers([['page.html', highlighted]]), 'also in a page').toHaveLength(1)
  expect(findAnswers([...files].filter(([path]) => path.startsWith('extras/site/')))).toEqual([])
})

it('an edition has no puzzle, under whichever path', () => {
  const puzzles = new Set(readFiles(join(root, 'extras/site/authoring/puzzles')).values())
  expect(puzzles.size).toBeGreaterThan(0)
  expect([...files].filter(([, text]) => puzzles.has(String(text))).map(([path]) => path)).toEqual([])
})

it('an edition explains how to publish its site with only what it has', () => {
  const page = String(files.get('docs/publishing.md'))
  expect(page).toContain('## On a web server')
  expect(page).not.toMatch(/npm run stubs|Check and publish/)
})
