/** The record of the files that an edition has written into a folder. */
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { HANDED_OUT } from '#course/stubs/stub-tree.ts'
import { isJunk } from '#kit/system/junk-files.ts'

/** By path from the folder. */
export type Hashes = Readonly<Record<string, string>>

/** Returns undefined if the record is missing or damaged. */
export function handedOutHashes(folder: string): Hashes | undefined {
  try {
    const hashes: unknown = JSON.parse(readFileSync(join(folder, HANDED_OUT), 'utf8'))
    const isFile = (path: string) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile() ?? true
    const isEntry = ([path, hash]: [string, unknown]) => typeof hash === 'string' && isFile(path)
    const isObject = typeof hashes === 'object' && hashes !== null && !Array.isArray(hashes)
    if (!isObject || !Object.entries(hashes).every(isEntry)) return undefined
    // Earlier versions handed out the junk of the teacher's folder.
    return Object.fromEntries(Object.entries(hashes).filter(([path]) => !isJunk(path)))
  } catch {
    return undefined
  }
}
