/**
 * Whether the learner has played the finale with all six cores, and whether their files have passed the examination.
 * Until then, `npm run lab` leads there.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeFiles } from '#kit/system/file-tree.ts'
import { hashOf } from '#loading/own-texts.ts'
import { emptyFileSteps, readCatalog } from '../../catalog.ts'

const FILE = '.lab/finale-played'
const EXAM_FILE = '.lab/exam-passed'

export function recordFinale(root: string): void {
  writeFiles(root, [[FILE, '']])
}

export function hasPlayedFinale(root: string): boolean {
  return existsSync(join(root, FILE))
}

/** Returns a function that records a pass, for the files as they are now. */
export function prepareExamRecord(root: string): () => void {
  const hash = hashOfWholeFiles(root)
  return () => writeFiles(root, [[EXAM_FILE, hash]])
}

/** A pass counts until one of the files changes. */
export function hasPassedExam(root: string): boolean {
  return textOf(join(root, EXAM_FILE)) === hashOfWholeFiles(root)
}

function hashOfWholeFiles(root: string): string {
  const labs = readCatalog(root)
  const texts = emptyFileSteps(labs).map((step) => {
    const lab = labs.find(({ steps }) => steps.includes(step))!
    return textOf(join(root, 'labs', lab.name, 'src', step.files[0]!))
  })
  return hashOf(JSON.stringify(texts))
}

function textOf(path: string): string | undefined {
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined
}
