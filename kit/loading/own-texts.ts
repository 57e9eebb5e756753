/**
 * The learner's code at one moment. Programs are bundled from these texts, and not from the disk. So a cluster knows
 * exactly which code it runs, and can keep an earlier version of one lab while it loads another.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { LAB_OF, parseMine } from './component-sources.ts'
import { isCodeFile } from './whose-file.ts'

/** By path from the root. */
export type OwnTexts = ReadonlyMap<string, string>

/** What one program contains of the learner's labs. */
export interface BundledCode {
  /** The hash of each file, by path from the root. */
  readonly files: Readonly<Record<string, string>>
  /** The functions in these files that the program can call, such as `labs/03-scheduler/src/queue.ts:backoffMs`. */
  readonly functions: readonly string[]
}

export function ownFolders(mine: string | undefined): string[] {
  return parseMine(mine).map((lab) => `labs/${Object.values(LAB_OF)[lab - 1]}/src/`)
}

/** The paths of all files that a program could import. */
export function listOwnFiles(mine: string | undefined): string[] {
  return ownFolders(mine)
    .flatMap((folder) => listFiles(join(repositoryRoot, folder.slice(0, -1))).map((path) => folder + path))
    .filter(isCodeFile)
}

export function readOwnTexts(mine: string | undefined): OwnTexts {
  return new Map(listOwnFiles(mine).map((path) => [path, decodeText(readFileSync(join(repositoryRoot, path)))]))
}

export function hashOf(text: string | undefined): string {
  return text === undefined ? 'missing' : createHash('sha256').update(text).digest('hex').slice(0, 16)
}

/** The files of a program whose text is no longer the one that was bundled. */
export function outdatedFiles(code: BundledCode | undefined, texts: OwnTexts): string[] {
  return Object.entries(code?.files ?? {}).flatMap(([path, hash]) => (hashOf(texts.get(path)) === hash ? [] : path))
}

export function isSameCode(a: BundledCode | undefined, b: BundledCode | undefined): boolean {
  return JSON.stringify(a?.files) === JSON.stringify(b?.files)
}
