/** Tells the page what it must save of its cluster. A change is told before anybody can see that it has succeeded. */
import { changesIn } from '../saved-work/cluster-work.ts'
import type { Moment } from './messages.ts'
import type { Session } from './session.ts'

/** While time passes without a change, the progress is told so often. */
const IDLE_MS = 2_000

/** @param isTimeKept whether a long wait at the end belongs to the progress */
export function createProgressReporter(tell: (progress: Moment) => void, isTimeKept: boolean) {
  let told = { changes: -1, clusterMs: -1, atMs: 0 }
  return (session: Session): void => {
    // After a step back in time, the later moves are still the reader's, and the page has them.
    if (session.hasFuture) return
    const { moves, elapsedMs } = session.cluster
    const changes = changesIn(moves).length
    const isTimeDue = elapsedMs !== told.clusterMs && performance.now() - told.atMs >= IDLE_MS
    if (changes === told.changes && !isTimeDue) return
    told = { changes, clusterMs: elapsedMs, atMs: performance.now() }
    const { digest: _, ...moment } = isTimeKept ? session.moment : session.momentToSave
    tell(moment)
  }
}
