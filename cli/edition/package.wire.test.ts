/**
 * The kit as a package, installed by npm in a clean folder: from a packed tarball, and with npm 12 from a git URL,
 * which has the last commit.
 *
 * Needs npm's registry, as the installation of the kit itself does.
 *
 * @module-tag slow
 * @module-tag network
 * @module-tag early
 */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { packedFiles } from '#authoring/gate/packed-files.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { sample } from '#testing/sampling.ts'
import { npmEnvironment } from '../install/run-npm.mjs'

const run = promisify(execFile)
const QUIET = ['--no-audit', '--no-fund', '--prefer-offline', '--ignore-scripts']
const npm = (...args: string[]) => run('npm', [...args, ...QUIET], { cwd: root, env: npmEnvironment() })

// npm decides itself when to give up.
vi.setConfig({ testTimeout: 0, hookTimeout: 0 })

interface Tarball {
  readonly filename: string
  readonly files: readonly { readonly path: string }[]
}

let folder: string
let tarball: Tarball
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'package-'))
  const { stdout } = await npm('pack', '--json', '--pack-destination', folder)
  // npm 12 prints an object with the package's name as its key, and earlier versions print an array.
  tarball = Object.values<Tarball>(JSON.parse(stdout))[0]!
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** It needs a newer Node than the kit does. */
async function npm12(...args: string[]): Promise<unknown> {
  const node = `node-${process.platform}-${process.arch}`
  const tools = join(folder, 'npm-12')
  await npm('install', '--prefix', tools, `${node}@24`, 'npm@12')
  const PATH = `${join(tools, 'node_modules', node, 'bin')}${delimiter}${process.env.PATH}`
  const env = { ...npmEnvironment(), PATH }
  return run(join(tools, 'node_modules/.bin/npm'), [...args, ...QUIET], { cwd: folder, env })
}

it('npm packs the files whose imports `npm test` looks at', () => {
  expect(tarball.files.map(({ path }) => path).sort()).toEqual(packedFiles(root))
})

const FORMS = [
  { form: 'a tarball', install: (...args: string[]) => npm(...args, join(folder, tarball.filename)) },
  {
    form: 'a git URL',
    install: (...args: string[]) => npm12(...args, '--allow-git=all', `git+${pathToFileURL(root)}`),
  },
]

// Only the run with a git URL also installs the packages of a new workshop.
const sampledForms = sample(FORMS, { of: 'ways to install', only: ['a tarball'] }, ({ form }) => form)

describe.each(sampledForms)('the package from $form', ({ form, install }) => {
  let clean: string
  let workshop: string
  let command: (args: string, cwd?: string) => Promise<string>

  beforeAll(async () => {
    const prefix = join(folder, form)
    clean = join(prefix, 'clean')
    workshop = join(clean, 'my-workshop')
    mkdirSync(clean, { recursive: true })
    await install('install', '--global', '--prefix', prefix)
    command = async (args, cwd = clean) => {
      const env = { ...process.env, NO_COLOR: '1' }
      return (await run(join(prefix, 'bin/brain-and-muscle'), args.split(' '), { cwd, env })).stdout
    }
  })
  afterAll(async () => {
    if (existsSync(join(clean, '.cluster'))) await command('cluster down --delete-data --name package')
  })

  it('starts a cluster, with its data in the folder where one stands', async () => {
    const output = await command('up --runtime fake --nodes 1 --etcd-members 1 --detach --name package')
    expect(output).toContain('brain-and-muscle cluster status --name package')
    expect(existsSync(join(clean, '.cluster/package/kubeconfig'))).toBe(true)
    expect(await command('cluster down --delete-data --name package')).toContain('stopped')
  })

  describe('with the files of docs/operators.md', { skip: form !== 'a tarball' }, () => {
    let project: string
    const node = async (...args: string[]) => (await run(process.execPath, args, { cwd: project })).stdout

    beforeAll(() => {
      // From here, Node finds the installed package as it finds a dependency.
      project = join(folder, form, 'lib/my-operator')
      mkdirSync(join(project, 'node_modules/@types'), { recursive: true })
      writeFileSync(join(project, 'package.json'), '{ "type": "module" }')
      const page = readFileSync(join(root, 'docs/operators.md'), 'utf8')
      for (const [, code, name] of page.matchAll(/^```(?:ts|jsonc)\n(\/\/ (\S+)\n.*?)^```/gms)) {
        writeFileSync(join(project, name!), code!)
      }
      // These are the tools that the page tells its reader to install.
      const installed = join(project, '../node_modules/brain-and-muscle/node_modules')
      for (const name of ['vitest', 'tsx']) symlinkSync(join(installed, name), join(project, 'node_modules', name))
      symlinkSync(join(root, 'node_modules/@types/node'), join(project, 'node_modules/@types/node'))
    })

    it('passes the tests in Vitest', async () => {
      await node(
        'node_modules/vitest/vitest.mjs',
        'run',
        '--reporter=json',
        '--outputFile=report.json',
        '--testTimeout=0',
      )
      const report = readFileSync(join(project, 'report.json'), 'utf8')
      expect(JSON.parse(report)).toMatchObject({ success: true, numPassedTests: 5 })
    })

    it("passes the test in Node's own runner", async () => {
      expect(await node('--import', 'tsx', '--test', '--test-reporter=tap', 'node-test.ts')).toContain('# pass 1\n')
    })

    it('passes tsc', async () => {
      const errors = await node(join(root, 'node_modules/typescript/bin/tsc')).catch(
        ({ stdout }) => stdout || 'It failed.',
      )
      expect(errors).toBe('')
    })
  })

  it('creates a workshop', async () => {
    await expect(command('lab 3')).rejects.toMatchObject({ stderr: expect.stringContaining('brain-and-muscle new') })
    await command('new my-workshop')
    expect(readFileSync(join(workshop, 'labs/03-scheduler/src/queue.ts'), 'utf8')).toContain('NotImplemented')
  })

  // npm packs the same files for both forms, and these commands install all packages once more.
  if (form === 'a git URL') {
    it('judges the work in a workshop, and tests the solutions', async () => {
      const queue = join(workshop, 'labs/03-scheduler/src/queue.ts')
      writeFileSync(queue, readFileSync(join(root, 'solutions/03-scheduler/queue.ts')))
      const { stdout } = await run('npm', ['run', 'lab', '3.1'], { cwd: workshop })
      expect(stdout).toContain('Step 3.1 passes')
      const tests = await run('npm', ['test', '--', '--quick', 'step-1-queue'], { cwd: workshop })
      expect(tests.stdout).toMatch(/ passed, 0 failed, 0 skipped\n$/)
    })
  }

  it('takes new tests into the workshop, and leaves the work as it is', async () => {
    const read = (path: string) => readFileSync(join(workshop, 'labs/03-scheduler', path), 'utf8')
    const test = read('tests/step-1-queue.test.ts')
    const work = readFileSync(join(root, 'solutions/03-scheduler/queue.ts'), 'utf8')
    writeFileSync(join(workshop, 'labs/03-scheduler/src/queue.ts'), work)
    // As if an older version had been handed out. A file that differs from this record is the learner's change, and stays.
    const path = 'labs/03-scheduler/tests/step-1-queue.test.ts'
    const older = '// An older version\n'
    const record = join(workshop, '.handed-out.json')
    const hash = createHash('sha256').update(older).digest('hex').slice(0, 32)
    writeFileSync(join(workshop, path), older)
    writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, 'utf8')), [path]: hash }))
    await command('new my-workshop')
    expect(read('tests/step-1-queue.test.ts')).toBe(test)
    expect(read('src/queue.ts')).toBe(work)
  })
})
