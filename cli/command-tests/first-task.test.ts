/**
 * The first task of each lab, with the real commands: before it is begun, with wrong drafts, and when it is done.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { runCommand } from '#authoring/gate/command-line.ts'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { tasksOf } from '#course/runner/parts/parts.ts'
import { generateStub } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { WAYS_IN } from '#loading/ways-in.mjs'
import { solutionFile } from '#loading/whose-file.ts'
import { sample } from '#testing/sampling.ts'
import { createPristineTree, type PristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'

/** For each lab: a change that spoils our solution of the first task, and the harm that the report must begin with. */
const MISTAKES: Readonly<Record<number, readonly [find: string, replacement: string, harm: RegExp]>> = {
  1: ["): 'won' | 'lost' | 'pending' {", "$& if (Object.values(votes).every(Boolean)) return 'won';", /has 2 leaders/],
  2: [', name: string): string {', '$& return method.toLowerCase();', /Anna gets 403/],
  3: ['node: NodeInfo): FilterResult {', '$& return { fits: true };', /photos pod is\s+sent/],
  4: ['): Claims<T> {', '$& return { claimed: candidates, adopt: [], release: [] };', /mailer takes 3 pods/],
  5: ['  const pause =', 'backoff.next(key, lastFinishedMs, nowMs)\n$&', /due after \d+ s, and it waited for 300/],
  6: ['endpoints.length - position', 'endpoints.length', /of the connections fail/],
}

const labs = readCatalog()
let tree: PristineTree

beforeAll(() => {
  tree = createPristineTree(readKitParts(repositoryRoot), { labs: new Map() })
})
afterAll(() => tree.remove())

const run = async (...args: string[]) => (await runCommand(args, tree.root)).stdout

/** Writes our solution of this part, after a change. The file is a stub again when the test ends. */
function write(lab: Lab, part: string, change = (source: string) => source): void {
  const { file } = tasksOf(repositoryRoot, lab).find(({ symbol }) => symbol === part)!
  const solution = solutionFile(file)
  const source = readFileSync(join(repositoryRoot, solution), 'utf8')
  const stub = readFileSync(join(tree.root, file))
  onTestFinished(() => writeFileSync(join(tree.root, file), stub))
  writeFileSync(
    join(tree.root, file),
    generateStub(change(source), solution, file, (_, symbol) => symbol === part).text!,
  )
}

const sampledLabs = sample(labs, { of: 'labs', only: ['3', '5'] }, ({ number }) => String(number))

describe.each(sampledLabs)('the first task of lab $number', { timeout: 0 }, (lab) => {
  const { part, goal, minutes } = lab.core.firstTask!
  const number = String(lab.number)

  it('leads the report of the untouched lab, without points and hours', async () => {
    const screen = await run('lab', number)
    expect(screen.replace(/\s+/g, ' ')).toContain(`Your first task: ${goal} (about ${minutes} minutes) Write ${part} `)
    expect(screen).not.toMatch(/points|hours/)
  })

  it('gets the whole report with a figure for a wrong draft', async () => {
    const [find, replacement, harm] = MISTAKES[lab.number]!
    write(lab, part, (source) => source.replace(find, replacement))
    const screen = await run('lab', number)
    expect(screen.split('Fault in')[0]).toMatch(harm)
    expect(screen).toMatch(new RegExp(`Fault in +${part}.*This\\s+happens\\s+with\\s+your\\s+code.*Scenario`, 's'))
  })

  it('is a milestone that earns no points', async () => {
    write(lab, part)
    const screen = await run('lab', number)
    expect(screen).toMatch(new RegExp(`Your first task is done: ${part} passes.*Write next.*The core of this lab`, 's'))
    expect(screen).not.toContain('0 of ')
    expect(JSON.parse(await run('lab', number, '--json'))).toMatchObject({ ok: false, labs: [{ points: 0 }] })
  })
})

describe('a learner', { timeout: 0 }, () => {
  it("gets the README's report for the README's draft", async () => {
    const [find, replacement] = MISTAKES[3]!
    write(labs[2]!, 'fitsResources', (source) => source.replace(find, replacement))
    const shown = readFileSync(join(repositoryRoot, 'README.md'), 'utf8')
      .split(/```(?:text)?\n/)
      .find((text) => text.includes('✖'))!
    expect((await run('lab', '3')).replace(/^ {4}/gm, '')).toContain(shown)
  })

  it('sees the milestone in the overview', async () => {
    write(labs[2]!, 'fitsResources')
    expect(await run('lab')).toMatch(/3\.3 .* your first task is done/)
  })

  it('who has begun elsewhere goes on there', async () => {
    write(labs[2]!, 'backoffMs')
    write(labs[4]!, 'Backoff.next')
    expect(await run('lab', '3')).toMatch(/Write next +SchedulingQueue\.add/)
    expect(await run('lab', '5')).toMatch(/Write next +Backoff\.remainingMs/)
    expect(await run('lab')).toMatch(/Next +npm run lab 3\.1/)
  })

  it('finds the two ways in, and the help of npm start', async () => {
    expect(await run('help')).toContain(WAYS_IN.join('\n'))
    expect(await run('help', 'start')).toMatch(/^npm start/)
  })
})
