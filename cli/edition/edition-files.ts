/**
 * All files of an edition for the classroom, as texts in memory: the kit without solutions, mutants, and the tests and tools of those
 * who write labs.
 *
 * A lab that is offered has its guide, stubs and tests. Of all labs, also of those that are not offered, the given code
 * is there, and the solution as a packed bundle. Each add-on prepares its own files.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { INDEX } from '#course/guides/reading-path.ts'
import { PACKED_PARTS } from '#course/runner/parts/solution-files.ts'
import { EDITION_CHOICES, generateStubTree, labNames, STUBS } from '#course/stubs/stub-tree.ts'
import { listKitFiles } from '#kit/kit-folders.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { COMMANDS, FOR_MAINTAINERS } from '../launch/command-list.mjs'
import { type EditionFiles, loadAddOnEditions } from './add-on-edition.ts'
import { type Choices, recordOf } from './choices.ts'
import { codeFiles } from './code-files.ts'
import { guideFiles, withoutBrokenLinks, withoutUnansweredQuestions } from './guide-files.ts'
import { createImportGraph } from './import-graph.ts'
import { packParts, packSolution } from './pack-solutions.ts'
import { withoutRecipes } from './recipes.ts'
import { ATTRIBUTES, IGNORED, packageFor, readmeFor, template, typesFor } from './texts.ts'

/** What a learner's editor and assistant read. */
export const EDITOR_FILES = [
  'AGENTS.md',
  'CLAUDE.md',
  'GEMINI.md',
  '.vscode/extensions.json',
  '.vscode/launch.json',
  '.vscode/settings.json',
  '.vscode/tasks.json',
]
const ROOT_FILES = [
  ...EDITOR_FILES,
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.browser.json',
  'vitest.config.ts',
  '.npmrc',
  'pnpm-workspace.yaml',
  '.editorconfig',
  'CHANGELOG.md',
  'LICENSE',
  '.devcontainer/devcontainer.json',
  'docs/empty-files.md',
  'docs/browser.md',
  'docs/incidents.md',
  'docs/cluster.md',
  'docs/own-code.md',
  'docs/small-cluster.md',
  'docs/other-clusters.md',
  'docs/own-app.md',
  'docs/dashboard.md',
  'docs/compatibility.md',
  'docs/architecture.md',
  'docs/glossary.md',
]
/** `checker` and the like would need the solutions, the others test the kit itself. `run-command.mjs` says so. */
const COMMANDS_LEFT_OUT = ['checker', 'edition', 'new', 'solution', ...FOR_MAINTAINERS]
/** Such a command's file, and the folder of the same name beside it. */
const CODE_OF_COMMANDS = COMMANDS.filter(({ name }) => COMMANDS_LEFT_OUT.includes(name)).flatMap(({ file }) => [
  file,
  file.replace(/\.ts$/, '/'),
])
const LEFT_OUT = [
  /^(checker|solutions)\//,
  /^extras\/[^/]+\/(edition|grading)\//,
  /\.fixture\./,
  /^kit\/(README\.md|course\/mutants\.ts)$/,
  // In the first release, the code of some of today's steps was given.
  /^kit\/course\/migrate\/(record-stubs|stubs-)/,
]
/** A student's update starts this program of the new edition. */
const UPDATER = 'cli/edition/take-edition.ts'

/** The checker's `--hidden` takes tests from folders that are named after steps. */
const HIDDEN_FOLDER = /\/(hidden|\d+\.\d+)\//

/** The tests that the lab's steps name, and their helpers, as paths from the lab's folder. */
export function publicTests(root: string, { name, steps }: Lab): string[] {
  const named = new Set(steps.flatMap(({ tests }) => tests))
  return listFiles(join(root, 'labs', name, 'tests'), true)
    .map((path) => `tests/${path}`)
    .filter((path) => named.has(path) || !(HIDDEN_FOLDER.test(path) || /\.(test|spec)\.\w+$/.test(path)))
}

/** @param offered the labs that learners work on */
export async function editionFiles(
  root: string,
  offered: readonly Lab[],
  { withCheckpoints = false, withRecipes = true } = {},
): Promise<EditionFiles> {
  const choices = { labs: offered, withCheckpoints, withRecipes }
  const files: EditionFiles = new Map(copiedPaths(root).map((path) => [path, readFileSync(join(root, path))]))
  for (const name of labNames(root)) await addLab(files, root, name, choices)
  const guides = guideFiles(root, offered)
  for (const [path, text] of guides) files.set(path, text)
  for (const addOn of await loadAddOnEditions()) await addOn.prepareFiles(files, root, choices)

  files.set(EDITION_CHOICES, recordOf(choices))
  files.set('.gitignore', IGNORED)
  files.set('.gitattributes', ATTRIBUTES)
  files.set('README.md', readmeFor(offered, withCheckpoints))
  files.set('.github/workflows/classroom.yml', template('classroom.yml'))
  files.set('package.json', packageFor(root))
  for (const folder of ['kit', 'labs']) files.set(`${folder}/tsconfig.json`, typesFor(root, folder, offered))
  // An editor looks for the settings in the folders above a file.
  files.set('extras/tsconfig.json', '{ "extends": "../kit/tsconfig.json" }\n')

  const isPage = (path: string) => path.endsWith('.md') && (guides.has(path) || /^(docs|extras)\//.test(path))
  for (const path of [...files.keys()].filter(isPage)) {
    const page = withoutBrokenLinks(path, String(files.get(path)), (target) => files.has(target))
    files.set(path, path === INDEX.source ? withoutUnansweredQuestions(page) : page)
  }
  refuseMissingImports(files)
  return files
}

/** The files outside the labs that an edition has as they are, unless an add-on changes them. */
function copiedPaths(root: string): string[] {
  // An installed kit has no lock file, and lacks most of the hidden files.
  const atRoot = ROOT_FILES.filter((path) => existsSync(join(root, path)))
  const isLeftOut = (path: string) =>
    LEFT_OUT.some((pattern) => pattern.test(path)) || CODE_OF_COMMANDS.some((start) => path.startsWith(start))
  const loadedByUpdater = createImportGraph((path) => readFileSync(join(root, path), 'utf8')).loadedBy([UPDATER], true)
  const isOfUpdater = (path: string) => path.startsWith('cli/edition/') && loadedByUpdater.has(path)
  return [...atRoot, ...codeFiles(root).filter((path) => !isLeftOut(path) || isOfUpdater(path))]
}

async function addLab(files: EditionFiles, root: string, name: string, { labs, withRecipes }: Choices): Promise<void> {
  const copy = (path: string) => files.set(path, readFileSync(join(root, path)))
  const offered = labs.find((lab) => lab.name === name)
  for (const path of listKitFiles(root, `labs/${name}/given`, true)) copy(path)
  for (const [path, text] of generateStubTree(root, name).files) {
    files.set(`labs/${name}/${STUBS}/${path}`, text)
    if (offered) files.set(`labs/${name}/src/${path}`, text)
  }
  for (const [path, text] of await packSolution(root, name)) files.set(`solutions/${name}/${path}`, text)
  if (!offered) return
  files.set(`solutions/${name}/${PACKED_PARTS}`, await packParts(root, name))
  for (const path of ['lab.yaml', '.stubs.json', ...publicTests(root, offered)]) copy(`labs/${name}/${path}`)
  const labYaml = `labs/${name}/lab.yaml`
  if (!withRecipes) files.set(labYaml, withoutRecipes(String(files.get(labYaml))))
}

/** A file that is left out is not added because another one imports it: it may have answers, or hidden tests. */
export function refuseMissingImports(files: EditionFiles): void {
  const graph = createImportGraph((path) => String(files.get(path)))
  for (const path of files.keys()) {
    const missing = graph.importsOf(path).find(({ to, isPackage }) => !isPackage && !files.has(to))
    if (missing) {
      throw new UsageError(
        `Nothing was written. ${path} imports ${missing.to}, which is not part of an edition.\n` +
          "If students may read that file, move it into the lab's folder tests.",
      )
    }
  }
}
