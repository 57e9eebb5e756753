/** Which files in a folder of results are the checker's. The instructor may keep other files there. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { refusal, WRITTEN_FILES, WrittenFiles } from '#course/written-files.ts'
import { listFiles } from '#kit/system/file-tree.ts'
import { hasFilledGradebook } from '../grade/history.ts'
import { fileNameOf, openStore } from '../grade/store.ts'

export const FEEDBACK_ZIPS = { moodle: 'feedback-moodle.zip', canvas: 'feedback-canvas.zip' } as const
export const GRADEBOOK = 'gradebook.csv'
export const ORAL_FILES = /^oral\/(sheets\.html|key\.html|sheets\/.*\.html)$/
/** The reports of `--incident`. A run that grades labs leaves them alone, also in a kit without that add-on. */
export const HAND_IN_FILES = /^incidents(\.csv|\/.*\.html)$/
/** Each run writes these. */
const CLASS_FILES = ['class.html', 'copies.html', 'grades.csv', 'junit.xml', 'results.json']
/** A run writes its tables just before `results.json`. A table that is so much newer was saved by the instructor. */
const EDITED_AFTER_MS = 60_000

export function openResults(folder: string): WrittenFiles {
  return new WrittenFiles(folder, () => findEarlierReports(folder))
}

export function reportsOf(id: string): string[] {
  return [`${fileNameOf(id)}.html`, `${fileNameOf(id)}.txt`]
}

/** Throws before anything is judged, if the run would overwrite a file of the instructor's. */
export function refuseToOverwrite(folder: string, ids: readonly string[], hasGradebook: boolean): void {
  openResults(folder).refuseToOverwrite([
    ...CLASS_FILES,
    ...(hasGradebook ? [GRADEBOOK] : []),
    ...ids.flatMap(reportsOf),
  ])
  // In a folder of results, a student's file that cannot be read is a damaged one, and is set aside.
  if (existsSync(join(folder, WRITTEN_FILES)) || hasResults(folder) || openStore(folder).readAll().length > 0) return
  const taken = ids.map((id) => `${fileNameOf(id)}.json`).filter((name) => existsSync(join(folder, name)))
  if (taken.length > 0) throw refusal(folder, taken)
}

/** Releases before 2.0 kept no list of the files that they wrote. */
function findEarlierReports(folder: string): string[] {
  if (!hasResults(folder)) return []
  const modifiedMs = (name: string) => statSync(join(folder, name)).mtimeMs
  const isEdited = (name: string) => modifiedMs(name) > modifiedMs('results.json') + EDITED_AFTER_MS
  const inner = ['oral', 'incidents'].flatMap((name) => listFiles(join(folder, name)).map((path) => `${name}/${path}`))
  const names = [
    ...CLASS_FILES,
    ...Object.values(FEEDBACK_ZIPS),
    ...(hasFilledGradebook(folder) ? [GRADEBOOK] : []),
    ...openStore(folder)
      .readAll()
      .flatMap(({ id }) => reportsOf(id)),
    'incidents.csv',
    ...inner.filter((path) => ORAL_FILES.test(path) || HAND_IN_FILES.test(path)),
  ]
  const isTable = (name: string) => ['grades.csv', GRADEBOOK].includes(name)
  return names.filter((name) => existsSync(join(folder, name)) && !(isTable(name) && isEdited(name)))
}

function hasResults(folder: string): boolean {
  try {
    const { version, submissions } = JSON.parse(readFileSync(join(folder, 'results.json'), 'utf8'))
    return version === 1 && Array.isArray(submissions)
  } catch {
    return false
  }
}
