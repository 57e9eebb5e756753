/**
 * The gate for the demos that show harm. The obvious code shows harm, and right code of two designs shows none. The
 * guides have the figures of these runs.
 *
 * @module-tag slow
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { quickTests, readCatalog } from '#course/catalog.ts'
import { AROUND_LABS } from '#course/guides/figure-blocks.ts'
import { markdownFilesOf } from '#course/guides/guide-files.ts'
import { hasHarm } from '#course/runner/demos/figure.ts'
import { findDemo } from '#course/runner/demos/find-demo.ts'
import { showsHarm } from '#course/runner/demos/harm.ts'
import { playDemo } from '#course/runner/demos/play-demo.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { isStepChosen, labsToCheck } from '#testing/chosen-step.ts'
import { createKitWithSolution, OTHER_SOLUTIONS } from '../other-solutions/kit-with-solution.ts'
import { fillFigures } from './guide-figures.ts'
import { readCourse } from './read-course.ts'

const read = (path: string) => readFileSync(join(root, path), 'utf8')
const labs = labsToCheck(readCatalog())
const course = readCourse(root)
const steps = labs.flatMap((lab) =>
  lab.steps.filter((step) => showsHarm(lab, step)).map((step) => ({ id: step.id, lab, step })),
)
const otherKit = createKitWithSolution(OTHER_SOLUTIONS['all-steps'])
afterAll(() => otherKit.remove())

describe.each(steps)('the demo of step $id', ({ lab, step }) => {
  const source = findDemo(root, lab, step) as { module: string }
  const play = async (replaced?: ReadonlyMap<string, string>) => (await playDemo(root, source, { replaced })).figures

  async function expectNoHarm(replaced?: ReadonlyMap<string, string>) {
    const figures = await play(replaced)
    const exported = read(source.module).match(/(?<=^export const )\w+/gm)!
    expect(Object.keys(figures).sort(), 'the figures that play without an error').toEqual(exported.sort())
    expect(Object.values(figures).filter(hasHarm)).toEqual([])
    return Object.values(figures)
  }

  it('shows harm with the obvious code', async () => {
    const mutant = course.mutants.find((each) => each.step.id === step.id && each.changesDemo)!
    const { demo } = await play(new Map([[join(root, mutant.file), mutant.source]]))
    expect(hasHarm(demo!), demo!.outcome).toBe(true)
    expect(demo!.tests).not.toEqual([])
  })

  it('shows no harm with the solution, and names tests that exist', async () => {
    const named = (await expectNoHarm()).flatMap(({ tests }) => tests)
    const tests = quickTests(step).map((path) => read(`labs/${lab.name}/${path}`))
    expect(named.filter((words) => !tests.some((text) => text.includes(words)))).toEqual([])
  })

  it('shows no harm with a second design', async () => {
    const files = [...readFiles(join(otherKit.root, 'labs', lab.name, 'src'))]
    await expectNoHarm(new Map(files.map(([file, text]) => [join(root, 'solutions', lab.name, file), text])))
  })
})

const guides = labs.map(({ name }) => ({ name, pages: markdownFilesOf(root, name) }))
const others = isStepChosen() ? [] : AROUND_LABS.map((name) => ({ name, pages: [name] }))

it.each([...guides, ...others])('$name has current figures (if not: npm run stubs)', async ({ pages }) => {
  const files = [...(await fillFigures(course, pages, read))]
  expect(files.filter(([path, text]) => read(path) !== text).map(([path]) => path)).toEqual([])
})
