/**
 * Brings saved work up to this version of the site, and takes in work from elsewhere. The merge itself runs in a
 * Worker: `migrate-work.ts`.
 */

import type { Texts } from '../../course-data/lab-data.ts'
import { loadJson, startProgram } from '../../workers/page/start-worker.ts'
import { guessBeginning } from '../incoming-work.ts'
import { isOutdated } from '../is-outdated.ts'
import type { MigratedWork, WorkToMigrate } from '../migrate-work.ts'
import { migrateResults } from './saved-results.ts'
import { allFiles, helperTexts, readFile, replaceFile, setAsideDamagedFiles } from './saved-work.ts'

/** The stubs of all labs. */
export function loadStubs(): Promise<Texts> {
  return loadJson<Texts>('stubs')
}

/** Resolves with sentences for the learner, and never rejects: work that cannot be migrated stays as it is. */
export async function updateWork(): Promise<readonly string[]> {
  const damaged = setAsideDamagedFiles()
  try {
    return Object.keys(allFiles()).length === 0 ? damaged : [...damaged, ...(await migrateInto(await loadStubs()))]
  } catch (error) {
    const reason = String(error).split('\n', 1)[0]
    return [...damaged, `Your files are unchanged, and may lack what is new in the stubs: ${reason}`]
  }
}

/** Puts the files of a link or a disk in the place of the saved ones. Resolves as `updateWork` does. */
export async function importWork(texts: Texts, source: string): Promise<readonly string[]> {
  const stubs = await loadStubs()
  for (const [path, text] of Object.entries(texts)) {
    replaceFile(path, { text, stub: guessBeginning(text, stubs[path] ?? '') }, source)
  }
  return updateWork()
}

export function migrateInWorker(input: WorkToMigrate): Promise<MigratedWork> {
  const program = startProgram<MigratedWork, never>({
    chunks: ['migrate-work'],
    moved: {},
    program: 'extras/site/saved-work/migrate-work.ts',
    input,
    onSign() {},
  })
  return program.result.finally(program.end)
}

async function migrateInto(stubs: Texts): Promise<readonly string[]> {
  const helpers = helperTexts(stubs)
  const files = Object.fromEntries(Object.entries(allFiles()).filter(([path]) => path in stubs || path in helpers))
  if (Object.entries(files).every(([path, file]) => !isOutdated(file, stubs[path]))) return []
  const { texts, notes } = await migrateInWorker({ files, stubs, exports: await loadJson('exports') })
  // Another tab may have changed a file meanwhile.
  const migrated = Object.entries(texts).filter(([path]) => readFile(path)?.text === files[path]!.text)
  for (const [path, text] of migrated) {
    replaceFile(path, { text, stub: stubs[path] ?? '' }, 'an update of the stubs')
    migrateResults(path, files[path]!.text, text)
  }
  const changed = migrated.filter(([path, text]) => text !== files[path]!.text).map(([path]) => path)
  const summary =
    `The stubs have changed. Your code is merged with them in ${changed.join(', ')}. ` +
    '"Earlier versions" has your previous code.'
  return [...(changed.length > 0 ? [summary] : []), ...notes]
}
