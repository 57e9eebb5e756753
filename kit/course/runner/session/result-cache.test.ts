import { expect, it, onTestFinished } from 'vitest'
import { createSmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { readCatalog } from '../../catalog.ts'
import { NOT_RUN } from '../outcomes/outcome.ts'
import { findNotBegun } from '../parts/parts.ts'
import { createResultCache } from './result-cache.ts'

it.each([
  { saved: 'add.ts', isKept: false },
  { saved: 'passed-1a2b3c4d.txt', isKept: true },
])('keeps the results of a run during which $saved was saved: $isKept', ({ saved, isKept }) => {
  const { root, remove } = createSmallRepository(false)
  onTestFinished(remove)
  const lab = readCatalog(root)[0]!
  const cache = createResultCache(root)
  expect(cache.read(lab)).toBeUndefined()
  const outcomes = findNotBegun(root, lab)
  writeFiles(root, { [`labs/${lab.name}/src/${saved}`]: '// new' })
  cache.write(lab, outcomes)
  expect(createResultCache(root).read(lab)).toEqual(isKept ? outcomes : undefined)
})

it('keeps no run whose process has crashed', () => {
  const { root, remove } = createSmallRepository(false)
  onTestFinished(remove)
  const lab = readCatalog(root)[0]!
  const problem = { name: 'Error', message: `step-1.test.ts ${NOT_RUN}` }
  createResultCache(root).write(lab, [{ lab, step: lab.steps[0]!, status: 'broken', tests: [], parts: [], problem }])
  expect(createResultCache(root).read(lab)).toBeUndefined()
})
