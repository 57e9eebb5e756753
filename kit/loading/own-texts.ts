/**
 * The learner's code at one moment. Programs are bundled from these texts, and not from the disk. So a cluster knows
 * exactly which code it runs, and can keep an earlier version of one lab while it loads another.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine } from './component-sources.ts'
import { LAB_OF } from './lab-of.ts'
import { listOwnFiles } from './own-files.ts'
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

/** In the place of a hash: our file stands in, because the learner's is not among the texts. */
export const MISSING = 'missing'

/** `labs/03-scheduler/src/` */
export function ownFolder(lab: number): string {
  return `labs/${Object.values(LAB_OF)[lab - 1]}/src/`
}

/** The files in such a folder that a program could import, by path from the root. */
export function listCodeFiles(folder: string): string[] {
  return listOwnFiles(join(repositoryRoot, folder))
    .filter(isCodeFile)
    .map((path) => folder + path)
}

export function readOwnTexts(mine: string | undefined): OwnTexts {
  const paths = parseMine(mine).map(ownFolder).flatMap(listCodeFiles)
  return new Map(paths.map((path) => [path, decodeText(readFileSync(join(repositoryRoot, path)))]))
}

export function hashOf(text: string | undefined): string {
  return text === undefined ? MISSING : createHash('sha256').update(text).digest('hex').slice(0, 16)
}

/** The files of a program whose text is no longer the one that was bundled. */
export function outdatedFiles(code: BundledCode | undefined, texts: OwnTexts): string[] {
  return Object.entries(code?.files ?? {}).flatMap(([path, hash]) => (hashOf(texts.get(path)) === hash ? [] : path))
}

export function isSameCode(a: BundledCode | undefined, b: BundledCode | undefined): boolean {
  return JSON.stringify(a?.files) === JSON.stringify(b?.files)
}
