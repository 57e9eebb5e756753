import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, realpathSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { writeFiles } from '#tests/testing/small-repository.ts'
import { compileCommand } from './commands.mjs'

let parent: string
let root: string
beforeEach(() => {
  parent = mkdtempSync(join(realpathSync(tmpdir()), 'compile-command-'))
  root = writeFiles(join(parent, 'Übung'), {
    'package.json': '{"type":"module"}',
    'cli/greet.ts': `import { name } from '../name.ts'
console.log(name as string, 'in', import.meta.dirname)`,
    'name.ts': "export const name: string = 'Ada'",
  })
})
afterEach(() => rmSync(parent, { recursive: true, force: true }))

const run = async (folder: string) => {
  const file = await compileCommand(folder, join(folder, 'cli', 'greet.ts'))
  return file && execFileSync(process.execPath, [file], { encoding: 'utf8' }).trim()
}

it('A compiled command finds the files beside its sources, and follows every change of them', async () => {
  expect(await run(root)).toBe(`Ada in ${join(root, 'cli')}`)
  expect(await compileCommand(root, join(root, 'cli', 'greet.ts'))).toBe(
    join(root, '.lab', 'commands', 'cli', 'greet.mjs'),
  )
  writeFiles(root, { 'name.ts': "export const name: string = 'Barbara'" })
  expect(await run(root)).toBe(`Barbara in ${join(root, 'cli')}`)
})

it('Files with the same name in different folders each get their own bundle', async () => {
  writeFiles(root, { 'quiz/cli/greet.ts': "console.log('A quiz')" })
  await run(root)
  const quiz = await compileCommand(root, join(root, 'quiz', 'cli', 'greet.ts'))
  expect(execFileSync(process.execPath, [quiz!], { encoding: 'utf8' }).trim()).toBe('A quiz')
  expect(await run(root)).toMatch(/^Ada in /)
})

it('A command is compiled once, also in a folder with an umlaut', async () => {
  const compiled = async () => statSync((await compileCommand(root, join(root, 'cli', 'greet.ts')))!).ino
  expect(await compiled()).toBe(await compiled())
})

it("A command keeps its parts if our clock is two days ahead of the file system's", async () => {
  writeFiles(root, { 'cli/greet.ts': "console.log((await import('../name.ts')).name)" })
  vi.setSystemTime(Date.now() + 48 * 3_600_000)
  onTestFinished(() => void vi.useRealTimers())
  expect(await run(root)).toBe('Ada')
})

it('A syntax error is told with its place', async () => {
  writeFiles(root, { 'name.ts': 'export const name = )' })
  await expect(run(root)).rejects.toThrow('name.ts:1:')
})

it('A compiled command ignores the paths of editors, which lead to the files of the learner', async () => {
  writeFiles(root, {
    'package.json': '{"type":"module","imports":{"#lab/*":"./solution/*"}}',
    'tsconfig.json': '{"compilerOptions":{"paths":{"#lab/*":["./src/*"]}}}',
    'name.ts': "export { name } from '#lab/name.ts'",
    'solution/name.ts': "export const name = 'solution'",
    'src/name.ts': "export const name = 'stub'",
  })
  expect(await run(root)).toMatch(/^solution in /)
})

it('A copy of the folder runs its own code', async () => {
  await run(root)
  const copy = join(parent, 'copy')
  cpSync(root, copy, { recursive: true, preserveTimestamps: true })
  expect(await run(copy)).toBe(`Ada in ${join(copy, 'cli')}`)
})

it('Nothing is compiled where a file is missing that only an option needs', async () => {
  writeFiles(root, { 'name.ts': "export const name = 'Ada'\nexport const load = () => import('./missing.ts')" })
  expect(await run(root)).toBeUndefined()
})

it('Nothing is compiled in a folder that is not writable', async () => {
  writeFiles(root, { '.lab': 'not a folder' })
  expect(await run(root)).toBeUndefined()
})
