import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { createVitest } from 'vitest/node'
import { defineTags } from '#testing/kit-projects.ts'
import type { TestFile } from '#testing/test-tags.ts'
import {
  describeJudged,
  describeNotSampled,
  describeSkips,
  describeSlowest,
  reportFailuresAtOnce,
  reportProgress,
} from './test-reports.ts'

it('reports failures of tests, hooks and imports, and lists the files', async () => {
  const root = mkdtempSync(join(tmpdir(), 'test-reports-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const wrong = `it('adds', () => { console.log('seed 7'); expect(1 + 1).toBe(3) })
    it('passes', () => console.log('this passes'))
    it('warns', () => console.warn('RETRY: once more'))
    describe('with tools', { skip: true, meta: { lacks: 'etcd and jq' } }, () => it('needs both', () => {}))
    it('needs one', { skip: true, meta: { lacks: 'jq' } }, () => {})
    it('gives up', ({ skip }) => skip('no history'))
    it.runIf(false)('is for another system', () => {})
    it('forgets to wait', () => new Promise((resolve) => { Promise.reject(new Error('escaped')); setImmediate(resolve) }))`
  writeFileSync(join(root, 'wrong.test.js'), wrong)
  writeFileSync(join(root, 'broken.test.js'), "throw new Error('does not load')")
  const hook = "describe('a suite', () => { beforeAll(() => { throw new Error('no setup') }); it('waits', () => {}) })"
  writeFileSync(join(root, 'hook.test.js'), hook)
  let output = ''
  const write = (text: string) => (output += text)
  const reporters = [reportFailuresAtOnce(write), reportProgress('Tests', write)]
  const options = { root, reporters, globals: true, watch: false, isolate: false, maxWorkers: 1 }
  const vitest = await createVitest({ ...options, config: false })
  onTestFinished(() => vitest.close())

  const { testModules } = await vitest.runTestSpecifications(await vitest.globTestSpecifications())

  expect(output).toMatch(/FAILED wrong.test.js > adds\n {2}expected 2 to be 3.*wrong.test.js:1/s)
  expect(output).toContain('FAILED broken.test.js\n  does not load')
  expect(output).toContain('FAILED hook.test.js > a suite\n  no setup')
  expect(output).toContain('Output of wrong.test.js:\nseed 7')
  expect(output).toContain('RETRY: once more')
  expect(output).toContain('FAILED outside of any test\n  escaped')
  expect(output).toMatch(/Tests: 1 file after \d+ s\. The longest files run first/)
  expect(output).toContain('Tests: 3 of 3 files')
  expect(output).not.toContain('passes')
  expect(describeSlowest(testModules)).toMatch(/^The slowest files:(\n +\d+ s {2}\w+\.test\.js){3}$/)
  expect(describeSkips(testModules).sort()).toEqual([
    'SKIPPED: 1 test (a hook has failed)',
    'SKIPPED: 1 test (missing: etcd)',
    'SKIPPED: 1 test (no history)',
    'SKIPPED: 1 test (not chosen, or not meant for this system)',
    'SKIPPED: 2 tests (missing: jq)',
  ])
})

it('skips and names what a sampled run leaves out, and refuses a misspelt tag of a test', async () => {
  const root = mkdtempSync(join(tmpdir(), 'test-reports-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const suite =
    "describe('a suite', () => { it('is long', { tags: 'not-sampled' }, () => {}); it('is short', () => {}) })"
  writeFileSync(join(root, 'tagged.test.js'), suite)
  writeFileSync(join(root, 'misspelt.test.js'), "it('is long', { tags: 'not-sampeld' }, () => {})")
  const files: TestFile[] = [
    { path: 'long.test.ts', tags: ['slow', 'not-sampled'], project: 'slow-shared' },
    { path: 'short.test.ts', tags: ['slow'], project: 'slow-shared' },
  ]
  let output = ''
  const reporters = [reportFailuresAtOnce((text) => (output += text))]
  const options = { root, reporters, globals: true, watch: false, isolate: false, maxWorkers: 1 }
  const vitest = await createVitest({ ...options, tags: defineTags(true), config: false })
  onTestFinished(() => vitest.close())

  const { testModules } = await vitest.runTestSpecifications(await vitest.globTestSpecifications())

  expect(describeNotSampled(files, testModules).split('\n  ').slice(1)).toEqual([
    'long.test.ts',
    'tagged.test.js > a suite > is long',
  ])
  expect(output).toMatch(/FAILED misspelt.test.js\n.*"not-sampeld"/)
})

it("says whose code the tests of a lab have judged, and names the command for the learner's", () => {
  const queue = 'labs/03-scheduler/tests/step-1-queue.test.ts'
  expect(describeJudged([queue])).toMatch(/judged our solutions.*npm run lab 3$/)
  expect(describeJudged([queue, 'labs/01-etcd-raft/tests/step-8-watch.test.ts'])).toMatch(/npm run lab$/)
  expect(describeJudged(['kit/core/port-claims.test.ts'])).toBeUndefined()
})
