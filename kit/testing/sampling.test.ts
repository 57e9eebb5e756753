import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest'
import { beginSampling, describeLeftOut, type Sample, sample } from './sampling.ts'

const OLDEST_VERSION: Sample = { of: 'versions', only: ['20'] }
const FIRST_CAUSE: Sample = { of: 'causes', first: 1 }

const folder = mkdtempSync(join(tmpdir(), 'sampling-'))
const log = join(folder, 'log')

// The run that this test is part of may be sampled itself.
beforeEach(() => void vi.stubEnv('TEST_SAMPLES_LOG', undefined))
afterEach(() => void vi.unstubAllEnvs())
afterAll(() => rmSync(folder, { recursive: true }))

it('keeps all cases unless the run is sampled', () => {
  expect(sample([20, 22, 26], OLDEST_VERSION)).toEqual([20, 22, 26])
})

it('keeps the named cases, or the first of each group, and says what it has left out', () => {
  beginSampling(log)
  expect(sample([20, 22, 26], OLDEST_VERSION)).toEqual([20])
  expect(sample(['a', 'b', 'c', 'd'], FIRST_CAUSE)).toEqual(['a'])
  expect(sample(['e', 'f', 'g'], FIRST_CAUSE)).toEqual(['e'])
  expect(describeLeftOut(log).split('\n').slice(1)).toEqual([
    '  kit/testing/sampling.test.ts: 2 of 3 versions (22, 26)',
    '  kit/testing/sampling.test.ts: 5 of 7 causes (b, c, d, …, g)',
  ])
})

it('refuses a sample that names a case that is gone', () => {
  beginSampling(log)
  expect(() => sample([22, 26], OLDEST_VERSION)).toThrow('has no case "20"')
})
