/** All files of a workshop: the kit with its solutions, as the package has it, and stubs to work on. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { generateStubTree, labNames, STUBS } from '#course/stubs/stub-tree.ts'
import { listKitFiles } from '#kit/kit-folders.ts'
import { COMMANDS, FOR_MAINTAINERS } from '../launch/command-list.mjs'
import type { EditionFiles } from './add-on-edition.ts'
import { codeFiles } from './code-files.ts'
import { EDITOR_FILES } from './edition-files.ts'
import { bookFiles } from './guide-files.ts'
import { ATTRIBUTES, IGNORED, IGNORED_FOR_GRADING, INSTALL_TOOLS } from './texts.ts'

const ROOT_FILES = [
  ...EDITOR_FILES,
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
  'pnpm-workspace.yaml',
  'tsconfig.json',
  'tsconfig.browser.json',
  'vitest.config.ts',
  'labs/tsconfig.json',
]
/** These need `tests/` or `authoring/`. A packed kit lacks them anyway, but a linked clone has them. */
const COMMANDS_LEFT_OUT = COMMANDS.filter(({ name }) => FOR_MAINTAINERS.includes(name) && name !== 'test')
const PARTS_OF_LABS = ['.stubs.json', 'lab.yaml']

export function workshopFiles(root: string): EditionFiles {
  const files: EditionFiles = new Map([
    ['.gitignore', IGNORED + IGNORED_FOR_GRADING],
    ['.gitattributes', ATTRIBUTES],
  ])
  const copy = (path: string) => files.set(path, readFileSync(join(root, path)))
  for (const path of [...ROOT_FILES, ...bookFiles(root, labNames(root))]) copy(path)
  for (const path of [...listKitFiles(root, 'docs'), ...codeFiles(root)]) copy(path)
  for (const { file } of COMMANDS_LEFT_OUT) files.delete(file)
  for (const name of labNames(root)) {
    for (const part of PARTS_OF_LABS) copy(`labs/${name}/${part}`)
    for (const part of ['given', 'tests']) listKitFiles(root, `labs/${name}/${part}`, true).forEach(copy)
    for (const [path, text] of generateStubTree(root, name).files) {
      files.set(`labs/${name}/${STUBS}/${path}`, text)
      files.set(`labs/${name}/src/${path}`, text)
    }
  }
  return files.set('package.json', packageOf(root, files))
}

interface Package {
  name: string
  scripts: Record<string, string>
  devDependencies: Record<string, string>
  bin?: unknown
  exports?: unknown
  files?: unknown
}

/** With the commands that the workshop has, and the types that an editor wants. */
function packageOf(root: string, files: EditionFiles): string {
  const {
    bin: _,
    exports: __,
    files: ___,
    ...settings
  } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Package
  const isHere = (script: string) => {
    const command = /start\.mjs (\w+)$/.exec(script)?.[1]
    return COMMANDS.some(({ name, file }) => name === command && files.has(file))
  }
  const only = (entries: Record<string, string>, isKept: (name: string, value: string) => boolean) =>
    Object.fromEntries(Object.entries(entries).filter(([name, value]) => isKept(name, value)))
  const scripts = only(settings.scripts, (_name, script) => isHere(script))
  const devDependencies = only(settings.devDependencies, (name) => name === 'typescript' || name.startsWith('@types/'))
  const typecheck = `${INSTALL_TOOLS} && tsc -p labs`
  return `${JSON.stringify({ ...settings, scripts: { ...scripts, typecheck }, devDependencies }, null, 2)}\n`
}
