/** The scripts of one lab: its data, the modules of its tests, and our solution. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { courseSteps, type Lab, type Step } from '#course/catalog.ts'
import { readGuide } from '#course/guides/guide-files.ts'
import { neededImports } from '#course/stubs/missing-imports.ts'
import { type Passage, readSolution } from '#course/stubs/solution-text.ts'
import { solutionFile } from '#loading/whose-file.ts'
import type { Collector, ModuleTexts } from '#pages/linker/collect-modules.ts'
import {
  type ChangedStep,
  importableScript,
  type LabContent,
  type LabData,
  type LazyLab,
  type SolutionText,
  type SolutionTexts,
  type Texts,
} from '../course-data/lab-data.ts'
import { lazy, type Recipe } from '../course-data/recipes.ts'
import { chunk, dataScript, type KitModules, without } from '../workers/chunks.ts'

/** @param changedSteps of all labs */
export function labScripts(
  root: string,
  { lab, hasSolutions, content }: LazyLab,
  { collector, runner, cluster }: KitModules,
  changedSteps: readonly ChangedStep[],
): [name: string, Recipe][] {
  const name = `lab-${lab.number}`
  const tests = lazy(() => testModules(root, collector, content(), courseSteps(content().lab)))
  const wholeTests = lazy(async () => {
    const wholeSteps = content().lab.steps.filter(({ whole }) => whole)
    return without(await tests(), await testModules(root, collector, content(), wholeSteps))
  })
  const importable = async () => importableOf(lab, await tests())
  const importableInWhole = async () =>
    importableOf(lab, new Map([...(await tests()), ...(await wholeTests()), ...kitOf(await cluster())]))
  const labData = (): LabData => ({ ...content(), changedSteps })
  const solutions = [
    dataScript(`${name}-solutions`, () => solutionTexts(root, content())),
    dataScript(`${name}-solution-files`, () => solutionFiles(root, content())),
  ]
  return [
    [`${name}.js`, () => `kitLab = ${JSON.stringify(labData())}`],
    dataScript(importableScript(lab, false), importable),
    dataScript(importableScript(lab, true), importableInWhole),
    chunk(`${name}-tests`, async () => without(await runner(), await tests())),
    chunk(`${name}-whole-tests`, async () => without(await runner(), without(await cluster(), await wholeTests()))),
    ...(hasSolutions ? solutions : []),
  ]
}

function importableOf({ name }: Lab, modules: ModuleTexts): string[] {
  return [...modules.keys()].filter((path) => path.startsWith('kit/core/') || path.startsWith(`labs/${name}/given/`))
}

function kitOf(modules: ModuleTexts): ModuleTexts {
  return new Map([...modules].filter(([path]) => path.startsWith('kit/')))
}

/** The tests and demos of the steps, and all modules that their stubs, hints and tasks name: learners may use them. */
function testModules(root: string, collector: Collector, { lab, demos, stubs }: LabContent, steps: readonly Step[]) {
  const tests = steps.flatMap((step) => step.tests.map((test) => `labs/${lab.name}/${test}`))
  const modules = steps.map(({ id }) => demos[id]).flatMap((demo) => (demo && 'module' in demo ? [demo.module] : []))
  const texts = steps.flatMap(({ files }) => files.map((file) => stubs[`labs/${lab.name}/src/${file}`]))
  const tasks = steps.flatMap((step) => readGuide(root, lab, step).match(/^>.*/gm) ?? [])
  const hints = JSON.stringify(steps.map((step) => step.hints))
  const named = ([...texts, ...tasks, hints].join('\n').match(/#(kit|\w+\/given)\/[\w/-]+\.ts/g) ?? []).map(
    (specifier) => specifier.replace('#kit/', 'kit/core/').replace(/^#\w+/, `labs/${lab.name}`),
  )
  return collector.modulesOf([...tests, ...modules, ...named])
}

/** The files from which a trial takes parts. */
function solutionFiles(root: string, { tasks }: LabContent): Texts {
  const paths = new Set(tasks.map(({ file }) => solutionFile(file)))
  return Object.fromEntries([...paths].map((path) => [path, readFileSync(join(root, path), 'utf8')]))
}

function solutionTexts(root: string, { lab, tasks }: LabContent): SolutionTexts {
  const solutionOf = readSolution(root, lab.name, tasks)
  const withImports = (passage: Passage) => {
    const imports = neededImports([passage.text], readFileSync(join(root, passage.path), 'utf8'))
    return { ...passage, imports }
  }
  const textsOf = (step: string): SolutionText[] => {
    const { parts, chores, helpers } = solutionOf(step)
    const usedBy = (part: string) => solutionOf(step, [part]).helpers.map(({ symbol }) => symbol)
    return [
      ...[...parts, ...chores].map((passage) => ({
        ...withImports(passage),
        isHelper: false,
        uses: usedBy(passage.symbol),
      })),
      ...helpers.map((passage) => ({ ...withImports(passage), isHelper: true })),
    ]
  }
  return Object.fromEntries(lab.steps.map(({ id }) => [id, textsOf(id)]))
}
