/**
 * The one list of the folders that make up the kit, for all code that copies, packs or hashes it.
 *
 * A missing folder is an error. If it were skipped, a folder that has moved would silently drop out of each copy.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from './system/file-tree.ts'

/** The top folders that users get. The others, such as `authoring` and `tests`, are only for work on the kit itself. */
export const KIT_FOLDERS: readonly string[] = ['checker', 'cli', 'extras', 'kit', 'labs', 'solutions']

/** Returns `KIT_FOLDERS`, and throws if the kit in `root` lacks one of them. */
export function kitFoldersIn(root: string): readonly string[] {
  for (const folder of KIT_FOLDERS) demandFolder(root, folder)
  return KIT_FOLDERS
}

/**
 * The sorted paths from the root of the files below a folder, which must exist. Test files are left out unless
 * `withTests` is set.
 *
 * @param folder from the root, at any depth
 */
export function listKitFiles(root: string, folder: string, withTests = false): string[] {
  demandFolder(root, folder)
  return listFiles(join(root, folder), withTests).map((path) => `${folder}/${path}`)
}

function demandFolder(root: string, folder: string): void {
  if (!existsSync(join(root, folder))) throw new Error(`The kit in ${root} is incomplete: it has no folder ${folder}.`)
}
