/**
 * The labs stand alone: the commands work in a copy of the kit whose `extras/` has only an empty list.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFile } from 'node:child_process'
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { FRUGAL, ONE_CHECKER } from '#authoring/gate/frugal-tsc.ts'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { createFolderWithPackages } from '#loading/folder-with-packages.ts'

const QUEUE = 'labs/03-scheduler/src/queue.ts'
const ALSO_COPIED = [
  'authoring',
  'docs',
  'tests',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.browser.json',
  'vitest.config.ts',
  'node_modules/.package-lock.json',
]
const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8')

let root: string
beforeAll(() => {
  root = createFolderWithPackages('without-add-ons-', join(repositoryRoot, 'node_modules'))
  for (const path of [...KIT_FOLDERS, ...ALSO_COPIED]) {
    if (path === 'extras' || existsSync(join(root, path))) continue
    cpSync(join(repositoryRoot, path), join(root, path), { recursive: true })
  }
  writeFiles(root, [
    ['extras/list.mjs', read('extras/list.mjs').replace(/(?<=export const ADD_ONS = ).*/s, '[]\n')],
    [QUEUE, read('solutions/03-scheduler/queue.ts')],
  ])
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

async function outputOf(...args: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await runCommand(args, root)
  expect(exitCode, stdout + stderr).toBe(0)
  return stdout
}

it('passes the type checker', async () => {
  const args = [join(repositoryRoot, 'node_modules/typescript/bin/tsc'), '-p', 'tsconfig.json', ...ONE_CHECKER]
  const run = promisify(execFile)(process.execPath, args, { cwd: root, env: { ...process.env, ...FRUGAL } })
  await expect(run.catch((error) => error.stdout)).resolves.toMatchObject({ stdout: '' })
})

it('tests a step, searches the book, and offers no add-on', async () => {
  expect(await outputOf('lab', '3.1')).toContain('3.1')
  expect(await outputOf('guide', 'CrashLoopBackOff')).toContain('npm run guide 5.')
  expect((await outputOf('lab')) + (await outputOf('help'))).not.toMatch(/npm run (lesson|incident|site)/)
})

it('grades a submission', async () => {
  writeFiles(join(root, 'class/ann'), [[QUEUE, read('solutions/03-scheduler/queue.ts')]])
  const report = await outputOf('checker', 'class', '--step', '3.1', '--trust', '--format', 'json')
  expect(JSON.parse(report).submissions).toMatchObject([{ id: 'ann', points: 10 }])
})

it('writes an edition', async () => {
  const edition = `${root}-edition`
  onTestFinished(() => rmSync(edition, { recursive: true, force: true }))
  await outputOf('edition', '--labs', '3', '--out', edition)
  expect(existsSync(join(edition, QUEUE))).toBe(true)
})
