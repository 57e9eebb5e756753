/**
 * What `npm run lab` shows of a mistake's effect on a cluster, with the real command in a fresh copy of the kit.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { readCatalog } from '#course/catalog.ts'
import { coreSteps } from '#course/core.ts'
import { readMutants } from '#course/mutants.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createPristineTree, type PristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'

const DEMO = 'labs/04-controllers/tests/demos/step-3.ts'
const HARM = 'The shop asked for 3 pods, and has 6.'
const lab = readCatalog()[3]!
const { mutants } = readMutants(repositoryRoot, [lab])

let tree: PristineTree
beforeAll(() => {
  tree = createPristineTree(readKitParts(repositoryRoot), { labs: new Map() })
})
afterAll(() => tree.remove())

const own = (solution: string) => join(tree.root, solution.replace(/^solutions\/([^/]+)/, 'labs/$1/src'))

/** Solves the core, perhaps with a mistake in 4.3, and with more code at the end of its demo. */
function prepare(mistake?: string, afterDemo = ''): void {
  const files = coreSteps(lab).flatMap((step) => step.files.map((file) => `solutions/${lab.name}/${file}`))
  for (const file of files) copyFileSync(join(repositoryRoot, file), own(file))
  const mutant = mutants.find(({ step, name }) => step.id === '4.3' && name === mistake)
  if (mutant) writeFileSync(own(mutant.file), mutant.source)
  writeFileSync(join(tree.root, DEMO), readFileSync(join(repositoryRoot, DEMO), 'utf8') + afterDemo)
}

const run = (...args: string[]) => runCommand(['lab', ...args], tree.root)

describe('a core step', { timeout: 0 }, () => {
  it('begins its report with the harm and the fault, and goes on with the test about that mistake', async () => {
    prepare('counts-its-cache')
    const { stdout, exitCode } = await run('4')
    expect(stdout).toMatch(
      new RegExp(`tests pass\\s+${HARM}\\s+Fault in .*─\\s+a ReplicaSet: creates and deletes nothing while`, 's'),
    )
    expect(exitCode).toBe(1)
  })

  it('plays the situation that goes wrong for --demo', async () => {
    prepare('waits-for-ever')
    expect((await run('4.3', '--demo')).stdout).toMatch(/has 2 an hour later.*does not pass yet/s)
  })

  it.each([
    ['throws', 'throw new Error("no demo")'],
    ['hangs', 'while (true) {}'],
  ])('gets the usual report if its demo %s', async (_, code) => {
    prepare('waits-for-ever', code)
    const { stdout, exitCode } = await runCommand(['lab', '4.3'], tree.root, {
      NO_COLOR: '1',
      TEST_TIMEOUT_FACTOR: '2',
    })
    expect(stdout).toMatch(/tests pass\s+.*end after five minutes/)
    expect(exitCode).toBe(1)
  })

  it('passes whatever its demo does, and tells the end of the core only once', async () => {
    prepare(undefined, 'throw new Error("no demo")')
    rmSync(join(tree.root, '.lab'), { recursive: true, force: true })
    const { stdout, exitCode } = await run('4.3')
    expect(stdout).toMatch(/guide 4\.3 all.*finished the core of lab 4.*npm run lab 3.*--mine 3,4 .*17 optional steps/s)
    expect(exitCode).toBe(0)
    const again = await run('4.3')
    expect(again.stdout).toMatch(/Step 4\.3 passes\. +Next: npm run lab 4 /)
    expect(again.stdout).not.toContain('finished the core')
  })
})

describe('an extension with showsHarm', { timeout: 0 }, () => {
  function plant(mistake: string, edit = (source: string) => source): void {
    const { step, file, source } = mutants.find(({ name }) => name === mistake)!
    const files = step.files.map((path) => `solutions/${lab.name}/${path}`)
    for (const each of files) copyFileSync(join(repositoryRoot, each), own(each))
    writeFileSync(own(file), edit(source))
  }

  it('shows the harm and the rule of a mistake, and type errors only where they can be its cause', async () => {
    plant('waits-for-blockers-of-other-owners', (source) =>
      source.replace(/^export function (awaitDependents|orphanDependents)\(.*/gm, '$&\n  void item.typoIn_$1'),
    )
    const { stdout } = await run('4.8')
    expect(stdout).toMatch(/never finishes.*Fault in +awaitDependents.*Rule .*uid.*typoIn_awaitDependents/s)
    expect(stdout).not.toContain('typoIn_orphanDependents')
  })

  it('blames a function that makes no progress, and not the loop that calls it', async () => {
    plant('same-minute-twice')
    const { stdout } = await run('4.12')
    expect(stdout).toMatch(/invoices.*Fault in +nextTime.*Right +✔ latestDue, cronStep/s)
    expect(stdout).not.toContain('endless')
  })
})
