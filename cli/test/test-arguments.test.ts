import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { copyWithoutJunk } from '#kit/system/copy.ts'
import { describeStepNumber, describeUnknownFlag, VITEST_FLAGS } from '../launch/test-flags.mjs'
import { parseTestArguments } from './test-arguments.ts'

it.each(['--all', '--sampled', '--quick'])('the word after %s chooses the files', (flag) => {
  expect(parseTestArguments([flag, 'taints']).filter).toEqual(['taints'])
})

it.each(['--slow', '--slow --sampled', '--all --slow'])('%s chooses all slow tests', (words) => {
  expect(parseTestArguments(words.split(' '))).toMatchObject({ isSlow: true, isWhole: true })
})

it.each(['taints', '--quick', '--bail=1'])('--slow is refused together with %s', (word) => {
  expect(() => parseTestArguments(['--slow', word])).toThrow('--slow runs all slow tests')
})

it.each(['--part site --all --share 2/4', '--all --share=2/4 --part=site'])('%s chooses some files', (words) => {
  expect(describeUnknownFlag(words.split(' '))).toBeUndefined()
  const expected = { isWhole: true, part: 'site', share: { number: 2, count: 4 }, filter: [] }
  expect(parseTestArguments(words.split(' '))).toMatchObject(expected)
})

it.each([
  ['--part page', 'There is no part "page". The parts are course, components,'],
  ['--part', 'There is no part ""'],
  ['--part site --part checker', 'Give --part only once'],
  ['--part site editor', 'choose the files themselves'],
  ['--part site --quick', 'choose the files themselves'],
  ['--all --share 5/4', '"5/4" is not a share'],
  ['--sampled --share 1/4', '--share divides a run with --all'],
])('%s is refused', (words, message) => {
  expect(() => parseTestArguments(words.split(' '))).toThrow(message)
})

it.each(['--lab', '--steps', '--all=taints', '--'])('%s is refused', (flag) => {
  expect(describeUnknownFlag([flag, '3'])).toContain(`Unknown option '${flag}'`)
})

it('the flags of the kit are accepted', () => {
  expect(describeUnknownFlag(['--all', '--sampled', '--quick', '--step', '--step=3.4'])).toBeUndefined()
})

it.each(['3.1', '--quick 3.1', 'queue 3.1'])('npm test %s points to npm run lab', (words) => {
  expect(describeStepNumber(words.split(' '))).toContain('npm run lab 3.1')
})

it.each(['--step 5.4', '--step=5.4', '-t 5.4', '03-scheduler'])('npm test -- %s is left alone', (words) => {
  expect(describeStepNumber(words.split(' '))).toBeUndefined()
})

it('an unknown flag is refused before packages are installed', () => {
  const root = mkdtempSync(join(tmpdir(), 'test-flags-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  for (const path of ['package.json', 'kit/loading', 'kit/core/system', 'cli', 'extras/list.mjs']) {
    copyWithoutJunk(join(repositoryRoot, path), join(root, path))
  }
  const args = ['cli/start.mjs', 'test', '--lab', '3']
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  expect(stderr).toMatch(/^Unknown option '--lab'/)
  expect(status).toBe(2)
})

it('VITEST_FLAGS lists the flags of the installed Vitest', () => {
  const program = join(repositoryRoot, 'node_modules/vitest/vitest.mjs')
  const help = execFileSync(process.execPath, [program, 'run', '--help'], { encoding: 'utf8' })
  const flags = [...help.matchAll(/^ {2}((?:-\w, )?--[\w-]+)/gm)].flatMap(([, names]) => names!.split(', '))
  expect(VITEST_FLAGS).toEqual(flags)
})

it('the flags of Vitest are passed on, in all their spellings', () => {
  const args = ['-t', 'a title', '--no-file-parallelism', '--sequence.seed=7', '--project', 'shared', 'taints']
  expect(describeUnknownFlag(args)).toBeUndefined()
  expect(parseTestArguments(args)).toMatchObject({
    filter: ['taints'],
    options: { testNamePattern: 'a title', fileParallelism: false, sequence: { seed: 7 }, project: ['shared'] },
  })
})
