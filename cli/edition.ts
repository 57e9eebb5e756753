/**
 * `npm run edition -- --out DIR [--labs 1,3] [--checkpoints] [--no-recipes] [--gradescope FILE.zip]`: writes a kit
 * to hand out to a class, without the solutions and the kit's own tests.
 *
 * `--out DIR`: the folder to write to. If it has an edition already, your changes in it are kept, and the
 * previous version goes to DIR-backups. The edition keeps its labs, checkpoints and hints, unless you name others.
 *
 * `--labs 1,3`: the labs that students work on. Finished components replace the others. A new edition has all labs.
 * With `--labs small`, the edition has all labs, and the autograder for Gradescope grades the small components, which
 * students build in the lessons.
 *
 * `--checkpoints`: include the checkpoints, our version of the file after each lesson. Students who are stuck can
 * continue from a checkpoint, but they can also read the solution of each chapter. `--no-checkpoints` takes them out again.
 *
 * `--no-recipes`: leave out the hints that are nearly the code. `--recipes` brings them back.
 *
 * `--gradescope FILE.zip`: write an autograder for Gradescope for the same labs. It contains the solutions, so do not hand it out.
 */

import { existsSync } from 'node:fs'
import { basename, dirname, resolve, sep } from 'node:path'
import { parseArgs } from 'node:util'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { frontPageOf } from '#course/guides/guide-files.ts'
import { readExports } from '#course/migrate/homes.ts'
import { SMALL, select } from '#course/runner/session/selection.ts'
import { EDITION_CHOICES, HANDED_OUT } from '#course/stubs/stub-tree.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { refuseRepeatedOptions } from '#terminal/repeated-options.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { loadAddOnEditions } from './edition/add-on-edition.ts'
import { autograderFor, readGraded } from './edition/autograder.ts'
import { type Choices, describeChanges, readChoices } from './edition/choices.ts'
import { editionFiles } from './edition/edition-files.ts'
import { hasLostHashes, isFree, isWorkshop } from './edition/folder-kind.ts'
import { adviceAboutSteps } from './edition/moved-steps.ts'
import { describeRecipes, removeRecipes } from './edition/recipes.ts'
import { MINE } from './edition/teachers-changes.ts'
import { adviceAboutReadme } from './edition/texts.ts'
import { writeTeachersFolder } from './edition/write-teachers-folder.ts'
import { describeWritten } from './edition/written.ts'

const OPTIONS = {
  out: { type: 'string' },
  labs: { type: 'string' },
  checkpoints: { type: 'boolean' },
  'no-checkpoints': { type: 'boolean' },
  recipes: { type: 'boolean' },
  'no-recipes': { type: 'boolean' },
  gradescope: { type: 'string' },
} as const

export async function main(args: string[]): Promise<number> {
  const { folder, zip, labs: typed, withCheckpoints, withRecipes } = readOptions(args)
  const catalog = readCatalog()
  if (folder) refuseOtherFolder(folder)
  const isAllNamed = [typed, withCheckpoints, withRecipes].every((option) => option !== undefined)
  const before = folder ? choicesBefore(folder, catalog, isAllNamed) : undefined
  const gradedBefore = zip ? readGraded(zip) : undefined
  // Without --labs, an edition keeps its labs, and an autograder takes those of the edition, or else keeps its own.
  const named = typed ?? (before?.labs.length ? numbersOf(before.labs) : folder ? undefined : gradedBefore?.join())
  const labs = chooseLabs(catalog, named === SMALL ? undefined : named)
  if (folder) {
    const choices = {
      labs,
      withCheckpoints: withCheckpoints ?? before?.withCheckpoints ?? false,
      withRecipes: withRecipes ?? before?.withRecipes ?? true,
    }
    await write(folder, choices)
    for (const line of before ? describeChanges(before, choices) : []) console.log(line)
  }
  if (zip) {
    const isShortPath = (typed ?? gradedBefore?.join()) === SMALL
    writeAutograder(zip, isShortPath ? SMALL : numbersOf(labs), gradedBefore?.join())
  }
  return 0
}

function readOptions(args: string[]) {
  const { values } = parseArgs({ args, options: OPTIONS })
  refuseRepeatedOptions(args, OPTIONS)
  const { out, gradescope, labs } = values
  if (out === '' || gradescope === '' || (!out && !gradescope))
    throw new UsageError('Name a folder to write to, for example: npm run edition -- --out ../classroom')
  const choose = (name: 'checkpoints' | 'recipes') => {
    const [isOn, isOff] = [values[name], values[`no-${name}`]]
    if (isOn && isOff) throw new UsageError(`Choose either --${name} or --no-${name}.`)
    if ((isOn || isOff) && !out) throw new UsageError(`--${isOn ? '' : 'no-'}${name} needs --out DIR for the edition.`)
    return isOff ? false : isOn
  }
  const folder = out && resolve(out)
  const zip = gradescope && resolve(gradescope)
  if (zip && folder && (zip + sep).startsWith(folder + sep)) {
    throw new UsageError(
      'The autograder contains the solutions, so it must not lie in the edition. Choose another place.',
    )
  }
  return { folder, zip, labs, withCheckpoints: choose('checkpoints'), withRecipes: choose('recipes') }
}

function refuseOtherFolder(folder: string): void {
  if (!isFree(folder))
    throw new UsageError(`${folder} has other files in it. Name an empty folder, or one with an edition.`)
  if (isWorkshop(folder)) {
    throw new UsageError(`${folder} is a workshop with the solutions. Name an empty folder, or one with an edition.`)
  }
  if (hasLostHashes(folder)) {
    throw new UsageError(
      `Nothing was written. The hidden file ${HANDED_OUT} in ${folder} is missing or damaged, so a new version would undo your changes there.\n` +
        'Put that file back, from Git or from a copy that you have handed out. Or name an empty folder, and make your changes again.',
    )
  }
}

/** @param isAllNamed whether the options make every choice, so that none needs the record */
function choicesBefore(folder: string, catalog: readonly Lab[], isAllNamed: boolean): Choices | undefined {
  const choices = readChoices(folder, catalog)
  if (choices !== 'lost') return choices
  if (isAllNamed) return undefined
  throw new UsageError(
    `Nothing was written. ${resolve(folder, EDITION_CHOICES)}, the record of your choices, is missing or damaged.\n` +
      'Name them all again: --labs, --checkpoints or --no-checkpoints, and --recipes or --no-recipes.',
  )
}

/** @param graded as the checker's `--lab` takes it */
function writeAutograder(zip: string, graded: string, before: string | undefined): void {
  writeFiles(dirname(zip), [[basename(zip), autograderFor(root, graded.split(','))]])
  console.log(`${zip} is the autograder for Gradescope. It contains the solutions, so do not hand it out.`)
  const change = before === undefined || before === graded ? '' : `, and no longer --labs ${before}`
  console.log(`It grades --labs ${graded}${change}.`)
}

function numbersOf(labs: readonly Lab[]): string {
  return labs.map(({ number }) => number).join()
}

async function write(folder: string, choices: Choices): Promise<void> {
  const { labs, withRecipes } = choices
  const progress = createProgressLine(process.stdout)
  progress.show('Writing the edition')
  const files = await editionFiles(root, labs, choices)
  const written = writeTeachersFolder(folder, files, readExports(root))
  if (!withRecipes) removeRecipes(folder)
  progress.clear()
  const titles = labs.map((lab) => `${lab.number} (${lab.title})`).join(', ')
  console.log(`The edition with lab${labs.length > 1 ? 's' : ''} ${titles} is in ${folder}`)
  for (const { describeChoices } of await loadAddOnEditions()) {
    if (describeChoices) console.log(describeChoices(choices))
  }
  console.log(describeRecipes(folder, withRecipes))
  const previous = written.previous && resolve(folder, written.previous)
  for (const line of describeWritten({ ...written, previous })) console.log(line)
  const advice = adviceAboutReadme(folder)
  if (advice) console.log(advice)
  const unmerged = ['labs', 'solutions'].flatMap((each) =>
    listFiles(resolve(root, each), true).flatMap((path) => (MINE.test(path) ? `${each}/${path}` : [])),
  )
  if (unmerged.length > 0) {
    console.log(`An update has set aside your changes in ${unmerged.join(', ')}. This edition does not have them.`)
    console.log('To get them back, see "Changing the course" in docs/teaching.md.')
  }
  for (const lab of labs) {
    const setAside = unmerged.filter((path) => path.startsWith(frontPageOf(lab)))
    const lines = [...adviceAboutSteps(folder, lab), ...setAside.flatMap((path) => adviceAboutSteps(root, lab, path))]
    for (const line of lines) console.log(line)
  }
  const backups = resolve(folder, '.lab/backups')
  if (existsSync(backups))
    console.log(`${backups} has older versions. Remove it before you hand out the folder as a zip.`)
}

function chooseLabs(catalog: readonly Lab[], words: string | undefined): readonly Lab[] {
  if (words === undefined) return catalog
  const chosen = words.split(',').map((word) => select(catalog, word.trim()))
  const step = chosen.find((each) => each.step)?.step
  if (step)
    throw new UsageError(`Steps of a lab build on each other, so an edition has whole labs, not step ${step.id}.`)
  return catalog.filter((lab) => chosen.some((each) => each.lab === lab))
}
