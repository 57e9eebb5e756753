/** The scripts behind the pages that run code: the code of each page, its data, and the modules for its Workers. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readExports } from '#course/migrate/homes.ts'
import { hasBugs } from '#incidents/components/read-bug.ts'
import type { Chapter } from '#lessons/engine/lesson.ts'
import { createCollector, typeScriptModules } from '#pages/linker/collect-modules.ts'
import { computedModules } from '#pages/linker/computed-modules.ts'
import type { StepsOfFunctions } from '#pages/picture/overview.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { readLibraryTypes, type Sources } from '../code/source-files.ts'
import type { ChangedStep, LazyLab, Texts } from '../course-data/lab-data.ts'
import { lazy, type Recipe, type Recipes } from '../course-data/recipes.ts'
import { LIB_FOLDER, sourceChunkOf } from '../course-data/source-address.ts'
import { INCIDENT_MODULES, incidentCode } from '../incidents/incident-code.ts'
import { lessonScripts } from '../lessons/lesson-scripts.ts'
import { puzzleScripts, switchPuzzleScripts } from '../puzzle/puzzle-scripts.ts'
import type { PuzzleSource } from '../puzzle/read-puzzles.ts'
import type { Trail } from '../puzzle/trail.ts'
import { chunk, dataScript, type KitModules, without } from '../workers/chunks.ts'
import { COMPILER } from '../workers/compiler-chunk.ts'
import { pageCode } from '../workers/page-code.ts'
import { labScripts } from './lab-scripts.ts'

const GLOBALS = 'kit/pages/linker/node/globals.ts'
const CLUSTER = ['extras/site/cluster/run-cluster.ts', GLOBALS]
const RUNNER = [
  'extras/site/editor/run-step.ts',
  'extras/site/editor/run-demo.ts',
  'extras/site/editor/run-snippet.ts',
  'extras/site/editor/find-imports.ts',
  GLOBALS,
]
const LANGUAGE_SERVICE = ['extras/site/code/language-service.ts', GLOBALS]
const TAINTED_NODE = 'extras/site/cluster/tainted-node.yaml'
const STEP_SCENARIO = ['extras/site/editor/step-scenario.ts', 'kit/course/runner/demos/script-demo.ts']
const MIGRATE_WORK = ['extras/site/saved-work/migrate-work.ts', GLOBALS]

export interface Course {
  readonly root: string
  readonly isServed: boolean
  readonly labs: readonly LazyLab[]
  readonly chapters: readonly Chapter[]
  readonly puzzles: readonly PuzzleSource[]
  readonly trail: Trail
  readonly sources: Sources
}

export async function editorFiles({
  root,
  isServed,
  labs,
  chapters,
  puzzles,
  trail,
  sources,
}: Course): Promise<Recipes> {
  const collector = createCollector(root, await computedModules(root), { keepsComments: isServed })
  const runner = lazy(() => collector.modulesOf(RUNNER))
  const cluster = lazy(() => collector.modulesOf(CLUSTER))
  const modules: KitModules = { collector, runner, cluster }
  const besideCluster = async (entries: readonly string[]) =>
    without(await cluster(), await collector.modulesOf(entries))
  const changedSteps = labs.flatMap(changedStepsOf)
  return new Map([
    chunk(COMPILER, typeScriptModules),
    chunk('run-step', runner),
    chunk('cluster', cluster),
    chunk('step-scenario', () => besideCluster(STEP_SCENARIO)),
    chunk('incidents', () => besideCluster(INCIDENT_MODULES)),
    chunk('migrate-work', () => collector.modulesOf(MIGRATE_WORK)),
    chunk('language-service', () => collector.modulesOf(LANGUAGE_SERVICE)),
    dataScript('exports', () => [...readExports(root)]),
    dataScript('stubs', () => stubsOf(labs)),
    ...(hasBugs(root) ? [dataScript('incident-code', () => incidentCode(root))] : []),
    ...sourceChunks(sources),
    ...labs.flatMap((lab) => labScripts(root, lab, modules, changedSteps)),
    ...lessonScripts(root, chapters, labs, modules),
    ...pageScripts(root, labs),
    ...puzzleScripts(root, puzzles),
    ...switchPuzzleScripts(trail),
  ])
}

function pageScripts(root: string, labs: readonly LazyLab[]): [name: string, Recipe][] {
  const MANIFESTS = { [TAINTED_NODE]: readFileSync(join(root, TAINTED_NODE), 'utf8'), ...exampleFiles(root) }
  return [
    ['lesson.js', () => pageCode('lessons/page/main.ts')],
    ['shop-page.js', () => pageCode('shop/page/main.ts')],
    ['chapter.js', () => pageCode('chapters/page/chapter-page.ts')],
    ['incident.js', () => pageCode('incidents/page/main.ts', { MANIFESTS: {}, STEPS: stepsOfFunctions(labs) })],
    ['live-cluster.js', () => pageCode('cluster/page/main.ts', { MANIFESTS, STEPS: stepsOfFunctions(labs) })],
    ['home.js', () => pageCode('home/page/main.ts', { MANIFESTS })],
    ['editor.js', () => pageCode('editor/page/step-editor.ts', { MANIFESTS })],
    ['cluster-terminal.js', () => pageCode('cluster/page/cluster-terminal.ts', { MANIFESTS })],
  ]
}

function sourceChunks(sources: Sources): [name: string, Recipe][] {
  const textsOf = async (name: string) => {
    const libraries = name === sourceChunkOf(LIB_FOLDER) ? await readLibraryTypes() : []
    return new Map([...sources, ...libraries].filter(([path]) => sourceChunkOf(path) === name))
  }
  const names = new Set([...sources.keys(), LIB_FOLDER].map(sourceChunkOf))
  return [...names].map((name) => chunk(name, () => textsOf(name)))
}

function changedStepsOf({ lab }: LazyLab): ChangedStep[] {
  return lab.steps.flatMap(({ id, files, changes }) =>
    changes ? { id, changes, paths: files.map((file) => `labs/${lab.name}/src/${file}`) } : [],
  )
}

function stubsOf(labs: readonly LazyLab[]): Texts {
  return Object.fromEntries(labs.flatMap(({ content }) => Object.entries(content().stubs)))
}

function stepsOfFunctions(labs: readonly LazyLab[]): StepsOfFunctions {
  const steps: Record<string, StepsOfFunctions[string]> = {}
  for (const { symbol, step, file } of labs.flatMap(({ content }) => content().tasks)) steps[symbol] ??= { step, file }
  return steps
}
