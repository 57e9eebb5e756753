/**
 * The terminal and the checker give the same points, and mark the same parts as right.
 *
 * Each student comes from a seed. They solve a step, and solve, break or half-write the steps beside it. They export a
 * helper from one file to another, add a file of their own, and may use a formatter.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { importWarnings } from '#course/runner/session/import-warnings.ts'
import { parseOwnFile } from '#course/stubs/declarations.ts'
import { generateStub, type Task } from '#course/stubs/generate-stub.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { solutionFile } from '#loading/whose-file.ts'
import { createRandom } from '#simulators/random.ts'
import { sample } from '#testing/sampling.ts'
import { copyOfKit } from './judge/verdicts.fixture.ts'

const STUDENTS = 200
/** What a student has put into the body of a function. */
const BODIES = { todo: '{\n// TODO\n}', throws: "{ throw new Error('wrong') }", syntax: '{ for (const each of }' }
type Work = 'right' | 'stub' | keyof typeof BODIES

const catalog = readCatalog()
const { kit, root, srcOf, inChecker, inTerminal } = copyOfKit()

const read = (file: string) => readFileSync(join(root, file), 'utf8')
const partsOf = (lab: Lab) => kit.stubs.get(lab.name)!.tasks.filter(({ isChore }) => !isChore)

function writeLab(lab: Lab, workOf: (part: Task) => Work): void {
  rmSync(srcOf(lab), { recursive: true })
  writeFiles(srcOf(lab), kit.stubs.get(lab.name)!.files)
  const begun = partsOf(lab)
    .map((part) => ({ ...part, work: workOf(part) }))
    .filter(({ work }) => work !== 'stub')
  for (const file of new Set(begun.map((part) => part.file))) {
    const workIn = (symbol: string) => begun.find((part) => part.file === file && part.symbol === symbol)?.work
    const solution = readFileSync(join(root, solutionFile(file)), 'utf8')
    let text = generateStub(solution, file, file, (_, symbol) => workIn(symbol) !== undefined).text!
    for (const { symbol, body } of parseOwnFile(file, text).declarations.toReversed()) {
      const work = workIn(symbol)
      if (!body || !work || work === 'right' || work === 'stub') continue
      text = text.slice(0, body.start) + BODIES[work] + text.slice(body.end)
    }
    writeFiles(root, [[file, text]])
  }
}

function addHelper(from: string, to: string): void {
  writeFiles(root, [
    [from, `${read(from)}\nexport function myHelper(): void {}\n`],
    [to, `${read(to)}\nimport { myHelper } from './${posix.relative(posix.dirname(to), from)}'\nmyHelper()\n`],
  ])
}

function addOwnFile(importer: string): void {
  writeFiles(root, [
    [posix.join(importer, '../mine.ts'), 'export function mine(): void {}\n'],
    [importer, `${read(importer)}\nimport { mine } from './mine.ts'\nmine()\n`],
  ])
}

/** Without settings, Biome writes tabs, semicolons and double quotes. */
function reformat(lab: Lab): void {
  const biome = join(repositoryRoot, 'node_modules/.bin/biome')
  execFileSync(biome, ['format', '--write', '--line-ending=crlf', '--skip-parse-errors', '.'], {
    cwd: srcOf(lab),
    stdio: 'pipe',
  })
}

const seeds = Array.from({ length: STUDENTS }, (_, index) => index + 1)
const steps = catalog.flatMap((lab) => lab.steps.map((step) => ({ lab, step, id: step.id })))

describe('the terminal and the checker', { timeout: 0 }, () => {
  const sampledSeeds = sample(seeds, { of: 'students', first: 1 })
  it.each(sampledSeeds)('agree on the student with seed %i', async (seed) => {
    const random = createRandom(seed, 0)
    const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)]!
    const { lab, step } = pick(steps.filter((each) => !each.step.whole))
    const isRight = random.chance(0.6)
    const [own] = partsOf(lab).filter((part) => part.step === step.id)
    const withHelper = pick(partsOf(lab).filter(({ file }) => file !== own!.file)).file
    const neededFiles = [withHelper, ...step.files.map((path) => `labs/${lab.name}/src/${path}`)]
    const begun = lab.steps.filter(({ whole }) => !whole && random.chance(0.5)).map(({ id }) => id)
    writeLab(lab, (part) => {
      if (part.step === step.id) return isRight ? 'right' : pick<Work>(['right', 'right', 'right', 'stub', 'throws'])
      if (!begun.includes(part.step)) return 'stub'
      if (!neededFiles.includes(part.file) && random.chance(0.03)) return 'syntax'
      return pick<Work>(['right', 'right', 'right', 'stub', 'todo', 'throws'])
    })
    addHelper(withHelper, own!.file)
    addOwnFile(withHelper)
    if (random.chance(0.5)) reformat(lab)

    const { points, right } = await inTerminal(lab, step)
    expect(await inChecker(lab, step), `step ${step.id}`).toMatchObject({ points, right })
    if (isRight) expect(points, `step ${step.id} is right`).toBe(step.points)
  })

  it('name the function of an extension that makes a right step fail', { tags: 'not-sampled' }, async () => {
    const { lab, step } = steps.find(({ id }) => id === '3.7')!
    writeLab(lab, (part) => {
      if (part.symbol === 'toleratesTaints') return 'todo'
      return ['3.4', '3.7'].includes(part.step) ? 'right' : 'stub'
    })
    const expected = { points: step.points, otherFault: expect.stringContaining('your toleratesTaints (step 3.4') }
    expect([await inTerminal(lab, step), await inChecker(lab, step)]).toMatchObject([expected, expected])
  })

  it('count a right step that uses a wrong constant of another step', async () => {
    const { lab, step } = steps.find(({ id }) => id === '3.8')!
    writeLab(lab, (part) => (part.step === step.id ? 'right' : 'stub'))
    const file = 'labs/03-scheduler/src/scores/normalize.ts'
    writeFiles(root, [[file, read(file).replace('MAX_SCORE = 100', 'MAX_SCORE = 10')]])
    const expected = { points: step.points, otherFault: expect.stringContaining(file) }
    expect([await inTerminal(lab, step), await inChecker(lab, step)]).toMatchObject([expected, expected])
  })

  it('give no silent 0 for a syntax error of another step in the same file', async () => {
    const { lab, step } = steps.find(({ id }) => id === '1.7')!
    writeLab(lab, (part) => (part.symbol === 'nextKeyValue' ? 'syntax' : 'right'))
    expect(await inChecker(lab, step)).toMatchObject({ points: 0, doubt: expect.stringContaining('another step') })
  })

  it('give no silent 0 for a syntax error in the file of another step that exports a helper', {
    tags: 'not-sampled',
  }, async () => {
    const { lab, step } = steps.find(({ id }) => id === '3.2')!
    writeLab(lab, (part) => (part.symbol === 'toleratesTaints' ? 'syntax' : 'right'))
    addHelper(partsOf(lab).find(({ symbol }) => symbol === 'toleratesTaints')!.file, 'labs/03-scheduler/src/cache.ts')
    expect(await inChecker(lab, step)).toMatchObject({ points: 0, doubt: expect.stringContaining('another step') })
  })

  it('both pass code that prints a lot, returns instances, and imports without endings', async () => {
    const { lab, step } = steps.find(({ id }) => id === '5.5')!
    writeLab(lab, (part) => (part.step === step.id ? 'right' : 'stub'))
    const helper = `import '#kit/memoize'
      import '../../../../kit/core/decode-text.js'
      for (let line = 0; line < 20; line++) console.log('x'.repeat(100_000))
      class PodEvent { describe() {} }
      export const keyOf = (fields: object) => Object.assign(new PodEvent(), fields)`
    const code = read(`labs/${lab.name}/src/pleg.ts`).replaceAll(/\{ podUid, type: .*?, id \}/g, 'keyOf($&)')
    expect(code).toContain('keyOf(')
    writeFiles(srcOf(lab), [
      ['utils/index.ts', helper],
      ['pleg.ts', `import { keyOf } from './utils'\n${code}`],
    ])
    const expected = { points: step.points }
    expect([await inTerminal(lab, step), await inChecker(lab, step)]).toMatchObject([expected, expected])
    expect(importWarnings(root, lab)).toEqual([])
  })

  it('both pass a step beside a deleted extension, and with an unused draft that assigns to a constant', {
    tags: 'not-sampled',
  }, async () => {
    const { lab, step } = steps.find(({ id }) => id === '3.7')!
    writeLab(lab, (part) => (part.step === step.id ? 'right' : 'stub'))
    const file = `labs/${lab.name}/src/${step.files[0]}`
    writeFiles(root, [[file, `${read(file)}\nfunction draft() { const count = 0; count++ }\n`]])
    rmSync(join(srcOf(lab), 'filters/taints.ts'))
    const expected = { points: step.points }
    expect([await inTerminal(lab, step), await inChecker(lab, step)]).toMatchObject([expected, expected])
  })

  it('both give the points for a file with a stray byte in a comment', async () => {
    const { lab, step } = steps.find(({ id }) => id === '4.2')!
    writeLab(lab, (part) => (part.step === step.id ? 'right' : 'stub'))
    const file = `labs/${lab.name}/src/${step.files[0]}`
    writeFileSync(join(root, file), Buffer.concat([Buffer.from('// Größe\n', 'latin1'), Buffer.from(read(file))]))
    const expected = { points: step.points }
    expect([await inTerminal(lab, step), await inChecker(lab, step)]).toMatchObject([expected, expected])
  })

  it('both read a file in UTF-16', async () => {
    const { lab, step } = steps.find(({ id }) => id === '4.2')!
    writeLab(lab, (part) => (part.step === step.id ? 'right' : 'stub'))
    const file = `labs/${lab.name}/src/${step.files[0]}`
    writeFileSync(join(root, file), `\ufeff${read(file)}`, 'utf16le')
    // The checker decodes it when it takes the submission in, which the tests of the intake show.
    expect(await inTerminal(lab, step)).toMatchObject({ points: step.points })
  })

  it.each(["import './a.js'", "export { a } from './a.js'", "export * from './a.js'", "await import('./a.js')"])(
    'do not both accept %s, so the terminal warns of it',
    (line) => {
      writeFiles(srcOf(catalog[4]!), [['backoff.ts', line]])
      expect(importWarnings(root, catalog[4]!).join()).toContain('backoff.ts imports ./a.js')
    },
  )

  it('do not both accept a helper from another lab, so the terminal warns of it', () => {
    for (const lab of catalog) writeLab(lab, () => 'right')
    expect(catalog.flatMap((lab) => importWarnings(root, lab))).toEqual([])
    addHelper('labs/03-scheduler/src/queue.ts', 'labs/05-kubelet/src/backoff.ts')
    expect(importWarnings(root, catalog[4]!).join()).toMatch(/^backoff.ts imports .*03-scheduler/)
  })
})

describe('with nothing else written', { timeout: 0 }, () => {
  const sampledSteps = sample(steps, { of: 'steps', only: ['1.7'] }, ({ id }) => id)
  it.each(sampledSteps)('step $id gets its points', async ({ lab, step }) => {
    writeLab(lab, (part) => (part.step === step.id ? 'right' : 'stub'))
    expect(await inChecker(lab, step)).toEqual({ points: step.points, right: [] })
  })
})
