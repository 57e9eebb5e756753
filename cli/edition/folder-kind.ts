/** What a folder holds, before an edition or a workshop is written into it. */
import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { HANDED_OUT, labNames, STUBS } from '#course/stubs/stub-tree.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { handedOutHashes } from './handed-out-hashes.ts'

/** Whether an edition may be written here without covering what somebody else has put there. */
export function isFree(folder: string): boolean {
  if (!existsSync(folder)) return true
  return statSync(folder).isDirectory() && (listFolder(folder).every((name) => name === '.git') || hasEdition(folder))
}

/** A workshop is written like an edition, but is the whole kit. No edition has the checker. */
export function isWorkshop(folder: string): boolean {
  return existsSync(join(folder, 'checker', 'judge'))
}

export function hasEdition(folder: string): boolean {
  if (existsSync(join(folder, HANDED_OUT))) return true
  return (
    existsSync(join(folder, 'labs')) && labNames(folder).some((lab) => existsSync(join(folder, 'labs', lab, STUBS)))
  )
}

/** The editions of version 0.2 never had hashes. They also lack the updater, which came with the hashes. */
export function hasLostHashes(folder: string): boolean {
  return existsSync(join(folder, 'kit/workshop/update/take-edition.ts')) && !handedOutHashes(folder)
}
