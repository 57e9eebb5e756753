import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { SAMPLES, TESTS_LEFT_OUT } from './samples.ts'
import { beginSampling, describeLeftOut, keptTestsPattern, sample } from './sampling.ts'

const folder = mkdtempSync(join(tmpdir(), 'sampling-'))
const log = join(folder, 'log')
const tests = ['kit', 'checker', 'cli', 'tests', 'authoring', 'labs']
  .flatMap((top) => listFiles(join(root, top), true).map((path) => `${top}/${path}`))
  .filter((path) => path.endsWith('.test.ts'))

// The run that this test is part of may be sampled itself.
beforeEach(() => void vi.stubEnv('TEST_SAMPLES_LOG', undefined))
afterEach(() => void vi.unstubAllEnvs())
afterAll(() => rmSync(folder, { recursive: true }))

it('keeps all cases unless the run is sampled', () => {
  expect(sample('cli/node-versions', [20, 22, 26])).toEqual([20, 22, 26])
})

it('keeps the named cases, or the first of each group, and says what it has left out', () => {
  beginSampling(log)
  expect(sample('cli/node-versions', [20, 22, 26])).toEqual([20])
  expect(sample('incidents/causes', ['a', 'b', 'c', 'd'])).toEqual(['a'])
  expect(sample('incidents/causes', ['e', 'f', 'g'])).toEqual(['e'])
  expect(describeLeftOut(log).split('\n').slice(1)).toEqual([
    '  incidents/causes: 5 of 7 causes and attempts (b, c, d, …, g)',
    '  cli/node-versions: 2 of 3 versions of Node.js (22, 26)',
  ])
})

it('refuses a sample that names a case that is gone', () => {
  beginSampling(log)
  expect(() => sample('cli/node-versions', [22, 26])).toThrow('has no case "20"')
})

it('calls each sweep by a word that selects its one test file, which takes the sample', () => {
  for (const sweep of Object.keys(SAMPLES)) {
    const files = tests.filter((path) => path.includes(sweep))
    expect(files, sweep).toHaveLength(1)
    const call = sweep.startsWith('guides/lab-') ? 'testGuideCommands(' : `'${sweep}'`
    expect(readFileSync(join(root, files[0]!), 'utf8'), sweep).toContain(call)
  }
})

it('skips each long test by a title that only its file has', () => {
  const texts = new Map(tests.map((path) => [path, readFileSync(join(root, path), 'utf8')]))
  for (const [file, titles] of Object.entries(TESTS_LEFT_OUT)) {
    for (const title of titles) {
      const files = tests.filter((path) => texts.get(path)!.includes(`${title}'`))
      expect(files, title).toEqual([file])
      expect(`a suite ${title}`).not.toMatch(keptTestsPattern())
      expect(`a suite ${title} again`).toMatch(keptTestsPattern())
    }
  }
})
