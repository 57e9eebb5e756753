/** Tells the page what it must save of its cluster. A change is told before anybody can see that it has succeeded. */
import type { Texts } from '../course-data/lab-data.ts'
import { changesIn } from '../saved-work/cluster-work.ts'
import type { Progress } from './messages.ts'
import type { Session } from './session.ts'

/** While time passes without a change, the progress is told so often. */
const IDLE_MS = 2_000
/** The browser has room for only a few million characters, and the learner's code needs them. */
const MAX_FILE_CHARACTERS = 100_000

/** @param isTimeKept whether a long wait at the end belongs to the progress */
export function createProgressReporter(tell: (progress: Progress) => void, isTimeKept: boolean) {
  let told = { work: '', clusterMs: -1, atMs: 0 }
  return (session: Session, terminalFiles: Texts): void => {
    // After a step back in time, the later moves are still the reader's, and the page has them.
    if (session.hasFuture) return
    const { moves, elapsedMs } = session.cluster
    const work = JSON.stringify([changesIn(moves).length, terminalFiles])
    const isTimeDue = elapsedMs !== told.clusterMs && performance.now() - told.atMs >= IDLE_MS
    if (work === told.work && !isTimeDue) return
    told = { work, clusterMs: elapsedMs, atMs: performance.now() }
    const { digest: _, ...moment } = isTimeKept ? session.moment : session.momentToSave
    tell({ ...moment, terminalFiles })
  }
}

/** Returns the files that commands have written. */
export function writtenFiles(files: ReadonlyMap<string, string>, given: Texts, ofEditor: ReadonlySet<string>): Texts {
  const isWritten = ([path, text]: [string, string]) =>
    text !== given[path] && !ofEditor.has(path) && text.length <= MAX_FILE_CHARACTERS
  return Object.fromEntries([...files].filter(isWritten))
}
