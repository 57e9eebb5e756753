/** `npm run lesson` from the outside, in a copy of the kit. */
import { spawn } from 'node:child_process'
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { RECORD_FILE } from '#course/lessons/record.ts'
import { readRecord } from '#course/lessons/record-file.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

const FILE = 'labs/03-scheduler/src/small-scheduler.ts'
let root: string
const ownText = () => readFileSync(join(root, FILE), 'utf8')

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'lesson-'))
  for (const path of ['kit', 'labs', 'solutions', 'package.json', 'package-lock.json']) {
    cpSync(join(repositoryRoot, path), join(root, path), { recursive: true })
  }
  symlinkSync(join(repositoryRoot, 'node_modules'), join(root, 'node_modules'))
  rmSync(join(root, RECORD_FILE), { force: true })
  writeFileSync(join(root, FILE), generateStubTree(root, '03-scheduler').files.get('small-scheduler.ts')!)
})
afterAll(() => rmSync(root, { recursive: true, force: true }))

function start(...args: string[]) {
  const child = spawn(process.execPath, ['kit/workshop/cli/start.mjs', ...args], {
    cwd: root,
    env: { ...process.env, NO_COLOR: '1' },
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  const exitCode = new Promise((resolve) => child.on('close', resolve))
  const text = () => output.replace(/\s+/g, ' ')
  return {
    type: (line: string) => child.stdin.write(`${line}\n`),
    says: (words: string) => expect.poll(text).toContain(words),
    text,
    end() {
      child.stdin.end()
      return exitCode
    },
  }
}

it('asks first, runs at each save, marks the line of a wrong write, and goes on', async () => {
  const lesson = start('lesson')
  await lesson.says('Type the number of your answer')
  expect(lesson.text()).not.toContain('Your turn')
  lesson.type('1')
  await lesson.says('Each save runs it')
  writeFileSync(join(root, FILE), ownText().replace('// Your first line goes here.', "await bind(pod, 'node-9')"))
  await lesson.says(`there is no such node. at ${FILE}:`)
  writeFileSync(join(root, FILE), ownText().replace('node-9', 'node-1'))
  await lesson.says('Passed.')
  lesson.type('')
  await lesson.says('lesson 2 of')
  expect(await lesson.end()).toBe(1)
  expect(readRecord(root, 'scheduler-1')).toMatchObject({ passed: true, firstAnswer: 0, runs: 2 })
})

it('keeps the work of somebody who begins a later lesson from its checkpoint', async () => {
  const work = `${ownText()}// My own note.\n`
  writeFileSync(join(root, FILE), work)
  const lesson = start('lesson', '5')
  for (const line of ['1', '3', 'h', 'c']) lesson.type(line)
  expect(await lesson.end()).toBe(0)
  expect(lesson.text()).toContain('has other work of yours')
  const [backup] = readdirSync(join(root, '.lab/backups'))
  expect(readFileSync(join(root, '.lab/backups', backup!, 'small-scheduler.ts'), 'utf8')).toBe(work)
  expect(readRecord(root, 'scheduler-5')).toMatchObject({ hints: 1, tookCheckpoint: true })
})

it('shows a chapter under way as its lesson, and reset starts it again', async () => {
  const overview = start('lab', 'small')
  await overview.end()
  expect(overview.text()).toMatch(/3\.13 A whole scheduler lesson 6 of \d+ /)
  expect(await start('reset', 'scheduler').end()).toBe(0)
  expect(ownText()).toContain('NotImplemented')
  expect(readRecord(root, 'scheduler-1').passed).toBe(false)
})

it('sets a damaged record aside', async () => {
  writeFileSync(join(root, RECORD_FILE), '{"version":1,"less')
  const list = start('lesson', '--list')
  expect(await list.end()).toBe(0)
  expect(list.text()).toContain(`It is now ${RECORD_FILE}.damaged`)
  expect(list.text()).toContain('▶ 1 A pod needs a machine')
})
