/** @module-tag slow */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import type { EditionFiles } from '#cli/edition/add-on-edition.ts'
import { editionFiles } from '#cli/edition/edition-files.ts'
import { readCatalog } from '#course/catalog.ts'
import { PACKED_PARTS } from '#course/runner/parts/solution-files.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { answersOfLabs, createAnswerSearch } from '#tests/testing/answer-search.ts'
import { lastDiffFile, readCheckpoints } from '../engine/checkpoints.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { givenByLessons } from '../tests/answers.ts'
import { chapterFiles } from './chapter-files.ts'

let files: EditionFiles
beforeAll(async () => {
  const offered = readCatalog().filter((lab) => lab.number !== 2)
  files = await editionFiles(root, offered)
})

it('an edition has no more of our solutions than the lessons hand out', () => {
  const findAnswers = createAnswerSearch(answersOfLabs(root), givenByLessons(root))
  expect(findAnswers([...files].filter(([path]) => !path.endsWith(PACKED_PARTS)))).toEqual([])
})

it('an edition has the lessons of its labs, and their checkpoints only if it is asked to', ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'edition-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFiles(
    folder,
    [...files].filter(([path]) => /^(labs|solutions|extras\/lessons)\//.test(path)),
  )
  const chapters = readChapters(root).filter(({ lab }) => lab !== '02-apiserver')
  expect(readChapters(folder).map(({ id }) => id)).toEqual(chapters.map(({ id }) => id))
  expect([...files.keys()].filter((path) => path.includes('/chapters/api-server/'))).toEqual([])
  expect([...files.keys()].filter((path) => /(?<!00-start)\.diff$/.test(path))).toEqual([])

  for (const chapter of chapters) {
    const checkpoints = readCheckpoints(root, chapter)
    expect(readCheckpoints(folder, chapter)).toEqual(checkpoints.slice(0, 1))
    writeFiles(folder, chapterFiles(root, chapter, true))
    expect(readCheckpoints(folder, chapter)).toEqual(checkpoints)
    rmSync(join(folder, lastDiffFile(root, chapter)))
    expect(readCheckpoints(folder, chapter), 'the packed solution is no checkpoint').toEqual(checkpoints.slice(0, -1))
  }
})
