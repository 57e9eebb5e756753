/** Writes the work that only a browser has into a download, and merges it from one. `../browser-work.ts` has the format. */
import type { StepStatus } from '#course/runner/outcomes/outcome.ts'
import type { Texts } from '../../course-data/lab-data.ts'
import type { BrowserWork } from '../browser-work.ts'
import { parseClusterWork } from '../cluster-work.ts'
import { exportGames, importGames } from './saved-game.ts'
import {
  allStepStatuses,
  hasSeen,
  parseResult,
  readResult,
  saveStepStatus,
  stepStatus,
  writeResult,
} from './saved-results.ts'
import { allFiles, replaceFile } from './saved-work.ts'
import { keysWith, read, write } from './storage.ts'
import { allVersions, keepCluster, PLAYGROUND } from './versions.ts'

const PUZZLE = 'kit.puzzle.'

export function exportBrowserWork(): BrowserWork {
  const steps = Object.entries(allStepStatuses()).map(([id, status]) => [id, { status, result: readResult(id) }])
  const clusters = allVersions().filter(({ path }) => path.startsWith(PLAYGROUND))
  return {
    steps: Object.fromEntries(steps),
    files: Object.fromEntries(Object.entries(allFiles()).filter(([path]) => !path.startsWith('labs/'))),
    incidents: exportGames(),
    clusters: clusters.map(({ path, text }) => ({ path, text })),
    puzzles: Object.fromEntries(keysWith(PUZZLE).map((key) => [key.slice(PUZZLE.length), read(key)!])),
  }
}

/**
 * What is passed or solved in either place stays so. Files and moves replace the learner's own, which become earlier
 * versions.
 *
 * @param labTexts the files of all labs, after those of the download were taken
 */
export function importBrowserWork({ steps, files, incidents, clusters, puzzles }: BrowserWork, labTexts: Texts): void {
  for (const [id, { status, result }] of Object.entries(steps)) importStep(id, status, result, labTexts)
  for (const [path, file] of Object.entries(files)) replaceFile(path, file, 'an opened file')
  importGames(incidents)
  for (const { path, text } of clusters) {
    const work = parseClusterWork(text)
    if (work && path.startsWith(PLAYGROUND)) keepCluster(path, work)
  }
  for (const [name, text] of Object.entries(puzzles)) if (read(PUZZLE + name) === undefined) write(PUZZLE + name, text)
}

function importStep(id: string, status: StepStatus, stored: unknown, labTexts: Texts): void {
  const own = stepStatus(id)
  const result = parseResult(stored)
  const isCurrent = result && Object.keys(result.checksums).every((path) => hasSeen(result, path, labTexts[path] ?? ''))
  const isBetter = status === 'passed' ? own !== 'passed' || isCurrent : own !== 'passed' && (!own || isCurrent)
  if (!isBetter) return
  if (result) writeResult(id, result)
  saveStepStatus(id, status)
}
