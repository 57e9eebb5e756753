/**
 * What a teacher has chosen for an edition. The edition has a record of the choices, so that they stay when it is
 * written again without options.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { EDITION_CHOICES, HANDED_OUT } from '#course/stubs/stub-tree.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { hasEdition } from './folder-kind.ts'

export interface Choices {
  /** The labs that students work on. */
  readonly labs: readonly Lab[]
  readonly withCheckpoints: boolean
  readonly withRecipes: boolean
}

/** Of the record's format. */
const VERSION = 1

/** The content of `EDITION_CHOICES`. */
export function recordOf({ labs, withCheckpoints, withRecipes }: Choices): string {
  const record = {
    version: VERSION,
    labs: labs.map(({ number }) => number),
    checkpoints: withCheckpoints,
    recipes: withRecipes,
  }
  return `${JSON.stringify(record, null, 2)}\n`
}

/** Returns undefined if the folder has no edition yet, and `'lost'` if its record is missing or damaged. */
export function readChoices(folder: string, catalog: readonly Lab[]): Choices | 'lost' | undefined {
  if (!hasEdition(folder)) return undefined
  if (existsSync(join(folder, EDITION_CHOICES))) return readRecord(join(folder, EDITION_CHOICES), catalog)
  const paths = handedOutPaths(folder)
  return paths.includes(EDITION_CHOICES) ? 'lost' : choicesOfEarlierEdition(folder, paths, catalog)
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

function readRecord(file: string, catalog: readonly Lab[]): Choices | 'lost' {
  const { version, labs, checkpoints, recipes } = readObject(file)
  if (typeof version === 'number' && version > VERSION) {
    throw new UsageError(
      `Nothing was written. A newer version of the kit has written ${file}, so update your kit first.`,
    )
  }
  if (!Array.isArray(labs) || typeof checkpoints !== 'boolean' || typeof recipes !== 'boolean') return 'lost'
  const known = catalog.filter(({ number }) => labs.includes(number))
  return known.length > 0 ? { labs: known, withCheckpoints: checkpoints, withRecipes: recipes } : 'lost'
}

/** Up to version 2.0, editions had no record, so only their files show the choices. */
function choicesOfEarlierEdition(folder: string, paths: readonly string[], catalog: readonly Lab[]): Choices {
  const diffs = paths.filter((path) => /^labs\/[^/]+\/lessons\/.*\.diff$/.test(path))
  const chapters = new Set(diffs.map((path) => posix.dirname(path)))
  return {
    labs: catalog.filter(({ name }) => paths.includes(`labs/${name}/lab.yaml`)),
    // Without checkpoints, a chapter has only the diff of its start file.
    withCheckpoints: diffs.length > chapters.size,
    withRecipes: !existsSync(join(folder, 'labs/.without-recipes')),
  }
}

/** The teacher may have added or deleted files, so the folder itself counts only if the hashes are damaged. */
function handedOutPaths(folder: string): string[] {
  const paths = Object.keys(readObject(join(folder, HANDED_OUT)))
  if (paths.some((path) => path.endsWith('/lab.yaml'))) return paths
  return listFiles(join(folder, 'labs')).map((path) => `labs/${path}`)
}

/** A file that is missing or damaged has no fields. */
function readObject(file: string): Record<string, unknown> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) ?? {}
  } catch {
    return {}
  }
}
