/**
 * `npm run edition -- --out DIR [--labs 1,3] [--checkpoints] [--no-recipes] [--gradescope FILE.zip]`: writes a kit
 * to hand out to a class, without the solutions and the kit's own tests.
 *
 * `--out DIR`: the folder to write to. If it has an edition already, your changes in it are kept, and the
 * previous version goes to DIR-backups.
 *
 * `--labs 1,3`: the labs that students work on. Finished components replace the others. The default is all labs.
 * With `--labs small`, the edition has all labs, and the autograder for Gradescope grades the small components, which
 * students build in the lessons.
 *
 * `--checkpoints`: include the checkpoints, our version of the file after each lesson. Students who are stuck can
 * continue from a checkpoint, but they can also read the solution of each chapter.
 *
 * `--no-recipes`: leave out the hints that are nearly the code. Later versions in the same folder leave them out, too,
 * until you add `--recipes`.
 *
 * `--gradescope FILE.zip`: write an autograder for Gradescope for the same labs. It contains the solutions, so do not hand it out.
 */

import { existsSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { frontPageOf } from '#course/guides/guide-files.ts'
import { readExports } from '#course/migrate/homes.ts'
import { SMALL, select } from '#course/runner/session/selection.ts'
import { createProgressLine } from '#course/terminal/progress-line.ts'
import { UsageError } from '#course/terminal/usage-error.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { autograderFor } from './edition/autograder.ts'
import { editionFiles } from './edition/edition-files.ts'
import { adviceAboutSteps } from './edition/moved-steps.ts'
import { describeRecipes, removeRecipes, WITHOUT_RECIPES } from './edition/recipes.ts'
import { MINE } from './edition/teachers-changes.ts'
import { adviceAboutReadme } from './edition/texts.ts'
import { describeWritten, isFree, writeEdition } from './edition/write-edition.ts'

export async function main(args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: {
      out: { type: 'string' },
      labs: { type: 'string' },
      checkpoints: { type: 'boolean', default: false },
      recipes: { type: 'boolean', default: false },
      'no-recipes': { type: 'boolean', default: false },
      gradescope: { type: 'string' },
    },
  })
  if (!values.out && !values.gradescope)
    throw new UsageError('Name a folder to write to, for example: npm run edition -- --out ../classroom')
  if (values.recipes && values['no-recipes']) throw new UsageError('Choose either --recipes or --no-recipes.')
  const isShortPath = values.labs === SMALL
  const labs = chooseLabs(readCatalog(), isShortPath ? undefined : values.labs)
  if (values.out) {
    const hadRecipes = !existsSync(resolve(values.out, WITHOUT_RECIPES))
    const withRecipes = values.recipes || (hadRecipes && !values['no-recipes'])
    await write(resolve(values.out), labs, values.checkpoints, withRecipes)
  }
  if (values.gradescope) {
    const graded = isShortPath ? [SMALL] : labs.map((lab) => String(lab.number))
    writeFileSync(resolve(values.gradescope), autograderFor(root, graded))
    console.log(
      `${values.gradescope} is the autograder for Gradescope. It contains the solutions, so do not hand it out.`,
    )
  }
  return 0
}

async function write(
  folder: string,
  labs: readonly Lab[],
  withCheckpoints: boolean,
  withRecipes: boolean,
): Promise<void> {
  if (!isFree(folder))
    throw new UsageError(`${folder} has other files in it. Name an empty folder, or one with an edition.`)
  const progress = createProgressLine(process.stdout)
  progress.show('Writing the edition')
  const files = await editionFiles(root, labs, { withCheckpoints, withRecipes })
  const written = writeEdition(folder, files, readExports(root), 'beside')
  if (!withRecipes) removeRecipes(folder)
  progress.clear()
  const titles = labs.map((lab) => `${lab.number} (${lab.title})`).join(', ')
  console.log(`The edition with lab${labs.length > 1 ? 's' : ''} ${titles} is in ${folder}`)
  console.log(
    withCheckpoints
      ? 'Its lessons have checkpoints, so students can read the solution of each chapter.'
      : 'Its lessons have no checkpoints. --checkpoints adds them.',
  )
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
