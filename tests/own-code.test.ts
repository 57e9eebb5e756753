/** A command with `--mine` refuses to run only the solutions. */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { ALL_LABS, checkOwnCode } from './own-code.ts'

const LAB = '03-scheduler'
let root: string

/** The learner writes this file as the solution has it. */
function solve(file: string): void {
  cpSync(join(root, 'solutions', LAB, file), join(root, 'labs', LAB, 'src', file))
}

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'own-code-'))
  symlinkSync(join(repositoryRoot, 'solutions'), join(root, 'solutions'))
  cpSync(join(repositoryRoot, 'labs', LAB, 'lab.yaml'), join(root, 'labs', LAB, 'lab.yaml'))
})
afterAll(() => rmSync(root, { recursive: true }))

beforeEach(() => mkdirSync(join(root, 'labs', LAB, 'src')))
afterEach(() => {
  rmSync(join(root, 'labs', LAB, 'src'), { recursive: true })
  vi.restoreAllMocks()
})

it('refuses a lab of which nothing is written', () => {
  expect(() => checkOwnCode('3', ALL_LABS, root)).toThrow('you have written none of the code')
  expect(() => checkOwnCode('all', ALL_LABS, root)).toThrow('you have written none of the code')
})

it('refuses a lab of which only the small component is written', () => {
  solve('small-scheduler.ts')
  expect(() => checkOwnCode('3', ALL_LABS, root)).toThrow('and not your small-scheduler.ts')
})

it('refuses a lab that the command does not run', () => {
  solve('queue.ts')
  expect(() => checkOwnCode('3', [1], root)).toThrow('runs no code of this lab')
})

it('says which parts of a lab do not run', () => {
  solve('queue.ts')
  solve('small-scheduler.ts')
  const said = vi.spyOn(console, 'error').mockImplementation(() => {})
  checkOwnCode('3', ALL_LABS, root)
  expect(said.mock.calls.join('\n')).toMatch(/the solution stands in.*your small-scheduler.ts does not run here/s)
})
