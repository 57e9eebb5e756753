/**
 * `npm run reset 3`: starts a lab over. It restores the original files, and the hints begin with the first one again.
 * `npm run reset 3.2` does so for one step. Other steps in the same file stay, and so do helpers that you export.
 *
 * Your version of the files is saved first, and the command prints where.
 *
 * Resetting a lab does not change its small component, which you build in the lessons. To start it over, name its step
 * or its chapter: `npm run reset scheduler`. Its lessons then begin again.
 */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { readCatalog, type Step } from '#course/catalog.ts'
import { closeHints } from '#course/runner/hints/opened-hints.ts'
import { addedNames } from '#course/runner/parts/judged-code.ts'
import { readForTrial } from '#course/runner/parts/solution-files.ts'
import { selectLab } from '#course/runner/session/selection.ts'
import { mixParts } from '#course/stubs/mix-parts.ts'
import {
  compareStubs,
  generateStubTree,
  keepCopies,
  type StubTree,
  stubPath,
  writeStubs,
} from '#course/stubs/stub-tree.ts'
import { fromEditable, toEditable } from '#kit/editable-text.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { loadChapters } from './launch/chapters.ts'
import { copyInto } from './shell/user-shell.mjs'

export async function main(args: string[]): Promise<number> {
  const { positionals } = parseArgs({ args, allowPositionals: true, options: {} })
  if (positionals.length > 1) {
    throw new UsageError(
      `Nothing was reset, because you have named more than one thing: ${positionals.join(' ')}. Name one lab, one ` +
        'step or one chapter, as in: npm run reset 3.2',
    )
  }
  const lessons = await loadChapters()
  const chapters = lessons.listChapters(root)
  const word = chapters.find(({ id }) => id === positionals[0])?.step ?? positionals[0]
  const { lab, step } = selectLab(readCatalog(), word, 'reset')
  const chapter = chapters.find((each) => each.step === step?.id)

  const tree = generateStubTree(root, lab.name)
  const wholeFiles = lab.steps.flatMap(({ whole, files }) => (whole ? files : []))
  const isReset = (path: string) => (step ? step.files.includes(path) : !wholeFiles.includes(path))
  const state = compareStubs(root, tree)
  const shared = step ? resetSharedFiles(tree, step, state.edited.filter(isReset)) : new Map<string, string>()
  const edited = state.edited.filter((path) => isReset(path) && shared.get(path) !== readOwn(tree, path))
  const steps = step ? [step] : lab.steps.filter(({ whole }) => !whole)
  const hadHints = closeHints(
    root,
    steps.map(({ id }) => id),
  )
  const aboutRecord = chapter && lessons.resetChapter(root, chapter.id)
  if (!aboutRecord && !hadHints && edited.length === 0 && !state.outdated.some(isReset)) {
    console.log(`Nothing to reset: you have not changed ${step ? `step ${step.id}` : `lab ${lab.number}`}.`)
    return 0
  }
  if (edited.length > 0) {
    const folder = keepCopies(root, lab.name, edited)
    console.log(`Your version of ${edited.length === 1 ? edited[0] : `${edited.length} files`} is saved\nin ${folder}/`)
    console.log(`To get it back: ${copyInto(folder, `labs/${lab.name}/src`)}`)
  }
  if (aboutRecord) console.log(aboutRecord)
  writeStubs(
    root,
    tree,
    state.edited.filter((path) => !isReset(path) || shared.has(path)),
  )
  writeFiles(
    join(root, 'labs', lab.name, 'src'),
    [...shared].map(([path, text]) => [path, fromEditable(text)]),
  )
  const name = step ? `Step ${step.id} (${step.title})` : `Lab ${lab.number} (${lab.title})`
  const start = aboutRecord ? `lesson ${chapter.id}` : `lab ${step?.id ?? lab.number}`
  console.log(`${name} is reset. Start with: npm run ${start}`)
  return 0
}

/**
 * The new texts of the files that have functions of other steps, too, or export a helper that other steps may use. Only
 * the step's own functions are reset there.
 */
function resetSharedFiles(tree: StubTree, step: Step, paths: readonly string[]): Map<string, string> {
  const texts = new Map<string, string>()
  for (const path of paths) {
    const file = `labs/${tree.lab}/src/${path}`
    const tasks = tree.tasks.filter((task) => task.file === file)
    const added = step.whole ? [] : addedNames({ read: (each) => readForTrial(root, each) }, file)
    const isShared = tasks.some((task) => task.step !== step.id) || added.some((name) => !name.includes('.'))
    if (!isShared) continue
    const symbols = tasks.filter((task) => task.step === step.id).map(({ symbol }) => symbol)
    try {
      texts.set(path, mixParts(readOwn(tree, path), tree.files.get(path)!, symbols, '2'))
    } catch {
      throw new UsageError(
        `Nothing was reset. ${file} also has code for other steps, and a syntax error or a missing ` +
          'function hides where that begins. Correct the file, or reset the whole lab.',
      )
    }
  }
  return texts
}

function readOwn({ lab }: StubTree, path: string): string {
  return toEditable(readFileSync(stubPath(root, lab, path)))
}
