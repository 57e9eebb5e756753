import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { parseTestFile, readTestFiles } from './test-tags.ts'

/** Written in two parts, so that the examples are not taken for tags of this file. */
const MARK = ['@module', 'tag'].join('-')

function headComment(tags: readonly string[]): string {
  return ['/**', ' * An example.', ...tags.map((tag) => ` * ${MARK} ${tag}`), ' */', ''].join('\n')
}

it.each([
  ['a.test.ts', [], 'shared'],
  ['a.test.ts', ['early'], 'shared'],
  ['a.test.ts', ['own-process'], 'alone'],
  ['a.docker.test.ts', [], 'docker'],
  ['a.docker.test.ts', ['slow', 'own-process'], 'slow'],
  ['a.test.ts', ['slow', 'not-sampled'], 'slow-shared'],
  ['a.wire.test.ts', ['slow', 'browser'], 'slow-pages'],
  ['a.wire.test.ts', ['slow', 'browser', 'own-process'], 'slow-installs'],
  ['a.wire.test.ts', ['slow', 'network'], 'slow-installs'],
])('puts %s with the tags %j into the project %s', (path, tags, project) => {
  expect(parseTestFile(path, headComment(tags))).toEqual({ path, tags, project })
})

it('finds a file that mocks modules without a tag', () => {
  const code = "vi.mock('node:fs')\n"
  expect(parseTestFile('a.test.ts', code).project).toBe('alone')
  expect(parseTestFile('a.test.ts', headComment(['slow']) + code).project).toBe('slow-mocks')
})

it('gives a file with fake timers its own process', () => {
  const code = 'beforeEach(() => void vi.useFakeTimers())\n'
  expect(parseTestFile('a.test.ts', code).project).toBe('alone')
  expect(parseTestFile('a.test.ts', headComment(['slow']) + code).project).toBe('slow')
})

it('reads a file with the line endings of Windows', () => {
  expect(parseTestFile('a.test.ts', headComment(['slow']).replaceAll('\n', '\r\n')).tags).toEqual(['slow'])
})

it.each([`${MARK} slwo`, `${MARK}s slow`, `${MARK} slow early`, `An example. ${MARK} slow`])('refuses "%s"', (line) => {
  expect(() => parseTestFile('a.test.ts', `/** ${line} */`)).toThrow('a.test.ts has an invalid tag')
})

it('refuses a tag for slow files in a file that is not slow', () => {
  expect(() => parseTestFile('a.test.ts', headComment(['browser']))).toThrow('also needs the tag "slow"')
})

it('lists only the test files of a copy that lacks most folders', () => {
  const root = mkdtempSync(join(tmpdir(), 'test-tags-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  mkdirSync(join(root, 'kit'))
  for (const name of ['a.test.ts', '._a.test.ts', 'a.ts']) writeFileSync(join(root, 'kit', name), `/** ${MARK} slow */`)
  expect(readTestFiles(root)).toEqual([{ path: 'kit/a.test.ts', tags: ['slow'], project: 'slow-shared' }])
})
