/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import type { EditionFiles } from '#cli/edition/add-on-edition.ts'
import { editionFiles } from '#cli/edition/edition-files.ts'
import { readCatalog } from '#course/catalog.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { createAnswerSearch } from '#tests/testing/answer-search.ts'
import { kitVersion, VERSION_FILE } from '../kit-version.ts'
import { answersOfIncidents } from '../tests/answers.ts'

let files: EditionFiles
beforeAll(async () => {
  const offered = readCatalog().filter((lab) => lab.number !== 2)
  files = await editionFiles(root, offered)
})

it('an edition has no readable cause or repair, and no game that was played', () => {
  const findAnswers = createAnswerSearch(answersOfIncidents(root))
  const known = [
    'extras/incidents/hand-in-df213787.fixture.json',
    'extras/incidents/workloads/pending-pods/incident.ts',
  ]
  const texts = known.map((path) => [path, readFileSync(join(root, path))] as const)
  expect(findAnswers(texts), 'the search finds what it is for').toHaveLength(known.length)
  expect(findAnswers(files)).toEqual([])
})

it('an edition names the version of the kit, so that the checker knows its hand-ins', () => {
  expect(files.get(VERSION_FILE)).toBe(`${kitVersion(root)}\n`)
})
