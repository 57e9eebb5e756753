/**
 * The player's copy of a component's code, in an incident of a component. It is made on request, so that nobody reads
 * an answer by accident.
 */

import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { decodeText } from '#kit/decode-text.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { UsageError } from '#terminal/usage-error.ts'
import type { Bug } from '../components/bug.ts'
import { listCode, readSolution } from '../components/read-bug.ts'
import { placesOf } from './places.ts'

/** Writes the files that the copy lacks, and returns its folder. @param folder "03-scheduler" */
export function copyCode(id: string, bug: Bug, folder: string): string {
  const { code } = placesOf(id)
  const missing = listCode(root, folder).filter((path) => !existsSync(join(code, path)))
  writeFiles(
    code,
    missing.map((path) => [path, originalOf(path, bug)]),
  )
  return join(code, folder)
}

/** The files that the player has changed. */
export function changedCode(id: string, bug: Bug): Record<string, string> {
  const { code } = placesOf(id)
  const changed: Record<string, string> = {}
  for (const path of existsSync(code) ? listFiles(code).filter((path) => path.endsWith('.ts')) : []) {
    if (!existsSync(join(root, 'solutions', path)))
      throw new UsageError(
        `${relative('.', join(code, path))} is a new file. Remove it: the repair needs only the existing files.`,
      )
    const text = decodeText(readFileSync(join(code, path))).replaceAll('\r\n', '\n')
    if (text !== originalOf(path, bug)) changed[path] = text
  }
  return changed
}

function originalOf(path: string, bug: Bug): string {
  return path === bug.path ? bug.source : readSolution(root, path)
}
