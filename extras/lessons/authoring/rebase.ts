/** Carries the change of one checkpoint over to the later ones, as `git rebase` does with commits. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { writeFiles } from '#kit/system/file-tree.ts'

/** The start file, or what a lesson makes of the file. */
export interface Version {
  /** The name of the lesson's file, without its number: "assume". */
  readonly name: string
  /** The colleague's version is a side branch: the next lesson does not build on it. */
  readonly isHunt: boolean
  /** The checkpoint on which the text was written. */
  readonly base: string
  readonly text: string
}

export const CONFLICT_MARK = /^(<{7}|>{7}) /m

/** Afterwards, each version is based on the one before it, up to the first whose text has the marks of a conflict. */
export function rebase(versions: readonly Version[]): Version[] {
  const result = [...versions]
  let previous = ''
  for (const [at, version] of versions.entries()) {
    const text = merge(version.base, version.text, previous)
    result[at] = { ...version, base: previous, text }
    if (CONFLICT_MARK.test(text)) break
    if (!version.isHunt) previous = text
  }
  return result
}

/** Takes each text as it is, as if it had been written on the one before it. */
export function chained(versions: readonly Omit<Version, 'base'>[]): Version[] {
  return versions.map((version, at) => ({
    ...version,
    base: versions.slice(0, at).findLast(({ isHunt }) => !isHunt)?.text ?? '',
  }))
}

/** Applies to `text` what has changed from `base` to `changed`. A conflict is marked in the result. */
export function merge(base: string, text: string, changed: string): string {
  if (changed === base || changed === text) return text
  if (text === base) return changed
  const folder = mkdtempSync(join(tmpdir(), 'merge-'))
  try {
    writeFiles(folder, Object.entries({ base, text, changed }))
    const labels = ['this file', 'the checkpoint before, as it was', 'the checkpoint before, as it is now']
    const args = ['merge-file', '-p', '--diff3', ...labels.flatMap((label) => ['-L', label]), 'text', 'base', 'changed']
    const { status, stdout, stderr, error } = spawnSync('git', args, { cwd: folder, encoding: 'utf8' })
    // Up to 127, the exit code is the number of conflicts.
    if (status === null || status > 127) throw new Error(`git merge-file has failed: ${error?.message ?? stderr}`)
    return stdout
  } finally {
    rmSync(folder, { recursive: true })
  }
}
