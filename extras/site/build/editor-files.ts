/**
 * The scripts behind the editor of each step: the code of the page, the data of a lab, and the modules for the Worker.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { courseSteps, type Lab, type Step } from '#course/catalog.ts'
import { readGuide } from '#course/guides/guide-files.ts'
import { readExports } from '#course/migrate/homes.ts'
import { type DemoScript, type DemoSource, findDemo } from '#course/runner/demos/find-demo.ts'
import { neededImports } from '#course/stubs/missing-imports.ts'
import { type Passage, readSolution } from '#course/stubs/solution-text.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import { solutionFile } from '#loading/whose-file.ts'
import {
  type Collector,
  createCollector,
  type ModuleTexts,
  packChunk,
  packedScript,
  typeScriptModules,
} from '#pages/linker/collect-modules.ts'
import { computedModules } from '#pages/linker/computed-modules.ts'
import type { StepsOfFunctions } from '#pages/picture/overview.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import type { Sources } from '../code/source-files.ts'
import type { LabContent, LabData, SolutionText, SolutionTexts, Texts } from '../course-data/lab-data.ts'
import { sourceChunkOf } from '../course-data/source-address.ts'
import { INCIDENT_MODULES, incidentCode } from '../incidents/incident-pages.ts'
import { lessonScripts } from '../lessons/lesson-scripts.ts'
import { COMPILER } from '../workers/compiler-chunk.ts'
import { pageCode } from '../workers/page-code.ts'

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
/** These tests need sockets or containers. */
const NEEDS_TERMINAL = /\.(wire|docker)\.test\.ts$/

export async function editorFiles(
  root: string,
  labs: readonly LabContent[],
  sources: Sources,
): Promise<Map<string, string>> {
  const collector = createCollector(root, await computedModules(root))
  const runner = await collector.modulesOf(RUNNER)
  const cluster = await collector.modulesOf(CLUSTER)
  const files = new Map([
    [`${COMPILER}.js`, packChunk(COMPILER, typeScriptModules())],
    ['run-step.js', packChunk('run-step', runner)],
    ['cluster.js', packChunk('cluster', cluster)],
    ['step-scenario.js', packChunk('step-scenario', without(cluster, await collector.modulesOf(STEP_SCENARIO)))],
    ['migrate-work.js', packChunk('migrate-work', await collector.modulesOf(MIGRATE_WORK))],
    ['language-service.js', packChunk('language-service', await collector.modulesOf(LANGUAGE_SERVICE))],
    ...sourceChunks(sources),
    ['exports.js', packedScript('exports', JSON.stringify([...readExports(root)]))],
  ])
  const stubs: Record<string, string> = {}
  const steps: Record<string, StepsOfFunctions[string]> = {}
  const changedSteps = labs.flatMap(({ lab }) =>
    lab.steps.flatMap(({ id, files, changes }) =>
      changes ? { id, changes, paths: files.map((file) => `labs/${lab.name}/src/${file}`) } : [],
    ),
  )
  for (const data of labs) {
    const { lab } = data
    for (const { symbol, step, file } of data.tasks) steps[symbol] ??= { step, file }
    Object.assign(stubs, data.stubs)
    const tests = await testModules(root, collector, data, courseSteps(lab))
    const wholeSteps = lab.steps.filter(({ whole }) => whole)
    const wholeTests = without(tests, await testModules(root, collector, data, wholeSteps))
    const importable = importableOf(lab, tests)
    const importableInWhole = importableOf(lab, new Map([...wholeTests, ...without(tests, kitOf(cluster))]))
    const labData: LabData = { ...data, importable, importableInWhole, changedSteps }
    files.set(`lab-${lab.number}.js`, `kitLab = ${JSON.stringify(labData)}`)
    const whole = `lab-${lab.number}-whole-tests`
    files.set(`${whole}.js`, packChunk(whole, without(runner, without(cluster, wholeTests))))
    files.set(`lab-${lab.number}-tests.js`, packChunk(`lab-${lab.number}-tests`, without(runner, tests)))
    if (!data.hasSolutions) continue
    const name = `lab-${lab.number}-solutions`
    files.set(`${name}.js`, packedScript(name, JSON.stringify(solutionTexts(root, data))))
    const forTrials = `lab-${lab.number}-solution-files`
    files.set(`${forTrials}.js`, packedScript(forTrials, JSON.stringify(solutionFiles(root, data))))
  }
  files.set('stubs.js', packedScript('stubs', JSON.stringify(stubs)))
  for (const [name, text] of await lessonScripts(root, collector, stubs, cluster)) files.set(name, text)
  files.set('lesson.js', await pageCode('lessons/page/main.ts'))
  files.set('shop-page.js', await pageCode('shop/page/main.ts'))
  files.set('chapter.js', await pageCode('chapters/page/chapter-page.ts'))
  const manifests = { [TAINTED_NODE]: readFileSync(join(root, TAINTED_NODE), 'utf8'), ...exampleFiles(root) }
  files.set('incidents.js', packChunk('incidents', without(cluster, await collector.modulesOf(INCIDENT_MODULES))))
  files.set('incident.js', await pageCode('incidents/page/main.ts', { MANIFESTS: {}, STEPS: steps }))
  const code = incidentCode(root)
  if (code) files.set('incident-code.js', packedScript('incident-code', JSON.stringify(code)))
  files.set('live-cluster.js', await pageCode('cluster/page/main.ts', { MANIFESTS: manifests, STEPS: steps }))
  files.set('home.js', await pageCode('home/page/main.ts', { MANIFESTS: manifests }))
  files.set('editor.js', await pageCode('editor/page/step-editor.ts', { MANIFESTS: manifests }))
  files.set('cluster-terminal.js', await pageCode('cluster/page/cluster-terminal.ts', { MANIFESTS: manifests }))
  return files
}

function importableOf({ name }: Lab, modules: ModuleTexts): string[] {
  return [...modules.keys()].filter((path) => path.startsWith('kit/core/') || path.startsWith(`labs/${name}/given/`))
}

function kitOf(modules: ModuleTexts): ModuleTexts {
  return new Map([...modules].filter(([path]) => path.startsWith('kit/')))
}

function sourceChunks(sources: Sources): [string, string][] {
  const names = new Set([...sources.keys()].map(sourceChunkOf))
  const textsOf = (name: string) => new Map([...sources].filter(([path]) => sourceChunkOf(path) === name))
  return [...names].map((name) => [`${name}.js`, packChunk(name, textsOf(name))])
}

/** Modules that another chunk does not bring. */
function without(known: ModuleTexts, texts: ModuleTexts): ModuleTexts {
  return new Map([...texts].filter(([name]) => !known.has(name)))
}

export function labContent(root: string, lab: Lab): LabContent {
  const { files, tasks } = generateStubTree(root, lab.name)
  const inPage = (tests: readonly string[]) => tests.filter((test) => !NEEDS_TERMINAL.test(test))
  return {
    lab: { ...lab, steps: lab.steps.map((step) => ({ ...step, tests: inPage(step.tests) })) },
    tasks,
    stubs: Object.fromEntries([...files].map(([path, text]) => [`labs/${lab.name}/src/${path}`, text])),
    testsElsewhere: Object.fromEntries(
      lab.steps.map(({ id, tests }) => [id, tests.length - inPage(tests).length]).filter(([, count]) => count !== 0),
    ),
    demos: Object.fromEntries(lab.steps.map((step) => [step.id, withoutContexts(findDemo(root, lab, step))])),
    hasSolutions: !existsSync(join(root, 'solutions', lab.name, 'bundle.mjs')),
  }
}

/** A page's terminal can reach no other cluster, so its commands need no `--context`. */
function withoutContexts(demo: DemoSource | undefined): DemoSource | undefined {
  const shortened = (script: DemoScript) => ({
    ...script,
    commands: script.commands.map((command) => command.replaceAll(/ --context=\S+/g, '')),
  })
  if (demo && 'script' in demo) return { script: shortened(demo.script) }
  return demo?.situation ? { ...demo, situation: shortened(demo.situation) } : demo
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
