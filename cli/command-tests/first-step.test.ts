/**
 * The first quarter of an hour in a lab, with the real commands, in a fresh copy of the kit.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { spawnSync } from 'node:child_process'
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { outsideOfTests, runCommand } from '#authoring/gate/command-line.ts'
import { readCatalog } from '#course/catalog.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createPristineTree, type PristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'

const SCREEN_LINES = 24
const QUEUE = 'labs/03-scheduler/src/queue.ts'
const QUEUE_TEST = 'labs/03-scheduler/tests/step-1-queue.test.ts'
const SOLUTION = readFileSync(join(repositoryRoot, 'solutions/03-scheduler/queue.ts'), 'utf8')
const POP_WITHOUT_TIMERS = SOLUTION.replace('this.#wakeDue(nowMs)', '')
const ONLY_NEW_PODS = SOLUTION.replace('if (!known) continue', 'continue')
const WITH_MODULE_COUNTER = `${SOLUTION.replaceAll('this.#moves', 'moves')}let moves = 0\n`
const WITH_OWN_COUNTER = SOLUTION.replace('#moves = 0', 'constructor() { this.changes = 0 }').replaceAll(
  '#moves',
  'changes',
)

let tree: PristineTree

beforeAll(() => {
  tree = createPristineTree(readKitParts(repositoryRoot), { labs: new Map() })
  copyFileSync(join(repositoryRoot, 'vitest.config.ts'), join(tree.root, 'vitest.config.ts'))
})
afterAll(() => tree.remove())

const run = async (...args: string[]) => (await runCommand(args, tree.root)).stdout

/** Writes the first parts of the queue. */
function writeQueue(source: string, ...names: string[]): void {
  const isWritten = (_: string, symbol: string) => names.includes(symbol.split('.').at(-1)!)
  writeFileSync(join(tree.root, QUEUE), generateStub(source, 'queue.ts', QUEUE, isWritten).text!)
}

function vitest(environment: NodeJS.ProcessEnv, ...args: string[]) {
  return spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', ...args], {
    cwd: tree.root,
    encoding: 'utf8',
    env: { ...outsideOfTests(), TEST_SOLUTIONS: undefined, NO_COLOR: '1', ...environment },
  })
}

describe('a bare Vitest', { timeout: 0 }, () => {
  it.each([{}, { LAB_MINE: '3' }])('fails on the stubs, with %j', (environment) => {
    const { status, stdout, stderr } = vitest(environment, 'run', QUEUE_TEST)
    expect(stdout + stderr).toContain('not implemented yet: labs/03-scheduler/src/queue.ts, `backoffMs`')
    expect(stdout).toMatch(/Tests +(\d+) failed \(\1\)/)
    expect(status).toBe(1)
  })

  it('refuses to run in the folder of a lab, where it would judge the solutions', () => {
    const { status, stderr } = vitest({}, 'run', '--root', 'labs/03-scheduler', 'step-1-queue')
    expect(stderr).toContain('Start it in the folder that contains vitest.config.ts.')
    expect(status).toBe(1)
  })

  it("lists the labs' tests, and none of the kit's", () => {
    const files = vitest({}, 'list', '--filesOnly').stdout.trim().split('\n')
    expect(files.filter((file) => !/ labs\/[^/]+\/tests\//.test(file))).toEqual([])
    expect(files).toHaveLength(readCatalog().flatMap(({ steps }) => steps.flatMap(({ tests }) => tests)).length)
  })

  it("shows Input and Rule, and runs the learner's own test on their half-written class", () => {
    const stub = readFileSync(join(tree.root, QUEUE))
    const ownTest = join(tree.root, QUEUE.replace('.ts', '.test.ts'))
    onTestFinished(() => {
      writeFileSync(join(tree.root, QUEUE), stub)
      rmSync(ownTest)
    })
    // Only a check with a noted input meets this mistake.
    writeQueue(SOLUTION.replace('(attempts - 1)', '((attempts - 1) % 32)'), 'backoffMs')
    const test = "it('pops', () => void new SchedulingQueue().pop(0))"
    writeFileSync(ownTest, `import { it } from 'vitest'\nimport { SchedulingQueue } from './queue.ts'\n${test}`)

    const { stderr } = vitest({}, 'run', QUEUE_TEST, ownTest, '-t', 'doubles|^pops$')
    expect(stderr).toMatch(/^Input: .+\nRule: The back-off/m)
    expect(stderr).toMatch(/queue\.test\.ts > pops\nNotImplemented: .*SchedulingQueue\.pop/)
  })
})

describe('step 3.1', { timeout: 0 }, () => {
  it('can be done before the first task', async () => {
    expect(await run('lab', '3.1')).toMatch(/Write next +backoffMs\n +labs\/03-scheduler\/src\/queue\.ts:\d+/)
  })

  it('gives hints about the next part only', async () => {
    writeQueue(SOLUTION, 'backoffMs')
    const hints = (await run('hint')) + (await run('hint', '3.1')) + (await run('hint', '3.1'))
    expect(hints).toContain('3.1  Scheduling queue: SchedulingQueue.add')
    expect(hints).toContain('Nearly the code')
    expect(hints).not.toMatch(/\bpop\b|retryLater|moveAll|FIRST_BACKOFF_MS/)
  })

  it('gives a pop without timers no ✔, and says why', async () => {
    writeQueue(POP_WITHOUT_TIMERS, 'backoffMs', 'add', 'pop')
    const screen = await run('lab', '3')
    expect(screen).toMatch(/✔ backoffMs.*✔ SchedulingQueue\.add.*◐ SchedulingQueue\.pop.*◐ means/s)
    expect(screen).toMatch(/Check again +SchedulingQueue\.pop/)
    await run('lab', '6')
    expect(await run('hint', '3.1')).toContain('Scheduling queue: SchedulingQueue.pop')
  })

  it('blames that pop, and not the right retryLater, on one screen', async () => {
    writeQueue(POP_WITHOUT_TIMERS, 'backoffMs', 'add', 'pop', 'retryLater')
    const screen = await run('lab', '3')
    expect(screen).toMatch(/Fault in +SchedulingQueue\.pop/)
    expect(screen.slice(screen.lastIndexOf('✖ 3.1')).split('\n').length).toBeLessThanOrEqual(SCREEN_LINES)
  })

  it('asks only for a new pod at first, and leads back to add after moveAll', async () => {
    writeQueue(ONLY_NEW_PODS, 'backoffMs', 'add', 'pop', 'retryLater')
    const screen = await run('lab', '3.1')
    expect(screen).toMatch(/◐ SchedulingQueue\.add.*Write next +SchedulingQueue\.moveAll/s)
    expect(screen).not.toMatch(/Check again|Fault in/)
    writeFileSync(join(tree.root, QUEUE), ONLY_NEW_PODS)
    expect(await run('lab', '3.1')).toMatch(/Fault in +SchedulingQueue\.add.*come\s+back/s)
  })

  it('begins with the plainest mistake of a rough draft, and shows no figure about another one', async () => {
    const draft = ONLY_NEW_PODS.replace('this.#wakeDue(nowMs)', '').replace('this.#moves++', '')
    writeFileSync(join(tree.root, QUEUE), draft)
    const screen = await run('lab', '3.1')
    expect(screen).toMatch(/tests pass\s+the active pods: a pod whose back-off.*Fault in +SchedulingQueue\.pop/s)
    expect(await run('hint')).toContain('Scheduling queue: SchedulingQueue.pop')
  })

  it.each([
    ['a counter outside the class', WITH_MODULE_COUNTER, /passes when it runs alone.*`moves`/],
    [
      'a mistake beside a field that a constructor sets',
      WITH_OWN_COUNTER.replace('this.changes++', ''),
      /Fault in \S+moveAll(?!.* Note ).*Right .*pop, \S+retryLater/,
    ],
    ['a lost export', SOLUTION.replace('export function backoffMs', 'function backoffMs'), /must export.*`backoffMs`/],
  ])('explains %s', async (_, text, explanation) => {
    writeFileSync(join(tree.root, QUEUE), text)
    expect((await run('lab', '3.1')).replace(/\s+/g, ' ')).toMatch(explanation)
  })

  it('names an endless loop that only a trial reaches', async () => {
    writeQueue(
      SOLUTION.replace('this.#moves++', 'while (this.#unschedulable.size > 0) this.#moves++'),
      'backoffMs',
      'add',
      'moveAll',
    )
    expect(await run('lab', '3.1')).toMatch(
      /A loop in `SchedulingQueue\.moveAll`.*stood\s+in.*Where +\S+queue\.ts:\d+/s,
    )
    expect(await run('hint')).toContain('Scheduling queue: SchedulingQueue.moveAll')
  })

  it('passes in a bare Vitest once it is right', () => {
    writeFileSync(join(tree.root, QUEUE), SOLUTION)
    expect(vitest({}, 'run', QUEUE_TEST).status).toBe(0)
  })
})

it('shows a step at work when it turns green, and when the learner asks', { timeout: 0 }, async () => {
  for (const file of readCatalog()[2]!.steps[3]!.files) {
    copyFileSync(join(tree.root, 'solutions/03-scheduler', file), join(tree.root, 'labs/03-scheduler/src', file))
  }
  expect(await run('lab', '3.4', '--json')).not.toContain('at work')
  const screen = await run('lab', '3.4')
  expect(screen).toMatch(/✔ 3\.4.*Your code at work.*nodes that are meant for it.*Step 3\.4 passes\./s)
  expect(screen.slice(screen.indexOf('✔ 3.4')).split('\n').length).toBeLessThanOrEqual(SCREEN_LINES)
  expect(await run('lab', '3.4')).not.toContain('Your code at work')
  expect(await run('lab', '3.4', '--demo')).toContain('Your code at work')
})
