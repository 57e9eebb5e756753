/**
 * All files of an edition for the classroom, as texts in memory: the kit without solutions, mutants, and the tests and tools of those
 * who write labs.
 *
 * A lab that is offered has its guide, lessons, stubs and tests. Of all labs, also of those that are not offered, the
 * given code is there, and the solution as a packed bundle.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { INDEX } from '#course/guides/reading-path.ts'
import { PACKED_PARTS } from '#course/runner/parts/solution-files.ts'
import { generateStubTree, labNames, STUBS } from '#course/stubs/stub-tree.ts'
import { kitVersion, VERSION_FILE } from '#incidents/kit-version.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { readChapters } from '#lessons/engine/read-chapters.ts'
import { FOR_MAINTAINERS } from '../launch/command-list.mjs'
import { guideFiles, withoutUnansweredQuestions } from './guide-files.ts'
import { createImportGraph } from './import-graph.ts'
import { chapterFiles, withoutBrokenLinks } from './lesson-files.ts'
import { packIncidents, packParts, packSolution } from './pack-solutions.ts'
import { WITHOUT_RECIPES, withoutRecipes } from './recipes.ts'
import { ATTRIBUTES, IGNORED, packageFor, publishingPageFor, readmeFor, template, typesFor } from './texts.ts'

/** By path from the edition's root. */
export type EditionFiles = Map<string, string | Buffer>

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
  'kit/upstream-names.md',
]
const KIT_FOLDERS = [
  'core',
  'cluster',
  'course',
  'examples',
  'incidents',
  'loading',
  'pages',
  'shop',
  'simulation',
  'simulators',
  'workshop',
  'testing',
]
/** `checker` and the like would need the solutions, the others test the kit itself. `start.mjs` says so. */
const COMMANDS_LEFT_OUT = ['checker', 'edition', 'new', 'solution', ...FOR_MAINTAINERS].join('|')
const LEFT_OUT = [
  /\.test\.ts$|\.fixture\.|\/test-(attempts|incident)\.ts$/,
  new RegExp(`^cli/(${COMMANDS_LEFT_OUT})(\\.ts$|/)`),
  /^kit\/course\/mutants\.ts$/,
  // In the first release, the code of some of today's steps was given.
  /^kit\/course\/migrate\/(record-stubs|stubs-)/,
]
/** These have the causes and the repairs. */
const INCIDENT_FILE = /^kit\/incidents\/((workloads|clusters|components)\/[^/]+|monday)\/.*\.ts$/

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
  const files: EditionFiles = new Map()
  const copy = (path: string) => files.set(path, readFileSync(join(root, path)))
  const copyFolder = (folder: string) => {
    for (const path of listFiles(join(root, folder), true)) copy(`${folder}/${path}`)
  }

  // An installed kit has no lock file, and lacks most of the hidden files.
  for (const path of ROOT_FILES) if (existsSync(join(root, path))) copy(path)
  for (const folder of KIT_FOLDERS) copyFolder(`kit/${folder}`)
  copyFolder('cli')
  for (const path of files.keys()) if (LEFT_OUT.some((pattern) => pattern.test(path))) files.delete(path)

  for (const name of labNames(root)) {
    const isOffered = offered.some((lab) => lab.name === name)
    copyFolder(`labs/${name}/given`)
    for (const [path, text] of generateStubTree(root, name).files) {
      files.set(`labs/${name}/${STUBS}/${path}`, text)
      if (isOffered) files.set(`labs/${name}/src/${path}`, text)
    }
    for (const [path, text] of await packSolution(root, name)) files.set(`solutions/${name}/${path}`, text)
    if (!isOffered) continue
    files.set(`solutions/${name}/${PACKED_PARTS}`, await packParts(root, name))
    for (const path of ['lab.yaml', '.stubs.json']) copy(`labs/${name}/${path}`)
    for (const path of publicTests(root, offered.find((lab) => lab.name === name)!)) copy(`labs/${name}/${path}`)
    const labYaml = `labs/${name}/lab.yaml`
    if (!withRecipes) files.set(labYaml, withoutRecipes(String(files.get(labYaml))))
  }
  const guides = guideFiles(root, offered)
  for (const [path, text] of guides) files.set(path, text)
  const chapters = readChapters(root).filter((chapter) => offered.some(({ name }) => name === chapter.lab))
  const lessons = chapters.flatMap((chapter) => [...chapterFiles(root, chapter, withCheckpoints)])
  for (const [path, text] of lessons) files.set(path, text)
  const read = (path: string) => String(files.get(path) ?? readFileSync(join(root, path)))
  for (const path of createImportGraph(read).loadedBy(files.keys(), true)) if (!files.has(path)) copy(path)
  const incidents = [...files.keys()].filter((path) => INCIDENT_FILE.test(path))
  for (const [path, text] of await packIncidents(root, incidents)) files.set(path, text)

  if (!withRecipes) files.set(WITHOUT_RECIPES, 'This edition was written with --no-recipes.\n')
  files.set(VERSION_FILE, `${kitVersion(root)}\n`)
  files.set('.gitignore', IGNORED)
  files.set('.gitattributes', ATTRIBUTES)
  files.set('README.md', readmeFor(offered, withCheckpoints))
  files.set('docs/publishing.md', publishingPageFor(root))
  files.set('.github/workflows/classroom.yml', template('classroom.yml'))
  files.set('package.json', packageFor(root))
  for (const folder of ['kit', 'labs']) files.set(`${folder}/tsconfig.json`, typesFor(root, folder, offered))
  const pages = [...files.keys()].filter((path) => /^(docs|(kit\/course|labs\/[^/]+)\/lessons)\/.*\.md$/.test(path))
  const guidePages = [...guides.keys()].filter((path) => path.endsWith('.md'))
  for (const path of [...pages, ...guidePages]) {
    const page = withoutBrokenLinks(path, read(path), (target) => files.has(target))
    files.set(path, path === INDEX.source ? withoutUnansweredQuestions(page) : page)
  }
  return files
}
