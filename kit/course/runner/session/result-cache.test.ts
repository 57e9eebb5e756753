import { join } from 'node:path'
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
  expect(cache.read(lab)).toEqual([])
  const outcomes = findNotBegun(root, lab)
  writeFiles(root, { [`labs/${lab.name}/src/${saved}`]: '// new' })
  cache.write(lab, outcomes)
  expect(createResultCache(root).read(lab)).toEqual(isKept ? outcomes : [])
})

it.each([
  { saved: 'plus.ts', addImports: '', kept: ['3.1'] },
  { saved: 'add.ts', addImports: '', kept: ['3.2'] },
  { saved: 'plus.ts', addImports: "import './plus.ts'", kept: [] },
  { saved: 'plus.ts', addImports: "import './helper'", kept: [] },
  { saved: 'helper.ts', addImports: '', kept: [] },
])('keeps $kept after $saved is saved, if add.ts has the imports $addImports', ({ saved, addImports, kept }) => {
  const { root, add, plus, remove } = createSmallRepository(false)
  onTestFinished(remove)
  const lab = readCatalog(root)[0]!
  const source = join(root, 'labs', lab.name, 'src')
  writeFiles(source, { 'add.ts': `${addImports}\n${add}`, 'plus.ts': plus, 'helper.ts': "import '#scheduler/plus.ts'" })
  for (const step of lab.steps) {
    createResultCache(root).write(lab, [{ lab, step, status: 'passed', tests: [], parts: [] }])
  }

  writeFiles(source, { [saved]: '// new' })

  expect(
    createResultCache(root)
      .read(lab)
      .map(({ step }) => step.id),
  ).toEqual(kept)
})

it('keeps no run whose process has crashed', () => {
  const { root, remove } = createSmallRepository(false)
  onTestFinished(remove)
  const lab = readCatalog(root)[0]!
  const problem = { name: 'Error', message: `step-1.test.ts ${NOT_RUN}` }
  createResultCache(root).write(lab, [{ lab, step: lab.steps[0]!, status: 'broken', tests: [], parts: [], problem }])
  expect(createResultCache(root).read(lab)).toEqual([])
})
