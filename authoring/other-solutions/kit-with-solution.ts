/**
 * Solutions that models wrote without seeing ours, each on the release in its name. An archive has the files of
 * `labs/NN/src` as their author left them. Change one only if a new test of a step has made it fail.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { labNames } from '#course/stubs/stub-tree.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { readFiles } from '#kit/system/file-tree.ts'
import { createPristineTree, type PristineTree, readKitParts } from '../../checker/judge/pristine-tree.ts'
import type { Submission } from '../../checker/shared/submission.ts'
import { migrateInto } from '../gate/solved-steps.ts'

export const OTHER_SOLUTIONS = {
  'all-steps': join(import.meta.dirname, 'all-steps-d796a670.tar.gz'),
  'six-cores': join(import.meta.dirname, 'six-cores-df58f901.tar.gz'),
} as const

/**
 * A copy of the kit in which this code is the learner's, merged into today's stubs.
 * @param source an archive, or a folder, that contains `labs`
 */
export function createKitWithSolution(source: string): PristineTree {
  const labs = statSync(source).isDirectory() ? readLabs(source) : readArchive(source)
  const kit = readKitParts(repositoryRoot)
  const tree = createPristineTree(kit, { labs: new Map() })
  migrateInto(tree.root, kit, labs)
  return tree
}

function readArchive(archive: string): Submission['labs'] {
  const folder = mkdtempSync(join(tmpdir(), 'other-solution-'))
  try {
    execFileSync('tar', ['-xzf', archive, '-C', folder])
    return readLabs(folder)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function readLabs(folder: string): Submission['labs'] {
  return new Map(labNames(repositoryRoot).map((lab) => [lab, readFiles(join(folder, 'labs', lab, 'src'))]))
}
