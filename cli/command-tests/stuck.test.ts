/**
 * What a learner does who is stuck: print, run one test, and debug it. Each must work in every state of a step.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { type CommandSession, startCommandSession } from '#authoring/gate/command-session.ts'
import { runStubs } from '#course/stubs/command.ts'
import { createSmallRepository, type SmallRepository, writeFiles } from '#tests/testing/small-repository.ts'

const SRC = 'labs/03-scheduler/src'
const TEST_FILE = 'labs/03-scheduler/tests/step-1.test.ts'
const SOLUTION = `/** Sums. */

/** @lab 3.1 Add two numbers */
export function add(a: number, b: number): number {
  return a + b
}

/** @lab 3.1 Halve a number */
export function halve(a: number): number {
  return a / 2
}
`
const TESTS = `import { describe, expect } from 'vitest'
import { labTest } from '#testing/lab-test.ts'
import { add, halve } from '#scheduler/add.ts'

const texts = { scenario: 'You calculate.', rule: 'Sums are sums.', source: 'Peano' }
describe('sums', () => {
  labTest('zero changes nothing', texts, () => expect(add(1, 0)).toBe(1))
  labTest('the mean lies in the middle', texts, () => expect(halve(add(2, 4))).toBe(3))
})
`
const LOG = "console.log('add', a, b)"

let small: SmallRepository
let session: CommandSession
let stub: string

const read = (path: string) => readFileSync(join(small.root, path), 'utf8')
const write = (text: string) => writeFiles(small.root, { [`${SRC}/add.ts`]: text })
const finished = (body: string) => SOLUTION.replace('return a + b', body)
const halfWritten = (body: string) => stub.replace(/throw new NotImplemented\([^)]*\)/, body)
const notes = () =>
  readdirSync(join(small.root, SRC)).flatMap((name) => (/^passed/.test(name) ? read(`${SRC}/${name}`) : []))

beforeAll(() => {
  small = createSmallRepository()
  writeFiles(small.root, { 'solutions/03-scheduler/add.ts': SOLUTION })
  runStubs(small.root, { labs: [], check: false, force: true })
  stub = read(`${SRC}/add.ts`)
  session = startCommandSession(small.root)
})
beforeEach(() => void writeFiles(small.root, { [TEST_FILE]: TESTS }))
afterAll(async () => {
  await session.close()
  small.remove()
})

it('a full heap is a failure of the step, with its likely cause', { timeout: 0 }, async () => {
  write(`const kept: unknown[] = []\n${finished('return kept.push(new Array(1_000_000).fill(a)) + add(a, b)')}`)
  const { stdout, stderr, exitCode } = await runCommand(['lab', '3.1'], small.root, {
    NO_COLOR: '1',
    NODE_OPTIONS: '--max-old-space-size=256',
  })
  expect(stdout).toContain('The tests ran out of memory')
  expect([exitCode, stderr]).toEqual([1, expect.not.stringContaining('Unhandled')])
})

describe('printing', { timeout: 0 }, () => {
  it('works at the top of an untouched file, and above the throw of a stub', async () => {
    write(`${stub}\nconsole.log('loaded')`)
    expect((await session.run('lab', '3')).stdout).toMatch(/Printed before the first test\s+loaded\n/)
    write(stub.replace('throw new', `${LOG}\n  throw new`))
    expect((await session.run('lab', '3.1')).stdout).toMatch(
      /Printed in the test "sums: zero changes nothing"\s+add 1 0\n/,
    )
  })

  it('works in a part that the tests reach only after one that is not written', async () => {
    write(stub.replace(/throw new NotImplemented\('3\.1', 'halve'[^)]*\)/, "console.log('halve', a)\n  return a / 2"))
    expect((await session.run('lab', '3.1')).stdout).toMatch(/Printed in the test "sums: the mean.*"\s+halve 6\n/)
  })

  it('shows the call before an endless loop, and the place of the test', async () => {
    write(finished(`${LOG}\n  while (b > 0) a++\n  return a`))
    const { stdout } = await session.run('lab', '3.1')
    expect(stdout).toMatch(/does not end.*step-1\.test\.ts:8:.*Printed by the code\s+add 2 4\n.*-t "the mean/s)
  })

  it('shows the test and the output of a fault in another step, beside a green step', async () => {
    write(finished(`${LOG}\n  return a - b`))
    const plus = small.plus.replace('/** Sums. */', "import { add } from './add.ts'").replace('a + b', 'add(a, b)')
    writeFiles(small.root, {
      [`${SRC}/plus.ts`]: plus,
    })
    const { stdout, exitCode } = await session.run('lab', '3.2')
    expect(stdout).toMatch(/✔ 3\.2.*your add.*Your code +-1.*step-2\.test\.ts:7:.*add 1 2\n.*-t "adds"/s)
    expect(stdout).toMatch(/comes from your add in step 3\.1\.\s+Next: npm run lab 3\.1, or npm run hint 3\.1 add\n/)
    expect(exitCode).toBe(0)
    expect((await session.run('lab', '3.2', '-t', 'adds')).stdout).toMatch(/✖ 3\.2.*Begin with +add.*add 1 2\n/s)
  })
})

describe('one test', { timeout: 0 }, () => {
  it('of a half-written step is named, runs alone with the printed command, and comes first in a debugger', async () => {
    write(halfWritten(`${LOG}\n  return a - b`))
    const { stdout } = await session.run('lab', '3.1')
    const report =
      /Check again +add.*In the test +sums: the mean.*step-1\.test\.ts:8:.*Printed by the code\s+add 2 4\n/s
    expect(stdout).toMatch(report)
    const alone = await session.run('lab', '3.1', '-t', /-t "(.+)"/.exec(stdout)![1]!)
    expect(alone.stdout).toMatch(report)
    expect(alone.stdout).not.toContain('other test')
    expect(alone.exitCode).toBe(1)

    write(halfWritten(`process.stdout.write(\`called with \${a}\\n\`)\n  return a - b`))
    const debugged = await runCommand(['lab', `${SRC}/add.ts`], small.root, { NODE_OPTIONS: '--inspect=127.0.0.1:0' })
    expect(debugged.stdout.match(/(?<=called with )\d/g)).toEqual(['2', '1', '2'])
    expect(JSON.parse(read('.lab/last-run.json')).test).toBe('sums: the mean lies in the middle')
  })

  it('gives no points and no pass note, even if the words choose all tests', async () => {
    write(finished('return b + a'))
    const before = notes()
    const { stdout, exitCode } = await session.run('lab', '3.1', '-t', 'sums', '--json')
    expect(JSON.parse(stdout)).toMatchObject({ ok: false, labs: [{ points: 0, steps: [{ tests: { passed: 2 } }] }] })
    expect({ exitCode, notes: notes() }).toEqual({ exitCode: 0, notes: before })
    await session.run('lab', '3.1')
    expect(notes()).not.toEqual(before)
  })

  it('lists the titles if no test has the words', async () => {
    const { stderr, exitCode } = await session.run('lab', '3.1', '-t', 'two', 'words')
    expect(stderr).toMatch(/sums: zero changes nothing.*No test of 3\.1 has the words "two words"/s)
    expect(exitCode).toBe(2)
  })

  it.each([
    ["labTest('zero", "labTest.only('zero"],
    ["labTest('the mean", "labTest.skip('the mean"],
  ])('that hides a mistake gives no points: %s becomes %s', async (plain, marked) => {
    write(finished('return a - b'))
    writeFiles(small.root, { [TEST_FILE]: TESTS.replace(plain, marked) })
    const before = notes()
    const { stdout, exitCode } = await session.run('lab', '3.1')
    expect(stdout).toMatch(/1 test passed, 1 left out.*\.only or \.skip.*step-1\.test\.ts/s)
    expect({ exitCode, notes: notes() }).toEqual({ exitCode: 1, notes: before })
  })
})
