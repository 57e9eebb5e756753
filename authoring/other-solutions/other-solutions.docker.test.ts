/**
 * Code that passes its steps works in a cluster, whoever has written it. This runs our other tests with somebody else's
 * code: those of the big and the small components, random scenarios of the simulation, and the experiments of the cores
 * with Docker.
 *
 * One check: npm test -- other-solutions -t 'six-cores tests/proxy'
 * The code in another folder with `labs`: OTHER_SOLUTION=../my-clone npm test -- other-solutions
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFailed, onTestFinished, type TestContext } from 'vitest'
import { type Lab, readCatalog, type Step } from '#course/catalog.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { copyWithoutJunk } from '#kit/system/copy.ts'
import { sample } from '#testing/sampling.ts'
import { inThisShare } from '#testing/shares.ts'
import { describeWith } from '#testing/tools.ts'
import { createBuilder } from '#tests/guides/builder.ts'
import type { PristineTree } from '../../checker/judge/pristine-tree.ts'
import { runCommand } from '../gate/command-line.ts'
import { runSolved, type SolvedStep } from '../gate/solved-steps.ts'
import { createKitWithSolution, OTHER_SOLUTIONS } from './kit-with-solution.ts'

const SAMPLE = ['all-steps tests/controllers', 'six-cores tests/proxy', 'six-cores experiments of lab 3']
const COMPONENT_TESTS = ['etcd', 'apiserver', 'scheduler', 'controllers', 'kubelet', 'proxy', 'recordings']
const SMALL_TESTS = [
  'tests/small/manifests',
  'kit/simulation/small/small-cluster',
  'kit/simulation/small/in-big-cluster',
]
const SEEDS = 30
const CLOSE_WITHIN_MS = 5 * 60_000
/** The tests need these, and the checker's copy of the kit lacks them. */
const FOR_TESTS = ['tests', 'authoring', 'docs', 'README.md', 'vitest.config.ts']

const labs = readCatalog()
const { OTHER_SOLUTION } = process.env
const solutions = OTHER_SOLUTION ? { [OTHER_SOLUTION]: resolve(OTHER_SOLUTION) } : OTHER_SOLUTIONS

/** Each gets the root of a kit that has the solution. */
const checks: Record<string, (root: string, test: TestContext) => Promise<void>> = {
  steps: expectStepsToPass,
  ...Object.fromEntries(
    COMPONENT_TESTS.map((name) => [
      `tests/${name}`,
      (root) => expectSuccess(root, 'test', '--sampled', `tests/${name}/`),
    ]),
  ),
  'small components': expectSmallComponentsToWork,
  simulation: (root) => expectSuccess(root, 'soak', 'simulation', '--mine', 'all', '--seeds', `${SEEDS}`),
  ...Object.fromEntries(labs.map((lab) => [`experiments of lab ${lab.number}`, experimentsOf(lab)])),
}

const all = Object.keys(solutions).flatMap((name) => Object.keys(checks).map((check) => `${name} ${check}`))
const chosen = inThisShare(OTHER_SOLUTION ? all : sample(all, { of: 'checks', only: SAMPLE }))

describeWith(['docker', 'kubectl', 'etcd', 'etcdctl'], "somebody else's code:", () => {
  describe.each(Object.entries(solutions))('%s', (name, source) => {
    let kit: PristineTree
    beforeAll(() => {
      kit = createKitWithSolution(source)
      for (const path of FOR_TESTS) copyWithoutJunk(join(repositoryRoot, path), join(kit.root, path))
    })
    afterAll(() => kit.remove())

    const own = Object.entries(checks).filter(([check]) => chosen.includes(`${name} ${check}`))
    for (const [title, check] of own) it(title, { timeout: 0 }, (test) => check(kit.root, test))
  })
})

function writtenSteps(root: string, lab: Lab): Step[] {
  return lab.steps.filter((step) => readParts(root, lab, step).every(({ written }) => written))
}

/** Otherwise, a failure of the other checks would prove nothing about the kit. */
async function expectStepsToPass(root: string): Promise<void> {
  const solved = labs.map((lab) => ({ lab, steps: writtenSteps(root, lab) }))
  const results: SolvedStep[] = []
  await runSolved(root, solved, (result) => results.push(result))
  expect(results.length, 'the number of written steps').toBeGreaterThan(0)
  expect(results.filter(({ problems }) => problems.length > 0)).toEqual([])
}

async function expectSmallComponentsToWork(root: string, test: TestContext): Promise<void> {
  const hasOne = labs.some((lab) => writtenSteps(root, lab).some(({ whole }) => whole))
  test.skip(!hasOne, 'This solution has no small component.')
  await expectSuccess(root, 'test', ...SMALL_TESTS)
}

function experimentsOf(lab: Lab) {
  return async (root: string, test: TestContext): Promise<void> => {
    test.skip(writtenSteps(root, lab).length === 0, 'This solution has no step of the lab.')
    const builder = await createBuilder(lab, 'docker')
    onTestFinished(() => builder.close(), CLOSE_WITHIN_MS)
    await builder.followExperimentsWithCodeOf(root)
  }
}

async function expectSuccess(root: string, ...command: string[]): Promise<void> {
  const environment = { NO_COLOR: '1', LAB_MINE: 'all', TEST_SAMPLES_LOG: undefined }
  const { exitCode, stdout, stderr } = await runCommand(command, root, environment)
  // The report of a failure would show only the first lines of a message, and these name the tests that have passed.
  onTestFailed(() => console.log(stdout + stderr))
  expect(exitCode, `the exit code of ${command.join(' ')}`).toBe(0)
}
