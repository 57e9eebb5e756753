/** Puts a merged version into a folder, after a backup. No file of the old version stays behind, and none is lost. */
import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { backupFolder, HANDED_OUT } from '#course/stubs/stub-tree.ts'
import { KIT_FOLDERS } from '#kit/kit-folders.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { renameSync } from '#kit/system/files.mjs'
import type { Tree } from '../update/repository.ts'
import type { FolderVersions } from './read-folder.ts'

/**
 * Returns the backup's path from the folder, or undefined if the folder had no edition.
 *
 * @param backupHome the backup goes below this path from the folder
 */
export function replaceFiles(
  folder: string,
  { isOld, target, handedOut, contentOf }: FolderVersions,
  merged: Tree,
  backupHome: string,
): string | undefined {
  const outdated = handedOut.filter((path) => !merged.has(path) && !path.split('/').includes('..'))
  const previous = isOld ? backUp(folder, [...target.keys(), ...outdated], backupHome) : undefined
  for (const path of outdated) rmSync(join(folder, path), { force: true })
  const files = [...merged].map(([path, { id }]) => [path, contentOf(id)] as const)
  const hashes = Object.fromEntries([...target].map(([path, { id }]) => [path, id]))
  writeFiles(folder, [...files, [HANDED_OUT, JSON.stringify(hashes)]])
  return previous
}

/** @param changing paths that will be written or removed */
function backUp(folder: string, changing: readonly string[], home: string): string {
  const free = join(home, backupFolder(join(folder, home), 'edition', new Date()))
  mkdirSync(join(folder, free), { recursive: true })
  for (const each of KIT_FOLDERS) {
    if (existsSync(join(folder, each))) renameSync(join(folder, each), join(folder, free, each))
  }
  // Of the other folders, only these files change.
  for (const path of changing) if (existsSync(join(folder, path))) cpSync(join(folder, path), join(folder, free, path))
  return free
}
