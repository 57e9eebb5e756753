/**
 * An autograder for Gradescope: a zip with the checker, all that it needs, and the scripts that Gradescope runs.
 *
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { labNames } from '#course/stubs/stub-tree.ts'
import { listKitFiles } from '#kit/kit-folders.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { type ZipEntry, zipOf } from '../../checker/intake/zip-of.ts'
import { codeFiles } from './code-files.ts'
import { template } from './texts.ts'

const FILES = ['package.json', 'package-lock.json', 'tsconfig.json', 'labs/tsconfig.json', '.npmrc']
const GRADED = 'labs.txt'
/** It has a hash of all other files, which shows whether the teacher has changed the zip. */
const HASH = 'written.txt'
const EXECUTABLE = 0o100755

/** @param graded as the checker's `--lab` takes it */
export function autograderFor(root: string, graded: readonly string[]): Buffer {
  const ofLabs = labNames(root).flatMap((name) => [
    `labs/${name}/lab.yaml`,
    `labs/${name}/.stubs.json`,
    ...listKitFiles(root, `labs/${name}/given`),
    ...listKitFiles(root, `labs/${name}/tests`, true),
  ])
  const entries = [
    ...[...FILES, ...codeFiles(root), ...ofLabs].map((path) => ({ path, content: readFileSync(join(root, path)) })),
    ...['setup.sh', 'run_autograder'].map((path) => ({ path, content: template(path), mode: EXECUTABLE })),
    { path: 'write-result.mjs', content: template('write-result.mjs') },
    { path: GRADED, content: graded.join(',') },
  ]
  return zipOf([...entries, { path: HASH, content: hashOf(entries) }])
}

/** What an earlier autograder in this file grades. Undefined if there is no such file. Throws for any other file. */
export function readGraded(file: string): string[] | undefined {
  if (!existsSync(file)) return undefined
  const { [HASH]: hash, ...files } = unzipOrEmpty(file)
  const entries = Object.entries(files).map(([path, bytes]) => ({ path, content: Buffer.from(bytes) }))
  // Releases before 2.0 wrote no hash.
  const isUnchanged = !hash || strFromU8(hash) === hashOf(entries)
  if (files[GRADED] && files.run_autograder && isUnchanged) return strFromU8(files[GRADED]).trim().split(',')
  throw new UsageError(
    `Nothing was written. ${file} is not an autograder of this kit, or was changed since. Move or delete it, or choose another name.`,
  )
}

function unzipOrEmpty(file: string): Record<string, Uint8Array> {
  try {
    return unzipSync(readFileSync(file))
  } catch {
    return {}
  }
}

function hashOf(entries: readonly ZipEntry[]): string {
  const hash = createHash('sha256')
  for (const { path, content = '' } of entries) hash.update(`${path}\0`).update(content)
  return hash.digest('hex')
}
