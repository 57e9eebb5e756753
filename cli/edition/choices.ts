/** What a teacher has chosen for an edition. The choices stay when the edition is written again without options. */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { HANDED_OUT } from '#course/stubs/stub-tree.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { WITHOUT_RECIPES } from './recipes.ts'
import { hasEdition } from './write-edition.ts'

export interface Choices {
  readonly labs: readonly Lab[]
  readonly withCheckpoints: boolean
  readonly withRecipes: boolean
}

const DIFF = /^labs\/[^/]+\/lessons\/.*\.diff$/

/** Undefined if the folder has no edition yet. */
export function readChoices(folder: string, catalog: readonly Lab[]): Choices | undefined {
  if (!hasEdition(folder)) return undefined
  const paths = handedOutPaths(folder)
  const chapters = paths.filter((path) => DIFF.test(path)).map((path) => posix.dirname(path))
  return {
    labs: catalog.filter(({ name }) => paths.includes(`labs/${name}/lab.yaml`)),
    // Without checkpoints, a chapter has only the diff of its start file.
    withCheckpoints: new Set(chapters).size < chapters.length,
    withRecipes: !existsSync(join(folder, WITHOUT_RECIPES)),
  }
}

/** A sentence for each thing that students gain or lose with the new version. */
export function describeChanges(before: Choices, now: Choices): string[] {
  const left = before.labs.filter((lab) => !now.labs.includes(lab))
  const added = now.labs.filter((lab) => !before.labs.includes(lab))
  const all = [...before.labs, ...added].map(({ number }) => number).sort()
  const changed = (was: boolean, is: boolean, what: string) =>
    was === is ? [] : [`Changed: the edition ${is ? 'now has' : 'no longer has'} ${what}.`]
  return [
    ...added.flatMap((lab) => changed(false, true, `lab ${lab.number} (${lab.title})`)),
    ...left.flatMap((lab) => changed(true, false, `lab ${lab.number} (${lab.title})`)),
    ...(left.length > 0
      ? [`Students who update can no longer work on such a lab. To keep it, repeat the command with --labs ${all}.`]
      : []),
    ...changed(before.withCheckpoints, now.withCheckpoints, 'checkpoints'),
    ...changed(before.withRecipes, now.withRecipes, 'the hints that are nearly the code'),
  ]
}

/** The teacher may have added or deleted files, so the folder itself counts only if the record is damaged. */
function handedOutPaths(folder: string): string[] {
  try {
    const paths = Object.keys(JSON.parse(readFileSync(join(folder, HANDED_OUT), 'utf8')))
    if (paths.some((path) => path.endsWith('/lab.yaml'))) return paths
  } catch {
    // Writing the edition sets the damaged record aside.
  }
  return listFiles(join(folder, 'labs')).map((path) => `labs/${path}`)
}
