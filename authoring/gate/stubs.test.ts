/** Stubs and guides are up to date, and the descriptions of the labs are complete. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readMutants } from '#course/mutants.ts'
import { stagesOf } from '#course/runner/hints/choose-hints.ts'
import { readParts } from '#course/runner/parts/parts.ts'
import { runStubs } from '#course/stubs/command.ts'
import { generateStubTree, labNames } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { isStepChosen, labsToCheck } from '#testing/chosen-step.ts'
import { outdatedTexts } from './generated-texts.ts'

const labs = readCatalog()
const { mutants, problems } = readMutants(root, labs)

describe('the stubs', () => {
  it('are what `npm run stubs` generates', () => {
    const { lines } = runStubs(root, { labs: [], check: true, force: false })
    // Learners edit their stubs. So an edit is a mistake only in CI, and in a step that an author checks.
    const chosen = labsToCheck(isStepChosen() ? labs : []).flatMap(({ name, steps }) =>
      steps.flatMap(({ files }) => files.map((file) => `edited: labs/${name}/src/${file}`)),
    )
    const drift = lines.filter((line) => process.env.CI || !line.startsWith('edited:') || chosen.includes(line))
    expect(drift, 'Stubs are generated, so make your change in solutions/').toEqual([])
  })

  it('have the guides, hours and lists of steps that `npm run stubs` generates', async () => {
    const texts = await outdatedTexts({ root, labs, mutants }, { labs: [], withFigures: false })
    expect([...texts.keys()]).toEqual([])
  })

  it('belong to labs that all have a lab.yaml', () => {
    expect(labNames(root)).toEqual(labs.map((lab) => lab.name))
  })
})

it('the mutants are well formed, and each finds its text in the solution', () => {
  expect(problems).toEqual([])
})

describe.each(labs.map((lab) => ({ lab, name: lab.name })))('lab.yaml of $name', ({ lab }) => {
  const steps = new Set(lab.steps.map((step) => step.id))

  it('numbers its steps in order', () => {
    expect(lab.steps.map((step) => step.id)).toEqual(lab.steps.map((_, index) => `${lab.number}.${index + 1}`))
  })

  it('has a core of three to five steps', () => {
    expect(lab.core.steps.length).toBeGreaterThanOrEqual(3)
    expect(lab.core.steps.length).toBeLessThanOrEqual(5)
    expect(lab.core.built).not.toBe('')
  })

  it('has a plan before each recipe, and hints by stage for a whole component', () => {
    const hints = lab.steps.flatMap((step) => step.hints)
    expect(hints.filter(({ plan, recipe }) => recipe && !plan).map(({ symbol }) => symbol)).toEqual([])
    expect(lab.steps.filter((step) => step.whole && stagesOf(step).length === 0).map(({ id }) => id)).toEqual([])
  })

  it('has hints for each part, and a likely mistake names one of these parts', () => {
    for (const step of lab.steps) {
      const symbols = readParts(root, lab, step).map(({ symbol }) => symbol)
      const withHints = step.hints.filter(({ question, plan, recipe }) => question || plan || recipe)
      const topics = stagesOf(step).length > 0 ? stagesOf(step) : symbols
      expect(
        withHints.map(({ symbol }) => symbol),
        step.id,
      ).toEqual(topics)
      const likely = mutants.filter((mutant) => mutant.step === step && mutant.hint !== undefined)
      for (const { name, hint } of likely) expect(topics, `${step.id} ${name}`).toContain(hint)
    }
  })

  it('names existing files with exactly the parts of the step', () => {
    const { tasks } = generateStubTree(root, lab.name)
    expect(tasks.filter((task) => !steps.has(task.step)).map((task) => `${task.step} ${task.symbol}`)).toEqual([])
    for (const step of lab.steps) {
      const tagged = tasks.filter((task) => task.step === step.id).map((task) => task.file)
      const named = step.files.map((file) => `labs/${lab.name}/src/${file}`)
      expect([...named].sort(), `the files of step ${step.id}`).toEqual([...new Set(tagged)].sort())
      const symbols = tasks.filter((task) => task.step === step.id && !task.isChore).map((task) => task.symbol)
      expect(symbols, `the parts of step ${step.id}`).not.toEqual([])
      if (step.order) expect([...step.order].sort(), `the order of step ${step.id}`).toEqual(symbols.sort())
    }
  })

  it('names every test of a step exactly once; other test files are about the lab as a whole', () => {
    const folder = join(root, 'labs', lab.name)
    const found = listFolder(join(folder, 'tests'), { recursive: true })
      .map((path) => `tests/${path.replaceAll('\\', '/')}`)
      .filter((path) => /\/(scenarios-)?step-[^/]*\.test\.ts$/.test(path))
    const named = lab.steps.flatMap((step) => step.tests)
    expect(new Set(named).size).toBe(named.length)
    expect(
      named.filter((path) => path.endsWith('.wire.test.ts')),
      'no verdict waits for a socket',
    ).toEqual([])
    expect(found.filter((path) => !named.includes(path))).toEqual([])
    expect(named.filter((path) => !existsSync(join(folder, path)))).toEqual([])
  })
})
