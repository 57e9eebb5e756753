/**
 * The learner's commands from the outside: what they print, and above all how they exit.
 *
 * @module-tag early
 */

import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { type CommandSession, startCommandSession } from '#authoring/gate/command-session.ts'
import { ADD_ONS } from '#extras/list.mjs'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createSmallRepository, type SmallRepository, writeFiles } from '#tests/testing/small-repository.ts'
import { COMMANDS } from '../launch/command-list.mjs'
import { helpOf } from '../launch/help.mjs'

let small: SmallRepository

beforeAll(() => {
  small = createSmallRepository()
})
afterAll(() => small.remove())

describe('a typo', { timeout: 0 }, () => {
  it.each([
    [['lab', '9'], 'There is no lab "9"', '  3  Sums'],
    [['hint', '3.99'], 'has no step "3.99"', '  3.1  Step 1'],
    [['hint', '3'], 'Which step', '  3.1  Step 1'],
    [['guide'], 'Which lab?', '  3  Sums'],
    [['lab', 'README.md'], 'README.md belongs to no lab', 'Open a file in labs/03-scheduler/src'],
    [['reset', 'x'], 'There is no lab "x"', '  3  Sums'],
    [['lab', '--wach'], "Unknown option '--wach'", ''],
    [['laboratory'], 'There is no command "laboratory"', 'lab, guide, hint'],
  ])('(%s) prints the possible names, without a stack trace, with exit code 2', async (args, message, list) => {
    const { exitCode, stderr } = await runCommand(args, small.root)
    expect(stderr).toContain(message)
    expect(stderr).toContain(list)
    expect(stderr).not.toMatch(/^\s+at /m)
    expect(exitCode).toBe(2)
  })
})

describe('a command', { timeout: 0 }, () => {
  it.each([
    'lab',
    'hint',
    'reset',
    'solution',
    'guide',
    'doctor',
    'checker',
    'bench',
    'stubs',
    'mutants',
    'red',
    'green',
    'test',
    'cluster',
    'etcd',
  ])('%s has a help', (command) => {
    expect(helpOf(join(repositoryRoot, `cli/${command}.ts`))).toMatch(
      new RegExp(`^(npm (run )?|node cli/start.mjs )${command}\\b[^:]*:\\s`),
    )
  })

  it('prints its help for --help', async () => {
    const { exitCode, stdout } = await runCommand(['lab', '--help'])
    expect({ exitCode, stdout }).toEqual({
      exitCode: 0,
      stdout: `${helpOf(join(repositoryRoot, 'cli/lab.ts'))}\n`,
    })
  })

  it.each([[[]], [['help']], [['--help']]])('%j lists all commands by reader, with a line each', async (args) => {
    const { exitCode, stdout } = await runCommand(args)
    expect(exitCode).toBe(0)
    expect(stdout.match(/^[A-Z][a-z ]+$/gm)).toEqual(['Learn', 'Teach', 'Run a cluster', 'Work on the kit'])
    const { scripts } = JSON.parse(readFileSync(join(repositoryRoot, 'package.json'), 'utf8'))
    const commands = Object.keys(scripts)
      .filter((name) => name !== 'help' && scripts[name].includes('start.mjs'))
      // Without the add-ons, package.json still has their scripts.
      .filter((name) => ADD_ONS.length > 0 || COMMANDS.some((command) => scripts[name].endsWith(` ${command.name}`)))
    expect(stdout.match(/(?<=^ {2}npm(?:\.cmd)? (?:run )?)\w+(?= {2,}[A-Z])/gm)?.sort()).toEqual(commands.sort())
  })

  it('prints its help after the word help', async () => {
    const { stdout } = await runCommand(['help', 'hint'])
    expect(stdout).toBe(`${helpOf(join(repositoryRoot, 'cli/hint.ts'))}\n`)
  })

  it('writes no colour codes into a file', async () => {
    const args = ['test', '--quick', 'kit/core/api/quantity.test.ts']
    const { exitCode, stdout } = await runCommand(args, undefined, { NO_COLOR: undefined })
    expect(stdout).toMatch(/ passed, 0 failed, 0 skipped\n$/)
    expect(stdout).not.toContain('\u001b[')
    expect(exitCode).toBe(0)
  })

  it('ends without an error if its output is closed', async () => {
    const child = spawn(process.execPath, [join(repositoryRoot, 'cli/start.mjs'), 'guide', '1'], {
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    let stderr = ''
    child.stderr.on('data', (text) => {
      stderr += text
    })
    child.stdout.destroy()
    const exitCode = await new Promise((resolve) => child.on('close', resolve))
    expect({ exitCode, stderr }).toEqual({ exitCode: 141, stderr: '' })
  })
})

describe('a learner’s way through a lab', { timeout: 0 }, () => {
  let session: CommandSession

  beforeAll(() => {
    session = startCommandSession(small.root)
  })
  afterAll(() => session.close())

  const inSmall = (...args: string[]) => session.run(...args)
  const edit = (file: string, text: string) => writeFiles(small.root, { [`labs/03-scheduler/src/${file}`]: text })

  it('starts red, and says what to write first', async () => {
    const { exitCode, stdout } = await runCommand(['lab', '3'], small.root)
    expect(stdout).toContain('○ 3.1  Step 1')
    expect(stdout).toMatch(/Write next +add\n +labs\/03-scheduler\/src\/add\.ts:\d+/)
    expect(exitCode).toBe(1)
  })

  it('may begin anywhere: the solution stands in for the steps before, and what is green counts', async () => {
    // Step 3.2 adds with the function of step 3.1.
    const text = small.plus.replace('/** Sums. */', "import { add } from './add.ts'").replace('a + b', 'add(a, b)')
    edit('plus.ts', text)
    const { exitCode, stdout } = await inSmall('lab', '3.2')
    expect(stdout).toContain('Step 3.2 passes.')
    expect(stdout).toContain('The solution stands in for what you have not written in 3.1.')
    expect(exitCode).toBe(0)

    const whole = await inSmall('lab', '3')
    expect(whole.stdout).toContain('○ 3.1   ✔ 3.2')
    expect(whole.stdout).toContain('20 of 30 points')
    expect(whole.exitCode).toBe(1)
    await inSmall('reset', '3')
  })

  it('shows only the solution while the learner has written nothing', async () => {
    const { stdout } = await inSmall('solution', '3.1')
    expect(stdout).toContain('labs/03-scheduler/src/add.ts: not written yet')
    expect(stdout).toContain('return a + b')
    expect(stdout).not.toContain('NotImplemented')
  })

  it('shows the solution of a named function, and refuses a name that the step does not have', async () => {
    expect((await inSmall('solution', '3.1', 'add')).stdout).toContain('return a + b')
    const { exitCode, stderr } = await runCommand(['solution', '3.1', 'plus'], small.root)
    expect(stderr).toContain('Step 3.1 has no part "plus". Its parts are: add')
    expect(exitCode).not.toBe(0)
  })

  it('shows in the overview that nothing is begun', async () => {
    const { exitCode, stdout } = await inSmall('lab')
    expect(stdout).toContain('0 of 30 points')
    expect(stdout).toContain('npm run lab 3.1')
    expect(exitCode).toBe(0)
  })

  it('warns in the overview of an import that the checker refuses', async () => {
    edit('add.ts', `import '../../../package.json'\n${small.add.replace('a + b', 'a - b')}`)
    expect((await inSmall('lab')).stdout).toContain('add.ts imports ../../../package.json')
  })

  it('continues: a right step passes, and the next one is to be written', async () => {
    edit('add.ts', small.add)
    const { exitCode, stdout } = await inSmall('lab', '3')
    expect(stdout).toContain('✔ 3.1   ○ 3.2')
    expect(stdout).toContain('Next: npm run lab 3.2')
    expect(exitCode).toBe(1)
  })

  it('shows a failure with scenario and rule, the seed, and the output of the code', async () => {
    edit('plus.ts', small.plus.replace('return a + b', "console.log('plus', a, b)\n  return a - b"))
    const { exitCode, stdout } = await inSmall('lab', '3.2')
    for (const words of [
      'You add 1 and 2.',
      'Your code   -1',
      'Expected    3',
      'Sums are sums.',
      'Peano',
      'Seed        7',
    ]) {
      expect(stdout).toContain(words)
    }
    expect(stdout).toContain('plus 1 2')
    expect(stdout).not.toMatch(/^\s+at /m)
    expect(exitCode).toBe(1)
  })

  it('shows the line of the learner’s file that threw', async () => {
    edit('plus.ts', small.plus.replace('return a + b', 'return JSON.parse("{") + a'))
    const { stdout } = await inSmall('lab', '3.2')
    expect(stdout).toContain('threw SyntaxError')
    expect(stdout).toMatch(/Where {7}labs\/03-scheduler\/src\/plus\.ts:9:\d+/)
  })

  it('reports a syntax error', async () => {
    edit('plus.ts', small.plus.replace('a + b', 'a + ('))
    const { exitCode, stdout } = await inSmall('lab', '3.2')
    expect(stdout).toContain('does not run')
    expect(stdout).toMatch(/plus\.ts has a syntax error in line 9\. A `\)` is missing/)
    expect(exitCode).toBe(1)
  })

  it('names an endless loop with its function and line, although the code catches every error', async () => {
    edit('plus.ts', small.plus.replace('return a', 'try { while (a < b) b++ } catch {}\n  return a'))
    const { exitCode, stdout } = await inSmall('lab', '3.2')
    expect(stdout).toMatch(/does not end.*A loop in `plus`.*Where +labs\/03-scheduler\/src\/plus\.ts:9:/s)
    expect(exitCode).toBe(1)
  })

  it('gives the line to write for a wrong import', async () => {
    edit('plus.ts', `import { add } from 'labs/03-scheduler/src/add.ts'\n${small.plus.replace('a + b', 'add(a, b)')}`)
    expect((await inSmall('lab', '3.2')).stdout).toMatch(/Try this +import \{ add \} from '\.\/add\.ts'/)
  })

  it('shows a missing await and a type error after the verdict', async () => {
    const body = "let sum = 0\n  const store = async () => (sum = await a)\n  store()\n  return b === '2' ? b : sum"
    edit('plus.ts', small.plus.replace('return a + b', body))
    const { stdout } = await inSmall('lab', '3.2')
    expect(stdout).toMatch(/Expected +3.*Note +\S+plus\.ts:11\s+An `await` is missing.*plus\.ts:12\s+TypeScript finds/s)
  })

  it('says why tests were skipped', async () => {
    const file = 'labs/03-scheduler/tests/step-2.test.ts'
    const before = readFileSync(join(small.root, file), 'utf8')
    const withTool = `import { describeWith } from '#testing/tools.ts'
describeWith(['jq'], 'with jq', () => labTest('adds', { scenario: '', rule: '', source: '' }, () => {}))`
    const tools = readFileSync(join(small.root, 'kit/testing/tools.ts'), 'utf8')
    writeFiles(small.root, {
      [file]: before + withTool,
      'kit/testing/tools.ts': tools
        .replace("['jq', '--version']", "['no-such-tool']")
        .replaceAll('process.env.CI', 'false'),
    })
    edit('plus.ts', small.plus)
    const { stdout } = await inSmall('lab', '3.2')
    writeFiles(small.root, { [file]: before, 'kit/testing/tools.ts': tools })
    expect(stdout).toMatch(/1 test, 1 skipped.*The skipped tests need jq\. The step counts without them\./s)
  })

  it('does not call a step green when an error escapes its tests', async () => {
    edit('plus.ts', small.plus.replace('return a', "void Promise.reject(new Error('lost'))\n  return a"))
    const { exitCode, stdout } = await inSmall('lab', '3.2')
    expect(stdout).toContain('an error outside of any test: Error: lost')
    expect(stdout).not.toContain('Step 3.2 passes')
    expect(exitCode).toBe(1)
    edit('plus.ts', small.plus.replace('a + b', 'a + ('))
  })

  it('reports a failed preparation', async () => {
    const file = 'labs/03-scheduler/tests/step-1.test.ts'
    const before = readFileSync(join(small.root, file), 'utf8')
    edit('add.ts', small.add)
    const failing = `${before}
import { beforeAll, describe } from 'vitest'
describe('a server', () => {
  beforeAll(() => {
    throw new Error('nobody is at home')
  })
  labTest('answers', { scenario: 'You ask.', rule: 'Who asks is answered.', source: 'Alice' }, () => {})
})
`
    writeFiles(small.root, { [file]: failing })
    const failed = await inSmall('lab', '3.1')
    expect(failed.stdout).toContain('nobody is at home')
    expect(failed.exitCode).toBe(1)
    writeFiles(small.root, { [file]: before })
  })

  it('updates the overview after every edit', async () => {
    expect((await inSmall('lab')).stdout).toContain('10 of 30 points')
    expect((await inSmall('lab')).stdout).toContain('10 of 30 points')
    edit('plus.ts', small.plus)
    edit('add.ts', small.add.replace('+', '-'))
    expect((await inSmall('lab')).stdout).toContain('20 of 30 points')
    edit('add.ts', small.add)
  })

  it('ends green, with exit code 0, as text and as JSON', async () => {
    const { exitCode, stdout } = await runCommand(['lab', '3'], small.root)
    expect(stdout).toContain('All 2 steps pass: 30 of 30 points.')
    expect(exitCode).toBe(0)

    const json = await inSmall('lab', '3', '--json')
    expect(JSON.parse(json.stdout)).toMatchObject({ ok: true, labs: [{ lab: 3, points: 30, maxPoints: 30 }] })
    expect(json.exitCode).toBe(0)
  })

  it("gives a teacher's list of hints in two turns: all but the last, and then the last", async () => {
    const rungs = [await inSmall('hint', '3.1'), await inSmall('hint', '3.1'), await inSmall('hint', '3.1')]
    expect(
      rungs.map(({ stdout }) => ['a nudge', 'the idea', 'the code'].filter((hint) => stdout.includes(hint)).length),
    ).toEqual([2, 3, 3])
  })

  it('shows the solution beside the learner’s own', async () => {
    edit('add.ts', small.add.replace('a + b', 'b + a'))
    const { stdout } = await inSmall('solution', '3.1')
    expect(stdout).toContain('return b + a')
    expect(stdout).toContain('return a + b')
  })

  it('is informed if there is no guide', async () => {
    const { exitCode, stderr } = await inSmall('guide', '3')
    expect(stderr).toContain('labs/03-scheduler/README.md is missing')
    expect(stderr).not.toMatch(/^\s+at /m)
    expect(exitCode).toBe(1)
  })

  it('is told where to report a failure, if package.json names a repository', async () => {
    const settings = readFileSync(join(small.root, 'package.json'), 'utf8')
    const repository = 'https://example.org/kit.git'
    writeFiles(small.root, { 'package.json': JSON.stringify({ ...JSON.parse(settings), repository }) })
    const catalog = readFileSync(join(small.root, 'labs/03-scheduler/lab.yaml'), 'utf8')
    const typo = await runCommand(['guide', '9'], small.root)
    writeFiles(small.root, { 'labs/03-scheduler/lab.yaml': 'steps: [' })
    const failure = await runCommand(['guide', '3'], small.root)
    writeFiles(small.root, { 'package.json': settings, 'labs/03-scheduler/lab.yaml': catalog })
    expect(failure.stderr).toContain('please report it: https://example.org/kit/issues')
    expect(typo.stderr).not.toContain('report it')
  })

  it('can read a guide with the line ends of Windows', async () => {
    writeFiles(small.root, {
      'labs/03-scheduler/README.md':
        '# Sums\r\n\r\n## 3.1 Step 1\r\n\r\nAdd.\r\n\r\n## 3.2 Step 2\r\n\r\nSubtract.\r\n',
    })
    const { exitCode, stdout } = await inSmall('guide', '3.1')
    expect(stdout).toContain('Add.')
    expect(stdout).not.toMatch(/\r|Subtract/)
    expect(exitCode).toBe(0)
  })

  it.each([
    [[], ['1.0']],
    [['4.0'], ['4.3', '4.2']],
    [['3.3'], ['3.2', '3.7']],
    [
      ['4.6', 'all'],
      ['5.0', '4-experiment'],
    ],
    [['1.2'], ['1.3']],
    [['3.4'], ['3.5']],
    [['3.13'], ['4.18']],
    [['4.18'], ['4.20']],
    [['3-questions'], ['4.0']],
    [['6-experiment'], ['2.0', 'running']],
    [['jobs'], ['epilogue']],
  ])("is led from the guide %j to %j, with the builder's way first", async (args, next) => {
    const { stdout } = await runCommand(['guide', ...args], repositoryRoot)
    expect([...stdout.matchAll(/^ *Next.*:.*\n *npm run guide (\S+)$/gm)].map(([, id]) => id)).toEqual(next)
  })

  it('shows only the experiment of a core step, and says so if a step has none', async () => {
    const { stdout } = await runCommand(['guide', '4.6', 'see'], repositoryRoot)
    expect(stdout).toMatch(/See it.*impatient-shop\.yaml/s)
    expect(stdout).not.toContain('What production does differently')
    const optional = await runCommand(['guide', '4.12', 'see'], repositoryRoot)
    expect(optional).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('no section "See it"') })
  })

  it('searches the guides, and gets a command that shows the answer', async () => {
    const { stdout } = await runCommand(['guide', 'gRPC', 'requests'], repositoryRoot)
    const command = /npm run (guide .*)/.exec(stdout)![1]!
    expect((await runCommand(command.split(' '), repositoryRoot)).stdout).toContain('gRPC')
    const unknown = await runCommand(['guide', 'xylophone'], repositoryRoot)
    expect(unknown).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('Nothing has these words') })
  })

  it('gives the guide of a later step what holds for all steps, in a fold', async () => {
    const { stdout } = await runCommand(['guide', '4.2'], repositoryRoot)
    const [, answer = ''] = /For all steps of this lab: npm run guide 4\.2 (\d+)/.exec(stdout) ?? []
    const shared = await runCommand(['guide', '4.2', answer], repositoryRoot)
    expect(shared.stdout).toMatch(/Use the cluster.*What the tests expect/s)
  })

  it('starts over without losing anything', async () => {
    const { exitCode, stdout } = await inSmall('reset', '3')
    const folder = /^in (\S+)\/$/m.exec(stdout)?.[1] ?? ''
    expect(readFileSync(join(small.root, folder, 'add.ts'), 'utf8')).toContain('b + a')
    expect(existsSync(join(small.root, folder, 'plus.ts'))).toBe(true)
    expect(stdout).toContain(`cp -r ${folder}/. labs/03-scheduler/src/`)
    expect(readFileSync(join(small.root, 'labs/03-scheduler/src/add.ts'), 'utf8')).toContain('NotImplemented')
    expect(exitCode).toBe(0)
  })
})
