/** Takes a download, or single files, into the saved work. */

import { RECORD_FILE } from '#lessons/engine/record.ts'
import { SHOP_MANIFEST } from '../../../../kit/examples/shop/releases.ts'
import { loadJson } from '../../workers/page/start-worker.ts'
import { describeBrowserWork } from '../browser-work.ts'
import { type ChapterFile, mergeWork } from '../incoming-work.ts'
import type { WorkToMigrate } from '../migrate-work.ts'
import { notedSteps, readFiles } from '../read-files.ts'
import { importBrowserWork } from './browser-work.ts'
import { importRecords, readName, readRecords, saveName } from './saved-lessons.ts'
import { importNotes, passedSteps } from './saved-passes.ts'
import { revertResults, storedResults } from './saved-results.ts'
import { markCopied, workTexts } from './saved-work.ts'
import { prepareUndo } from './undo.ts'
import { importWork, loadStubs, migrateInWorker } from './update-work.ts'
import { keepVersion } from './versions.ts'

const MAX_NAMED_FILES = 10

/**
 * Resolves with what to tell the learner.
 *
 * @param preferred the paths that a bare name means
 * @param onUndo is called after the learner has undone it
 */
export async function openFiles(
  chosen: readonly File[],
  preferred: readonly string[],
  onUndo: () => void,
): Promise<(string | HTMLElement)[]> {
  const [stubs, chapters] = await Promise.all([loadStubs(), loadJson<ChapterFile[]>('chapter-files')])
  const known = [...Object.keys(stubs), SHOP_MANIFEST, RECORD_FILE]
  const { texts, record, passes, browserWork, skipped } = await readFiles(chosen, known, preferred)

  const own = { texts: workTexts(), records: readRecords(), passedSteps: passedSteps() }
  const incoming = { texts, records: record?.lessons, passedSteps: notedSteps(passes) }
  const exports = await loadJson<WorkToMigrate['exports']>('exports')
  const { taken, refused, notes } = await mergeWork(own, incoming, {
    stubs,
    exports,
    chapters,
    migrate: migrateInWorker,
  })
  for (const path of refused) keepVersion(path, { text: texts[path]!, stub: stubs[path] ?? '' }, 'your own version')
  const ownResults = storedResults()
  // The results of the opened code go away with it.
  const undoButtons = prepareUndo(Object.keys({ ...taken, ...browserWork?.files }), () => {
    revertResults(ownResults, mergedResults)
    onUndo()
  })
  const updateNotes = await importWork(taken, 'an opened file')
  if (browserWork) importBrowserWork(browserWork, { ...stubs, ...workTexts() })
  markCopied(Object.keys(browserWork?.files ?? {}))
  markCopied(Object.keys(taken).filter((path) => taken[path] === texts[path]))
  for (const [lab, passNotes] of passes) importNotes(lab, passNotes, stubs)
  const mergedResults = storedResults()
  if (record) {
    importRecords(record.lessons)
    saveName(readName() || record.name)
  }
  const merged = new Set([
    ...(record ? ['progress in the lessons'] : []),
    ...(passes.size > 0 ? ['results of steps'] : []),
    ...(browserWork ? describeBrowserWork(browserWork) : []),
  ])
  const hasOnlyMerged = Object.keys(taken).length === 0 && merged.size > 0
  return [
    ...(hasOnlyMerged ? [] : [describeOpened(Object.keys(taken))]),
    ...describeSkipped(skipped),
    ...notes.filter((note) => !updateNotes.includes(note)),
    ...(refused.length > 0 ? ['"Earlier versions", under "Your work", has the code that was not taken.'] : []),
    ...updateNotes,
    ...(merged.size > 0 ? [`Merged with your work: ${[...merged].join(', ')}.`] : []),
    ...undoButtons(),
  ]
}

function countFiles(count: number): string {
  return count === 1 ? 'one file' : `${count} files`
}

function describeOpened(paths: readonly string[]): string {
  const code = paths.filter((path) => path !== SHOP_MANIFEST)
  const labs = [...new Set(code.map((path) => Number.parseInt(path.split('/')[1]!, 10)))].sort()
  const where = labs.length === 0 ? '' : ` of lab${labs.length > 1 ? 's' : ''} ${labs.join(', ')}`
  if (code.length === paths.length) return `Opened ${countFiles(code.length)}${where}.`
  return `Opened ${code.length > 0 ? `${countFiles(code.length)}${where}, and ` : ''}your shop.yaml.`
}

function describeSkipped(skipped: readonly string[]): string[] {
  const more = skipped.length > MAX_NAMED_FILES ? `, and ${skipped.length - MAX_NAMED_FILES} more` : ''
  return skipped.length === 0 ? [] : [`Not opened: ${skipped.slice(0, MAX_NAMED_FILES).join(', ')}${more}.`]
}
