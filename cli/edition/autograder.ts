/**
 * An autograder for Gradescope: a zip with the checker, all that it needs, and the two scripts that Gradescope runs.
 *
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { labNames } from '#course/stubs/stub-tree.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { zipOf } from '../../checker/intake/zip-of.ts'
import { template } from './texts.ts'

const FOLDERS = ['kit', 'checker', 'cli', 'solutions']
const FILES = ['package.json', 'package-lock.json', 'tsconfig.json', 'labs/tsconfig.json', '.npmrc']
const EXECUTABLE = 0o100755

/** @param graded as the checker's `--lab` takes it */
export function autograderFor(root: string, graded: readonly string[]): Buffer {
  const parts = labNames(root).flatMap((name) => ['given', 'lessons', 'tests'].map((part) => `labs/${name}/${part}`))
  const kit = [...FOLDERS, ...parts].flatMap((folder) =>
    listFiles(join(root, folder), folder.endsWith('/tests')).map((path) => `${folder}/${path}`),
  )
  const own = labNames(root).flatMap((name) => ['lab.yaml', '.stubs.json'].map((path) => `labs/${name}/${path}`))
  return zipOf([
    ...[...FILES, ...own, ...kit].map((path) => ({ path, content: readFileSync(join(root, path)) })),
    ...['setup.sh', 'run_autograder'].map((path) => ({ path, content: template(path), mode: EXECUTABLE })),
    { path: 'labs.txt', content: graded.join(',') },
  ])
}
