/** Simulates differences on Windows: paths with backslashes, line ends, exit codes of `cmd`. Also: folders with unusual names. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, posix } from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import type { TestModule } from 'vitest/node'
import type { Lab, Step } from '#course/catalog.ts'
import { createCollector } from '#course/runner/testing/collect-outcomes.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { withSlashes } from '#loading/component-sources.ts'
import { page } from '#terminal/pager.ts'

vi.mock('node:path', async (load) => {
  const path = await load<typeof import('node:path')>()
  // The modules under test see the paths of Windows; this file has the system's own under `posix`.
  return { ...path.win32, default: path.win32 }
})

const folder = mkdtempSync(posix.join(tmpdir(), 'C# '))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const step: Step = { id: '3.1', title: '', points: 1, star: false, files: [], tests: ['tests/a.test.ts'], hints: [] }
const lab: Lab = { number: 3, name: '03-scheduler', title: '', steps: [step], core: { steps: [step.id], built: '' } }

it('finds the outcomes of tests, and the learner’s line, where paths have backslashes', () => {
  expect(join('a', 'b')).toBe('a\\b')
  const root = withSlashes('C:\\Users\\Ada\\kit')
  const file = `${root}/labs/03-scheduler/tests/a.test.ts`
  const collector = createCollector(root, new Map([[file, { lab, step }]]))
  collector.begin([file], () => {})
  const stacks = [{ file: `${root}/labs/03-scheduler/src/queue.ts`, line: 7, column: 3 }]
  // Vitest's format on Windows.
  collector.reporter.onTestModuleEnd({
    moduleId: file,
    errors: () => [{ name: 'TypeError', message: 'x is not a function', stacks }],
    children: { allTests: () => [], allSuites: () => [] },
  } as unknown as TestModule)
  expect(collector.stepRun(lab, step)?.problem?.code).toEqual({
    file: 'labs/03-scheduler/src/queue.ts',
    line: 7,
    column: 3,
  })
})

it('has the same line ends in a checkout with core.autocrlf', () => {
  const git = (cwd: string, ...args: string[]) => execFileSync('git', args, { cwd, stdio: 'pipe' })
  const kit = posix.join(folder, 'kit')
  git(folder, 'init', '--quiet', kit)
  cpSync(posix.join(repositoryRoot, '.gitattributes'), posix.join(kit, '.gitattributes'))
  writeFileSync(posix.join(kit, 'run.sh'), '#!/bin/sh\necho hello\n')
  git(kit, 'add', '--all')
  git(kit, '-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', 'commit', '--quiet', '-m', 'Kit')
  git(folder, 'clone', '--quiet', '--config', 'core.autocrlf=true', kit, 'clone')
  expect(readFileSync(posix.join(folder, 'clone', 'run.sh'), 'utf8')).not.toContain('\r')
})

it.each([1, 127, 9009 % 256])('prints a guide if the shell does not find the pager: exit code %i', async (code) => {
  expect(await page('A guide', `exit ${code}`)).toBe(false)
})

it('leaves a guide to a pager that works', async () => {
  expect(await page('A guide', 'cat > /dev/null')).toBe(true)
})

it('says what to do if the name of a folder breaks the tests', () => {
  const cli = posix.join(folder, 'course', 'cli')
  for (const path of ['cli', 'extras/list.mjs', 'kit/loading', 'kit/core/system', 'package.json']) {
    cpSync(posix.join(repositoryRoot, path), posix.join(folder, 'course', path), { recursive: true })
  }
  const { status, stderr } = spawnSync(process.execPath, [posix.join(cli, 'start.mjs'), 'lab', '3'], {
    encoding: 'utf8',
  })
  expect(stderr).toContain('Tests cannot run in a folder with "#" in its path')
  expect(stderr).toContain('Rename or move the folder')
  expect(status).toBe(1)
})
